using FlowSim.ProtocolState;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>The recordings' notation for protocol state values.</summary>
internal static class RecordedProtocol
{
    private static readonly View UnreachableView = new(ulong.MaxValue / 2);

    /// <summary>An epoch state whose deadlines never arrive.</summary>
    public static readonly EpochState EndlessEpoch = new(
        Previous: null,
        Current: EpochEntry.Of(new ServiceEvent.EpochSetup(
            Counter: 0, new EpochViews(new View(0), UnreachableView, UnreachableView, UnreachableView, UnreachableView),
            Participants: [], Clusters: [],
            RandomSource: [], TargetDurationSeconds: 0, TargetEndTimeSeconds: 0)),
        Next: null,
        IsFallback: false);

    /// <summary>A fault, as the recording names it.</summary>
    public static string Format(ProtocolStateFault fault) => ToCamelCase(fault.ToString());

    /// <summary>A state machine's telemetry for an event: its arrival and its outcome.</summary>
    public static string Format(EventOutcome outcome)
    {
        string verdict = outcome.Verdict == EventVerdict.Processed ? "processed" : "invalid";
        string error = outcome.Verdict == EventVerdict.Processed ? "" : " " + ToCamelCase(outcome.Verdict.ToString());
        string machine = ToCamelCase(outcome.Machine.ToString());
        return string.Create(CultureInfo.InvariantCulture,
            $"{machine} received {outcome.Event}, {machine} {verdict} {outcome.Event}{error}");
    }

    private static string ToCamelCase(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
