using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>
/// The observation window (or divergence window): the period of a run in which divergence is counted. It does not
/// depend on a written duration.
/// </summary>
internal sealed record DivergenceWindow(SimTime From, SimTime Until)
{
    /// <summary>
    /// The follow-up: the minimum time to observe a node after an event such as a restart. It suffices to catch up on a
    /// few minutes of blocks.
    /// </summary>
    public static readonly SimDuration FollowUp = SimDuration.FromSeconds(60);

    /// <summary>The height of the window's last block. If set, a divergence is in the window if its block is, however
    /// late the node executes it, and the <see cref="FollowUp"/> begins at the window's end. If null, the divergence's
    /// time decides.</summary>
    public ulong? LastHeight { get; init; }

    /// <summary>
    /// The latest time at which a node's restart, disk restore or disk copy may begin and still be counted.
    /// </summary>
    public SimTime LatestCountedStart => LastHeight is null ? Until - FollowUp.Times(CompressionFactor) : Until;

    /// <summary>The time compression factor, which converts the follow-up from simulated to real time.</summary>
    internal int CompressionFactor { get; init; } = 1;

    /// <summary>A longer window, in simulated time, through which runs continue so that nodes can return from a planned
    /// outage; null for none. Its further blocks do not count.</summary>
    internal DivergenceWindow? Overtime { get; init; }

    /// <summary>How many of the window's last blocks are there only for a bug that strikes in a process's first blocks.
    /// A run keeps as many of them as its own bug lasts (<see cref="ForRun"/>).</summary>
    internal ulong BugMemory { get; init; }

    /// <summary>The part of the window in which runs only wait for a spork's root. It adds no blocks, restarts or
    /// restores, so it is no part of the period that rates refer to.</summary>
    internal SimDuration Pause { get; init; }

    /// <summary>Whether it closes after each run's last actual step, when that run ends. <see cref="Until"/> is then
    /// an estimate.</summary>
    internal bool ClosesWithRun { get; init; }

    /// <summary>The end of observation, including the follow-up. Every run should last this long.</summary>
    internal SimTime ObservedUntil => LatestCountedStart + FollowUp.Times(CompressionFactor);

    /// <summary>The window of some finished runs. If it closes with a run, it closes with the longest.</summary>
    internal DivergenceWindow ClosedBy(params IEnumerable<Measurement> runs) =>
        ClosesWithRun && runs.Max(run => run.Upgrade?.End) is { } end ? this with { Until = end } : this;

    /// <summary>The window of one run, without the blocks that only another set's bug needs.</summary>
    internal DivergenceWindow ForRun(RunSpec? plan)
    {
        if (BugMemory == 0 || plan?.Upgrade is not { } upgrade) return this;
        ulong ownMemory = upgrade.Images.SelectMany(image => image.Bugs).Max(bug => bug.Conditions?.Memory) ?? 0;
        return this with { LastHeight = LastHeight - BugMemory + ulong.Min(ownMemory, BugMemory), BugMemory = 0 };
    }

    /// <summary>A function from a node's name to the time until which it is observed. Only nodes with a planned outage
    /// get the <see cref="Overtime"/>.</summary>
    internal Func<string, SimTime> FollowedUntil(RunSpec? plan)
    {
        if (Overtime is null || plan?.Upgrade?.Operators.Restarts is not { Lasting: not null } outages)
            return _ => Until;
        HashSet<string> nodesWithOutage = new(
            plan.Nodes.Where((_, index) => outages.Nodes.Contains(index)).Select(node => node.Name));
        return node => nodesWithOutage.Contains(node) ? Overtime.Until : Until;
    }

    /// <summary>
    /// Whether a run ended too early: before any node executed <c>LastHeight</c> or, if heights are unavailable, before
    /// <c>Until</c>.
    /// </summary>
    internal bool Outlasts(Measurement run) => LastHeight is { } last && run.Divergence!.Heights is { } heights
        ? heights.Executed < last
        : run.Upgrade!.End < Until && !ClosesWithRun;

    /// <summary>
    /// Whether a node's restart, upgrade or similar event came after this window. A late upgrade still counts as inside
    /// if the node had blocks of the window left to process.
    /// </summary>
    internal bool Precedes(DivergenceCase nodeCase) => nodeCase.BeganAt > Until
        && !(nodeCase.Kind is CaseKind.Upgrade or CaseKind.OldVersion && nodeCase.StateHeight < LastHeight);

    /// <summary>Whether a run sealed an incorrect result in the window.</summary>
    internal bool HasIncorrectSeal(DivergenceLog log) => LastHeight is { } last && log.Heights is { } heights
        ? heights.FirstIncorrectSeal <= last
        : log.WrongSealAt <= Until;
}
