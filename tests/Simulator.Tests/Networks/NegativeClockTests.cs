using FlowSim.Tests.Golden;

namespace FlowSim.Tests.Networks;

/// <summary>A clock that is far behind shows times before the start of the run.</summary>
public sealed class NegativeClockTests
{
    [Test]
    public void Transactions_are_sealed_although_one_node_has_a_negative_time([Values] Role role)
    {
        RunSpec spec = PipelineWorlds.FiveRolesInBursts();
        int node = Enumerable.Range(0, spec.Nodes.Count).First(number => spec.Nodes[number].Role == role);
        spec = spec with
        {
            NodeFaults =
            [
                new NodeFault.Skew(new Window(SimTime.Zero, SimTime.Never), new NodeSet(spec.Nodes.Count, [node]),
                    SimDuration.FromSeconds(-3_600)),
            ],
            Pipeline = spec.Pipeline! with
            {
                Access = spec.Pipeline.Access with { FetchInterval = SimDuration.FromSeconds(1) },
            },
        };
        int seals = 0;

        Simulation.Run(spec, [new Listener(entry =>
            seals += entry.Notice is Notice.StatusChanged { Status: TransactionStatus.Sealed } ? 1 : 0)]);

        Assert.That(seals, Is.Positive);
    }
}
