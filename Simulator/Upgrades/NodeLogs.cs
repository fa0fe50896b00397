namespace FlowSim.Upgrades;

/// <summary>What operators can read in the logs of their nodes: results, chunk faults and the reasons for exits.
/// </summary>
/// <remarks>Results are compared only with each other. Nothing here knows which is correct.</remarks>
/// <param name="plan">The runbook's plan, by which versions are compared; null for scripted recoveries.</param>
internal sealed class NodeLogs(VersionPlan? plan, Installations installations, int nodeCount)
{
    /// <summary>Results are kept for comparison until they are this many heights below the sealed height.</summary>
    private const ulong KeptHeights = 200;

    private readonly Log[] logs = [.. Enumerable.Range(0, nodeCount).Select(_ => new Log())];
    private readonly Dictionary<ResultId, SeenResult> results = [];
    private readonly Dictionary<(BlockId Block, ResultId Previous), SeenResult> firstResultByInput = [];
    private readonly Queue<ExecutionResult> resultsOldestFirst = new();

    /// <summary>Whether nodes on the new release have crashed, or have disagreed with each other.</summary>
    public bool IsReleaseUnstable { get; private set; }

    /// <summary>Whether nodes on the previous version have crashed, or have disagreed with each other.</summary>
    public bool IsPreviousUnstable { get; private set; }

    /// <summary>Whether the release and the previous version have disagreed on a block that both may process.</summary>
    public bool DoesReleaseDiffer { get; private set; }

    /// <summary>The highest block with a chunk fault reported since the last re-verification.</summary>
    public Height LastFaultHeight { get; set; }

    public Log this[int node] => logs[node];

    /// <summary>Resets a node's log after a repair.</summary>
    public void Clear(int node) => logs[node] = new Log();

    public void On(int node, Notice notice)
    {
        Record(node, notice);
        if (plan is not null) CompareVersions(node, notice, plan);
    }

    /// <summary>Forgets results that are long sealed.</summary>
    public void Prune(Height lastSealed)
    {
        while (resultsOldestFirst.TryPeek(out ExecutionResult? oldest) && oldest.Height.Value
            + KeptHeights < lastSealed.Value)
        {
            results.Remove(resultsOldestFirst.Dequeue().Id);
            firstResultByInput.Remove((oldest.BlockId, oldest.PreviousId));
        }
    }

    private void Record(int node, Notice notice)
    {
        switch (notice)
        {
            case Notice.Executed { Result.Height: var height }:
                logs[node].RecordExecution(installations.Running(node), height);
                break;
            case Notice.Restored restored:
                logs[node].RestoredHeight = restored.Head;
                break;
            case Notice.ChunkCrashed:
                logs[node].HasCrashed = true;
                break;
            case Notice.Diverged:
                logs[node].HasDiverged = true;
                break;
            case Notice.ExecutionFork:
                logs[node].HasForkEvidence = true;
                break;
            case Notice.Ending { Cause: StopCause.Outdated }:
                logs[node].IsOutdated = true;
                break;
            case Notice.Sporked:
                for (int other = 0; other < logs.Length; other++) Clear(other);
                LastFaultHeight = default;
                break;
        }
    }

    private void CompareVersions(int node, Notice notice, VersionPlan versions)
    {
        switch (notice)
        {
            case Notice.Executed { Result: var result }:
                CompareResult(node, result, versions);
                break;
            case Notice.ChunkFault fault when results.TryGetValue(fault.ResultId, out SeenResult? seen):
                if (seen.Result.Height > LastFaultHeight) LastFaultHeight = seen.Result.Height;
                if (versions.Allows(Kind(), seen.Result)) RecordDisagreement(Kind(), seen);
                break;
            case Notice.ChunkCrashed:
                IsReleaseUnstable |= Kind() == ImageKind.Release;
                IsPreviousUnstable |= Kind() == ImageKind.Previous;
                break;
        }

        ImageKind Kind() => versions.KindOf(installations.Running(node));
    }

    private void CompareResult(int node, ExecutionResult result, VersionPlan versions)
    {
        ImageKind kind = versions.KindOf(installations.Running(node));
        if (!results.TryGetValue(result.Id, out SeenResult? seen))
        {
            results.Add(result.Id, seen = new SeenResult(result));
            resultsOldestFirst.Enqueue(result);
        }

        if (!versions.Allows(kind, result))
        {
            logs[node].LastWithWrongVersion = result.Height;
            return;
        }

        seen.IsByRelease |= kind == ImageKind.Release;
        seen.IsByPrevious |= kind == ImageKind.Previous;
        if (firstResultByInput.TryAdd((result.BlockId, result.PreviousId), seen)) return;
        // Another result for the same block and the same previous result means that two nodes disagree.
        SeenResult first = firstResultByInput[(result.BlockId, result.PreviousId)];
        if (first != seen) RecordDisagreement(kind, first);
    }

    /// <summary>Records that a node on the given kind of image disagrees with those that produced another
    /// result.</summary>
    private void RecordDisagreement(ImageKind kind, SeenResult other)
    {
        IsReleaseUnstable |= kind == ImageKind.Release && other.IsByRelease;
        IsPreviousUnstable |= kind == ImageKind.Previous && other.IsByPrevious;
        DoesReleaseDiffer |= (kind == ImageKind.Release && other.IsByPrevious)
            || (kind == ImageKind.Previous && other.IsByRelease);
    }

    /// <summary>One node's log since its last repair.</summary>
    internal sealed class Log
    {
        private readonly SortedList<int, Height> lastByImage = [];

        /// <summary>The last block that the node executed.</summary>
        public Height LastExecuted { get; private set; }

        /// <summary>The height of the backup or copy that last replaced the disk. The log does not say which images
        /// executed its blocks.</summary>
        public Height RestoredHeight { get; set; }

        /// <summary>The last block that the node executed with a version not allowed for it.</summary>
        public Height LastWithWrongVersion { get; set; }

        /// <summary>Whether the node exited because its state contradicts a seal.</summary>
        public bool HasDiverged { get; set; }

        /// <summary>Whether the node crashed on a chunk.</summary>
        public bool HasCrashed { get; set; }

        public bool HasForkEvidence { get; set; }

        /// <summary>Whether the node exited because it needs another version.</summary>
        public bool IsOutdated { get; set; }

        /// <summary>Whether the node exited for a reason that alerts its operator.</summary>
        public bool HasFailed => HasDiverged || HasCrashed || HasForkEvidence;

        public void RecordExecution(int image, Height executed) => LastExecuted = lastByImage[image] = executed;

        /// <summary>The last height that the node executed with any of the selected images; 0 if it ran none of
        /// them.</summary>
        public Height LastExecutedWith(Predicate<int> isSelectedImage) =>
            lastByImage.Where(last => isSelectedImage(last.Key)).Select(last => last.Value).DefaultIfEmpty().Max();
    }

    /// <summary>An execution result, and whether the previous version or the new release produced it. Only versions
    /// allowed for its block count.</summary>
    private sealed class SeenResult(ExecutionResult result)
    {
        public ExecutionResult Result => result;

        public bool IsByPrevious { get; set; }

        public bool IsByRelease { get; set; }
    }
}
