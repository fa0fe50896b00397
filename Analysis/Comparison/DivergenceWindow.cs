using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>The period of a run in which divergence is counted. It does not depend on the run's duration.</summary>
public sealed record DivergenceWindow(SimTime From, SimTime Until)
{
    /// <summary>The minimum follow-up of a case: enough to catch up on a few minutes of blocks.</summary>
    public static readonly SimDuration FollowUp = SimDuration.FromSeconds(60);

    /// <summary>The window's last block. If set, a divergence counts by its block height, whenever the node executes
    /// it, and the follow-up comes after the window. Otherwise a divergence counts by its time.</summary>
    public ulong? LastHeight { get; init; }

    /// <summary>The latest time at which a counted restart, restore or copy begins.</summary>
    public SimTime LastEntry => LastHeight is null ? Until - FollowUp.Times(Factor) : Until;

    /// <summary>The time compression of a window on the real clock; the follow-up is simulated time.</summary>
    internal int Factor { get; init; } = 1;

    /// <summary>The time that every run reaches.</summary>
    internal SimTime ObservedUntil => LastEntry + FollowUp.Times(Factor);

    /// <summary>Whether a run ended before the window did, or before any node executed its last block.</summary>
    internal bool Outlasts(Measurement run) => LastHeight is { } last && run.Divergence!.Heights is { } heights
        ? heights.Executed < last
        : run.Upgrade!.End < Until;

    /// <summary>Whether a case began after the window. A node that was upgraded later is still in it if it had blocks
    /// of the window left to process.</summary>
    internal bool Precedes(DivergenceCase one) => one.BeganAt > Until
        && !(one.Kind is CaseKind.Upgrade or CaseKind.OldVersion && one.StateHeight < LastHeight);

    /// <summary>Whether a run sealed an incorrect result in the window.</summary>
    internal bool HasIncorrectSeal(DivergenceLog log) => LastHeight is { } last && log.Heights is { } heights
        ? heights.FirstIncorrectSeal <= last
        : log.WrongSealAt <= Until;
}
