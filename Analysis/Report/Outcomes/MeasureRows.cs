using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.MetricFormatter;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The rows of the table "What happened" that come from measurements instead of findings: stalls, clients'
/// transactions, views and the plan's steps.</summary>
internal sealed class MeasureRows(ScenarioResult result)
{
    /// <summary>The <see cref="KeyCell.Event"/> of each row on transactions.</summary>
    public const string SlowEvent = "unsealed-transactions", OverdueEvent = "overdue", RefusedEvent = "refused",
        LostEvent = "lost";

    private const string Unmeasured = "-", SlowLabel = "Slow transactions";

    private readonly ILookup<(StalledStage, bool IsPlanned), StageStalls> stalls =
        result.Samples.SelectMany(StageStalls.Find).ToLookup(stage => (stage.Stage, stage.IsPlanned));

    private IEnumerable<Measurement> Runs => result.Samples.SelectMany(sample => sample.Runs);

    /// <summary>The rows. With a verdict, only harms get one. Then, and in a table of many sets, a row in which nothing
    /// happened is left out.</summary>
    public IEnumerable<OutcomeRow> List()
    {
        bool keepsEmptyRows = !result.AsksVerdict && result.Samples.Count <= OutcomeTable.MaxColumns;
        OutcomeRow[] harms = [.. ListStalls(), .. ListTransactions()];
        if (result.AsksVerdict) return harms.Where(row => row.Cells.Count > 0);
        return harms.Where(row => keepsEmptyRows || row.Cells.Count > 0)
            .Concat(ListTimes().Where(row => row.Cells.Count > 0));
    }

    /// <summary>The note on how to read the rows; null if there are none.</summary>
    public string? Explain()
    {
        OutcomeRow[] rows = [.. List()];
        string slow = rows.Any(row => row.Label is SlowLabel) ? "Slow means over 30 s to seal. " : "";
        if (rows is []) return null;
        if (result.Seeds == 1) return $"{slow}Stalls count from 10 s.";
        return $"{slow}Stalls count from 10 s. " + (result.AsksVerdict ? "Values are those of the worst run."
            : "Counts and extremes are those of the worst run, and the rest are medians.");
    }

    private IEnumerable<OutcomeRow> ListStalls()
    {
        // Only a run without execution and sealing stores FinalizedBlocks.
        bool hasPipeline = Runs.Any(run => run.FinalizedBlocks is null);
        foreach (StalledStage stage in StageStalls.Stages)
        {
            if (hasPipeline || stage is StalledStage.Finalization)
                yield return MakeRow($"Longest stall of {Strings.NameOf(stage)}", stage, isPlanned: false);
            if (stalls.Contains((stage, IsPlanned: true)))
                yield return MakeRow($"Planned pause of {Strings.NameOf(stage)}", stage, isPlanned: true);
        }
    }

    private OutcomeRow MakeRow(string label, StalledStage stage, bool isPlanned) => new(label,
        stalls[(stage, isPlanned)].ToDictionary(stageStalls => stageStalls.Sample.Scope, MakeStallCell),
        scope => DescribeAbsence(scope, stage, isPlanned));

    private static OutcomeCell MakeStallCell(StageStalls stageStalls)
    {
        string runs =
            stageStalls.Count.Share < 1 ? Invariant($" ({stageStalls.Count.Runs} of {stageStalls.Count.OfRuns})") : "";
        return OutcomeCell.Of(stageStalls.Size, stageStalls.Longest.Run.Key,
            StageStalls.NameEvent(stageStalls.Stage, stageStalls.IsPlanned), runs);
    }

    /// <summary>The cell of a stage without a recorded stall. A short stall is recorded under only one stage, although
    /// it may have stopped others.</summary>
    private string DescribeAbsence(FindingScope scope, StalledStage stage, bool isPlanned)
    {
        if (!HoldsInAllRuns(scope, StageStalls.CanShow)) return OutcomeRows.Unknown;
        return stage switch
        {
            // Only a finalized block seals another.
            StalledStage.Sealing when HasStall(StalledStage.Finalization) => "as finalization",

            // One diverged node may execute through a pause. Runs without fates store no short stall of execution.
            StalledStage.Execution when (HasStall(StalledStage.Sealing) || HasStall(StalledStage.Finalization))
                && (isPlanned || !HoldsInAllRuns(scope, run => run.Health?.NodeFates is not null)) =>
                    OutcomeRows.Unknown,
            _ => SymptomText.None,
        };

        bool HasStall(StalledStage other) =>
            stalls[(other, isPlanned)].Any(stageStalls => stageStalls.Sample.Scope == scope);
    }

    private IEnumerable<OutcomeRow> ListTransactions()
    {
        if (!Runs.Any(run => run.Health?.Fates is { Submitted: > 0 })) yield break;
        if (Runs.Any(run => run[TransactionHarm.Slow.Name] is not null))
        {
            yield return CountRow(SlowLabel, SlowEvent, run => run[TransactionHarm.Slow.Name]);
            yield return CountRow("still unsealed at the end", OverdueEvent,
                run => run.Health!.LongestWaits?.Overdue ?? 0) with
            { IsSubRow = true };
        }

        yield return CountRow("Refused transactions", RefusedEvent, run => run.Health!.Fates!.Refused);
        yield return CountRow("Lost transactions", LostEvent, run => run.Health!.Fates!.Lost);
    }

    /// <summary>A row with the worst run's count of some transactions. A run with a <c>Clock</c> is time-compressed.
    /// That shortens the outages in which clients send transactions, so its count is a lower bound.</summary>
    private OutcomeRow CountRow(string label, string eventName, Func<Measurement, double?> count)
    {
        var cells =
            from sample in result.Samples
            let worst = sample.Runs.Where(HasTransactionCounts).MaxBy(count)
            where worst is not null && count(worst) > 0
            let censoring = worst.Clock is null ? CensoringKind.None : CensoringKind.AtLeast
            let size = new FormattedValue(count(worst)!.Value, Notation.Count, censoring)
            select (sample.Scope, OutcomeCell.Of(size, worst.Key, eventName));
        return new(label, cells.ToDictionary(), scope => HoldsInAllRuns(scope, HasExactCount) ? "0"
            : OutcomeRows.Unknown);

        bool HasExactCount(Measurement run) => HasTransactionCounts(run) && run.Clock is null && count(run) is not null;
    }

    private static bool HasTransactionCounts(Measurement run) =>
        run is { Health.Fates.Submitted: > 0, ForkedSince: null };

    private IEnumerable<OutcomeRow> ListTimes()
    {
        (ClientWaits waits, PlanProgress plan) = (new(result), new(result));
        if (waits is { Median: { } median })
        {
            yield return MakeRow(median);
            yield return MakeRow("after the disturbance", sample => waits.ReadLastingChange(sample)?.After.Median) with
            { IsSubRow = true };
            yield return MakeRow($"{(waits.HasLongestWait ? "Longest" : "Highest")} {waits.TailName}", waits.ReadTail);
        }

        if (waits.Finality is { } finality)
            yield return MakeRow(finality);
        yield return MakeRow("Lost views",
            sample => MeasureFacts.ReadShareOfViews(sample, FinalizedChain.LostViews.Name));
        yield return MakeRow("Views with a local timeout",
            sample => MeasureFacts.ReadShareOfViews(sample, MeasureFacts.TimeoutsMetric));
        yield return MakeRow("Largest sealing lag, in blocks", ReadLag);
        yield return MakeRow("Longest time to catch up", FateFacts.ReadCatchUp);
        yield return MakeRow("Length of the rollout", plan.RolloutLengths);
        yield return MakeRow("Time of the activation", plan.Activations);
        yield return MakeRow("Epoch's end, vs its target",
            plan.EpochEnds.Select(end => end with { Median = end.Median with { IsDifference = true } }));
        yield return MakeRow("Return to the epoch's schedule", plan.ScheduleRecoveries);
        yield return MakeRow("Recovery from the burst", plan.BurstRecoveries);
    }

    /// <summary>The largest sealing lag of the runs without time compression, in blocks.</summary>
    private static FormattedValue? ReadLag(ScopedRuns sample)
    {
        var worst = sample.Runs.Where(run => run.Clock is null)
            .Select(run => run.Find(PipelineMetrics.SealingLagMax.Name)).MaxBy(lag => lag?.Value);
        return worst is { } blocks ? new FormattedValue(blocks.Value, Notation.Count, blocks.Censoring) : null;
    }

    private OutcomeRow MakeRow(MetricDefinition latency) =>
        MakeRow(Capitalized(latency.DisplayName), sample => ClientWaits.ReadTypical(sample, latency)?.Median);

    private OutcomeRow MakeRow(string label, IEnumerable<TypicalTime> times) =>
        MakeRow(label, sample => times.FirstOrDefault(time => time.Sample == sample)?.Median);

    private OutcomeRow MakeRow(string label, Func<ScopedRuns, FormattedValue?> read) => new(label,
        (from sample in result.Samples
         let size = read(sample)
         where size is not null
         select (sample.Scope, OutcomeCell.Of(size))).ToDictionary(),
        _ => Unmeasured);

    private bool HoldsInAllRuns(FindingScope scope, Func<Measurement, bool> holds) =>
        result.SamplesOf(scope.Set!).FirstOrDefault(sample => sample.Scope == scope)?.Runs.All(holds) is true;
}
