using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Execution;

/// <summary>An execution node's persisted state as the live objects themselves, which its next process takes over
/// without a copy.</summary>
/// <remarks>Nothing is pruned while sealing is halted, so a copy per restart would take quadratic time. Only a backup,
/// clone or repair makes one.</remarks>
internal sealed class OpenDatabase(ExecutionArchive archive, Seal lastSeal) : IRepairable, IExecutionDatabase
{
    public ExecutionArchive Archive => archive;

    public Seal LastSeal => lastSeal;

    public Height LastExecuted => archive.Plan.LastExecuted.Block.Height;

    public Height LastMatching => archive.Plan.LastMatching;

    public bool ContradictsSeal => archive.Plan.ContradictsSeal;

    public ExecutionDisk Copy() => archive.Copy(lastSeal);

    public object Repaired(Remedy what) => Copy().Repaired(what);
}
