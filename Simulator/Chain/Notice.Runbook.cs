namespace FlowSim.Chain;

/// <content>Trace events of operators who follow the runbook. Each <c>Into</c> adds an arbitrary tag of its type and
/// three values to the run's digest.</content>
public abstract partial record Notice
{
    /// <summary>Operators have diagnosed the cause of an incident, and begin the runbook steps for it.</summary>
    /// <param name="IsOutage">Whether the network is down.</param>
    public sealed record Diagnosed(IncidentCause Cause, bool IsOutage) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(173, (ulong)Cause, IsOutage ? 1UL : 0, 0);
    }

    /// <summary>The node's operator takes a step of the runbook.</summary>
    public sealed record StepTaken : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(175, 0, 0, 0);
    }

    /// <summary>Operators cancel the upgrade.</summary>
    public sealed record CalledOff : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(174, 0, 0, 0);
    }
}
