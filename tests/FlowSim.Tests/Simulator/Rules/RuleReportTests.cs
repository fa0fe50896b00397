using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>A report on rules shows what they changed, and how often the limits overruled them.</summary>
public sealed class RuleReportTests
{
    private const string Outage = """
        format: 2
        scenarios:
          - name: anti-windup
            question: Does a clamped integrator recover sooner after a one-minute outage?
            profile: mainnet-2026
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 400, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, share: 40% }, during: 20s..80s } ]
            seeds: 1..2
            duration: { epochs: 1 }
            decides: [recovery-time, controller-error-min]
            sets:
              - name: shipped
              - { name: anti-windup, rules: { controller: anti-windup } }
        """;

    [Test]
    [Long]
    public void A_negative_view_time_is_clamped_and_counted_also_in_shards() => RuleRegistry.During(
        rules => rules.Controller<AntiWindup>("anti-windup"), () =>
        {
            ControllerObservation[] calls = [.. Plan.Of(Written.Load(Outage)).Skip(2)
                .SelectMany(run => run.Spec.Trace()).Select(entry => entry.Notice).OfType<Notice.ControllerUpdated>()
                .Select(update => update.Observation)];
            Assert.That(calls.Where(call => call.Unconstrained < SimDuration.Zero).Select(call => call.Target)
                .Distinct(), Is.EqualTo([CruiseControlConfig.Default.MinViewDuration]));
            string said = "controller rule of anti-windup was clamped to the minimum view duration in "
                + $"{Notation.Rate.Text(calls.Average(call => call.Unconstrained < call.Target ? 1 : 0))}";
            using Tiny whole = new(Outage), sharded = new(Outage);
            sharded.Run("--shard", "1/1");
            foreach ((int code, string output, string error) in new[] { whole.Run(), whole.Run(), sharded.Run() })
            {
                Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
                Assert.That(output, Does.Contain(said));
            }

            return 0;
        });

    [TestCase("500ms", null)]
    [TestCase("2s", "minimum")]
    [TestCase("1200ms", "maximum")]
    public void A_timeout_counts_as_clamped_only_beyond_a_limit(string least, string? end)
    {
        ResultFinding? finding = RuleRegistry.During(rules => rules.Timeouts<AtLimits>("mine"), () => Simulate.Yaml(
            SomeRules.Scenario($"parameters: {{ hotstuff-min-timeout: {least}, rules: {{ timeouts: mine }}, "
                + "cruise-ctl-enabled: false, constants: { max-timeout: 3s } }")))
            .Scenarios[0].Findings.SingleOrDefault(resultFinding => resultFinding.Code is "rule-clamped");
        Assert.That(finding?.Message, end is null ? Is.Null : Does.Contain($"to the {end} timeout in 100%"));
    }

    [Test]
    public void Three_sets_without_a_primary_metric_show_what_differs()
    {
        ScenarioResult result = Simulate.Yaml(SomeRules.Scenario("sets: [ { name: a }, { name: b, rules: "
            + "{ broadcast-qc: true } }, { name: c, rules: { leaders: reputation } } ]")).Scenarios[0];
        Assert.That(result.Whole().RowOf("lost-views").Cells[2].Value, Is.Not.Null);
    }

    private sealed class AntiWindup : IViewTimeRule
    {
        private double integral;

        public double ViewTime(ViewTimeInput input)
        {
            integral = Math.Clamp(integral + 0.02 * input.ErrorSeconds, -0.2, 0.2);
            return input.TargetSeconds - input.Config.Kp * 0.1 * input.ErrorSeconds - integral;
        }
    }

    private sealed class AtLimits : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) =>
            input.Config.MinTimeout.TotalSeconds switch { 0.5 => 0.5, 2 => double.MinValue, _ => 4 };
    }
}
