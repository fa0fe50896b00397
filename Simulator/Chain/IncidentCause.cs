namespace FlowSim.Chain;

/// <summary>The diagnosed cause of an incident.</summary>
public enum IncidentCause : byte
{
    /// <summary>An execution node has diverged from the sealed state, while the network stays live.</summary>
    DivergedNode,

    /// <summary>Execution nodes executed blocks with the wrong version, and the network is down.</summary>
    WrongVersion,

    /// <summary>The release crashes, or changes execution results that should have stayed the same.</summary>
    FaultyRelease,

    /// <summary>Execution nodes agree, but verification nodes refuse an unsealed result.</summary>
    RefusingVerifiers,

    /// <summary>Nodes are offline.</summary>
    OfflineNodes,

    /// <summary>The network is down, and no other cause applies.</summary>
    Unknown,

    /// <summary>Repairs have not ended the outage.</summary>
    RepairFailed,
}
