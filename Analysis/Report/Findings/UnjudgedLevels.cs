using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Names the levels of an environment that the runs cannot judge, which are no pass.</summary>
internal sealed class UnjudgedLevels(ScenarioResult result)
{
    /// <summary>Enough to judge the schedule after a warm-up.</summary>
    private const int AmpleViews = 3 * DriftPeriods.JudgedViews;

    private HashSet<string?> Troubled => field ??=
    [
        .. FindingCatalogue.DetectAll(result, isShort: true).Where(finding => finding.CountsRuns)
            .SelectMany(finding => ProblemScopes.BySet(result, finding).Occurrences,
                (_, occurrence) => occurrence.Scope.Set),
        .. result.Limits.Where(limit => limit.State is LimitState.Broken).Select(limit => limit.Set),
    ];

    /// <summary>The points before the first problem of each line, with their runs that cannot be judged.</summary>
    private IEnumerable<(FactorLevel Level, Measurement Run)> Unjudged =>
        from line in CurveLine.All(result)
        from point in line.Points.TakeWhile(point => !Troubled.Contains(point.Set))
        from run in result.SamplesOf(point.Set).SelectMany(sample => sample.Runs)
        where ScheduleDrift.IsStored(run) && !ScheduleDrift.IsKnown(run)
        select (point.Level, run);

    /// <summary>The length with which the runs would show the first problem; null if they are long enough.</summary>
    public double? NeededSeconds() => result is not { Curve: not null, IsArmStudy: false } ? null : Unjudged
        .SelectMany(
            entry => new[] { 2 * entry.Run.Periods?.End.TotalSeconds, AmpleViews * entry.Run[ViewTimes.Mean.Name] })
        .Max();

    /// <summary>Null if all levels before the first problem could be judged.</summary>
    public string? Text()
    {
        string[] levels = [.. Unjudged.Select(entry => entry.Level.ForDisplay.Text).Distinct()];
        if (levels is []) return null;
        return (Troubled.Count > 0 ? "Problems may begin earlier" : "It is unknown whether a level has a problem")
            + $": the runs are too short to judge the epoch schedule at {Capped(levels, "and")}.";
    }
}
