using FlowSim.Analysis.Result;

namespace FlowSim.Tests.Browser;

/// <summary>Pages of made-up runs, one with each kind of picture.</summary>
internal static class SomePage
{
    /// <summary>Markup that must stay text.</summary>
    public const string Hostile = "</script><img src=x onerror=alert(1)>&lt;b>{{script}}";

    private const int FewViews = 200;

    private static readonly PageCommand Repeat = new("some.yaml", "");

    /// <summary>The metrics that are 0 in a run without symptoms.</summary>
    private static readonly MetricDefinition[] Harmful =
    [
        WindowMetrics.Halted, WindowMetrics.MissedEpoch, DivergenceMetrics.ScriptsRefused, ProcedureObserver.Overrun,
        .. Harm.All.SelectMany(harm => harm.Metrics),
    ];

    /// <summary>Three sets under ten seeds: 202,500 values.</summary>
    public static PageScenario Comparison => field ??= Compared(["base", "steady", "late"], [], views: 2_250);

    /// <summary>One scenario for each kind of picture.</summary>
    public static IReadOnlyList<PageScenario> All => field ??=
    [
        Comparison, Compared(["a", Hostile, "c", "d", "e", "f"], []) with { Name = "many" },
        Compared(["alone"], []) with { Name = "alone" },
        Compared(["base", "steady"], [SomeCosts("tx-seal-p50"), SomeCosts("finality-p50")]) with { Name = "costs" },
        Comparison with { Name = "in-parts", Pictures = [] },
        WithOnly("fleet", Upgraded(7)), WithOnly("thousand", Upgraded(200)),
        WithOnly("map", Map.Of(SomeMap(), ["a", "b", "c", "d"])),
        WithOnly("tables", new Tables([MapTable.Build(SomeMap()), MapTable.Build(SomeMap())])),
    ];

    /// <summary>A scenario with one picture and an empty answer.</summary>
    public static PageScenario WithOnly(string name, Chart picture) => new(name, Hostile, [], Repeat, [picture], null)
    {
        Parts = new PageAnswer([], [], null, null, [], [], []),
        Codes = [],
        Triage = new Triage([]),
    };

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

    private static PageScenario Compared(string[] sets, IReadOnlyList<CostStudy> costs, int views = FewViews)
    {
        Measurement[] runs = [.. sets.SelectMany((set, k) =>
            Enumerable.Range(1, 10).Select(seed => Run(set, (ulong)seed, 0.8 + 0.05 * k, views)))];
        var judged = StudyComparison.Of(runs,
            new Criteria(["tx-seal-p50"], new Dictionary<string, Margin>(StringComparer.Ordinal)));
        return PageScenario.Of(Hostile, judged, runs, ConditionChart.Of(costs, null),
            new HashSet<string>(StringComparer.Ordinal), Repeat).With(SetEvaluation.Evaluate(judged), judged);
    }

    private static CostStudy SomeCosts(string metric)
    {
        Measurement[] calm = [.. Enumerable.Range(1, 10).Select(seed => Run("base", (ulong)seed, 0.8))];
        Measurement[] there = [.. Enumerable.Range(1, 10).Select(seed => Run("base", (ulong)seed, 0.9))];
        return CostStudy.Of(new VariantRuns(VariantComparison.BaseCase, calm), [new VariantRuns("behind", there)],
            MetricCatalogue.Named(metric));
    }

    private static Measurement Run(string set, ulong seed, double length, int views = FewViews)
    {
        ViewRow[] rows = [.. Enumerable.Range(0, views).Select(i => Row(i, length, (i * 7 + (int)seed * 13) % 31))];
        MetricValue[] values =
        [
            .. MetricCatalogue.All.Select((metric, i) => new MetricValue(metric.Name,
                Harmful.Contains(metric) ? 0 : length * (1 + i) + 0.001 * seed)),
        ];
        return new Measurement(new RunKey("some", set, seed), values, new DurationHistogram(), new ViewSeries(1, rows))
        { Health = new Health() };
    }

    private static ViewRow Row(int view, double length, int noise)
    {
        bool isLost = noise == 0 && view % 5 == 0;
        double entered = view * length;
        return new ViewRow((ulong)view, "consensus-001", isLost ? double.NaN : entered + 0.1, entered,
            length + 0.01 * noise + (isLost ? 1 : 0), 0.1 * noise, length, 0.3, 1.5 + 0.02 * noise, !isLost);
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

    private static MapStudy SomeMap()
    {
        Limit outcome = new(MetricCatalogue.Named("epoch-end-error"), -1, 1);
        string[] levels = ["0 %", "10 %"];
        Measurement[] runs = [.. Enumerable.Range(1, 10).Select(seed => Run("a", (ulong)seed, 0.8))];
        return new MapStudy("map", "offline", "gain", levels, levels, outcome,
            [.. levels.SelectMany(y => levels.Select(x => MapCell.Of(x, y, outcome, runs)))]);
    }
}
