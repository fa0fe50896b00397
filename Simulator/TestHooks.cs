using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Pipeline;

namespace FlowSim;

/// <summary>Injection points: replace the honest defaults by another event queue, an injected bug or an
/// adversary.</summary>
/// <param name="Queue">Makes the event queue.</param>
/// <param name="MakeCore">Makes a consensus node's core.</param>
/// <param name="Schedule">Decides when each message arrives; null leaves that to the network.</param>
/// <param name="Engine">Replaces a node's role engine; null to keep it.</param>
/// <param name="ProtocolState">Replaces the engine that keeps a node's protocol state; null to keep it.</param>
/// <param name="DigestListener">Receives every input to the digest; null for none.</param>
internal sealed record TestHooks(
    Func<IEventQueue> Queue, Func<ReplicaStart, ICore> MakeCore, DeliverySchedule? Schedule = null,
    Func<EngineStart, IEngine?, IEngine?>? Engine = null, Func<EngineStart, IEngine, IEngine>? ProtocolState = null,
    DigestListener? DigestListener = null)
{
    public static readonly TestHooks Default = new(() => new TimingWheel(), start => new Replica(start));

    /// <summary>Whether a view change takes no disk write, as in the recordings of flow-go's networks.</summary>
    public bool HasFreeViewChanges { get; init; }

    /// <summary>Replaces the operators' judgement of whether a working node has caught up.</summary>
    internal Func<int, bool>? HasCaughtUp { get; init; }

    /// <summary>Whether all nodes run the default core, role engine and protocol state engine.</summary>
    internal bool UsesDefaultNodes =>
        ReferenceEquals(MakeCore, Default.MakeCore) && Engine is null && ProtocolState is null;

    /// <summary>The honest protocol on a given event queue.</summary>
    public static TestHooks WithQueue(QueueKind queue) =>
        queue == QueueKind.SimSharp ? Default with { Queue = () => new SimSharpQueue() } : Default;
}
