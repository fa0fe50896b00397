using FlowSim.HotStuff;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Replays block trees on <c>Forks</c>, block by block, comparing events, finality, known blocks and finality
/// proofs.</summary>
/// <remarks>
/// flow-go reports a finalized block twice, to storage and to listeners. The simulator's single event is compared with
/// both.
/// </remarks>
internal sealed class ForksTrees(string name) : IRecordings
{
    public string Name => name;

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.Case(file.Text("name"), () => ReplayTree(file, comparison));

    private static void ReplayTree(JsonElement file, Comparison comparison)
    {
        var tree = new RecordedTree(file);
        var forks = new Forks(tree.Root);
        List<ForksEvent> events = [];
        int number = 0;
        foreach (JsonElement operation in file.Get("ops").EnumerateArray())
        {
            comparison.SetStep(++number);
            events.Clear();
            comparison.ExpectEqual("error", operation.Text("error"), Apply(operation, tree, forks, events));
            comparison.ExpectEqual("events", operation.JoinedStrings("events"), tree.FormatEvents(events));
            comparison.ExpectEqual("finalizedView", operation.Unsigned("finalizedView"), forks.FinalizedView.Value);
            comparison.ExpectEqual("finalizedBlock", operation.Text("finalizedBlock"),
                tree.NameOf(forks.FinalizedBlock));
            comparison.ExpectEqual("knownBlocks", operation.JoinedStrings("knownBlocks"), tree.KnownBlockNames(forks));
            CompareProof(operation.Get("finalityProof"), forks.Proof, tree, comparison);
        }
    }

    private static string Apply(JsonElement operation, RecordedTree tree, Forks forks, List<ForksEvent> events)
    {
        Block block = tree.BlockNamed(operation.Text("block"));
        try
        {
            switch (operation.Text("op"))
            {
                case "addValidated":
                    forks.AddValidated(block, events);
                    break;
                case "addCertified":
                    forks.AddCertified(block, QuorumCertificate.Trusted(block.View, block.Id), events);
                    break;
                case var other:
                    throw new RecordingException($"unknown op {other}");
            }

            return "none";
        }
        catch (MissingBlockException)
        {
            return "missingBlock";
        }
        catch (ByzantineThresholdExceededException)
        {
            return "byzantineThresholdExceeded";
        }
        catch (ArgumentException)
        {
            return "invalidBlock";
        }
        catch (InvalidOperationException)
        {
            return "other";
        }
    }

    private static void CompareProof(
        JsonElement expected, FinalityProof? actual, RecordedTree tree, Comparison comparison)
    {
        comparison.ExpectEqual("finalityProof", !expected.IsNull(), actual is not null);
        if (expected.IsNull() || actual is null) return;
        comparison.ExpectEqual("finalityProof.block", expected.Text("block"), tree.NameOf(actual.Block));
        comparison.ExpectEqual("finalityProof.certifiedChild",
            expected.Text("certifiedChild"), tree.NameOf(actual.CertifiedChild));
        comparison.ExpectEqual("finalityProof.certifyingQcView",
            expected.Unsigned("certifyingQcView"), actual.CertifyingQc.View.Value);
    }
}

/// <summary>A recorded block tree: blocks by the names the recording gives them.</summary>
internal sealed class RecordedTree
{
    private readonly List<string> names = [];
    private readonly List<Block> blocks = [];

    public RecordedTree(JsonElement file)
    {
        names.Add(file.Get("root").Text("id"));
        foreach (JsonElement block in file.Get("blocks").EnumerateArray()) names.Add(block.Text("id"));
        Root = Add(file.Get("root"));
        foreach (JsonElement block in file.Get("blocks").EnumerateArray()) Add(block);
    }

    public Block Root { get; }

    public Block BlockNamed(string name) => blocks[names.IndexOf(name)];

    public string NameOf(Block block) => names[(int)block.Id.Value];

    /// <summary>The names of the blocks that the tree under test knows, sorted.</summary>
    public string KnownBlockNames(Forks forks) =>
        string.Join(' ',
            blocks.Where(block => forks.Find(block.Id) is not null).Select(NameOf).Order(StringComparer.Ordinal));

    /// <summary>Events in the recording's notation.</summary>
    public string FormatEvents(List<ForksEvent> events) =>
        string.Join(' ', events.Select(change => change.Change switch
        {
            ForksChange.Incorporated => $"incorporated:{NameOf(change.Block)}",
            ForksChange.Finalized => $"makeFinal:{NameOf(change.Block)} finalized:{NameOf(change.Block)}",
            ForksChange.DoubleProposal => $"doubleProposal:{NameOf(change.Block)},{NameOf(change.Earlier!)}",
            _ => "unknown",
        }));

    private Block Add(JsonElement json)
    {
        var qc = QuorumCertificate.Trusted(json.View("qcView"), IdOf(json.Text("qcBlock")));
        var block = new Block(IdOf(json.Text("id")), json.View("view"), Height: default, qc, Proposer: default);
        blocks.Add(block);
        return block;
    }

    /// <summary>A block's id: its index among the recorded names. The root's parent is not among them.</summary>
    private BlockId IdOf(string name) => new(unchecked((ulong)names.IndexOf(name)));
}

/// <summary>Compares leader selection with flow-go's recorded leaders.</summary>
internal sealed class LeaderSequences : IRecordings
{
    public string Name => "leader-selection";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase => ReplayCase(testCase, comparison));

    private static void ReplayCase(JsonElement testCase, Comparison comparison)
    {
        byte[] source = testCase.Bytes("randomSource_hex");
        comparison.ExpectEqual("chachaKey_hex",
            testCase.Text("chachaKey_hex"), Convert.ToHexStringLower(FlowPrg.DeriveKey(source, default)));

        KnownEpochs? epochs = CreateIfValid(testCase, source);
        comparison.ExpectEqual("error", testCase.Flag("error"), epochs is null);
        if (epochs is null || testCase.Flag("error")) return;

        View first = testCase.View("firstView");
        int count = testCase.Get("count").GetInt32();
        List<int> leaders = [];
        for (int i = 0; i < count; i++) leaders.Add(epochs.Leader(new View(first.Value + (ulong)i))!.Value.Index);
        comparison.ExpectEqual("leaderIndexes", testCase.Get("leaderIndexes"), leaders);
        foreach (JsonElement view in testCase.Get("viewsOutOfRange").EnumerateArray())
            comparison
                .ExpectEqual("viewsOutOfRange", expected: true, epochs.Leader(new View(view.GetUInt64())) is null);
    }

    /// <summary>An epoch whose members are numbered in the recorded weights' order; null if invalid.</summary>
    private static KnownEpochs? CreateIfValid(JsonElement testCase, byte[] source)
    {
        View first = testCase.View("firstView");
        List<CommitteeMember> members = [.. testCase.Get("weights").EnumerateArray()
            .Select((weight, node) => new CommitteeMember(new NodeId(node), weight.GetUInt64(), HasBeaconKey: false))];
        var final = new View(first.Value + testCase.Unsigned("count") - 1);
        if (final < first) return null;
        try
        {
            var committee = Committee.Of(members, members.Count);
            var leaders = new LeaderSelection(source, testCase.Bytes("customizer_hex"), committee.Weights, first);
            var timing = new EpochTiming(first, final, TargetDurationSeconds: 0, TargetEndTimeSeconds: 0);
            return new KnownEpochs([new CommittedEpoch(timing, committee, leaders)]);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}

/// <summary>Compares the QC and timeout weight thresholds with flow-go's.</summary>
internal sealed class QuorumThresholds : IRecordings
{
    public string Name => "quorum-thresholds";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase =>
        {
            ulong weight = testCase.Unsigned("totalWeight");
            comparison.ExpectEqual("weightThresholdToBuildQC",
                testCase.Unsigned("weightThresholdToBuildQC"), Quorum.ToCertify(weight));
            comparison.ExpectEqual("weightThresholdToTimeout",
                testCase.Unsigned("weightThresholdToTimeout"), Quorum.ToTimeout(weight));
        });
}
