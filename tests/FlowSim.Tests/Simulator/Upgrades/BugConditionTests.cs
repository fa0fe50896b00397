using MathNet.Numerics.Distributions;
using static FlowSim.Tests.Upgrades.BugWorld;

namespace FlowSim.Tests.Upgrades;

/// <summary>Bugs that depend on a process's age, on chance or on the node, against closed forms.</summary>
[Long]
public sealed class BugConditionTests
{
    private const string Block50 = "chance: 1, from-height: 50, below-height: 51";
    private const string Halt = "sealing halts", Fork = "execution fork", Seal = "incorrect seal";
    private const string One = "one node diverges", Nothing = "no effect";

    [TestCase(0.02, 20)]
    [TestCase(0.5, 1)]
    [TestCase(0.25, 3)]
    public void A_restart_diverges_if_any_block_of_its_memory_is_affected(double chance, int memory)
    {
        int seeds = Sizes.Of(30, full: 120);
        string bug = FormattableString.Invariant($"chance: {chance}, when: cold, memory: {memory}");
        DivergenceCase[] diverged = [.. Runs(Text(3, $"1..{seeds}", Scripted(bug, 32, "nodes: [execution-001]")))
            .SelectMany(run => Diverged(Measured(run)))];

        AssertBinomial(diverged.Length, seeds, 1 - Math.Pow(1 - chance, memory));
        Assert.That(diverged.Select(nodeCase => (nodeCase.Node, nodeCase.Kind)),
            Is.All.EqualTo(("execution-001", CaseKind.Restart)));
        Assert.That(diverged.Select(nodeCase => nodeCase.Divergence!.Trigger!.Blocks), Is.All.InRange(1, memory));
    }

    [Test]
    public void A_process_is_cold_for_exactly_its_memory()
    {
        BugTrigger met = Diverged(Once(Block50 + ", when: cold, memory: 100")).Single().Divergence!.Trigger!;

        Assert.That(Diverged(Once($"{Block50}, when: cold, memory: {met.Blocks}")), Has.Length.EqualTo(1));
        Assert.That(Diverged(Once($"{Block50}, when: cold, memory: {met.Blocks - 1}")), Is.Empty);
        Assert.That(Diverged(Once($"{Block50}, when: warm, memory: {met.Blocks}")), Has.Length.EqualTo(2));
        Assert.That(Diverged(Once($"{Block50}, when: warm, memory: {met.Blocks - 1}")), Has.Length.EqualTo(3));

        static Measurement Once(string bug) =>
            Measured(Runs(Text(3, "[1]", Scripted(bug, 50, "nodes: [execution-001]")))[0]);
    }

    /// <summary>A verifier deviates by chance too, so only the results are compared, and not the seals.</summary>
    [Test]
    public void A_fork_needs_two_nodes_on_each_side()
    {
        int seeds = Sizes.Of(30, full: 150);
        const int Nodes = 5;
        const double Share = 0.4;
        Measurement[] runs = [.. Runs(Text(Nodes, $"1..{seeds}",
            Scripted("chance: 1, from-height: 15, below-height: 16, share: 0.4", 30))).Select(Measured)];

        Assert.That(runs.Select(run => run[SplitExecutionFork.Kind.Name] > 0),
            Is.EqualTo(runs.Select(run => Diverged(run).Length is >= 2 and <= Nodes - 2)));
        AssertBinomial(runs.Sum(run => Diverged(run).Length), seeds * Nodes, Share);
        AssertBinomial(runs.Count(run => run[SplitExecutionFork.Kind.Name] > 0), seeds,
            Binomial.CDF(Share, Nodes, Nodes - 2) - Binomial.CDF(Share, Nodes, 1));
    }

    [TestCase("when: warm", Halt, Halt, Fork, Fork, One, Nothing)]
    [TestCase("when: warm, difference: register", Seal, Seal, Fork, Fork, One, Nothing)]
    [TestCase("when: cold", Nothing, One, Fork, Fork, Halt, Halt)]
    public void The_outcome_depends_on_how_many_of_seven_nodes_restarted(string bug, params string[] expected)
    {
        Assert.That(((int[])[0, 1, 2, 5, 6, 7]).Select(Outcome), Is.EqualTo(expected));

        string Outcome(int restarted)
        {
            DivergenceArm arm = Result(RunbookWorld.Verified(Text(7, "[1]", Scripted($"{Block50}, memory: 100, {bug}",
                150, restarted == 0 ? null : $"role: execution, count: {restarted}")))).Divergence!.Arms[0];
            if (arm.Halts is [var halt]) return halt.Kind is HaltKind.ExecutionFork ? Fork : Halt;
            if (arm.RunsWithWrongSeal.Events + arm.LateWrongSeals > 0) return Seal;
            return arm.Cases.Count(
                windowed => windowed.Case.Divergence is not null) switch
            { 0 => Nothing, 1 => One, _ => "" };
        }
    }

    [Test]
    public void Verifiers_are_cold_after_a_restart_and_never_warm()
    {
        Assert.That(Verifiers("when: cold", null), Is.Empty, "the first processes are old");
        Assert.That(Verifiers("when: warm, of: { except: [execution-002, execution-003] }", null), Is.Empty);
        DivergenceCase[] cold = Verifiers("when: cold", "role: verification");
        Assert.That(cold.Select(nodeCase => nodeCase.Kind), Is.Not.Empty.And.All.EqualTo(CaseKind.Restart));

        static DivergenceCase[] Verifiers(string bug, string? restarted) => Diverged(
            Measured(Runs(Text(3, "[1]", Scripted($"{Block50}, {bug}", 60, restarted)))[0]), Role.Verification);
    }

    [Test]
    public void A_selector_limits_the_bug_to_its_nodes()
    {
        Assert.That(Nodes("nodes: [execution-002]", "[1]").Single(), Is.EqualTo(["execution-002"]));
        string[][] drawn = Nodes("role: execution, count: 1", "1..6");
        Assert.That(drawn, Has.All.Length.EqualTo(1));
        Assert.That(drawn.Select(texts => texts[0]).Distinct().Count(), Is.GreaterThan(1));

        static string[][] Nodes(string of, string seeds) =>
            [.. Runs(Text(5, seeds, Scripted($"{Block50}, of: {{ {of} }}", 50)))
                .Select(run => Diverged(Measured(run)).Select(nodeCase => nodeCase.Node).ToArray())];
    }

    [TestCase("when: cold", @"execution-001 diverges at block 50, \d+ blocks after a restart on image only\.")]
    [TestCase("when: warm", "diverge at block 50, with a warm cache")]
    [TestCase("share: 60%", "at block 50, by chance")]
    [TestCase("of: { nodes: [execution-003] }", "-003 diverges at block 50, through a bug that only some nodes have")]
    [TestCase("effect: random-result", "because no two execution nodes have the same result for block 50")]
    public void A_story_names_the_condition(string bug, string expected) => Assert.That(
        Story(RunbookWorld.Verified(Text(7, "[1]", Scripted($"{Block50}, {bug}", 120, "nodes: [execution-001]")))),
        Does.Match(expected).And.Not.Contain("too few").And.Not.Contain("a different result"));

    [Test]
    public void Nodes_that_diverge_at_different_blocks_have_no_matching_results() => Assert.That(
        Story(Text(4, "[1]", Scripted("chance: 1, share: 20%, effect: random-result, of: { role: execution }", 120))),
        Does.Contain("no two execution nodes have the same result"));

    [Test]
    public void A_crash_loop_of_verifiers_is_a_cause() => Assert.That(
        Story(Text(3, "[1]", Scripted($"{Block50}, effect: crash, of: {{ role: verification }}", 300))),
        Does.Contain("crash on a chunk").And.Not.Contain("not identified"));

    /// <summary>Fails by chance in one of 500 tries.</summary>
    internal static void AssertBinomial(int events, int trials, double chance) => Assert.That(
        (Binomial.CDF(chance, trials, events), 1 - Binomial.CDF(chance, trials, events - 1)) is ( > 0.001, > 0.001),
        $"{events} of {trials}, against a probability of {chance}");
}
