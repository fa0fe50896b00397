using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The latency budget in the HTML report: the time to seal split by stage, with a chart for each
/// condition.</summary>
internal sealed record Budget(IReadOnlyList<StageChart> Charts) : Chart
{
    /// <summary>Adds the budget to an overview: beside the first chart if the question is latency, and otherwise in a
    /// tab.</summary>
    /// <param name="subject">The set to compare with the baseline; null for the set that the conclusion is
    /// about.</param>
    public static Overview AddTo(Overview overview, ScenarioResult result, string? subject)
    {
        if (StageChart.All(result, subject) is not [_, ..] charts) return overview;
        Budget budget = new(charts);

        // The chart of a limit that decides the answer keeps its place.
        bool isInOverview =
            StageBudget.IsRequested(result) && result.Limits.All(limit => limit.State is LimitState.Met);
        if (!isInOverview) return overview with { More = [.. overview.More, budget] };
        return overview with
        {
            Charts = [.. overview.Charts.Take(1), budget],
            More = [.. overview.Charts.Skip(1), .. overview.More],
        };
    }
}
