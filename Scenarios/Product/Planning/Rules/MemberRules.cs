using FlowSim.Byzantine;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that every epoch has enough nodes of each role, and warns if ejections or lasting faults leave too
/// few.</summary>
internal static class MemberRules
{
    private const string EndFaultSoonerAdvice = "the fault outlasts the run, so write an earlier end, or a longer run";

    /// <summary>
    /// The number of execution nodes whose receipts a seal needs (flow-go's incorporated_result_seals.go).
    /// </summary>
    private const int MinExecutors = 2;

    /// <summary>The newest consensus-only profile.</summary>
    private const string ConsensusOnlyProfile = "mainnet-2024";

    /// <summary>The pipeline must have enough nodes of each role.</summary>
    public static void RejectTooFewNodes(Scenario scenario)
    {
        foreach ((WrittenPipeline? pipeline, SetPopulation? population) in scenario.Sets
            .Select(set => (set.Pipeline ?? scenario.Pipeline, set.Population)).Distinct())
        {
            if (pipeline is null
                || FindShortage(pipeline.Spec, population?.Nodes ?? scenario.Nodes) is not var (role, need))
                continue;
            if (population?.Written.Find(CountKey.For(role).Key) is { } count)
                throw count.At.Error($"the pipeline {need}");
            if (pipeline.At.File == scenario.NodesAt.File)
                throw pipeline.At.Error($"the pipeline {need}");
            throw scenario.NodesAt.Error($"profile {scenario.Profile} has transactions, so it {need}; add nodes, or "
                + $"use 'profile: {ConsensusOnlyProfile}', whose blocks are empty");
        }
    }

    /// <summary>Every epoch must have enough members of each role, for every seed.</summary>
    public static void ThinEpochs(ResolvedScenario resolved)
    {
        if (!resolved.IsResolvedForSeed || resolved.Scenario.Protocol is not { Members.Count: > 0 } protocol) return;
        foreach (int epoch in EpochsWithChanges(protocol))
        {
            NodeSpec[] members = [.. resolved.Nodes.Where(node => node.FirstEpoch <= epoch && epoch <= node.LastEpoch)];
            if (FindShortage(resolved.Scenario.Pipeline!.Spec, members) is var (_, need))
                throw protocol.At.Error(FormattableString.Invariant($"epoch {epoch} {need}"));
        }
    }

    /// <summary>The epochs in which the membership may change, including epoch 0.</summary>
    private static SortedSet<int> EpochsWithChanges(WrittenProtocol protocol) =>
        [0, .. protocol.Members.Select(entry => entry.Joins),
            .. protocol.Members.Select(entry => entry.LeavesAfter + 1).OfType<int>()];

    /// <summary>The fewest nodes of each role that a pipeline works with, and why.</summary>
    public static IReadOnlyList<(Role Role, int Least, string Why)> Needs(PipelineSpec spec) =>
    [
        (Role.Collection, spec.Clusters.Count, "each cluster needs one"),
        (Role.Execution, MinExecutors, "a seal needs receipts from two"),
        (Role.Verification, spec.Verification.PerChunk, "each chunk is assigned to that many"),
        (Role.Access, 1, "clients connect to one"),
        (Role.Consensus, 1, "blocks need a proposer"),
    ];

    /// <summary>The first role that has too few nodes, with the reason; null if all have enough.</summary>
    private static (Role Role, string Need)? FindShortage(PipelineSpec spec, IReadOnlyList<NodeSpec> nodes)
    {
        foreach ((Role role, int min, string why) in Needs(spec))
        {
            int count = nodes.Count(node => node is { Weight: > 0, TwinOf: null } && node.Role == role);
            if (count >= min) continue;
            string needed = Words.Count(min, $"{NodesFormat.NameOf(role)} node");
            return (role, FormattableString.Invariant($"needs {needed} or more, as {why}; there are {count}"));
        }

        return null;
    }

    /// <summary>Round-robin leaders must be consensus nodes, and cannot be combined with a <c>protocol</c> section.
    /// </summary>
    public static void ValidateLeaders(Scenario scenario)
    {
        foreach (ParameterSet set in scenario.Sets)
        {
            if (set.Epoch.Leaders is not { } leaders) continue;
            if (scenario.WithSet(set).Protocol is not null)
                throw leaders.At.Error("with a protocol section leaders are selected by weight; remove 'leaders'");
            RoundRobinLeaders.Resolve(leaders, scenario.WithSet(set).Nodes, seed: 0);
        }
    }

    /// <summary>Warns if more consensus nodes than usual require no approvals for a seal, from the start or after a
    /// live change.</summary>
    internal static IEnumerable<Note> WarnOfNoApprovals(PlannedRun run)
    {
        int[] required = [.. run.Spec.AllRequiredApprovals];
        if (!required.Contains(0) || run.Spec.Pipeline is { UsualShareWithoutApprovals: > 0 }) return [];
        string seals = required.Max() == 0 ? "seals" : "the seals of some consensus nodes";
        if (run.Spec.SwitchesOf(Role.Consensus).All(pipeline => pipeline.Sealing.RequiredApprovals > 0))
            seals = "after the live change to 0, the seals of new results";
        return [new Note("no approvals",
            $"{seals} need no approvals, so verification cannot stop an incorrect result")];
    }

    /// <summary>Warns if ejections leave too few nodes to collect, finalize, execute or verify.</summary>
    public static IEnumerable<Note> WarnOfEjections(PlannedRun run)
    {
        if (run.Spec is not { Protocol: { } protocol, Pipeline: { } pipeline }) yield break;
        // Least computes the minimum from the role's number of members. It replaces {0} in Why.
        (Role Role, Func<int, int> Least, string Why)[] needs =
        [
            (Role.Consensus, memberCount => (int)Quorum.ToCertify((ulong)memberCount),
                "a QC needs {0} votes: finalization halts"),
            (Role.Collection, _ => 1, "no more transactions are included in blocks"),
            (Role.Verification, _ => pipeline.Verification.PerChunk,
                "each chunk needs {0}: consensus nodes exit because chunk assignment fails, and the chain halts"),
            (Role.Execution, _ => pipeline.Sealing.RequiredExecutors,
                "a seal needs receipts from {0}: sealing halts"),
        ];
        foreach ((Role role, Func<int, int> minimumFor, string why) in needs)
        {
            HashSet<int> ejected = [];
            foreach (var simultaneousActs in protocol.Governance.OrderBy(act => act.At).GroupBy(act => act.At))
            {
                int ejectedBefore = ejected.Count;
                ejected.UnionWith(simultaneousActs.Select(act => (act.Call as ContractCall.Emit)?.Event)
                    .OfType<ServiceEvent.EjectNode>().Select(node => node.Id.Index)
                    .Where(node => run.Spec.Nodes[node].Role == role));
                if (ejected.Count == ejectedBefore) continue;
                int[] members = MembersAt(run, role, simultaneousActs.Key);
                int remaining = members.Count(node => !ejected.Contains(node));
                if (remaining >= minimumFor(members.Length)) continue;
                yield return new Note($"too few of {role}",
                    FormattableString
                        .Invariant($"the ejection at {PlannedLength.Format(simultaneousActs.Key)} leaves {remaining} ")
                    + $"{NodesFormat.NameOf(role)} nodes, and "
                    + string.Format(CultureInfo.InvariantCulture, why, minimumFor(members.Length)));
                break;
            }
        }
    }

    /// <summary>Warns if permanent faults and vote-withholding nodes leave no quorum.</summary>
    public static IEnumerable<Note> WarnOfNoQuorum(PlannedRun run)
    {
        NodeFault[] nodeFaults = [.. run.Spec.NodeFaults.Where(fault => OutlastsRun(fault.During, run))];
        LinkFault[] linkFaults = [.. run.Spec.LinkFaults.Where(fault => OutlastsRun(fault.During, run))];
        ByzantineBehaviour[] withholders = [.. run.Spec.Liars.Where(behaviour => behaviour.WithholdsVotes)];
        IEnumerable<SimTime> faultStarts = nodeFaults.Select(fault => fault.During.From)
            .Concat(linkFaults.Select(fault => fault.During.From)).Concat(withholders.Select(_ => SimTime.Zero))
            .Where(begin => begin < run.End).Distinct().Order();
        foreach (SimTime start in faultStarts)
        {
            int epoch = (int)run.Set.Epoch.EpochOf(PlannedLength.ViewAt(start, run.Set));
            (int Node, ulong Weight)[] members = [.. run.Spec.Nodes.Index().Where(node => node.Item.IsMemberIn(epoch))
                .Select(node => (node.Index, node.Item.Weight))];
            ulong totalWeight = members.Aggregate(0UL, (sum, member) => sum + member.Weight);
            NodeFault[] offline = [.. nodeFaults.Where(fault => fault.During.From <= start)];
            LinkFault[] cuts = [.. linkFaults.Where(fault => fault.During.From <= start)];
            ulong connectedWeight =
                VotersByLeader(members, withholders).Max(voters => ConnectedWeight.Max(voters, offline, cuts));
            if (totalWeight == 0 || connectedWeight >= Quorum.ToCertify(totalWeight)) continue;
            IEnumerable<Window> periods = offline.Select(fault => fault.During).Concat(cuts.Select(cut => cut.During));
            return [new Note("no quorum for good",
                $"from {PlannedLength.Format(start)} to the end of the run at most "
                + FormattableString
                    .Invariant($"{100m * connectedWeight / totalWeight:0.#} % of the consensus weight can vote ")
                + "together, and a QC needs more than two thirds: finalization halts; "
                + AdviseOnQuorum(hasWithholders: withholders.Length > 0, periods, start))];
        }

        return [];
    }

    private static string AdviseOnQuorum(bool hasWithholders, IEnumerable<Window> faultPeriods, SimTime start)
    {
        if (hasWithholders) return "write fewer vote-withholders, or fewer nodes with faults";
        if (faultPeriods.Any(during => during.Until != SimTime.Never)) return EndFaultSoonerAdvice;
        return $"write an end for the fault, as in 'during: {PlannedLength.Format(start)}.."
            + $"{PlannedLength.Format(start + SimDuration.FromSeconds(60))}', or fewer nodes";
    }

    /// <summary>Whether a fault outlasts the run, including the time by which a runbook may extend the run.</summary>
    private static bool OutlastsRun(Window during, PlannedRun run) => during.Until == SimTime.Never
        || (during.Until >= run.Spec.Stop.Time && (run.Spec.Upgrade?.Runbook is null
            || during.Until - run.Spec.Stop.Time >= Upgrades.Runbook.LongestExtension));

    /// <summary>The effective voting weights for each possible leader. A vote withholder votes only for its own block.
    /// </summary>
    private static IEnumerable<(int Node, ulong Weight)[]> VotersByLeader((int Node, ulong Weight)[] members,
        ByzantineBehaviour[] withholders)
    {
        const int honestLeader = -1;
        IEnumerable<int> leaders = members.Select(member => member.Node).Where(Withholds).DefaultIfEmpty(honestLeader);
        return leaders.Select(leader => Array.ConvertAll(
            members, member => Withholds(member.Node) && member.Node != leader ? (member.Node, 0) : member));

        bool Withholds(int node) => withholders.Any(behaviour => behaviour.Nodes.Contains(node));
    }

    /// <summary>Warns if permanent crashes or pauses leave too few nodes to execute, verify and seal.</summary>
    public static IEnumerable<Note> WarnOfNoSeals(PlannedRun run)
    {
        if (run.Spec.Pipeline is not { } pipeline) return [];
        NodeFault[] lastingFaults = [.. run.Spec.NodeFaults.Where(fault => fault.Effect.IsOffline
            && fault.During.From < run.End && OutlastsRun(fault.During, run))];
        foreach (SimTime start in lastingFaults.Select(fault => fault.During.From).Distinct().Order())
        {
            NodeFault[] activeFaults = [.. lastingFaults.Where(fault => fault.During.From <= start)];
            string advice = activeFaults.All(fault => fault.During.Until == SimTime.Never)
                ? "write an end for the fault, or fewer nodes"
                : EndFaultSoonerAdvice;
            bool IsOffline(int node) => activeFaults.Any(fault => fault.Nodes.Contains(node));
            string periodText = $"from {PlannedLength.Format(start)} to the end of the run ";
            int[] executors = MembersAt(run, Role.Execution, start);
            int remaining = executors.Count(node => !IsOffline(node));
            if (remaining < int.Min(executors.Length, pipeline.Sealing.RequiredExecutors))
            {
                return [new Note("too few to execute", periodText + FormattableString.Invariant($"{remaining} of ")
                    + FormattableString.Invariant($"{executors.Length} execution nodes are online, and a seal needs ")
                    + "receipts from "
                    + FormattableString.Invariant($"{pipeline.Sealing.RequiredExecutors}: sealing halts; ")
                    + advice)];
            }

            // Emergency sealing needs no approvals.
            if (run.Spec.SwitchesOf(Role.Consensus).Any(ownPipeline => ownPipeline.HasEmergencySealing)) continue;
            int[] verifiers = MembersAt(run, Role.Verification, start);
            int offline = verifiers.Count(IsOffline);
            int required = run.Spec.AllRequiredApprovals.Min();
            // Warn if at least one chunk is expected to lack approvals, assuming one chunk per remaining view.
            double chunksPerFailure =
                1 / ChanceOfTooFewOnline(required, pipeline.Verification.PerChunk, offline, verifiers.Length);
            double remainingViews = (run.End - start).TotalSeconds / run.Set.Epoch.TargetView.TotalSeconds;
            if (chunksPerFailure > remainingViews) continue;
            string chunksText = chunksPerFailure < 1 + 1e-9
                ? "every chunk"
                : FormattableString.Invariant($"one chunk in {chunksPerFailure:0}");
            return [new Note("too few to verify",
                periodText + FormattableString.Invariant($"{offline} of {verifiers.Length} ")
                + $"verification nodes are offline, including {(required > 1 ? "too many" : "all")} verifiers of "
                + $"{chunksText}: sealing halts at the first such chunk; {advice}")];
        }

        return [];
    }

    /// <summary>Warns if permanent faults take a third of the collection nodes' weight, and so some cluster's quorum.
    /// </summary>
    internal static IEnumerable<Note> WarnOfNoCollections(PlannedRun run)
    {
        if (run.Spec.Pipeline is null) return [];
        NodeFault[] lastingFaults = [.. run.Spec.NodeFaults.Where(fault => fault.Effect.IsOffline
            && fault.During.From < run.End && fault.During.Until == SimTime.Never)];
        foreach (SimTime start in lastingFaults.Select(fault => fault.During.From).Order())
        {
            int[] members = MembersAt(run, Role.Collection, start);
            int[] offline = [.. members.Where(node =>
                lastingFaults.Any(fault => fault.During.From <= start && fault.Nodes.Contains(node)))];
            // A cluster's quorum needs more than two thirds of its weight.
            if (offline.Length == 0 || 3 * Weight(offline) < Weight(members)) continue;
            return [new Note("too few to collect", $"from {PlannedLength.Format(start)} to the end of the run "
                + FormattableString.Invariant($"{offline.Length} of {members.Length} collection nodes are offline: ")
                + "a cluster has no quorum, and collects no transactions; write an end for the fault, or fewer nodes")];
        }

        return [];

        decimal Weight(int[] nodes) => nodes.Sum(node => (decimal)run.Spec.Nodes[node].Weight);
    }

    /// <summary>The probability that fewer than <c>required</c> of a chunk's random verifiers are online.</summary>
    private static double ChanceOfTooFewOnline(int required, int verifiersPerChunk, int offline, int verifiers) =>
        verifiersPerChunk > verifiers ? 0
            : MathNet.Numerics.Distributions.Hypergeometric.CDF(verifiers, verifiers - offline, verifiersPerChunk,
                required - 1);

    /// <summary>The members of a role at a given time, assuming that views meet their target time. Twins, which
    /// duplicate a node's identity, do not count.</summary>
    internal static int[] MembersAt(PlannedRun run, Role role, SimTime at)
    {
        int epoch = (int)run.Set.Epoch.EpochOf(PlannedLength.ViewAt(at, run.Set));
        return
        [
            .. run.Spec.Nodes.Index().Where(node => node.Item is { Weight: > 0, TwinOf: null }
                    && node.Item.Role == role && node.Item.FirstEpoch <= epoch && epoch <= node.Item.LastEpoch)
                .Select(node => node.Index),
        ];
    }
}
