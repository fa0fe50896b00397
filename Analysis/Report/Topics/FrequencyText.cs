using FlowSim.Analysis.Comparison;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says in how many runs or starts of the only set something happened, under each condition.</summary>
internal sealed class FrequencyText(DivergenceResult result, CountedRate rate)
{
    /// <summary>With more conditions that differ in their counts, only the first, the best and the worst are
    /// given.</summary>
    private const int MaxConditions = 3;

    private readonly DivergenceArm[] arms = [.. result.Arms.Where(arm => rate.CountIn(arm) is not null)];

    /// <summary>Whether the sentences give every count.</summary>
    public bool IsComplete => arms.Length <= MaxConditions;

    /// <summary>The runs in which nodes diverged.</summary>
    public static RichText Describe(DivergenceResult result) =>
        new FrequencyText(result, CountedRate.DivergedRuns).Sentences();

    /// <summary>For instance <c>Nodes diverged in 3 of 10 runs.</c> Empty if no condition has anything to
    /// count.</summary>
    public string Sentences()
    {
        if (arms is not [var first, .. var others]) return "";
        if (result.Arms.Count == 1) return $"{MetricFormatter.Capitalized(rate.Event)} in {Counts(first)}.";

        bool areBugs = others is [_, ..] && !first.HasBug && others.All(arm => arm.HasBug);
        string opening = Sentence(areBugs ? "Without a bug" : NameConditions([first.Condition]), Counts(first));
        ILookup<string, string?> conditionsByCounts = others.ToLookup(Counts, arm => arm.Condition);
        if (conditionsByCounts.Count < MaxConditions)
            return string.Join(' ', conditionsByCounts.Select(same => Sentence(NameConditions([.. same]), same.Key))
                .Prepend(opening));
        string range = $"{Counts(others.MinBy(Share)!)} at best, and in {Counts(others.MaxBy(Share)!)} at worst";
        return $"{opening} {Sentence("Under the other conditions", range)}";
    }

    private string Sentence(string where, string counts) => $"{where}, {rate.Event} in {counts}.";

    private static string NameConditions(string?[] names) => names switch
    {
        [null] => "In the base case",
        [var only] => $"Under condition '{only}'",
        _ => $"Under {Joined(names.Select(name => $"'{name}'"), "and")}",
    };

    private string Counts(DivergenceArm arm) => $"{rate.Fraction(arm)} {rate.NounFor(rate.CountIn(arm)!.Total)}";

    private double Share(DivergenceArm arm) => (double)rate.CountIn(arm)!.Events / rate.CountIn(arm)!.Total;
}
