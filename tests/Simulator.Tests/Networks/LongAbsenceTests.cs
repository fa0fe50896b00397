using FlowSim.Tests.Sync;

namespace FlowSim.Tests.Networks;

/// <summary>A node that was away for long does its work again: what it asks for is still there.</summary>
[Long]
public sealed class LongAbsenceTests
{
    private const int Executor = 11;
    private const int Access = 19;

    private static readonly SimTime Back = SimTime.FromSeconds(1_260);

    /// <summary>An execution and an access node are away for 1,500 blocks.</summary>
    private static readonly RunSpec Spec = FiveRoles.Spec with
    {
        Epochs = Some.Epochs(2_000, 800),
        Stop = new StopCondition(new View(2_100), SimTime.FromSeconds(1_400)),
        Processing = Some.FreeProcessing with { LoadState = Quantiles.Constant(10 * SimDuration.NanosecondsPerSecond) },
        Pipeline = FiveRoles.Spec.Pipeline! with { Workload = new Workload { CallsPerThousandSeconds = 200 } },
        NodeFaults =
        [
            Rejoin.Down(FiveRoles.Spec, Executor, SimTime.FromSeconds(60), Back),
            Rejoin.Down(FiveRoles.Spec, Access, SimTime.FromSeconds(60), Back),
        ],
    };

    [Test]
    public void Execution_and_access_nodes_get_all_collections_that_they_missed()
    {
        HashSet<CollectionId> ordered = [];
        HashSet<CollectionId> fetched = [];
        ulong executed = 0;
        ulong head = 0;
        var watch = new Listener(entry =>
        {
            if (entry.Notice is Notice.Executed { Result.Height.Value: var height } && entry.Node.Index == Executor)
                executed = height;
            if (entry.Notice is not Notice.Finalized { Block: { Payload: Payload.Main main } block }) return;
            head = Math.Max(head, block.Height.Value);
            if (entry.Node.Index == Access && entry.At > Back && entry.At < SimTime.FromSeconds(1_390))
                ordered.UnionWith(main.Guarantees.Select(guarantee => guarantee.CollectionId));
        });
        Simulation.Run(Spec, [.. OracleCatalogue.All(Spec), watch], TestHooks.Default with
        {
            Schedule = (in Delivery delivery) =>
            {
                if (delivery is { To: Access, Message: Message.Pipeline.CollectionResponse response })
                    fetched.UnionWith(response.Collections.Select(collection => collection.Id));
                return delivery.Arrival;
            },
        });
        Assert.That(head, Is.GreaterThan(1_700));
        Assert.That(executed, Is.GreaterThan(head - 10));
        Assert.That(ordered, Has.Count.GreaterThan(100));
        Assert.That(ordered, Is.SubsetOf(fetched));
    }
}
