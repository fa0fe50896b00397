using FlowSim.Assignment;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Compares the protocol's PRG with flow-go's output; each kind of draw uses a fresh stream.</summary>
internal sealed class GeneratorOutputs : IRecordings
{
    public string Name => "prg";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase =>
        {
            CompareStream(testCase, comparison);
            CompareNumbers(testCase, comparison);
            CompareOrders(testCase, comparison);
        });

    private static FlowPrg NewPrg(JsonElement testCase) =>
        new(testCase.Bytes("randomSource_hex"), testCase.Bytes("customizer_hex"), testCase.Bytes("diversifier_hex"));

    private static void CompareStream(JsonElement testCase, Comparison comparison)
    {
        byte[] key = FlowPrg.DeriveKey(testCase.Bytes("randomSource_hex"), testCase.Bytes("diversifier_hex"));
        comparison.ExpectEqual("chachaKey_hex", testCase.Text("chachaKey_hex"), Convert.ToHexStringLower(key));
        byte[] bytes = new byte[96];
        NewPrg(testCase).Read(bytes);
        comparison.ExpectEqual("read96_hex", testCase.Text("read96_hex"), Convert.ToHexStringLower(bytes));
    }

    private static void CompareNumbers(JsonElement testCase, Comparison comparison)
    {
        FlowPrg prg = NewPrg(testCase);
        JsonElement outputs = testCase.Get("uintN_outputs");
        int index = 0;
        foreach (JsonElement n in testCase.Get("uintN_inputs").EnumerateArray())
        {
            comparison.ExpectEqual(string.Create(CultureInfo.InvariantCulture, $"uintN_outputs[{index}]"),
                outputs[index].GetUInt64(), prg.UintN(n.GetUInt64()));
            index++;
        }
    }

    private static void CompareOrders(JsonElement testCase, Comparison comparison)
    {
        int n = testCase.Get("permN").GetInt32();
        int m = testCase.Get("subM").GetInt32();
        comparison.ExpectEqual("permutation", testCase.Get("permutation"), NewPrg(testCase).Permutation(n));
        comparison.ExpectEqual("subPermutation", testCase.Get("subPermutation"), NewPrg(testCase).SubPermutation(n, m));

        int[] shuffled = Identity(n);
        NewPrg(testCase).Shuffle<int>(shuffled);
        comparison.ExpectEqual("shuffleOfIdentity", testCase.Get("shuffleOfIdentity"), shuffled);

        int[] sampled = Identity(n);
        NewPrg(testCase).Samples<int>(sampled, m);
        comparison.ExpectEqual("samplesOfIdentity", testCase.Get("samplesOfIdentity"), sampled);
    }

    private static int[] Identity(int n) => [.. Enumerable.Range(0, n)];
}

/// <summary>Compares the assignment of chunks to verification nodes with flow-go's.</summary>
internal sealed class VerifierAssignments : IRecordings
{
    public string Name => "chunk-assignment";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, testCase =>
    {
        IReadOnlyList<int[]>? assigned = null;
        try
        {
            assigned = ChunkAssignment.Assign(testCase.Bytes("randomSource_hex"), testCase.Get("verifiers").GetInt32(),
                testCase.Get("chunks").GetInt32(), testCase.Get("alpha").GetInt32());
        }
        catch (ArgumentException)
        {
            // Compared with flow-go's error flag below.
        }

        comparison.ExpectEqual("error", testCase.Flag("error"), assigned is null);
        if (assigned is not null) comparison.ExpectEqual("assignment", testCase.Get("assignment"), assigned);
    });
}

/// <summary>Compares cluster assignment and transaction routing with flow-go's.</summary>
internal sealed class ClusterAssignments : IRecordings
{
    public string Name => "cluster-assignment";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, testCase =>
    {
        int clusters = testCase.Get("clusters").GetInt32();
        if (testCase.TryGetProperty("txId_hex", out _))
        {
            comparison.ExpectEqual("clusterIndex", testCase.Unsigned("clusterIndex"),
                (ulong)ClusterAssignment.Route(testCase.Bytes("txId_hex"), clusters));
            return;
        }

        int partners = testCase.Get("partnerCollectors").GetInt32();
        IReadOnlyList<int[]> assigned = ClusterAssignment.Assign(
            testCase.Bytes("randomSource_hex"), partners, testCase.Get("internalCollectors").GetInt32(), clusters);
        comparison.ExpectEqual("assignment", testCase.Get("assignment"), assigned);
        comparison.ExpectEqual("canConstructAllClusterQCs", testCase.Flag("canConstructAllClusterQCs"),
            ClusterAssignment.CanCertifyRoots(assigned, partners));
    });
}
