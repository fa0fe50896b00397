using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>Tests whether a record can be a run of one strategy of an upgrade study, by what does not depend on the
/// study's schedule: the draws of its rollout, and the kind of activation.</summary>
/// <param name="spec">A run of the strategy under any seed, as this build plans it.</param>
internal sealed class StudyTraits(RunSpec spec)
{
    /// <summary>A window so long that a node's delay in it has all the digits of its draw.</summary>
    private const long LongWindow = 1L << 60;

    /// <summary>A wrong seed fits the times of one role about once in 10,000 tries.</summary>
    private const int LeastRoles = 2;

    /// <summary>Restores may stop a node before its rollout does, and <c>max-offline</c> delays later stops.</summary>
    private const int StopsPerRole = 3;

    private readonly UpgradeSpec upgrade = spec.Upgrade!;
    private readonly Dictionary<ulong, Dictionary<string, double>> sharesBySeed = [];

    /// <summary>Whether the record shows nothing that this strategy rules out.</summary>
    public bool FitsStrategy(Measurement run)
    {
        if (run is not { Divergence.Waves: var waves, Upgrade.Changes: var changes }) return false;
        bool isAnnounced = spec.Protocol?.Governance.Any(act =>
            act.Call is ContractCall.SetBoundary or ContractCall.Emit { Event: ServiceEvent.Activation }) == true;
        bool keepsOldRules = upgrade.Images.All(image => image.Bugs.Count == 0 && image.Behaviours.All(rules =>
            rules is not
            {
                ProtocolVersion: null, ExecutionVersion: null, FromHeight: null, FromTime: null, FromVersion: null,
            }));
        return waves.Select(wave => wave.Rollout).Distinct().Count() == upgrade.Rollouts.Count
            && changes.All(change => change.AnnouncedAt is null ? !isAnnounced || change.PassedAt is null : isAnnounced)
            && !(keepsOldRules && run.Starts.Any(start =>
                start is { Class: RejoinClass.UpgradedEarly, Role: Role.Execution, IsExposed: true }));
    }

    /// <summary>Whether operators stopped nodes when this seed has them do it, to the nanosecond.</summary>
    /// <remarks>A node is stopped after a drawn share of its wave's window. The window may have had another length
    /// than today, but it was a whole number of milliseconds.</remarks>
    public bool FitsSeed(IReadOnlyList<(Role Role, string Node, long Delay)> delays, ulong seed)
    {
        if (!sharesBySeed.TryGetValue(seed, out Dictionary<string, double>? shares))
            sharesBySeed.Add(seed, shares = SharesOf(seed));
        return delays.Where(one => shares.TryGetValue(one.Node, out double share) && IsShareOfWindow(one.Delay, share))
            .Select(one => one.Role).Distinct().Count() >= LeastRoles;
    }

    /// <summary>For the first nodes of each role that operators stopped, the nanoseconds since each wave began.
    /// </summary>
    public static (Role Role, string Node, long Delay)[] DelaysIn(Measurement run) =>
    [
        .. from role in run.Starts.Where(start => start.EndedBy is StopCause.Plan).GroupBy(start => start.Role)
           from stop in role.OrderBy(start => start.EndedAtSeconds).Take(StopsPerRole)
           from began in (run.Divergence?.Waves ?? []).Select(wave => wave.From.Nanoseconds).Distinct()
           let delay = (long)Math.Round(stop.EndedAtSeconds * 1e9) - began
           where delay > 0
           select (role.Key, stop.Node, delay),
    ];

    private static bool IsShareOfWindow(long delay, double share)
    {
        double window = Math.Round(delay / share / SimDuration.NanosecondsPerMillisecond)
            * SimDuration.NanosecondsPerMillisecond;
        return window > 0 && Math.Abs(share * (window + 1) - 0.5 - delay) <= 0.51;
    }

    private Dictionary<string, double> SharesOf(ulong seed)
    {
        NodeSet all = new(spec.Nodes.Count, Enumerable.Range(0, spec.Nodes.Count));
        Rollout rollout = new(upgrade.Rollouts[0].Image, all, SimTime.Zero)
        {
            Pace = new Pace.Window(new SimDuration(LongWindow)),
        };
        return new RolloutPlan(rollout, upgrade, spec.Nodes, new Luck(seed)).Wave(0).ToDictionary(
            step => spec.Nodes[step.Node].Name, step => (double)step.After.Nanoseconds / LongWindow,
            StringComparer.Ordinal);
    }
}
