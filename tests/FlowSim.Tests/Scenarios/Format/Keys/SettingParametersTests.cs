namespace FlowSim.Tests.Scenarios;

/// <summary>Parameters of images and of governance in scenario files.</summary>
public sealed class SettingParametersTests
{
    private const string Good = """
        format: 2
        scenarios:
          - name: first
            question: Why?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 4, execution: 2, verification: 4, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 } }
            epoch: { views: 600, target-view-time: 800ms }
            protocol:
              staking-views: 400
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
              governance:
                - { at: 1s, parameters: { view: 100, cruise-ctl-max-view-duration: 1s } }
                - { at: 9s, parameters: { view: 200, hotstuff-min-timeout: 3s } }
            upgrade:
              images:
                - { name: old, version: 0.42.0 }
                - { name: flags, version: 0.42.0, parameters: { hotstuff-min-timeout: 2s, constants: { KI: 0.06 } } }
              rollouts: [ { image: flags, of: { role: consensus }, from: 10s } ]
            seeds: 1
            duration: { time: 240s }
            sets: [ { name: one, hotstuff-timeout-adjustment-factor: 1.5 } ]
        """;

    [Test]
    public void They_are_laid_over_those_of_the_set()
    {
        RunSpec spec = Plan.Of(Written.Load(Good))[0].Spec;
        Assert.That(spec.ImageParameters[0], Is.EqualTo(spec.Parameters));
        Parameters flags = spec.ImageParameters[1];
        Assert.That((flags.Pacemaker.MinTimeout, flags.Pacemaker.AdjustmentFactor, flags.CruiseControl.Ki),
            Is.EqualTo((SimDuration.FromSeconds(2), 1.5, 0.06)));
        Assert.That(spec.AgreedParameters.Select(set => (set.Pacemaker.MinTimeout.TotalSeconds,
            set.CruiseControl.MaxViewDuration.TotalSeconds)), Is.EqualTo(new[] { (1.045, 1.0), (3, 1.0) }));
        Assert.That(spec.Protocol!.Governance.Select(act => ((ContractCall.Emit)act.Call).Event),
            Is.EqualTo(new[] { new ServiceEvent.SetParameters(0, new View(100)), new(1, new View(200)) }));
    }

    [TestCase("hotstuff-min-timeout: 2s", "hotstuff-min-timeout: 2m",
        "s.yaml:20:55: hotstuff-min-timeout must not exceed max-timeout")]
    [TestCase("cruise-ctl-max-view-duration: 1s", "cruise-ctl-enabled: false", "")]
    [TestCase("200, hotstuff-min-timeout: 3s", "200, cruise-ctl-min-view-duration: 1100ms",
        "s.yaml:16:33: cruise-ctl-min-view-duration must not exceed cruise-ctl-max-view-duration; here "
        + "cruise-ctl-min-view-duration is 1100ms and cruise-ctl-max-view-duration is 1000ms")]
    [TestCase("{ hotstuff-min-timeout: 2s, constants: { KI: 0.06 } }",
        "{ cruise-ctl-min-view-duration: 1100ms, cruise-ctl-max-view-duration: 1200ms }",
        "s.yaml:15:33: cruise-ctl-min-view-duration must not exceed cruise-ctl-max-view-duration; here ")]
    [TestCase("200, hotstuff-min-timeout: 3s", "200", "s.yaml:16:33: this sets no parameter")]
    [TestCase("view: 200", "view: 301", "s.yaml:16:11: the run is planned to last 300 views")]
    public void What_a_node_would_not_start_with_is_refused(string from, string to, string message)
    {
        using Written files = new Written().With("s.yaml", Good.Replace(from, to, StringComparison.Ordinal));
        Assert.That(files.Mistake(), Does.StartWith(message).And.Not.Empty);
    }

    [Test]
    public void Limits_without_room_are_noted_with_the_image_that_has_them()
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(Written.Load(
            Good.Replace("hotstuff-min-timeout: 2s", "hotstuff-min-timeout: 700ms", StringComparison.Ordinal))));
        Assert.That(plan.ToString(), Does.Contain("note: with image 'flags' views time out after"));
    }

    [Test]
    public void Parameters_of_an_image_that_no_consensus_node_gets_are_noted_as_idle()
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(Written.Load(Good.Replace("of: { role: consensus }", "of: { role: execution }",
            StringComparison.Ordinal).Replace("hotstuff-min-timeout: 2s", "hotstuff-min-timeout: 700ms",
            StringComparison.Ordinal))));
        Assert.That(plan.ToString(), Does.Contain("'upgrade.images[flags].parameters.hotstuff-min-timeout' ")
            .And.Not.Contain("with image 'flags'"));
    }
}
