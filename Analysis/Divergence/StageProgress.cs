using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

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
internal sealed class StageProgress(StageProgress? finality = null)
{
    /// <summary>
    /// The longest delay that counts as healthy. The assumption is that no healthy stage exceeds its normal latency by
    /// ten views of about a second.
    /// </summary>
    public static readonly SimDuration Tolerance = SimDuration.FromMilliseconds(StepSeries.StallMilliseconds);

    /// <summary>Blocks over which the finalization rate is measured.</summary>
    private const int RateBlocks = 10;

    /// <summary>
    /// Heights per batch when estimating the normal latency. A batch must exceed the burst of blocks that are finalized
    /// together after a delay.
    /// </summary>
    private const int BatchBlocks = 50;

    /// <summary>When each height was reached, from the root on.</summary>
    private readonly List<SimTime> reachedAt = [SimTime.Zero];

    /// <summary>Records that a height and all lower ones were reached.</summary>
    public void Reach(Height height, SimTime at)
    {
        while ((ulong)reachedAt.Count <= height.Value) reachedAt.Add(at);
    }

    public bool IsStalled(SimTime at) => at > reachedAt[^1] + Tolerance;

    /// <summary>The stalls: gaps between heights that exceed the tolerance.</summary>
    public IEnumerable<Outage> Stalls(SimTime end)
    {
        for (int height = 1; height < reachedAt.Count; height++)
        {
            if (reachedAt[height] > reachedAt[height - 1] + Tolerance)
                yield return new Outage(reachedAt[height - 1], reachedAt[height]);
        }

        if (IsStalled(end)) yield return new Outage(reachedAt[^1], null);
    }

    /// <summary>Seconds stalled, minus the tolerance per stall; a censored value if still stalled at the end.</summary>
    public CensoredValue Downtime(SimTime end) => new(
        Stalls(end).Sum(stall => ((stall.Until ?? end) - stall.From - Tolerance).TotalSeconds),
        IsStalled(end) ? CensoringKind.AtLeast : CensoringKind.None);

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
    private readonly SealableHeight executed;

    public Availability(int requiredExecutors)
    {
        executed = new SealableHeight(requiredExecutors);
        Execution = new StageProgress(Finality);
        Sealing = new StageProgress(Finality);
    }

    /// <summary>Heights that any node has finalized.</summary>
    public StageProgress Finality { get; } = new();

    /// <summary>Heights that enough nodes have executed for a seal.</summary>
    public StageProgress Execution { get; }

    /// <summary>Heights whose seal any node has finalized.</summary>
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

    public void RecordExecution(int node, Height height, SimTime at)
    {
        if (executed.Advance(node, height)) Execution.Reach(executed.Value, at);
    }

    public void OnSpork(Height firstExecuted) => executed.OnSpork(firstExecuted);

    public void RecordScriptAnswer(Commitment? answer, Commitment? correctAnswer) =>
        IncorrectScripts += answer is not null && correctAnswer is not null && answer != correctAnswer ? 1 : 0;
}
