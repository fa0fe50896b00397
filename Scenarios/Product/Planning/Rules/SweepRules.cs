using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that a sweep can answer what is asked of it.</summary>
/// <remarks>A sweep varies factors over levels, and each combination of levels is a cell, which runs as a set. If a
/// factor is part of the environment, such as the share of offline nodes, it is the axis of a curve, and sets are
/// compared only at the same level. Otherwise all cells are ranked.</remarks>
internal static class SweepRules
{
    /// <summary>Of two cells, the first is the baseline, as it is of any two sets.</summary>
    private const int MinRankedCells = 3;

    /// <summary>The set that the others are compared with. A sweep's first cell may be a mere corner of its grid, so a
    /// ranking of cells starts from the one with the scenario's own values.</summary>
    public static string BaselineOf(Scenario scenario)
    {
        return (RanksCells(scenario) ? scenario.SetWithOwnValues?.Value : null) ?? scenario.Sets[0].Name;
    }

    private static bool RanksCells(Scenario scenario)
    {
        if (!scenario.ComparesSets || scenario.IsArmStudy || scenario.Criteria.VariesNodeCounts) return false;
        bool hasOnlyCells = scenario.Sets is [{ SweptLevels: not [] }, ..];
        bool asksForVerdict = scenario.Criteria.Decides.Count + scenario.Limits.Count > 0;
        return hasOnlyCells && scenario.Sets.Count >= MinRankedCells && asksForVerdict
            && CurveAxisOf(scenario) is null;
    }

    /// <summary>Rejects a key or command that tests a single verdict if the sweep is a curve, which has one per
    /// level.</summary>
    public static void RejectIfCurve(string feature, Scenario scenario)
    {
        if (CurveAxisOf(scenario) is null) return;
        SourcePosition at = scenario.Sets[^1].SweptLevels is [var level, ..] ? level.Key.At : scenario.Sets[^1].At;
        throw at.Error($"{feature} needs one verdict, and a sweep of '{CurveAxisOf(scenario)}' "
            + "has one for each level; write the levels as 'conditions', or draw the curve under another assumption "
            + $"with --scenario {scenario.NameInFile}@ASSUMPTION=ALTERNATIVE");
    }

    public static void ValidateChallenge(Scenario scenario)
    {
        if (scenario.Challenge.Count == 0) return;

        // Existing files challenge small sweeps of load or processing times, and must keep opening.
        bool isSmallWorkSweep = LevelsByCell(scenario).Last() is { Count: <= 2 } levels
            && !levels.Any(level => level.IsExternal || level.Kind is FactorKind.Series);
        if (!isSmallWorkSweep) RejectIfCurve("'challenge'", scenario);
    }

    /// <summary>Warns if no difference can be significant, as every pair of cells takes a share of the error rate.
    /// </summary>
    public static IEnumerable<Note> WarnOfFewSeeds(Scenario scenario)
    {
        bool isCurve = CurveAxisOf(scenario) is not null;
        if (LevelsByCell(scenario).Last() is [] || !scenario.ComparesSets) yield break;
        bool hasNoRanking = scenario is { Criteria.VariesNodeCounts: true } or { Decides: [], IsArmStudy: false };
        if (!isCurve && hasNoRanking) yield break;
        // A curve compares only the sets at one place on its axis.
        long comparedSets = isCurve
            ? LevelsByCell(scenario).CountBy(SweepCurve.LevelKeyOf).Max(pair => pair.Value)
            : scenario.Sets.Count;
        long pairs = comparedSets * (comparedSets - 1) / 2 * scenario.Criteria.WithDefaultPrimary.Decides.Count;
        int minSeeds = SequentialTest.MinPairs(HypothesisFamily.EvidenceAmong(pairs));
        if (pairs == 0 || scenario.Seeds.Count >= minSeeds) yield break;
        // Other subjects of an upgrade study, such as its stalls, need no verdict.
        if (isCurve || scenario is { IsArmStudy: false } or { Subject.Value: AnswerSubject.Risk })
            yield return new Note("seeds of a sweep",
                Invariant($"{Words.Count(scenario.Seeds.Count, "seed")} cannot give a verdict among {comparedSets:N0} ")
                + Invariant($"different sets{(isCurve ? " at a level" : "")}, only their values; ")
                + Invariant($"use at least {minSeeds}"));
    }

    /// <summary>Warns if a scenario with a curve lists several sets that the sweep does not vary, as they get no line
    /// in it.</summary>
    public static IEnumerable<Note> WarnOfSetsOutsideSweep(Scenario scenario)
    {
        bool hasSeveralUnsweptSets =
            scenario is { IsArmStudy: false, Sets: [{ SweptLevels: [] }, { SweptLevels: [] }, ..] };
        if (hasSeveralUnsweptSets && CurveAxisOf(scenario) is { } axis)
            yield return new Note("sets beside a sweep", $"the listed sets run only at the scenario's '{axis}'; for a "
                + $"line per set, add '{SweepFormat.EachSet.Key}: true'");
    }

    private static string? CurveAxisOf(Scenario scenario) =>
        SweepCurve.AxisOf(LevelsByCell(scenario).SelectMany(cell => cell));

    private static IEnumerable<IReadOnlyList<FactorLevel>> LevelsByCell(Scenario scenario) =>
        scenario.IsArmStudy ? scenario.Arms.Select(arm => arm.Factors) : scenario.Sets.Select(SweepFactors.LevelsOf);
}
