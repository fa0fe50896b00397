namespace FlowSim.Scenarios.Planning;

/// <summary>
/// The C# members of <c>RunSpec</c> and its parts that past FlowSim releases hashed into a run's id even at their
/// default value.
/// </summary>
/// <remarks>
/// These lists are frozen: never extend them or add another. Any unlisted member is omitted from a run's id while at
/// its default, so later releases keep the ids of 0.2.0.
/// </remarks>
internal static class ReleasedMembers
{
    /// <summary>The members, as <c>Type.Member</c>, of the third release (0.1.0 at commit f6adba19).</summary>
    public static readonly IReadOnlySet<string> OfThirdRelease = Parse(ThirdReleaseList);

    /// <summary>The members of release 0.2.0, which all later releases hash too.</summary>
    public static readonly IReadOnlySet<string> OfRelease020 = Parse($"{ThirdReleaseList} {AddedByRelease020}");

    private const string AddedByRelease020 = """
        GossipSpec: AnnouncedHeartbeats Degree GossipFactorPerMillion Heartbeat HighDegree HopCost LazyDegree LowDegree
        OperatorSpec: QuietDkg Restores
        ProtocolSpec: BeginsCommitted
        RestoreRate: During MeanBetween Nodes OldestBackup YoungestBackup
        Rollout: WaveTime
        SpecifiedChange.FromTime: Time
        """;

    private const string ThirdReleaseList = """
        AccessSpec: Expiry FetchInterval FetchLongest FetchRetry MostNodes Patience Reference RequestInterval
            ScriptPatience Scripts StopControl
        Backoff: FirstWait JitterPercent LongestWait Retries
        BeaconFlagUpgrade: Flip
        Behaviour: Key SensitivityPerBillion
        Bug: Below ChancePerBillion From Key ProtocolVersion
        ClusterSpec: BuilderExpiryBuffer Count IngestExpiryBuffer MaxCollectionBytes MaxCollectionGas MaxCollectionSize
            MaxTransactionBytes MaxTransactionGas MempoolLimit Pacemaker PropagationRedundancy ProposalDelay Throttle
            TransactionExpiry
        ContractCall.ClusterVote: Epoch From
        ContractCall.DeleteBoundary: Height
        ContractCall.DkgPost: About Epoch From Kind Secret
        ContractCall.DkgResult: Epoch From GroupKey
        ContractCall.Emit: Event
        ContractCall.Recover: CounterAhead FirstViewAhead KeepsSchedule Shape
        ContractCall.RecoverEpoch: Event KeepsSchedule
        ContractCall.SetBoundary: Boundary
        ContractCall.SetFreezePeriod: Blocks
        CrashRate: MeanBetween Role
        CruiseControlConfig: Enabled EwmaSamples FallbackProposalDelay IntegratorSamples Kd Ki Kp MaxViewDuration
            MinViewDuration OwnBlock
        Deviation: Behaviour Nodes
        DkgSpec: PollStep Posting Reading ReadsSealed RequireBeaconKey Shares
        EpochShape: StakingViews TargetDurationSeconds Views
        EpochTiming: FinalView FirstView TargetDurationSeconds TargetEndTimeSeconds
        EpochViews: FinalView FirstView Phase1Final Phase2Final Phase3Final
        ExecutionSpec: CatchUpThreshold CheckInterval CollectionRetry Ledger LongestCollectionRetry ParallelBlocks
            ProofBytes RequestInterval ScriptHeights ServedHeights
        GovernanceAct: At Call
        Habit: Delay SharePerMillion
        Height: Value
        HeightCoordinatedUpgrade: Learning Others VerifierFlag
        Image: Behaviours Bugs Execution Messages Name PassesOver Protocol Schema Version
        ImageBehaviour: Behaviour ExecutionVersion FromHeight FromVersion ProtocolVersion
        JoinSpec: Phase PollInterval
        Liar: Nodes
        Liar.LateLeader: Margin
        Liar.SelectiveSender: Favoured
        Liar.TimeoutSpammer: Interval
        LinkFault: During Receivers Senders
        LinkFault.Duplicate: After ChancePerMillion
        LinkFault.Loss: ChancePerMillion
        LinkFault.Slow: Extra FactorPerMillion
        MessageFormat: Kind NewestRead OldestRead Sends
        MessageSizes: Proposal Request Timeout Vote
        NetworkSpec: JitterPerMillion OneWay Regions Sizes SpikeChancePerMillion SpikeExtraPerMillion
            UplinkBitsPerSecond
        NodeFault: During Nodes
        NodeFault.Crash: Loses
        NodeFault.Skew: Offset
        NodeFault.Slow: FactorPerMillion
        NodeId: Index
        NodeSpec: FirstEpoch HasBeaconKey LastEpoch Name Operator Region Role TwinOf Weight
        OperatorAct: At Nodes
        OperatorAct.CopyDisk: From Image
        OperatorAct.ForgetMigration: Image
        OperatorAct.Restore: Backup Image
        OperatorAct.Stage: Image
        OperatorAct.Swap: Image
        OperatorSpec: Asleep AsleepPerMillion Crashes Downtime Downtimes Migrations RestartsAfterFailure SwapDelay
        Outages: Every Lasting Nodes
        Pace.Habits: Shares
        Pace.Window: Length
        PacemakerConfig: AdjustmentFactor HappyPathMaxRoundFailures MaxRebroadcastInterval MaxTimeout MinTimeout
        Parameters: CruiseControl Pacemaker
        Participant: Id InitialWeight Role
        PipelineSpec: Access Clusters Deviations EmergencySealers Execution Sealing Verification Workload
        ProcessingSpec: BuildCollection BuildProposal CheckSignature Cores ExecuteBlock ExecuteTransaction LoadState
            Persist ReachLedger ServeCall ValidateCollection ValidateProposal VerifyChunk VerifyTimeout VerifyVote
        ProtocolSpec: BeginsInFallback Dkg DkgAgreementPerMillion DkgPhaseViews Ejection ExtensionViews
            FirstStakingViews FreezePeriod Governance Joining RootVotes SafetyThreshold StakingViews Support Version
        RecoveryPlan: Diagnosis For Steps When
        RecoveryStep: After Image Nodes What
        Release: At Image
        RoleDowntime: Role Time
        RoleStops: Access Collection Consensus Verification
        Rollout: From Image IsByOperator IsGated Lead MaxOfflinePerMillion NeverPerMillion Nodes Pace Restarts Waves
            WrongImage WrongPerMillion
        RootVoteSpec: Voting
        RunSpec: AgreedParameters Epochs ImageParameters LeadersInTurn Liars LinkFaults Network NodeFaults Nodes Outages
            Parameters Pipeline Processing Protocol Seed Stop Sync Upgrade
        SealingSpec: AfterFork ApprovalRequestThreshold ApprovalsCache DescendantApproval EmergencyAfterFinalized
            EmergencyAfterIncorporated EmergencyHeights EmergencySealing Expiry ForkRule GuaranteePool LongestBlackout
            LongestReceiptRetry MaxGuarantees MaxReceipts MaxSeals PendingReceipts ReceiptRequestBatch
            ReceiptRequestBlocks ReceiptRequestInterval ReceiptRequestThreshold ReceiptRetry RequiredApprovals
            RequiredExecutors ResultPool SealPool ShortestBlackout
        SealingThrottle: HalvingInterval MaxLag MinLag MinSize
        SemanticVersion: major minor patch preRelease text
        ServiceEvent.Activation: ActiveView NewVersion
        ServiceEvent.EjectNode: Id
        ServiceEvent.EpochCommit: ClusterVotes Counter GroupKey ParticipantKeys ShareHolders
        ServiceEvent.EpochRecover: Commit Setup
        ServiceEvent.EpochSetup: Clusters Counter Participants RandomSource TargetDurationSeconds TargetEndTimeSeconds
            Views
        ServiceEvent.SetEpochExtensionViewCount: Value
        ServiceEvent.SetParameters: ActiveView Number
        ServiceEvent.VersionBeacon: Boundaries Sequence
        ShareHolder: Id Index
        SimDuration: Nanoseconds
        SimTime: Nanoseconds
        SpecifiedChange: Image
        SpecifiedChange.FromExecutionVersion: Version
        SpecifiedChange.FromHeight: Height
        SpecifiedChange.FromVersion: Version
        SporkPlan: At Image Preparation
        SporkUpgrade: Plan
        StopCondition: Time View
        Stretch: First Last
        SubmissionSpec: AnswerPatience CheckInterval FailuresPerAccessNode Patience Retry
        SyncConfig: MaxAttempts MaxRequests MaxSize PollInterval PollNodes QueuedHeightMultiplicity RequestNodes
            RetryInterval ScanInterval Tolerance
        UpgradeSpec: Acts Images Initial Operators Recoveries Releases Rollouts Specified Strategy
        VerificationSpec: ChunkWorkers DescendantApproval LongestRequestRetry OwnApprovalSuffices PerChunk
            RequestInterval RequestRetry RequestTargets
        VersionBoundary: Height Version
        VersionSupport: NewestMade NewestRead Oldest
        View: Value
        Wave: Soak
        Wave.Canaries: PerRole
        Wave.OfRole: Role
        Wave.Share: PerMillion
        WhenReadyUpgrade: SharePerMillion Within
        Window: From Until
        Workload: BurstSize Bytes CallsPerThousandSeconds From Gas ScriptsPerMillion Shape Until
        """;

    /// <summary>A type's name in these lists.</summary>
    public static string NameOf(Type type) =>
        (type.DeclaringType is { } outer ? $"{NameOf(outer)}." : "") + StoredAsAttribute.NameOf(type);

    private static HashSet<string> Parse(string text)
    {
        HashSet<string> members = [];
        string type = "";
        foreach (string word in text.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            if (word[^1] == ':') type = word[..^1];
            else members.Add($"{type}.{word}");
        }

        return members;
    }
}
