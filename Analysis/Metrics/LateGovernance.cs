using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the governance transactions that are sent too late to be sealed before the run ends.</summary>
internal sealed class LateGovernance(RunSpec spec)
{
    /// <summary>A transaction that stays unsealed for longer is held up by a stall, which is reported as such.
    /// </summary>
    private static readonly SimDuration LongestSealing = SimDuration.FromSeconds(60);

    private readonly Dictionary<TransactionId, ContractCall> submitted = [];
    private readonly List<(ContractCall Call, SimTime At)> seals = [];

    public void Submitted(Transaction transaction)
    {
        if (transaction.Call is { } call) submitted.TryAdd(transaction.Id, call);
    }

    public void Changed(Notice.StatusChanged changed, SimTime at)
    {
        if (changed.Status is TransactionStatus.Sealed && submitted.Remove(changed.TransactionId, out var call))
            seals.Add((call, at));
    }

    /// <summary>The planned times of the governance transactions that are due in the run's last minute or later, and
    /// were not sealed.</summary>
    public IEnumerable<SimTime> Unsealed(SimTime end) => (spec.Protocol?.Governance ?? [])
        .Where(act => act.At + LongestSealing > end && !WasSealed(act)).Select(act => act.At).Distinct();

    private bool WasSealed(GovernanceAct act) => seals.Exists(seal => seal.Call == act.Call && seal.At > act.At);
}
