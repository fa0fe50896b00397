using static FlowSim.Tests.Scenarios.SwitchWorld;

namespace FlowSim.Tests.Scenarios;

/// <summary>What <c>set-config</c> does to a run. Every run checks all invariants.</summary>
public sealed class LiveChangeTests
{
    internal const string Small = "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }";
    internal const string Faster = "cruise-ctl-max-view-duration: 500ms";
    internal const string Approvals = "consensus-required-approvals-for-sealing";
    internal const string MinLag = "collection-builder-rate-limiter-min-sealing-lag";
    internal const string MaxLag = "collection-builder-rate-limiter-max-sealing-lag";

    private const string Short = $"{Small}; duration: 20s";
    private const string Off = "cruise-ctl-enabled: false";
    private const string NoVerifiers = "faults: [ { crash: { role: verification }, during: 8s.. } ]";

    [TestCase(Faster), TestCase("cruise-ctl-min-view-duration: 850ms")]
    [TestCase($"{Off}, cruise-ctl-fallback-proposal-duration: 600ms")]
    public void A_change_at_the_start_gives_the_run_of_the_flag(string values) =>
        AssertSameAs($"parameters: {{ {values} }}", values);

    [TestCase($"{MinLag}: 1, {MaxLag}: 5", $"{MinLag}: 1, {MaxLag}: 5")]
    [TestCase("required-construction-seal-approvals: 0", $"{Approvals}: 0")]
    [TestCase("required-construction-seal-approvals: 3", $"{Approvals}: 3")]
    public void A_change_at_the_start_gives_the_run_of_the_switch(string switches, string values) =>
        AssertSameAs(Piped($"switches: {{ {switches} }}"), values);

    [TestCase(Faster), TestCase(Off), TestCase($"{Approvals}: 0"), TestCase($"{MinLag}: 1, {MaxLag}: 2")]
    public void A_run_equals_its_control_until_the_change(string values)
    {
        RunSpec changed = Planned($"{Set(At("10.001s", values))}; {Short}").Spec, control = Planned(Short).Spec;
        static string Until(RunSpec spec, int seconds) =>
            Simulation.Run(spec with { Stop = spec.Stop with { Time = SimTime.FromSeconds(seconds) } }, []).Digest;

        Assert.That(Until(changed, 10), Is.EqualTo(Until(control, 10)));
        Assert.That(Until(changed, 15), Is.Not.EqualTo(Until(control, 15)));
    }

    [Test]
    public void A_disabled_controller_keeps_its_terms_and_resumes_from_them()
    {
        Trace trace = new(Set(At("8s", Off), At("12s", "cruise-ctl-enabled: true")));
        ControllerObservation[] seen = trace.Observations(node: 0);
        ControllerObservation last = seen.Last(observation => observation.At.TotalSeconds < 12),
            next = seen[seen.IndexOf(last) + 1];

        Assert.That(last.At.TotalSeconds, Is.InRange(7, 8));
        Assert.That(next.View.Value - last.View.Value, Is.GreaterThan(8));
        Assert.That(last.IntegralSeconds, Is.Not.Zero);
        Assert.That(next.IntegralSeconds, Is.EqualTo(next.ErrorSeconds + 0.98 * last.IntegralSeconds).Within(1e-12));
    }

    [Test]
    public void A_value_takes_effect_with_the_next_observed_block()
    {
        CruiseControl control = new(CruiseControlConfig.Default, default, Planned(Short).Spec.Epochs[0], null);
        SimDuration target = control.Observe(new View(1), new BlockId(1), SimTime.Zero)!.Value.Target;
        SimDuration Delay(ulong parent) =>
            control.TargetPublicationTime(default, SimTime.Zero, new BlockId(parent)) - SimTime.Zero;

        control.Set(new LiveValue(LiveSetting.CruiseEnabled, 0));
        Assert.That(Delay(1), Is.EqualTo(target));
        control.Observe(new View(2), new BlockId(2), SimTime.Zero);
        Assert.That(Delay(2), Is.EqualTo(SimDuration.FromMilliseconds(250)).And.Not.EqualTo(target));
    }

    [Test]
    public void The_maximum_prevails_over_a_greater_minimum() => Assert.That(
        new Trace(Set(At("0s", $"{Faster}, cruise-ctl-min-view-duration: 2s"))).Observations(node: 0)
            .Select(observation => observation.Target.TotalSeconds).Distinct(), Is.EqualTo(new[] { 0.5 }));

    [Test]
    public void Nodes_take_turns_at_equal_intervals() => Assert.That(
        new Trace(Set(At("5s, over: 6s", Faster))).With(ConfigOutcome.Applied).Select(entry => entry.At.TotalSeconds),
        Is.EqualTo(new[] { 5, 7, 9, 11 }));

    [Test]
    public void An_offline_node_misses_a_change_and_a_restart_undoes_it()
    {
        Trace trace = new(Set(At("5s", "cruise-ctl-min-view-duration: 910ms, cruise-ctl-enabled: true"))
            + $"; faults: [ {Crash("consensus-001", "5s..6s")}, {Crash("consensus-002", "12s..13s")}, "
            + $"{Crash("consensus-003", "4.9s..5s")} ]; duration: 40s");

        Assert.That(trace.With(ConfigOutcome.Missed).Select(entry => entry.Node.Index), Is.EqualTo(new[] { 0, 0 }));
        Assert.That(trace.With(ConfigOutcome.Undone).Select(entry => entry.Node.Index), Is.EqualTo(new[] { 1 }));
        Assert.That(Enumerable.Range(0, 4).Select(node => trace.Observations(node)
                .Any(observation => observation.At.TotalSeconds > 13 && observation.Target.TotalSeconds < 0.9)),
            Is.EqualTo(new[] { true, true, false, false }));
    }

    [Test]
    public void A_node_that_lost_its_maximum_lag_refuses_a_greater_minimum()
    {
        string changes = $"{Set(At("2s", $"{MaxLag}: 900"), At("9s", $"{MinLag}: 800"))}; {Short}";

        Assert.That(new SwitchWorld(changes).Run.ChangeGaps, Is.Null);
        Assert.That(new SwitchWorld($"{changes}; faults: [ {Crash("collection-001", "5s..6s")} ]").Run.ChangeGaps,
            Is.EqualTo(new ChangeGaps(Missed: 0, Refused: 1, Undone: 1)));
    }

    [TestCase("20s, of: { count: 1 }"), TestCase("20s")]
    public void No_approvals_end_no_stall(string when) => Assert.That(
        StallOf(new SwitchWorld($"{Set(At(when, $"{Approvals}: 0"))}; {NoVerifiers}; {Small}")),
        Is.EqualTo(StallCause.UnavailableVerifiers));

    [Test]
    public void No_approvals_on_all_nodes_at_once_halt_sealing()
    {
        SwitchWorld world = new($"{Set(At("10s", $"{Approvals}: 0"))}; {Small}");

        Assert.That(StallOf(world), Is.EqualTo(StallCause.DroppedApprovals));
        Assert.That(world.Run["unverified-seals"], Is.Zero);
    }

    [Test]
    public void No_approvals_on_one_node_prevent_a_later_stall()
    {
        SwitchWorld world = new($"{Set(At("4s, of: { count: 1 }", $"{Approvals}: 0"))}; {NoVerifiers}; {Small}");

        Assert.That(world.LastLag, Is.LessThan(25));
        Assert.That(world.Run["unverified-seals"], Is.GreaterThan(40));
    }

    [Test]
    public void Dropped_approvals_are_requested_once_the_change_is_taken_back() => Assert.That(new SwitchWorld(
        $"{Set(At("10s", $"{Approvals}: 0"), At("20s", $"{Approvals}: 1"))}; {Small}; duration: 90s").LastLag,
        Is.LessThan(15));

    internal static string Set(params string[] changes) => $"set-config: [ {string.Join(", ", changes)} ]";

    internal static string At(string when, string values) => $"{{ at: {when}, values: {{ {values} }} }}";

    internal static string Crash(string node, string during) => $"{{ crash: {{ nodes: [{node}] }}, during: {during} }}";

    private static StallCause StallOf(SwitchWorld world) =>
        world.Run.Disruptions!
            .Single(disruption => disruption is { Stage: StalledStage.Sealing, During.Until: null }).Obstacle.Cause;

    private static void AssertSameAs(string keys, string values)
    {
        SwitchWorld live = new($"{Set(At("0s", values))}; {Short}"), flag = new($"{keys}; {Short}");

        Assert.That(live.Digest, Is.EqualTo(flag.Digest).And.Not.EqualTo(new SwitchWorld(Short).Digest));
        Assert.That(live.Run.Values, Is.SupersetOf(flag.Run.Values));
    }

    /// <summary>A run's events, with the consensus nodes numbered from 0.</summary>
    private sealed class Trace : IProbe
    {
        private readonly List<TraceEvent> events = [];
        private readonly int first;

        public Trace(string keys)
        {
            RunSpec spec = Planned($"{keys}; {Short}").Spec;
            first = spec.Nodes.TakeWhile(node => node.Role is not Role.Consensus).Count();
            Simulation.Run(spec, [this, .. OracleCatalogue.All(spec)]);
        }

        public void On(in TraceEvent entry) => events.Add(entry with { Node = new NodeId(entry.Node.Index - first) });

        public IEnumerable<TraceEvent> With(ConfigOutcome outcome) =>
            events.Where(entry => entry.Notice is Notice.ConfigSet set && set.Outcome == outcome);

        public ControllerObservation[] Observations(int node) => [.. events.Where(entry => entry.Node.Index == node)
            .Select(entry => entry.Notice).OfType<Notice.ControllerUpdated>().Select(updated => updated.Observation)];
    }
}
