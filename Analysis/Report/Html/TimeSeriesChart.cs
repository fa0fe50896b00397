using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Time series of the runs: a lane per set, with a band from the 5th to the 95th percentile of views.
/// </summary>
/// <param name="Quantities">The selectable quantities.</param>
/// <param name="Seconds">The time axis's length in simulated seconds.</param>
[StoredAs("Lanes")]
internal sealed record TimeSeriesChart(IReadOnlyList<ViewQuantity> Quantities, double Seconds, IReadOnlyList<Lane> Sets)
    : Chart
{
    private const int CoarseViewsInColumn = 20;
    private const int MinViewsInColumn = 10;

    /// <summary>
    /// The most time bins at the finest zoom level, over all lanes. This bounds the report's size. More sets get fewer
    /// zoom levels.
    /// </summary>
    private const int MaxColumns = 6_000;

    /// <summary>Reads a view's duration. Its line is the mean, which the target view time refers to. The median is
    /// longer in a punctual network.</summary>
    internal static readonly Func<ViewRow, double> ViewTime = row => row.ViewTimeSeconds;

    private static readonly (ViewQuantity Name, Func<ViewRow, double> Value)[] PlottedQuantities =
    [
        (new ViewQuantity("View time", "s") { IsMean = true }, ViewTime),
        (new ViewQuantity("Block finality", "s"), row => row.FinalitySeconds),
        (new ViewQuantity("Controller error", "s"), row => row.ErrorSeconds),
    ];

    /// <summary>The lanes of some runs; null if no view was observed.</summary>
    public static TimeSeriesChart? Of(IReadOnlyList<Measurement> runs)
    {
        SetSample[] sets = SetSample.Group(runs);
        SeenView[][] views = [.. sets.Select(SeenView.List)];
        if (views.All(set => set.Length == 0)) return null;
        Func<ViewRow, double>[] values = [.. PlottedQuantities.Select(entry => entry.Value)];
        double[][] runEnds = [.. views.Select(ListRunEnds)];
        SeenView[][] viewsInBand =
            [.. views.Select((set, i) => set.Where(view => view.Row.EnteredSeconds <= MedianEnd(runEnds[i]))
                .ToArray())];
        double seconds = viewsInBand.SelectMany(set => set).Max(view => view.Row.EnteredSeconds + view.Length);
        // A halted chain has no more views, so extend the axis to show the halt.
        seconds = Math.Max(seconds, 1.2 * (runs.Max(run => ControllerRun.FindStop(run)?.Seconds) ?? 0));
        // No view ends if there is no quorum from the start.
        if (seconds == 0) seconds = runs.Max(run => RunStalls.HaltOf(run)?.Simulated.Length.TotalSeconds) ?? 1;
        int mostViews = views.Max(set => set.Length);
        int fewestColumns = Math.Clamp(mostViews / CoarseViewsInColumn, 20, 160);
        int mostColumns = Math.Max(fewestColumns, Math.Min(mostViews / MinViewsInColumn, MaxColumns / sets.Length));
        int levels = (int)Math.Log2((double)mostColumns / fewestColumns) + 1;
        return new TimeSeriesChart([.. PlottedQuantities.Select(entry => entry.Name)], seconds,
            [.. sets.Select(MakeLane)]);

        Lane MakeLane(SetSample set, int i)
        {
            double[][] spreads = [.. values.Select(value => SpreadOf(views[i], value))];

            // Each zoom level has twice the columns of the one before.
            Columns[] zoomLevels = [.. Enumerable.Range(0, levels)
                .Select(level => Columns.Of(viewsInBand[i], values, seconds, fewestColumns << level))];
            return new Lane(set.Name, LostShare(views[i]), spreads, zoomLevels)
            {
                Halt = LaneHalt.Of(set),
                Target = set.Runs[0].Views.Settings is [var first, ..] ? first.TargetSeconds : null,
                Later = EndNote(runEnds[i]),
            };
        }
    }

    /// <summary>When each run's last view ended, ascending.</summary>
    private static double[] ListRunEnds(SeenView[] views) => [.. views.GroupBy(view => view.Seed)
        .Select(run => run.Max(view => view.Row.EnteredSeconds + view.Length)).Order()];

    /// <summary>
    /// The runs' median end time, where the percentile band stops: later it would describe only the longest runs.
    /// </summary>
    private static double MedianEnd(double[] runEnds) => runEnds[runEnds.Length / 2];

    /// <summary>Counts the runs that lasted over 2% longer than the band; empty if none did.</summary>
    private static string EndNote(double[] runEnds)
    {
        int late = runEnds.Count(end => end > 1.02 * MedianEnd(runEnds));
        if (late == 0) return "";
        return FormattableString.Invariant(
            $"band ends with most runs; {late} of {runEnds.Length} ran on, up to {runEnds[^1]:0} s");
    }

    private static double LostShare(SeenView[] views) =>
        views.Length == 0 ? 0 : (double)views.Count(view => view.IsLost) / views.Length;

    private static double[] SpreadOf(SeenView[] views, Func<ViewRow, double> quantity)
    {
        double[] values = [.. views.Select(view => quantity(view.Row)).Where(double.IsFinite).Order()];
        return values.Length == 0 ? [] : [Columns.QuantileOf(values, 0.05), Columns.QuantileOf(values, 0.95)];
    }
}

/// <summary>A per-view quantity that lanes can plot.</summary>
internal sealed record ViewQuantity(string Name, string Unit)
{
    /// <summary>Whether the line is the mean instead of the median.</summary>
    public bool IsMean { get; init; }
}

/// <summary>One set's time series in the chart.</summary>
/// <param name="Lost">The share of the set's views that failed.</param>
/// <param name="Spreads">Per quantity, the 5th and 95th percentile over views; empty without values.</param>
/// <param name="Levels">Zoom levels: the same data in increasingly many columns.</param>
internal sealed record Lane(
    string Set, double Lost, IReadOnlyList<double[]> Spreads, IReadOnlyList<Columns> Levels)
{
    /// <summary>The runs that ended halted; null for none.</summary>
    public LaneHalt? Halt { get; init; }

    /// <summary>The target view time at the start, in seconds; null if it is not known.</summary>
    public double? Target { get; init; }

    /// <summary>A note on the runs that lasted clearly beyond the plotted band; empty for none.</summary>
    public string Later { get; init; } = "";
}

/// <summary>The runs of a set that ended halted, forked or with sealing stalled.</summary>
/// <param name="From">The earliest onset among these runs, in seconds.</param>
/// <param name="Text">What happened in how many runs.</param>
internal sealed record LaneHalt(double From, string Text)
{
    public static LaneHalt? Of(SetSample set)
    {
        (double Seconds, string What)[] halts =
            [.. set.Runs.Select(ControllerRun.FindStop).OfType<(double, string)>()];
        return halts.Length == 0 ? null : new LaneHalt(halts.Min(halt => halt.Seconds),
            string.Join(", ", halts.CountBy(halt => halt.What).Select(kind =>
                FormattableString.Invariant($"{kind.Key} in {kind.Value} of ")
                + Strings.Count(set.Runs.Count, "run"))));
    }
}

/// <summary>A view that nodes entered, with its outcome.</summary>
/// <param name="IsLost">Whether the view has no finalized block although a later view has.</param>
/// <param name="Story">Why the view failed or was slow; otherwise empty.</param>
internal readonly record struct SeenView(ulong Seed, ViewRow Row, bool IsLost, string Story)
{
    private const double SlowViewFactor = 1.5;

    /// <summary>The view's duration in seconds; 0 if unknown.</summary>
    public double Length => double.IsNaN(Row.ViewTimeSeconds) ? 0 : Row.ViewTimeSeconds;

    /// <summary>A set's views, sorted by start time.</summary>
    public static SeenView[] List(SetSample set) =>
    [
        .. set.Runs.SelectMany(List).OrderBy(view => view.Row.EnteredSeconds).ThenBy(view => view.Seed),
    ];

    internal static IEnumerable<SeenView> List(Measurement run)
    {
        IReadOnlyList<ViewRow> rows = run.Views.Rows;
        int lastFinalized = rows.Count - 1;
        while (lastFinalized >= 0 && !rows[lastFinalized].Finalized) lastFinalized--;
        for (int i = 0; i < rows.Count; i++)
        {
            if (double.IsNaN(rows[i].EnteredSeconds)) continue;
            ViewRow? next = i + 1 < rows.Count && rows[i + 1].View == rows[i].View + 1 ? rows[i + 1] : null;
            bool isLost = i < lastFinalized && !rows[i].Finalized;
            yield return new SeenView(run.Key.Seed, rows[i], isLost, ExplainView(rows[i], next, isLost));
        }
    }

    /// <summary>Explains a failed or slow view. Votes go to the next leader, which can also make a view fail.</summary>
    private static string ExplainView(ViewRow row, ViewRow? next, bool isLost)
    {
        if (isLost)
        {
            if (double.IsNaN(row.PublishedSeconds)) return $"Failed: the leader {row.Leader} published no block.";
            if (next is { } after && double.IsNaN(after.PublishedSeconds))
                return $"Failed: the votes went to the next leader, {after.Leader}, which published no block.";
            return $"Failed: {DescribePublication(row)}, but the block was orphaned.";
        }

        return row.ViewTimeSeconds > SlowViewFactor * row.TargetSeconds
            ? FormattableString.Invariant($"Slow: the target view duration was {row.TargetSeconds:0.00} s; ")
                + $"{DescribePublication(row)}."
            : "";
    }

    private static string DescribePublication(ViewRow row) => double.IsNaN(row.PublishedSeconds)
        ? $"the leader {row.Leader} published no block"
        : FormattableString.Invariant(
            $"{row.Leader} published its block after {Math.Max(0, row.PublishedSeconds - row.EnteredSeconds):0.00} s");
}
