namespace FlowSim.Tests.Upgrades;

/// <summary>Gates and offline limits when nodes do not come back. Rollouts begin at 20 s; a restart takes 10 s.
/// </summary>
public sealed class LostNodeTests
{
    private const string Downgrade =
        "images: [ { name: first, version: 0.41.1, schema: 1 }, { name: next, version: 0.41.0 } ]";

    private const string Upgrade = "images: [ { name: first, version: 0.41.0 }, { name: next, version: 0.41.1 } ]";

    private const string Crashing = "images: [ { name: first, version: 0.41.0 }, "
        + "{ name: next, version: 0.41.1, bugs: [ { name: panic, chance: 1, effect: crash } ] } ]";

    [TestCase("60s", "max-offline: 15%, ")]
    [TestCase("60s", "")]
    [TestCase("0s", "wait-for: started, ", Description = "the review is in the instant of the start")]
    public void A_canary_that_cannot_start_closes_the_gate(string soak, string limit)
    {
        OperatorWorld run = Run(Downgrade, $"of: {{ role: consensus }}, {limit}gate: true, "
            + $"waves: [ {{ canaries: 1, soak: {soak} }}, {{ rest: true }} ]");
        Assert.That(run.Measured["refused-starts"], Is.EqualTo(1));
        Assert.That(run.Measured.Halted, Is.Null);
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.GateClosed, 6)));
    }

    [TestCase("25s..", false, Description = "it never comes back")]
    [TestCase("5s..", false, Description = "it was down before")]
    [TestCase("35s..", false, Description = "it dies during the soak")]
    [TestCase("25s..40s", true, Description = "it is late, but back before the review")]
    public void A_canary_that_a_fault_keeps_down_closes_the_gate(string during, bool goesOn)
    {
        OperatorWorld run = Run(Upgrade, "gate: true, of: { nodes: [access-001, consensus-001] }, "
            + "waves: [ { role: access, soak: 30s }, { rest: true } ]",
            $"faults: [ {{ crash: {{ nodes: [access-001] }}, during: {during} }} ]");
        Assert.That(run.All<Notice.WaveReviewed>().First().GoesOn, Is.EqualTo(goesOn));
        Assert.That(run.All<Notice.Installed>().Count(), Is.EqualTo(goesOn ? 2 : 1));
    }

    [TestCase("")]
    [TestCase(", access-migration: 5s")]
    public void A_canary_that_starts_in_the_instant_of_the_review_passes(string migration)
    {
        OperatorWorld run = Run(Upgrade.Replace("0.41.1", "0.41.1, schema: 1"),
            "gate: true, max-offline: 50%, wait-for: started, of: { role: access }, "
                + "waves: [ { canaries: 1 }, { rest: true } ]",
            operators: migration);
        Assert.That(run.All<Notice.WaveReviewed>().Select(review => review.GoesOn), Is.EqualTo(new[] { true, true }));
    }

    [TestCase(15, 1)]
    [TestCase(30, 2)]
    public void Without_a_gate_nodes_that_cannot_start_use_up_the_offline_limit(int percent, int down)
    {
        OperatorWorld run = Run(Downgrade,
            FormattableString.Invariant($"of: {{ role: consensus }}, max-offline: {percent}%"));
        Assert.That(run.Measured["refused-starts"], Is.EqualTo(down));
        Assert.That(run.Measured.Halted, Is.Null);
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.OfflineLimit, 7 - down)));
    }

    [Test]
    public void So_does_a_node_that_fails_and_is_not_restarted()
    {
        OperatorWorld run = Run(Crashing, "of: { role: execution }, max-offline: 25%, "
            + "waves: [ { canaries: 1, soak: 20s }, { rest: true } ]", operators: ", restart-after-failure: false");
        Assert.That(run.All<Notice.Installed>().Count(), Is.EqualTo(1));
        Assert.That(run.IsSealing);
    }

    /// <summary>Whichever access node is first, it is back at 50 s instead of 30 s.</summary>
    [Test]
    public void The_rollout_resumes_when_a_late_node_is_back_and_its_soak_begins_after_the_last()
    {
        const string Rollout =
            "of: { role: access }, max-offline: 50%, wait-for: started, waves: [ { rest: true, soak: 5s } ]";
        OperatorWorld planned = Run(Upgrade, Rollout);
        string first = planned.Spec.Nodes[planned.Trace.First(e => e.Notice is Notice.Installed).Node.Index].Name;
        OperatorWorld late =
            Run(Upgrade, Rollout, $"faults: [ {{ crash: {{ nodes: [{first}] }}, during: 25s..50s }} ]");
        Assert.That(planned.Times(IsProgress), Is.EqualTo(new[] { 20, 30, 45 }));
        Assert.That(late.Times(IsProgress), Is.EqualTo(new[] { 20, 50, 65 }));

        static bool IsProgress(Notice notice) => notice is Notice.Installed or Notice.WaveReviewed;
    }

    [Test]
    public void A_node_that_was_down_before_its_turn_holds_nobody_up() => Assert.That(
        Run(Upgrade, "of: { role: access }, max-offline: 50%", "faults: [ { crash: { role: access }, during: 5s.. } ]")
            .Times(notice => notice is Notice.Installed), Is.EqualTo(new[] { 20, 30 }));

    private static OperatorWorld Run(string images, string rollout, string faults = "", string operators = "") => new(
        $"{images}, rollouts: [ {{ image: next, from: 20s, {rollout} }} ], operators: {{ downtime: 10s{operators} }}",
        120, faults);
}
