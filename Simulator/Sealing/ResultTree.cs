namespace FlowSim.Sealing;

/// <summary>The results of blocks from the last final seal upwards (module/mempool/consensus/execution_tree.go).
/// </summary>
internal sealed class ResultTree
{
    private readonly List<List<KnownResult>> byHeight = [];
    private IdMap<KnownResult> known = new();
    private ulong lowest;

    /// <param name="lastSealed">The last final seal.</param>
    public ResultTree(Seal lastSealed)
    {
        lowest = lastSealed.Height.Value;
        Add(lastSealed.Result);
    }

    public KnownResult? Find(ResultId id) => known.Find(id.Value);

    /// <summary>The results of a height's blocks in the order in which they became known.</summary>
    public IReadOnlyList<KnownResult> At(Height height) =>
        height.Value >= lowest && height.Value - lowest < (ulong)byHeight.Count
            ? byHeight[(int)(height.Value - lowest)]
            : [];

    /// <summary>Adds a result of a height that is not pruned.</summary>
    public KnownResult Add(ExecutionResult result)
    {
        var added = new KnownResult(result);
        known.At(result.Id.Value) = added;
        int place = (int)(result.Height.Value - lowest);
        while (byHeight.Count <= place) byHeight.Add(new(1));
        byHeight[place].Add(added);
        Find(result.PreviousId)?.Children.Add(added);
        return added;
    }

    /// <summary>Forgets results below a sealed height.</summary>
    /// <returns>How many seals were waiting for the results forgotten.</returns>
    public int Prune(Height lastSealed)
    {
        int seals = 0;
        int count = (int)ulong.Min(lastSealed.Value - lowest, (ulong)byHeight.Count);
        for (int i = 0; i < count; i++)
        {
            foreach (KnownResult old in byHeight[i].Items())
            {
                known.Remove(old.Result.Id.Value);
                foreach (IncorporatedResult incorporated in old.Incorporations.Items())
                    if (incorporated.IsSealable) seals++;
            }
        }

        byHeight.RemoveRange(0, count);
        lowest = lastSealed.Value;
        return seals;
    }
}

/// <summary>A result that a node knows: who signed it, who approved it, which blocks incorporate it.</summary>
internal sealed class KnownResult(ExecutionResult result)
{
    private readonly int chunks = result.Chunks.Items().Length;

    /// <summary>The blocks that have receipts for it.</summary>
    private readonly List<TreeBlock> includedIn = new(2);

    private NodeBits signers;

    /// <summary>Chunk and approver of each approval, in one number.</summary>
    private List<long>? approvals;

    public ExecutionResult Result => result;

    public Height Height => result.Height;

    /// <summary>The seal that the result would get.</summary>
    public Seal Seal => field ??= new(result.BlockId, result.Height, result);

    /// <summary>One receipt per execution node, in the order in which they became known.</summary>
    public List<ExecutionReceipt> Receipts { get; } = new(8);

    /// <summary>Results that build on this one.</summary>
    public List<KnownResult> Children { get; } = new(1);

    /// <summary>Where it is incorporated, once per fork at most.</summary>
    public List<IncorporatedResult> Incorporations { get; } = new(1);

    /// <summary>Whether a seal for it was ever possible.</summary>
    public bool IsCandidate { get; set; }

    public bool IsSignedBy(NodeId executor) => signers.Contains(executor);

    public void AddReceipt(ExecutionReceipt receipt)
    {
        if (signers.Add(receipt.Executor)) Receipts.Add(receipt);
    }

    /// <summary>A block has receipts for it; false if that is known.</summary>
    public bool Include(TreeBlock block)
    {
        if (includedIn.Count > 0 && includedIn[^1] == block) return false;
        includedIn.Add(block);
        return true;
    }

    /// <summary>Whether an approval says nothing new.</summary>
    public bool IsApprovedBy(int chunk, NodeId approver) =>
        (uint)chunk >= (uint)chunks || approvals.Items().Contains(KeyOf(chunk, approver));

    public void AddApproval(int chunk, NodeId approver) => (approvals ??= new(3 * chunks)).Add(KeyOf(chunk, approver));

    /// <summary>Tells an incorporation of all approvals so far.</summary>
    public void CountApprovals(IncorporatedResult incorporation)
    {
        foreach (long key in approvals.Items())
            incorporation.Count((int)(key >> 32), new NodeId((int)(key & int.MaxValue)));
    }

    /// <summary>Whether a receipt for it is in a block up to a tip.</summary>
    public bool IsIncludedOn(TreeBlock tip, ExecutionReceipt receipt)
    {
        foreach (TreeBlock block in includedIn.Items())
        {
            if (BlockTree.IsOnFork(block, tip) && block.Includes(receipt)) return true;
        }

        return false;
    }

    /// <summary>Its incorporation in a block up to a tip; null if there is none.</summary>
    public IncorporatedResult? On(TreeBlock tip)
    {
        foreach (IncorporatedResult incorporation in Incorporations.Items())
        {
            if (BlockTree.IsOnFork(incorporation.Block, tip)) return incorporation;
        }

        return null;
    }

    private static long KeyOf(int chunk, NodeId approver) => ((long)chunk << 32) + approver.Index;
}

/// <summary>A result in the block that incorporates it, and the approvals of those whom that block assigns.</summary>
/// <remarks>flow-go engine/consensus/approvals: approval_collector.go, chunk_collector.go.</remarks>
/// <param name="of">The result.</param>
/// <param name="block">The first block of a fork with a receipt for it.</param>
/// <param name="required">Approvals that each chunk needs.</param>
internal sealed class IncorporatedResult(KnownResult of, TreeBlock block, int required)
{
    private NodeId[][]? assigned;
    private int[] counts = [];
    private int lacking;

    public KnownResult Of => of;

    public TreeBlock Block => block;

    /// <summary>Whether its verifiers are known: a certificate for the block gives the randomness.</summary>
    public bool IsAssigned => assigned is not null;

    /// <summary>Whether every chunk has the approvals it needs.</summary>
    public bool IsApproved => IsAssigned && lacking == 0;

    /// <summary>Whether it is so old that it may be sealed without.</summary>
    public bool IsEmergency { get; set; }

    public bool IsSealable => IsApproved || IsEmergency;

    /// <summary>Takes the assignment and counts what has come before.</summary>
    public void Assign(NodeId[][] verifiers)
    {
        assigned = verifiers;
        counts = new int[verifiers.Length];
        lacking = required > 0 ? verifiers.Length : 0;
        of.CountApprovals(this);
    }

    /// <summary>Counts an approval that is new.</summary>
    public void Count(int chunk, NodeId approver)
    {
        if (assigned is null || !IsAssignedTo(chunk, approver)) return;
        if (++counts[chunk] == required) lacking--;
    }

    /// <summary>Whether a chunk has too few approvals.</summary>
    public bool Lacks(int chunk) => counts[chunk] < required;

    /// <summary>Who checks a chunk.</summary>
    public IReadOnlyList<NodeId> VerifiersOf(int chunk) => assigned![chunk];

    private bool IsAssignedTo(int chunk, NodeId approver)
    {
        foreach (NodeId verifier in assigned![chunk])
        {
            if (verifier == approver) return true;
        }

        return false;
    }
}

/// <summary>Two seals for one block that contradict each other, both with what an honest seal needs.</summary>
public sealed record ExecutionForkEvidence(Seal Seal, Seal Other);

/// <summary>Looks for execution forks among the seals that could be made.</summary>
/// <remarks>
/// flow-go module/mempool/consensus/exec_fork_suppressor.go. Seals contradict each other when their results start or
/// end in different states. It looks only when somebody asks for a seal.
/// </remarks>
internal sealed class ForkSuppressor(SealingSpec spec, ResultTree results)
{
    private readonly List<(KnownResult One, KnownResult Other)> contested = [];

    /// <summary>The same by height: in a long stall, a scan at every finalized block would take quadratic time.
    /// </summary>
    private readonly Dictionary<Height, List<(KnownResult One, KnownResult Other)>> byHeight = [];

    private Height pruned;

    /// <summary>Whether there is anything to look at.</summary>
    public bool IsIdle => contested.Count == 0;

    /// <summary>A seal for a result has become possible.</summary>
    public void Add(KnownResult candidate)
    {
        foreach (KnownResult other in results.At(candidate.Height).Items())
        {
            if (other == candidate || !other.IsCandidate || !Contradict(candidate.Result, other.Result)) continue;
            contested.Add((other, candidate));
            if (!byHeight.TryAdd(candidate.Height, [(other, candidate)]))
                byHeight[candidate.Height].Add((other, candidate));
        }
    }

    /// <summary>The first contradiction among the seals that somebody asks for; null if there is none.</summary>
    /// <param name="isAskedFor">Which incorporated results are looked up.</param>
    /// <param name="lastFinal">The last final seal.</param>
    /// <param name="height">The only height of those results; null if they may have any.</param>
    public ExecutionForkEvidence? Find(Predicate<IncorporatedResult> isAskedFor, Seal lastFinal, Height? height)
    {
        foreach ((KnownResult one, KnownResult other) in
            (height is { } only ? byHeight.GetValueOrDefault(only) : contested).Items())
        {
            if (!IsGrounded(one, lastFinal) || !IsGrounded(other, lastFinal)) continue;
            if ((IsOffered(one, isAskedFor) && Counts(other)) || (IsOffered(other, isAskedFor) && Counts(one)))
                return new ExecutionForkEvidence(one.Seal, other.Seal);
        }

        return null;
    }

    /// <summary>Forgets blocks below a sealed height: a conflict at that height can still be found.</summary>
    public void Prune(Height lastSealed)
    {
        if (lastSealed == pruned) return;
        pruned = lastSealed;
        for (int i = contested.Count - 1; i >= 0; i--)
        {
            if (contested[i].One.Height >= lastSealed) continue;
            byHeight.Remove(contested[i].One.Height);
            contested.RemoveAt(i);
        }
    }

    private bool IsOffered(KnownResult result, Predicate<IncorporatedResult> isAskedFor)
    {
        if (result.Receipts.Count < spec.RequiredExecutors) return false;
        foreach (IncorporatedResult incorporation in result.Incorporations)
        {
            if (incorporation.IsSealable && isAskedFor(incorporation)) return true;
        }

        return false;
    }

    private bool Counts(KnownResult result) =>
        spec.ForkRule == ForkRule.PreFix || result.Receipts.Count >= spec.RequiredExecutors;

    /// <summary>Whether a result counts as approved although one that it builds on may not be.</summary>
    private bool IsGrounded(KnownResult result, Seal lastFinal)
    {
        if (spec.DescendantApproval) return true;
        ExecutionResult at = result.Result;
        while (at.PreviousId != lastFinal.Result.Id && at.PreviousId != lastFinal.Result.PreviousId)
        {
            if (results.Find(at.PreviousId) is not { IsCandidate: true } previous) return false;
            at = previous.Result;
        }

        return true;
    }

    private static bool Contradict(ExecutionResult one, ExecutionResult other) =>
        one.BlockId == other.BlockId && (one.Start != other.Start || one.End != other.End);
}
