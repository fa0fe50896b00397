using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that a sweep can answer what is asked of it.</summary>
internal static class SweepRules
{
    /// <summary>The set that the others are compared with. A sweep's first cell may be a mere corner of its grid, so a
    /// ranking of cells starts from the one with the scenario's own values.</summary>
    public static string BaselineOf(Scenario scenario)
    {
        bool ranksCells = scenario is { ComparesSets: true, IsArmStudy: false, Criteria.VariesNodeCounts: false }
            and { Sets: [{ Swept: not [] }, ..], Sets.Count: >= LowestCell.MinCells }
            && scenario.Criteria.Decides.Count + scenario.Limits.Count > 0 && AxisOf(scenario) is null;
        return (ranksCells ? scenario.OwnCell?.Value : null) ?? scenario.Sets[0].Name;
    }

    /// <summary>Refuses to test a ranking that a curve does not have.</summary>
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
        if (!isCurve && scenario is { Criteria.VariesNodeCounts: true } or { Decides: [], IsArmStudy: false })
            yield break;
        long comparedSets = !isCurve ? scenario.Sets.Count
            : Cells(scenario).CountBy(SweepCurve.PlaceOf).Max(pair => pair.Value);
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

    /// <summary>Warns that listed sets get no line of a curve.</summary>
    public static IEnumerable<Note> Uncrossed(Scenario scenario)
    {
        if (scenario is { IsArmStudy: false, Sets: [{ Swept: [] }, { Swept: [] }, ..] } && AxisOf(scenario) is { } axis)
            yield return new Note("sets beside a sweep", $"the listed sets run only at the scenario's '{axis}'; for a "
                + $"line per set, add '{SweepFormat.EachSet.Key}: true'");
    }

    private static string? AxisOf(Scenario scenario) => SweepCurve.AxisOf(Cells(scenario).SelectMany(cell => cell));

    private static IEnumerable<IReadOnlyList<FactorLevel>> Cells(Scenario scenario) =>
        scenario.IsArmStudy ? scenario.Arms.Select(arm => arm.Factors) : scenario.Sets.Select(SweepFactors.LevelsOf);
}
