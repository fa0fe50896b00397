using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The probability (<c>chance</c>) that an upgrade meets each of a scenario's <c>conditions</c>.</summary>
/// <param name="All">Each condition with its share of upgrades, in millionths, and source position.</param>
internal sealed record Chances(IReadOnlyList<(string Condition, long Share, SourcePosition At)> All)
{
    public static readonly Chances None = new([]);

    /// <summary>The share of upgrades that meet none of the conditions, in millionths.</summary>
    public long BaseCaseShare => StudyFormat.OneInMillionths - All.Sum(entry => entry.Share);

    public static Chances Of(IEnumerable<ModelVariant> conditions) => new(
    [
        .. from condition in conditions
           where condition.Chance is not null
           select (condition.Name.Text, condition.Chance!.Value.Share, condition.Chance.Value.At),
    ]);

    /// <summary>A condition's chance for a plan, as in "5% for 'outage'"; null if no condition has one.</summary>
    public string? TextOf(string condition)
    {
        if (All.Count == 0) return null;
        if (condition is VariantComparison.BaseCase)
            return $"{Scalars.Percent.TextOf(BaseCaseShare)} for the base case";
        return All.Where(entry => entry.Condition == condition)
            .Select(entry => $"{Scalars.Percent.TextOf(entry.Share)} for '{condition}'")
            .FirstOrDefault("none, so the expected downtime leaves this condition out");
    }

    /// <summary>
    /// Names the variants that combine <c>variant</c> with each condition of <c>All</c>, in order. Their runs are
    /// needed to compute the expected downtime in <c>variant</c>. Empty if <c>variant</c> already has a condition.
    /// </summary>
    /// <param name="variant">The model variant; null for the assumed model.</param>
    public IEnumerable<string> VariantsUnder(string? variant)
    {
        if (Scenario.ConditionOf(variant) is not VariantComparison.BaseCase) return [];
        return All.Select(entry => variant is null ? entry.Condition : $"{entry.Condition},{variant}");
    }
}
