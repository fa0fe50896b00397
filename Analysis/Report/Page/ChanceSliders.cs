using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A slider for each chance. The page weights the arms' means itself, as their sum is linear.</summary>
/// <param name="Chances">The written chances, the base case first.</param>
/// <param name="Arms">The arms.</param>
/// <param name="Contests">The arms among which the page names a leader.</param>
/// <param name="BreakEvens">The break-even values at the written chances, in words.</param>
internal sealed record ChanceSliders(IReadOnlyList<ConditionChance> Chances, IReadOnlyList<WeightedArm> Arms,
    IReadOnlyList<Contest> Contests, IReadOnlyList<string> BreakEvens) : Panel
{
    /// <summary>Null without chances.</summary>
    public static ChanceSliders? Of(ScenarioResult study)
    {
        ScenarioResult result = new ArmLabels(study, marks: true).Labelled();
        return result.Downtime is not { } terms ? null : new(terms.Chances,
            [.. terms.Arms.Select(arm => new WeightedArm(arm.Set, arm.MeanSeconds, arm.Censoring is not Bound.None))],
            terms.Contests, [.. new DowntimeText(result).BreakEvens()]);
    }
}

/// <param name="Label">Its name.</param>
/// <param name="Seconds">Its mean downtime under each condition.</param>
/// <param name="IsCensored">Whether any of them is a lower bound.</param>
internal sealed record WeightedArm(string Label, IReadOnlyList<double> Seconds, bool IsCensored);
