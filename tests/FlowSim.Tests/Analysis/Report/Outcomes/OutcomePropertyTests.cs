using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>Generated scenarios that name no metric say what their data files and their runs' stories do.</summary>
/// <remarks>FLOWSIM_OUTCOMES in the environment selects other seeds: <c>7</c> or <c>8..59</c>.</remarks>
[Long]
public sealed class OutcomePropertyTests
{
    private const string Network = "nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 1 }";

    private static readonly string[] Roles = ["consensus", "collection", "execution", "verification", "access"];
    private static readonly Func<Choices, string[]>[] Kinds = [Faults, Script, Study, Compressed];

    private static IEnumerable<int> Seeds =>
        Numbers("FLOWSIM_OUTCOMES") ?? Enumerable.Range(0, Sizes.Of(Kinds.Length, full: 40));

    [TestCaseSource(nameof(Seeds))]
    public void The_outcomes_are_those_of_the_data_and_the_stories_also_from_shards(int seed)
    {
        string yaml = AnyStudy.FileOf([Network, "may-halt: true", .. Kinds[seed % Kinds.Length](new Choices(seed))]);
        using Tiny whole = new(yaml), sharded = new(yaml);
        (_, string terminal, string error) = whole.AsTyped("run", "--workers", "1");
        Assert.That(whole.Results, Does.Exist, error);
        RenderedStudy study = RenderedStudy.Read(whole.Results, terminal, whole.Run().Output) with { Yaml = yaml };
        string context = $"{terminal}\nSeed {Text(seed)}: {yaml}";
        Assert.That(LayoutRules.Violations(study), Is.Empty, context);
        AssertThatOlderRecordsDenyNothing(whole.LastResult!);
        Assert.That(UntoldStalls(whole), Is.Empty, context);

        foreach (string shard in (string[])["1/2", "2/2"]) sharded.Run("--shard", shard);
        sharded.Run();
        Assert.That(sharded.PartsShown().Answer, Is.EqualTo(whole.PartsShown().Answer), context);
        Assert.That(CellsOf(sharded), Is.EqualTo(CellsOf(whole)), context);
    }

    private static string[] CellsOf(Tiny tiny) =>
        [.. tiny.PartsShown().Problems!.Rows.SelectMany(row => row.Cells, (row, cell) => $"{row.Label}: {cell.Text}")];

    /// <summary>The stalls and pauses whose length is not in the story of the run that their cell opens.</summary>
    private static IEnumerable<string> UntoldStalls(Tiny tiny) =>
        from row in tiny.PartsShown().Problems!.Rows
        where row.Label.Says("^Longest")
        from cell in row.Cells
        where cell.Run is not null
        let run = cell.Run!.Value
        let story = Wording.Flat(tiny.AsTyped("explain", "--set", run.Set, "--seed", Text((int)run.Seed)).Output)
        let length = cell.Text.TrimStart('≥').Split(" (")[0]
        where !story.Says("halted at|events? omitted") // Such a story leaves out lesser stalls.
        where !story.Says($"(for|after|another) (at least )?{length}")
            || (row.Label.Says("pause") && !story.Says("paused"))
        select $"{row.Label} {cell.Text}: {story}";

    /// <summary>Records before 0.11.0 lack the fates, before 0.6.0 the health, and before 0.5.0 short stalls.</summary>
    private static void AssertThatOlderRecordsDenyNothing(ScenarioResult result)
    {
        Assert.That(Said(run => run with { Health = run.Health! with { Fates = null } }),
            Does.Not.Match("(?i)no transaction was"));
        Assert.That(Said(run => run with { Health = null, Periods = null }),
            Does.Not.Match("(?i)no node was left|none of this"));
        Assert.That(Said(run => run with { Health = null, Periods = null, Disruptions = null }),
            Does.Not.Match(@"(?im)nothing stalled|^ *Longest.*\bnone\b"));

        string Said(Func<Measurement, Measurement> older)
        {
            ScopedRuns[] samples = [.. result.Samples.Select(one => one with
            {
                Runs = [.. one.Runs.Select(run => RecordMigration.Complete(older(run), run.Health!.End!.Value))],
            })];
            using StringWriter text = new();
            new AnswerWriter(text, 1_000).Write(ResultText.Of(result with { Samples = samples }).Parts);
            return text.ToString();
        }
    }

    private static string[] Faults(Choices draw) =>
    [
        draw.Seeds(2), "duration: 4m", "pipeline: { workload: { rate: 1 } }",
        "sets: " + List("{ name: alpha }", Map("name: beta", $"faults: [{Fault(draw)}]"),
            Map("name: gamma", $"faults: [{Fault(draw)}]")),
    ];

    private static string Fault(Choices draw) => Map(
        $"{draw.Pick("crash", "pause")}: {{ role: {draw.Pick(Roles)}, {draw.Pick("count: 1", "share: 100%")} }}",
        $"during: 40s..{draw.Pick("55s", "80s", "130s", "")}");

    private static string[] Script(Choices draw) =>
    [
        draw.Seeds(2), "pipeline: { workload: { rate: 1 } }",
        "upgrade: " + Map("images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.42.1 }]",
            "operators: " + Map(draw.One("downtime", "5s", "20s", "70s")),
            $"rollouts: [{{ image: new, of: {{ role: {draw.Pick(Roles)} }}, from: 40s }}]"),
        "sets: [{ name: alpha }, { name: beta, upgrade.rollouts.new.max-offline: 1% }]",
    ];

    private static string[] Study(Choices draw) =>
    [
        draw.Seeds(2), "upgrade-study: " + Map("strategies: [hcu, rolling]", "rollout: { waves: 1, over: 1m }",
            "change: " + Map(draw.One("chunks-affected", "0%", "2%", "50%")),
            "operators: " + Map(draw.One("swap-delay", "15s", "70s"))),
    ];

    private static string[] Compressed(Choices draw) =>
    [
        draw.Seeds(2), "upgrade-study: " + Map("strategies: [hcu]", "change: { chunks-affected: 0.01% }",
            "rollout: " + Map("waves: 1", draw.One("over", "2h", "1d")), "time-compression: 240",
            "operators: " + Map(draw.One("swap-delay", "10m", "30m")), "verifiers: like-execution"),
        "pipeline: { workload: { rate: 0.5 } }",
    ];
}
