using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words how often nodes diverged with each of several sets, and with which sets none did. An arm is one set
/// under one condition, and each set is represented by its worst arm.</summary>
/// <param name="nameOf">Gives the name of an arm's set in the text.</param>
internal sealed class DivergenceCounts(DivergenceResult rates, Func<DivergenceArm, string> nameOf)
{
    private const int MaxSets = 5, MinUnaffected = 2;

    private static readonly (CountedRate Tally, string Predicate)[] Harms =
        [(CountedRate.Halts, "halted"), (CountedRate.IncorrectSeals, "sealed an incorrect result")];

    /// <summary>The kinds of start to count, such as rejoins.</summary>
    private CountedRate[] Starts { get; init; } = [];

    private IReadOnlyList<string> Deciding { get; init; } = [];

    /// <summary>The sets that the Answer goes on to name.</summary>
    private IReadOnlyList<string?> Preferred { get; init; } = [];

    /// <summary>Each set under its worst condition.</summary>
    private DivergenceArm[] Sets => field ??=
        [.. rates.Arms.Where(arm => arm.Runs > 0).GroupBy(arm => arm.Set, (_, arms) => arms.MaxBy(Severity)!)];

    private DivergenceArm[] Diverged => Array.FindAll(Sets, HasDiverged);

    private DivergenceArm[] CleanSets => Array.FindAll(Sets, arm => !HasDiverged(arm) && !IsUnknown(arm));

    /// <summary>The diverged sets that get a line. They include the worst and the best.</summary>
    private DivergenceArm[] ListedSets
    {
        get
        {
            DivergenceArm[] worstFirst = [.. Diverged.OrderByDescending(Severity).ThenByDescending(HighestRisk)];
            int room = MaxSets - Math.Min(MinUnaffected, Sets.Length - worstFirst.Length);
            DivergenceArm[] byInterest =
                [worstFirst[0], worstFirst[^1], .. worstFirst.OrderBy(arm => !Preferred.Contains(arm.Set))];
            return [.. Diverged.Intersect(byInterest.Distinct().Take(room))];
        }
    }

    /// <summary>The sets in which no node diverged under any condition.</summary>
    public IEnumerable<string> Unaffected => CleanSets.Select(arm => arm.Set);

    /// <summary>The codes of the problems whose counts the lines give in full.</summary>
    public string[] ReportedProblems => [.. Harms.Select(harm => harm.Tally)
        .Where(rate => !rates.Arms.Except(ListedSets).Any(arm => Occurs(rate, arm)))
        .Where(rate => ListedSets.Any(arm => Occurs(rate, arm))).Select(rate => rate.Code!)];

    /// <summary>Null unless the answer counts the divergence of several sets, and some node diverged.</summary>
    public static DivergenceCounts? Of(ScenarioResult result, DisplayNames names)
    {
        if (result.Sets.Count < 2 || !RankingLeaders.CountsRuns(result)) return null;
        if (!result.Divergence!.Arms.Any(HasDiverged)) return null;
        return new DivergenceCounts(result.Divergence, arm => names.Set(arm.Set))
        {
            Starts =
                [.. ReportedMetrics.OfUpgrade(result).Select(CountedRate.Of).Where(entry => entry?.Rate is not null)!],
            Deciding = result.Decides,
            Preferred = [result.Sets[0], result.Decision?.Ranking[0].Set, result.BestInFlowGo?.Ranking[0].Set],
        };
    }

    public RichText Text()
    {
        RichText?[] lines = [AnswerLines.List(Heading(), ListedSets.Select(Item)),
            WithoutDivergence(), UnknownLine(), BaseCaseLine()];
        return RichText.Join("\n", lines.OfType<RichText>());
    }

    private string Heading()
    {
        // If starts recur at random, a longer window adds harmless ones to the total.
        bool needsWindow = Starts.Any(rate =>
            rate.Rate!.DependsOnWindow && ListedSets.Any(arm => arm.Returns is null && Occurs(rate, arm)));
        string start = needsWindow ? $"Within {PeriodText.Length(rates)}, nodes diverged" : "Nodes diverged";
        string sets = Diverged.Length == Sets.Length ? "every set" : Count(Diverged.Length, "set");
        if (ListedSets.Length < Diverged.Length)
            return $"{start} with {sets}, of which these include the worst and best";
        if (Diverged.Length == Sets.Length) return $"{start} with {sets}";
        return $"{start} with {Joined(ListedSets.Select(nameOf), "and")}";
    }

    private RichText Item(DivergenceArm arm)
    {
        CountedRate[] starts = Array.FindAll(Starts, rate => Occurs(rate, arm));
        List<RichText> facts = [];
        if (Deciding.Contains(CountedRate.DivergedRuns.Metric) || !starts.Any(rate => Deciding.Contains(rate.Metric)))
            facts.Add(CountedRate.DivergedRuns.Words(arm) + FrequencyText.Roles(arm));
        facts.AddRange(starts.Select(rate => rate.Words(arm) + CalculatedRisk(rate, arm)));
        foreach ((CountedRate rate, string predicate) in Harms.Where(harm => Occurs(harm.Tally, arm)))
            facts.Add($"{rate.Words(arm)} {predicate}");
        return $"{nameOf(arm)}{Condition(arm)}: {RichText.Join("; ", facts)}";
    }

    private static RichText CalculatedRisk(CountedRate rate, DivergenceArm arm)
    {
        if (ResultCells.CalculatedRisk(rate.Rate!, arm) is not { } risk) return "";
        return $" (calculated risk: {risk.Words})";
    }

    private string Condition(DivergenceArm arm)
    {
        DivergenceArm[] arms = [.. rates.Arms.Where(divergenceArm => divergenceArm.Set == arm.Set)];
        if (arms.Length == 1) return "";
        string where = arm.Condition is null ? "in the base case" : $"under '{arm.Condition}'";
        return arms.Count(HasDiverged) > 1 ? $", at worst {where}" : $" {where}";
    }

    private string? WithoutDivergence()
    {
        if (CleanSets is []) return null;
        int room = MaxSets - ListedSets.Length;
        IEnumerable<DivergenceArm> named = CleanSets.OrderBy(arm => !Preferred.Contains(arm.Set)).Take(room);
        List<string> names =
            [.. CleanSets.Intersect(named).Select(arm => nameOf(arm) + (WasExposed(arm) ? " (by chance)" : ""))];
        if (CleanSets.Length > room) names.Add(Count(CleanSets.Length - room, "more set"));
        string each = CleanSets.Length > 1 ? " each" : "";
        return $"No node diverged with {Joined(names, "or")}, in {Count(CleanSets.Min(arm => arm.Runs), "run")}{each}.";
    }

    private string? UnknownLine()
    {
        DivergenceArm[] open = Array.FindAll(Sets, arm => !HasDiverged(arm) && IsUnknown(arm));
        if (open is []) return null;
        return $"It is unknown how often nodes diverge with {OverrideText.Named(open, nameOf)}: a halt, or the end of "
            + "the observed period, came first.";
    }

    private string? BaseCaseLine()
    {
        ILookup<bool, DivergenceArm> isBase = rates.Arms.ToLookup(arm => arm.Condition is null);
        if (isBase.Count < 2 || isBase[true].Any(arm => HasDiverged(arm) || IsUnknown(arm) || WasExposed(arm)))
            return null;
        bool areBugs = !isBase[true].Any(arm => arm.HasBug) && isBase[false].All(arm => arm.HasBug);
        return $"No node diverged {(areBugs ? "without a bug" : "in the base case")}.";
    }

    /// <summary>A sort key: the share of diverged runs, then the diverged nodes per run, the harmed runs, and whether
    /// the arm might have diverged.</summary>
    private static (double Runs, double Nodes, int Harms, bool IsUnknown, bool WasExposed) Severity(DivergenceArm arm)
    {
        double nodes = arm.Roles.Sum(role => role.Nodes.Events);
        return ((double)arm.RunsWithDivergence.Events / arm.Runs, nodes / arm.Runs,
            HasDiverged(arm) ? arm.RunsHarmed : 0, IsUnknown(arm), WasExposed(arm));
    }

    /// <summary>Breaks ties between sets with equal counts.</summary>
    private double? HighestRisk(DivergenceArm arm) => Starts.Max(rate => arm.CalculatedRisk(rate.Rate!)?.Value);

    private static bool Occurs(CountedRate rate, DivergenceArm arm) => rate.In(arm)?.Events > 0;

    private static bool HasDiverged(DivergenceArm arm) => Occurs(CountedRate.DivergedRuns, arm);

    private static bool IsUnknown(DivergenceArm arm) => CountedRate.DivergedRuns.MayHideEvents(arm);

    private static bool WasExposed(DivergenceArm arm) => UpgradeFindings.Unharmed(arm) > 0;
}
