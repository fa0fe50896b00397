using FlowSim.Assignment;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Compares the protocol's PRG with flow-go's output; each kind of draw uses a fresh stream.</summary>
internal sealed class GeneratorOutputs : IRecordings
{
    public string Name => "prg";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, c =>
        {
            CompareStream(c, comparison);
            CompareNumbers(c, comparison);
            CompareOrders(c, comparison);
        });

    private static FlowPrg Fresh(JsonElement c) =>
        new(c.Bytes("randomSource_hex"), c.Bytes("customizer_hex"), c.Bytes("diversifier_hex"));

    private static void CompareStream(JsonElement c, Comparison comparison)
    {
        byte[] key = FlowPrg.Key(c.Bytes("randomSource_hex"), c.Bytes("diversifier_hex"));
        comparison.Same("chachaKey_hex", c.Text("chachaKey_hex"), Convert.ToHexStringLower(key));
        byte[] bytes = new byte[96];
        Fresh(c).Read(bytes);
        comparison.Same("read96_hex", c.Text("read96_hex"), Convert.ToHexStringLower(bytes));
    }

    private static void CompareNumbers(JsonElement c, Comparison comparison)
    {
        FlowPrg prg = Fresh(c);
        JsonElement outputs = c.Get("uintN_outputs");
        int index = 0;
        foreach (JsonElement n in c.Get("uintN_inputs").EnumerateArray())
        {
            comparison.Same(string.Create(CultureInfo.InvariantCulture, $"uintN_outputs[{index}]"),
                outputs[index].GetUInt64(), prg.UintN(n.GetUInt64()));
            index++;
        }
    }

    private static void CompareOrders(JsonElement c, Comparison comparison)
    {
        int n = c.Get("permN").GetInt32();
        int m = c.Get("subM").GetInt32();
        comparison.Same("permutation", c.Get("permutation"), Fresh(c).Permutation(n));
        comparison.Same("subPermutation", c.Get("subPermutation"), Fresh(c).SubPermutation(n, m));

        int[] shuffled = Identity(n);
        Fresh(c).Shuffle<int>(shuffled);
        comparison.Same("shuffleOfIdentity", c.Get("shuffleOfIdentity"), shuffled);

        int[] sampled = Identity(n);
        Fresh(c).Samples<int>(sampled, m);
        comparison.Same("samplesOfIdentity", c.Get("samplesOfIdentity"), sampled);
    }

    private static int[] Identity(int n) => [.. Enumerable.Range(0, n)];
}

/// <summary>Compares the assignment of chunks to verification nodes with flow-go's.</summary>
internal sealed class VerifierAssignments : IRecordings
{
    public string Name => "chunk-assignment";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, c =>
    {
        IReadOnlyList<int[]>? assigned = null;
        try
        {
            assigned = ChunkAssignment.Assign(c.Bytes("randomSource_hex"), c.Get("verifiers").GetInt32(),
                c.Get("chunks").GetInt32(), c.Get("alpha").GetInt32());
        }
        catch (ArgumentException)
        {
            // Compared with flow-go's error flag below.
        }

        comparison.Same("error", c.Flag("error"), assigned is null);
        if (assigned is not null) comparison.Same("assignment", c.Get("assignment"), assigned);
    });
}

/// <summary>Compares cluster assignment and transaction routing with flow-go's.</summary>
internal sealed class ClusterAssignments : IRecordings
{
    public string Name => "cluster-assignment";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, c =>
    {
        int clusters = c.Get("clusters").GetInt32();
        if (c.TryGetProperty("txId_hex", out _))
        {
            comparison.Same("clusterIndex", c.Unsigned("clusterIndex"),
                (ulong)ClusterAssignment.Route(c.Bytes("txId_hex"), clusters));
            return;
        }

        int partners = c.Get("partnerCollectors").GetInt32();
        IReadOnlyList<int[]> assigned = ClusterAssignment.Assign(
            c.Bytes("randomSource_hex"), partners, c.Get("internalCollectors").GetInt32(), clusters);
        comparison.Same("assignment", c.Get("assignment"), assigned);
        comparison.Same("canConstructAllClusterQCs", c.Flag("canConstructAllClusterQCs"),
            ClusterAssignment.CanCertifyRoots(assigned, partners));
    });
}
