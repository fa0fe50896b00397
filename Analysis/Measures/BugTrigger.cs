using FlowSim.Upgrades;

namespace FlowSim.Analysis.Measures;

/// <summary>The conditions under which a bug made a node diverge.</summary>
/// <param name="Blocks">For a cold process, how many blocks it had reached since its start; otherwise 0.</param>
/// <param name="Memory">The number of blocks for which a process is cold.</param>
/// <param name="IsByChance">Whether other processes could have computed the correct result.</param>
/// <param name="IsNodeSpecific">Whether only some nodes have the bug.</param>
internal sealed record BugTrigger(ProcessAge When, ulong Blocks, ulong Memory, bool IsByChance, bool IsNodeSpecific)
{
    /// <summary>The conditions, named after their keys.</summary>
    public IEnumerable<string> Names => ((string?[])
    [
        When is ProcessAge.Cold ? "cold" : null, When is ProcessAge.Warm ? "warm" : null,
        IsByChance ? "share" : null, IsNodeSpecific ? "of" : null,
    ]).OfType<string>();

    public static BugTrigger Of(BugConditions met, ulong blocks) =>
        new(met.When, blocks, met.Memory, met.SharePerMillion is not null, met.Nodes is not null);
}
