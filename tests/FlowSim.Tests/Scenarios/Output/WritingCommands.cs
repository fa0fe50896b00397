using FlowSim.Tests.Calibration;

namespace FlowSim.Tests.Scenarios;

/// <summary>A small call of each command that writes files.</summary>
internal static class WritingCommands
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

    private const string Rollout = """
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            duration: 2m
            seeds: [1]
            upgrade:
              images: [ { name: old, version: 0.49.0 }, { name: new, version: 0.50.0 } ]
              rollouts: [ { image: new, of: { nodes: [consensus-001] }, from: 10s, window: 1s } ]
              operators: { downtime: 5s }
        """;

    public const string Out = "--out @results --workers 1";

    /// <summary>The command that prepares another, that command, and its exit code if an output is blocked. A path that
    /// the user names is refused before any work is done. <c>@</c> marks a path in the test's folder, and
    /// <c>~</c> a space. The node list's plan conflicts with its snapshot, and so is not simulated.</summary>
    public static readonly (string? Before, string Command, int Code)[] Writers =
    [
        (null, $"run @s.yaml --json {Out}", 75),
        (null, $"run @tune.yaml --json {Out}", 75),
        (null, $"compare @s.yaml --json {Out}", 75),
        (null, $"sensitivity @varied.yaml --json {Out}", 75),
        (null, $"robustness @varied.yaml --json {Out}", 75),
        (null, $"audit @many.yaml --studies 10 --seeds 8 {Out}", 75),
        (null, $"check @s.yaml --accept first --new-seeds 1 --night 2026-12-01 {Out}", 75),
        (null, $"brief @rollout.yaml --seeds 1 {Out}", 75),
        (null, "brief @nodes.csv --to 0.50.0 --strategy rolling --at 2199-01-13~14:00 --snapshot @conflict.json "
            + Out, 75),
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

    /// <summary>A folder with the inputs of all these commands.</summary>
    public static Written CreateInputs()
    {
        const string Decides = "    decides: [wait-to-finality-p50]\n";
        string nodes = string.Concat(
            from role in (string[])["consensus", "collection", "execution", "verification", "access"]
            from number in role is "execution" or "verification" ? "123" : "1"
            select $"{role}-{number},{role},100,us-east-1,Op{number},0.49.0\n");
        return new Written().With("s.yaml", Head).With("world.yaml", FitTests.World)
            .With("nodes.csv", "id,role,weight,region,operator,version\n" + nodes)
            .With("now.json", SomeSnapshot.Small.Json)
            .With("conflict.json", BriefVersionTests.Snapshot("0.51.0", 900)).With("rollout.yaml", Rollout)
            .With("many.yaml", Head.Replace("1..2", "1..20"))
            .With("varied.yaml", Head.Replace("mainnet-2026", "world.yaml") + Decides)
            .With("tune.yaml", Head + Decides + "    tune: { runs: 800, ranges: { KI: [0.1, 0.6] } }")
            .With("long.yaml", "format: 2\nscenarios: [ { name: s, question: q, profile: world.yaml, seeds: [1], "
                + "duration: 1200 views } ]");
    }

    /// <summary>All files but those of the hashes.</summary>
    public static string[] FilesIn(Written files) =>
        [.. Directory.GetFiles(files.Root, "*", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path) is not FolderHashes.FileName).Order(StringComparer.Ordinal)];

    public static (int Code, string Output, string Error) Run(Written files, string command)
    {
        string[] words = [.. command.Split(' ')
            .Select(word => word.StartsWith('@') ? files.PathOf(word[1..]) : word.Replace('~', ' '))];
        // Its full garbage collections would stop all other tests.
        if (words is ["bench", ..]) return TestedProgram.Call(words);
        using StringWriter output = new(), error = new();
        int code = CommandLine.Run(words, output, error);
        return (code, output.ToString(), error.ToString());
    }
}
