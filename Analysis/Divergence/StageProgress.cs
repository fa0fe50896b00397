using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Divergence;

/// <summary>Progress tracker for one pipeline stage (finalization, execution or sealing): its stalls and degraded
/// periods.</summary>
/// <remarks>
/// <para>A stage stalls if it reaches no new height for longer than the tolerance. It is degraded while it stalls, and
/// while its latency exceeds the normal latency by more than the tolerance. So it recovers when it has caught up, not
/// when it resumes.</para>
/// <para>Execution and sealing latency is measured from the height's finalization. For finalization, it is the time
/// that the last ten blocks took.</para>
/// <para>The normal latency is the run's lowest median over batches of fifty consecutive heights. So a run may begin or
/// end degraded, and a long outage never becomes the norm.</para>
/// </remarks>
/// <param name="finality">The stage that execution and sealing follow; null for finalization.</param>
internal sealed class StageProgress(StageProgress? finality = null) : StageGaps
{
    /// <summary>Blocks over which the finalization rate is measured.</summary>
    private const int RateBlocks = 10;

    /// <summary>
    /// Heights per batch when estimating the normal latency. A batch must exceed the burst of blocks that are finalized
    /// together after a delay.
    /// </summary>
    private const int BatchBlocks = 50;

    /// <summary>When each height was reached, from the root on.</summary>
    private readonly List<SimTime> reachedAt = [SimTime.Zero];

    public override void Reach(Height height, SimTime at)
    {
        base.Reach(height, at);
        while ((ulong)reachedAt.Count <= height.Value) reachedAt.Add(at);
    }

    /// <summary>The degraded periods.</summary>
    public IReadOnlyList<Outage> DegradedPeriods(SimTime end) => Outage.Union([.. Stalls(end), .. SlowPeriods(end)]);

    public StageTimeline Timeline(string name, SimTime end) => new(name, [.. Stalls(end)], DegradedPeriods(end));

    /// <summary>For each height whose latency exceeds the normal one by more than the tolerance, the period from when
    /// it was due until it was reached.</summary>
    private IEnumerable<Outage> SlowPeriods(SimTime end)
    {
        SimDuration normal = NormalLatency();
        for (int height = 1; LatencyStart(height) is { } start; height++)
        {
            SimTime? at = height < reachedAt.Count ? reachedAt[height] : null;
            if ((at ?? end) - start > normal + Tolerance)
                yield return new Outage(SimTime.Max(start + normal, reachedAt[height - 1]), at);
            if (at is null) yield break;
        }
    }

    private SimDuration NormalLatency()
    {
        List<SimDuration> latencies = [];
        for (int height = 1; height < reachedAt.Count && LatencyStart(height) is { } start; height++)
            latencies.Add(SimDuration.Max(SimDuration.Zero, reachedAt[height] - start));
        // An incomplete batch counts only if it is the only one.
        IEnumerable<SimDuration> medians = latencies.Chunk(BatchBlocks)
            .Where(batch => batch.Length == BatchBlocks || latencies.Count < BatchBlocks)
            .Select(batch => batch.Order().ElementAt(batch.Length / 2));
        return medians.DefaultIfEmpty(SimDuration.Zero).Min();
    }

    /// <summary>The time from which a height's latency is measured; null while the height is not finalized.</summary>
    private SimTime? LatencyStart(int height)
    {
        if (finality is null) return reachedAt[Math.Max(0, height - RateBlocks)];
        return height < finality.reachedAt.Count ? finality.reachedAt[height] : null;
    }
}

/// <summary>What an upgrade costs clients: the progress of each stage, and incorrect script answers.</summary>
internal sealed class Availability
{
    private readonly StageHeights heights;

    public Availability(int requiredExecutors)
    {
        Execution = new StageProgress(Finality);
        Sealing = new StageProgress(Finality);
        heights = new StageHeights(requiredExecutors, Finality, Execution, Sealing);
    }

    public StageProgress Finality { get; } = new();

    public StageProgress Execution { get; }

    public StageProgress Sealing { get; }

    /// <summary>Scripts with an incorrect answer.</summary>
    public long IncorrectScripts { get; private set; }

    /// <summary>Whether the run simulates execution and sealing. If not, their absence is not a stall.</summary>
    internal bool HasPipeline { get; init; } = true;

    /// <summary>The periods in which any stage was degraded.</summary>
    public IReadOnlyList<Outage> DegradedPeriods(SimTime end) => Outage.Union(HasPipeline
        ? [.. Finality.DegradedPeriods(end), .. Execution.DegradedPeriods(end), .. Sealing.DegradedPeriods(end)]
        : [.. Finality.DegradedPeriods(end)]);

    /// <summary>Each stage's stalls and degraded periods.</summary>
    public IReadOnlyList<StageTimeline> Timelines(SimTime end) => HasPipeline
        ? [Finality.Timeline("finality", end), Execution.Timeline("execution", end), Sealing.Timeline("sealing", end)]
        : [Finality.Timeline("finality", end)];

    public void On(int node, Notice notice, SimTime at) => heights.On(node, notice, at);

    public void RecordScriptAnswer(Commitment? answer, Commitment? correctAnswer) =>
        IncorrectScripts += answer is not null && correctAnswer is not null && answer != correctAnswer ? 1 : 0;
}
