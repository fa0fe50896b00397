using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Timeline;

/// <summary>Describes which rules a block's timestamp selects, in runs whose rules activate at a timestamp.</summary>
internal sealed class ActivationText(RunSpec spec)
{
    /// <summary>The changes of rules that activate at a timestamp.</summary>
    private readonly SpecifiedChange.FromTime[] changes = spec.Upgrade is { } upgrade && spec.HasTimestamps
        ? [.. ForkSchedule.Of(upgrade, _ => 0)!.Activations.OfType<SpecifiedChange.FromTime>()]
        : [];

    private int activatedCount;

    /// <summary>
    /// A sentence on the rules that a block's timestamp selects; null if no rule depends on timestamps.
    /// </summary>
    public string? Describe(Block block)
    {
        if (changes.Length == 0) return null;
        string opening = $"The block's timestamp is {TimeText.Absolute(block.Timestamp)}, so it is executed ";
        if (changes.LastOrDefault(change => block.Timestamp >= change.Time) is { } active)
            return opening + $"by {RulesText(active)}, which apply from {TimeText.Absolute(active.Time)}.";
        SpecifiedChange.FromTime first = changes[0];
        return opening + $"by the old rules; {RulesText(first)} apply from {TimeText.Absolute(first.Time)}.";
    }

    /// <summary>Timeline lines for a finalized block, if it is the first under new rules.</summary>
    public IEnumerable<string> DescribeActivations(Block block)
    {
        for (; activatedCount < changes.Length && block.Timestamp >= changes[activatedCount].Time; activatedCount++)
        {
            yield return $"ACTIVATED {RulesText(changes[activatedCount])}: "
                + FormattableString.Invariant($"height {block.Height.Value} is the first finalized block with a ")
                + $"timestamp of {TimeText.Absolute(changes[activatedCount].Time)} or later";
        }
    }

    private string RulesText(SpecifiedChange change) => $"the rules of image {spec.Upgrade!.Images[change.Image].Name}";
}
