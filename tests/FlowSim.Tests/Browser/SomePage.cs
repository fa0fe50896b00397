using FlowSim.Analysis.Result;

namespace FlowSim.Tests.Browser;

/// <summary>Pages of made-up runs, one with each kind of picture.</summary>
internal static class SomePage
{
    /// <summary>Markup that must stay text.</summary>
    public const string Hostile = "</script><img src=x onerror=alert(1)>&lt;b>{{script}}";

    private static readonly PageCommand Repeat = new("some.yaml", "");

    /// <summary>The metrics that are 0 in a run without symptoms.</summary>
    private static readonly MetricDefinition[] Harmful =
    [
        WindowMetrics.Halted, WindowMetrics.MissedEpoch, DivergenceMetrics.ScriptsRefused, ProcedureObserver.Overrun,
        .. Harm.All.SelectMany(harm => harm.Metrics),
    ];

    /// <summary>Three sets under ten seeds.</summary>
    public static PageScenario Comparison => field ??= Compared("base", "steady", "late");

    /// <summary>One scenario for each kind of picture.</summary>
    public static IReadOnlyList<PageScenario> All => field ??=
    [
        Comparison, Compared("a", Hostile, "c", "d", "e", "f") with { Name = "many" },
        Compared("alone") with { Name = "alone" },
        Empty("fleet") with { Replay = Upgraded(7) }, Empty("thousand") with { Replay = Upgraded(200) },
        Empty("map") with { Main = SomeMap() },
    ];

    /// <summary>A scenario without an answer or a picture.</summary>
    public static PageScenario Empty(string name) =>
        new(name, Hostile, Repeat, new PageAnswer([], [])) { Triage = new Triage([]) };

    /// <summary>The page as text.</summary>
    public static byte[] Of(IReadOnlyList<PageScenario> scenarios, bool isOfCheck = false)
    {
        using MemoryStream page = new();
        ResultPage.Write(page, "some.yaml", "flowsim", scenarios.Select(scenario => PageBlock.Of(scenario, "key")),
            !isOfCheck ? null : new PageNews("Night of 2026-12-24: 10 of 30 runs are not as in some.baseline", true)
            {
                Changes = [.. Enumerable.Range(1, 5).Select(line => $"some, set late: change {line} {Hostile}")],
                Pictures = [new BeforeAfterChart(Hostile, ViewTimes.Mean, [0.8, 0.9], [1.1, 1.1, 1.3])],
                FirstScenario = scenarios[^1].Name,
            });
        return page.ToArray();
    }

    private static PageScenario Compared(params string[] sets)
    {
        Measurement[] runs = [.. sets.SelectMany((set, k) =>
            Enumerable.Range(1, 10).Select(seed => Run(set, (ulong)seed, 0.8 + 0.05 * k)))];
        var judged = StudyComparison.Of(runs,
            new Criteria(["tx-seal-p50"], new Dictionary<string, Margin>(StringComparer.Ordinal)));
        return SetEvaluation.Evaluate(judged).Page(Repeat.File) with { Question = Hostile };
    }

    private static Measurement Run(string set, ulong seed, double length)
    {
        MetricValue[] values =
        [
            .. MetricCatalogue.All.Select((metric, i) => new MetricValue(metric.Name,
                Harmful.Contains(metric) ? 0 : length * (1 + i) + 0.001 * seed)),
        ];
        return new Measurement(new RunKey("some", set, seed), values, new DurationHistogram(), new ViewSeries(1, []))
        { Health = new Health() };
    }

    /// <summary>So many nodes of each role get new software one after another. The first execution node is wrong,
    /// and all after the hundredth.</summary>
    private static ReplayChart Upgraded(int nodes)
    {
        SimTime at = SimTime.FromSeconds(50);
        ProcessStart[] starts =
        [
            .. Enum.GetValues<Role>().SelectMany(role => Enumerable.Range(1, nodes).SelectMany(i => (ProcessStart[])
            [
                new(RejoinClass.First, $"{role}-{i}", role, "old", 0, 0, false)
                {
                    EndedAtSeconds = 10 + i, EndedBy = i == 2 ? StopCause.Outdated : StopCause.Plan,
                },
                new(RejoinClass.UpgradedEarly, $"{role}-{i}", role, Hostile, 30 + i, 20, true)
                {
                    WorksSinceSeconds = 40 + i,
                    IncorrectBlocks =
                        role == Role.Execution && (i == 1 || i > 100) ? [new WrongBlocks(60, 80, 45, 60)] : [],
                    Detections = role == Role.Execution && i == 1
                        ? [new Detection(Detector.ChunkFault, "Verification-3", 50)]
                        : [],
                },
            ])),
        ];
        Measurement[] runs =
        [
            .. ((string[])["hcu", "rolling"]).Select(set => Run(set, 1, 0.8) with
            {
                Starts = starts,
                Upgrade = new UpgradeTimeline(SimTime.FromSeconds(100), [new RuleChange(Hostile, 60, null, at, at)],
                [
                    new StageTimeline("finality", [], []),
                    new StageTimeline("execution", [new Outage(SimTime.FromSeconds(20), at)],
                        [new Outage(SimTime.FromSeconds(20), null)]),
                ]),
            }),
        ];
        return Shorthands.SoftwareIn(runs)!;
    }

    private static Heatmap SomeMap() => new(Hostile, "offline", "gain", ["0%", "10%"], ["low"],
        [new HeatCell(1, "10 of 10", Hostile), new HeatCell(0.2, "2 of 10", Hostile) { Problem = "halts" }],
        Holds: 0.9);
}
