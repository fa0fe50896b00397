using FlowSim.Access;
using FlowSim.Execution;

namespace FlowSim.Scenarios.Format;

/// <summary>The conditions under which the transaction pipeline's keys take effect, by which planning warns about a key
/// that does nothing. Applies.cs has the conditions of the consensus keys, and the shared helpers.</summary>
/// <remarks>A condition has three clauses and a test: the requirement that the key reference prints, the reason why the
/// key has no effect in a run that fails the test, and the remedy. The test gets a <see cref="KeyUse"/>: the written
/// key, and one planned run that it reaches.</remarks>
internal static partial class Applies
{
    private const string AddScripts = "write 'scripts: 0.5' under 'pipeline.workload'";

    public static RunCondition WithPipeline => new(reason: "only consensus is simulated",
        remedy: "add nodes of the other roles, and a 'pipeline'", use => use.Spec.Pipeline is not null);

    public static RunCondition WithRequests => new(reason: "clients send no requests",
        remedy: "write a 'rate' above 0 under 'pipeline.workload'", use => use.Run.HasRequests);

    public static RunCondition WithClientTransactions => new(reason: "clients send no transactions",
        remedy: "write a 'rate' above 0 and 'scripts' below 1 under 'pipeline.workload'",
        use => use.Run.HasClientTransactions);

    /// <summary>With a protocol state, governance and the DKG send transactions too.</summary>
    public static RunCondition WithTransactions => ForRole(Role.Execution).And(new(
        reason: "clients send no transactions",
        remedy: "write a 'rate' above 0 and 'scripts' below 1 under 'pipeline.workload'",
        use => use.Run.HasClientTransactions || use.Spec.Protocol is not null));

    /// <summary>Bursts of one request still have an effect if they replace constant arrivals.</summary>
    public static RunCondition WithBursts => WithRequests.And(new(
        reason: "bursts of one request are Poisson arrivals", remedy: "write a 'burst' above 1",
        use => use.Spec.Pipeline!.Workload is not { Shape: ArrivalShape.Bursts, BurstSize: 1 }
            || use.AnyValue<ArrivalShape>(shape => shape == ArrivalShape.Constant)));

    public static RunCondition WithScripts => new(reason: "clients send no scripts",
        remedy: AddScripts,
        use => use.Run.HasScripts);

    /// <summary>The participants of a DKG read its contract with scripts.</summary>
    public static RunCondition WithAnyScripts => new(reason: "clients send no scripts",
        remedy: AddScripts, use => use.Run.HasScripts || use.Run.MayHaveDkg);

    public static RunCondition WithRemoteScripts => WithAnyScripts.And(new(
        reason: "access nodes run all scripts themselves",
        remedy: "write 'script-execution: failover' or 'execution-nodes-only'",
        use => use.Run.AnyNode(pipeline => pipeline.Access.Scripts != ScriptExecution.LocalOnly)
            || use.Run.MayHaveDkg));

    public static RunCondition BelowClientCap => new(reason: "flow-go caps this timeout at 2s",
        remedy: "write a shorter one", use => use.AnyValue<SimDuration>(time => time < AccessSpec.FlowGo.NodeTimeout)
            || use.Run.AnyNode(pipeline => pipeline.Access.NodeTimeout != use.Spec.Pipeline!.Access.NodeTimeout));

    public static RunCondition WithClusterPeers => new(
        reason: "no cluster has a second collection node", remedy: "add collection nodes, or write fewer 'clusters'",
        use => use.Run.CountOf(Role.Collection) > use.Spec.Pipeline!.Clusters.Count);

    public static RunCondition WithoutDescendantApproval => new(
        reason: "verifiers approve a result whatever its parent", remedy: "write 'descendant-approval: false'",
        use => !use.Spec.Pipeline!.Verification.DescendantApproval);

    /// <summary>Emergency sealing also decides when consensus nodes notice an execution fork.</summary>
    public static RunCondition WithApprovals => new(
        reason: "seals need no approvals", remedy: "write a 'required-construction-seal-approvals' above 0",
        use => use.Spec.Pipeline is not { Deviations: [] }
            || use.Run.AnyNode(pipeline => pipeline.Sealing.RequiredApprovals > 0)
            || use.Spec.Upgrade is not null || use.Spec.AllRequiredApprovals.Any(required => required > 0));

    public static RunCondition WithUnwrittenApprovals => new(
        reason: "'switches' sets the required approvals of all nodes",
        remedy: "remove 'required-construction-seal-approvals' there",
        use => !use.Run.Scenario.Pipeline!.StatesApprovals);

    public static RunCondition WithBoundary => new(reason: "there is no version boundary",
        remedy: "use the strategy hcu, or write a 'version-boundary' under 'protocol.governance'",
        use => use.Run.Governance.Any(call => call is ContractCall.SetBoundary)
            || use.Run.Operations.AreDecidedDuringRun);

    public static RunCondition WithExecutionRestart => WithPipeline.And(new(
        reason: "no execution node restarts", remedy: "add a 'crash' of execution nodes under 'faults'",
        use => use.Run.MayRestart(Role.Execution)));

    public static RunCondition WithStateLoading => WithLedger(new(
        Reason: "the ledger is a service, so execution nodes load no state",
        Remedy: "write 'ledger: in-process' under 'pipeline.switches'",
        use => HasLedger(use.Run, LedgerPlace.InProcess) || use.Run.Operations.MayRollBack
            || use.Spec.Nodes.Where((_, node) => use.Spec.MayGetNewDisk(node))
                .Any(node => node.Role is Role.Execution)));

    public static RunCondition WithLedgerService => WithLedger(new(Reason: "the ledger is in-process",
        Remedy: "write 'ledger: service' under 'pipeline.switches', or use 'load-state'",
        use => HasLedger(use.Run, LedgerPlace.Service)));

    /// <summary>A condition of a key about loading the state. Such a key draws a warning even if it is written with its
    /// default value.</summary>
    private static RunCondition WithLedger(KeyNeed need) =>
        WithExecutionRestart.And(new([need with { CoversDefault = true }]));

    private static bool HasLedger(PlannedFacts run, LedgerPlace place) =>
        run.AnyNode(pipeline => pipeline.Execution.Ledger == place);

    /// <summary>The condition of a key that concerns one role's work in the pipeline: some node of that role gets the
    /// value.</summary>
    public static RunCondition ForRole(Role role) => WithPipeline
        .And(new(reason: $"no {NodesFormat.NameOf(role)} node gets this value",
        remedy: $"add {NodesFormat.NameOf(role)} nodes, or roll the image out to them", use => ReachesRole(use, role)));
}
