using FlowSim.Upgrades;

namespace FlowSim.Analysis.Measures;

/// <summary>The conditions under which a bug made a node diverge.</summary>
/// <param name="When">The age of the processes that the bug strikes: cold (recently started), warm, or any.</param>
/// <param name="Blocks">For a cold process, how many blocks it had processed since its start; otherwise 0.</param>
/// <param name="Memory">The number of blocks for which a process is cold.</param>
/// <param name="IsByChance">Whether other processes could have computed the correct result.</param>
/// <param name="IsNodeSpecific">Whether only some nodes have the bug.</param>
internal sealed record BugTrigger(ProcessAge When, ulong Blocks, ulong Memory, bool IsByChance, bool IsNodeSpecific)
{
    /// <summary>The conditions as scenario files name them.</summary>
    public IEnumerable<string> Names
    {
        get
        {
            if (When is ProcessAge.Cold) yield return "cold";
            if (When is ProcessAge.Warm) yield return "warm";
            if (IsByChance) yield return "share";
            if (IsNodeSpecific) yield return "of";
        }
    }

    public static BugTrigger Of(BugConditions conditions,
        ulong blocks) => new(conditions.When, blocks, conditions.Memory,
        IsByChance: conditions.SharePerMillion is not null, IsNodeSpecific: conditions.Nodes is not null);
}
