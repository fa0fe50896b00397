using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Answers;

/// <summary>The answer of a study with four arms hides none behind a range or a tie-break.</summary>
public sealed class FourArmTests
{
    private const int Seeds = 20;
    private static readonly string[] Sets = ["a", "b", "c", "d"];

    [TestCase(0, "b and c are ahead of a: 0% of runs halt")]
    [TestCase(1, "b is ahead of a: 0% of runs halt")]
    public void Leaders_with_the_same_value_are_named_together(int haltsOfRival, string expected)
    {
        int[] halts = [Seeds, 0, haltsOfRival, 2];
        Measurement[] runs = [.. Sets.SelectMany((set, i) =>
            MadeUpArms.Arm(set, Enumerable.Range(0, Seeds).Select(run => (0.0, run < halts[i] ? 1.0 : 0))))];
        var judged = JudgedStudy.Of(runs, Criteria.Usual with { Decides = [WindowMetrics.Halted.Name] });
        ScenarioResult result = SetEvaluation.Of(judged) with
        {
            Arms = [.. Sets.Select(set => new StudyArm(set, set, "hcu"))],
            Divergence = Rates(0, 0, 0, 0),
        };
        Assert.That(new ArmText(result).Of(result).All.Select(claim => claim.Sentence), Has.One.StartsWith(expected));
    }

    [Test]
    public void Each_arm_has_its_count_of_upgrades_with_a_divergence() => Assert.That(
        FrequencyText.Of(Rates(1, 19, 2, 20)),
        Is.EqualTo("Nodes diverged in 1 of 20 upgrades with a, in 19 with b, in 2 with c, and in 20 with d."));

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
