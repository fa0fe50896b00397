using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Time compression that spares the verifiers' restarts.</summary>
public sealed class RealTimeTests
{
    private const string TwoDays = "strategies: [hcu], rollout: { over: 48h }, operators: { downtime: 1m }";
    private const string Around = "real-time: around-height", Throughout = "real-time: throughout";

    [TestCase("verifiers: by-operator")]
    [TestCase("drain: { window: 1m }")]
    public void The_rollout_is_compressed_and_the_downtimes_are_not(string procedure)
    {
        PlannedRun real = Runs($"{TwoDays}, {procedure}, {Throughout}")[0], run = Runs($"{TwoDays}, {procedure}")[0];
        Assert.That(real.Scenario.Compression, Is.Null);
        Assert.That(run.Scenario.Compression!.Factor, Is.GreaterThan(20));
        Assert.That(run.Spec.Upgrade!.Operators.Downtime.Value(0), Is.EqualTo(60_000_000_000));
        Assert.That(run.Spec.Upgrade.RealTime!.Boundary.Value, Is.EqualTo(ActivationOf(run)));
    }

    /// <summary>A restart takes 68 s, which is 0.94% of 2 h.</summary>
    [Test]
    public void Compression_keeps_a_node_offline_for_at_most_one_percent_of_the_time() => Assert.That(
        Runs($"{TwoDays}, drain: {{}}, restarts: {{ every: 12h }}, {Around}")[0].Scenario.Compression!.Factor,
        Is.EqualTo(6));

    [TestCase($"{TwoDays}, {StoppingVerifiers}")]
    [TestCase("strategies: [hcu], verifiers: by-operator")]
    public void Without_restarts_or_compression_the_runs_stay(string study) =>
        Assert.That(Runs($"{study}, {Around}")[0].Id, Is.EqualTo(Runs($"{study}, {Throughout}")[0].Id));

    [TestCase(-1, true)]
    [TestCase(0, true)]
    [TestCase(-1_000, false)]
    [TestCase(1_000, false)]
    public void Only_near_the_height_does_a_wrong_version_meet_the_real_share(int offset, bool isReal)
    {
        UpgradeSpec upgrade = Runs($"{TwoDays}, verifiers: by-operator, time-compression: 20, {Around}")[0]
            .Spec.Upgrade!;
        Height height = new((ulong)((long)upgrade.RealTime!.Boundary.Value + offset));
        int right = offset < 0 ? 0 : 1;
        double raised = 1 - Math.Pow(0.99, 20);
        Assert.That(Refused(right, right), Is.Zero);
        Assert.That(Refused(right, 1 - right), Is.EqualTo(isReal ? 0.01 : raised).Within(20).Percent);
        Assert.That(Refused(1 - right, right), Is.EqualTo(raised).Within(20).Percent);

        double Refused(int executor, int verifier) => Enumerable.Range(0, 30_000)
            .Average(chunk => End(executor, null, chunk) == End(verifier, upgrade.RealTime, chunk) ? 0 : 1);

        Commitment? End(int image, RealTimeHeights? heights, int chunk) =>
            new VirtualMachine(upgrade.Images[image].ForEveryBlock, new KeyedRandom(1).For("chunks"))
            { RealTime = heights }
                .Execute(height, null, SimTime.Zero, default, (ulong)chunk);
    }

    [Test, Long]
    public void Compression_does_not_multiply_the_halts()
    {
        Assert.That(Halts(Around), Is.LessThan(0.5));
        Assert.That(Halts(Throughout), Is.EqualTo(1));

        static double Halts(string key) => Simulate.Yaml(Text("strategies: [hcu], rollout: { waves: 1, over: 10h }, "
            + $"verifiers: by-operator, verifier-restarts: {{ before: 0s, after: 10s }}, time-compression: 300, {key}",
            LightLoad, "seeds: 1..4")).Scenarios[0].Samples[0].Runs.Average(run => run["halted"]!.Value);
    }
}
