using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report.Html;

/// <summary>All sets' schedule error and view time over time, as means over runs. <see cref="SchedulePicture"/> turns
/// it into charts, once there is a result.</summary>
/// <param name="Subject">A set that must be drawn first, however many there are; null for none.</param>
internal sealed record Overlay(IReadOnlyList<OverlaidCondition> Conditions, string? Subject);

/// <summary>The sets under one condition, from <c>From</c> to <c>Until</c> in simulated seconds.</summary>
/// <param name="Faults">The start and end of each temporary fault.</param>
internal sealed record OverlaidCondition(
    string Name, double From, double Until, IReadOnlyList<double[]> Faults, IReadOnlyList<OverlaidSet> Sets)
{
    /// <summary>Overlays the runs of one condition, from shortly before the first fault until every run has recovered,
    /// or else to the end; null without per-view data.</summary>
    /// <param name="control">The control's runs, which are drawn over the same time.</param>
    public static OverlaidCondition? Of(string name, IReadOnlyList<(Measurement Run, RunSpec? Spec)> runs,
        params IEnumerable<Measurement> control)
    {
        (Measurement Run, RunSpec? Spec)[] withViews = [.. runs.Where(entry => entry.Run.Views.Rows.Count > 0)];
        if (withViews.Length == 0) return null;
        double until = withViews.Max(entry => new ControllerRun(entry.Run, entry.Spec).SettledView?.EnteredSeconds
            ?? entry.Run.Views.Rows.Select(row => row.EnteredSeconds).LastOrDefault(double.IsFinite));
        if (until <= 0) return null;
        double[][] faults =
        [
            .. withViews.Select(entry => entry.Spec).OfType<RunSpec>()
                .SelectMany(spec => spec.NodeFaults.Select(fault => fault.During)
                    .Concat(spec.LinkFaults.Select(fault => fault.During)))
                .Where(during => during.Until != SimTime.Never && during.From.TotalSeconds < until).Distinct()
                .Select(during => (double[])[during.From.TotalSeconds, during.Until.TotalSeconds]),
        ];

        // Start at 0 if another disturbance precedes the faults, such as a start off schedule: the longest recovery may
        // follow that.
        bool hasOnlyFaults =
            withViews.All(entry => RecoveryTimes.HasSingleStart(entry.Run.Periods?.Disturbances ?? []));
        double firstDisturbance = hasOnlyFaults ? faults.Select(fault => fault[0]).DefaultIfEmpty().Min() : 0;
        double from = Math.Max(0, firstDisturbance - (until - firstDisturbance) / 10);
        return new OverlaidCondition(name, from, until, faults,
        [
            .. SetSample.Group([.. withViews.Select(entry => entry.Run)])
                .Select(set => OverlaidSet.Of(set, from, until) with
            {
                RecoveryStart = CommonRecoveryStart(withViews.Where(entry => entry.Run.Key.Set == set.Name)),
            }),
            .. control.Where(run => run.Views.Rows.Count > 0).GroupBy(run => run.Key.Set)
                .Select(set => OverlaidSet.Of(new SetSample(set.Key, [.. set]), from, until) with { IsControl = true }),
        ]);
    }

    /// <summary>The condition as a result names it.</summary>
    public string NameIn(ScenarioResult result) =>
        result.Conditions.FirstOrDefault(condition => condition == Name, result.Conditions[0]);

    /// <summary>The seconds and values of one of a set's series, where it has values.</summary>
    public IEnumerable<double[]> PointsOf(IReadOnlyList<double?> series) =>
        from point in series.Index()
        where point.Item is not null
        select (double[])[From + point.Index * (Until - From) / (series.Count - 1), point.Item!.Value];

    private static double? CommonRecoveryStart(IEnumerable<(Measurement Run, RunSpec? Spec)> runs) =>
        runs.Select(entry => new ControllerRun(entry.Run, entry.Spec).RecoveryStart)
            .Distinct().ToArray() is [var common]
            ? common
            : null;
}

/// <summary>One set's means at evenly spaced times; null where one of its runs has no block yet, or no more.</summary>
/// <param name="Errors">The schedule's error in seconds of true time.</param>
/// <param name="ViewTimes">Elapsed time per view around each time. Unlike a median, it is comparable with the target.
/// </param>
internal sealed record OverlaidSet(
    string Set, int Runs, double? Target, IReadOnlyList<double?> Errors, IReadOnlyList<double?> ViewTimes)
{
    private const int Steps = 160;

    /// <summary>The second from which the recovery time counts; null unless it is the same in all runs.</summary>
    internal double? RecoveryStart { get; init; }

    internal bool IsControl { get; init; }

    public static OverlaidSet Of(SetSample set, double from, double until)
    {
        double step = (until - from) / Steps;
        double[] errors = MeansOverRuns(row => row.ScheduleErrorSeconds), views = MeansOverRuns(row => row.View);
        return new OverlaidSet(set.Name, set.Runs.Count, set.Runs[0].Views.Settings.FirstOrDefault()?.TargetSeconds,
            [.. errors.Select(Rounded)],
            [.. views.Select((_, i) => i is 0 or Steps ? null : Rounded(2 * step / (views[i + 1] - views[i - 1])))]);

        double[] MeansOverRuns(Func<ViewRow, double> quantity)
        {
            double[][] runs = [.. set.Runs.Select(run => Interpolate(run, quantity, from, step).ToArray())];
            return [.. Enumerable.Range(0, Steps + 1).Select(i => runs.Average(run => run[i]))];
        }

        static double? Rounded(double value) => double.IsFinite(value) ? Math.Round(value, 3) : null;
    }

    /// <summary>A quantity at each step, interpolated linearly between finalized blocks; NaN before the first block and
    /// after the last. The interpolation is exact in a stall, where the schedule error grows linearly.</summary>
    private static IEnumerable<double> Interpolate(
        Measurement run, Func<ViewRow, double> quantity, double from, double step)
    {
        (double At, double Value)[] points = [.. run.Views.Rows.Where(row => row.Finalized)
            .Select(row => (At: row.PublishedSeconds, Value: quantity(row)))
            .Where(point => double.IsFinite(point.At + point.Value))];
        int next = 0;
        for (int i = 0; i <= Steps; i++)
        {
            double at = from + i * step;
            while (next < points.Length && points[next].At < at) next++;
            if (next == 0 || next == points.Length)
            {
                yield return double.NaN;
                continue;
            }

            var (before, after) = (points[next - 1], points[next]);
            yield return before.Value + (after.Value - before.Value) * (at - before.At) / (after.At - before.At);
        }
    }
}
