namespace FlowSim.Tests.Scenarios;

/// <summary>Operators who know only what the real check-node.sh prints and their own node logs, and follow the
/// runbook's steps for batches.</summary>
/// <remarks>They check a node as soon as it works, and repeat the check at once, so it passes as early as it can.
/// </remarks>
internal sealed class CheckingOperators : IProbe, IDisposable
{
    private readonly RunSpec spec;
    private readonly Dictionary<BlockId, SimTime> builtAt = [];
    private readonly ReplayedNode[] nodes;
    private readonly Dictionary<int, (RunningCheck Check, bool HadRejected)> running = [];
    private readonly HashSet<int> awaited = [];
    private readonly Dictionary<int, SimTime> passedAt = [];
    private readonly Dictionary<int, List<int>> toCheckAgain = [];
    private SimTime now;

    /// <param name="spec">The run.</param>
    /// <param name="busyWith">How many chunks each verifier is still working on at every reading.</param>
    public CheckingOperators(RunSpec spec, int busyWith = 0)
    {
        this.spec = spec;
        nodes = [.. spec.Nodes.Select(node => new ReplayedNode(node.Role, builtAt) { BusyWith = busyWith })];
    }

    /// <summary>The time from a batch's last HEALTHY until its role's nodes are checked again.</summary>
    public SimDuration Pause { get; init; }

    public List<Reading> Readings { get; } = [];

    public int Restarts { get; private set; }

    /// <summary>How many restarted nodes have passed their first check.</summary>
    public int Passes => passedAt.Count;

    public bool HaveStopped => Readings.Exists(reading => reading.Stops);

    public Measurement Follow(PlannedRun run)
    {
        RunObserver metrics = new(run.Key, spec, run.Scenario.WarmupViews);
        RunResult result =
            Simulation.Run(spec, [metrics, this], TestHooks.Default with { HasCaughtUp = LetsRolloutGoOn });
        return RunCompletion.CompleteAlone(run, metrics.Measure(result));
    }

    public void On(in TraceEvent entry)
    {
        now = entry.At;
        if (entry.Notice is Notice.Built built) builtAt[built.Block.Id] = now;
        if (entry.Notice is Notice.Stopped && awaited.Add(entry.Node.Index)) Restarts++;
        nodes[entry.Node.Index].On(entry.Notice);
    }

    public void Dispose()
    {
        foreach ((RunningCheck check, _) in running.Values) check.Dispose();
    }

    private bool LetsRolloutGoOn(int node)
    {
        if (!awaited.Contains(node)) return true;
        if (HaveStopped) return false;
        if (!passedAt.ContainsKey(node) && !IsHealthy(node)) return false;
        passedAt.TryAdd(node, now);
        Role role = spec.Nodes[node].Role;
        bool endsBatch = awaited.Count(other => spec.Nodes[other].Role == role) == 1;
        if (endsBatch && role is Role.Consensus or Role.Verification && !PassAgain(node, role)) return false;
        return awaited.Remove(node);
    }

    private bool PassAgain(int last, Role role)
    {
        if (now < passedAt[last] + Pause) return false;
        toCheckAgain.TryAdd(last, [.. passedAt.Keys.Where(node => spec.Nodes[node].Role == role).Order()]);
        toCheckAgain[last].RemoveAll(IsHealthy);
        return toCheckAgain[last].Count == 0;
    }

    /// <summary>Starts or continues a node's check, and returns whether it has just passed.</summary>
    private bool IsHealthy(int node)
    {
        if (!running.TryGetValue(node, out (RunningCheck Check, bool HadRejected) entry))
            running[node] = entry = (new RunningCheck(nodes[node], now), nodes[node].HasRejected);
        if (entry.Check.OutputBy(now) is not { } output) return false;
        entry.Check.Dispose();
        running.Remove(node);
        Readings.Add(new(spec.Nodes[node].Name, output.Split('\n')[0], entry.HadRejected, nodes[node].HasRejected));
        return Readings[^1].IsHealthy;
    }

    /// <summary>A check's answer, and whether the node had in fact rejected a chunk at its start and at its end.
    /// </summary>
    internal sealed record Reading(string Node, string Answer, bool HadRejected, bool HasRejected)
    {
        public bool IsHealthy => Answer.StartsWith("HEALTHY", StringComparison.Ordinal)
            || (Answer.Contains("counts as HEALTHY", StringComparison.Ordinal) && !HasRejected);

        public bool AsksForLog => Answer.Contains(ScriptWords.UnapprovedPhrase, StringComparison.Ordinal);

        /// <summary>Whether the runbook says to call, and not to repeat the check.</summary>
        public bool Stops => Answer.Contains(ScriptWords.NotVotingPhrase, StringComparison.Ordinal)
            || (AsksForLog && HasRejected)
            || !(IsHealthy || Answer.StartsWith("LAGGING", StringComparison.Ordinal));
    }
}
