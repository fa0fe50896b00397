using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>A parameter set in a scenario that varies the committee size. Sizes are not paired, so none wins.</summary>
/// <param name="Set">The set.</param>
/// <param name="ConsensusNodes">Its committee size.</param>
/// <param name="Settings">A name for what else it overrides; empty for nothing.</param>
/// <param name="Exclusion">Why it is not eligible; null if it is.</param>
/// <param name="MeetsLimits">Whether it is shown to meet all limits, without a halt; null without limits.</param>
public sealed record CommitteeResult(
    string Set, int ConsensusNodes, string Settings, SetPlace? Exclusion, bool? MeetsLimits)
{
    /// <summary>The scenario's limits as text.</summary>
    internal IReadOnlyList<string> Limits { get; init; } = [];

    internal PlacedSet Placed => new(Set, Exclusion ?? SetPlace.Unbeaten, []);

    /// <summary>One for each set; null unless the sizes differ.</summary>
    internal static CommitteeResult[]? Of(JudgedStudy judged)
    {
        if (judged.Committees is not [_, ..] committees) return null;
        DecisionRule rule = new(judged.Worlds, judged.Shortlist, competes: _ => false);
        string[] limits = [.. judged.Shortlist?.Limits.Select(limit => limit.Text) ?? []];
        return
        [
            .. from one in committees
               let exclusion = rule.Exclusion(one.Set)
               select new CommitteeResult(one.Set, one.ConsensusNodes, one.Settings, exclusion,
                   judged.Shortlist is null ? null : exclusion is null)
               { Limits = limits },
        ];
    }
}
