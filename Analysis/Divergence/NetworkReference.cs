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
    private readonly KeyedRandom.Purpose sensitivity;
    private readonly IBehaviours[] behaviours;

    /// <summary>For each image, the index of the image that introduced its execution rules.</summary>
    private readonly int[] rulesOf;
    private readonly int[] rulesByNode;

    /// <summary>The index of the image whose rules applied at each decided height, from the root on.</summary>
    private readonly List<int> rulesAt = [0];
    private readonly Dictionary<ulong, List<Group>> undecided = [];
    private readonly Dictionary<ulong, BlockId> finalized = [];
    private readonly Queue<(TraceEvent Entry, ulong Awaits)> waiting = new();
    private ResultId? previousReference;
    private ulong highestFinalized;
    private ulong highest;

    public NetworkReference(RunSpec run)
    {
        UpgradeSpec upgrade = run.Upgrade!;
        sensitivity = Sensitivity.DrawsOf(run);
        behaviours = [.. upgrade.Images.Select(image => upgrade.Strategy.BehavioursOf(image, new SealedBeacons()))];
        rulesByNode = new int[run.Nodes.Count];
        rulesOf = new int[upgrade.Images.Count];
        for (int i = 1; i < rulesOf.Length; i++)
        {
            // A separate bug fix for the first image keeps that image's rules, 0.
            if (i == upgrade.Runbook?.PreviousFix && i != upgrade.Runbook.Fix) continue;
            bool isSame = upgrade.Images[i].Behaviours.SequenceEqual(upgrade.Images[i - 1].Behaviours);
            rulesOf[i] = isSame ? rulesOf[i - 1] : i;
        }

        Changes = [.. rulesOf.Distinct().Skip(1).Select(image => new Adoption(image, this))];
    }

    /// <summary>One rule change for each image with new rules.</summary>
    public IReadOnlyList<SpecifiedChange> Changes { get; }

    /// <summary>The first height whose sealed result differs from what the first image's rules would give.</summary>
    public Height? FirstSealedChange { get; private set; }

    private ulong DecidedHeight => (ulong)rulesAt.Count - 1;

    public void Add(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Runs runs:
                rulesByNode[entry.Node.Index] = rulesOf[runs.Image];
                break;
            case Notice.Executed { Result: var result } when result.Height.Value > DecidedHeight:
                GroupOf(result).Members[entry.Node.Index] = rulesByNode[entry.Node.Index];
                highest = ulong.Max(highest, result.Height.Value);
                break;
            case Notice.Finalized { Block: var block } when block.Height.Value > highestFinalized:
                highestFinalized = block.Height.Value;
                highest = ulong.Max(highest, highestFinalized);
                finalized[highestFinalized] = block.Id;
                foreach (Seal seal in (block.Payload as Payload.Main)?.Seals ?? []) Sealed(seal);
                break;
        }

        waiting.Enqueue((entry, highest));
    }

    /// <summary>At the end of the run, decides which rules applied at the heights that were never sealed.</summary>
    public void End()
    {
        while (DecidedHeight < highest) Decide(FindLargestGroup(DecidedHeight + 1));
    }

    /// <summary>The height from which the network applied a change permanently; null if it never did.</summary>
    public Height? KeptFrom(SpecifiedChange change)
    {
        if (rulesAt[^1] < change.Image) return null;
        int lastHeightWithOlderRules = rulesAt.FindLastIndex(rules => rules < change.Image);
        return new Height((ulong)lastHeightWithOlderRules + 1);
    }

    /// <summary>
    /// Dequeues the oldest waiting trace event, once the rules are known for every height that it concerns.
    /// </summary>
    public bool TryTake(out TraceEvent entry)
    {
        bool isDue = waiting.TryPeek(out (TraceEvent Entry, ulong Awaits) oldest) && oldest.Awaits <= DecidedHeight;
        entry = isDue ? waiting.Dequeue().Entry : default;
        return isDue;
    }

    private void Sealed(Seal seal)
    {
        Decide(GroupOf(seal.Result));
        if (FirstSealedChange is null && Differ(0, rulesAt[^1], seal.Result)) FirstSealedChange = seal.Height;
    }

    private Group GroupOf(ExecutionResult result)
    {
        if (!undecided.TryGetValue(result.Height.Value, out List<Group>? groups))
            undecided.Add(result.Height.Value, groups = []);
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
    private Group? FindLargestGroup(ulong height) => undecided.GetValueOrDefault(height)?
        .Where(group => CouldBeSealed(group.Result, height))
        .MinBy(group => (IsBuggy: HasBug(group), LargestFirst: -group.Members.Count, OldestFirst: group.Rules));

    /// <summary>Whether a result extends the previous reference, and is for the finalized block if there is
    /// one.</summary>
    private bool CouldBeSealed(ExecutionResult result, ulong height) =>
        (previousReference is null || result.PreviousId == previousReference)
        && finalized.GetValueOrDefault(height, result.BlockId) == result.BlockId;

    /// <summary>Records which rules applied at the next height.</summary>
    /// <remarks>
    /// Most blocks have the same result under old and new rules. For such a block, the majority of the nodes that
    /// computed the reference result decides which rules applied. The rules do not revert just because an upgraded node
    /// is offline.
    /// </remarks>
    private void Decide(Group? reference)
    {
        int before = rulesAt[^1];
        int rules = reference is { Members.Count: > 0 } ? reference.Rules : before;
        bool onlySeemsToRevert = rules < before && reference!.Members.ContainsValue(before)
            && !Differ(before, rules, reference.Result);
        if (onlySeemsToRevert) rules = before;
        rulesAt.Add(rules);
        previousReference = reference?.Result.Id ?? previousReference;
        undecided.Remove(DecidedHeight);
        finalized.Remove(DecidedHeight);
    }

    private bool Differ(int image, int otherImage, ExecutionResult result) =>
        image != otherImage && result.Chunks.Any(chunk =>
            !OutcomeOf(image, result, chunk).Matches(OutcomeOf(otherImage, result, chunk)));

    private bool HasBug(Group group) =>
        group.Result.Chunks.Any(chunk => !OutcomeOf(group.Rules, group.Result, chunk).Matches(chunk.Outcome));

    private ChunkOutcome OutcomeOf(int image, ExecutionResult result, Chunk chunk) =>
        behaviours[image].Get(result.Height, result.State, result.Timestamp).OnChunk(result.IsSystemChunk(chunk.Index))
            .Outcome(sensitivity, chunk.Start, chunk.Content);

    /// <summary>The execution nodes that computed one result.</summary>
    private sealed record Group(ExecutionResult Result)
    {
        /// <summary>The rules that each node of the group used.</summary>
        public SortedList<int, int> Members { get; } = [];

        /// <summary>The rules that most nodes of the group used; on a tie, the older ones.</summary>
        public int Rules
        {
            get
            {
                (int max, int chosen) = (0, 0);
                for (int i = 0; i < Members.Count; i++)
                {
                    (int rules, int count) = (Members.GetValueAtIndex(i), 0);
                    for (int k = i; k < Members.Count; k++) count += Members.GetValueAtIndex(k) == rules ? 1 : 0;
                    if (count > max || (count == max && rules < chosen)) (max, chosen) = (count, rules);
                    if (2 * max > Members.Count) break;
                }

                return chosen;
            }
        }
    }

    /// <summary>
    /// A rule change that covers the heights at which the network applied an image's rules, or newer ones.
    /// </summary>
    private sealed record Adoption(int Image, NetworkReference Network) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            Network.rulesAt[(int)ulong.Min(height.Value, Network.DecidedHeight)] >= Image;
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
