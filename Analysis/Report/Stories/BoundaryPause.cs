using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>Tells which nodes switch images during a planned pause at a version boundary.</summary>
internal sealed class BoundaryPause(RunSpec spec, RecordedTimeline timeline, Disruption pause)
{
    /// <summary>The verification nodes for which execution nodes wait; none without a drain.</summary>
    public int[] AwaitedVerifiers =>
        VerifiersSwitchFirst ? [.. ListImageSwitches(Role.Verification).Select(entry => entry.Node)] : [];

    /// <summary>The end of a sentence that begins "Sealing stops, as planned".</summary>
    public string Reason
    {
        get
        {
            bool executionNodesSwitch = ListImageSwitches(Role.Execution).Any();
            if (VerifiersSwitchFirst)
            {
                return ": execution nodes wait while verification nodes switch images"
                    + (executionNodesSwitch ? ", and then switch too." : ".");
            }

            return IsDrained && !executionNodesSwitch
                ? ", while execution nodes wait at their manual stop."
                : ", while execution nodes switch images.";
        }
    }

    /// <summary>Whether execution nodes had stopped or paused for a drain by the end of the pause.</summary>
    private bool IsDrained => timeline.Events.Any(entry => entry.Kind is TimelineEventKind.Draining
        && entry.At <= pause.During.Until && (DrainStep)entry.Value is DrainStep.Stopped or DrainStep.Paused);

    private bool VerifiersSwitchFirst => IsDrained && FirstSwitch(Role.Verification) is { } first
        && !(FirstSwitch(Role.Execution) <= first);

    private SimTime? FirstSwitch(Role role) => ListImageSwitches(role).Min(entry => (SimTime?)entry.At);

    /// <summary>The starts within the pause at which a role's nodes have another image than before.</summary>
    private IEnumerable<TimelineEvent> ListImageSwitches(Role role) =>
        from start in timeline.Events
        // The value of such an event is the image that the node runs.
        where start.Kind is TimelineEventKind.Runs && spec.Nodes[start.Node].Role == role
        group start by start.Node into starts
        from pair in starts.Zip(starts.Skip(1))
        where pair.First.Value != pair.Second.Value
        where pause.During.From <= pair.Second.At && pair.Second.At <= pause.During.Until
        select pair.Second;
}
