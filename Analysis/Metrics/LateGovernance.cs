using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the governance transactions that are sent too late to be sealed before the run ends.</summary>
internal sealed class LateGovernance(RunSpec spec)
{
    /// <summary>A transaction that stays unsealed for longer is held up by a stall, which is reported as such.
    /// </summary>
    private static readonly SimDuration LongestSealing = SimDuration.FromSeconds(60);

    private readonly Dictionary<TransactionId, ContractCall> unsealedCalls = [];
    private readonly List<(ContractCall Call, SimTime At)> sealedCalls = [];

    public void OnSubmitted(Transaction transaction)
    {
        if (transaction.Call is { } call) unsealedCalls.TryAdd(transaction.Id, call);
    }

    public void OnStatusChanged(Notice.StatusChanged changed, SimTime at)
    {
        if (changed.Status is TransactionStatus.Sealed && unsealedCalls.Remove(changed.TransactionId, out var call))
            sealedCalls.Add((call, at));
    }

    /// <summary>The planned times of the governance transactions that are due in the run's last minute or later, and
    /// were not sealed.</summary>
    public IEnumerable<SimTime> PlannedTimesOfUnsealed(SimTime end) => (spec.Protocol?.Governance ?? [])
        .Where(act => act.At + LongestSealing > end && !WasSealed(act)).Select(act => act.At).Distinct();

    private bool WasSealed(GovernanceAct act) => sealedCalls.Exists(seal => seal.Call == act.Call && seal.At > act.At);
}
