using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>The test of check-node.sh for HEALTHY, with its constants, on each restarted node's own events.</summary>
/// <remarks>Operators start it with the node, and repeat it at once. So it passes as early as it can.</remarks>
internal sealed class LocalCheck(RunSpec spec) : IProbe
{
    private static readonly int Interval = Constant("INTERVAL"), Patience = Constant("PATIENCE");
    private static readonly int Oldest = Constant("OLDEST"), SyncBatch = Constant("SYNC_BATCH");

    private readonly Dictionary<BlockId, double> timestamps = [];
    private readonly Reading[] nodes = new Reading[spec.Nodes.Count];
    private readonly Dictionary<int, List<Reading>> looks = [];
    private double now;

    /// <summary>How many restarted nodes have passed.</summary>
    public int Reports { get; private set; }

    public bool Passed(int node)
    {
        if (!looks.TryGetValue(node, out List<Reading>? seen)) return true;
        if (seen is [.., var last] && now < last.At + Interval) return false;
        if (seen.Count > Patience / Interval) seen.Clear();
        seen.Add(nodes[node] with { At = now });
        if (!IsHealthy(spec.Nodes[node].Role, seen)) return false;
        Reports++;
        return looks.Remove(node);
    }

    public void On(in TraceEvent entry)
    {
        now = entry.At.TotalSeconds;
        ref Reading own = ref nodes[entry.Node.Index];
        switch (entry.Notice)
        {
            case Notice.Stopped:
                (looks[entry.Node.Index], own.Cluster) = ([], 0);
                break;
            case Notice.Built built:
                timestamps[built.Block.Id] = now;
                break;
            case Notice.Finalized { Block: { Payload: Payload.Main payload } block }:
                (own.Finalized, own.Sealed) = (block.Height, payload.LastSeal.Height);
                own.Timestamp = timestamps.GetValueOrDefault(block.Id);
                break;
            case Notice.OfCluster { Inner: Notice.Finalized final }:
                own.Cluster = (long)final.Block.Height.Value;
                break;
            case Notice.Executed executed:
                own.Executed = executed.Result.Height;
                break;
            case Notice.Approved:
                own.Approvals++;
                break;
        }
    }

    private static int Constant(string name) =>
        int.Parse(Regex.Match(NodeScripts.TextOf(NodeScripts.Check), $@"(?<={name}=)\d+").Value, null);

    private static bool IsHealthy(Role role, List<Reading> seen)
    {
        (Reading first, Reading last) = (seen[0], seen[^1]);
        if (last.Sealed <= first.Finalized || last.At - last.Timestamp >= Oldest + 1) return false;
        return role switch
        {
            Role.Execution => last.Executed >= last.Sealed,
            Role.Verification => last.Approvals > first.Approvals,
            Role.Collection => seen is [.., var a, var b, var c] && IsSteady(a, b) && IsSteady(b, c),
            _ => true,
        };
    }

    private static bool IsSteady(Reading before, Reading after) =>
        after.Cluster > before.Cluster && after.Cluster < before.Cluster + SyncBatch;

    private record struct Reading(
        double At, Height Finalized, Height Sealed, double Timestamp, Height Executed, long Cluster, int Approvals);
}
