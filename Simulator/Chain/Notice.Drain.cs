namespace FlowSim.Chain;

/// <summary>An event of a drain: an upgrade that seals the old blocks before any node changes its image.</summary>
public enum DrainStep : byte
{
    /// <summary>An execution node's operator sets a manual stop, at which the process stays up.</summary>
    StopSet,

    /// <summary>A restart has erased the manual stop, so the version beacon's stop applies.</summary>
    StopLost,

    /// <summary>An execution node has reached its manual stop. It still serves chunk data.</summary>
    Stopped,

    /// <summary>An execution node that exited at the height starts its old image with execution paused.</summary>
    Paused,

    /// <summary>An execution node that exited at the height gets the release before its turn.</summary>
    AutoUpgrade,

    /// <summary>The last old block is sealed, so verification nodes restart.</summary>
    Sealed,

    /// <summary>Sealing has stalled until the deadline; verification nodes restart anyway.</summary>
    SealOverdue,

    /// <summary>The old verification nodes are down, so execution nodes upgrade.</summary>
    VerifiersDown,

    /// <summary>A verification node still has the old image at the deadline; execution nodes upgrade anyway.</summary>
    VerifierOverdue,

    /// <summary>No version beacon has the boundary, so execution nodes restart to clear their stops.</summary>
    Unannounced,

    /// <summary>A version beacon with the boundary at another height is sealed.</summary>
    Moved,

    /// <summary>A version beacon without the boundary is sealed.</summary>
    Cancelled,

    /// <summary>A running execution node gets a manual stop at the moved boundary.</summary>
    StopResent,

    /// <summary>A running execution node gets a manual stop that it never reaches.</summary>
    StopLifted,

    /// <summary>An execution node restarts with its old image, to clear the stop at a former boundary.</summary>
    Restarted,
}

/// <content>Trace events of a drain. The number passed to the digest is an arbitrary tag of the type.</content>
public abstract partial record Notice
{
    /// <summary>An event of a drain. One that concerns no single node is reported at the first node.</summary>
    /// <param name="Boundary">The first height under the new rules.</param>
    public sealed record Draining(DrainStep Step, Height Boundary) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(133, (ulong)Step, Boundary.Value, 0);
    }
}
