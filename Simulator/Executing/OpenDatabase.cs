using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Executing;

/// <summary>An execution node's database in place, which its next process takes over.</summary>
/// <remarks>Nothing is pruned while sealing is halted, so a copy per restart would take quadratic time. Only a backup,
/// clone, diagnosis or repair makes one.</remarks>
internal sealed class OpenDatabase(ExecutionArchive archive, Seal lastSeal) : IMendable, IExecutionDatabase
{
    public ExecutionArchive Archive => archive;

    public Seal LastSeal => lastSeal;

    /// <summary>The state when this is first read, which must be before the node's next event.</summary>
    public ExecutionDisk Copy => field ??= archive.Written(lastSeal);

    public Height LastExecuted => Copy.LastExecuted;

    public Height LastMatching => Copy.LastMatching;

    public bool ContradictsSeal => Copy.ContradictsSeal;

    public object Mended(Remedy what) => Copy.Mended(what);
}
