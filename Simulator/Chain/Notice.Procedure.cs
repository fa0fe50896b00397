namespace FlowSim.Chain;

/// <summary>How far a user's procedure has come. Run records store the number.</summary>
public enum ProcedureStage : byte
{
    /// <summary>Its rollout is due.</summary>
    Began,

    /// <summary>It is still at work after the time that the scenario allows.</summary>
    Overran,

    /// <summary>It has ended, and the nodes that it restarted are back.</summary>
    Ended,
}

/// <content>Trace events of a user's upgrade procedure, all reported at the first node. Each <c>Into</c> adds an
/// arbitrary tag of its type and three values to the run's digest.</content>
public abstract partial record Notice
{
    /// <summary>A rollout's procedure reaches a stage.</summary>
    public sealed record ProcedureReached(int Rollout, ProcedureStage Stage) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(184, (ulong)Rollout, (ulong)Stage, 0);
    }

    /// <summary>A rollout's procedure adds a line to the report's account of the run.</summary>
    public sealed record ProcedureNote(int Rollout, string Text) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(185, (ulong)Rollout, Mix64.OfText(Text), 0);
    }

    /// <summary>A rollout's procedure declares that a role's work stops for some time.</summary>
    public sealed record PausePlanned(int Rollout, Role Role, SimDuration Length) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(186, (ulong)Rollout, (ulong)Role, (ulong)Length.Nanoseconds);
    }
}
