using System.Runtime.CompilerServices;
using FlowSim.Access;
using FlowSim.Clusters;
using FlowSim.Epochs;
using FlowSim.Execution;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Roles;
using FlowSim.Sealing;
using FlowSim.Verification;

namespace FlowSim;

/// <summary>A running node's core (protocol state machine), with direct references to its message handlers.</summary>
/// <remarks>
/// A core is up to three wrappers around a replica or follower and a role engine. The wrappers only forward most
/// messages, each at the price of a cache miss and an indirect call, so this struct bypasses them. It does not for
/// other core or engine types, such as Byzantine or test ones.
/// </remarks>
internal readonly struct RunningCore
{
    private readonly Follower? follower;
    private readonly IEngine? roleEngine;
    private readonly AccessEngine? access;
    private readonly bool neverReactsToReceipts;

    public RunningCore(ICore core)
    {
        Core = core;
        ICore chain = (core as Joiner)?.Node ?? core;
        if (chain is RoleNode node)
            (chain, roleEngine) = (node.Chain, RoleEngineOf(node));
        (Replica, follower) = (chain as Replica, chain as Follower);
        if (roleEngine is not (ConsensusEngine or CollectionEngine or AccessEngine or VerificationEngine))
            roleEngine = null;
        access = roleEngine as AccessEngine;
        neverReactsToReceipts = roleEngine is ConsensusEngine or VerificationEngine;
    }

    /// <summary>The node's protocol state machine; null if the process is down.</summary>
    public ICore? Core { get; }

    /// <summary>The node's honest main-chain consensus replica, if any.</summary>
    public Replica? Replica { get; }

    /// <summary>The node's consensus engine, if any.</summary>
    public ConsensusEngine? SealingEngine => roleEngine as ConsensusEngine;

    /// <summary>The node's verification engine, if any.</summary>
    public VerificationEngine? Verifier => roleEngine as VerificationEngine;

    /// <summary>The node's cluster replicas, if it has a collection engine.</summary>
    public ClusterReplicas? Replicas => (roleEngine as CollectionEngine)?.Replicas;

    /// <summary>The node's execution engine, if any.</summary>
    public ExecutionEngine? Executor =>
        ((Core as Joiner)?.Node ?? Core) is RoleNode node ? RoleEngineOf(node) as ExecutionEngine : null;

    public bool HasBuiltInEngine => roleEngine is not null || Executor is not null;

    /// <summary>The height below which guarantees and receipts cause no effects at the node. Valid until the node gets
    /// any other input.</summary>
    public Height DeferrableBelow =>
        neverReactsToReceipts ? new Height(ulong.MaxValue) : access?.LowestRelevantHeight ?? default;

    public ReceiptUse ReceiptUse => roleEngine switch
    {
        AccessEngine => ReceiptUse.FirstOfBlock,
        VerificationEngine => ReceiptUse.None,
        _ => ReceiptUse.All,
    };

    /// <summary>Whether the node processes a message now.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool WouldRead(NodeId from, Message message, bool checksSenders) =>
        Filter(from, message, checksSenders) == FilterResult.Reading;

    /// <summary>Classifies a sender's message before validation.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public FilterResult Filter(NodeId from, Message message, bool checksSenders) =>
        !checksSenders || Core!.Admits(from, message) ? Filter(message) : FilterResult.Nothing;

    private static IEngine RoleEngineOf(RoleNode node) =>
        (node.Engine as ProtocolStateEngine)?.RoleEngine ?? node.Engine;

    /// <summary>Asks the innermost handler of a message. Naming its type avoids an interface call.</summary>
    private FilterResult Filter(Message message)
    {
        MessageKind kind = message.CachedKind;
        if (kind.IsMainChain())
            return Replica?.Filter(message) ?? follower?.Filter(message) ?? Core!.Filter(message);
        if (ProtocolStateEngine.ReadsItself(kind)) return Core!.Filter(message);
        return roleEngine switch
        {
            ConsensusEngine consensus => consensus.Filter(message),
            CollectionEngine collection => collection.Filter(message),
            AccessEngine engine => engine.Filter(message),
            VerificationEngine verification => verification.Filter(message),
            _ => Core!.Filter(message),
        };
    }

    /// <summary>Handles a validated message.</summary>
    public void Receive(SimTime now, NodeId from, Message message, Effects into)
    {
        MessageKind kind = message.CachedKind;
        if (kind.IsMainChain()) StepChain(now, new Input(InputKind.Received, from, message), into);
        else if (roleEngine is null || ProtocolStateEngine.ReadsItself(kind))
            Core!.Step(now, new Input(InputKind.Received, from, message), into);
        else if (roleEngine is ConsensusEngine consensus) consensus.Receive(now, from, message, into);
        else if (roleEngine is CollectionEngine collection) collection.Receive(now, from, message, into);
        else roleEngine.Receive(now, from, message, into);
    }

    /// <summary>Handles an input other than a message.</summary>
    public void Step(SimTime now, in Input input, Effects into)
    {
        if (input.Kind is InputKind.TimerFired or InputKind.SyncTimerFired) StepChain(now, input, into);
        else Core!.Step(now, input, into);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void StepChain(SimTime now, in Input input, Effects into)
    {
        if (Replica is not null) Replica.Step(now, input, into);
        else if (follower is not null) follower.Step(now, input, into);
        else Core!.Step(now, input, into);
    }
}
