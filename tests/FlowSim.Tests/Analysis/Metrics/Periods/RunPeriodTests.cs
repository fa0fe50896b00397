using static FlowSim.Tests.Periods.Disturbed;

namespace FlowSim.Tests.Periods;

/// <summary>The disturbances and periods of single runs.</summary>
public sealed class RunPeriodTests
{
    private static readonly string[] Periods = ["before", "during", "recovery", "after"];

    [TestCase("faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]")]
    [TestCase("faults: [ { crash: { role: consensus, count: 1 }, during: 0s..1h } ]")]
    [TestCase("outages: { of: { role: consensus, count: 1 }, every: 30s, for: 5s }")]
    [TestCase("liars: [ { late-leader: { role: consensus, count: 1 } } ]")]
    [TestCase("set-config: [ { at: 0s, values: { cruise-ctl-max-view-duration: 900ms } } ]")]
    public void What_holds_for_the_whole_run_is_no_disturbance(string keys)
    {
        Measurement run = Run($"{keys}; duration: 90s");
        Assert.That(run.Periods!.Disturbances, Is.Empty);
        Assert.That(Periods.Select(period => run[$"{P99}:{period}"]), Has.All.EqualTo(run[P99]!.Value));
    }

    [TestCase("faults: [ { slow-link: { extra: 50ms }, during: 40s..80s } ]", "before during recovery after")]
    [TestCase("faults: [ { slow-link: { extra: 50ms }, during: 40s.. } ]", "before recovery after")]
    [TestCase("faults: [ { slow-link: { extra: 50ms }, during: 40s..1h } ]", "before during")]
    [TestCase("faults: [ { slow-link: { extra: 50ms }, during: 40s..200s } ]", "before during recovery")]
    [TestCase("set-config: [ { at: 40s, values: { cruise-ctl-enabled: false } } ]", "before recovery after")]
    [TestCase(Late, "recovery after")]
    [TestCase("epoch: { behind-schedule: 60s }", "recovery")]
    public void A_run_has_the_periods_of_its_disturbance(string keys, string periods)
    {
        Measurement run = Run(keys);
        Assert.That(Periods.Where(period => run[$"{P50}:{period}"] is not null), Is.EqualTo(periods.Split(' ')));
    }

    [Test]
    public void A_rollout_that_outlasts_the_run_leaves_no_time_after_it()
    {
        Measurement run = Run($"upgrade: {{ {Images(LowGains)}, {Rollout("20m")} }}; duration: 10m; {Nodes(7)}");
        Assert.That((run.Periods!.Settling, run[$"{P50}:after"]), Is.EqualTo((Settling.TooShort, (double?)null)));
        Assert.That(run.Find($"{P50}:during")!.Value.Censoring, Is.EqualTo(CensoringKind.AtLeast));
    }

    [Test]
    public void A_rollout_that_has_restarted_no_node_is_no_control() => Assert.That(
        Run($"upgrade: {{ {Images(LowGains)}, {Rollout("100h")} }}; duration: 2m")[$"{P50}:during"], Is.Null);

    [Test]
    public void A_drift_is_settled_but_no_recovery()
    {
        Measurement run = Run($"set-config: [ {Live("40s", "700ms")} ]");
        Assert.That((run.Periods!.Settling, run.Find("recovery-length")!.Value.Censoring),
            Is.EqualTo((Settling.Settled, CensoringKind.AtLeast)));
    }

    [Test, Long]
    public void A_growing_backlog_never_settles() => Assert.That(
        Run("faults: [ { slow-node: { factor: 3 }, of: { role: execution }, during: 60s.. } ]; duration: 6m; "
            + $"{AllRoles}; pipeline: {{ clusters: 1 }}; processing: {{ execute-block: 400ms }}").Periods!.Settling,
        Is.EqualTo(Settling.Unsteady));

    [Test]
    public void A_halt_leaves_only_bounds()
    {
        Measurement run = Run($"faults: [ {Crash("60s..", "count: 3")} ]; may-halt: true");
        Assert.That((run.Periods!.Settling, run[$"{P50}:after"]), Is.EqualTo((Settling.Halted, (double?)null)));
        Assert.That(run.Find($"{P50}:recovery")!.Value.Censoring, Is.EqualTo(CensoringKind.AtLeast));
        Assert.That(run[$"{P99}:before"], Is.LessThan(4));
    }

    [Test]
    public void A_network_that_never_settles_has_the_second_half()
    {
        RunPeriods periods = Run($"faults: [ {Crash("60s..")} ]; {Nodes(10)}; duration: 460s").Periods!;
        Assert.That(periods.Settling, Is.EqualTo(Settling.Unsteady));
        Assert.That(periods.AfterFrom!.Value.TotalSeconds, Is.InRange(260, 260 + 200 / 16.0));
    }

    [Test]
    public void The_recovery_depends_on_neither_the_warm_up_nor_the_length()
    {
        Measurement brief = Run($"{Late}; warmup-views: 0"), longer = Run($"{Late}; warmup-views: 100; duration: 8m");
        Assert.That(longer[$"{P50}:recovery"], Is.EqualTo(brief[$"{P50}:recovery"]!.Value).Within(0.05));
        Assert.That(longer["recovery-length"] - longer["recovery-time"], Is.InRange(0, 20));
    }

    [Test]
    public void A_trial_recovers_as_from_a_fault_that_ends_with_it()
    {
        string trial = $"set-config: [ {Live("30s", "600ms")}, {Live("70s", "910ms")} ]";
        double? seconds = Run(trial)["recovery-time"];
        string harmless = "faults: [ { slow-node: { factor: 1 }, of: { role: consensus }, during: 69s..70s } ]";

        Assert.That(seconds, Is.GreaterThan(40).And.EqualTo(Run($"{trial}; {harmless}")["recovery-time"]));
        Assert.That(Run($"{trial}; faults: [ {Crash("5s..6s")} ]")["recovery-time"], Is.EqualTo(seconds).Within(20));
    }

    [Test]
    public void A_harmless_change_does_not_shorten_a_recovery() => Assert.That(
        Run($"{Late}; set-config: [ {Live("60s", "910ms")} ]")["recovery-time"],
        Is.GreaterThan(100).And.EqualTo(Run(Late)["recovery-time"]));

    [Test, Long]
    public void Returning_controllers_prolong_the_recovery()
    {
        string network = $"parameters: {{ constants: {{ KI: 0.06 }} }}; {Nodes(10)}; duration: 9m";
        Measurement run = Run($"faults: [ {Crash("30s..120s", "count: 2")} ]; {network}");
        Assert.That(run["recovery-length"], Is.GreaterThan((run["recovery-time"] + 60)!));
        Assert.That(run[$"{P99}:after"], Is.EqualTo(Run(network)[P99]).Within(0.1));
    }

    [Test, Long]
    public void After_a_stall_of_execution_the_backlog_belongs_to_the_recovery()
    {
        Measurement run = Run($"faults: [ {{ pause: {{ role: execution }}, during: 60s..120s }} ]; {AllRoles}; "
            + "duration: 5m; pipeline: { clusters: 1 }");
        Assert.That(run["tx-seal-p50:during"], Is.GreaterThan(30));
        Assert.That(run["tx-seal-p90:after"], Is.EqualTo(run["tx-seal-p90:before"]).Within(1.5));
        Assert.That(run["recovery-length"], Is.Positive);
    }
}
