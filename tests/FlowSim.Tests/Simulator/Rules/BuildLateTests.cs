using FlowSim.Tests.Oracles;

namespace FlowSim.Tests.Rules;

/// <summary>A leader that builds its block shortly before the publication time.</summary>
public sealed class BuildLateTests
{
    /// <summary>Without delays, flow-go holds a block for a whole view of 800 ms. A transaction waits half a view for
    /// the next block, then while that is held, and then two views.</summary>
    [Test]
    public void It_saves_the_time_for_which_the_block_was_held([Values] bool hasController, [Values(25, 300)] int lead)
    {
        RunSpec spec = Steady(hasController);
        (Measurement before, Measurement after) = (spec.Measure(), Late(spec, lead).Measure());

        Assert.That(before["wait-to-finality-p50"], Is.EqualTo(0.4 + 0.8 + 1.6).Within(0.005));
        Assert.That(after["wait-to-finality-p50"], Is.EqualTo(0.4 + lead / 1e3 + 1.6).Within(0.005));
        Assert.That(Publications(Late(spec, lead)), Is.EqualTo(Publications(spec)));
    }

    [TestCase(100, 0.8)]
    [TestCase(25, 0.835)]
    public void Building_for_60_ms_delays_the_block_beyond_its_lead_and_is_all_the_runtime(int lead, double viewTime)
    {
        RunSpec spec = Late(Steady(hasController: false) with
        {
            Processing = Some.FreeProcessing with { BuildProposal = Quantiles.Constant(60_000_000) },
        }, lead);
        SimTime[] times = Publications(spec);

        Assert.That(times.Zip(times[1..], (time, next) => (next - time).TotalSeconds), Is.All.EqualTo(viewTime));
        // The last leader enters its view early, which shortens the mean view time by one part in 1,400.
        Assert.That(spec.Measure()["protocol-runtime"], Is.EqualTo(0.06).Within(0.001));
    }

    [Test]
    public void A_lead_longer_than_a_view_gives_flow_gos_run() => Assert.That(
        Simulation.Run(Late(Some.World(), 2_000), []).Digest, Is.EqualTo(Simulation.Run(Some.World(), []).Digest));

    [Test]
    public void A_leader_that_times_out_while_it_waits_still_proposes()
    {
        RunSpec spec = Steady(hasController: false, timeout: 700);
        Assert.That(Publications(Late(spec, 25)), Is.EqualTo(Publications(spec)).And.Not.Empty);
    }

    [Test]
    public void PublicationTimes_is_broken_by_a_leader_that_waits_too_long() => Assert.That(
        Watched.Break<PublicationTimes>(Late(Some.World(views: 40), 50), Plant.Everywhere((_, effect, into) => into.Add(
            effect.Payload is TimerKind.Build ? effect with { At = effect.At + new SimDuration(1) } : effect))),
        Does.Contain("defers building"));

    private static RunSpec Late(RunSpec spec, int lead) =>
        spec.Under(new ConsensusRules { BuildLead = SimDuration.FromMilliseconds(lead) });

    private static SimTime[] Publications(RunSpec spec) =>
        [.. spec.Trace().Where(entry => entry.Notice is Notice.Published).Select(entry => entry.At)];

    private static RunSpec Steady(bool hasController, int timeout = 5_000)
    {
        SimDuration view = SimDuration.FromMilliseconds(800);
        return Some.World(views: 200) with
        {
            Network = Some.Network(SimDuration.Zero),
            Parameters = new Parameters(
                PacemakerConfig.ConsensusDefault with { MinTimeout = SimDuration.FromMilliseconds(timeout) },
                CruiseControlConfig.Default with
                {
                    Enabled = hasController,
                    FallbackProposalDelay = view,
                    MinViewDuration = view,
                    MaxViewDuration = view,
                }),
        };
    }
}
