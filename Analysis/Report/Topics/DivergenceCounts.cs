using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words how often nodes diverged with each of several sets, and with which sets none did. An arm is one set
/// under one condition, and each set is represented by its worst arm.</summary>
/// <param name="nameOf">Gives the name of an arm's set in the text.</param>
internal sealed class DivergenceCounts(DivergenceResult rates, Func<DivergenceArm, string> nameOf)
{
    private const int MaxNamedSets = 5, MinNamedCleanSets = 2;

    private static readonly (CountedRate Tally, string Predicate)[] Harms =
        [(CountedRate.Halts, "halted"), (CountedRate.IncorrectSeals, "sealed an incorrect result")];

    /// <summary>The kinds of start to count, such as rejoins.</summary>
    private CountedRate[] StartRates { get; init; } = [];

    private IReadOnlyList<string> DecidingMetrics { get; init; } = [];

    /// <summary>The sets that the Answer goes on to name.</summary>
    private IReadOnlyList<string?> PreferredSets { get; init; } = [];

    /// <summary>Each set under its worst condition.</summary>
    private DivergenceArm[] WorstArms => field ??=
        [.. rates.Arms.Where(arm => arm.Runs > 0).GroupBy(arm => arm.Set, (_, arms) => arms.MaxBy(Severity)!)];

    private DivergenceArm[] DivergedSets => Array.FindAll(WorstArms, HasDiverged);

    private DivergenceArm[] CleanSets => Array.FindAll(WorstArms, arm => !HasDiverged(arm) && !IsUnknown(arm));

    /// <summary>The diverged sets that get a line. They include the worst and the best.</summary>
    private DivergenceArm[] ListedSets
    {
        get
        {
            DivergenceArm[] worstFirst = [.. DivergedSets.OrderByDescending(Severity).ThenByDescending(HighestRisk)];
            int freeSlots = MaxNamedSets - Math.Min(MinNamedCleanSets, WorstArms.Length - worstFirst.Length);
            DivergenceArm[] byInterest =
                [worstFirst[0], worstFirst[^1], .. worstFirst.OrderBy(arm => !PreferredSets.Contains(arm.Set))];
            return [.. DivergedSets.Intersect(byInterest.Distinct().Take(freeSlots))];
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
        if (result.Sets.Count < 2 || !RankingLeaders.OpensWithDivergedRuns(result)) return null;
        if (!result.Divergence!.Arms.Any(HasDiverged)) return null;
        return new DivergenceCounts(result.Divergence, arm => names.Set(arm.Set))
        {
            StartRates =
                [.. ReportedMetrics.OfUpgrade(result).Select(CountedRate.Of).Where(entry => entry?.Rate is not null)!],
            DecidingMetrics = result.RankingMetricsAsWritten,
            PreferredSets = [result.Sets[0], result.Decision?.Ranking[0].Set, result.BestInFlowGo?.Ranking[0].Set],
        };
    }

    public RichText Text()
    {
        RichText?[] lines = [AnswerLines.List(Heading(), ListedSets.Select(ListItem)),
            CleanSetsLine(), UnknownLine(), BaseCaseLine()];
        return RichText.Join("\n", lines.OfType<RichText>());
    }

    private string Heading()
    {
        // If starts recur at random, a longer window adds harmless ones to the total.
        bool needsWindow = StartRates.Any(rate =>
            rate.Rate!.DependsOnWindow && ListedSets.Any(arm => arm.TimedReturns is null && Occurs(rate, arm)));
        string start = needsWindow ? $"Within {PeriodText.Length(rates)}, nodes diverged" : "Nodes diverged";
        string sets = DivergedSets.Length == WorstArms.Length ? "every set" : Count(DivergedSets.Length, "set");
        if (ListedSets.Length < DivergedSets.Length)
            return $"{start} with {sets}, of which these include the worst and best";
        if (DivergedSets.Length == WorstArms.Length) return $"{start} with {sets}";
        return $"{start} with {Joined(ListedSets.Select(nameOf), "and")}";
    }

    private RichText ListItem(DivergenceArm arm)
    {
        CountedRate[] starts = Array.FindAll(StartRates, rate => Occurs(rate, arm));
        List<RichText> facts = [];
        if (DecidingMetrics.Contains(CountedRate.DivergedRuns.Metric)
            || !starts.Any(rate => DecidingMetrics.Contains(rate.Metric)))
            facts.Add(CountedRate.DivergedRuns.Words(arm) + FrequencyText.RolesNote(arm));
        facts.AddRange(starts.Select(rate => rate.Words(arm) + CalculatedRisk(rate, arm)));
        foreach ((CountedRate rate, string predicate) in Harms.Where(harm => Occurs(harm.Tally, arm)))
            facts.Add($"{rate.Words(arm)} {predicate}");
        return $"{nameOf(arm)}{NameCondition(arm)}: {RichText.Join("; ", facts)}";
    }

    private static RichText CalculatedRisk(CountedRate rate, DivergenceArm arm)
    {
        if (ResultCells.CalculatedRisk(rate.Rate!, arm) is not { } risk) return "";
        return $" (calculated risk: {risk.Words})";
    }

    private string NameCondition(DivergenceArm arm)
    {
        DivergenceArm[] arms = [.. rates.Arms.Where(divergenceArm => divergenceArm.Set == arm.Set)];
        if (arms.Length == 1) return "";
        string where = arm.Condition is null ? "in the base case" : $"under '{arm.Condition}'";
        return arms.Count(HasDiverged) > 1 ? $", at worst {where}" : $" {where}";
    }

    private string? CleanSetsLine()
    {
        if (CleanSets is []) return null;
        int freeSlots = MaxNamedSets - ListedSets.Length;
        IEnumerable<DivergenceArm> named = CleanSets.OrderBy(arm => !PreferredSets.Contains(arm.Set)).Take(freeSlots);
        List<string> names =
            [.. CleanSets.Intersect(named).Select(arm => nameOf(arm) + (WasExposed(arm) ? " (by chance)" : ""))];
        if (CleanSets.Length > freeSlots) names.Add(Count(CleanSets.Length - freeSlots, "more set"));
        string each = CleanSets.Length > 1 ? " each" : "";
        return $"No node diverged with {Joined(names, "or")}, in {Count(CleanSets.Min(arm => arm.Runs), "run")}{each}.";
    }

    private string? UnknownLine()
    {
        DivergenceArm[] unknownSets = Array.FindAll(WorstArms, arm => !HasDiverged(arm) && IsUnknown(arm));
        if (unknownSets is []) return null;
        return $"It is unknown how often nodes diverge with {OverrideText.JoinAtMostFour(unknownSets, nameOf)}: "
            + $"a halt, or the end of "
            + "the observed period, came first.";
    }

    private string? BaseCaseLine()
    {
        ILookup<bool, DivergenceArm> armsByIsBaseCase = rates.Arms.ToLookup(arm => arm.Condition is null);
        if (armsByIsBaseCase.Count < 2
            || armsByIsBaseCase[true].Any(arm => HasDiverged(arm) || IsUnknown(arm) || WasExposed(arm)))
            return null;
        bool areBugs = !armsByIsBaseCase[true].Any(arm => arm.HasBug) && armsByIsBaseCase[false].All(arm => arm.HasBug);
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
    private double? HighestRisk(DivergenceArm arm) => StartRates.Max(rate => arm.CalculatedRisk(rate.Rate!)?.Value);

    private static bool Occurs(CountedRate rate, DivergenceArm arm) => rate.CountIn(arm)?.Events > 0;

    private static bool HasDiverged(DivergenceArm arm) => Occurs(CountedRate.DivergedRuns, arm);

    private static bool IsUnknown(DivergenceArm arm) => CountedRate.DivergedRuns.MayHideEvents(arm);

    private static bool WasExposed(DivergenceArm arm) => UpgradeDetector.CountExposedButUndiverged(arm) > 0;
}
