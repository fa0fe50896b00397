using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>Generated scenarios that name no metric say what their data files and their runs' stories do.</summary>
[Long]
public sealed class OutcomePropertyTests
{
    private const string Network = "nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 1 }";

    private static readonly string[] Roles = ["consensus", "collection", "execution", "verification", "access"];
    private static readonly string[] NodeNames = [.. Plan.Of(ScenarioFile.Of("s.yaml",
        AnyStudy.FileOf([Network, "seeds: [1]", "duration: 1m"]))).First().Spec.Nodes.Select(node => node.Name)];

    private static readonly Func<Choices, string[]>[] Kinds = [Faults, Script, Study, Compressed];

    private static IEnumerable<int> Seeds =>
        GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(Kinds.Length, full: 40));

    [TestCaseSource(nameof(Seeds))]
    public void The_outcomes_are_those_of_the_data_and_the_stories_also_from_shards(int seed)
    {
        string yaml = AnyStudy.FileOf([Network, "may-halt: true", .. Kinds[seed % Kinds.Length](new Choices(seed))]);
        using Tiny whole = new(yaml), sharded = new(yaml);
        (_, string terminal, string error) = whole.AsTyped("run", "--workers", "1");
        Assert.That(whole.Results, Does.Exist, error);
        string context = $"{terminal}\nSeed {Text(seed)}: {yaml}";
        using IDisposable all = Assert.EnterMultipleScope();
        Assert.That(TableRules.Violations(whole.LastResult!), Is.Empty, context);
        ScenarioResult result = whole.LastResult!;
        AssertThatOlderRecordsDenyNothing(result);
        Assert.That(UntoldStalls(whole, result), Is.Empty, context);
        Assert.That(UnexplainedFigures(whole, result), Is.Empty, context);
        Assert.That(result.Samples.SelectMany(sample => sample.Runs).SelectMany(WrongFates), Is.Empty, context);

        foreach (string shard in (string[])["1/2", "2/2"]) sharded.Run("--shard", shard);
        sharded.Run();
        Assert.That(sharded.PartsShown().Answer, Is.EqualTo(whole.PartsShown().Answer), context);
        Assert.That(CellsOf(sharded), Is.EqualTo(CellsOf(whole)), context);
    }

    private static string[] CellsOf(Tiny tiny) =>
        [.. tiny.PartsShown().Table!.Lines.SelectMany(row => row.Cells, (row, cell) => $"{row.Label}: {cell.Text}")];

    /// <summary>The stalls and pauses of their own whose length is not in their run's story, even if that halts or
    /// omits events.</summary>
    private static IEnumerable<string> UntoldStalls(Tiny tiny, ScenarioResult result) =>
        from stage in result.Samples.SelectMany(StageStalls.FindAll)
        where stage.Longest.IsIndependent
        let run = stage.Longest.Run
        let story = Explain(tiny, "--set", run.Set, "--seed", Text((int)run.Seed))
        let length = FormattedValue.Duration(stage.Longest.Length).Amount.Text
        where !story.Says($"(for|after|another) (at least )?{length}")
            || (stage.IsPlanned && !story.Says("pause|planned"))
        select $"{stage.Stage} for {length}: {story}";

    /// <summary>The worst stalls, losses and times to catch up of the Answer that <c>explain</c> does not lead to. Of
    /// several sets, it tells the worst.</summary>
    private static IEnumerable<string> UnexplainedFigures(Tiny tiny, ScenarioResult result)
    {
        string story = Explain(tiny);
        const string Size = @"(?<size>[\d.]+ (s|min|h))";
        string[] patterns =
        [
            .. StageStalls.Stages.Select(stage => $"{stage} stalled for (up to |at least )?{Size}"),
            $"caught up (in|within) {Size}", @"(?<size>[\d,]+ of [\d,]+) transactions",
        ];
        return from pattern in patterns
               let sizes = TextSearch.Pattern(pattern).Matches(result.Answer).Select(told => told.Groups["size"].Value)
               where sizes.Any()
               let worst = sizes.MaxBy(size => PrintedNumber.In(size)[0].Value)!
               where !story.Contains(worst) && !(HasLarger(pattern, worst) && IsInStoryOfSet(worst))
               select $"{pattern}: {story}";

        // A set's line has only its gravest outcomes, so the worst figure of a kind may be in the table alone.
        bool HasLarger(string pattern, string size) => TextSearch.Pattern(pattern).Matches(story)
            .Any(told => PrintedNumber.In(told.Groups["size"].Value)[0].Value > PrintedNumber.In(size)[0].Value);

        bool IsInStoryOfSet(string size) => result.Sets.Any(set => Explain(tiny, "--set", set).Contains(size));
    }

    /// <summary>The fates that the run's course contradicts. Another observer records that.</summary>
    private static IEnumerable<string> WrongFates(Measurement run)
    {
        if (RecordedTimeline.Of(run.PackedTimeline) is not { } course) yield break;
        bool isFaulted = run.Upgrade is null && run.Key.Set is not "alpha";
        if (isFaulted && run.Health!.NodeFates is []) yield return $"{run.Key} has no fate";
        foreach (NodeFate fate in run.Health!.NodeFates!)
        {
            TimelineEvent[] entries = [.. course.Events.Where(entry => NodeNames[entry.Node] == fate.Node)];
            bool IsBehindAt(SimTime at) => entries.LastOrDefault(entry => entry.At <= at
                && entry.Kind is TimelineEventKind.FellBehind or TimelineEventKind.CaughtUp).Kind
                    is TimelineEventKind.FellBehind;
            bool isRight = fate.Ending switch
            {
                FateEnding.CaughtUp => fate.BackAt <= fate.EndedAt && !IsBehindAt(fate.EndedAt.Value),
                FateEnding.Idle => !IsBehindAt(course.EndedAt),
                FateEnding.Behind =>
                    !entries.Any(entry => entry.Kind is TimelineEventKind.CaughtUp && entry.At > fate.BackAt),
                _ => true,
            };
            if (!isRight) yield return $"{run.Key}: {fate}";
        }
    }

    private static string Explain(Tiny tiny, params string[] more) =>
        Wording.Flat(tiny.AsTyped("explain", more).Output);

    /// <summary>Records before 0.11.0 lack the fates, before 0.6.0 the health, and before 0.5.0 short stalls.</summary>
    private static void AssertThatOlderRecordsDenyNothing(ScenarioResult result)
    {
        Assert.That(Said(run => run with { Health = run.Health! with { Fates = null } }),
            Does.Not.Match("(?i)no transaction was|a lost transaction"));
        Assert.That(Said(run => run with { Health = run.Health! with { NodeFates = null } }),
            Does.Not.Match("caught up|stayed offline"));
        Assert.That(Said(run => run with { Health = null, Periods = null }),
            Does.Not.Match("(?i)no node was left|none of this"));
        Assert.That(Said(run => run with { Health = null, Periods = null, Disruptions = null }),
            Does.Not.Match(@"(?im)a stall of over|≤10 s"));

        string Said(Func<Measurement, Measurement> older)
        {
            ScopedRuns[] samples = [.. result.Samples.Select(scope => scope with
            {
                Runs = [.. scope.Runs.Select(run => RecordMigration.Complete(older(run), run.Health!.End!.Value))],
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
        draw.Seeds(2), "upgrade-study: " + Map("strategies: [hcu, rolling]",
            "rollout: " + Map("waves: 1, over: 1m", "late: { of: { role: execution, count: 1 }, by: 1m }"),
            "change: " + Map(draw.One("chunks-affected", "0%", "2%", "50%")),
            "operators: " + Map(draw.One("swap-delay", "15s", "70s"))),
    ];

    private static string[] Compressed(Choices draw) =>
    [
        draw.Seeds(2), "upgrade-study: " + Map("strategies: [hcu]", "change: { chunks-affected: 0.01% }",
            "rollout: " + Map("waves: 1", draw.One("over", "6h", "1d")), "time-compression: 240",
            "operators: " + Map(draw.One("swap-delay", "10m", "30m")), "verifiers: like-execution"),
        "pipeline: { workload: { rate: 0.5 } }",
    ];
}
