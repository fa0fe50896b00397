using FlowSim.Analysis.Measures;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>Tracks one node's divergence cases: when the node diverges, which case is to blame, and when it is
/// repaired.</summary>
/// <remarks>A case is an occasion to diverge, such as an upgrade, restart or restore. Fields identify a case by its
/// index in the shared list. A node is exposed while it processes blocks under rules other than the specified ones. A
/// cold bug strikes only in a process's first blocks.</remarks>
/// <param name="allCases">The shared list of all nodes' cases, which this class extends and updates.</param>
/// <param name="onDivergence">Called for each new divergence.</param>
internal sealed class NodeCases(NodeSpec node, List<DivergenceCase> allCases, Action<DivergenceCase> onDivergence)
{
    private const int NoCase = -1;

    private readonly List<int> indexes = [];
    private bool hasExecutedSinceStart;
    private int latestCase = NoCase;

    /// <summary>The index of the case that began with the node's latest counted start.</summary>
    private int startCase = NoCase;

    /// <summary>If a cold bug made the node diverge, the height from which the process is too old for it.</summary>
    private Height? coldBugEndsAt;

    /// <summary>The index of the latest case known to have its <c>ObservedAt</c> set.</summary>
    private int observedCase = NoCase;

    /// <summary>The latest case that changed the node's image, its disk or the rules that apply to it.</summary>
    private int causeCase = NoCase;

    /// <summary>The ongoing exposure: the case that caused it, and the heights covered so far.</summary>
    private (int Case, Height First, Height Last)? exposure;

    /// <summary>The unrepaired divergence: the case to blame, its height, and whether exposure caused it.</summary>
    private (int Case, Height Height, bool WasExposed)? unrepaired;

    /// <summary>The case that brought the node's bugs, and the first height processed since.</summary>
    private (int Case, Height? First) bugOrigin;

    private string imageAtDivergence = "";

    /// <summary>Whether the node is part of the network: it has started with the run, or has joined.</summary>
    public bool HasJoinedNetwork => latestCase != NoCase;

    public bool IsDiverged => unrepaired is not null;

    /// <summary>The indexes of the node's cases in the shared list.</summary>
    public IReadOnlyList<int> Indexes => indexes;

    /// <summary>The position in <see cref="Indexes"/> of the current process's first case.</summary>
    public int FirstCaseOfProcess { get; private set; }

    /// <summary>Marks a process start; call it before opening that start's divergence cases.</summary>
    public void Start() => (FirstCaseOfProcess, hasExecutedSinceStart) = (indexes.Count, false);

    /// <summary>Ends the node's latest case, and opens a new one.</summary>
    /// <param name="addsNoBugs">Whether the node's previous image had all bugs of this one.</param>
    public void Open(CaseKind kind, string image, SimTime at, ulong stateHeight, bool addsNoBugs = false)
    {
        bool hasNewImage = !HasJoinedNetwork || image != allCases[latestCase].Image;
        bool hasNewRules = hasNewImage || kind == CaseKind.OldVersion;
        if (hasNewImage && !(HasJoinedNetwork && addsNoBugs)) bugOrigin = (allCases.Count, null);
        if (hasNewRules) EndExposure(at);
        if (HasJoinedNetwork) EndLatestCase(at);
        latestCase = allCases.Count;
        if (kind.Traits().IsStart) startCase = latestCase;
        indexes.Add(latestCase);
        allCases.Add(new DivergenceCase(node.Name, node.Role, kind, image, at)
        {
            WasDiverged = unrepaired is not null,
            StateHeight = stateHeight,
            // A node on the old version should stop at the version boundary, so it counts as observed even if it
            // processes no further block.
            ObservedAt = kind == CaseKind.OldVersion ? at : null,
        });
        if (hasNewRules || kind != CaseKind.Restart) causeCase = latestCase;
    }

    /// <summary>Records that the node had a chance to diverge in its latest case, unless it had one before.</summary>
    public void MarkObserved(SimTime at)
    {
        if (observedCase == latestCase) return;
        observedCase = latestCase;
        if (allCases[latestCase].ObservedAt is null)
            allCases[latestCase] = allCases[latestCase] with { ObservedAt = at };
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
        if (!HasJoinedNetwork) return;
        MarkObserved(at);
        if (isExposed) RecordExposure(height, at);
        else if (height > exposure?.Last) EndExposure(at);
        bugOrigin.First ??= height;
        if (isInherited) trigger = null;
        // A node that processes heights from before it got the bug was rewound, and the case that rewound it is to
        // blame.
        int bugCase = height < bugOrigin.First ? causeCase : bugOrigin.Case;
        int blamedCase = trigger switch
        {
            { When: ProcessAge.Cold } => startCase,
            not null => bugCase,
            _ when isExposed => exposure!.Value.Case,
            _ when isInherited => causeCase,
            _ => isBug ? bugCase : latestCase,
        };
        if (isWrong) Diverge(blamedCase, height, isExposed: isExposed && trigger is null, at, trigger);
        else if (unrepaired is { } divergence && IsRepairedBy(divergence, height, isExposed))
            Repair(divergence.Case, at);
    }

    /// <summary>
    /// Records an executed block. A process's first block shows where the node really resumed, as a rollback or fork
    /// may have rewound it. So the recorded <c>StateHeight</c> is lowered to below that block.
    /// </summary>
    public void RecordResumeHeight(Height height)
    {
        if (hasExecutedSinceStart) return;
        for (int i = FirstCaseOfProcess; i < indexes.Count; i++)
        {
            if (allCases[indexes[i]].StateHeight >= height.Value)
                allCases[indexes[i]] = allCases[indexes[i]] with { StateHeight = height.Value - 1 };
        }

        hasExecutedSinceStart = true;
    }

    private void RecordExposure(Height height, SimTime at)
    {
        // Extend the current period under the wrong rules, unless a later event, such as a restore, has rewound the
        // node below that period's first height.
        if (exposure is { } current && (height >= current.First || current.Case == causeCase))
        {
            exposure = current with { Last = height > current.Last ? height : current.Last };
            return;
        }

        EndExposure(at);
        exposure = (causeCase, height, height);
        allCases[causeCase] =
            allCases[causeCase] with { Exposure = new Outage(allCases[causeCase].Exposure?.From ?? at, null) };
    }

    private void EndExposure(SimTime at)
    {
        if (exposure is not { Case: var sourceCase }) return;
        allCases[sourceCase] =
            allCases[sourceCase] with { Exposure = new Outage(allCases[sourceCase].Exposure!.Value.From, at) };
        exposure = null;
    }

    private void EndLatestCase(SimTime at) =>
        allCases[latestCase] = allCases[latestCase] with { EndedAt = allCases[latestCase].EndedAt ?? at };

    private void Diverge(int blamedCase, Height height, bool isExposed, SimTime at, BugTrigger? trigger)
    {
        if (unrepaired is not null) return;
        coldBugEndsAt = trigger is { When: ProcessAge.Cold }
            ? new Height(height.Value + trigger.Memory - trigger.Blocks + 1)
            : null;
        (unrepaired, imageAtDivergence) = ((blamedCase, height, isExposed), allCases[latestCase].Image);
        EndLatestCase(at);
        if (allCases[blamedCase].Divergence is { } earlier)
        {
            // A case has one divergence, which a relapse reopens.
            allCases[blamedCase] = allCases[blamedCase] with { Divergence = earlier with { RepairedAt = null } };
            return;
        }

        var firstDivergence = new NodeDivergence(at, height.Value) { Trigger = trigger };
        allCases[blamedCase] = allCases[blamedCase] with { Divergence = firstDivergence };
        onDivergence(allCases[blamedCase]);
    }

    /// <summary>Whether a correct result proves that the node is repaired.</summary>
    /// <remarks>A diverged state carries over between blocks, so one correct block at or above the first incorrect one
    /// proves a repair. Chunk verdicts and scripts are independent and mostly correct even under the wrong rules, so
    /// for them the cause must be gone too.</remarks>
    private bool IsRepairedBy((int Case, Height Height, bool WasExposed) divergence, Height height, bool isExposed)
    {
        if (height < divergence.Height) return false;
        if (node.Role is not (Role.Verification or Role.Access)) return true;
        if (isExposed || exposure is not null) return false;
        return divergence.WasExposed || height >= coldBugEndsAt || imageAtDivergence != allCases[latestCase].Image;
    }

    private void Repair(int blamedCase, SimTime at)
    {
        allCases[blamedCase] =
            allCases[blamedCase] with { Divergence = allCases[blamedCase].Divergence! with { RepairedAt = at } };
        unrepaired = null;
    }
}
