namespace FlowSim.Chain;

/// <summary>A transaction's call of a system contract (flow-core-contracts). Most transactions have none.</summary>
public abstract record ContractCall
{
    private ContractCall()
    {
    }

    /// <summary>The content hash. Each kind of call begins it with its own arbitrary number.</summary>
    public abstract ulong Key { get; }

    /// <summary>The node that signs the transaction; null when the service account does.</summary>
    public virtual NodeId? Author => null;

    /// <summary>A DKG participant's broadcast on the contract's whiteboard (FlowDKG.cdc, postMessage).</summary>
    /// <param name="Epoch">The epoch that the key is for.</param>
    /// <param name="About">For a complaint, the accused dealer; for an answer to a complaint, the complainer.</param>
    /// <param name="Secret">
    /// Represents the dealer's secret in a verification vector. It is 0 unless the dealer lost its disk, in which case
    /// it may deal twice.
    /// </param>
    public sealed record DkgPost(ulong Epoch, NodeId From, DkgPostKind Kind, NodeId About, ulong Secret = 0)
        : ContractCall
    {
        public override ulong Key
        {
            get
            {
                ulong key = Mix64.Then(Mix64.Then(Mix64.Then(Mix64.Then(80, Epoch),
                    (ulong)From.Index), (ulong)Kind), (ulong)About.Index);
                return Secret == 0 ? key : Mix64.Then(key, Secret);
            }
        }

        public override NodeId? Author => From;
    }

    /// <summary>A participant submits its DKG result (FlowDKG.cdc, sendFinalSubmission).</summary>
    /// <param name="Epoch">The epoch that the key is for.</param>
    /// <param name="GroupKey">The group public key; 0 if the DKG failed locally.</param>
    public sealed record DkgResult(ulong Epoch, NodeId From, ulong GroupKey) : ContractCall
    {
        public override ulong Key => Mix64.Then(Mix64.Then(Mix64.Then(81, Epoch), (ulong)From.Index), GroupKey);

        public override NodeId? Author => From;
    }

    /// <summary>A collection node votes for its next cluster's root block (FlowClusterQC.cdc).</summary>
    /// <param name="Epoch">The epoch of the cluster.</param>
    public sealed record ClusterVote(ulong Epoch, NodeId From) : ContractCall
    {
        public override ulong Key => Mix64.Then(Mix64.Then(82, Epoch), (ulong)From.Index);

        public override NodeId? Author => From;
    }

    /// <summary>The service account emits a service event directly: no contract validates it.</summary>
    public sealed record Emit(ServiceEvent Event) : ContractCall
    {
        public override ulong Key => Mix64.Then(83, Event.Key);
    }

    /// <summary>The service account sets a version boundary (NodeVersionBeacon.cdc).</summary>
    public sealed record SetBoundary(VersionBoundary Boundary) : ContractCall
    {
        public override ulong Key => Boundary.MixInto(84);
    }

    /// <summary>The service account deletes a version boundary (NodeVersionBeacon.cdc).</summary>
    public sealed record DeleteBoundary(Height Height) : ContractCall
    {
        public override ulong Key => Mix64.Then(85, Height.Value);
    }

    /// <summary>The service account sets the freeze period: the number of blocks before a version boundary during which
    /// that boundary cannot change (NodeVersionBeacon.cdc).</summary>
    public sealed record SetFreezePeriod(ulong Blocks) : ContractCall
    {
        public override ulong Key => Mix64.Then(86, Blocks);
    }

    /// <summary>Governance requests a recovery epoch to leave epoch fallback mode (FlowEpoch.cdc, recoverEpoch).
    /// </summary>
    /// <remarks>No contract accepts this call directly. The submitter (for a client's call, the access node) prepares
    /// the event from its own state and submits <see cref="RecoverEpoch"/>.</remarks>
    /// <param name="CounterAhead">Offset from the correct epoch counter, to model a faulty recovery; 0 for a correct
    /// one.</param>
    /// <param name="FirstViewAhead">Offset from the correct first view, to model a faulty recovery.</param>
    public sealed record Recover(ulong CounterAhead, ulong FirstViewAhead) : ContractCall
    {
        /// <summary>The recovery epoch's lengths; null to use the lengths of a regular epoch.</summary>
        public EpochShape? Shape { get; init; }

        /// <summary>Whether the recovery keeps the epoch contract's original schedule, so that later epochs end at the
        /// same times as without epoch fallback mode.</summary>
        public bool KeepsSchedule { get; init; }

        public override ulong Key
        {
            get
            {
                ulong key = Mix64.Then(Mix64.Then(87, CounterAhead), FirstViewAhead);
                if (Shape is { } shape) key = shape.Into(key);
                return KeepsSchedule ? Mix64.Then(key, 1) : key;
            }
        }
    }

    /// <summary>Governance submits a prepared recovery epoch (FlowEpoch.cdc, recoverEpoch).</summary>
    /// <param name="Event">The recovery event. The contract begins its epoch without validating it.</param>
    public sealed record RecoverEpoch(ServiceEvent.EpochRecover Event) : ContractCall
    {
        /// <summary>Whether later epochs keep the end times of the epoch contract's original schedule.</summary>
        public bool KeepsSchedule { get; init; }

        public override ulong Key
        {
            get
            {
                ulong key = Mix64.Then(88, Event.Key);
                return KeepsSchedule ? Mix64.Then(key, 1) : key;
            }
        }
    }
}
