using static FlowSim.Analysis.Result.OrderingEvent;

namespace FlowSim.Tests.Divergence;

/// <summary>The orderings of one node, their grid and their outcomes.</summary>
public sealed class OrderingTests
{
    /// <summary>Scripted on another network, with the announcement at 10 s and activation at 80 s, these diverged under
    /// hcu, and none did under protocol-version.</summary>
    private static readonly (OrderingEvent Event, int At, bool IsNew, int StateAt, bool Diverges)[] Scripted =
    [
        (None, 0, false, 0, false), (Upgrade, 50, true, 50, true), (Restart, 50, false, 50, false),
        (Restart, 130, true, 130, false), (None, 0, true, 0, false), (Restart, 50, true, 50, true),
        (Upgrade, 130, false, 130, false), (Restore, 50, false, 30, false), (Restore, 50, true, 30, true),
        (Restore, 140, false, 50, false), (Restore, 140, true, 50, true), (Restore, 140, false, 125, false),
        (Restore, 140, true, 125, false),
    ];

    internal static string Text(string study, string more = "") => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Which orderings are unsafe?
            profile: mainnet-2026
            seeds: [1]
            upgrade-study: { {{study}} }
            {{more}}
        """;

    [Test]
    public void Every_event_is_one_of_the_listed_orderings_and_each_of_them_can_occur()
    {
        int[] times = [5, 10, 79, 80];
        IEnumerable<Ordering> classified =
            from role in Ordering.Roles
            from what in Enum.GetValues<OrderingEvent>()
            from at in times
            from stateAt in times
            from isNew in (bool[])[false, true]
            select Of(what, at, isNew, stateAt, role);
        Assert.That(classified.Distinct(), Is.EquivalentTo(Ordering.All));
        Assert.That(Ordering.All.CountBy(ordering => ordering.Role).Select(role => role.Value),
            Is.EqualTo((int[])[42, 36]));
        Assert.That(Ordering.All.Select(ordering => (ordering.Role, ordering.Name)), Is.Unique);
        Assert.That(Of(Restore, 80, true, 10).Name, Is.EqualTo("restore-after-activation-from-before-activation-new"));
    }

    [Test]
    [Long]
    public void The_outcomes_agree_with_scripted_scenarios()
    {
        foreach ((OrderingEvent what, int at, bool isNew, int stateAt, bool diverges) in Scripted)
        {
            Ordering ordering = Of(what, at, isNew, stateAt);
            Assert.That(OrderingOutcomes.SimulateOutcome(new OrderingArm(StrategySetup.Hcu),
                ordering) == OrderingOutcome.Diverges,
                Is.EqualTo(diverges), ordering.Name);
            Assert.That(OrderingOutcomes.SimulateOutcome(new OrderingArm(StrategySetup.ProtocolVersion), ordering),
                Is.EqualTo(isNew ? OrderingOutcome.Correct : OrderingOutcome.Stops), ordering.Name);
        }
    }

    [Test]
    [Long]
    public void Under_a_maximum_version_the_oldest_backup_waits_for_two_swaps_within_the_run() => Assert.That(
        Ordering.Roles.Select(role => OrderingOutcomes.SimulateOutcome(
            new OrderingArm(StrategySetup.Hcu) { Cap = VersionCap.Minor }, Of(Restore, 140, true, 5, role))),
        Is.All.EqualTo(OrderingOutcome.Stops));

    [Test]
    [Long]
    public void Every_strategy_but_a_spork_is_a_column()
    {
        string[] names = [.. StrategySetup.All.Except([StrategySetup.Spork]).Select(setup => setup.Name)];
        Scenario scenario = ScenarioFile.Of("s.yaml",
            Text($"orderings: all, strategies: [{string.Join(", ", names)}]")).Scenarios[0];
        Assert.That(scenario.Grid!.Grid.Strategies.Select(layer => layer.Name.Text), Is.EqualTo(names));
        Assert.That(scenario.Grid.Grid.Cases.Select(layer => layer.Name.Text),
            Is.SupersetOf(Ordering.All.Select(ordering => ordering.Name).Distinct()));
    }

    [Test]
    [Long]
    public void Each_option_makes_other_runs()
    {
        string[] options =
        [
            "all", "{ knowledge: memory-only }", "{ verifiers: like-execution }", "all, max-version: true",
            "all, change: { difference: events }",
        ];
        Assert.That(options.Select(option =>
            Plan.Of(ScenarioFile.Of("s.yaml", Text($"strategies: [hcu], orderings: {option}")))[0].Id), Is.Unique);
    }

    [TestCase("orderings: all, restarts: { every: 1m }", "", "'restarts' does not apply")]
    [TestCase("orderings: all, change: { chunks-affected: 1% }", "", "'chunks-affected' does not apply")]
    [TestCase("orderings: all", "nodes: { consensus: 9 }", "'nodes' does not apply")]
    [TestCase("orderings: all", "sets: [ { name: a, hotstuff-min-timeout: 2s } ]", "'hotstuff-min-timeout' does not")]
    [TestCase("orderings: { verifiers: by-operator }, max-version: true", "", "stop by themselves")]
    [TestCase("strategies: [hcu]", "sets: [ { name: a, upgrade-study: { orderings: all } } ]", "cannot mix")]
    public void A_key_that_would_be_ignored_is_refused(string study, string more, string message) => Assert.That(
        () => ScenarioFile.Of("s.yaml", Text(study, more)),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    private static Ordering Of(OrderingEvent what, int at, bool isNew, int stateAt, Role role = Role.Execution) =>
        Ordering.Of(role, what, Time(at), isNew, Time(stateAt), Time(10), Time(80));

    private static SimTime Time(int seconds) => SimTime.Zero + SimDuration.FromSeconds(seconds);
}
