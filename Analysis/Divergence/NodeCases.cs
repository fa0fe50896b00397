using FlowSim.Analysis.Measures;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>
/// Tracks one node's divergence cases (upgrades, restarts, ...): when the node diverges, in which case, and when it is
/// repaired.
/// </summary>
/// <param name="all">The shared list of all nodes' cases, which this class extends and updates.</param>
/// <param name="diverged">Called for each new divergence.</param>
internal sealed class NodeCases(NodeSpec node, List<DivergenceCase> all, Action<DivergenceCase> diverged)
{
    private readonly List<int> indexes = [];
    private bool hasProcessed;
    private int latest = -1;

    /// <summary>The index of the case that began with the node's latest counted start.</summary>
    private int started = -1;

    /// <summary>The height from which a cold bug that made the node diverge no longer strikes.</summary>
    private Height? warmAt;

    /// <summary>The index of the latest case known to have its <c>ObservedAt</c> set.</summary>
    private int observed = -1;

    /// <summary>
    /// The index of the latest event (upgrade, restore, ...) that changed the node's image, its disk or the rules that
    /// apply to it.
    /// </summary>
    private int cause = -1;

    /// <summary>
    /// The node's ongoing use of the wrong rules: the index of the event (such as a restart) that caused it, and the
    /// heights covered so far.
    /// </summary>
    private (int Case, Height First, Height Last)? exposure;

    /// <summary>
    /// The unrepaired divergence: the index of the event (such as a restart) that led to it, its height, and whether a
    /// version mismatch caused it.
    /// </summary>
    private (int Case, Height Height, bool WasExposed)? wrong;

    /// <summary>
    /// The index of the event (such as an upgrade) that brought the node's bugs, and the first height processed
    /// since.
    /// </summary>
    private (int Case, Height? First) installed;

    private string imageAtDivergence = "";

    /// <summary>Whether the node is part of the network: it has started with the run, or has joined.</summary>
    public bool HasBegun => latest >= 0;

    public bool IsDiverged => wrong is not null;

    /// <summary>The indexes of the node's cases in the shared list.</summary>
    public IReadOnlyList<int> Indexes => indexes;

    /// <summary>
    /// The number of events (upgrades, restarts, ...) that the node had before its current process started.
    /// </summary>
    public int FirstOfStart { get; private set; }

    /// <summary>Marks a process start; call it before opening that start's divergence cases.</summary>
    public void Start() => (FirstOfStart, hasProcessed) = (indexes.Count, false);

    /// <param name="hadBugs">Whether the node's previous image had all bugs of this one.</param>
    public void Open(CaseKind kind, string image, SimTime at, ulong stateHeight, bool hadBugs = false)
    {
        bool hasNewImage = !HasBegun || image != all[latest].Image;
        bool hasNewRules = hasNewImage || kind == CaseKind.OldVersion;
        if (hasNewImage && !(HasBegun && hadBugs)) installed = (all.Count, null);
        if (hasNewRules) EndExposure(at);
        if (HasBegun) EndLatest(at);
        latest = all.Count;
        if (kind.Traits().IsStart) started = latest;
        indexes.Add(latest);
        all.Add(new DivergenceCase(node.Name, node.Role, kind, image, at)
        {
            WasDiverged = wrong is not null,
            StateHeight = stateHeight,
            // A node on the old version should stop at the version boundary, so it counts as observed even if it
            // processes no further block.
            ObservedAt = kind == CaseKind.OldVersion ? at : null,
        });
        if (hasNewRules || kind != CaseKind.Restart) cause = latest;
    }

    public void Observe(SimTime at)
    {
        if (observed == latest) return;
        observed = latest;
        if (all[latest].ObservedAt is null) all[latest] = all[latest] with { ObservedAt = at };
    }

    /// <summary>
    /// Records that the node executed a block, verified a chunk, ran a script or computed a protocol state.
    /// </summary>
    /// <param name="isExposed">Whether the node used rules other than the specified ones.</param>
    /// <param name="isWrong">Whether the state or result is incorrect.</param>
    /// <param name="isBug">Whether a bug in the node's image explains an incorrect result.</param>
    /// <param name="isInherited">Whether the node's start state had already diverged.</param>
    /// <param name="trigger">The conditions of a bug that struck; null for none.</param>
    public void Process(Height height, bool isExposed, bool isWrong, SimTime at, bool isBug = false,
        bool isInherited = false, BugTrigger? trigger = null)
    {
        if (!HasBegun) return;
        Observe(at);
        if (isExposed) Expose(height, at);
        else if (height > exposure?.Last) EndExposure(at);
        installed.First ??= height;
        if (isInherited) trigger = null;
        int ofBug = height < installed.First ? cause : installed.Case;
        int of = trigger switch
        {
            { When: ProcessAge.Cold } => started,
            not null => ofBug,
            _ when isExposed => exposure!.Value.Case,
            _ when isInherited => cause,
            _ => isBug ? ofBug : latest,
        };
        if (isWrong) Diverge(of, height, isExposed && trigger is null, at, trigger);
        else if (wrong is { } open && IsRepairedBy(open, height, isExposed)) Repair(open.Case, at);
    }

    /// <summary>
    /// Records an executed block. A process's first block shows where the node really resumed, as a rollback or fork
    /// may have rewound it. So the recorded <c>StateHeight</c> is lowered to below that block.
    /// </summary>
    public void Executes(Height height)
    {
        for (int i = FirstOfStart; !hasProcessed && i < indexes.Count; i++)
        {
            if (all[indexes[i]].StateHeight >= height.Value)
                all[indexes[i]] = all[indexes[i]] with { StateHeight = height.Value - 1 };
        }

        hasProcessed = true;
    }

    private void Expose(Height height, SimTime at)
    {
        // Extend the current period under the wrong rules, unless a later event, such as a restore, has rewound the
        // node below that period's first height.
        if (exposure is { } current && (height >= current.First || current.Case == cause))
        {
            exposure = current with { Last = height > current.Last ? height : current.Last };
            return;
        }

        EndExposure(at);
        exposure = (cause, height, height);
        all[cause] = all[cause] with { Exposure = new Outage(all[cause].Exposure?.From ?? at, null) };
    }

    private void EndExposure(SimTime at)
    {
        if (exposure is not { Case: var sourceCase }) return;
        all[sourceCase] = all[sourceCase] with { Exposure = new Outage(all[sourceCase].Exposure!.Value.From, at) };
        exposure = null;
    }

    private void EndLatest(SimTime at) => all[latest] = all[latest] with { EndedAt = all[latest].EndedAt ?? at };

    private void Diverge(int of, Height height, bool isExposed, SimTime at, BugTrigger? trigger)
    {
        if (wrong is not null) return;
        warmAt = trigger is { When: ProcessAge.Cold }
            ? new Height(height.Value + trigger.Memory - trigger.Blocks + 1)
            : null;
        (wrong, imageAtDivergence) = ((of, height, isExposed), all[latest].Image);
        EndLatest(at);
        NodeDivergence? relapse = all[of].Divergence;
        all[of] = all[of] with
        {
            Divergence = relapse is null ? new NodeDivergence(at, height.Value) { Trigger = trigger }
                : relapse with { RepairedAt = null },
        };
        if (relapse is null) diverged(all[of]);
    }

    /// <summary>Whether a correct result proves that the node is repaired.</summary>
    /// <remarks>A diverged state carries over between blocks, so one correct block at or above the first incorrect one
    /// proves a repair. Chunk verdicts and scripts are independent and mostly correct even under the wrong rules, so
    /// for them the cause must be gone too.</remarks>
    private bool IsRepairedBy((int Case, Height Height, bool WasExposed) open, Height height, bool isExposed) =>
        height >= open.Height && (node.Role is not (Role.Verification or Role.Access)
            || (!isExposed && exposure is null && (open.WasExposed || height >= warmAt
                || imageAtDivergence != all[latest].Image)));

    private void Repair(int of, SimTime at)
    {
        all[of] = all[of] with { Divergence = all[of].Divergence! with { RepairedAt = at } };
        wrong = null;
    }
}
