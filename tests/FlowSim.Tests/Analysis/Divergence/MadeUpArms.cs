namespace FlowSim.Tests.Divergence;

/// <summary>Runs with given window metrics, for testing verdicts without simulating.</summary>
internal static class MadeUpArms
{
    public static readonly Criteria Primary = Criteria.Default with { Decides = WindowMetrics.Primary };

    /// <summary>The runs of one arm, a seed for each pair of values.</summary>
    public static Measurement[] Arm(
        string set, IEnumerable<(double Diverged, double Halted)> runs, bool isRuledOut = false) =>
    [
        .. runs.Select((run, i) => new Measurement(new RunKey("made-up", set, (ulong)i + 1),
            [new(WindowMetrics.DivergedExecutionShare.Name, run.Diverged), new(WindowMetrics.Halted.Name, run.Halted)],
            new DurationHistogram(), new ViewSeries(1, []))
        {
            ZeroByConstruction = isRuledOut ? [WindowMetrics.DivergedExecutionShare.Name] : [],
            Halted = run.Halted > 0 ? new Halt(SimTime.Zero, null) : null,
        }),
    ];

    public static StudyComparison Judge(params Measurement[][] arms) =>
        StudyComparison.Of([.. arms.SelectMany(arm => arm)], Primary);

    /// <summary>The paired difference of the second arm from the first.</summary>
    public static Estimate Difference(Measurement[] first, Measurement[] second, MetricDefinition metric) =>
        Differences.Of(new SetSample("b", second), new SetSample("a", first), first.Length, metric,
            0).TypicalDifference!;
}
