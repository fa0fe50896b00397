using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Checking;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>What a bundle says of itself, in the file that <see cref="Name"/> names.</summary>
/// <remarks>Facts for programs, words for people, and the hash of every file as <c>sha256sum</c> reads it: .NET
/// does not look at a zip's own check values.</remarks>
/// <param name="Scenario">The scenario file, as a path in the bundle.</param>
/// <param name="Runs">How many of its runs are on record.</param>
/// <param name="Planned">How many it has.</param>
/// <param name="Program">The program that packed it.</param>
/// <param name="Sources">That program's fingerprint.</param>
public sealed partial record Bundle(string Scenario, int Runs, int Planned, string Program, string Sources)
{
    /// <summary>The file that says it.</summary>
    public const string Name = "bundle.txt";

    private const string Family = "flowsim-bundle/";
    private const string Format = Family + "1";

    /// <summary>No date is part of the content; this is the first that a zip can hold.</summary>
    private static readonly DateTimeOffset NoDate = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Hashes by the paths of files.</summary>
    public IReadOnlyDictionary<string, string> Sums { get; init; } =
        new SortedDictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The same results folder that a user has beside the file.</summary>
    public string Results => Beside(Scenario, ResultsFolder.Usual);

    /// <summary>Whether it says what the runs should come to, whatever program makes them.</summary>
    public bool HasBaseline => Sums.ContainsKey(Baseline.PathOf(Scenario));

    /// <summary>How many of the runs it has, in words.</summary>
    public string RunsText => FormattableString.Invariant($"{Runs} of {Planned} runs");

    /// <summary>A path in a bundle, seen from a file in it.</summary>
    public static string Beside(string file, string name) =>
        Path.Combine(Path.GetDirectoryName(file)!, name).Replace('\\', '/');

    /// <summary>Writes the zip: the same content gives the same bytes.</summary>
    /// <param name="stream">Gets it.</param>
    /// <param name="files">The files, read one at a time.</param>
    public void Write(Stream stream, IEnumerable<(string Path, Func<byte[]> Read)> files)
    {
        SortedDictionary<string, string> sums = new(StringComparer.Ordinal);
        using ZipArchive zip = new(stream, ZipArchiveMode.Create, leaveOpen: true);
        foreach ((string path, Func<byte[]> read) in files.OrderBy(file => file.Path, StringComparer.Ordinal))
        {
            byte[] bytes = read();
            sums.Add(path, Convert.ToHexStringLower(SHA256.HashData(bytes)));
            Add(zip, path, bytes);
        }

        Add(zip, Name, Encoding.UTF8.GetBytes((this with { Sums = sums }).Text));
    }

    /// <summary>Reads what a bundle says of itself.</summary>
    /// <returns>Null if it says nothing of the kind.</returns>
    public static Bundle? Read(string text)
    {
        Match facts = Facts().Match(text);
        if (!facts.Success) return null;
        SortedDictionary<string, string> sums = new(StringComparer.Ordinal);
        foreach (Match sum in Sum().Matches(text)) sums[sum.Groups[2].Value] = sum.Groups[1].Value;
        return new Bundle(facts.Groups[1].Value, int.Parse(facts.Groups[2].Value, CultureInfo.InvariantCulture),
            int.Parse(facts.Groups[3].Value, CultureInfo.InvariantCulture), facts.Groups[4].Value,
            facts.Groups[5].Value)
        {
            Sums = sums,
        };
    }

    /// <summary>Whether this is what a later version of FlowSim says of a bundle.</summary>
    public static bool IsOfAnotherVersion(string text) =>
        text.StartsWith($"# format: {Family}", StringComparison.Ordinal)
        && !text.StartsWith($"# format: {Format}\n", StringComparison.Ordinal);

    private string Text => FormattableString.Invariant($"""
        # format: {Format}
        # scenario: {Scenario}
        # runs: {Runs} of {Planned}
        # program: {Program}
        # sources: {Sources}
        #
        # FlowSim simulated these runs. `flowsim unpack` verifies this bundle and prints the next steps. Without
        # FlowSim, unzip it and verify it with `sha256sum -c {Name}`.
        {string.Concat(Sums.Select(sum => $"{sum.Value}  {sum.Key}\n"))}
        """).ReplaceLineEndings("\n").TrimEnd() + "\n";

    private static void Add(ZipArchive zip, string path, byte[] bytes)
    {
        ZipArchiveEntry entry = zip.CreateEntry(path, CompressionLevel.Optimal);
        entry.LastWriteTime = NoDate;
        using Stream content = entry.Open();
        content.Write(bytes);
    }

    [GeneratedRegex(@"\A# format: " + Format + @"\n# scenario: (.+)\n# runs: (\d{1,9}) of (\d{1,9})\n"
        + @"# program: (.+)\n# sources: ([0-9a-f]{64})\n")]
    private static partial Regex Facts();

    [GeneratedRegex("^([0-9a-f]{64})  (.+)$", RegexOptions.Multiline)]
    private static partial Regex Sum();
}

/// <summary>The verb <c>pack</c>: a scenario file, all that it mentions, its baseline and its runs in one zip.
/// </summary>
/// <param name="file">The scenario file.</param>
/// <param name="results">The results folder that has its runs on record.</param>
/// <param name="output">Told what was packed.</param>
/// <param name="error">Told of damaged records.</param>
public sealed class PackCommand(string file, string results, TextWriter output, TextWriter error)
{
    private readonly RecordStore store = RecordStore.In(results, line => error.Write(line + "\n"));

    /// <summary>Writes the zip.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">There is nothing to pack, or no place for it.</exception>
    public int Run(string zip)
    {
        if (!zip.EndsWith(".zip", StringComparison.OrdinalIgnoreCase))
            throw new ScenarioException($"--to: '{zip}' does not end in .zip; write '{zip}.zip'");
        NewFile.EnsureWritable("--to", zip);
        var read = ScenarioFile.Load(file);
        IReadOnlyList<PlannedRun> own = Plan.Of(read);
        PlannedRun[] plan = [.. own.DistinctBy(run => run.Id, StringComparer.Ordinal)];
        (string Id, string Digest, RunKey Key)[] named =
        [
            .. from run in own
               let record = store.Find(run)
               where record is not null
               select (run.Id, record.Digest, run.Key),
        ];
        string[] made = [.. named.Select(run => run.Id).Distinct(StringComparer.Ordinal)];
        string[] records = [.. made.Select(store.PathOf)
            .Concat(plan.Select(run => store.ViolationPathOf(run.Id))).Where(File.Exists)
            .Concat(ShardFile.With(store.Folder, made).Select(file => file.Path))];
        if (records.Length == 0)
            throw new ScenarioException($"{results} has no runs of {file} by this build. "
                + $"Simulate them first: flowsim run {Quote.Shell(file)}{CommandHint.Options(null, results)}");
        (string scenario, IReadOnlyList<(string, Func<byte[]>)> inputs) = Inputs(read.Files.Pack());
        Bundle bundle = new(scenario, made.Length, plan.Length, Build.Name, Build.Hash);
        // Records have no names, and a later build cannot derive them from the scenario file.
        byte[] names =
            Encoding.UTF8.GetBytes(string.Concat(RunNames.Lines(named.Select(run => (run.Digest, run.Key)))));
        NewFile.Replace(zip, stream => bundle.Write(stream,
        [
            .. inputs, ($"{bundle.Results}/{RunNames.Kept}", () => names),
            .. records.Select(path =>
                ($"{bundle.Results}/{Slashed(Path.GetRelativePath(results, path))}", Reader(path))),
        ]));
        output.Write(FormattableString.Invariant(
            $"{zip}: {file} with {bundle.RunsText}, {new FileInfo(zip).Length / 1e6:F1} MB\n")
            + $"To open it: flowsim unpack {Quote.Shell(zip)}\n");
        return ExitCode.Ok;
    }

    /// <summary>The user's files, from the deepest folder on that has them all: so they find each other.</summary>
    private (string Scenario, IReadOnlyList<(string, Func<byte[]>)> Files) Inputs(PackedFiles packed)
    {
        string scenario = Path.GetFullPath(file);
        string folder = Path.GetDirectoryName(scenario)!;
        List<(string Path, Func<byte[]> Read)> files = [(scenario, () => packed.Root)];
        foreach ((string mention, byte[] bytes) in packed.Included)
        {
            if (Path.IsPathRooted(mention))
                throw new ScenarioException($"{file}: '{mention}' is an absolute path, which will not exist on "
                    + "another machine; write it relative to this file");
            files.Add((Path.GetFullPath(mention, folder), () => bytes));
        }

        string baseline = Baseline.PathOf(scenario);
        if (File.Exists(baseline)) files.Add((baseline, Reader(baseline)));
        string top = folder;
        string up = $"..{Path.DirectorySeparatorChar}";
        while (files.Any(one => Path.GetRelativePath(top, one.Path).StartsWith(up, StringComparison.Ordinal)))
            top = Path.GetDirectoryName(top)!;
        string NameOf(string path) => Slashed(Path.GetRelativePath(top, path));
        return (NameOf(scenario), [.. files.DistinctBy(one => one.Path, StringComparer.Ordinal)
            .Select(one => (NameOf(one.Path), one.Read))]);
    }

    private static Func<byte[]> Reader(string path) => () => File.ReadAllBytes(path);

    private static string Slashed(string path) => path.Replace('\\', '/');
}

/// <summary>The verb <c>unpack</c>: opens a bundle, checks every file of it, and says how to go on.</summary>
/// <param name="zip">The bundle.</param>
/// <param name="output">Told what it is.</param>
public sealed class UnpackCommand(string zip, TextWriter output)
{
    /// <summary>Unpacks into a new folder, which appears whole or not at all.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">This is no bundle, or it is damaged; nothing was written.</exception>
    public int Run(string folder)
    {
        if (!File.Exists(zip)) throw new ScenarioException($"{zip}: file not found");
        if (folder.Length == 0 || Path.Exists(folder))
            throw new ScenarioException($"'{folder}' already exists; name a new folder with --to");
        NewFile.RemoveLeftoversOf(Path.TrimEndingDirectorySeparator(folder));
        string made = NewFile.Beside(Path.TrimEndingDirectorySeparator(folder));
        Bundle bundle;
        try
        {
            using ZipArchive archive = ZipFile.OpenRead(zip);
            bundle = Described(archive);
            foreach (ZipArchiveEntry entry in archive.Entries) Extract(entry, bundle, made);
            Directory.Move(made, folder);
        }
        catch (InvalidDataException broken)
        {
            throw Wrong($"not a zip file, or damaged ({InputFile.OneLine(broken.Message)}); get a new copy");
        }
        finally
        {
            if (Directory.Exists(made)) Directory.Delete(made, recursive: true);
        }

        Tell(bundle, folder);
        return ExitCode.Ok;
    }

    private ScenarioException Wrong(string what) => new($"{zip}: {what}");

    /// <summary>What the bundle says of itself, if it has just the files that it names, and none leads out.</summary>
    private Bundle Described(ZipArchive archive)
    {
        if (archive.GetEntry(Bundle.Name) is { } newer && Bundle.IsOfAnotherVersion(TextOf(newer)))
            throw Wrong($"this bundle was packed by another version of FlowSim, which {Build.Name} cannot read; update "
                + "FlowSim");
        if (archive.GetEntry(Bundle.Name) is not { } entry || Bundle.Read(TextOf(entry)) is not { } bundle)
            throw Wrong($"not a FlowSim bundle: it has no valid {Bundle.Name}; create one with 'flowsim pack'");
        string[] names = [.. archive.Entries.Select(one => one.FullName).Where(name => name is not Bundle.Name)];
        if (names.FirstOrDefault(LeadsOut) is { } outside)
            throw Wrong($"'{outside}' points outside the bundle's folder; do not trust this file");
        if (names.Concat(bundle.Sums.Keys).FirstOrDefault(name => !bundle.Sums.ContainsKey(name)
            || names.Count(one => one.Equals(name, StringComparison.Ordinal)) != 1) is { } odd)
            throw Wrong($"'{odd}' is missing, or not listed in {Bundle.Name}; get a new copy");
        if (!bundle.Sums.ContainsKey(bundle.Scenario))
            throw Wrong($"'{bundle.Scenario}', its scenario file, is missing; get a new copy");
        return bundle;
    }

    private static bool LeadsOut(string name) => name.AsSpan().ContainsAny('\\', ':')
        || name.Split('/').Any(part => part is "" or "." or "..");

    private void Extract(ZipArchiveEntry entry, Bundle bundle, string folder)
    {
        byte[] bytes = BytesOf(entry);
        if (entry.FullName is not Bundle.Name && !bundle.Sums[entry.FullName].Equals(
            Convert.ToHexStringLower(SHA256.HashData(bytes)), StringComparison.Ordinal))
            throw Wrong($"'{entry.FullName}' is damaged; get a new copy");
        string path = Path.Combine(folder, entry.FullName);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, bytes);
    }

    private static string TextOf(ZipArchiveEntry entry) => System.Text.Encoding.UTF8.GetString(BytesOf(entry));

    private static byte[] BytesOf(ZipArchiveEntry entry)
    {
        using Stream content = entry.Open();
        using MemoryStream bytes = new();
        content.CopyTo(bytes);
        return bytes.ToArray();
    }

    private void Tell(Bundle bundle, string folder)
    {
        bool isThis = bundle.Sources.Equals(Build.Hash, StringComparison.Ordinal);
        string results = $"--out {Quote.Shell(Path.Combine(folder, bundle.Results))}";
        string words = $"{Quote.Shell(Path.Combine(folder, bundle.Scenario))} {results}";
        output.Write($"{folder}: {bundle.Scenario} with {bundle.RunsText}; all checksums match\n");
        output.Write(isThis
            ? $"""
                simulated by this build, {bundle.Program}
                  show the results:            flowsim run {words}
                  simulate again and compare:  flowsim run {words} --fresh

                """
            : $"""
                simulated by another build, {bundle.Program}; this is {Build.Name}
                  show its results:            flowsim records {results} --program {Build.ShortOf(bundle.Sources)}
                  simulate with this build:    flowsim {(bundle.HasBaseline ? "check" : "run")} {words}

                """);
    }
}
