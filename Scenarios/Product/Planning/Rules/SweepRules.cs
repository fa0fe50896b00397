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
    /// <summary>The set that the others are compared with. A sweep's first cell may be a mere corner of its grid, so a
    /// ranking of cells starts from the one with the scenario's own values.</summary>
    public static string BaselineOf(Scenario scenario)
    {
        return (RanksCells(scenario) ? scenario.OwnCell?.Value : null) ?? scenario.Sets[0].Name;
    }

    private static bool RanksCells(Scenario scenario)
    {
        if (!scenario.ComparesSets || scenario.IsArmStudy || scenario.Criteria.VariesNodeCounts) return false;
        bool hasOnlyCells = scenario.Sets is [{ Swept: not [] }, ..];
        bool asksForVerdict = scenario.Criteria.Decides.Count + scenario.Limits.Count > 0;
        return hasOnlyCells && scenario.Sets.Count >= LowestCell.MinCells && asksForVerdict && AxisOf(scenario) is null;
    }

    /// <summary>Rejects a key or command that tests a single verdict if the sweep is a curve, which has one per
    /// level.</summary>
    public static void ValidateFor(string what, Scenario scenario)
    {
        if (AxisOf(scenario) is null) return;
        SourcePosition at = scenario.Sets[^1].Swept is [var level, ..] ? level.Key.At : scenario.Sets[^1].At;
        throw at.Error($"{what} needs one verdict, and a sweep of '{AxisOf(scenario)}' "
            + "has one for each level; write the levels as 'conditions', or draw the curve under another assumption "
            + $"with --scenario {scenario.NameInFile}@ASSUMPTION=ALTERNATIVE");
    }

    public static void Challenge(Scenario scenario)
    {
        if (scenario.Challenge.Count == 0) return;

        // Existing files challenge small sweeps of load or processing times, and must keep opening.
        bool isOfWork = Cells(scenario).Last() is { Count: <= 2 } levels
            && !levels.Any(level => level.IsExternal || level.Kind is FactorKind.Series);
        if (!isOfWork) ValidateFor("'challenge'", scenario);
    }

    /// <summary>Warns if no difference can be significant, as every pair of cells takes a share of the error rate.
    /// </summary>
    public static IEnumerable<Note> FewSeeds(Scenario scenario)
    {
        bool isCurve = AxisOf(scenario) is not null;
        if (Cells(scenario).Last() is [] || !scenario.ComparesSets) yield break;
        bool hasNoRanking = scenario is { Criteria.VariesNodeCounts: true } or { Decides: [], IsArmStudy: false };
        if (!isCurve && hasNoRanking) yield break;
        // A curve compares only the sets at one place on its axis.
        long comparedSets = isCurve
            ? Cells(scenario).CountBy(SweepCurve.PlaceOf).Max(pair => pair.Value)
            : scenario.Sets.Count;
        long pairs = comparedSets * (comparedSets - 1) / 2 * scenario.Criteria.Deciding.Decides.Count;
        int min = SequentialTest.Min(HypothesisFamily.EvidenceAmong(pairs));
        if (pairs == 0 || scenario.Seeds.Count >= min) yield break;
        // Other subjects of an upgrade study, such as its stalls, need no verdict.
        if (isCurve || scenario is { IsArmStudy: false } or { Subject.Value: AnswerSubject.Risk })
            yield return new Note("seeds of a sweep",
                Invariant($"{Words.Count(scenario.Seeds.Count, "seed")} cannot give a verdict among {comparedSets:N0} ")
                + Invariant($"different sets{(isCurve ? " at a level" : "")}, only their values; ")
                + Invariant($"use at least {min}"));
    }

    /// <summary>Warns if a scenario with a curve lists several sets that the sweep does not vary, as they get no line
    /// in it.</summary>
    public static IEnumerable<Note> Uncrossed(Scenario scenario)
    {
        bool hasSeveralUnsweptSets = scenario is { IsArmStudy: false, Sets: [{ Swept: [] }, { Swept: [] }, ..] };
        if (hasSeveralUnsweptSets && AxisOf(scenario) is { } axis)
            yield return new Note("sets beside a sweep", $"the listed sets run only at the scenario's '{axis}'; for a "
                + $"line per set, add '{SweepFormat.EachSet.Key}: true'");
    }

    private static string? AxisOf(Scenario scenario) => SweepCurve.AxisOf(Cells(scenario).SelectMany(cell => cell));

    private static IEnumerable<IReadOnlyList<FactorLevel>> Cells(Scenario scenario) =>
        scenario.IsArmStudy ? scenario.Arms.Select(arm => arm.Factors) : scenario.Sets.Select(SweepFactors.LevelsOf);
}
