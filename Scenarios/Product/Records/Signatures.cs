using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Records;

/// <summary>Recognizes the files that any release of FlowSim wrote, by their first and last bytes, so that FlowSim
/// overwrites or deletes no file of the user's.</summary>
/// <remarks>It keeps no list of written files, so neither a killed nor a concurrent process can leave one unrecognized.
/// A mere mention of FlowSim is no signature, as users cite the build in their own notes.</remarks>
internal static class Signatures
{
    /// <summary>The bytes that are read at each end: more than the header of the widest table.</summary>
    private const int EndBytes = 32 * 1024;

    /// <summary>Files that FlowSim names by a hash or a date. They are its own even if they are damaged.</summary>
    private const string DataFilePath = """
        / (?: \.(?:names|plans) / [0-9a-f]+-[0-9a-f]+ \. (?:names|plan)
            | nights / [\d-]{10} \.baseline
            | history / (?: \.lock | [\d-]{10} \.json (?:\.damaged~*)? )
            | program / [0-9a-f]{12} / [^/]+ ) \z
        """;

    /// <summary>The reports of <c>validate</c> and <c>bench</c>, whose extension the user chooses.</summary>
    private const string EvidenceReport =
        @"\A(# FlowSim \S+ .* published and closed-form |\{\s*""machine"": \{[^}]*""flowsim \d)";

    /// <summary>The last line of a Markdown report.</summary>
    private const string Footer = @"\nScenario \S+ of .*, by flowsim .*\n";

    /// <summary>By extension, the patterns of which a file's bytes, read as Latin-1, must match one.</summary>
    private static readonly Dictionary<string, string[]> Patterns = new(StringComparer.OrdinalIgnoreCase)
    {
        [".csv"] =
        [
            // Result tables have a column 'program', which may be followed only by FlowSim's own columns; a user's
            // would come last. Up to 0.12.0, any newer column of ours could follow.
            @"\A(scenario|set),.*,file,program(,time-compression)?(,not-stored)?\n((?s:.*),flowsim |.*\z)",
            @"\A(scenario|set),.*,file,program,.*\n((?s:.*),flowsim (build |0\.([1-9]|1[0-2])\.)|\z)",
            // A copy that was cut off within its header.
            @"\Ascenario,(set,seed,digest|condition,set,seed,state),[^\r\n]*\z",
            // The description of the columns.
            @"\Atable,column,unit,meaning\nruns,",
            // Exported block headers, whose simulated time begins in 2026.
            @"\Aheight,timestamp,view,proposer\n(1,(2026-01-01T00|2025-12-31T23):|\z)",
            // The first release's tables do not name their program.
            @"\Ascenario,(set,seed,(digest,mean-view-time|stride,view|class,node)|x,y,outcome,met"
                + "|metric,unit,set,baseline,runs,n,mean|criterion,conditions,strategy|strategy,case,class)",
        ],
        [".json"] =
        [
            // In order: result.json, any file that names a FlowSim format, the schema, and exported block headers.
            @"\A\{\s*""version"": \d+,\s*""status"": ""[\w-]+"",\s*""exitCode""", @"\A\{\s*""format"": ""flowsim-",
            @"\A\{\n.*\n\s*""title"": ""FlowSim scenarios""",
            @"\A\[\n(\{""header"":\{""height"":""1"",""timestamp"":""(2026-01-01T00|2025-12-31T23):|\]\n\z)",
        ],
        [".md"] =
        [
            // Reports and summaries, by their footer or their first lines; then runbooks and the generated reference.
            Footer + @"\z", @"\A\S+: .*\n\n((.+\n\n)*## Answer\n|Error: |[\d,]+ nodes, \d)",
            @"\A.* \(\d+ seeds?\b.*\)\n\n\| (set|metric) ", @"\A### .+(\.ya?ml: |: .*\.baseline\b)",
            @"\n- ((Written by|Simulated with) flowsim \d|If the simulation was interrupted, repeat the command)",
            @"\A# .*\n\n\*\*This runbook is a draft: .* FlowSim's runbooks ", @"\A<!-- Written by `flowsim docs`",
            // The first release's reports have no footer.
            @"\A\S+: (scoreboard|divergence by class of start|.*\n\n\|.*\| probability \[95 %\] )",
        ],
        // The content security policy of FlowSim's pages.
        [".html"] = [@"\A<!doctype html>\n(.*\n){4}<meta .*""default-src 'none'; \w+-src 'sha256-.*form-action 'none'"],
        [".yaml"] =
        [
            @"\A(# WARNING: .*\n)?# (Written by:? '?flowsim |'flowsim fit' overwrites |What 'flowsim run |The proposed "
                + "sets, as a scenario file)",
        ],
        [".txt"] = [@"\Aflowsim-search/", @"\A(\.\./.*\n?\z|.*\n[\d-]{10} [\d:]{8} UTC, flowsim )"],
        [".xml"] = [@"\A.*\n<testsuites name="".*"" tests=""\d+"" failures=""\d+"" errors=""\d+"" time=""0"""],
        [".sh"] = [@"\A#!/bin/sh\n# (Tells the state of one|Compares a|Watches a) flow-go "],
        [".zip"] = [@"bundle\.txtPK\x05\x06"],
        [".openmetrics"] = [@"\A(# .*\n)+\w+\{job=""flowsim"",", @"\A# EOF\n\z"],
        // A Perfetto trace whose first track is named after a node and its role.
        [".pftrace"] =
            [@"(?s)\A\n.{1,2}\xe2\x03.{1,2}\x08.{1,2}\x12.+?, (consensus|collection|execution|verification|access)"],
        // Plots and Parquet tables bear only the marks of their libraries, and a plot's width of 1,600 pixels.
        [".png"] = [@"(?s)\A\x89PNG.{3,8}IHDR\x00\x00\x06\x40.{16,17}sBIT"],
        [".svg"] = [@"\A<\?xml [^>]* \?>\n<svg xmlns=""[^""]*"" xmlns:xlink=""[^""]*"" width=""1600"" height=""\d+"">"],
        [".parquet"] = [@"Parquet\.Net version "],
    };

    /// <summary>Whether FlowSim wrote a file. An empty or missing one counts, as nothing can be lost.</summary>
    public static bool IsOwn(string path)
    {
        try
        {
            return IsOwn(new FileInfo(path));
        }
        catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
        {
            // Another process has just removed it.
            return true;
        }
    }

    /// <summary>Whether a path is that of a file which FlowSim names by a hash or a date.</summary>
    public static bool IsDataFile(string path) =>
        Regex.IsMatch(path.Replace('\\', '/'), DataFilePath, RegexOptions.IgnorePatternWhitespace);

    private static bool IsOwn(FileInfo file)
    {
        if (file.LinkTarget is not null) return false;
        if (!file.Exists || file.Length == 0 || IsDataFile(file.FullName)) return true;
        string headAndTail = ReadHeadAndTail(file);
        // Text below a report's footer is the user's.
        if (file.Extension is ".md" && Regex.IsMatch(headAndTail, Footer + @"\s*\S")) return false;
        return Patterns.GetValueOrDefault(file.Extension, []).Append(EvidenceReport)
            .Any(pattern => Regex.IsMatch(headAndTail, pattern)) || IsRecognizedByNeighbour(file, headAndTail);
    }

    /// <summary>Whether a file without a signature has the content and the neighbour that FlowSim gives it.</summary>
    private static bool IsRecognizedByNeighbour(FileInfo file, string headAndTail) => file.Name switch
    {
        // A copy of the user's scenario file, in the user's encoding.
        "accepted.yaml" => file.Directory!.EnumerateDirectories().Any(folder => folder.Name is "nights" or "history")
            && File.ReadAllText(file.FullName).Contains("scenarios"),
        // An early release's runbook names neither FlowSim nor its build, unless it was simulated.
        "brief.md" or "brief-draft.md" => Regex.IsMatch(headAndTail, @"\A# (Up|Down)grade to \S+( on .* UTC)?\n\n")
            && ExistsAndIsOwn(Path.ChangeExtension(file.FullName, ".html")),
        // A bundle has a search's proposals without their heading.
        var name when name.EndsWith("-proposals.yaml", StringComparison.Ordinal) =>
            headAndTail.Contains("scenarios")
                && ExistsAndIsOwn($"{file.FullName[..^"proposals.yaml".Length]}search.txt"),
        // Up to 0.12.0, 'fit' wrote the profiles of its scenario files without a heading.
        var name when Regex.IsMatch(name, @"-fit(-check)?-profile\.yaml\z") =>
            Regex.IsMatch(headAndTail, "(?m)^profile: ")
                && ExistsAndIsOwn($"{file.FullName[..^"-profile.yaml".Length]}.yaml"),
        _ => false,
    };

    private static bool ExistsAndIsOwn(string path) => File.Exists(path) && IsOwn(path);

    private static string ReadHeadAndTail(FileInfo file)
    {
        using FileStream stream = new(file.FullName, FileMode.Open, FileAccess.Read,
            FileShare.ReadWrite | FileShare.Delete);
        byte[] headAndTail = new byte[Math.Min(stream.Length, 2 * EndBytes)];
        int head = Math.Min(headAndTail.Length, EndBytes);
        stream.ReadExactly(headAndTail.AsSpan(0, head));
        stream.Seek(head - headAndTail.Length, SeekOrigin.End);
        stream.ReadExactly(headAndTail.AsSpan(head));
        // Git may have converted the line endings of committed results.
        return Encoding.Latin1.GetString(headAndTail).Replace("\r\n", "\n");
    }
}
