using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Transaction latencies, measured from submission to an access node.</summary>
/// <remarks>A transaction counts only once it is <see cref="Horizon"/> old, so that fast ones near the end do not bias
/// the result. Memory holds younger transactions, and unsealed ones for at most <see cref="Kept"/>.</remarks>
/// <param name="loads">Receives each transaction's finalization latency.</param>
public sealed class TransactionTimes(StageLoads loads)
{
    /// <summary>
    /// The age at which a transaction enters the statistics: about three times mainnet's sealing latency.
    /// </summary>
    public static readonly SimDuration Horizon = SimDuration.FromSeconds(30);

    /// <summary>The upper limit of the histograms.</summary>
    private static readonly SimDuration Limit =
        SimDuration.FromMilliseconds(DurationHistogram.Bins);

    /// <summary>An unsealed transaction is dropped at this age: it expired long ago.</summary>
    private static readonly SimDuration Kept = SimDuration.FromSeconds(600);

    private readonly Dictionary<TransactionId, Life> lives = [];
    private readonly Queue<Life> byAge = new();
    private readonly Queue<Life> late = new();
    private readonly Waits submission = new(new DurationHistogram());
    private readonly Waits finality = new(new DurationHistogram());
    private readonly Waits execution = new(new DurationHistogram());
    private readonly Waits softFinality = new(new DurationHistogram());
    private readonly Waits seal = new(new DurationHistogram());
    private readonly Waits toldExecuted = new(new DurationHistogram());
    private readonly Waits toldSealed = new(new DurationHistogram());
    private readonly Waits gap = new(new DurationHistogram());

    /// <summary>The transactions that were overdue when they were dropped. A long stall may end in their seal.
    /// </summary>
    private readonly HashSet<TransactionId> dropped = [];

    private long sealedLate;
    private long unfinished;
    private long refused;
    private long counted;
    private long unsealed;
    private long decided;
    private SimDuration? quickestSeal;

    /// <summary>Also gets the waits.</summary>
    internal WaitLog? Log { get; set; }

    /// <summary>How much of a period was a planned pause; null for none.</summary>
    internal Func<SimTime, SimTime, SimDuration>? Excused { get; set; }

    /// <summary>
    /// The share of transactions that were refused, or not sealed within the limit beyond a planned pause; null without
    /// any. At the end, one is still in flight and left out, unless it is <see cref="Horizon"/> later than the
    /// quickest.
    /// </summary>
    internal double? UnsealedShare => decided == 0 ? null : unsealed / (double)decided;

    /// <summary>The part of <see cref="UnsealedShare"/> that was sealed by the end of the run.</summary>
    internal double? LateShare => decided == 0 ? null : sealedLate / (double)decided;

    /// <summary>
    /// Records a measured transaction's first submission. The client retries if the access node was offline.
    /// </summary>
    public void Submitted(TransactionId transaction, SimTime at)
    {
        var life = new Life(transaction, at);
        if (lives.TryAdd(transaction, life)) byAge.Enqueue(life);
        Ripen(at);
    }

    public void Changed(Notice.StatusChanged changed, SimTime at)
    {
        if (changed.Status is TransactionStatus.Sealed && dropped.Remove(changed.TransactionId)) sealedLate++;
        if (!lives.TryGetValue(changed.TransactionId, out Life? life)) return;
        switch (changed.Status)
        {
            case TransactionStatus.Pending:
                life.Submission = at - life.At;
                break;
            case TransactionStatus.Finalized:
                life.Finality = at - life.At;
                loads.Ordered(life.At, at);
                break;
            case TransactionStatus.Executed:
                life.Execution = changed.Since - life.At;
                life.SoftFinality = at - life.At;
                break;
            case TransactionStatus.Sealed:
                life.Seal = at - life.At;
                if (!(quickestSeal <= life.Seal)) quickestSeal = life.Seal;
                break;
            case TransactionStatus.Refused:
                life.IsRefused = true;
                break;
        }
    }

    /// <summary>Counts the transactions that are old enough when the run ends.</summary>
    internal void End(SimTime at)
    {
        Ripen(at);
        while (late.TryDequeue(out Life? open)) Count(open, at);
    }

    public void Report(MetricSheet sheet, SimTime end)
    {
        End(end);
        if (counted == 0) return;
        Put(sheet, PipelineMetrics.TimeToSubmission, submission);
        Put(sheet, PipelineMetrics.TimeToFinality, finality);
        Put(sheet, PipelineMetrics.TimeToExecution, execution);
        Put(sheet, PipelineMetrics.TimeToSoftFinality, softFinality);
        Put(sheet, PipelineMetrics.TimeToSeal, seal);
        Put(sheet, PipelineMetrics.ToldExecuted, toldExecuted);
        Put(sheet, PipelineMetrics.ToldSealed, toldSealed);
        sheet.Put(PipelineMetrics.SealAfterExecution, gap.Quantile(0.5));
        sheet.Put(PipelineMetrics.Unsealed, unfinished / (double)counted);
        sheet.Put(PipelineMetrics.Refused, refused / (double)counted);
    }

    /// <summary>
    /// Adds sealed transactions that reached the age <c>Horizon</c> to the statistics; unsealed ones stay queued.
    /// </summary>
    private void Ripen(SimTime now)
    {
        while (byAge.TryPeek(out Life? oldest) && oldest.At + Horizon <= now)
        {
            byAge.Dequeue();
            if (oldest.Seal is not null) Count(oldest, now);
            else late.Enqueue(oldest);
        }

        while (late.TryPeek(out Life? open) && (open.Seal is not null || open.At + Kept <= now))
            Count(late.Dequeue(), now);
    }

    private void Count(Life life, SimTime now)
    {
        SimDuration age = now - life.At;
        lives.Remove(life.Id);
        counted++;
        if (life.IsRefused) refused++;
        if (life.Seal is null || life.Seal > Limit) unfinished++;
        bool hasFailed = life.IsRefused || IsOverdue(life, age);
        if (hasFailed) CountFailure(life);
        if (hasFailed || life.Seal is not null) decided++;
        Add(submission, LatencyKind.TxSubmission, life.Submission, age);
        Add(finality, LatencyKind.TxFinality, life.Finality, age);
        Add(execution, LatencyKind.TxExecution, life.Execution, age);
        Add(softFinality, LatencyKind.TxSoftFinality, life.SoftFinality, age);
        Add(seal, LatencyKind.TxSeal, life.Seal, age);
        Add(toldExecuted, LatencyKind.ToldExecuted, Told(life, life.SoftFinality), age);
        Add(toldSealed, LatencyKind.ToldSealed, Told(life, life.Seal), age);
        if (life.SoftFinality is { } executed)
            Add(gap, LatencyKind.SealAfterExecution, life.Seal - executed, age - executed);

        void Add(Waits waits, LatencyKind kind, SimDuration? took, SimDuration soFar)
        {
            if (took is { } over) waits.Add(over);
            else waits.AddOpen(soFar);
            Log?.Add(kind, now - soFar, took ?? soFar, isOpen: took is null);
        }
    }

    private void CountFailure(Life life)
    {
        unsealed++;
        if (life.IsRefused) return;
        if (life.Seal is null) dropped.Add(life.Id);
        else sealedLate++;
    }

    private bool IsOverdue(Life life, SimDuration age)
    {
        SimDuration took = life.Seal ?? age;
        SimDuration most =
            life.Seal is null && quickestSeal is { } least ? SimDuration.Min(Limit, least + Horizon) : Limit;
        return took > most && took - (Excused?.Invoke(life.At, life.At + took) ?? SimDuration.Zero) > most;
    }

    private static SimDuration? Told(Life life, SimDuration? status) =>
        life is { Submission: { } accepted, Finality: { } final, SoftFinality: { } executed } && status is { } since
            ? PollingClient.Told(accepted + PollingClient.Phase(life.Id), final, executed, since)
            : null;

    private static void Put(MetricSheet sheet, IReadOnlyList<MetricDefinition> metrics, Waits times)
    {
        for (int i = 0; i < metrics.Count; i++)
            sheet.Put(metrics[i], times.Quantile(PipelineMetrics.Probabilities[i]));
    }

    /// <summary>One transaction's latencies; null for stages not yet reached.</summary>
    private sealed class Life(TransactionId id, SimTime at)
    {
        public TransactionId Id { get; } = id;

        public SimTime At { get; } = at;

        public SimDuration? Submission { get; set; }

        public SimDuration? Finality { get; set; }

        public SimDuration? Execution { get; set; }

        public SimDuration? SoftFinality { get; set; }

        public SimDuration? Seal { get; set; }

        public bool IsRefused { get; set; }
    }
}

/// <summary>Models when a polling client learns its transaction's status.</summary>
/// <remarks>
/// Follows Flow's JavaScript client, which mainnet's public hourly probe uses. While a finalized block has fewer than
/// two receipts, an access node rechecks after 0.1, 0.3 and 0.7 s before it responds; here the second receipt arrives
/// with the first.
/// </remarks>
public static class PollingClient
{
    /// <summary>The pause between a response and the next request (fcl: fcl.tx's default polling rate).</summary>
    private static readonly SimDuration Pause = SimDuration.FromMilliseconds(1_000);

    /// <summary>The round-trip time, derived from mainnet's probe, whose responses arrive 1.04 s apart.</summary>
    private static readonly SimDuration Trip = SimDuration.FromMilliseconds(40);

    private static readonly SimDuration[] Looks =
        [SimDuration.Zero, .. new[] { 100, 300, 700 }.Select(ms => SimDuration.FromMilliseconds(ms))];

    private static readonly Luck.Purpose Phases = new Luck(0).For("polling phase");

    /// <summary>The delay of a client's first request, uniform over one polling period.</summary>
    /// <remarks>
    /// With one phase for all, quantiles would move in steps of a period, and so hide or inflate a smaller change.
    /// The ID already depends on the seed, and is the same in all parameter sets.
    /// </remarks>
    internal static SimDuration Phase(TransactionId transaction) =>
        new(Luck.Below(Phases.Draw(transaction.Value), (Pause + Trip).Nanoseconds));

    /// <summary>When the client learns of a status; all times share one origin.</summary>
    /// <param name="accepted">When the client begins polling.</param>
    /// <param name="final">When the access node learns that the transaction is finalized.</param>
    /// <param name="executed">When the access node learns that the block is executed.</param>
    /// <param name="status">When the access node has the requested status: executed, or later.</param>
    public static SimDuration Told(
        SimDuration accepted, SimDuration final, SimDuration executed, SimDuration status)
    {
        for (SimDuration asked = accepted; ; asked += Pause + Trip)
        {
            if (asked >= final && asked < executed) asked = AnswerAfterLooks(asked, executed);
            if (asked >= status) return asked + Trip;
        }
    }

    private static SimDuration AnswerAfterLooks(SimDuration asked, SimDuration executed)
    {
        foreach (SimDuration wait in Looks)
        {
            if (asked + wait >= executed) return asked + wait;
        }

        return asked + Looks[^1];
    }
}
