using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Records;

/// <summary>Recognizes FlowSim's files that have no recorded hash, by their first and last bytes. They are from a
/// release before 0.14.0, or were copied without the hashes.</summary>
/// <remarks>A signature cannot show an edit. It only decides that a file is kept aside instead of refused, so it
/// tolerates notes and columns that a user added. A mere mention of FlowSim is no signature, as users cite the build in
/// their own notes.</remarks>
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

    /// <summary>By extension, the patterns of which a file's bytes, read as Latin-1, must match one.</summary>
    private static readonly Dictionary<string, string[]> Patterns = new(StringComparer.OrdinalIgnoreCase)
    {
        [".csv"] =
        [
            // Result tables have the columns 'file' and 'program'. A spreadsheet may add quotes or other separators.
            @"^""?(scenario|set)\W.*\Wfile\W+program\b((?s:.*)\Wflowsim (\d|build )|.*\n?\z)",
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
            @"""version"": \d+,\s*""status"": ""[\w-]+"",\s*""exitCode""", @"""format"": ""flowsim-",
            @"\A\{\n.*\n\s*""title"": ""FlowSim scenarios""",
            @"\A\[\n(\{""header"":\{""height"":""1"",""timestamp"":""(2026-01-01T00|2025-12-31T23):|\]\n\z)",
        ],
        [".md"] =
        [
            // Reports and summaries, by their footer or their first lines; then runbooks.
            @"\nScenario \S+ of .*, by flowsim ", @"\A\S+: .*\n\n((.+\n\n)*## Answer\n|Error: |[\d,]+ nodes, \d)",
            @"\A.* \(\d+ seeds?\b.*\)\n\n\| (set|metric) ", @"^### .+(\.ya?ml: |: .*\.baseline\b)",
            @"\n- ((Written by|Simulated with) flowsim \d|If the simulation was interrupted, repeat the command)",
            @"^# .*\n\n\*\*This runbook is a draft: .* FlowSim's runbooks ",
            // The first release's reports have no footer.
            @"\A\S+: (scoreboard|divergence by class of start|.*\n\n\|.*\| probability \[95 %\] )",
        ],
        // The content security policy of FlowSim's pages.
        [".html"] = [@"^<meta .*""default-src 'none'; \w+-src 'sha256-.*form-action 'none'"],
        [".yaml"] =
        [
            @"^# (Written by:? '?flowsim |'flowsim fit' overwrites |What 'flowsim run |The proposed "
                + "sets, as a scenario file)",
        ],
        [".txt"] = [@"\Aflowsim-search/", @"\A((\.\./.*|.*\.ya?ml)\n?\z|.*\n[\d-]{10} [\d:]{8} UTC, flowsim )"],
        [".xml"] = [@"\n<testsuites name="".*"" tests=""\d+"" failures=""\d+"" errors=""\d+"" time=""0"""],
        [".sh"] = [@"^# (Tells the state of one|Compares a|Watches a) flow-go "],
        [".zip"] = [@"bundle\.txtPK\x05\x06"],
        [".openmetrics"] = [@"\A(# .*\n)+\w+\{job=""flowsim"",", @"\A# EOF\n\z"],
        // A Perfetto trace whose first track is named after a node and its role.
        [".pftrace"] =
            [@"(?s)\A\n.{1,2}\xe2\x03.{1,2}\x08.{1,2}\x12.+?, (consensus|collection|execution|verification|access)"],
        // Plots and Parquet tables bear only the marks of their libraries, and a plot's width of 1,600 pixels.
        [".png"] = [@"(?s)\A\x89PNG.{3,8}IHDR\x00\x00\x06\x40.{16,17}sBIT"],
        [".svg"] = [@"^<svg xmlns=""[^""]*"" xmlns:xlink=""[^""]*"" width=""1600"" height=""\d+"">"],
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
        if (!file.Exists || file.Length == 0 || IsDataFile(file.FullName)) return true;
        string headAndTail = ReadHeadAndTail(file);
        return Patterns.GetValueOrDefault(file.Extension, []).Append(EvidenceReport)
            .Any(pattern => Regex.IsMatch(headAndTail, pattern, RegexOptions.Multiline))
            || IsRecognizedByNeighbour(file, headAndTail);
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
        // Git may have converted the line endings, and an editor may have added a byte-order mark.
        return Encoding.Latin1.GetString(headAndTail).Replace("\r\n", "\n").Replace("\xEF\xBB\xBF", "");
    }
}
