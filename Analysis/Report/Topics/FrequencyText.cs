using FlowSim.Analysis.Comparison;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Says in how many upgrades nodes diverged, with each set and under each condition.</summary>
internal static class FrequencyText
{
    /// <summary>More counts than this are given as a range. Problems has them all.</summary>
    private const int MostCounts = 4;

    /// <summary>The same for conditions that differ in their counts.</summary>
    private const int MostConditions = 3;

    public static string Of(DivergenceResult result)
    {
        DivergenceArm[][] conditions = [.. result.Arms.Where(arm => arm.Runs > 0)
            .GroupBy(arm => arm.Condition, StringComparer.Ordinal).Select(same => same.ToArray())];
        if (conditions is [var only]) return $"Nodes diverged {Counts(only, isMarked: true)}.";
        DivergenceArm[] others = [.. conditions.Skip(1).SelectMany(arms => arms)];
        bool areBugs = !conditions[0].Any(arm => arm.HasBug) && others.All(arm => arm.HasBug);
        string first = (areBugs ? "Without a bug" : Under([conditions[0][0].Condition]))
            + $", nodes diverged {Counts(conditions[0], isMarked: true)}.";
        var alike = conditions.Skip(1)
            .ToLookup(arms => Counts(arms), arms => arms[0].Condition, StringComparer.Ordinal);
        if (alike.Count >= MostConditions) return $"{first} Under the other conditions, they did {Range(others)}.";
        return first + string.Concat(alike.Select(same => $" {Under([.. same])}, they did {same.Key}."));
    }

    /// <summary>The sets without a divergence under some condition.</summary>
    public static string[] Spared(DivergenceResult result) =>
        [.. result.Arms.Where(arm => arm.RunsWithDivergence.Events == 0).Select(arm => arm.Set)];

    private static string Under(string?[] conditions) => conditions is [null] ? "In the base case"
        : $"Under {(conditions is [_] ? "condition " : "")}{Joined(conditions.Select(name => $"'{name}'"), "and")}";

    /// <param name="isMarked">Whether to say which sets flow-go lacks.</param>
    private static string Counts(DivergenceArm[] arms, bool isMarked = false)
    {
        IGrouping<string, DivergenceArm>[] alike = [.. arms.OrderBy(arm => arm.RunsWithDivergence.Events == 0)
            .GroupBy(arm => Number(arm) + (arm.Runs == arms[0].Runs ? "" : Total(arm)), StringComparer.Ordinal)];
        if (alike.Length > MostCounts) return $"{Range(arms)}, depending on the set";
        if (alike.Length == 1)
            return $"in {Number(arms[0])}{Total(arms[0])}{(arms.Length > 1 ? " with every set" : "")}";
        bool isUniform = arms.All(arm => arm.Runs == arms[0].Runs);
        string[] parts = [.. alike.Select((same, i) => $"in {Number(same.First())}"
            + $"{(i > 0 && isUniform ? "" : Total(same.First()))} with {OverrideText.Named(same.Select(NameOf))}")];
        return $"{string.Join(", ", parts[..^1])}, and {parts[^1]}";

        string NameOf(DivergenceArm arm) =>
            arm.OwnName + (isMarked && arm.Drawback is not null ? ArmLabels.NotInFlowGo : "")
            + (UpgradeFindings.Unharmed(arm) > 0 ? " (by chance)" : "");
    }

    private static string Range(DivergenceArm[] arms)
    {
        DivergenceArm[] all = [.. arms.OrderBy(arm => (double)arm.RunsWithDivergence.Events / arm.Runs)];
        (string least, string most) = (Number(all[0]) + Total(all[0]), Number(all[^1]) + Total(all[^1]));
        return Same(least, most) ? $"in {most} each" : $"in {least} at best, and in {most} at worst";
    }

    private static string Number(DivergenceArm arm) => arm.RunsWithDivergence switch
    {
        { Events: 0, Censored: 0 } when arm.Unobserved + arm.NodesOutsideWindow == 0 => "none",
        { Events: 0 } => "an unknown number",
        var some => Invariant($"{(some.Censored > 0 ? "at least " : "")}{some.Events}"),
    };

    private static string Total(DivergenceArm arm) => $" of {Count(arm.Runs, "upgrade")}";
}
