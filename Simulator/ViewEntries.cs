namespace FlowSim;

/// <summary>When views were first entered, and so from when on nodes may give up on them.</summary>
/// <param name="patience">How long a node that enters a view surely sends no timeout object that is checked while one
/// of an earlier view still is.</param>
internal sealed class ViewEntries(SimDuration patience)
{
    private const int Kept = 64;

    private readonly SimTime[] entered = new SimTime[Kept];
    private ulong highest;

    /// <summary>A node entered a view.</summary>
    public void Enter(ulong view, SimTime now)
    {
        if (view > highest + Kept) highest = view - Kept;
        while (highest < view) entered[++highest % Kept] = now;
    }

    /// <summary>Whether a node that leaves a view now is done with its objects before one of a later view can come.
    /// </summary>
    public bool IsSafe(ulong view, SimTime now) => patience > SimDuration.Zero && view > 0
        && (view == highest
            || (view < highest && highest - view < Kept && now < entered[(view + 1) % Kept] + patience));
}
