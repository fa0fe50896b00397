using FlowSim.Analysis.Comparison;
using static System.FormattableString;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says in how many runs or starts something happened, with each set and under each condition.</summary>
/// <param name="nameOf">An arm's set, as the sentence names it.</param>
internal sealed class FrequencyText(DivergenceResult result, Tally tally, Func<DivergenceArm, string> nameOf)
{
    /// <summary>Of more counts than this, it gives the highest, the baseline's and the lowest.</summary>
    private const int MostCounts = 4;

    /// <summary>The same for conditions that differ in their counts.</summary>
    private const int MostConditions = 3;

    private readonly DivergenceArm[][] conditions = [.. result.Arms.Where(arm => tally.In(arm) is not null)
        .GroupBy(arm => arm.Condition).Select(same => same.ToArray())];

    /// <summary>Whether the sentences give every count, and name every set that has an event.</summary>
    public bool IsComplete => conditions.Length <= MostConditions && conditions.Select(Alike).All(groups =>
        groups.Length == 1 || groups.SelectMany(same => same).Count(arm => Share(arm) > 0) < MostCounts);

    /// <summary>The runs in which nodes diverged.</summary>
    public static string Of(DivergenceResult result) => new FrequencyText(result, Tally.DivergedRuns,
        arm => arm.OwnName + (arm.Drawback is null ? "" : ArmLabels.NotInFlowGo)).Sentences();

    /// <summary>The sets without a divergence under some condition.</summary>
    public static string[] Spared(DivergenceResult result) =>
        [.. result.Arms.Where(arm => arm.RunsWithDivergence.Events == 0).Select(arm => arm.Set)];

    /// <summary>Empty if no arm has such a case.</summary>
    public string Sentences()
    {
        if (conditions is []) return "";
        if (result.Arms.All(arm => arm.Condition == result.Arms[0].Condition))
            return $"{Digits.Capitalized(tally.Event)} {Counts(conditions[0])}.";
        DivergenceArm[] others = [.. conditions.Skip(1).SelectMany(arms => arms)];
        bool areBugs = others is [_, ..] && !conditions[0].Any(arm => arm.HasBug) && others.All(arm => arm.HasBug);
        string first = (areBugs ? "Without a bug" : Under([conditions[0][0].Condition]))
            + $", {tally.Event} {Counts(conditions[0])}.";
        var alike = conditions.Skip(1).ToLookup(Counts, arms => arms[0].Condition);
        if (alike.Count >= MostConditions) return $"{first} Under the other conditions, {tally.Event} {Range(others)}.";
        return first + string.Concat(alike.Select(same => $" {Under([.. same])}, {tally.Event} {same.Key}."));
    }

    private static string Under(string?[] names) => names is [null] ? "In the base case"
        : $"Under {(names is [_] ? "condition " : "")}{Joined(names.Select(name => $"'{name}'"), "and")}";

    /// <summary>The arms by their counts, the highest first.</summary>
    private DivergenceArm[][] Alike(DivergenceArm[] arms) => [.. arms.OrderByDescending(Share)
        .GroupBy(arm => Number(arm) + (Share(arm) > 0 ? Total(arm) : ""), (_, same) => same.ToArray())];

    private string Counts(DivergenceArm[] arms)
    {
        DivergenceArm[][] alike = Alike(arms);
        bool hasAll = arms.Length == result.Arms.Count(arm => arm.Condition == arms[0].Condition);
        if (alike.Length == 1 && hasAll) return $"in {First(arms)}{(arms.Length > 1 ? " with every set" : "")}";
        DivergenceArm[][] told = alike.Length <= MostCounts ? alike
            : [.. alike.Where((same, i) => i == 0 || i == alike.Length - 1 || same.Contains(arms[0]))];
        string[] parts =
            [.. told.Select((same, i) => $"in {(i == 0 ? First(same) : Later(same[0]))} with {Sets(same)}")];
        string rest = told.Length < alike.Length ? "; the other sets lie between" : "";
        return parts is [var only] ? only : $"{string.Join(", ", parts[..^1])}, and {parts[^1]}{rest}";

        string Later(DivergenceArm arm) => Number(arm) + (Share(arm) > 0 ? Total(arm) : "");

        string Sets(DivergenceArm[] same)
        {
            bool isRest = hasAll && told == alike && same == alike[^1] && same.Length > 1 && !same.Any(IsLucky);
            if (isRest && Share(same[0]) == 0 && tally != Tally.DivergedRuns) return "the others";
            string each = same.Length > 1 && Share(same[0]) > 0 ? "each of " : "";
            return each + OverrideText.Named(same, arm => nameOf(arm) + Remark(arm));
        }
    }

    /// <summary>Diverged runs count every role, but the sentences after them count execution nodes.</summary>
    private string Remark(DivergenceArm arm)
    {
        if (IsLucky(arm)) return " (by chance)";
        Role[] roles = [.. arm.Roles.Where(role => role.Nodes.Events > 0).Select(role => role.Role)];
        if (tally != Tally.DivergedRuns || roles is [] || roles.Contains(Role.Execution)) return "";
        return $" (only {Joined(roles.Select(NameOf), "and")} nodes)";
    }

    private bool IsLucky(DivergenceArm arm) => tally == Tally.DivergedRuns && UpgradeFindings.Unharmed(arm) > 0;

    private string First(params DivergenceArm[] same) => same.All(arm => Total(arm) == Total(same[0]))
        ? $"{Number(same[0])}{Total(same[0])} {tally.NounFor(tally.In(same[0])!.Total)}"
        : $"{Number(same[0])} of the {tally.NounFor(0)}";

    private string Range(DivergenceArm[] arms)
    {
        (string least, string most) = (First(arms.MinBy(Share)!), First(arms.MaxBy(Share)!));
        return least == most ? $"in {most} each" : $"in {least} at best, and in {most} at worst";
    }

    private double Share(DivergenceArm arm) => (double)tally.In(arm)!.Events / tally.In(arm)!.Total;

    private string Number(DivergenceArm arm) => tally.In(arm)! switch
    {
        { Events: 0, Censored: 0 }
            when tally != Tally.DivergedRuns || arm.Unobserved + arm.NodesOutsideWindow == 0 => "none",
        { Events: 0 } => "an unknown number",
        var some => Invariant($"{(some.Censored > 0 ? "at least " : "")}{some.Events}"),
    };

    private string Total(DivergenceArm arm) => Invariant($" of {tally.In(arm)!.Total}");
}
