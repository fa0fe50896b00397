using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts each of the clients' scripts (read-only queries) once, by when it was sent. A script is harmed if it
/// fails or is answered late, unless a planned pause explains that.</summary>
/// <remarks>The client of an offline access node sends its script again when the node is back. An answer does not name
/// its script, so a node's answers go to its waiting clients in order.</remarks>
internal sealed class ScriptFailures(PlannedPauses pauses)
{
    private readonly TimedShares harmedShares = new();
    private readonly Dictionary<int, Queue<(ClientCall Call, SimTime Sent)>> waitingByNode = [];
    private readonly HashSet<ulong> waitingIds = [];
    private bool hasScripts;

    /// <summary>The scripts that no node could execute, or that found their access node offline.</summary>
    public long Refused { get; private set; }

    public void SampleInto(PeriodSamples samples) =>
        samples.Define(SymptomSigns.ScriptLoss, period => SymptomSigns.FindWorstLoss(harmedShares, period));

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Unanswered { Call: { IsScript: true } call } when waitingIds.Add(call.Id):
                Refused++;
                if (!waitingByNode.TryGetValue(node, out var waiting)) waitingByNode[node] = waiting = new();
                waiting.Enqueue((call, at));
                break;
            case Notice.ScriptAnswered script:
                CountAnswer(node, at, hasFailed: script.State is null);
                break;
            case Notice.ScriptExecuted script:
                CountAnswer(node, at, hasFailed: script.Answer is null);
                break;
        }
    }

    /// <summary>Counts the scripts that still wait, and finds the worst two minutes; null without scripts.</summary>
    public LossWindow? FindWorst(SimTime end)
    {
        // A waiting script is harmed after the short Horizon, and an answered one only after the longer Limit, so that
        // the end of a run cannot hide an outage.
        foreach ((_, SimTime sent) in waitingByNode.Values.SelectMany(waiting => waiting))
            Count(sent, isHarmed: WaitsLonger(sent, end, TransactionTimes.Horizon));
        waitingByNode.Clear();
        return hasScripts ? LossWindows.FindWorst(harmedShares, end) : null;
    }

    private void CountAnswer(int node, SimTime now, bool hasFailed)
    {
        SimTime? waitedSince = DequeueWaiting(node, now);
        // A script that waited was counted as refused when it found its node offline.
        if (hasFailed && waitedSince is null) Refused++;
        SimTime sent = waitedSince ?? now;
        Count(sent, isHarmed: hasFailed ? !IsInPause(sent) : WaitsLonger(sent, now, TransactionTimes.Limit));
    }

    /// <summary>Dequeues a node's first client that still waits, and returns when it sent its script; null if none
    /// waits. Counts the clients before it, which have given up.</summary>
    private SimTime? DequeueWaiting(int node, SimTime now)
    {
        if (!waitingByNode.TryGetValue(node, out var waiting)) return null;
        while (waiting.TryDequeue(out var script))
        {
            waitingIds.Remove(script.Call.Id);
            if (!script.Call.HasTimedOut(script.Sent, now)) return script.Sent;
            Count(script.Sent, isHarmed: !IsInPause(script.Sent));
        }

        return null;
    }

    private void Count(SimTime sent, bool isHarmed)
    {
        hasScripts = true;
        harmedShares.Count(sent, isHarmed);
    }

    private bool IsInPause(SimTime at) =>
        pauses.PausedTimeWithin(at, at + new SimDuration(Nanoseconds: 1)) > SimDuration.Zero;

    private bool WaitsLonger(SimTime sent, SimTime now, SimDuration allowed) =>
        now - sent > allowed && now - sent - pauses.PausedTimeWithin(sent, now) > allowed;
}
