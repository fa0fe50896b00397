using FlowSim.HotStuff;

namespace FlowSim.Oracles;

/// <summary>
/// Checks that finalization makes progress. Four consecutive healthy leaders finalize the first one's block unless a
/// timeout intervenes: two propose the certified blocks, and two carry the proof. Failed rounds lengthen the timeouts
/// until that succeeds, but success stays random where delays are comparable to a timeout. So the check fails only
/// after 200 such leader sequences without finalization, plus two per backoff step. Checked only if the maximum timeout
/// covers a whole view.
/// </summary>
internal sealed class FinalizationAdvances : Oracle
{
    private const ulong LeadersInARow = 4;
    private const int BaseAllowedChances = 200;

    private readonly Stabilization stabilization;
    private readonly bool isChecked;
    private readonly double allowedChances;
    private View highestView;
    private View finalized;

    /// <summary>How often four healthy leaders have followed each other since the last finalization.</summary>
    private int chances;

    public FinalizationAdvances(CheckedNodes checkedNodes, Stabilization stabilization)
        : base("Once the network is stable, blocks are finalized when enough consecutive leaders are healthy.",
            checkedNodes)
    {
        this.stabilization = stabilization;
        (PacemakerConfig pacemaker, CruiseControlConfig cruise) = checkedNodes.Spec.Parameters;
        var backoff = new TimeoutController(pacemaker);
        allowedChances =
            BaseAllowedChances + 2 * Math.Floor(backoff.MaxExponent + pacemaker.HappyPathMaxRoundFailures + 1);
        SimDuration roundTrip = stabilization.LongestDelay + stabilization.LongestDelay;
        isChecked =
            stabilization.IsLivenessRequired && cruise.MaxViewDuration + roundTrip + roundTrip < pacemaker.MaxTimeout;
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.EnteredView), typeof(Notice.Finalized)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        if (!isChecked) return;
        if (!stabilization.IsLivenessRequired)
        {
            if (entry.Notice is Notice.EnteredView entered) highestView = entered.View;
            chances = 0;
            return;
        }

        if (entry.Notice is Notice.EnteredView { View: var view } && view > highestView) OnHigherView(entry, view);
        if (entry.Notice is Notice.Finalized { Block: var block } && block.View > finalized)
        {
            finalized = block.View;
            chances = 0;
        }
    }

    private void OnHigherView(in TraceEvent entry, View view)
    {
        for (; highestView < view; highestView = highestView.Next)
        {
            if (entry.At >= stabilization.LivenessRequiredFrom && HasHealthyLeadersUpTo(highestView, entry.At))
                chances++;
        }

        if (chances > allowedChances)
            throw Violation(entry, view, $"a stable network had four healthy leaders in a row {chances} times",
                $"no block was finalized after view {finalized}");
    }

    /// <summary>Whether this view and the three before have healthy leaders.</summary>
    private bool HasHealthyLeadersUpTo(View last, SimTime at)
    {
        if (last.Value < CheckedNodes.Root.View.Value + LeadersInARow) return false;
        for (ulong back = 0; back < LeadersInARow; back++)
        {
            if (!stabilization.HasHealthyLeader(new View(last.Value - back), at)) return false;
        }

        return true;
    }
}
