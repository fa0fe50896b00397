using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>Finds which image's rules the network itself applied at each height of a rolling upgrade.</summary>
/// <remarks>
/// <para>The reference result of a height is the sealed one. At a height that is never sealed, the largest group of
/// execution nodes gives the reference. Only results that extend the previous reference qualify, as no other could be
/// sealed. Only the rules are taken from the reference, so a bug's result stays incorrect.</para>
/// <para>A height is decided by its seal or by the end of the run. Trace events wait here until every height that they
/// can concern is decided. Throughout, rules are identified by the index of the image that introduced them, so a higher
/// index means newer rules.</para>
/// </remarks>
internal sealed class NetworkReference
{
    private readonly KeyedRandom.Purpose chunkDraws;
    private readonly IBehaviours[] behaviours;

    /// <summary>For each image, the index of the image that introduced its execution rules.</summary>
    private readonly int[] rulesByImage;
    private readonly int[] rulesByNode;

    /// <summary>The index of the image whose rules applied at each decided height, from the root on.</summary>
    private readonly List<int> rulesByHeight = [0];
    private readonly Dictionary<ulong, List<Group>> undecidedGroups = [];
    private readonly Dictionary<ulong, BlockId> undecidedFinalBlocks = [];
    private readonly Queue<(TraceEvent Entry, ulong Awaits)> heldEvents = new();
    private ResultId? previousReference;
    private ulong highestFinalized;
    private ulong highestSeenHeight;

    public NetworkReference(RunSpec run)
    {
        UpgradeSpec upgrade = run.Upgrade!;
        chunkDraws = Sensitivity.DrawsOf(run);
        behaviours = [.. upgrade.Images.Select(image => upgrade.Strategy.BehavioursOf(image, new SealedBeacons()))];
        rulesByNode = new int[run.Nodes.Count];
        rulesByImage = new int[upgrade.Images.Count];
        for (int i = 1; i < rulesByImage.Length; i++)
        {
            // A separate bug fix for the first image keeps that image's rules, 0.
            if (i == upgrade.Runbook?.PreviousFix && i != upgrade.Runbook.Fix) continue;
            bool hasSameRules = upgrade.Images[i].Behaviours.SequenceEqual(upgrade.Images[i - 1].Behaviours);
            rulesByImage[i] = hasSameRules ? rulesByImage[i - 1] : i;
        }

        Changes = [.. rulesByImage.Distinct().Skip(1).Select(image => new Adoption(image, this))];
    }

    /// <summary>One rule change for each image with new rules.</summary>
    public IReadOnlyList<SpecifiedChange> Changes { get; }

    /// <summary>The first height whose sealed result differs from what the first image's rules would give.</summary>
    public Height? FirstSealedChange { get; private set; }

    private ulong DecidedHeight => (ulong)rulesByHeight.Count - 1;

    public void Add(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Runs runs:
                rulesByNode[entry.Node.Index] = rulesByImage[runs.Image];
                break;
            case Notice.Executed { Result: var result } when result.Height.Value > DecidedHeight:
                GroupOf(result).RulesByMember[entry.Node.Index] = rulesByNode[entry.Node.Index];
                highestSeenHeight = ulong.Max(highestSeenHeight, result.Height.Value);
                break;
            case Notice.Finalized { Block: var block } when block.Height.Value > highestFinalized:
                highestFinalized = block.Height.Value;
                highestSeenHeight = ulong.Max(highestSeenHeight, highestFinalized);
                undecidedFinalBlocks[highestFinalized] = block.Id;
                foreach (Seal seal in (block.Payload as Payload.Main)?.Seals ?? []) OnSealed(seal);
                break;
        }

        heldEvents.Enqueue((entry, highestSeenHeight));
    }

    /// <summary>At the end of the run, decides which rules applied at the heights that were never sealed.</summary>
    public void End()
    {
        while (DecidedHeight < highestSeenHeight) Decide(FindLargestGroup(DecidedHeight + 1));
    }

    /// <summary>The height from which the network applied a change permanently; null if it never did.</summary>
    public Height? KeptFrom(SpecifiedChange change)
    {
        if (rulesByHeight[^1] < change.Image) return null;
        int lastHeightWithOlderRules = rulesByHeight.FindLastIndex(rules => rules < change.Image);
        return new Height((ulong)lastHeightWithOlderRules + 1);
    }

    /// <summary>
    /// Dequeues the oldest waiting trace event, once the rules are known for every height that it concerns.
    /// </summary>
    public bool TryTake(out TraceEvent entry)
    {
        bool isDue = heldEvents.TryPeek(out (TraceEvent Entry, ulong Awaits) oldest) && oldest.Awaits <= DecidedHeight;
        entry = isDue ? heldEvents.Dequeue().Entry : default;
        return isDue;
    }

    private void OnSealed(Seal seal)
    {
        Decide(GroupOf(seal.Result));
        if (FirstSealedChange is null && GiveDifferentResults(0, rulesByHeight[^1], seal.Result))
            FirstSealedChange = seal.Height;
    }

    private Group GroupOf(ExecutionResult result)
    {
        if (!undecidedGroups.TryGetValue(result.Height.Value, out List<Group>? groups))
            undecidedGroups.Add(result.Height.Value, groups = []);
        foreach (Group known in groups)
        {
            if (known.Result.Id == result.Id) return known;
        }

        groups.Add(new Group(result));
        return groups[^1];
    }

    /// <summary>
    /// The largest group of execution nodes with one result at a height. Ties go to the oldest rules, and results
    /// caused by a bug rank last.
    /// </summary>
    private Group? FindLargestGroup(ulong height) => undecidedGroups.GetValueOrDefault(height)?
        .Where(group => CouldBeSealed(group.Result, height))
        .MinBy(group =>
            (IsBuggy: HasBug(group), LargestFirst: -group.RulesByMember.Count, OldestFirst: group.MajorityRules));

    /// <summary>Whether a result extends the previous reference, and is for the finalized block if there is
    /// one.</summary>
    private bool CouldBeSealed(ExecutionResult result, ulong height) =>
        (previousReference is null || result.PreviousId == previousReference)
        && undecidedFinalBlocks.GetValueOrDefault(height, result.BlockId) == result.BlockId;

    /// <summary>Records which rules applied at the next height.</summary>
    /// <remarks>
    /// Most blocks have the same result under old and new rules. For such a block, the majority of the nodes that
    /// computed the reference result decides which rules applied. The rules do not revert just because an upgraded node
    /// is offline.
    /// </remarks>
    private void Decide(Group? reference)
    {
        int previousRules = rulesByHeight[^1];
        int rules = reference is { RulesByMember.Count: > 0 } ? reference.MajorityRules : previousRules;
        bool onlySeemsToRevert = rules < previousRules && reference!.RulesByMember.ContainsValue(previousRules)
            && !GiveDifferentResults(previousRules, rules, reference.Result);
        if (onlySeemsToRevert) rules = previousRules;
        rulesByHeight.Add(rules);
        previousReference = reference?.Result.Id ?? previousReference;
        undecidedGroups.Remove(DecidedHeight);
        undecidedFinalBlocks.Remove(DecidedHeight);
    }

    private bool GiveDifferentResults(int image, int otherImage, ExecutionResult result) =>
        image != otherImage && result.Chunks.Any(chunk =>
            !OutcomeOf(image, result, chunk).Matches(OutcomeOf(otherImage, result, chunk)));

    private bool HasBug(Group group) =>
        group.Result.Chunks.Any(chunk => !OutcomeOf(group.MajorityRules, group.Result, chunk).Matches(chunk.Outcome));

    private ChunkOutcome OutcomeOf(int image, ExecutionResult result, Chunk chunk) =>
        behaviours[image].Get(result.Height, result.State, result.Timestamp).ForChunk(result.IsSystemChunk(chunk.Index))
            .Outcome(chunkDraws, chunk.Start, chunk.Content);

    /// <summary>The execution nodes that computed one result.</summary>
    private sealed record Group(ExecutionResult Result)
    {
        /// <summary>The rules that each node of the group used.</summary>
        public SortedList<int, int> RulesByMember { get; } = [];

        /// <summary>The rules that most nodes of the group used; on a tie, the older ones.</summary>
        public int MajorityRules
        {
            get
            {
                (int bestCount, int bestRules) = (0, 0);
                for (int i = 0; i < RulesByMember.Count; i++)
                {
                    (int rules, int count) = (RulesByMember.GetValueAtIndex(i), 0);
                    for (int k = i; k < RulesByMember.Count; k++)
                        count += RulesByMember.GetValueAtIndex(k) == rules ? 1 : 0;
                    // A tie goes to the rules with the lower number.
                    if (count > bestCount || (count == bestCount && rules < bestRules))
                        (bestCount, bestRules) = (count, rules);
                    if (2 * bestCount > RulesByMember.Count) break;
                }

                return bestRules;
            }
        }
    }

    /// <summary>
    /// A rule change that covers the heights at which the network applied an image's rules, or newer ones.
    /// </summary>
    private sealed record Adoption(int Image, NetworkReference Network) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            Network.rulesByHeight[(int)ulong.Min(height.Value, Network.DecidedHeight)] >= Image;
    }
}

/// <summary>Detects that a rolling upgrade's sealed chain switched to new rules at an unplanned height.</summary>
internal sealed class UnplannedRuleChange : IOutcome
{
    public static readonly OutcomeKind Kind = new("unplanned-rule-changes", "times",
        "1 if the rules changed at a height that nobody chose: under `reference: network`, a sealed result differs "
        + "from that of the first image's rules.",
        () => new UnplannedRuleChange())
    { ObservedNotices = [] };

    public long Count { get; private set; }

    public void End(ObservedState state, SimTime at) =>
        Count = state.Specification.Network?.FirstSealedChange is null ? 0 : 1;
}
