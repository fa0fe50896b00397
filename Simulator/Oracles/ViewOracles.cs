namespace FlowSim.Oracles;

/// <summary>
/// Checks that views advance while healthy nodes are a quorum. Without such a quorum, flow-go also stalls in one view,
/// rebroadcasting its timeouts.
/// </summary>
internal sealed class ViewsAdvance(CheckedNodes checkedNodes, Stabilization stabilization) : Oracle(
    "Once the network is stable, views advance by a QC or by a TC.", checkedNodes)
{
    private View highest = checkedNodes.Root.View;
    private SimTime highestEnteredAt;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.EnteredView), typeof(Notice.TimedOut)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        Judge(entry.At);
        if (entry.Notice is not Notice.EnteredView { View: var view } || view <= highest) return;
        highest = view;
        highestEnteredAt = entry.At;
    }

    public override void End(SimTime at) => Judge(at);

    private void Judge(SimTime at)
    {
        if (!stabilization.IsLivenessRequired) return;
        SimTime since = SimTime.Max(highestEnteredAt, stabilization.LivenessRequiredFrom);
        if (at > since + stabilization.LongestView)
            throw Violation(at, "no node", highest, "entered a higher view",
                FormattableString.Invariant($"a quorum has been healthy since {since.TotalSeconds:F9} s"));
    }
}

/// <summary>
/// Checks that a node builds each certificate once. A restart loses votes and timeout objects, so it may then build one
/// again.
/// </summary>
internal sealed class OncePerView : Oracle
{
    private const int PruneThreshold = 64;
    private const int QcKind = 0, PartialTcKind = 1, TcKind = 2, Kinds = 3;

    /// <summary>The views of the certificates built so far, by kind and node.</summary>
    private readonly HashSet<View>[][] assembled = new HashSet<View>[Kinds][];
    private View finalized;

    public OncePerView(CheckedNodes checkedNodes)
        : base(
    "Between restarts, a node builds at most one QC, one partial TC and one TC per view.", checkedNodes)
    {
        for (int kind = 0; kind < assembled.Length; kind++)
        {
            assembled[kind] = new HashSet<View>[checkedNodes.NodeCount];
            for (int node = 0; node < checkedNodes.NodeCount; node++) assembled[kind][node] = [];
        }
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.QcAssembled), typeof(Notice.PartialTcAssembled), typeof(Notice.TcAssembled),
        typeof(Notice.Started), typeof(Notice.Finalized),
    ];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.QcAssembled { Qc: var qc }:
                EnsureFirst(entry, QcKind, qc.View, "a QC");
                break;
            case Notice.PartialTcAssembled partial:
                EnsureFirst(entry, PartialTcKind, partial.View, "a partial TC");
                break;
            case Notice.TcAssembled { Tc: var tc }:
                EnsureFirst(entry, TcKind, tc.View, "a TC");
                break;
            case Notice.Started:
                foreach (HashSet<View>[] kind in assembled) kind[entry.Node.Index].Clear();
                break;
            case Notice.Finalized { Block: var block }:
                finalized = View.Max(finalized, block.View);
                break;
        }
    }

    private void EnsureFirst(in TraceEvent entry, int kind, View view, string what)
    {
        HashSet<View> views = assembled[kind][entry.Node.Index];
        if (!views.Add(view))
            throw Violation(entry, view, $"builds {what}", "it already built one for this view");
        if (views.Count > PruneThreshold) views.RemoveWhere(old => old < finalized);
    }
}

/// <summary>
/// Checks that a view has at most one certified block, as long as any two quorums share an honest member. A leader must
/// propose only once, even across restarts, and publish what it built. <c>OneContentPerBlock</c> checks that it leads
/// the view. Certificates are observed when assembled, built upon or reported.
/// </summary>
internal sealed class OneBlockPerView(CheckedNodes checkedNodes) : Oracle(
    "At most one block of a view is certified, and an honest leader proposes once in a view.", checkedNodes)
{
    private readonly ByView<BlockId> certified = new();
    private readonly ByView<(NodeId Leader, BlockId Block)> built = new();
    private readonly ByView<(NodeId Leader, BlockId Block)> published = new();
    private QuorumCertificate? lastQc;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Built), typeof(Notice.Published), typeof(Notice.Incorporated), typeof(Notice.QcAssembled),
        typeof(Notice.TimedOut), typeof(Notice.Finalized),
    ];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Incorporated { Block: var block }:
                JudgeQc(entry, block.Qc);
                break;
            case Notice.Built { Block: var block }:
                if (!built.TryAdd(block.View, (entry.Node, block.Id), out var before) && before.Leader == entry.Node)
                    throw Violation(entry, block.View, $"proposes {block.Id.Value:x16}",
                        $"it proposed {before.Block.Value:x16} in this view before");
                break;
            case Notice.Published { Block: var block }:
                JudgePublication(entry, block);
                break;
            case Notice.QcAssembled { Qc: var qc }:
                JudgeQc(entry, qc);
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                JudgeQc(entry, timeout.NewestQc);
                break;
            case Notice.Finalized { Block: var block }:
                certified.Prune(block.View);
                built.Prune(block.View);
                published.Prune(block.View);
                break;
        }
    }

    private void JudgePublication(in TraceEvent entry, Block block)
    {
        if (built.TryGet(block.View, out var builtBlock) && builtBlock.Leader == entry.Node
            && builtBlock.Block != block.Id)
            throw Violation(entry, block.View, $"publishes {block.Id.Value:x16}",
                $"it built {builtBlock.Block.Value:x16}");
        if (!published.TryAdd(block.View, (entry.Node, block.Id), out var before) && before.Leader == entry.Node)
            throw Violation(entry, block.View, "publishes a proposal", "it published one in this view before");
    }

    private void JudgeQc(in TraceEvent entry, QuorumCertificate qc)
    {
        if (ReferenceEquals(qc, lastQc) || !CheckedNodes.IsSafetyGuaranteed(qc.View)) return;
        lastQc = qc;
        if (!certified.TryAdd(qc.View, qc.BlockId, out BlockId other) && other != qc.BlockId)
            throw Violation(entry, qc.View, $"there is a QC for {qc.BlockId.Value:x16}",
                $"there is one for {other.Value:x16} too");
    }
}
