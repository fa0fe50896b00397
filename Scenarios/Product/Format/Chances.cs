using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The probability (<c>chance</c>) that an upgrade meets each of a scenario's <c>conditions</c>.</summary>
/// <param name="All">Each condition with its share of upgrades, in millionths, and source position.</param>
internal sealed record Chances(IReadOnlyList<(string Condition, long Share, Place At)> All)
{
    public static readonly Chances None = new([]);

    /// <summary>The share of upgrades that meet none of the conditions, in millionths.</summary>
    public long Rest => StudyFormat.Everything - All.Sum(one => one.Share);

    public static Chances Of(IEnumerable<OtherWorld> conditions) => new(
    [
        .. from condition in conditions
           where condition.Chance is not null
           select (condition.Name.Text, condition.Chance!.Value.Share, condition.Chance.Value.At),
    ]);

    /// <summary>
    /// The names of the variants whose runs are needed for a model variant's expected downtime. Each adds one condition
    /// of <c>All</c> to that model variant, in order. Empty if the model variant already has a condition.
    /// </summary>
    /// <param name="world">The model variant; null for the assumed model.</param>
    public IEnumerable<string> WorldsUnder(string? world) => Scenario.ConditionOf(world) is JudgedThere.Calm
        ? All.Select(one => world is null ? one.Condition : $"{one.Condition},{world}")
        : [];
}
