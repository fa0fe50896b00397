using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>A count of halts, incorrect seals or diverged nodes that a baseline can hold.</summary>
/// <param name="Noun">What is counted.</param>
/// <param name="Denominator">The denominator in one run if the metric is a fraction; null if it is a count.</param>
internal sealed record SafetyMeasure(MetricDefinition Metric, string Noun, Func<BaselineRun, int?>? Denominator = null)
{
    /// <summary>
    /// A metric that is 1 if a halt lasted to the end of a run. Baselines without window metrics have it too.
    /// </summary>
    public static readonly MetricDefinition HaltedAtEnd =
        WindowMetrics.Halted with { Name = CensoredValues.HaltedAtEnd };

    /// <summary>
    /// The measures of harms and divergence, in order of severity. <c>InWindow</c> metrics cover the
    /// divergence window. <c>InRun</c> metrics cover the whole run; the first available one is used.
    /// </summary>
    public static readonly IReadOnlyList<(SafetyMeasure[] InWindow, SafetyMeasure[] InRun)> Concerns =
    [
        (InWindow: [new(WindowMetrics.Halted, "halted runs", OnePerRun)],
            InRun: [new(HaltedAtEnd, "runs that ended halted or stalled", OnePerRun)]),
        (InWindow: [new(WindowMetrics.IncorrectSeal, "runs with an incorrect seal", OnePerRun)],
            InRun:
            [
                new(MetricCatalogue.Named(ConsistentButWrong.Kind.Name), "undetected incorrect seals"),
                new(IncorrectSeals.Count, "incorrect seals"),
            ]),
        (InWindow:
            [
                new(RateMetrics.DivergedRun, "runs with a divergence", OnePerRun),
                new(WindowMetrics.DivergedExecutionShare, "diverged execution nodes",
                    run => CountedWindow.Of(run)?.Executors),
                new(WindowMetrics.DivergedVerificationShare, "diverged verification nodes",
                    run => CountedWindow.Of(run)?.Verifiers),
            ],
            InRun:
            [
                new(DivergenceMetrics.DivergedNodes, "diverged nodes of any role in whole runs"),
                new(PipelineMetrics.DivergedExecutors, "execution nodes that detected their divergence"),
            ]),
        (InWindow: [], InRun: [new(CollectionWatch.LongestOutage, "seconds of collection outage")]),
        (InWindow: [], InRun: [new(RecoveryMetrics.CalledOff, "called-off upgrades", OnePerRun)]),
        (InWindow: [], InRun: [new(ScheduleDrift.OffSchedule, "runs off schedule", OnePerRun)]),
    ];

    /// <summary>Returns one side of a pair with <see cref="HaltedAtEnd"/>. If the baseline does not store it, both
    /// sides infer it, so that they are comparable.</summary>
    public static BaselineRun WithHaltedAtEnd(BaselineRun run, ComparedRun pair)
    {
        bool? isHalted = pair.Before?.EndsHalted is null ? BaselineMigration.InferHalt(run) : run.EndsHalted;
        return isHalted is null ? run : run with
        {
            MetricValues = new Dictionary<string, CensoredValue>(run.MetricValues)
            {
                [HaltedAtEnd.Name] = isHalted.Value ? 1 : 0,
            },
        };
    }

    /// <summary>The count in one run; null if the run lacks the metric, or a halt hid what it counts.</summary>
    public SafetyTally? TallyIn(BaselineRun run)
    {
        if (!run.MetricValues.TryGetValue(Metric.Name, out CensoredValue value)) return null;
        bool isCensoredZero = value is { Value: 0, Censoring: not CensoringKind.None };
        if (isCensoredZero && UnobservedZeros.IsBlindInHalt(Metric.Name)) return null;
        if (Denominator is null) return new SafetyTally((int)value.Value, null);
        return Denominator(run) is { } denominator
            ? new SafetyTally((int)Math.Round(value.Value * denominator), denominator) : null;
    }

    private static int? OnePerRun(BaselineRun run) => 1;
}

/// <summary>A count, with its denominator if it has one.</summary>
internal readonly record struct SafetyTally(int Count, int? Total)
{
    public double Rate => (double)Count / (Total ?? 1);

    public static SafetyTally operator +(SafetyTally tally, SafetyTally other) =>
        new(tally.Count + other.Count, tally.Total + other.Total);

    public override string ToString() => Total is null ? Invariant($"{Count}") : Invariant($"{Count} of {Total}");
}

/// <summary>A change in halts, incorrect seals or divergence of one set, significant or not.</summary>
/// <param name="Run">A run of the set.</param>
/// <param name="Measure">What is counted.</param>
/// <param name="Before">The baseline's total over the seeds that have the metric in both checks.</param>
/// <param name="Now">The current total over the same seeds.</param>
internal sealed record SafetyChange(RunKey Run, SafetyMeasure Measure, SafetyTally Before, SafetyTally Now)
{
    /// <summary>The paired test; null if the change is within the margin or was not tested.</summary>
    public ChangedMetric? Test { get; init; }

    /// <summary>
    /// Whether the seeds are the stratified sample of a <c>rare-cause</c> study, which invalidates the test.
    /// </summary>
    public bool IsRareCauseStudy { get; init; }

    public bool IsRise => Now.Rate > Before.Rate;

    public bool IsSignificant => Test?.VerdictKind is VerdictKind.Worse or VerdictKind.Better;

    public string Significance => Test switch
    {
        _ when IsRareCauseStudy => "screened seeds, not tested",
        null => "not significant",
        _ when IsSignificant => "significant",
        { MoreSeeds: { } more } => Invariant($"{Test.VerdictText}; about {more} more seeds needed"),
        _ => Test.VerdictText,
    };

    /// <summary>The change in words, as in <c>diverged execution nodes rose from 0 of 60 to 18 of 60</c>.</summary>
    public string Description => $"{Measure.Noun} {(IsRise ? "rose" : "fell")} from {Before} to {Now}";

    /// <summary>Whether this counts diverged nodes, and the share of runs with a divergence changed significantly in
    /// the same direction.</summary>
    public bool DetailsSignificantChange { get; private init; }

    /// <summary>The significance in parentheses; empty if only the test of the diverged runs is significant.</summary>
    public string SignificanceSuffix => DetailsSignificantChange && !IsSignificant ? "" : $" ({Significance})";

    public string Text => Description + SignificanceSuffix;

    private bool CountsDivergedNodes =>
        Measure.Metric == WindowMetrics.DivergedExecutionShare
            || Measure.Metric == WindowMetrics.DivergedVerificationShare;

    private VerdictKind VerdictIfSignificant => IsRise ? VerdictKind.Worse : VerdictKind.Better;

    /// <summary>All safety changes: rises before falls, then by severity, then the largest first.</summary>
    /// <param name="runs">The runs, compared with the baseline.</param>
    /// <param name="tests">The paired tests of those runs.</param>
    /// <param name="rareCauseStudies">The names of the <c>rare-cause</c> studies.</param>
    public static IReadOnlyList<SafetyChange> FindAll(
        IReadOnlyList<ComparedRun> runs, ChangeTests tests, IReadOnlySet<string> rareCauseStudies)
    {
        List<SafetyMeasure> bySeverity =
            [.. SafetyMeasure.Concerns.SelectMany(entry => entry.InWindow.Concat(entry.InRun))];
        return
        [
            .. ChangeTests.ChangedSets(runs).SelectMany(FindInSet)
                .Select(change => change with
                {
                    Test = tests.Find(change.Run, change.Measure.Metric),
                    IsRareCauseStudy = rareCauseStudies.Contains(change.Run.Scenario),
                    DetailsSignificantChange =
                        change.CountsDivergedNodes && !rareCauseStudies.Contains(change.Run.Scenario)
                        && tests.Find(change.Run, RateMetrics.DivergedRun)?.VerdictKind == change.VerdictIfSignificant,
                })
                .OrderByDescending(change => change.IsRise).ThenBy(change => bySeverity.IndexOf(change.Measure))
                .ThenByDescending(change => Math.Abs(change.Now.Rate - change.Before.Rate)),
        ];
    }

    /// <summary>
    /// One set's safety changes. Uses whole-run metrics if the baseline has no divergence-window metrics, or if those
    /// miss a change.
    /// </summary>
    private static IEnumerable<SafetyChange> FindInSet(ComparedRun[] set)
    {
        // Without an upgrade, a disallowed halt is already reported as a failure of its run, so do not report it twice.
        if (set.All(run => CountedWindow.Of(run.Now!) is null)
            && set.Any(run => run.Now!.HasFailure(RunFailureCode.ChainStopped)
                || run.Before!.HasFailure(RunFailureCode.ChainStopped)))
            yield break;
        (BaselineRun Before, BaselineRun Now)[] pairs =
            [.. set.Select(run => (WithDerivedMetrics(run.Before!, run), WithDerivedMetrics(run.Now!, run)))];
        foreach ((SafetyMeasure[] inWindow, SafetyMeasure[] inRun) in SafetyMeasure.Concerns)
        {
            SafetyChange[] changes = [.. inWindow.Select(SumOverSeeds).OfType<SafetyChange>().Where(Differs)];
            foreach (SafetyChange change in changes) yield return change;
            SafetyChange? wholeRun = inRun.Select(SumOverSeeds).OfType<SafetyChange>().FirstOrDefault();
            if (wholeRun is null || !Differs(wholeRun)) continue;
            // A change in the window's metrics already reports a whole-run change in the same direction.
            if (!changes.Any(change => change.IsRise == wholeRun.IsRise)) yield return wholeRun;
        }

        static BaselineRun WithDerivedMetrics(BaselineRun run, ComparedRun pair) =>
            DivergedRun.AddMetricTo(SafetyMeasure.WithHaltedAtEnd(run, pair), pair);

        static bool Differs(SafetyChange change) => change.Before.Rate != change.Now.Rate;

        SafetyChange? SumOverSeeds(SafetyMeasure measure)
        {
            SafetyChange? sum = null;
            foreach ((BaselineRun Before, BaselineRun Now) pair in pairs)
            {
                if (measure.TallyIn(pair.Before) is not { } before || measure.TallyIn(pair.Now) is not { } now)
                    continue;
                sum = sum is null ? new SafetyChange(set[0].Key, measure, before, now)
                    : sum with { Before = sum.Before + before, Now = sum.Now + now };
            }

            return sum;
        }
    }
}
