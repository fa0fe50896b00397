using FlowSim.Contracts;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>Tracks which of the version boundaries and versions requested by governance the chain has accepted so
/// far.</summary>
/// <remarks>
/// A pending governance call is assumed to succeed as long as it would succeed in the next block. So a block's rules
/// are decided once it is executed or finalized, whichever comes first.
/// </remarks>
internal sealed class GrantedVersions
{
    /// <summary>The version beacon contract after the calls in finalized blocks.</summary>
    private readonly BoundaryCalls finalizedCalls;

    /// <summary>Governance's calls to that contract that are not yet in a finalized block.</summary>
    private readonly List<ContractCall> pendingCalls;
    private readonly ServiceEvent.Activation[] requestedActivations;
    private Height highestSeenHeight;
    private Block? lastFinalizedBlock;

    public GrantedVersions(ProtocolSpec? protocol)
    {
        GovernanceCalls = [.. (protocol?.Governance ?? []).OrderBy(act => act.At).Select(act => act.Call)];
        pendingCalls = [.. GovernanceCalls.Where(BoundaryCalls.IsBoundaryCall)];
        requestedActivations = [.. GovernanceCalls.OfType<ContractCall.Emit>().Select(emit => emit.Event)
            .OfType<ServiceEvent.Activation>()];
        finalizedCalls = new BoundaryCalls(VersionTable.Empty(protocol?.FreezePeriod ?? 0));
        Boundaries = PredictBoundaries(finalizedCalls.Table);
    }

    /// <summary>The governance calls, in time order.</summary>
    public IReadOnlyList<ContractCall> GovernanceCalls { get; }

    /// <summary>The version boundaries that are accepted or still expected, by height.</summary>
    public IReadOnlyList<VersionBoundary> Boundaries { get; private set; }

    /// <summary>Handles the next finalized block. Returns whether the boundaries changed.</summary>
    public bool OnFinalized(Block block)
    {
        lastFinalizedBlock = block;
        if (pendingCalls.Count == 0) return false;
        foreach (ContractCall call in BoundaryCalls.CallsIn(block))
        {
            finalizedCalls.Execute(call, block.Height);
            pendingCalls.Remove(call);
        }

        return UpdateBoundaries(finalizedCalls.Table, block.Height);
    }

    /// <summary>Handles an executed, possibly unfinalized block. Returns whether the boundaries changed.</summary>
    public bool OnExecuted(ExecutionResult result) => pendingCalls.Count > 0 && result.Height > highestSeenHeight
        && result.Contracts is SystemContracts contracts && UpdateBoundaries(contracts.Versions, result.Height);

    /// <summary>Whether all activation views requested for a version have passed without it activating.</summary>
    public bool HasLapsed(SpecifiedChange change) => lastFinalizedBlock is { State: KeyValueSnapshot state } block
        && !change.Applies(block.Height, state, sporked: null)
        && requestedActivations.Any(change.IsAnnouncedBy)
        && requestedActivations.Where(change.IsAnnouncedBy).All(requested => requested.ActiveView <= block.View);

    private bool UpdateBoundaries(VersionTable table, Height height)
    {
        // The prediction from a higher executed block is the better one.
        if (height < highestSeenHeight && pendingCalls.Count > 0) return false;
        if (height > highestSeenHeight) highestSeenHeight = height;
        IReadOnlyList<VersionBoundary> previousBoundaries = Boundaries;
        Boundaries = PredictBoundaries(table);
        return !Boundaries.SequenceEqual(previousBoundaries);
    }

    /// <summary>
    /// The version boundaries expected once the pending calls are executed. A boundary with a lower version than an
    /// earlier boundary is ignored: it is a minimum, which the nodes that passed the earlier one meet already.
    /// </summary>
    private List<VersionBoundary> PredictBoundaries(VersionTable table)
    {
        BoundaryCalls predicted = new(table);
        foreach (ContractCall call in pendingCalls) predicted.Execute(call, highestSeenHeight.Next);
        List<VersionBoundary> rising = [];
        SemanticVersion? minimum = null;
        // The table's first entry is the contract's initial boundary, which nobody requested.
        foreach (VersionBoundary boundary in predicted.Table.Boundaries.Skip(1))
        {
            // Every version compares higher than null, so the first valid boundary is kept.
            if (SemanticVersion.Parse(boundary.Version) is not { } version || version.CompareTo(minimum) < 0) continue;
            minimum = version;
            rising.Add(boundary);
        }

        return rising;
    }
}
