using FlowSim.Contracts;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>Which of the boundaries and versions that governance asks for hold, as far as the chain has got.</summary>
/// <remarks>A call that is still to come counts as granted as long as the next block could grant it. So what holds for
/// a block is settled by the time that it is executed or final, whichever comes first.</remarks>
internal sealed class GrantedVersions
{
    private readonly BoundaryCalls final;
    private readonly List<ContractCall> pending;
    private readonly ServiceEvent.Activation[] activations;
    private Height newest;
    private Block? finalBlock;

    public GrantedVersions(ProtocolSpec? protocol)
    {
        Asked = [.. (protocol?.Governance ?? []).OrderBy(act => act.At).Select(act => act.Call)];
        pending = [.. Asked.Where(BoundaryCalls.IsOne)];
        activations = [.. Asked.OfType<ContractCall.Emit>().Select(emit => emit.Event)
            .OfType<ServiceEvent.Activation>()];
        final = new BoundaryCalls(VersionTable.Empty(protocol?.FreezePeriod ?? 0));
        Boundaries = Expected(final.Table);
    }

    /// <summary>The calls of governance, in the order of their times.</summary>
    public IReadOnlyList<ContractCall> Asked { get; }

    /// <summary>The boundaries that hold or are still expected, by height.</summary>
    public IReadOnlyList<VersionBoundary> Boundaries { get; private set; }

    /// <summary>The next block is final. Returns whether the boundaries changed.</summary>
    public bool Finalized(Block block)
    {
        finalBlock = block;
        if (pending.Count == 0) return false;
        foreach (ContractCall call in BoundaryCalls.In(block))
        {
            final.Execute(call, block.Height);
            pending.Remove(call);
        }

        return Learn(final.Table, block.Height);
    }

    /// <summary>A block is executed, perhaps before it is final. Returns whether the boundaries changed.</summary>
    public bool Executed(ExecutionResult result) => pending.Count > 0 && result.Height > newest
        && result.Contracts is SystemContracts contracts && Learn(contracts.Versions, result.Height);

    /// <summary>Whether every view from which governance asked for a version has passed without it.</summary>
    public bool HasLapsed(SpecifiedChange change) => finalBlock is { State: KeyValueSnapshot state } block
        && !change.Applies(block.Height, state, null)
        && activations.Any(change.IsAnnouncedBy)
        && activations.Where(change.IsAnnouncedBy).All(asked => asked.ActiveView <= block.View);

    private bool Learn(VersionTable table, Height height)
    {
        if (height < newest && pending.Count > 0) return false;
        if (height > newest) newest = height;
        IReadOnlyList<VersionBoundary> before = Boundaries;
        Boundaries = Expected(table);
        return !Boundaries.SequenceEqual(before);
    }

    /// <remarks>Nodes drop a beacon whose versions fall, so a boundary below an earlier one asks for nothing.</remarks>
    private List<VersionBoundary> Expected(VersionTable table)
    {
        BoundaryCalls next = new(table);
        foreach (ContractCall call in pending) next.Execute(call, newest.Next);
        List<VersionBoundary> rising = [];
        SemanticVersion? minimum = null;
        foreach (VersionBoundary boundary in next.Table.Boundaries.Skip(1))
        {
            if (SemanticVersion.Parse(boundary.Version) is not { } version || version.CompareTo(minimum) < 0) continue;
            minimum = version;
            rising.Add(boundary);
        }

        return rising;
    }
}
