using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the levels of a sweep of the environment whose runs are too short to judge the epoch schedule. They
/// show no problem, but must not be reported as having none.</summary>
internal sealed class UnjudgedLevels(ScenarioResult result)
{
    private HashSet<string?> SetsWithProblem => field ??=
    [
        .. FindingCatalogue.DetectAll(result, isShort: true).Where(finding => finding.HasRunCounts)
            .SelectMany(finding => ProblemScopes.SplitBySet(result, finding).Occurrences,
                (_, occurrence) => occurrence.Scope.Set),
        .. result.JudgedBounds.RuledOutSets,
    ];

    /// <summary>The points before the first problem of each line that cannot be judged.</summary>
    private IEnumerable<(FactorLevel Level, ScheduleStanding Schedule)> UnjudgedPoints =>
        from line in CurveLine.ListAll(result)
        from point in line.Points.TakeWhile(point => !SetsWithProblem.Contains(point.Set))
        let schedule = ScheduleStanding.Of(result.SamplesOf(point.Set))
        where schedule.IsUnjudged
        select (point.Level, schedule);

    /// <summary>The run length that would judge those levels; null if the runs are long enough.</summary>
    public double? NeededSeconds() =>
        result.Curve is null || result.IsArmStudy ? null : UnjudgedPoints.Max(point => point.Schedule.NeededSeconds);

    /// <summary>A sentence that names those levels; null if all levels before the first problem could be
    /// judged.</summary>
    public string? Describe()
    {
        string[] levels = [.. UnjudgedPoints.Select(entry => entry.Level.ForDisplay.Text).Distinct()];
        if (levels is []) return null;
        return (SetsWithProblem.Count > 0 ? "Problems may begin earlier"
            : "It is unknown whether a level has a problem")
            + $": the runs are too short to judge the epoch schedule at {Capped(levels, "and")}.";
    }
}
