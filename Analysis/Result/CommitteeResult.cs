using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>
/// The result of one parameter set in a scenario that varies a node count. Runs of different sizes are not
/// paired, so no size is declared the winner.
/// </summary>
/// <param name="Settings">A label for the set's other overrides; empty for none.</param>
/// <param name="Exclusion">Why the set is ineligible; null if eligible.</param>
/// <param name="MeetsLimits">Whether the set is confirmed to meet all limits, without a halt; null without limits.
/// </param>
public sealed record CommitteeResult(
    string Set, int ConsensusNodes, string Settings, SetPlace? Exclusion, bool? MeetsLimits)
{
    /// <summary>The node counts of all roles.</summary>
    [JsonInclude]
    internal NetworkSize Nodes { get => field with { Consensus = ConsensusNodes }; init; }

    /// <summary>The role whose count orders the sets. Other counts are among the <see cref="Settings"/>.</summary>
    internal Role VariedRole { get; init; } = Role.Consensus;

    /// <summary>The count of the <see cref="VariedRole"/> role.</summary>
    internal int Size => Nodes.Get(VariedRole);

    internal PlacedSet AsPlacedSet => new(Set, Exclusion ?? SetPlace.Unbeaten, []);

    /// <summary>Returns one result per set; null unless the sets differ in a node count.</summary>
    internal static CommitteeResult[]? Evaluate(StudyComparison comparison)
    {
        if (comparison.Committees is not [_, ..] committees) return null;

        // No set competes: the rule only tells which sets are ineligible.
        DecisionRule rule = new(comparison.Variants, comparison.Shortlist, competes: _ => false);
        return
        [
            .. from size in committees
               let exclusion = rule.ExclusionOf(size.Set)
               let meetsLimits = comparison.Shortlist is null ? (bool?)null : exclusion is null
               select new CommitteeResult(size.Set, size.ConsensusNodes, size.Settings, exclusion, meetsLimits)
               { Nodes = size.Nodes, VariedRole = size.VariedRole },
        ];
    }
}
