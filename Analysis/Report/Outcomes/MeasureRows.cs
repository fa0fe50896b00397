using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.MetricFormatter;
using static FlowSim.Analysis.Result.OutcomeValue;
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
        result.Outcomes.SelectMany(sample => sample.Stalls).ToLookup(stage => (stage.Stage, stage.IsPlanned));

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
        string slow = rows.Any(row => row.Label is SlowLabel) ? "Slow means not sealed within 30 s. " : "";
        if (rows is []) return null;
        if (result.Seeds == 1) return $"{slow}Stalls count from 10 s.";
        return $"{slow}Stalls count from 10 s. " + (result.AsksVerdict ? "Values are those of the worst run."
            : "Counts and extremes are those of the worst run, and the rest are medians.");
    }

    private IEnumerable<OutcomeRow> ListStalls()
    {
        bool hasPipeline = result.Outcomes.Any(sample => sample.HasPipeline);
        foreach (StalledStage stage in StageStalls.Stages)
        {
            if (hasPipeline || stage is StalledStage.Finalization)
                yield return MakeRow($"Longest stall of {Strings.NameOf(stage)}", stage, isPlanned: false);
            if (stalls.Contains((stage, IsPlanned: true)))
                yield return MakeRow($"Planned pause of {Strings.NameOf(stage)}", stage, isPlanned: true);
        }
    }

    private OutcomeRow MakeRow(string label, StalledStage stage, bool isPlanned) => new(label,
        stalls[(stage, isPlanned)].ToDictionary(stageStalls => stageStalls.Scope, MakeStallCell),
        scope => result.OutcomesOf(scope) is { ShowsStalls: true } ? SymptomText.None : OutcomeRows.Unknown);

    private static OutcomeCell MakeStallCell(StageStalls stageStalls)
    {
        string runs =
            stageStalls.Count.Share < 1 ? Invariant($" ({stageStalls.Count.Runs} of {stageStalls.Count.OfRuns})") : "";
        return OutcomeCell.Of(stageStalls.Size, stageStalls.Longest.Run,
            StallText.NameEvent(stageStalls.Stage, stageStalls.IsPlanned), runs);
    }

    private IEnumerable<OutcomeRow> ListTransactions()
    {
        if (!result.Outcomes.Any(sample => sample.HasTransactions)) yield break;
        if (result.Outcomes.Any(sample => sample[SlowTransactions] is not null))
        {
            yield return CountRow(SlowLabel, SlowEvent, SlowTransactions);
            yield return CountRow("still unsealed at the end", OverdueEvent, OverdueTransactions) with
            { IsSubRow = true };
        }

        yield return CountRow("Refused transactions", RefusedEvent, RefusedTransactions);
        yield return CountRow("Lost transactions", LostEvent, LostTransactions);
    }

    /// <summary>A row with the worst run's count of some transactions.</summary>
    private OutcomeRow CountRow(string label, string eventName, OutcomeValue name)
    {
        var cells =
            from sample in result.Outcomes
            let count = sample[name]
            where count?.Value > 0
            select (sample.Scope, OutcomeCell.Of(count.Format(), count.WorstRun, eventName));
        return new(label, cells.ToDictionary(),
            scope => result.OutcomesOf(scope)?[name]?.Bound is CensoringKind.None ? "0" : OutcomeRows.Unknown);
    }

    private IEnumerable<OutcomeRow> ListTimes()
    {
        SampleWaits waits = new(result);
        if (waits.Median is { } median)
        {
            yield return MakeRow(Capitalized(median.DisplayName), MedianLatency);
            OutcomeRow after =
                MakeRow("after the disturbance", sample => TypicalTime.FindLastingChange(sample)?.Format());
            yield return after with { IsSubRow = true };
            foreach (OutcomeRow row in ListLongestWaits()) yield return row;
            yield return MakeRow($"Highest {waits.Tail!.DisplayName}", HighestP99Latency);
        }

        if (waits.Finality is { } finality) yield return MakeRow(Capitalized(finality.DisplayName), MedianFinality);
        yield return MakeRow("Lost views", LostViews);
        yield return MakeRow("Views with a local timeout", LocalTimeouts);
        yield return MakeRow("Largest sealing lag, in blocks", SealingLag);
        if (result.Outcomes.Any(sample => sample[PeakBlockRate]?.Value > BlockRateSurge.Factor))
            yield return MakeRow("Peak block rate, vs its target", PeakBlockRate);
        yield return MakeRow("Longest time to catch up", CatchUp);
        yield return MakeRow("Length of the rollout", RolloutLength);
        yield return MakeRow("Time of the activation", Activation);
        yield return MakeRow("End of epoch fallback mode", FallbackEnd);
        yield return MakeRow("Epoch's end, vs its target", EpochEndError);
        if (PlanSteps.HasScheduleRecovery(result))
            yield return MakeRow("Return to the epoch's schedule", ScheduleRecovery);
        yield return MakeRow("Recovery from the burst", OutcomeValue.BurstRecovery);
    }

    /// <summary>The slowest transaction's time to seal and, if some are never sealed, that of the others.</summary>
    private IEnumerable<OutcomeRow> ListLongestWaits()
    {
        yield return MakeRow("Longest time to seal", sample =>
            sample[LongestTimeToSeal] is { } longest ? longest.Format() with { EndlessWaits = longest.Never } : null);
        if (result.Outcomes.Any(sample => sample[LongestTimeToSeal]?.Never is not null))
            yield return MakeRow("of the sealed transactions", LongestTimeToSeal) with { IsSubRow = true };
    }

    private OutcomeRow MakeRow(string label, OutcomeValue name) => MakeRow(label, sample => sample[name]?.Format());

    private OutcomeRow MakeRow(string label, Func<SampleOutcomes, FormattedValue?> read) => new(label,
        (from sample in result.Outcomes
         let size = read(sample)
         where size is not null
         select (sample.Scope, OutcomeCell.Of(size))).ToDictionary(),
        _ => Unmeasured);
}
