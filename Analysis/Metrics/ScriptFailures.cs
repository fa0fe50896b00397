using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts clients' scripts by their time. One that fails in a planned pause is excused.</summary>
internal sealed class ScriptFailures(PlannedPauses pauses)
{
    private readonly TimedShares scripts = new();
    private bool hasAny;

    public void On(Notice notice, SimTime at)
    {
        bool? hasFailed = notice switch
        {
            Notice.Unanswered { Call.IsScript: true } => true,
            Notice.ScriptAnswered script => script.State is null,
            Notice.ScriptExecuted script => script.Answer is null,
            _ => null,
        };
        if (hasFailed is null) return;
        hasAny = true;
        scripts.Count(at, hasFailed.Value && pauses.Within(at, at + new SimDuration(1)) == SimDuration.Zero);
    }

    /// <summary>Null without scripts.</summary>
    public LossWindow? FindWorst(SimTime end) => hasAny ? LossWindows.FindWorst(scripts, end) : null;
}
