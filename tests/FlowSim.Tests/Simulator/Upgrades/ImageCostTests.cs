using System.IO.Compression;
using System.Text.Json.Nodes;
using static FlowSim.Tests.Upgrades.SmallUpgrade;

namespace FlowSim.Tests.Upgrades;

/// <summary>Images with their own processing costs and start-up time.</summary>
public sealed class ImageCostTests
{
    private const string Down = "operators: { downtime: 2s }";

    private static readonly SimDuration Millisecond = SimDuration.FromMilliseconds(1);

    [Test]
    public void Every_cost_can_be_multiplied_or_replaced_and_the_others_stay(
        [ValueSource(typeof(ProcessingFormat), nameof(ProcessingFormat.CostKeys))] string key)
    {
        Setting<ProcessingSpec, Quantiles> cost = ProcessingFormat.Costs.Single(setting => setting.Field.Key == key);
        foreach ((string written, long expected) in ((string, long)[])[("1.5x", 6), ("x2", 8), ("3ms", 3)])
        {
            RunSpec spec = Planned(Text(Images($"processing: {{ {key}: {written} }}"), 40,
                $"processing: {{ {key}: 4ms }}")).Spec;
            Assert.That(spec.AllProcessing, Is.EqualTo(
                [spec.Processing, cost.With(spec.Processing, Quantiles.Constant(expected * 1_000_000))]));
        }
    }

    [TestCase("cores: 2", "cores belong to the machine")]
    [TestCase("validate: 2", "write for instance 1.5x")]
    [TestCase("validate: 50%", "write for instance 1.5x")]
    [TestCase("validate: -1x", "0")]
    [TestCase("validate: 1001x", "1000")]
    [TestCase("validate: [1ms, 2ms]", "uniform")]
    public void A_cost_that_is_none_is_refused(string written, string message) =>
        Assert.That(() => Planned(Text(Images($"processing: {{ {written} }}"), 40)),
            Throws.InstanceOf<ScenarioException>().With.Message.Contains(message));

    [Test]
    public void Random_costs_are_read_or_refused()
    {
        string[] pieces = ["1", "0", ".", ",", "x", "X", " ", "ms", "e9", "-", "%", "..", "999999999999", "×"];
        Random random = new(1);
        for (int i = 0; i < 2_000; i++)
        {
            string text = string.Concat(random.GetItems(pieces, random.Next(1, 5)));
            YamlMapping written = new YamlMapping(default, []).With("validate", new YamlScalar(default, text, false));
            try
            {
                ImageCosts.Section.Read(written).ApplyTo(Networks.FiveRoles.Spec.Processing);
            }
            catch (ScenarioException)
            {
            }
        }
    }

    [Test]
    public void A_node_has_the_costs_of_the_image_that_it_runs_and_the_bounds_cover_all_images()
    {
        RunSpec spec = Planned(Text(Images("processing: { verify-timeout: 7ms, execute-block: 300ms }"), 40,
            "processing: { verify-timeout: 2ms, check-signature: 0s, execute-block: 100ms }")).Spec;
        Processing processing = new(spec.AllProcessing, [], spec.Nodes, NodeSpec.Keys(spec.Nodes), new KeyedRandom(1));
        processing.SetImage(1, 1);
        Message.Timeout timeout = new(new View(1), Block.Root(default).Qc, null, new NodeId(2), 0);
        Assert.That(new[] { processing.CheckEnd(default, 0, 2, timeout), processing.CheckEnd(default, 1, 2, timeout) },
            Is.EqualTo([SimTime.Zero + Millisecond.Times(2), SimTime.Zero + Millisecond.Times(7)]));
        Assert.That((processing.ShortestTimeoutCheck, processing.LongestTimeoutCheck),
            Is.EqualTo((Millisecond.Times(2), Millisecond.Times(7))));
    }

    [Test]
    public void The_invariants_allow_for_the_slowest_image()
    {
        SimDuration Longest(string validate) => new Stabilization(new CheckedNodes(Planned(Text(
            Images($"processing: {{ validate: {validate} }}"), 40, "processing: { validate: 10ms }")).Spec))
            .LongestDelay;
        Assert.That(Longest("510ms") - Longest("1ms"), Is.EqualTo(Millisecond.Times(500)));
    }

    /// <summary>Executing 1.2 s per block while one is finalized every 0.8 s loses 25 blocks a minute.</summary>
    [Test]
    public void An_execution_that_is_slower_than_the_chain_falls_behind_at_the_difference_of_the_rates()
    {
        (Measurement measured, _) = Run(Planned(Text(
            Images("processing: { execute-block: 1200ms, execute-transaction: 0s }", from: 40), 150)));
        RolloutImpact impact = RolloutImpact.Of([measured],
            ImpactPeriods.Of(SimTime.FromSeconds(40), new DivergenceWindow(default, SimTime.FromSeconds(150))))!;
        Assert.That(impact.LagTrend, Is.EqualTo(60 / 0.8 - 60 / 1.2).Within(3));
        Assert.That(impact.Find(RolloutImpact.SealingLag)!.After.Censoring, Is.EqualTo(CensoringKind.AtLeast));
    }

    /// <summary>A block is final two block intervals after its publication, once its grandchild is validated.</summary>
    /// <remarks>Intervals at the ends of a period count once instead of twice: up to 1 s in 75 blocks, in each period.
    /// </remarks>
    [Test]
    public void Finality_moves_by_one_validation_and_two_block_intervals()
    {
        (Measurement measured, _) = Run(Planned(Text(Images("processing: { validate: 160ms }", from: 60), 150,
            "processing: { validate: 10ms }")));
        RolloutImpact impact = RolloutImpact.Of([measured],
            ImpactPeriods.Of(SimTime.FromSeconds(60), new DivergenceWindow(default, SimTime.FromSeconds(150))))!;
        MeasureImpact interval = impact.Find(RolloutImpact.BlockInterval)!;
        Assert.That(interval.Before.Value, Is.EqualTo(0.8).Within(0.02));
        Assert.That(impact.Find(RolloutImpact.Finality)!.Change.Value,
            Is.EqualTo(0.150 + 2 * interval.Change.Value).Within(0.03));
    }

    [Test]
    [Long]
    public void Every_format_shows_that_a_longer_validation_delays_finality()
    {
        using Scenarios.Tiny tiny = new(Text(Images("processing: { validate: 160ms }", from: 60), 240,
            "processing: { validate: 10ms }", "divergence-window: 0s..150s")
            .Replace("1..1", "1..5"));
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.Zero);
        string Read(string name) =>
            File.ReadAllText(Directory.GetFiles(tiny.Results, name, SearchOption.AllDirectories)[0]);
        JsonNode change = JsonNode.Parse(Read("result.json"))!
            ["scenarios"]![0]!["divergenceRates"]!["arms"]![0]!["impact"]!["measures"]![0]!["change"]!;
        double value = (double)change["value"]!;
        Assert.That(value, Is.GreaterThan(0.05).And.InRange((double)change["low"]!, (double)change["high"]!));
        using StreamReader page = new(new ZLibStream(new MemoryStream(
            Convert.FromBase64String(PageBlock.ExtractFrom(Read("s.html")).Single().Data)),
            CompressionMode.Decompress));
        string markdown = Read("divergence.md").Replace("\\", "");
        string[] formats = [output, markdown, page.ReadToEnd()];
        Assert.That(formats, Has.All.Match(@"block finalization time is 1\.[78]\d s vs 1\.6\d s before"));

        // With five runs, the interval of the median is their range.
        var answer = Divergence.Answered.Of(tiny);
        double?[] changes = [.. answer.Result.Samples[0].Runs
            .Select(run => run["finality-p50:after"] - run["finality-p50:before"]).Order()];
        string cell = answer.Details.Tables.Single(table => table.Header[^1] is "after minus before").Rows[0][^1];
        Assert.That(changes[2], Is.GreaterThan(0.05));
        Assert.That(Generated.PrintedNumber.In(cell).Select(number => number.Value),
            Is.EqualTo(new[] { changes[2], changes[0], changes[4] }).Within(0.0051));
        Assert.That(formats, Has.All.Contain("after minus before").And.All.Contain(cell.Split('(')[1]));
        Assert.That(Read("rollout-impact.csv"),
            Does.Contain(FormattableString.Invariant($"finalization-time,s,change,{value},")));
    }

    [Test]
    public void Halted_and_short_runs_are_counted_and_not_compared()
    {
        Measurement run = Run(Planned(Text(Images("start-up: 1s", from: 20), 100))).Measured;
        Measurement halted = run with
        {
            Divergence = run.Divergence! with { Performance = [.. run.Divergence.Performance!.Take(12)] },
        };
        RolloutImpact At(int until) => RolloutImpact.Of([run, halted],
            ImpactPeriods.Of(SimTime.FromSeconds(20), new DivergenceWindow(default, SimTime.FromSeconds(until))))!;
        Assert.That((At(100).HaltedRuns, At(100).ShortRuns, At(100).Measures[0].After.N), Is.EqualTo((1, 0, 1)));
        Assert.That((At(105).ShortRuns, At(105).Measures.Count), Is.EqualTo((2, 0)));
    }

    [Test]
    public void Start_up_adds_to_every_restart_and_the_offline_limit_counts_it()
    {
        PlannedRun run = Planned(Text("images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, "
            + "start-up: 5s } ], rollouts: [ { image: new, of: { role: execution }, from: 10s, window: 0s, "
            + $"max-offline: 34%, wait-for: started }} ], {Down}", 70,
            "faults: [ { crash: { nodes: [execution-001] }, during: 50s..52s } ]"));
        List<TraceEvent> trace = Run(run).Trace;
        Assert.That(Times<Notice.Stopped>(trace), Is.EqualTo([10, 17, 24, 50]));
        Assert.That(Times<Notice.Started>(trace).Where(at => at > 0), Is.EqualTo([17, 24, 31, 57]));
    }

    [Test]
    public void A_process_that_is_killed_while_it_starts_up_begins_again()
    {
        PlannedRun run = Planned(Text($"images: [ {{ name: old, version: 0.41.0, start-up: 5s }} ], {Down}, mistakes: "
            + "[ { act: crash, of: { nodes: [execution-001] }, at: 10s } ]", 30,
            "faults: [ { crash: { nodes: [execution-001] }, during: 14s..15s } ]"));
        Assert.That(Times<Notice.Started>(Run(run).Trace).Distinct(), Is.EqualTo([0, 20]));
    }

    [Test]
    public void A_study_gives_its_new_image_the_costs_and_plans_with_the_start_up()
    {
        PlannedRun run = Scenarios.Studies.SomeStudy.Runs("strategies: hcu, change: { start-up: { uniform: [4s, 6s] }, "
            + "processing: { validate: 2x, verify-chunk: { exponential: 50ms } } }")[0];
        UpgradeSpec upgrade = run.Spec.Upgrade!;
        Assert.That(run.Spec.AllProcessing[1].VerifyChunk, Is.EqualTo(Quantiles.Exponential(50_000_000)));
        Assert.That(upgrade.Images.Select(image => image.StartUp),
            Is.EqualTo([null, Quantiles.Uniform(4_000_000_000, 6_000_000_000)]));
        Assert.That(upgrade.Rollouts.Select(rollout => rollout.Pace.Everybody + SimDuration.FromSeconds(15)),
            Has.All.LessThan(SimDuration.FromSeconds(60)), "the last node is back within its wave's minute");
    }

    private static double[] Times<T>(List<TraceEvent> trace) =>
        [.. trace.Where(entry => entry.Notice is T).Select(entry => entry.At.TotalSeconds)];

    private static string Images(string keys, int from = 10) => FormattableString.Invariant(
        $"images: [ {{ name: old, version: 0.41.0 }}, {{ name: new, version: 0.42.0, {keys} }} ], ")
        + FormattableString.Invariant($"rollouts: [ {{ image: new, from: {from}s, window: 2s }} ], {Down}");
}
