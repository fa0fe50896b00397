namespace FlowSim.Chain;

/// <summary>An event of a drain: an upgrade that seals the old blocks before any node changes its image.</summary>
public enum DrainStep : byte
{
    /// <summary>An execution node's operator sets a manual stop, at which the process stays up.</summary>
    StopSet,

    /// <summary>A restart has erased the manual stop, and the version beacon keeps it from being set again.</summary>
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
}

/// <content>Trace events of a drain.</content>
public abstract partial record Notice
{
    /// <summary>An event of a drain. One that concerns no single node is reported at the first node.</summary>
    /// <param name="Boundary">The first height under the new rules.</param>
    public sealed record Draining(DrainStep Step, Height Boundary) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(133, (ulong)Step, Boundary.Value, 0);
    }
}
