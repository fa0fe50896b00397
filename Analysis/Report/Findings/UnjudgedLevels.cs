using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says what the levels of an environment without a problem do show. One that the runs cannot judge is no
/// pass.</summary>
internal sealed class UnjudgedLevels(ScenarioResult result)
{
    /// <summary>Enough to judge the schedule after a warm-up.</summary>
    private const int AmpleViews = 3 * DriftPeriods.JudgedViews;

    private HashSet<string?> Troubled => field ??=
    [
        .. FindingCatalogue.Of(result, isShort: true).Where(finding => finding.CountsRuns)
            .SelectMany(finding => ProblemScopes.BySet(result, finding).Occurrences, (_, one) => one.Scope.Set),
        .. result.Limits.Where(one => one.State is LimitState.Broken).Select(one => one.Set),
    ];

    /// <summary>The points before the first problem of each line, with their runs that cannot be judged.</summary>
    private IEnumerable<(FactorLevel Level, Measurement Run)> Unjudged =>
        from line in CurveLine.All(result)
        from point in line.Points.TakeWhile(point => !Troubled.Contains(point.Set))
        from run in result.SamplesOf(point.Set).SelectMany(sample => sample.Runs)
        where ScheduleDrift.IsStored(run) && !ScheduleDrift.IsKnown(run)
        select (point.Level, run);

    /// <summary>The length with which the runs would show the first problem; null if they are long enough.</summary>
    public double? NeededSeconds() => result is not { Curve: not null, Arms: [] } ? null : Unjudged
        .SelectMany(one => new[] { 2 * one.Run.Periods?.End.TotalSeconds, AmpleViews * one.Run[ViewTimes.Mean.Name] })
        .Max();

    /// <summary>Null if some level has a problem, and all milder ones could be judged.</summary>
    public string? Text()
    {
        string[] levels = [.. Unjudged.Select(one => one.Level.Shown.Text).Distinct()];
        if (levels is not [])
        {
            return (Troubled.Count > 0 ? "Problems may begin earlier" : "It is unknown whether a level has a problem")
                + $": the runs are too short to judge the epoch schedule at {Capped(levels, "and")}.";
        }

        bool isOpen = result.Limits.Any(one => one.State is LimitState.Unconfirmed);
        if (Troubled.Count > 0 || isOpen || AnswerForm.IsOfOutcomes(result)) return null;
        return $"No level had a problem {InSimulatedTime()}.";
    }

    /// <summary>For instance <c>in 10 runs of 6 min</c>. Longer runs may show problems that these do not.</summary>
    private string InSimulatedTime()
    {
        string runs = $"in {Count(result.Seeds, "run")}";
        if (result is { Arms.Count: > 0, Divergence: { } rates })
            return $"{runs} observed for {PeriodText.Length(rates)}";
        double[] seconds = [.. result.Samples.SelectMany(sample => sample.Runs)
            .Select(run => run.Periods?.End.TotalSeconds).OfType<double>()];
        if (seconds is []) return runs;
        Figure shortest = Figure.Duration(seconds.Min()), longest = Figure.Duration(seconds.Max());
        return shortest.Words.Equals(longest.Words) ? $"{runs} of {shortest}" : $"{runs} of {shortest} to {longest}";
    }
}
