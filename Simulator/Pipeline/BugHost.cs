using FlowSim.HotStuff;
using FlowSim.Upgrades;

namespace FlowSim.Pipeline;

/// <summary>Decides whether one process meets the conditions of its image's bugs.</summary>
/// <remarks>A process's age is the number of blocks since the first that it works on. It is cold while younger than a
/// bug's <c>Memory</c>, and warm afterwards. A restored execution node is therefore cold on the oldest blocks that it
/// executes, and a verifier that waits for results is still cold when they come.</remarks>
/// <param name="node">The node's index.</param>
/// <param name="start">The process's start. The processes with which a run begins are never cold.</param>
internal sealed class BugHost(int node, Role role, EngineStart start)
{
    private const long Million = 1_000_000;

    private readonly Height networkHead = start.NetworkHead ?? default;
    private readonly bool predatesRun = start.NetworkHead is null && start.Snapshot is null;
    private Height? firstHeight;
    private Notice.BugTriggered? unreported;

    /// <summary>Records that the process executes a chunk or script.</summary>
    public void OnExecute(Height height) => firstHeight ??= height;

    /// <summary>Records that a finalized block offers work on a height. So a process that has caught up ages even if
    /// no chunk or script is assigned to it.</summary>
    public void OnFinalized(Block block, Height height)
    {
        if (block.Height > networkHead) firstHeight ??= height;
    }

    /// <summary>Whether the process deviates on a chunk that a bug affects.</summary>
    /// <param name="index">The bug's index in the image.</param>
    /// <param name="draw">A random number for this bug, process and chunk.</param>
    public bool Deviates(int index, BugConditions conditions, Height height, ulong draw)
    {
        ulong? age = predatesRun ? null : height.Value - ulong.Min(height.Value, firstHeight!.Value.Value);
        bool isCold = age < conditions.Memory;
        bool matchesAge = conditions.When switch
        {
            ProcessAge.Cold => isCold,
            ProcessAge.Warm => !isCold && role != Role.Verification,
            _ => true,
        };
        if (!matchesAge || conditions.Nodes?.Contains(node) is false) return false;
        if (KeyedRandom.Below(draw, Million) >= conditions.SharePerMillion) return false;
        unreported ??= new Notice.BugTriggered(height, index, isCold ? age!.Value + 1 : 0);
        return true;
    }

    /// <summary>Reports the first bug that was triggered since the last report, if any.</summary>
    public void Report(Effects into)
    {
        if (unreported is not null) into.Report(unreported);
        unreported = null;
    }
}
