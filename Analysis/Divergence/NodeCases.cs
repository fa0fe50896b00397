using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Divergence;

/// <summary>The cases of one node: decides when the node diverges, which case that belongs to, and when it is repaired.
/// </summary>
/// <param name="all">The cases of all nodes, which it adds to and updates.</param>
/// <param name="diverged">Called for each new divergence.</param>
internal sealed class NodeCases(NodeSpec node, List<DivergenceCase> all, Action<DivergenceCase> diverged)
{
    private readonly List<int> indexes = [];
    private bool hasProcessed;
    private int latest = -1;

    /// <summary>The latest case that is known to be observed.</summary>
    private int observed = -1;

    /// <summary>The latest case that changed the node's image, its disk or the rules that apply to it.</summary>
    private int cause = -1;

    /// <summary>The case of the exposure in progress, and the heights that it covers so far.</summary>
    private (int Case, Height First, Height Last)? exposure;

    /// <summary>The unrepaired divergence: its case, its height, and whether a version mismatch caused it.</summary>
    private (int Case, Height Height, bool WasExposed)? wrong;

    /// <summary>The case that brought the node's image, and the first height that it processed with it.</summary>
    private (int Case, Height? First) installed;

    private string imageAtDivergence = "";

    /// <summary>Whether the node is part of the network: it has started with the run, or has joined.</summary>
    public bool HasBegun => latest >= 0;

    /// <summary>Whether it has diverged and is not repaired.</summary>
    public bool IsDiverged => wrong is not null;

    /// <summary>Its cases' indexes in the shared list.</summary>
    public IReadOnlyList<int> Indexes => indexes;

    /// <summary>How many cases it had before its present process started.</summary>
    public int FirstOfStart { get; private set; }

    /// <summary>Marks a process start; call it before opening that start's cases.</summary>
    public void Start() => (FirstOfStart, hasProcessed) = (indexes.Count, false);

    public void Open(CaseKind kind, string image, SimTime at, ulong stateHeight)
    {
        bool hasNewImage = !HasBegun || !string.Equals(image, all[latest].Image, StringComparison.Ordinal);
        bool hasNewRules = hasNewImage || kind == CaseKind.OldVersion;
        if (hasNewImage) installed = (all.Count, null);
        if (hasNewRules) EndExposure(at);
        if (HasBegun) EndLatest(at);
        latest = all.Count;
        indexes.Add(latest);
        all.Add(new DivergenceCase(node.Name, node.Role, kind, image, at)
        {
            WasDiverged = wrong is not null,
            StateHeight = stateHeight,
            // This case's correct outcome is to stop at the boundary, which needs no further block.
            ObservedAt = kind == CaseKind.OldVersion ? at : null,
        });
        if (hasNewRules || kind != CaseKind.Restart) cause = latest;
    }

    /// <summary>Marks the latest case as observed.</summary>
    public void Observe(SimTime at)
    {
        if (observed == latest) return;
        observed = latest;
        if (all[latest].ObservedAt is null) all[latest] = all[latest] with { ObservedAt = at };
    }

    /// <summary>The node executed a block, verified a chunk, ran a script or computed a protocol state.</summary>
    /// <param name="isExposed">Whether it used other rules than the specified ones.</param>
    /// <param name="isWrong">Whether the state or result is incorrect.</param>
    /// <param name="isBug">Whether a bug in its image explains an incorrect result.</param>
    /// <param name="isInherited">Whether its start state had already diverged.</param>
    public void Process(
        Height height, bool isExposed, bool isWrong, SimTime at, bool isBug = false, bool isInherited = false)
    {
        if (!HasBegun) return;
        Observe(at);
        if (isExposed) Expose(height, at);
        else if (height > exposure?.Last) EndExposure(at);
        installed.First ??= height;
        int of = isExposed ? exposure!.Value.Case
            : isInherited ? cause
            : !isBug ? latest
            : height < installed.First ? cause
            : installed.Case;
        if (isWrong) Diverge(of, height, isExposed, at);
        else if (wrong is { } open && IsRepairedBy(open, height, isExposed)) Repair(open.Case, at);
    }

    /// <summary>The first block that a process executes shows how far a rollback or a fork has rewound the node.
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
        // A lower height than any so far means that a later case has rewound the node.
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
        if (exposure is not { Case: var of }) return;
        all[of] = all[of] with { Exposure = new Outage(all[of].Exposure!.Value.From, at) };
        exposure = null;
    }

    private void EndLatest(SimTime at) => all[latest] = all[latest] with { EndedAt = all[latest].EndedAt ?? at };

    private void Diverge(int of, Height height, bool isExposed, SimTime at)
    {
        if (wrong is not null) return;
        (wrong, imageAtDivergence) = ((of, height, isExposed), all[latest].Image);
        EndLatest(at);
        NodeDivergence? relapse = all[of].Divergence;
        all[of] = all[of] with
        {
            Divergence = relapse is null ? new NodeDivergence(at, height.Value) : relapse with { RepairedAt = null },
        };
        if (relapse is null) diverged(all[of]);
    }

    /// <remarks>A diverged state carries over between blocks, so one correct block at or above the first incorrect one
    /// proves a repair. Chunk verdicts and scripts are independent and mostly correct even under the wrong rules, so
    /// for them the cause must be gone too.</remarks>
    private bool IsRepairedBy((int Case, Height Height, bool WasExposed) open, Height height, bool isExposed) =>
        height >= open.Height && (node.Role is not (Role.Verification or Role.Access)
            || (!isExposed && exposure is null && (open.WasExposed
                || !string.Equals(imageAtDivergence, all[latest].Image, StringComparison.Ordinal))));

    private void Repair(int of, SimTime at)
    {
        all[of] = all[of] with { Divergence = all[of].Divergence! with { RepairedAt = at } };
        wrong = null;
    }
}
