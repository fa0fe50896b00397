using System.Text.Json.Nodes;
using System.Threading.Tasks;
using FlowSim.Tests.Calibration;

namespace FlowSim.Tests.Scenarios;

/// <summary>No command succeeds if one of its outputs was not written.</summary>
public sealed class FailedWriteTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 30, target-view-time: 800ms }
            duration: { epochs: 1 }
            seeds: 1..2
            sets: [ { name: a }, { name: b, flags: --hotstuff-min-timeout=2s } ]

        """;

    private const string Out = "--out @results --workers 1";

    /// <summary>The command that prepares another, that command, and its exit code if an output is blocked. A path that
    /// the user names is refused before any work is done. <c>@</c> marks a path in the test's folder.</summary>
    private static readonly (string? Before, string Command, int Code)[] Writers =
    [
        (null, $"run @s.yaml --json {Out}", 75),
        (null, $"run @tune.yaml --json {Out}", 75),
        (null, $"compare @s.yaml --json {Out}", 75),
        (null, $"sensitivity @varied.yaml --json {Out}", 75),
        (null, $"robustness @varied.yaml --json {Out}", 75),
        (null, $"audit @many.yaml --studies 10 --seeds 8 {Out}", 75),
        (null, $"check @s.yaml --accept first --new-seeds 1 --night 2026-12-01 {Out}", 75),
        (null, $"brief @nodes.csv --to 0.50.0 --strategy rolling --window 2m --seeds 1 --profile mainnet-2026 {Out}",
            75),
        (null, $"brief @nodes.csv --to 0.49.0 --strategy protocol-version {Out}", 75),
        (null, $"recover --snapshot @now.json --seeds 1 {Out}", 75),
        ("replay @long.yaml --headers @h.csv", "fit @h.csv --profile @world.yaml --seeds 2 --flags profile "
            + $"--gains profile {Out}", 75),
        ("replay @long.yaml --headers @h.csv", $"relive @h.csv --seeds 1 {Out}", 75),
        ($"run @s.yaml {Out}", "export parquet @s.yaml --to @tables --out @results", 75),
        (null, "schema --for @s.yaml", 75),
        (null, "export perfetto @s.yaml --set a --seed 1 --to @s.pftrace --out @results", 2),
        (null, "export openmetrics @s.yaml --set a --seed 1 --to @s.openmetrics --out @results", 2),
        (null, "replay @s.yaml --set a --seed 1 --headers @h.json --out @results", 2),
        ($"run @s.yaml {Out}", "pack @s.yaml --to @s.zip --out @results", 2),
        (null, "new compare @mine.yaml", 2),
    ];

    private static IEnumerable<TestCaseData> Cases =>
        Writers.Select(writer => new TestCaseData(writer.Before, writer.Command, writer.Code));

    /// <summary>A file that <c>--to</c> names may be replaced, and <c>new</c> replaces nothing.</summary>
    private static IEnumerable<TestCaseData> Repeatable => Writers
        .Where(writer => !writer.Command.Contains("--to @s.") && !writer.Command.Contains("@mine"))
        .Select(writer => new TestCaseData(writer.Before, writer.Command));

    [TestCaseSource(nameof(Cases))]
    [Long]
    public void Each_output_that_is_blocked_fails_the_command(string? before, string command, int code)
    {
        using Written files = Inputs();
        if (before is not null) Assert.That(Run(files, before).Code, Is.EqualTo(ExitCode.Ok));
        string[] inputs = FilesIn(files);
        (int first, _, string said) = Run(files, command);
        Assert.That(first, Is.EqualTo(ExitCode.Ok), said);
        // A cached run that is in the way is set aside and simulated again.
        string[] outputs = [.. FilesIn(files).Except(inputs).Where(path =>
            !path.StartsWith(Path.Combine(files.Root, "results", RecordStore.FolderName), StringComparison.Ordinal))];
        Assert.That(outputs, Is.Not.Empty);
        foreach (string path in Sizes.Of(outputs.DistinctBy(Path.GetExtension), full: outputs))
        {
            File.Delete(path);
            Directory.CreateDirectory(path);
            (int blocked, string output, string error) = Run(files, command);
            Assert.That((blocked, error.Length > 0), Is.EqualTo((code, true)), $"{path}: {error}");
            if (output.StartsWith('{')) Assert.That((string?)JsonNode.Parse(output)!["status"], Is.Not.EqualTo("ok"));
            Directory.Delete(path);
        }
    }

    [TestCaseSource(nameof(Repeatable))]
    [Long]
    public void A_command_replaces_its_own_outputs_and_refuses_a_users_file_in_their_place(
        string? before, string command)
    {
        using Written files = Inputs();
        if (before is not null) Run(files, before);
        string[] inputs = FilesIn(files);
        Run(files, command);
        (int again, _, string said) = Run(files, command);
        Assert.That(again, Is.EqualTo(ExitCode.Ok), said);
        string records = Path.Combine(files.Root, "results", RecordStore.FolderName);
        string[] outputs = [.. FilesIn(files).Except(inputs)
            .Where(path => !path.StartsWith(records, StringComparison.Ordinal) && !Signatures.IsDataFile(path))];
        Assert.That(outputs, Is.Not.Empty);
        bool simulates = command.Contains(Out);
        if (simulates && Directory.Exists(records)) Directory.Delete(records, recursive: true);
        foreach (string path in outputs)
        {
            byte[] own = File.Exists(path) ? File.ReadAllBytes(path) : [];
            File.WriteAllText(path, "my data\n");
            (int code, _, string error) = Run(files, command);
            Assert.That((code, File.ReadAllText(path)), Is.EqualTo((ExitCode.BadInput, "my data\n")), path);
            Assert.That(error, Does.Contain(Path.GetFileName(path)));
            Assert.That(simulates && Directory.Exists(records), Is.False, $"{path} was refused after simulating");
            File.WriteAllBytes(path, own);
        }
    }

    [Test]
    public void A_check_without_its_report_is_incomplete()
    {
        using Written files = Inputs();
        Directory.CreateDirectory(files.PathOf("results/s.csv"));
        (int code, _, string error) = Run(files, $"check @s.yaml --accept first {Out}");
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(error, Does.Contain("s.csv: not written"));
        Assert.That((string?)JsonNode.Parse(File.ReadAllText(files.PathOf("results/s/check.json")))!["unjudged"],
            Is.EqualTo(IncompleteReason.ReportsMissing));
    }

    [TestCase(ExitCode.Ok, ExitCode.InputOutputFailure)]
    [TestCase(ExitCode.ExpectationMissed, ExitCode.ExpectationMissed)]
    [TestCase(ExitCode.Inconsistent, ExitCode.Inconsistent)]
    public void A_failed_write_counts_on_any_thread_even_if_the_command_ignores_it(int returned, int code)
    {
        using Written files = new();
        Assert.That(FailedWrites.TrackDuring(() => Task.Run(() =>
        {
            Assert.Throws<IOException>(() => NewFile.Replace(files.PathOf("a"), _ => throw new IOException("full")));
            return returned;
        }).GetAwaiter().GetResult()), Is.EqualTo(code));
        Assert.That(FailedWrites.TrackDuring(() => ExitCode.Ok), Is.EqualTo(ExitCode.Ok),
            "the next one is not affected");
    }

    [Test]
    public void A_figure_that_cannot_be_drawn_is_a_failed_write()
    {
        using Written files = new();
        ReportFolder folder = new(files.Root, "s.yaml", "s", arePlotsRequested: true);
        int code = FailedWrites.TrackDuring(() =>
        {
            folder.WriteText("plot.svg", _ => throw new DllNotFoundException("libSkiaSharp"));
            return ExitCode.Ok;
        });
        Assert.That((code, folder.HasFailed), Is.EqualTo((ExitCode.InputOutputFailure, true)));
    }

    private static Written Inputs()
    {
        const string Decides = "    decides: [wait-to-finality-p50]\n";
        string nodes = string.Concat(
            from role in (string[])["consensus", "collection", "execution", "verification", "access"]
            from number in role is "execution" or "verification" ? "123" : "1"
            select $"{role}-{number},{role},100,us-east-1,Op{number},0.49.0\n");
        return new Written().With("s.yaml", Head).With("world.yaml", FitTests.World)
            .With("nodes.csv", "id,role,weight,region,operator,version\n" + nodes)
            .With("now.json", SomeSnapshot.Small.Json)
            .With("many.yaml", Head.Replace("1..2", "1..20"))
            .With("varied.yaml", Head.Replace("mainnet-2026", "world.yaml") + Decides)
            .With("tune.yaml", Head + Decides + "    tune: { runs: 800, ranges: { KI: [0.1, 0.6] } }")
            .With("long.yaml", "format: 2\nscenarios: [ { name: s, question: q, profile: world.yaml, seeds: [1], "
                + "duration: 1200 views } ]");
    }

    private static string[] FilesIn(Written files) =>
        [.. Directory.GetFiles(files.Root, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];

    private static (int Code, string Output, string Error) Run(Written files, string command)
    {
        using StringWriter output = new(), error = new();
        int code = CommandLine.Run([.. command.Split(' ').Select(word => word.StartsWith('@')
            ? files.PathOf(word[1..])
            : word)], output, error);
        return (code, output.ToString(), error.ToString());
    }
}
