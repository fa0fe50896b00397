using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the levels of a sweep of the environment whose runs are too short to judge the epoch schedule. They
/// show no problem, but must not be reported as having none.</summary>
internal sealed class UnjudgedLevels(ScenarioResult result)
{
    /// <summary>Enough views to judge the schedule after a warm-up.</summary>
    private const int ViewsToJudgeSchedule = 3 * DriftPeriods.MinViewsToJudge;

    private HashSet<string?> SetsWithProblem => field ??=
    [
        .. FindingCatalogue.DetectAll(result, isShort: true).Where(finding => finding.HasRunCounts)
            .SelectMany(finding => ProblemScopes.SplitBySet(result, finding).Occurrences,
                (_, occurrence) => occurrence.Scope.Set),
        .. result.Limits.Where(limit => limit.State is LimitState.Broken).Select(limit => limit.Set),
    ];

    /// <summary>The points before the first problem of each line, with their runs that cannot be judged.</summary>
    private IEnumerable<(FactorLevel Level, Measurement Run)> UnjudgedRuns =>
        from line in CurveLine.ListAll(result)
        from point in line.Points.TakeWhile(point => !SetsWithProblem.Contains(point.Set))
        from run in result.SamplesOf(point.Set).SelectMany(sample => sample.Runs)
        where ScheduleDrift.IsStored(run) && !ScheduleDrift.IsKnown(run)
        select (point.Level, run);

    /// <summary>The run length that would judge those levels: enough views, and at least twice the present length. Null
    /// if the runs are long enough.</summary>
    public double? NeededSeconds()
    {
        if (result.Curve is null || result.IsArmStudy) return null;
        return UnjudgedRuns.SelectMany(entry => NeedsOf(entry.Run)).Max();

        static double?[] NeedsOf(Measurement run) =>
            [2 * run.Periods?.End.TotalSeconds, ViewsToJudgeSchedule * run[ViewTimes.Mean.Name]];
    }

    /// <summary>A sentence that names those levels; null if all levels before the first problem could be
    /// judged.</summary>
    public string? Describe()
    {
        string[] levels = [.. UnjudgedRuns.Select(entry => entry.Level.ForDisplay.Text).Distinct()];
        if (levels is []) return null;
        return (SetsWithProblem.Count > 0 ? "Problems may begin earlier"
            : "It is unknown whether a level has a problem")
            + $": the runs are too short to judge the epoch schedule at {Capped(levels, "and")}.";
    }
}
