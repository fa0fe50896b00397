using System.Buffers.Binary;
using FlowSim.Assignment;

namespace FlowSim.Pipeline;

/// <summary>Who is who: the nodes of each role, in the order of the population, and the keys of their names.</summary>
/// <remarks>
/// Of worlds with a protocol state this is everybody who is member at any time: who may act is as of a block. Twins
/// stand for their original.
/// </remarks>
public sealed class Roster
{
    private const int Roles = 6;

    private readonly NodeId[][] byRole = new NodeId[Roles][];
    private readonly ulong[] keys;
    private readonly Role[] roles;

    public Roster(IReadOnlyList<NodeSpec> nodes, ulong[] keys)
    {
        this.keys = keys;
        roles = new Role[nodes.Count];
        for (int role = 0; role < Roles; role++)
        {
            var members = new List<NodeId>();
            for (int i = 0; i < nodes.Count; i++)
            {
                roles[i] = nodes[i].Role;
                if ((int)nodes[i].Role == role && nodes[i] is { Weight: > 0, TwinOf: null }) members.Add(new NodeId(i));
            }

            byRole[role] = [.. members];
        }
    }

    /// <summary>The nodes of a role with weight.</summary>
    public IReadOnlyList<NodeId> Of(Role role) => byRole[(int)role];

    /// <summary>The nodes of a role that may act as of a protocol state; all of the role in worlds without one.
    /// </summary>
    public IReadOnlyList<NodeId> Of(Role role, CommittedState? state) => state?.Active(role) ?? Of(role);

    /// <summary>Whether a node of a role may act as of a protocol state; always in worlds without one.</summary>
    public static bool May(NodeId node, Role role, CommittedState? state) => state?.IsActive(node, role) != false;

    /// <summary>A node's role.</summary>
    public Role RoleOf(NodeId node) => roles[node.Index];

    /// <summary>The key of a node's name, which names it in draws.</summary>
    public ulong KeyOf(NodeId node) => keys[node.Index];
}

/// <summary>The chunk assignments of a run, each computed once for all who ask.</summary>
/// <remarks>
/// A pure function of the block that incorporates a result: its randomness comes with the certificate for it
/// (module/chunks/chunk_assigner.go), and stands here for a hash of its identity. Old ones are forgotten and computed
/// anew when somebody asks. Eligible is who verifies as of the executed block.
/// </remarks>
public sealed class ChunkAssignments(Roster roster, int perChunk)
{
    private const int Kept = 1 << 12;

    private readonly Queue<ulong> order = new();
    private IdMap<NodeId[][]> known = new();

    /// <summary>Whether there are as many verifiers as a chunk needs. If not, a node that must know who checks a result
    /// cannot go on.</summary>
    public bool ArePossible(ExecutionResult result) =>
        roster.Of(Role.Verification, result.State).Items().Length >= perChunk;

    /// <summary>The verifiers of each chunk of a result that a block incorporates; they are possible.</summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Of(BlockId incorporatedIn, ExecutionResult result) =>
        Verifiers(incorporatedIn, result);

    /// <summary>The same as arrays, which are shared.</summary>
    internal NodeId[][] Verifiers(BlockId incorporatedIn, ExecutionResult result)
    {
        ulong key = Mix64.Then(incorporatedIn.Value, result.Id.Value);
        if (known.Find(key) is { } found) return found;
        NodeId[][] assignment = known.At(key) = Compute(incorporatedIn, result);
        order.Enqueue(key);
        if (order.Count > Kept) known.Remove(order.Dequeue());
        return assignment;
    }

    private NodeId[][] Compute(BlockId incorporatedIn, ExecutionResult result)
    {
        IReadOnlyList<NodeId> verifiers = roster.Of(Role.Verification, result.State);
        IReadOnlyList<int[]> places = ChunkAssignment.Of(
            Randomness(incorporatedIn), verifiers.Count, result.Chunks.Count, perChunk);
        var assignment = new NodeId[places.Count][];
        for (int i = 0; i < assignment.Length; i++)
            assignment[i] = System.Array.ConvertAll(places[i], place => verifiers[place]);
        return assignment;
    }

    private static byte[] Randomness(BlockId block)
    {
        byte[] source = new byte[32];
        for (int word = 0; word < 4; word++)
            BinaryPrimitives.WriteUInt64LittleEndian(
                System.MemoryExtensions.AsSpan(source, 8 * word), Mix64.Then(block.Value, (ulong)word));
        return source;
    }
}
