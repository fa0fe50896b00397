using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Says with which of several sets nodes diverged, and with which none did. The outcomes give each set's count
/// and cause.</summary>
internal sealed class DivergedSets(ScenarioResult result)
{
    private readonly DivergenceArm[] arms = [.. result.Divergence!.Arms.Where(arm => arm.Runs > 0)];

    /// <summary>The sets in which no node diverged under any condition.</summary>
    public string[] Unaffected => [.. arms.Select(arm => arm.Set).Except(Diverged).Except(Unknown)];

    private string[] Diverged => ListSets(arm => arm.RunsWithDivergence.Events > 0);

    private string[] Unknown => [.. ListSets(CountedRate.DivergedRuns.MayHideEvents).Except(Diverged)];

    /// <summary>Null unless the answer counts the divergence of several sets, and some node diverged.</summary>
    public static DivergedSets? Of(ScenarioResult result) =>
        result.Sets.Count > 1 && RankingLeaders.OpensWithDivergedRuns(result)
        && new DivergedSets(result) is { Diverged: [_, ..] } sets ? sets : null;

    public string Describe(DisplayNames names)
    {
        string text = $"Nodes diverged{names.Locate(Diverged)}";
        if (Unaffected is not []) text += $", but not{names.Locate(Unaffected, "or")}";
        return Unknown is [] ? $"{text}." : $"{text}. It is unknown whether they do{names.Locate(Unknown)}: a halt, or "
            + "the end of the observed period, came first.";
    }

    private string[] ListSets(Func<DivergenceArm, bool> isListed) =>
        [.. arms.Where(isListed).Select(arm => arm.Set).Distinct()];
}
