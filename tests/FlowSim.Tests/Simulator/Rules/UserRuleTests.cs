using System.Threading;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>A user's own rules: they decide the run, and their mistakes are told as theirs.</summary>
public sealed class UserRuleTests
{
    [Test]
    public void Rules_that_restate_flow_gos_give_its_metrics_exactly()
    {
        Measurement[] runs = RuleRegistry.During(
            rules => rules.Controller<Pid>("pid").Timeouts<Backoff>("backoff").Leaders<Drawn>("drawn"),
            () => Measured("controller: pid, timeouts: backoff, leaders: drawn"));
        Assert.That(runs[1].Values, Is.EqualTo(runs[0].Values).And.Count.GreaterThan(20));
    }

    [Test]
    public void A_controller_decides_the_view_time_within_the_limits()
    {
        RunSpec spec = Some.World().Under(new ConsensusRules { Controller = new("long", "", () => new Endless()) });
        Assert.That(spec.Trace().Select(entry => entry.Notice).OfType<Notice.ControllerUpdated>()
            .Select(update => update.Observation.Target).Distinct(),
            Is.EqualTo((SimDuration[])[CruiseControlConfig.Default.MaxViewDuration]));
    }

    [Test]
    public void A_timeout_rule_gets_the_length_and_the_end_of_the_last_view()
    {
        RunSpec spec = Some.World().Without(6).Under(new ConsensusRules { Timeouts = new("", "", () => new Twice()) });
        TraceEvent[] views = [.. spec.Trace().Where(entry => entry is { Node.Index: 0, Notice: Notice.EnteredView })];
        foreach ((TraceEvent last, TraceEvent next) in views.Zip(views.Skip(1)))
        {
            var entered = (Notice.EnteredView)next.Notice;
            long due = entered.ByTc ? 3_000 : long.Max(1_045, 2 * (next.At - last.At).Nanoseconds / 1_000_000);
            Assert.That(entered.Timeout, Is.EqualTo(SimDuration.FromMilliseconds(due)));
        }

        Assert.That(views.Count(entry => entry.Notice is Notice.EnteredView { ByTc: true }), Is.GreaterThan(20));
    }

    [Test]
    public void TimeoutsFollowFailures_is_broken_by_nodes_that_ignore_the_timeout_rule() => Assert.That(
        Oracles.Watched.Break<TimeoutsFollowFailures>(
            Some.World().Under(new ConsensusRules { Timeouts = new("", "", () => new Twice()) }),
            TestHooks.Default with
            { MakeCore = start => new Replica(start with { Parameters = Parameters.Shipped }) }),
        Does.Contain("is expected"));

    [Test]
    public void A_leader_rule_decides_who_proposes()
    {
        RunSpec spec = Some.World().Under(new ConsensusRules { Leaders = new("", "", () => new InTurn()) });
        Block[] chain = [.. spec.Trace().FinalizedBy(0).Select(entry => entry.Block)];
        Assert.That(chain.Select(block => block.Proposer.Index),
            Is.EqualTo(Enumerable.Range(1, chain.Length).Select(view => view % 7)).And.Not.Empty);
    }

    [Test]
    public void A_harmful_rule_gives_its_bad_result()
    {
        (int code, string output, _) = Run(rules => rules.Leaders<AlwaysLast>("mine"), "leaders: mine");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(output, Does.Contain("finaliz").IgnoreCase.And.Not.Contain("FlowSim failed"));
    }

    private static IEnumerable<TestCaseData> BadRules =>
    [
        Bad(rules => rules.Timeouts<Throwing>("mine"), "timeouts", "it threw InvalidOperationException: no idea"),
        Bad(rules => rules.Controller<Unbuildable>("mine"), "controller", "it threw NotSupportedException: never"),
        Bad(rules => rules.Timeouts<NotANumber>("mine"), "timeouts", "it returned NaN; return a finite number"),
        Bad(rules => rules.Leaders<Outside>("mine"), "leaders", "it returned 7, which is outside the committee"),
        Bad(rules => rules.Timeouts<Counting>("mine"), "timeouts", "remove clocks, random numbers and static fields"),
        Bad(rules => rules.Leaders<Stateful>("mine"), "leaders", "remove clocks, random numbers and all fields"),
    ];

    [TestCaseSource(nameof(BadRules))]
    public void A_bad_rule_is_named_with_the_node_and_the_view(Action<RuleRegistry> register, string key, string said)
    {
        (int code, _, string error) = Run(register, $"{key}: mine");
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Match($@"^tiny: note: 'rules.{key}' is not implemented in flow-go\n"
            + @"tiny, set new, seed 1: the \w+ rule 'mine' failed at consensus-00\d in view "
            + @"\d+: [^\n]+\n$").And.Contain(said));
    }

    [TestCase("timeouts", "timeout")]
    [TestCase("controller", "controller")]
    [TestCase("leaders", "leader")]
    [Long]
    public void A_rule_that_differs_only_between_runs_is_named_with_its_first_other_answer(string key, string kind)
    {
        using Tiny tiny = new(Scenario($"{key}: mine"));
        string[] texts = ["--set", "new", "--seed", "1"];
        Action<RuleRegistry> register =
            rules => rules.Timeouts<Outer>("mine").Controller<Outer>("mine").Leaders<Outer>("mine");
        Outer.IsChanged = false;
        (string first, (int Code, string Output, string Error)[] calls) = RuleRegistry.During(register, () =>
        {
            tiny.Run(texts);
            Outer.IsChanged = true;
            RunSpec spec = Plan.Of(ScenarioFile.Load(tiny.Scenario)).First(run => run.Set.Name is "new").Spec;
            (TraceEvent entry, View? view) = spec.Trace().Select(entry => (entry, View: entry.Notice switch
            {
                Notice.EnteredView { ByTc: true } entered when key is "timeouts" => entered.View,
                Notice.ControllerUpdated { Observation: { Target.TotalSeconds: 0.7 } seen } => seen.View,
                Notice.Voted { Vote.View: { Value: Outer.From - 1 } voted } when key is "leaders" => voted.Next,
                _ => (View?)null,
            })).First(found => found.View is not null);
            return ($"{spec.Nodes[entry.Node.Index].Name} in view {view}",
                new[] { tiny.Run([.. texts, "--fresh"]), tiny.Call("replay", [.. texts, "--views", "5"]) });
        });
        Assert.That(calls.Select(call => call.Code), Is.All.EqualTo(ExitCode.BadInput));
        Assert.That(calls.Select(call => call.Error), Is.All.Contain(
            $"tiny, set new, seed 1: the {kind} rule 'mine' failed at {first}: it returned another result"));
    }

    [Test]
    public void A_rule_that_answers_as_before_is_not_blamed_for_another_result() => RuleRegistry.During(
        rules => rules.Timeouts<Twice>("mine"), () =>
        {
            PlannedRun run = Plan.Of(Written.Load(Scenario("timeouts: mine")))
                .First(planned => planned.Set.Name is "new");
            RunRecord record = RunWork.Simulate(run, [], TestHooks.Default, CancellationToken.None);
            Assert.That(() => UnrepeatableRules.ThrowIfCause(run, [record], CancellationToken.None), Throws.Nothing);
            RunRecord ofShard = record with { Measurement = record.Measurement with { RuleAnswers = null } };
            Assert.That(() => UnrepeatableRules.ThrowIfCause(run, [ofShard], CancellationToken.None),
                Throws.TypeOf<RuleException>().With.Message.Contain("check whether the rule 'mine' reads"));
            return 0;
        });

    [Test]
    public void A_controller_rule_has_no_PID_terms()
    {
        ViewSeries[] views = [.. RuleRegistry.During(rules => rules.Controller<Pid>("pid"),
            () => Measured("controller: pid")).Select(run => run.Views)];
        Assert.That(views.Select(series => (series.Rows.Any(row => double.IsFinite(row.ITermSeconds)),
            series.Settings.Single().IsOwnRule)), Is.EqualTo(((bool, bool)[])[(true, false), (false, true)]));
    }

    [TestCase("reputation", "that name is taken")]
    [TestCase("My Rule", "lower-case letters")]
    public void A_name_must_be_free_and_plain(string name, string said) => Assert.That(
        () => RuleRegistry.During(rules => rules.Leaders<Drawn>(name), () => 0),
        Throws.TypeOf<ScenarioException>().With.Message.Contain(said));

    [Test]
    public void A_controller_rule_needs_cruise_control() => Assert.That(
        () => RuleRegistry.During(rules => rules.Controller<Pid>("pid"), () => Written.Load(SomeRules.Scenario(
            "sets: [ { name: a, cruise-ctl-enabled: false, rules: { controller: pid } } ]"))),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("the controller rule 'pid' needs cruise-ctl-enabled"));

    private static TestCaseData Bad(Action<RuleRegistry> register, string key, string said) =>
        new TestCaseData(register, key, said).SetArgDisplayNames(key, said.Split(';')[0]);

    private static string Scenario(string rules) =>
        SomeRules.Scenario($"sets: [ {{ name: base }}, {{ name: new, rules: {{ {rules} }} }} ]");

    private static (int Code, string Output, string Error) Run(Action<RuleRegistry> register, string rules)
    {
        using Tiny tiny = new(Scenario(rules));
        return RuleRegistry.During(register, () => tiny.Run("--set", "new", "--seed", "1"));
    }

    private static Measurement[] Measured(string rules) =>
    [
        .. Plan.Of(Written.Load(Scenario(rules))).Where(run => run.Spec.Seed == 1).Select(run =>
            RunWork.Simulate(run, OracleCatalogue.All(run.Spec), TestHooks.Default,
                CancellationToken.None).Measurement),
    ];

    internal sealed class InTurn : ILeaderRule
    {
        public int Leader(LeaderInput input) => (int)(input.View % (ulong)input.Weights.Count);
    }

    internal sealed class Twice : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) => input.LastViewFailed ? 3 : 2 * input.LastViewSeconds;
    }

    private sealed class Pid : IViewTimeRule
    {
        private double average;
        private double integral;

        public double ViewTime(ViewTimeInput input)
        {
            (double error, double target, CruiseControlConfig config) = input;
            double before = average;
            average += 1.0 / config.EwmaSamples * (error - average);
            integral = error + (1 - 1.0 / config.IntegratorSamples) * integral;
            return target - (average * config.Kp + integral * config.Ki + (average - before) * config.Kd);
        }
    }

    private sealed class Backoff : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) => input.FlowGoSeconds;
    }

    private sealed class Drawn : ILeaderRule
    {
        public int Leader(LeaderInput input) => input.Draw(0);
    }

    private sealed class Endless : IViewTimeRule
    {
        public double ViewTime(ViewTimeInput input) => double.MaxValue;
    }

    private sealed class AlwaysLast : ILeaderRule
    {
        public int Leader(LeaderInput input) => input.Weights.Count - 1;
    }

    private sealed class Throwing : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) => throw new InvalidOperationException("no idea");
    }

    private sealed class Unbuildable : IViewTimeRule
    {
        public Unbuildable() => throw new NotSupportedException("never");

        public double ViewTime(ViewTimeInput input) => 1;
    }

    private sealed class NotANumber : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) => double.NaN;
    }

    private sealed class Outside : ILeaderRule
    {
        public int Leader(LeaderInput input) => input.Weights.Count;
    }

    private sealed class Counting : ITimeoutRule
    {
        private static int calls;

        public double Timeout(TimeoutInput input) => Interlocked.Increment(ref calls);
    }

    private sealed class Stateful : ILeaderRule
    {
        private int calls;

        public int Leader(LeaderInput input) => calls++ < 20 ? input.Draw(0) : 0;
    }

    /// <summary>Answers differently once it is changed, but not from the start of a run.</summary>
    private sealed class Outer : ITimeoutRule, IViewTimeRule, ILeaderRule
    {
        public const ulong From = 30;

        private int blocks;

        public static bool IsChanged { get; set; }

        public double Timeout(TimeoutInput input) => IsChanged && input.LastViewFailed ? 3 : 2;

        public double ViewTime(ViewTimeInput input) => ++blocks > 10 && IsChanged ? 0.7 : 0.8;

        public int Leader(LeaderInput input) => IsChanged && input.View >= From ? 0 : 1;
    }
}
