namespace FlowSim.Tests.Generated;

/// <summary>A period of a run, in simulated seconds.</summary>
internal readonly record struct Period(double From, double Until)
{
    public double Length => Until - From;

    public double Overlap(Period other) => Math.Max(0, Math.Min(Until, other.Until) - Math.Max(From, other.From));
}

/// <summary>The highest height or view that something has reached, over time.</summary>
internal sealed class Climb
{
    private readonly List<(double At, ulong Height)> steps = [(0, 0)];

    public (double At, ulong Height) Last => steps[^1];

    /// <summary>Records a height, and returns whether it is new.</summary>
    public bool Reach(double at, ulong height)
    {
        if (height <= Last.Height) return false;
        steps.Add((at, height));
        return true;
    }

    public (double At, ulong Height) LastBy(double time) => steps.FindLast(step => step.At <= time);

    /// <summary>The periods between steps, and from the last one to the end.</summary>
    public Period[] Gaps(double end) =>
        [.. steps.Select((step, i) => new Period(step.At, i + 1 < steps.Count ? steps[i + 1].At : end))];
}

/// <summary>Keeps the facts of a run's raw trace that <see cref="TraceJudge"/> needs. It shares no code with the
/// product's observers.</summary>
internal sealed class RunTrace(RunSpec spec) : IProbe
{
    private readonly Dictionary<Height, Block> chain = [];
    private readonly Dictionary<BlockId, ResultId> results = [];
    private readonly HashSet<(ResultId, int)> approved = [];
    private readonly Dictionary<ResultId, bool> wasApproved = [];
    private readonly Dictionary<int, StopCause> causes = [];
    private readonly Dictionary<int, double> stoppedAt = [];

    public RunSpec Spec => spec;

    public double End { get; private set; }

    public Climb Views { get; } = new();

    public Climb Finalized { get; } = new();

    public Climb Executed { get; } = new();

    public Climb Sealed { get; } = new();

    /// <summary>The finalized blocks that have collections.</summary>
    public Climb Collected { get; } = new();

    /// <summary>The height that each node has finalized; for an execution node, executed.</summary>
    public IReadOnlyList<Climb> Nodes { get; } = [.. spec.Nodes.Select(_ => new Climb())];

    /// <summary>When access nodes accepted transactions.</summary>
    public List<double> Submissions { get; } = [];

    public Dictionary<ulong, double> SealedOnChain { get; } = [];

    public Dictionary<ulong, double> SealedForClient { get; } = [];

    public HashSet<ulong> Refused { get; } = [];

    /// <summary>The periods in which a node was down, if it came back.</summary>
    public List<(int Node, Period Down, StopCause Cause)> Restarts { get; } = [];

    /// <summary>When each node last exited, or stopped executing, on its own.</summary>
    public Dictionary<int, double> Failures { get; } = [];

    /// <summary>The node of each exit on an error.</summary>
    public List<int> ErrorExits { get; } = [];

    /// <summary>The node of each crash on a bug.</summary>
    public List<int> BugCrashes { get; } = [];

    /// <summary>When the first node of each role stopped at the height of an upgrade.</summary>
    public Dictionary<Role, double> PausedAt { get; } = [];

    public bool HasFork { get; private set; }

    /// <summary>Whether a sealed chunk differs from its execution under the original rules.</summary>
    public bool SealsOtherRules { get; private set; }

    /// <summary>Whether nodes computed different outcomes of one chunk.</summary>
    public bool HasDisagreement { get; private set; }

    public bool SealsUnverified { get; private set; }

    public bool SealsInEmergency { get; private set; }

    public bool EntersFallback { get; private set; }

    public bool IsCalledOff { get; private set; }

    public bool IsRepaired { get; private set; }

    public bool IsDown(int node) => stoppedAt.ContainsKey(node);

    public void On(in TraceEvent entry)
    {
        (double at, int node) = (entry.At.TotalSeconds, entry.Node.Index);
        End = at;
        switch (entry.Notice)
        {
            case Notice.EnteredView entered:
                Views.Reach(at, entered.View.Value);
                break;
            case Notice.Finalized { Block: var block }:
                if (spec.Pipeline is null || spec.Nodes[node].Role is not Role.Execution)
                    Nodes[node].Reach(at, block.Height.Value);
                OnFinalized(at, block);
                break;
            case Notice.Executed { Result: var result }:
                Nodes[node].Reach(at, result.Height.Value);
                Executed.Reach(at, result.Height.Value);
                HasDisagreement |= !results.TryAdd(result.BlockId, result.Id) && results[result.BlockId] != result.Id;
                break;
            case Notice.Approved { Approval: var approval }:
                approved.Add((approval.ResultId, approval.Chunk));
                break;
            case Notice.SealReady { Seal: { IsEmergency: false, Result: var result } }:
                wasApproved[result.Id] = result.Chunks.All(chunk => approved.Contains((result.Id, chunk.Index)));
                break;
            case Notice.Submitted:
                Submissions.Add(at);
                break;
            case Notice.StatusChanged { Status: TransactionStatus.Sealed } status:
                SealedForClient.TryAdd(status.TransactionId.Value, at);
                break;
            case Notice.StatusChanged { Status: TransactionStatus.Refused } status:
                Refused.Add(status.TransactionId.Value);
                break;
            default:
                OnIncident(at, node, entry.Notice);
                break;
        }
    }

    void IProbe.End(SimTime at) => End = at.TotalSeconds;

    private void OnIncident(double at, int node, Notice notice)
    {
        HasDisagreement |= notice is Notice.ChunkFault;
        IsCalledOff |= notice is Notice.CalledOff;
        IsRepaired |= notice is Notice.Diagnosed { IsOutage: true };
        if (notice is Notice.Diverged or Notice.ExecutionFork
            or Notice.Ending { Cause: StopCause.Failure or StopCause.Outdated }) Failures[node] = at;
        if (notice is Notice.StoppedAtBoundary or Notice.Draining { Step: DrainStep.Stopped })
            PausedAt.TryAdd(spec.Nodes[node].Role, at);
        if (notice is Notice.Ending { Cause: StopCause.Failure }) ErrorExits.Add(node);
        if (notice is Notice.ChunkCrashed) BugCrashes.Add(node);
        if (notice is Notice.Ending ending) causes[node] = ending.Cause;
        if (notice is Notice.Stopped) stoppedAt.TryAdd(node, at);
        if (notice is Notice.Started && stoppedAt.Remove(node, out double since))
            Restarts.Add((node, new Period(since, at), causes.GetValueOrDefault(node, StopCause.Fault)));
    }

    private void OnFinalized(double at, Block block)
    {
        if (!chain.TryAdd(block.Height, block))
        {
            HasFork |= chain[block.Height].Id != block.Id;
            return;
        }

        Finalized.Reach(at, block.Height.Value);
        if (block.Payload is not Payload.Main payload) return;
        EntersFallback |= payload.State is KeyValueSnapshot { Epochs.IsFallback: true };
        if (payload.Guarantees.Count > 0) Collected.Reach(at, block.Height.Value);
        foreach (Seal seal in payload.Seals)
        {
            Sealed.Reach(at, seal.Height.Value);
            SealsUnverified |= seal.IsEmergency || !wasApproved.GetValueOrDefault(seal.Result.Id);
            SealsInEmergency |= seal.IsEmergency;
            SealsOtherRules |= seal.Result.Chunks.Any(chunk =>
                Behaviour.Specified.Execute(default, chunk.Start, chunk.Content) != chunk.End);
            if (chain.GetValueOrDefault(seal.Height)?.Payload is not Payload.Main content) continue;
            foreach (Transaction transaction in
                content.Guarantees.SelectMany(guarantee => guarantee.Collection.Transactions))
                SealedOnChain.TryAdd(transaction.Id.Value, at);
        }
    }
}
