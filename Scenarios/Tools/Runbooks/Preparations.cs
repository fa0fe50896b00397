using FlowSim.Scenarios.Planning;
using MathNet.Numerics;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What the coordinator must know before an upgrade, from the node list and closed-form estimates: warnings
/// about operators with many nodes, about restart limits, and about the DKG, during which no consensus node should
/// restart. It also estimates the chances of a stall and of a halt.</summary>
/// <param name="clusters">The number of collection clusters.</param>
internal sealed class Preparations(RunbookRequest request, int clusters)
{
    /// <summary>The number of verification nodes assigned to each chunk (flow-go, model/flow/constants.go).</summary>
    public const int VerifiersPerChunk = 3;

    /// <summary>The mean downtime of a restart, given the assumed median of 2 min.</summary>
    private const double MeanDowntimeSeconds = 136;

    /// <summary>How operators see that the DKG is over. After its last phase, nodes still submit their results, and
    /// wait for the seal.</summary>
    private const string CommittedPhrase = $"the epoch phase is 'committed' ({NodeScripts.CheckScript} prints it)";

    /// <summary>How long after the last phase that may be. ASSUMPTION: it allows for retries and slow sealing.
    /// </summary>
    private static readonly TimeSpan CommitDelay = TimeSpan.FromHours(1);

    private readonly Inventory inventory = request.Inventory;
    private readonly FleetSchedule plan = request.Plan;
    private readonly RestartRule rule = new(request.Inventory, clusters);
    private readonly double chunksPerSecond = ChunksPerSecond(request, clusters);

    /// <summary>The applicable checks, most urgent first.</summary>
    public IReadOnlyList<(string Name, string Text)> Warnings =>
    [
        .. VersionChecks.FindWarnings(request, plan), .. CheckExecutionOperators(), .. CheckNetworkLimit(),
        .. CheckOperatorLimits(), .. CheckShortWindow(), .. CheckDkg(),
    ];

    /// <summary>A warning if the restarts are expected to make the DKG fail; otherwise null.</summary>
    public string? DkgFailureWarning => RestartsDuringDkg >= request.ProfileLengths.FatalShareWithoutKeys
        * ConsensusCount
        ? FormattableString.Invariant($"The DKG fails: about {RestartsDuringDkg:0} of {ConsensusCount} ")
            + "consensus nodes restart during it. The network stays live in epoch fallback mode (EFM) until governance "
            + "recovers it. Reschedule the upgrade."
        : null;

    /// <summary>A warning if a repair after the upgrade could fall into a DKG; otherwise null.</summary>
    /// <remarks>It allows as long as mainnet's one outage in an HCU took. A long window spans DKGs in any case.
    /// </remarks>
    internal string? RepairInDkgWarning
    {
        get
        {
            if (request
                is not { At: { } at, Epoch: { IsFallback: false } epoch, HasShortWindow: true, HasNodeSteps: true })
                return null;
            if (RestartsDuringDkg != 0) return null;
            EpochAhead? near = epoch.EpochsUntil(at + RepairPeriod, request.ProfileLengths)
                .FirstOrDefault(upcoming => upcoming.DkgEnd + CommitDelay > at);
            if (near is null) return null;
            return FormattableString.Invariant($"The DKG runs from {near.DkgStart:yyyy-MM-dd HH:mm} to ")
                + FormattableString.Invariant($"{near.DkgEnd:HH:mm}, and on until its result is sealed. ")
                + "A repair in that time can restart all consensus nodes, and so cause epoch fallback mode (EFM). "
                + "Reschedule the upgrade to start before "
                + FormattableString.Invariant($"{near.DkgStart - RepairPeriod:yyyy-MM-dd HH:mm}, ")
                + $"or once {CommittedPhrase}.";
        }
    }

    /// <summary>A warning if consensus nodes restart in a long window that includes a DKG; otherwise null.</summary>
    internal string? RestartsInDkgWarning => ConsensusRestarts is not null && DkgsInLongWindow is [_, ..] dkgPeriods
        ? $"Restart no consensus node during the DKG, which runs from {Words.List(dkgPeriods)}, "
            + $"and on until {CommittedPhrase}. "
            + FormattableString
                .Invariant($"If {100 * request.ProfileLengths.FatalShareWithoutKeys:0} % of them restart during it, ")
            + "the network enters epoch fallback mode (EFM)."
        : null;

    /// <summary>Whether the plan limits the offline consensus nodes across operators, and so keeps the quorum.
    /// </summary>
    internal bool KeepsConsensusQuorum => ConsensusRestarts is { Batches.Count: > 0 }
        && plan.RestartingNodes(Role.Consensus).All(node => node.Weight <= rule.WeightAboveQuorum());

    /// <summary>Chunks executed per second: each block has one per cluster, plus the system chunk.</summary>
    public static double ChunksPerSecond(RunbookRequest request, int clusters) =>
        (clusters + 1) / request.ProfileLengths.ViewTime.TotalSeconds;

    /// <summary>How long after the start a repair may restart consensus nodes.</summary>
    private TimeSpan RepairPeriod =>
        TimeSpan.FromSeconds((UpgradeLength + ProcedureStudy.MainnetHaltLength).TotalSeconds);

    /// <summary>The window, or the schedule if that is longer.</summary>
    private SimDuration UpgradeLength => SimDuration.Max(request.Window, request.Strategy.OpenFor(request));

    private string[] DkgsInLongWindow =>
        request is { At: { } from, Epoch: { IsFallback: false } epoch, HasShortWindow: false }
        ? [.. epoch.EpochsUntil(from.AddSeconds(UpgradeLength.TotalSeconds), request.ProfileLengths)
            .Where(upcoming => upcoming.DkgEnd + CommitDelay > from).Select(upcoming => FormattableString.Invariant(
                $"{upcoming.DkgStart:yyyy-MM-dd HH:mm} to {upcoming.DkgEnd:HH:mm}"))]
        : [];

    private int ConsensusCount => inventory.NodesOf(Role.Consensus).Count();

    /// <summary>The expected number of consensus nodes that restart during the DKG.</summary>
    private double RestartsDuringDkg
    {
        get
        {
            if (request is not { At: { } at, Epoch: { } epoch } || ConsensusRestarts is not { } restarts) return 0;
            DateTime first = at.AddSeconds(restarts.From.TotalSeconds),
                last = at.AddSeconds(restarts.Until.TotalSeconds);
            return plan.RestartingNodes(Role.Consensus).Count
                * Math.Max(0, (Earlier(last, epoch.DkgEnd) - Later(first, epoch.DkgStart)) / (last - first));
        }
    }

    /// <summary>The step in which consensus nodes restart while the network runs; null if there is none.</summary>
    private PlanStep? ConsensusRestarts =>
        plan.Steps.FirstOrDefault(step => step.Kind == StepKind.Restart && step.Roles.Contains(Role.Consensus));

    private IEnumerable<(string, string)> CheckExecutionOperators()
    {
        if (request.IsRollingDowngrade) yield break;
        int total = inventory.NodesOf(Role.Execution).Count();
        IEnumerable<NodeSpec> changing = plan.Steps.SelectMany(step => step.Nodes).Distinct();
        foreach (IGrouping<string, NodeSpec> group in ByOperator(Role.Execution)
            .Where(ofOperator => ofOperator.Intersect(changing).Count() > 1))
            yield return ("One operator, several execution nodes",
                FormattableString.Invariant($"{group.Key} runs {group.Count()} of {total}. ")
                + "Two nodes on the wrong version can cause an execution fork, which halts the network. "
                + request.Strategy.WithManyExecutionNodes);
    }

    /// <summary>States the network's limit, which operators who each keep to their own can still exceed.</summary>
    private IEnumerable<(string, string)> CheckNetworkLimit()
    {
        int max = rule.MaxTogether(Role.Consensus);
        if (ConsensusRestarts is { Batches: [] } && plan.RestartingNodes(Role.Consensus).Count > max)
            yield return ("Offline consensus nodes", FormattableString.Invariant(
                $"In the whole network, at most {max} may be offline at a time, including any that already are. With ")
                + "more, finalization can stall for minutes, so the coordinator says when each may restart.");
    }

    /// <summary>Warns of operators who could cause a stall by restarting all their nodes at once.</summary>
    private IEnumerable<(string, string)> CheckOperatorLimits() =>
        from ofOperator in plan.Steps.SelectMany(step => step.OperatorLimits)
            .GroupBy(limit => limit.Nodes[0].Operator)
        let limits =
            Words.List([.. ofOperator.Select(limit => RestartText.CountNodes(limit.MaxOffline, limit.Nodes[0].Role))])
        let mayStall = request.RequiresApprovals || ofOperator.Any(limit => limit.Nodes[0].Role != Role.Verification)
        select ("Restart in batches", $"{ofOperator.Key} may have at most {limits} offline at a time, or "
            + (mayStall ? "the network may stall." : "some chunks go unchecked."));

    /// <summary>An upper bound on the probability that simultaneous restarts of consensus nodes stall finalization.
    /// Each node restarts at a random time.</summary>
    public double StallChance
    {
        get
        {
            if (ConsensusRestarts is not { } restarts) return 0;
            NodeSpec[] heaviestFirst = [.. plan.RestartingNodes(Role.Consensus).OrderByDescending(node => node.Weight)];
            int restarting = heaviestFirst.Length;
            int spareNodes = Enumerable.Range(0, restarting + 1)
                .Last(offline => RestartRule.WeightOf(heaviestFirst.Take(offline)) <= rule.WeightAboveQuorum());
            if (restarting == spareNodes) return 0;
            double share = Math.Min(1, MeanDowntimeSeconds / (restarts.Until - restarts.From).TotalSeconds);
            // A union bound over all groups of one node too many: each may be first, and the rest must overlap with it.
            return Math
                .Min(1, Math.Exp(SpecialFunctions.BinomialLn(restarting, spareNodes + 1) + Math.Log(spareNodes + 1)
                + spareNodes * Math.Log(share)));
        }
    }

    /// <summary>Warns if the window is so short that all verifiers of a chunk are likely to be offline at once.
    /// </summary>
    /// <remarks>Skipped for an HCU, where a longer window would make halts more likely.</remarks>
    private IEnumerable<(string, string)> CheckShortWindow()
    {
        if (!request.RequiresApprovals) yield break;
        int total = inventory.NodesOf(Role.Verification).Count(), restarting =
            plan.RestartingNodes(Role.Verification).Count;
        double offline = restarting * MeanDowntimeSeconds / request.Window.TotalSeconds;
        if (offline >= restarting || request.Strategy is ByHeight or NodeByNode) yield break;
        double stalledChunks =
            chunksPerSecond * request.Window.TotalSeconds * ChanceAllVerifiersAmong((int)Math.Round(offline), total);
        if (stalledChunks < 1) yield break;
        yield return ("Short window",
            FormattableString.Invariant($"If {restarting} verification nodes restart in {Words.Time(request.Window)}, ")
            + FormattableString
                .Invariant($"about {offline:0} are offline at a time. About {stalledChunks:0} chunks then ")
            + "have no verifier online, and sealing stalls until one is back. Doubling the window cuts that to 25 %.");
    }

    public static string Percent(double chance) => chance switch
    {
        < 0.01 => "below 1 %",
        > 0.99 => "above 99 %",
        _ => FormattableString.Invariant($"{100 * chance:0} %"),
    };

    /// <summary>Warns about the DKG: a consensus node that restarts during it has no random beacon key in the next
    /// epoch. A spork begins a new epoch with its own keys, so it needs no warning.</summary>
    private IEnumerable<(string, string)> CheckDkg()
    {
        if (!request.HasNodeSteps) yield break;
        const string name = "Distributed key generation (DKG)";
        EpochLengths lengths = request.ProfileLengths;
        string dkgDuration = Words.Time(lengths.SecondsOf(lengths.DkgViews));
        if (request.Epoch is not { } epoch)
        {
            yield return (name, $"It takes {dkgDuration}, and starts "
                + $"{Words.Time(lengths.SecondsOf(lengths.Views - lengths.StakingViews))} before the epoch ends. It "
                + $"is over only once {CommittedPhrase}. A "
                + "consensus node that restarts during it gets no random beacon key. If "
                + FormattableString
                    .Invariant($"{100 * lengths.FatalShareWithoutKeys:0} % of them do, the network enters epoch ")
                + "fallback mode (EFM). " + (ConsensusRestarts is null
                    ? "A repair can restart them all. Avoid that period, and the "
                        + $"{Words.Time(ProcedureStudy.MainnetHaltLength)} before it."
                    : "Avoid that period."));
        }
        else if (epoch.IsFallback)
        {
            yield return ("Epoch fallback mode (EFM)", "The network is in EFM and runs no DKG, so consensus nodes may "
                + "restart at any time. The next epoch extension, at about "
                + FormattableString.Invariant($"{epoch.End:yyyy-MM-dd HH:mm}, does not affect the upgrade. ")
                + "Recover from EFM before or after the upgrade, because recovery needs sealing.");
        }
        else if (!request.HasShortWindow)
        {
            if (DkgsInLongWindow is [_, ..] dkgPeriods)
                yield return (name, $"It runs from {Words.List(dkgPeriods)}, and on until {CommittedPhrase}. A "
                    + "consensus node that restarts during it gets no random beacon key.");
        }
        else
        {
            yield return (name,
                FormattableString.Invariant($"It runs from {epoch.DkgStart:yyyy-MM-dd HH:mm} to {epoch.DkgEnd:HH:mm}, ")
                + FormattableString.Invariant($"and the epoch ends on {epoch.End:yyyy-MM-dd HH:mm}. ")
                + DescribeRestartsDuringDkg(epoch));
        }
    }

    private string DescribeRestartsDuringDkg(EpochAhead epoch)
    {
        if (RestartsDuringDkg == 0)
            return "The plan restarts no consensus node during it, but a repair can: see 'Clear the fork'. "
                + "Check again if the upgrade is rescheduled.";
        return FormattableString.Invariant($"About {RestartsDuringDkg:0} of {ConsensusCount} consensus nodes restart ")
            + $"during it and get no random beacon key{(DkgFailureWarning is null ? "" : ", so the DKG fails")}. "
            + FormattableString
                .Invariant($"Start the upgrade after {epoch.DkgEnd:HH:mm}, and only once {CommittedPhrase}.");
    }

    private static DateTime Earlier(DateTime a, DateTime b) => a < b ? a : b;

    private static DateTime Later(DateTime a, DateTime b) => a > b ? a : b;

    /// <summary>The probability that all verifiers of a chunk belong to a subset of the given size.</summary>
    public static double ChanceAllVerifiersAmong(int subset, int total) =>
        Enumerable.Range(0, VerifiersPerChunk)
            .Aggregate(1.0, (chance, i) => chance * Math.Max(0, subset - i) / (total - i));

    private IEnumerable<IGrouping<string, NodeSpec>> ByOperator(Role role) =>
        inventory.NodesOf(role).GroupBy(node => node.Operator);
}
