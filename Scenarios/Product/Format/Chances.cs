using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The conditions of a scenario that have a <c>chance</c>.</summary>
/// <param name="All">Each with its share of upgrades, in millionths, and where that is written.</param>
internal sealed record Chances(IReadOnlyList<(string Condition, long Share, Place At)> All)
{
    public static readonly Chances None = new([]);

    /// <summary>The share of upgrades that meet none of them.</summary>
    public long Rest => StudyFormat.Everything - All.Sum(one => one.Share);

    public static Chances Of(IEnumerable<OtherWorld> conditions) => new(
    [
        .. from condition in conditions
           where condition.Chance is not null
           select (condition.Name.Text, condition.Chance!.Value.Share, condition.Chance.Value.At),
    ]);

    /// <summary>The variants whose runs the expected downtime of a model variant needs, in the order of
    /// <see cref="All"/>; none if it has a condition itself.</summary>
    /// <param name="world">The model variant; null for the assumed model.</param>
    public IEnumerable<string> WorldsUnder(string? world) => Scenario.ConditionOf(world) is JudgedThere.Calm
        ? All.Select(one => world is null ? one.Condition : $"{one.Condition},{world}")
        : [];
}
