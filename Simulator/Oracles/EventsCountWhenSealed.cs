using FlowSim.ProtocolState;

namespace FlowSim.Oracles;

/// <summary>
/// Checks that service events take effect when sealed. An epoch service event without effect is invalid, so the chain
/// must then be in epoch fallback mode.
/// </summary>
internal sealed class EventsCountWhenSealed(CheckedNodes checkedNodes) : FinalizedStates(
    "A service event changes the next epoch in the block that seals its result.", checkedNodes)
{
    protected override void Judge(in TraceEvent entry, in StateStep step)
    {
        if (step.IsChange) JudgeChanges(entry, step);
        foreach (ServiceEvent sealedEvent in step.SealedEvents()) JudgeEffect(entry, step, sealedEvent);
    }

    private void JudgeChanges(in TraceEvent entry, in StateStep step)
    {
        // At a switchover the former next epoch becomes the current one, so any next epoch is new.
        EpochEntry? before = step.IsSwitchover ? null : step.Before.Epochs.Next;
        if (step.After.Epochs.Next is { } next)
        {
            if (next.Setup.Key != before?.Setup.Key && !SealsSetup(step, next.Setup.Key))
                throw Violation(entry, step.View, $"epoch {next.Counter} is set up", "the block seals no such event");
            if (next.Commit is { } commit && before?.Commit?.Key != commit.Key && !SealsCommit(step, commit.Key))
                throw Violation(entry, step.View, $"epoch {next.Counter} is committed",
                    "the block seals no such event");
        }

        if (step.IsSwitchover) return;
        foreach (NodeId node in step.After.Epochs.Current.Ejected)
        {
            if (!step.Before.IsEjected(node) && !SealsEjection(step, node))
                throw Violation(entry, step.View, $"{CheckedNodes.NameOf(node)} is ejected",
                    "the block seals no such event");
        }
    }

    private void JudgeEffect(in TraceEvent entry, in StateStep step, ServiceEvent sealedEvent)
    {
        EpochState after = step.After.Epochs;
        switch (sealedEvent)
        {
            case ServiceEvent.EjectNode { Id: var node }
                when IsUnejectedMember(after.Current, node) || IsUnejectedMember(after.Next, node):
                throw Violation(entry, step.View, $"the block seals that {CheckedNodes.NameOf(node)} is ejected",
                    "it is still a member");
            case ServiceEvent.EpochSetup setup when !after.IsFallback && after.Next?.Setup.Key != setup.Key
                && !step.SealsRecovery():
                throw Violation(entry, step.View, $"the block seals that epoch {setup.Counter} is set up",
                    "it is not, and EFM is not active");
            case ServiceEvent.EpochCommit commit when !after.IsFallback && after.Next?.Commit?.Key != commit.Key
                && !step.SealsRecovery():
                throw Violation(entry, step.View, $"the block seals that epoch {commit.Counter} is committed",
                    "it is not, and EFM is not active");
        }
    }

    private static bool IsUnejectedMember(EpochEntry? epoch, NodeId node) =>
        epoch is not null && epoch.HasMember(node) && !epoch.HasEjected(node);

    private static bool SealsSetup(in StateStep step, ulong key)
    {
        foreach (ServiceEvent sealedEvent in step.SealedEvents())
        {
            if (sealedEvent is ServiceEvent.EpochSetup && sealedEvent.Key == key) return true;
            if (sealedEvent is ServiceEvent.EpochRecover { Setup: var setup } && setup.Key == key) return true;
        }

        return false;
    }

    private static bool SealsCommit(in StateStep step, ulong key)
    {
        foreach (ServiceEvent sealedEvent in step.SealedEvents())
        {
            if (sealedEvent is ServiceEvent.EpochCommit && sealedEvent.Key == key) return true;
            if (sealedEvent is ServiceEvent.EpochRecover { Commit: var commit } && commit.Key == key) return true;
        }

        return false;
    }

    private static bool SealsEjection(in StateStep step, NodeId node)
    {
        foreach (ServiceEvent sealedEvent in step.SealedEvents())
            if (sealedEvent is ServiceEvent.EjectNode { Id: var id } && id == node) return true;
        return false;
    }
}
