using FlowSim.ProtocolState;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>The recordings' notation for protocol state values.</summary>
internal static class RecordedProtocol
{
    private static readonly View Never = new(ulong.MaxValue / 2);

    /// <summary>An epoch state whose deadlines never arrive.</summary>
    public static readonly EpochState EndlessEpoch = new(
        Previous: null,
        Current: EpochEntry.Of(new ServiceEvent.EpochSetup(
            Counter: 0, new EpochViews(new View(0), Never, Never, Never, Never), Participants: [], Clusters: [],
            RandomSource: [], TargetDurationSeconds: 0, TargetEndTimeSeconds: 0)),
        Next: null,
        IsFallback: false);

    /// <summary>A fault, as the recording names it.</summary>
    public static string Spelled(ProtocolStateFault fault) => Lower(fault.ToString());

    /// <summary>A state machine's telemetry for an event: its arrival and its outcome.</summary>
    public static string Spelled(EventOutcome outcome)
    {
        string verdict = outcome.Verdict == EventVerdict.Processed ? "processed" : "invalid";
        string error = outcome.Verdict == EventVerdict.Processed ? "" : " " + Lower(outcome.Verdict.ToString());
        string machine = Lower(outcome.Machine.ToString());
        return string.Create(CultureInfo.InvariantCulture,
            $"{machine} received {outcome.Event}, {machine} {verdict} {outcome.Event}{error}");
    }

    private static string Lower(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
