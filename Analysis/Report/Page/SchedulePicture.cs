using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The schedule error of the sets over time, with each set's recovery.</summary>
internal sealed class SchedulePicture(ScenarioResult result, Overlay overlay)
{
    private const int MostSets = 8;

    private readonly OvershootReason? reason = OvershootReason.Find(result);

    /// <summary>A chart per condition, beginning with the one that the Answer's reason is about.</summary>
    public TimeCharts Charts() => new("Schedule error", "Schedule error over time",
        [.. overlay.Conditions.OrderByDescending(there => there.In(result) == reason?.Condition).Select(Chart)]);

    private static string RecoveryText(IntervalEstimate time)
    {
        string seconds = new MetricFormatter(Recovery.Time.Name, [time.Value]).Cell(time).Text;
        return time.Censoring is Bound.None ? $"recovers after {seconds}" : $"recovery takes {seconds}";
    }

    private TimeChart Chart(OverlaidCondition there)
    {
        string condition = there.In(result);
        OverlaidSet[] sets = Drawn(there);
        DrawnSet[] drawn = [.. sets.Select(set => Draw(set, there, condition)).Where(one => one.Line.Points is not [])];
        Callout?[] callouts = [.. drawn.Select(one => one.Recovered), .. drawn.Select(one => one.Overshot)];
        return new TimeChart(result.Conditions.Count > 1 ? there.Name : "", "schedule error (s), late is positive",
            there.From, there.Until, [.. drawn.Select(one => one.Line)])
        {
            Unit = " s",
            Spans = [-Recovery.BandSeconds, Recovery.BandSeconds],
            Zone = new ValueZone(-Recovery.BandSeconds, Recovery.BandSeconds),
            Bands = [.. there.Faults.Select(fault => new TimeBand(fault[0], fault[1], "fault"))],
            Callouts = [.. callouts.OfType<Callout>()],
            Notes = [.. Notes(there, sets, drawn.Any(one => one.Recovered is not null))],
        };
    }

    /// <summary>All sets, or else those that the Answer is about and the best of the others.</summary>
    private OverlaidSet[] Drawn(OverlaidCondition there)
    {
        IEnumerable<string> ranked = result.Decision?.Ranking.Select(one => one.Set) ?? [];
        string?[] byInterest = [result.Sets[0], overlay.Subject, reason?.First.Set, reason?.Later.Set, .. ranked];
        HashSet<string> chosen = [.. byInterest.OfType<string>().Union(result.Sets).Take(MostSets)];
        return [.. there.Sets.Where(one => chosen.Contains(one.Set))];
    }

    private DrawnSet Draw(OverlaidSet set, OverlaidCondition there, string condition)
    {
        Series series = Series.OfSet(result, set.Set, SweepLabels.InFull(result, set.Set)
            + (result.IsInFlowGo(set.Set) ? "" : ArmLabels.NotInFlowGo));
        TimeLine line = new(series.Name, Pen.OfSet(series), [.. there.PointsOf(set.Errors)]);
        if (line.Points is []) return new DrawnSet(line, null, null);

        IntervalEstimate? time = result.IsCancelled(set.Set, condition) ? null
            : result.Find(Recovery.Time.Name, set.Set, condition)?.Estimate
                ?? SetRecovery.Measure(result, set.Set, condition)?.Time;
        string[] rows = [series.Name, time is null ? "" : RecoveryText(time),
            SymptomLabel.InLegend(result, set.Set, condition)];
        rows = Array.FindAll(rows, row => row is not "");
        Callout? overshot = Overshot(line, set, condition);

        // A recovery whose start varies has no place on the time axis.
        if (set.RecoveryStart + time?.Value is not { } at)
            return new DrawnSet(line with { Label = rows }, null, overshot);

        // One that did not end is labelled at its bound, without a mark.
        at = Math.Clamp(at, there.From, there.Until);
        Callout recovered = new(at, line.ValueAt(at), rows, line.Pen, IsMarked: time!.Censoring is Bound.None);
        return new DrawnSet(line, recovered, overshot);
    }

    /// <summary>Points at the overshoot of a set that the Answer's reason names; null for other sets.</summary>
    private Callout? Overshot(TimeLine line, OverlaidSet set, string condition)
    {
        if (reason?.Condition != condition) return null;
        if (Array.Find([reason.First, reason.Later], one => one.Set == set.Set) is not { } named) return null;
        if (named.Overshoot.Value <= Recovery.BandSeconds) return null;

        // Earlier faults have overshoots of their own.
        if (set.RecoveryStart is not { } start || line.Between(start, double.PositiveInfinity) is not { } recovery)
            return null;

        // A fault leaves the epoch late. A start may leave it early, and then the overshoot is on the late side.
        double side = start > 0 ? 1 : Math.Sign(recovery.Points[0][1]);
        double[] peak = recovery.Points.MinBy(point => side * point[1])!;
        // Other sets peak nearby, so the label names its own.
        return new Callout(peak[0], peak[1], [line.Name, $"overshoots by {ReasonText.Overshoot(named)}"], line.Pen);
    }

    private IEnumerable<string> Notes(OverlaidCondition there, OverlaidSet[] sets, bool hasRecoveries)
    {
        int runs = sets.Min(set => set.Runs);
        string lines = runs == 1 ? "Lines show one run" : Invariant($"Lines are means of {runs} runs");
        yield return (hasRecoveries && result.Seeds > 1 ? $"{lines}, and labels give medians." : $"{lines}.")
            + Invariant($" Shaded: on schedule (±{Recovery.BandSeconds} s).");
        if (sets.Length < there.Sets.Count)
            yield return Invariant($"It shows {sets.Length} of {there.Sets.Count} sets.");
    }

    private sealed record DrawnSet(TimeLine Line, Callout? Recovered, Callout? Overshot);
}
