using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Answers;

/// <summary>The answer of a study with four arms hides none behind a range or a tie-break.</summary>
public sealed class FourArmTests
{
    private const int Seeds = 20;
    private static readonly string[] Sets = ["a", "b", "c", "d"];

    [Test]
    public void Each_arm_has_its_count_of_halts([Values(0, 1)] int haltsOfRival)
    {
        int[] halts = [Seeds, 0, haltsOfRival, 2];
        Measurement[] runs = [.. Sets.SelectMany((set, i) =>
            MadeUpArms.Arm(set, Enumerable.Range(0, Seeds).Select(run => (0.0, run < halts[i] ? 1.0 : 0))))];
        var comparison = StudyComparison.Of(runs, Criteria.Default with { Decides = [WindowMetrics.Halted.Name] });
        DivergenceResult rates = Rates(0, 0, 0, 0);
        ScenarioResult result = SetEvaluation.Evaluate(comparison) with
        {
            Arms = [.. Sets.Select(set => new StudyArm(set, set, "hcu"))],
            Divergence = rates with
            {
                Arms = [.. rates.Arms.Zip(halts, (arm, number) =>
                    arm with
                        { RunsHalted = Frequency.OfRuns(Enumerable.Range(0, Seeds).Select(run => run < number)) })],
            },
        };
        Assert.That(ResultText.Of(result).Facts.Select(fact => (fact.Scope.Set, fact.Count!.Runs)).Distinct(),
            Is.EquivalentTo(Sets.Zip(halts).Where(arm => arm.Second > 0)));
    }

    [Test]
    public void Each_arm_has_its_count_of_runs_with_a_divergence() => Assert.That(
        UpgradeEvidence.Of(Rates(1, 19, 2, 20), isShort: true).Facts
            .Select(fact => (fact.Scope.Set, fact.Finding!.Code, fact.Count!.Runs)).Distinct(),
        Is.EquivalentTo([("a", "divergence", 1), ("b", "divergence", 19), ("c", "divergence", 2),
            ("d", "divergence", 20)]));

    [TestCase(true, "none"), TestCase(false, "an unknown number")]
    public void A_censored_zero_is_unknown_unless_the_plan_rules_divergence_out(bool isRuledOut, string words)
    {
        DivergenceResult rates = Rates(1);
        RoleDivergence role = rates.Arms[0].Find(Role.Execution)!;
        KindRate zero = new(CaseKind.Upgrade, Frequency.OfRuns([false, false]), Censored: 1, Uncounted: 0)
        { ByConstruction = isRuledOut ? StructuralZero.SameRules : null };
        rates = rates with { Arms = [rates.Arms[0] with { Roles = [role with { Kinds = [zero] }] }] };

        Assert.That(new FrequencyText(rates, CountedRate.Of("diverged-per-node-upgrade")!).Sentences(),
            Is.EqualTo($"Execution nodes diverged in {words} of 2 node upgrades."));
    }

    private static DivergenceResult Rates(params int[] divergedRuns) =>
        DivergenceResult.Of("made-up", MadeUpRuns.Window, MadeUpRuns.Nodes, [.. Sets.Zip(divergedRuns, Arm)]);

    private static ArmRuns Arm(string set, int divergedRuns)
    {
        Measurement[] runs = [.. Enumerable.Range(1, Seeds).Select(seed =>
            MadeUpRuns.Run(seed <= divergedRuns ? [MadeUpRuns.Case(CaseKind.Upgrade, 200, 210)] : []) with
            {
                Key = new RunKey("made-up", set, (ulong)seed),
            })];
        return new ArmRuns(set, runs, Seeds);
    }
}
