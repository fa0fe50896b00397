namespace FlowSim.HotStuff;

/// <summary>What a replica starts from: its identity, its disk and its parameters.</summary>
/// <param name="Self">Under which identity it signs.</param>
/// <param name="Disk">What it finds when it starts.</param>
/// <param name="Epochs">What it knows of epochs: who votes and leads. It sees what others write into the book.</param>
/// <param name="Parameters">What the node is set to.</param>
/// <param name="Constants">The numbers in the safety rules.</param>
/// <param name="Sync">What it synchronises with; null when it does not.</param>
/// <param name="Listener">Hears how its block tree grows.</param>
/// <param name="Payloads">Fills and judges blocks; null when blocks are empty.</param>
/// <param name="Standings">Knows who is ejected; null when nobody ever is.</param>
/// <param name="Keys">The node's own keys of the random beacon; null when it has those that the committee says.</param>
/// <param name="Agreed">Knows the parameters that hold for everybody; null where none ever do.</param>
public sealed record ReplicaStart(
    NodeId Self, Disk Disk, KnownEpochs Epochs, Parameters Parameters, SafetyConstants Constants,
    SyncStart? Sync = null, IChainListener? Listener = null, IPayloads? Payloads = null,
    IStandings? Standings = null, IBeaconKeys? Keys = null, IAgreedParameters? Agreed = null)
{
    /// <summary>Whether its blocks get a <see cref="Block.Timestamp"/>.</summary>
    public bool SetsTimestamps { get; init; }

    /// <summary>Whether validation takes time. A block that waits for its parent is then handed back for it once the
    /// parent is there, and is not incorporated in the same step.</summary>
    internal bool DefersValidation { get; init; }

    /// <summary>The node's name, for the errors of a user's rule.</summary>
    internal string Name { get; init; } = "a node";

    /// <summary>Whether any node of the run has a leader rule, so that blocks need a history.</summary>
    internal bool RunChoosesLeaders { get; init; }
}

/// <summary>What a node has after its process died: every write is synchronous, so this is all it ever wrote.</summary>
/// <remarks>
/// flow-go persists blocks, protocol state, safety and liveness data. Lost are cached votes and timeout objects,
/// proposals without a parent, messages not yet sent, and the state of cruise control
/// (consensus/participant.go, consensus/recovery).
/// </remarks>
/// <param name="Finalized">The last finalized block.</param>
/// <param name="Proposals">Valid blocks above it, parents before children.</param>
/// <param name="Safety">A consensus participant's safety data.</param>
/// <param name="Liveness">A consensus participant's view and certificates.</param>
/// <param name="Engine">What the engine of its role has written.</param>
public sealed record Disk(
    Block Finalized, IReadOnlyList<Message.Proposal> Proposals, SafetyData Safety, LivenessData Liveness,
    object? Engine = null)
{
    /// <summary>Own blocks that a leader has built and not yet published. flow-go stores a block when it builds it
    /// (module/builder/consensus/builder.go), and never publishes it after a restart.</summary>
    internal IReadOnlyList<Message.Proposal> Unpublished { get; init; } = [];

    /// <summary>A follower's QCs for blocks above the finalized one that came without a child block.</summary>
    internal IReadOnlyList<QuorumCertificate> Certificates { get; init; } = [];

    /// <summary>The disk of a node that has just been bootstrapped from a trusted root.</summary>
    public static Disk Bootstrapped(Block root) => new(root, [], new SafetyData(root.View, root.View, null),
        new LivenessData(root.View.Next, QuorumCertificate.Trusted(root.View, root.Id), null));

    /// <summary>Puts block tree and vote collectors back as they were; nobody is told again.</summary>
    internal void Load(Forks forks, VoteAggregator votes, UnfinalizedProposals unfinalized)
    {
        var forgotten = new Effects();
        foreach (Message.Proposal proposal in Proposals)
        {
            forks.AddValidated(proposal.Block, []);
            votes.AddBlock(proposal.Block, forgotten);
            unfinalized.Add(proposal);
        }
    }

    /// <summary>The newest view that the certificates on the disk justify; failed rounds are not remembered.</summary>
    public LivenessData Recovered(PacemakerConfig config)
    {
        var recovery = new Pacemaker(config, Liveness);
        foreach (Message.Proposal proposal in Proposals)
        {
            recovery.ProcessQc(proposal.Block.Qc);
            recovery.ProcessTc(proposal.LastViewTc);
        }

        return recovery.Liveness;
    }
}

/// <summary>What an operator or a developer of a consensus node can set.</summary>
/// <param name="Pacemaker">How long to wait in a view.</param>
/// <param name="CruiseControl">When to publish.</param>
public sealed record Parameters(PacemakerConfig Pacemaker, CruiseControlConfig CruiseControl)
{
    /// <summary>What flow-go ships.</summary>
    public static readonly Parameters Shipped = new(PacemakerConfig.ConsensusDefault, CruiseControlConfig.Default);

    /// <summary>Rules that flow-go does not have; null for none.</summary>
    public ConsensusRules? Rules { get; init; }
}

/// <summary>Parameters that the protocol state sets for everybody.</summary>
/// <param name="Number">Their number in the run.</param>
/// <param name="Values">The parameters.</param>
public readonly record struct AgreedParameters(int Number, Parameters Values);

/// <summary>Knows what the protocol state sets.</summary>
/// <remarks>flow-go has nothing like it: the working group thought of the key-value store for such values.</remarks>
public interface IAgreedParameters
{
    /// <summary>What holds in a view for everybody; null where each node goes by its own flags.</summary>
    AgreedParameters? ParametersIn(View view);
}
