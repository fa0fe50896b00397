using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts how far each set is from the epoch's schedule over time, and when it recovers. A second pane below
/// shows the view time.</summary>
/// <remarks>A point is an array of its time and its value, at the indexes <see cref="Time"/> and
/// <see cref="Value"/>.</remarks>
internal sealed class SchedulePicture(ScenarioResult result, Table table, Overlay overlay)
{
    private const string Name = "Schedule";

    private const int Time = 0, Value = 1;

    /// <summary>The Answer's finding that one set recovers sooner because it overshoots less; null for none.</summary>
    private readonly OvershootReason? reason = OvershootReason.Find(result);

    /// <summary>A chart per condition, beginning with the one that the Answer's reason is about.</summary>
    public TimeCharts? BuildCharts()
    {
        TimeChart[] charts =
        [
            .. from overlaid in overlay.Conditions
                .OrderByDescending(overlaid => overlaid.NameIn(result) == reason?.Condition)
               from chart in TimeCharts.DrawInGroups(result,
                   table.Columns.Where(column => column.IsControl || column.Condition == overlaid.NameIn(result)),
                   columns => ChartOf(overlaid, columns), overlay.Subject, reason?.First.Set, reason?.Later.Set)
               select chart,
        ];
        return charts is [] ? null : new(Name, "Schedule error and mean view time", charts);
    }

    /// <summary>Only the upper panes of some <see cref="BuildCharts"/>, with the schedule error.</summary>
    public static TimeCharts ErrorPanesOf(TimeCharts charts) =>
        new(Name, "Schedule error over time", [.. charts.Conditions.Select(chart => chart with { Below = [] })]);

    /// <summary>Only the lower panes, with the view time.</summary>
    public static TimeCharts ViewTimePanesOf(TimeCharts charts) => new(Name, "Mean view time",
        [.. charts.Conditions.Select(chart => chart.Below[0] with { Name = chart.Name })]);

    private static string RecoveryText(IntervalEstimate time)
    {
        string seconds = new MetricFormatter(Recovery.Time.Name, [time.Value]).Cell(time).Text;
        return time.Censoring is CensoringKind.None ? $"recovers after {seconds}" : $"recovery takes {seconds}";
    }

    private TimeChart? ChartOf(OverlaidCondition overlaid, Column[] columns)
    {
        (OverlaidSet Set, TimeLine Line)[] lines =
        [
            .. from column in columns
               from set in overlaid.Sets
               where column.IsControl ? set.IsControl : !set.IsControl && set.Set == column.Set
               select (set, ColumnRuns.StartLine(table, column, columns)),
        ];
        DrawnSet[] drawn = [.. lines.Select(entry => Draw(entry.Set, entry.Line, overlaid))
            .Where(set => set.Line.Points is not [])];
        if (drawn is []) return null;
        OverlaidSet[] sets = Array.ConvertAll(lines, entry => entry.Set);
        Callout?[] callouts = [.. drawn.Select(set => set.RecoveryCallout), .. drawn.Select(set => set.Overshoot)];
        TimeChart errors = new("", "schedule error (s), late is positive", overlaid.From,
            overlaid.Until, [.. drawn.Select(set => set.Line)])
        {
            Unit = " s",
            Spans = [-Recovery.BandSeconds, Recovery.BandSeconds],
            Zone = new ValueZone(-Recovery.BandSeconds, Recovery.BandSeconds),
            Bands = [.. overlaid.Faults.Select(fault => new TimeBand(fault[0], fault[1], "fault"))],
            Callouts = [.. callouts.OfType<Callout>()],
            Notes = [NoteOnLines(sets, drawn.Any(set => set.RecoveryCallout is not null))
                + Invariant($" Shaded: on schedule (±{Recovery.BandSeconds} s).")],
        };
        return errors with { Below = [ViewTimePane(overlaid, lines) with { Bands = errors.Bands }] };
    }

    private TimeChart ViewTimePane(OverlaidCondition overlaid, (OverlaidSet Set, TimeLine Line)[] drawn)
    {
        OverlaidSet[] sets = Array.ConvertAll(drawn, entry => entry.Set);
        double[] targets = [.. sets.Select(set => set.Target).OfType<double>().Distinct()];
        TimeLine[] lines = [.. drawn
            .Select(entry => entry.Line with { Points = [.. overlaid.PointsOf(entry.Set.ViewTimes)] })
            .Where(line => line.Points is not [])];
        // A stall's views would flatten the others.
        double ceiling = 1.5 * lines.Select(LowerQuartile).Concat(targets).DefaultIfEmpty().Max();
        double[]? peak = lines.SelectMany(line => line.Points).MaxBy(point => point[Value]);
        IEnumerable<TimeLine> targetLines = targets.Select((target, i) =>
            new TimeLine("", Pen.Idle, [[overlaid.From, target], [overlaid.Until, target]])
            { Label = i == 0 ? ["target"] : [] });
        return new TimeChart("", "mean view time (s)", overlaid.From, overlaid.Until,
            [.. lines.Select(line => line with { Label = [line.Name] }), .. targetLines])
        {
            Unit = " s",
            Spans = [0],
            Ceiling = ceiling,
            Callouts = peak?[Value] > ceiling
                ? [new(peak[Time], ceiling, [Invariant($"cut off: up to {peak[Value]:0.#} s")], Pen.Chain)]
                : [],
            Notes = [NoteOnLines(sets, hasRecoveries: false)],
        };

        static double LowerQuartile(TimeLine line) =>
            line.Points.Select(point => point[Value]).Order().ElementAt(line.Points.Count / 4);
    }

    private DrawnSet Draw(OverlaidSet set, TimeLine line, OverlaidCondition overlaid)
    {
        line = line with { Points = [.. overlaid.PointsOf(set.Errors)] };
        if (line.Points is [] || set.IsControl) return new DrawnSet(line, RecoveryCallout: null, Overshoot: null);

        string condition = overlaid.NameIn(result);
        IntervalEstimate? time = result.OverridesCondition(set.Set, condition) ? null
            : result.Find(Recovery.Time.Name, set.Set, condition)?.Estimate
                ?? SetRecovery.Measure(result, set.Set, condition)?.Time;
        string[] labelLines = time is null ? [.. line.Label] : [line.Name, RecoveryText(time), .. line.Label.Skip(1)];
        Callout? overshot = OvershootCallout(line, set, condition);

        // A recovery whose start varies has no place on the time axis.
        if (set.RecoveryStart + time?.Value is not { } at)
            return new DrawnSet(line with { Label = labelLines }, RecoveryCallout: null, overshot);

        // A recovery that did not end is labelled at its bound, without a mark.
        at = Math.Clamp(at, overlaid.From, overlaid.Until);
        Callout recovered =
            new(at, line.ValueAt(at), labelLines, line.Pen, IsMarked: time!.Censoring is CensoringKind.None);
        return new DrawnSet(line with { Label = [] }, recovered, overshot);
    }

    /// <summary>Points at the overshoot of a set that the Answer's reason names; null for other sets.</summary>
    private Callout? OvershootCallout(TimeLine line, OverlaidSet set, string condition)
    {
        if (reason?.Condition != condition) return null;
        if (Array
            .Find([reason.First, reason.Later], setRecovery => setRecovery.Set == set.Set) is not { } namedRecovery)
            return null;
        if (namedRecovery.Overshoot.Value <= Recovery.BandSeconds) return null;

        // Earlier faults have overshoots of their own.
        if (set.RecoveryStart is not { } start || line.ClipTo(start, double.PositiveInfinity) is not { } recovery)
            return null;

        // A fault leaves the epoch late. A start may leave it early, and then the overshoot is on the late side.
        double side = start > 0 ? 1 : Math.Sign(recovery.Points[0][Value]);
        double[] peak = recovery.Points.MinBy(point => side * point[Value])!;
        // Other sets peak nearby, so the label names its own.
        string[] label = [line.Name, $"overshoots by {ReasonText.Overshoot(namedRecovery)}"];
        return new Callout(peak[Time], peak[Value], label, line.Pen);
    }

    private string NoteOnLines(OverlaidSet[] sets, bool hasRecoveries)
    {
        int runs = sets.Min(set => set.Runs);
        string lines = runs == 1 ? "Lines show one run" : Invariant($"Lines are means of {runs} runs");
        return hasRecoveries && result.Seeds > 1 ? $"{lines}, and labels give medians." : $"{lines}.";
    }

    private sealed record DrawnSet(TimeLine Line, Callout? RecoveryCallout, Callout? Overshoot);
}
