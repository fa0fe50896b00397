using CsCheck;
using FlowSim.Tests.Networks;

namespace FlowSim.Tests.Oracles;

/// <summary>No oracle speaks in a correct run, whatever the weather.</summary>
public sealed class SilenceTests
{
    private static IEnumerable<string> Names => CorrectRuns.Names;

    [TestCaseSource(nameof(Names))]
    public void Every_oracle_is_silent_in(string run) =>
        Assert.That(() => Watched.Silently(CorrectRuns.Spec(run)), Throws.Nothing);

    [Test]
    public void Watching_does_not_change_the_digest()
    {
        RunSpec spec = Some.World(views: 60);
        Assert.That(Watched.Silently(spec).Digest, Is.EqualTo(Simulation.Run(spec, []).Digest));
    }

    [Test]
    public void Any_small_world_passes() =>
        SmallWorld.Any.Sample(world => { Watched.Silently(world.Spec); }, iter: 100);
}
