namespace FlowSim.Analysis.Measures;

/// <summary>The kind of event after which a node may diverge.</summary>
/// <remarks>Run records store the number, so a new kind goes last.</remarks>
public enum CaseKind : byte
{
    /// <summary>The operator restarted the node with another image.</summary>
    Upgrade,

    /// <summary>The node crashed or was stopped, and restarted with whatever image was on its disk.</summary>
    Restart,

    /// <summary>The node started from a backup of its own disk.</summary>
    Restore,

    /// <summary>The node started from a copy of another node's disk.</summary>
    Copy,

    /// <summary>The node bootstrapped from a root snapshot, as a new node or after losing its disk.</summary>
    Join,

    /// <summary>The node was still on the old version at activation.</summary>
    OldVersion,

    /// <summary>
    /// The node started with the run. This matters only if it diverges before any other event listed here.
    /// </summary>
    FirstStart,
}
