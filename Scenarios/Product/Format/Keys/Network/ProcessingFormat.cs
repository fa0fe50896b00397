using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>processing</c> section: how long each step of a node's work takes. Each such cost is a distribution
/// of durations.</summary>
internal static class ProcessingFormat
{
    private static readonly Quantiles NoTime = Quantiles.Constant(0);

    private static readonly Settings<ProcessingSpec> Settings = new(new ProcessingSpec
    {
        BuildProposal = NoTime,
        ValidateProposal = NoTime,
        VerifyVote = NoTime,
        VerifyTimeout = NoTime,
        Persist = NoTime,
    });

    private static readonly Setting<ProcessingSpec> Cores = Settings.Optional("cores", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000),
        "Number of votes, or timeout objects, that a node verifies in parallel; flow-go has 8 workers for votes and 4 "
        + "for timeout objects.", spec => spec.Cores, (spec, cores) => spec with { Cores = (int)cores });

    internal static readonly IReadOnlyList<Setting<ProcessingSpec, Quantiles>> Costs =
    [
        RequiredCost("build", Applies.Always, "Time for the leader to build a payload and sign the proposal.",
            spec => spec.BuildProposal, (spec, cost) => spec with { BuildProposal = cost }),
        RequiredCost("validate", Applies.Always,
            "Time to validate a proposal and extend the protocol state; proposals are processed sequentially.",
            spec => spec.ValidateProposal, (spec, cost) => spec with { ValidateProposal = cost }),
        OptionalCost("check-signature", Applies.Always,
            "Time to verify one signature. A vote has two, a timeout object three and a proposal four, including "
            + "certificates.",
            spec => spec.CheckSignature, (spec, cost) => spec with { CheckSignature = cost }),
        RequiredCost("verify-vote", Applies.Always,
            "Time for the next leader to process a vote, excluding signature verification.",
            spec => spec.VerifyVote, (spec, cost) => spec with { VerifyVote = cost }),
        RequiredCost("verify-timeout", Applies.Always,
            "Time to process a timeout object, excluding signature verification.",
            spec => spec.VerifyTimeout, (spec, cost) => spec with { VerifyTimeout = cost }),
        RequiredCost("persist", Applies.Always,
            "Time of one disk write: of the safety data before a vote, proposal or timeout object is "
            + "sent, and of the liveness data at each view change.",
            spec => spec.Persist, (spec, cost) => spec with { Persist = cost }),
        OptionalCost("build-collection", Applies.ForRole(Role.Collection),
            "Time for a cluster leader to build a collection and sign the proposal.",
            spec => spec.BuildCollection, (spec, cost) => spec with { BuildCollection = cost }),
        OptionalCost("validate-collection", Applies.ForRole(Role.Collection),
            "Time for a cluster member to validate a cluster proposal; proposals are processed sequentially. One draw "
            + "per proposal serves all members.",
            spec => spec.ValidateCollection, (spec, cost) => spec with { ValidateCollection = cost }),
        OptionalCost("deduplicate-transaction", Applies.ForRole(Role.Collection),
            "Time per transaction that a cluster hashes to find duplicates, with one draw per proposal. It adds to "
            + "build-collection for the transactions of about 1,185 blocks, and to validate-collection for those of "
            + "600 or more, so both grow with the load.",
            spec => spec.DeduplicateTransaction ?? NoTime,
            (spec, cost) => spec with { DeduplicateTransaction = cost.Equals(NoTime) ? null : cost }),
        OptionalCost("execute-block", Applies.ForRole(Role.Execution),
            "Time to execute a block, excluding its transactions. One draw per height serves all nodes.",
            spec => spec.ExecuteBlock, (spec, cost) => spec with { ExecuteBlock = cost }),
        OptionalCost("execute-transaction", Applies.WithTransactions,
            "Time to execute one transaction. One draw serves all nodes and forks.",
            spec => spec.ExecuteTransaction, (spec, cost) => spec with { ExecuteTransaction = cost }),
        OptionalCost("load-state", Applies.WithStateLoading,
            "Time for an execution node to load its state after a restart. A ledger service needs it only after a "
                + "restore, a copied or lost disk, or a rollback.",
            spec => spec.LoadState, (spec, cost) => spec with { LoadState = cost }, Assumes.LoadState),
        OptionalCost("reach-ledger", Applies.WithLedgerService,
            "Time for an execution node to reconnect to its ledger service after a restart.",
            spec => spec.ReachLedger, (spec, cost) => spec with { ReachLedger = cost }),
        OptionalCost("verify-chunk", Applies.ForRole(Role.Verification),
            "Time for a verification node to re-execute a chunk. One draw serves all nodes.",
            spec => spec.VerifyChunk, (spec, cost) => spec with { VerifyChunk = cost }),
        OptionalCost("serve-call", Applies.ForRole(Role.Access), "Time for an access node to handle a client request.",
            spec => spec.ServeCall, (spec, cost) => spec with { ServeCall = cost }),
    ];

    public static readonly IReadOnlyList<string> CostKeys = [.. Costs.Select(cost => cost.Field.Key)];

    public static readonly Section<ProcessingSpec> Section = Settings.Section("processing", [Cores, .. Costs]);

    private static Setting<ProcessingSpec, Quantiles> OptionalCost(string key, KeyCondition applies, string description,
        Func<ProcessingSpec, Quantiles> get, Func<ProcessingSpec, Quantiles, ProcessingSpec> set,
        KeyAssumption? assumption = null) =>
        Settings.Optional(key, applies, Distributions.OfDurations, description, get, set, assumption: assumption);

    private static Setting<ProcessingSpec, Quantiles> RequiredCost(string key, KeyCondition applies, string description,
        Func<ProcessingSpec, Quantiles> get, Func<ProcessingSpec, Quantiles, ProcessingSpec> set) =>
        Settings.Required(key, applies, Distributions.OfDurations, description, get, set);
}
