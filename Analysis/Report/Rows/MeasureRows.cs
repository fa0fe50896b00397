using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.MetricFormatter;
using static FlowSim.Analysis.Result.OutcomeValue;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The rows that every study has without asking: clients' transactions, latencies, views and the plan's
/// steps.</summary>
internal sealed class MeasureRows(ScenarioResult result, ColumnSource[] columns)
{
    /// <summary>The <see cref="Cell.Event"/> of each row on transactions.</summary>
    public const string SlowEvent = "unsealed-transactions", OverdueEvent = "overdue", RefusedEvent = "refused",
        LostEvent = "lost";

    private string WorstRunSuffix => result.Seeds > 1 ? ", worst run" : "";

    /// <param name="shownMetrics">The metrics that other rows show, without their periods.</param>
    public IEnumerable<Row> List(IReadOnlySet<string> shownMetrics)
    {
        Row?[] counts =
        [
            CountRow("Transactions unsealed after 30 s", SlowEvent, SlowTransactions),
            CountRow("Transactions overdue at the end", OverdueEvent, OverdueTransactions),
            CountRow("Refused transactions", RefusedEvent, RefusedTransactions),
            CountRow("Lost transactions", LostEvent, LostTransactions),
        ];

        // A column that pools several samples has no typical value.
        if (columns.Any(column => column.Scopes.Length != 1)) return counts.OfType<Row>();

        // A typical value that is equal everywhere comes last, and so is cut first.
        IEnumerable<Row?> measures = ListMeasures()
            .OrderBy(measure => IsTypical(measure.Name) && !IsWorthShowing(measure.Name, ValuesOf(measure.Name)))
            .Select(measure => MeasureRow(measure.Name, measure.Label, shownMetrics));
        return counts.Concat(measures).OfType<Row>();
    }

    /// <summary>A metric or a finding of the same name has another unit, and keeps the name for its own row.</summary>
    private static string CodeOf(OutcomeValue name)
    {
        string code = Strings.NameOf(name);
        bool isTaken = MetricCatalogue.Nameable.Any(metric => metric.Name == code)
            || FindingCatalogue.All.Any(rule => rule.Code == code);
        return isTaken ? $"{code}:outcome" : code;
    }

    private Row? CountRow(string label, string eventName, OutcomeValue name)
    {
        if (!result.Outcomes.Any(sample => sample[name]?.Value > 0)) return null;
        return new Row(CodeOf(name), label + WorstRunSuffix, RowKind.Harm,
            HarmRows.WorstCells(columns, scope => result.OutcomesOf(scope)?[name] switch
            {
                { Value: > 0 } count => Cell.Of(count.Format()) with
                { Severity = count.Value, Tone = Tone.Bad, Run = count.WorstRun, Event = eventName },
                { Bound: CensoringKind.None } none => Cell.Of(none.Format()),
                _ => Cell.Unknown,
            }))
        { Gravity = (int)OutcomeRank.Losses };
    }

    private IEnumerable<(OutcomeValue Name, string Label)> ListMeasures()
    {
        yield return (SealsWithoutApprovals, $"Seals without approvals{WorstRunSuffix}");
        SampleWaits waits = new(result);
        if (waits.Median is { } median)
        {
            yield return (MedianLatency, Capitalized(median.DisplayName));
            if (result.Outcomes.Any(HasLastingChange))
                yield return (MedianLatencyAfter, $"{Capitalized(median.DisplayName)} after the disturbance");
            yield return (LongestTimeToSeal, "Longest time to seal");
            yield return (HighestP99Latency, $"Highest {waits.Tail!.DisplayName}");
        }

        if (waits.Finality is { } finality) yield return (MedianFinality, Capitalized(finality.DisplayName));
        yield return (CatchUp, "Longest time to catch up");
        yield return (RolloutLength, "Length of the rollout");
        yield return (Activation, "Time of the activation");
        yield return (FallbackEnd, "End of epoch fallback mode");
        yield return (EpochEndError, "Epoch's end, vs its target");
        if (PlanSteps.HasScheduleRecovery(result))
        {
            yield return (OutcomeValue.ScheduleError, "Largest schedule error");
            yield return (ScheduleRecovery, "Return to the epoch's schedule");
        }

        yield return (OutcomeValue.BurstRecovery, "Recovery from the burst");
        if (result.Outcomes.Any(sample => sample[PeakBlockRate]?.Value > BlockRateSurge.Factor))
            yield return (PeakBlockRate, "Peak block rate, of its target");
        yield return (LostViews, "Lost views");
        yield return (LocalTimeouts, "Views with a local timeout");
        yield return (SealingLag, "Largest sealing lag, in blocks");

        static bool HasLastingChange(SampleOutcomes sample) =>
            sample[MedianLatencyBefore] is { } before && sample[MedianLatencyAfter]?.ReadsLongerThan(before) is true;
    }

    private Row? MeasureRow(OutcomeValue name, string label, IReadOnlySet<string> shownMetrics)
    {
        SampleValue?[] values = ValuesOf(name);
        if (values.OfType<SampleValue>().FirstOrDefault() is not { } first) return null;
        bool isRepeated = first.Metric is { } metric && (shownMetrics.Contains(PeriodMetrics.WithoutPeriod(metric))
            || result.Bounds.Any(bound => bound.Metric == metric && bound.Than is null));
        Cell[] cells = [.. values.Zip(columns, CellOf)];
        bool isShown = !isRepeated
            && (IsTypical(name) || IsWorthShowing(name, values) || cells.Any(cell => cell.Text is "never"));
        return new Row(CodeOf(name), label, isShown ? RowKind.Differing : RowKind.Detail, cells)
        { Metric = first.Metric };

        Cell CellOf(SampleValue? value, ColumnSource column)
        {
            if (result.OverridesCondition(column.Set, column.Condition)) return new Cell(ContrastText.NotTested);
            if (value is { Name: PeakBlockRate })
                return Cell.Of(value.Format() with { Notation = Notation.WholePercent });
            if (value is null) return column.Column.HasHalt ? Cell.Halted : Cell.Empty;
            Cell cell = Cell.Of(value.Format() with { EndlessWaits = value.Never });
            if (value is not { Name: ScheduleRecovery or OutcomeValue.BurstRecovery, Bound: CensoringKind.None })
                return cell;

            // An exact median would hide the runs that had not recovered.
            int open = value.ByRun.Count(run => run.Value.Censoring is CensoringKind.AtLeast);
            return open == 0 ? cell
                : cell with { Text = Invariant($"{cell.Text}, {open} of {value.Runs} unrecovered") };
        }
    }

    private SampleValue?[] ValuesOf(OutcomeValue name) =>
        Array.ConvertAll(columns, column => result.OutcomesOf(column.Scopes[0])?[name]);

    /// <summary>Whether a value answers the question even if it is equal everywhere: the median latency and, where sets
    /// are compared on consensus alone, the lost views.</summary>
    private bool IsTypical(OutcomeValue name) => name is MedianLatency
        || (name is LostViews && columns.Count(column => !column.Column.IsControl) > 1
            && !result.Outcomes.Any(sample => sample.HasPipeline));

    /// <summary>Whether the columns differ. A lone one shows what is not 0, and a step of the plan differs from
    /// none.</summary>
    private bool IsWorthShowing(OutcomeValue name, SampleValue?[] values)
    {
        SampleValue[] known = [.. values.OfType<SampleValue>().OrderBy(value => value.Value)];
        bool isZero = known.All(value => value.Format().Number.Text.AsSpan().IndexOfAnyExcept("0.") < 0);
        if (isZero) return false;

        // Healthy runs have these too, and vary much in them.
        if (name is LocalTimeouts or SealingLag) return known[^1].Value > 2 * known[0].Value;
        if (name is SealsWithoutApprovals)
        {
            return known[^1].ReadsLongerThan(known[0]) || result.Outcomes.Any(sample => sample.SealsMostlyUnverified
                || sample.SymptomsOfSingleRuns.Contains(Comparison.SymptomKind.UnverifiedSeals));
        }

        if (columns.Length == 1 || known[^1].ReadsLongerThan(known[0])) return true;
        return name is >= RolloutLength and <= CatchUp
            && columns.Zip(values).Any(pair => pair is ({ Column.HasHalt: false }, null));
    }
}
