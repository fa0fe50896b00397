using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The cards (key numbers) of one set in a comparison of cruise-control settings: its schedule, finality
/// latency and recovery. Their order never depends on the results.</summary>
internal sealed class CruiseCards(ScenarioResult result, string set)
{
    public IReadOnlyList<KeyNumber> All =>
        [.. result.KeyMetrics.Intersect(CruiseMetrics.All).Select(CardOf).OfType<KeyNumber>()];

    private KeyNumber? CardOf(string metric)
    {
        if (metric == ScheduleDrift.Drift.Name) return ScheduleCard();
        if (metric == Recovery.Time.Name) return RecoveryCard();
        // The overshoot is a note on the recovery's card.
        return metric == Recovery.Overshoot.Name ? null : LatencyCard(metric);
    }

    /// <summary>The schedule under the worst condition.</summary>
    private KeyNumber? ScheduleCard()
    {
        MetricEstimate? worst = result.Estimates
            .Where(estimate => (estimate.Metric, estimate.Set) == (ScheduleDrift.Drift.Name, set))
            .Where(estimate => RunsOf(estimate).Any(ScheduleDrift.IsStored)).MaxBy(Severity);
        if (worst is null) return null;
        string text = KeyMetricText.DescribeSchedule(result, set, worst.Condition).Text;
        bool isAlwaysOnTime =
            result.Conditions.All(
                condition => KeyMetricText.DescribeSchedule(result, set, condition).Text is KeyMetricText.OnTime);
        string? whereText = isAlwaysOnTime && result.Conditions.Count > 1 ? "under every condition" : WhereText(worst);
        return Card(worst, text, whereText, LimitNote(worst.Metric)) with { Tone = ToneOf(text) };
    }

    /// <summary>The sort key by which the worst condition is chosen; its elements count in their order.</summary>
    private (int Halts, double Drift, bool IsBad, bool IsInDoubt) Severity(MetricEstimate schedule)
    {
        Measurement[] runs = RunsOf(schedule);
        Tone tone = ToneOf(KeyMetricText.DescribeSchedule(result, set, schedule.Condition).Text);
        return (runs.Count(Harm.EndsHalted), Math.Abs(ScheduleDrift.DriftOfSet(runs) ?? 0), tone is Tone.Bad,
            tone is Tone.Plain);
    }

    private static Tone ToneOf(string schedule) => schedule switch
    {
        KeyMetricText.OnTime => Tone.Good,
        KeyMetricText.TooShort => Tone.Plain,
        _ => Tone.Bad,
    };

    /// <summary>The latency in the base case. Its note has the latency under each condition.</summary>
    private KeyNumber? LatencyCard(string metric)
    {
        if (EstimatesOf(result.RankedAs(metric)) is not [var first, .. var others]) return null;
        IEnumerable<string> underConditions =
            others.Select(estimate => $"{estimate.Condition}: {TextWithAnyLoss(estimate)}");
        return CardWithChange(first, [VerdictNote(first), .. underConditions, LimitNote(metric)]);
    }

    /// <summary>The slowest recovery, and the largest overshoot.</summary>
    private KeyNumber? RecoveryCard()
    {
        if (Largest(Recovery.Time) is not { } time) return null;
        // Unless the scenario asks for the schedule's recovery time, Results shows the whole network's. The card then
        // does too, and moves the schedule's to a note.
        string? scheduleNote = null;
        if (!ReportedMetrics.ForQuestion(result).Contains(time.Metric)
            && result.Find(RunPeriods.RecoveryLength, set, time.Condition) is { Estimate: not null } networkRecovery)
            (scheduleNote, time) = ($"on schedule after {ValueText(time)}", networkRecovery);
        Measurement[] runs = RunsOf(time);
        int unrecovered = runs.Count(run => run[Recovery.Unrecovered.Name] > 0);
        string? overshoot = Largest(Recovery.Overshoot) is not { } largestOvershoot ? null
            : $"overshoot {TextWithAnyLoss(largestOvershoot)}"
            + (largestOvershoot.Condition == time.Condition ? "" : $" {WhereText(largestOvershoot)}");
        return CardWithChange(time, VerdictNote(time), scheduleNote, overshoot, WhereText(time),
            unrecovered == 0 ? null
                : Invariant($"{unrecovered} of {Strings.Count(runs.Length, "run")} did not recover"),
            LimitNote(Recovery.Time.Name) ?? LimitNote(Recovery.Overshoot.Name));

        MetricEstimate? Largest(MetricDefinition metric) =>
            EstimatesOf(metric.Name).MaxBy(metricEstimate => metricEstimate.Estimate!.Value);
    }

    private KeyNumber CardWithChange(MetricEstimate estimate, params string?[] notes)
    {
        KeyNumber card = Card(estimate, ValueText(estimate), notes);
        return estimate.VersusBaseline is not { } contrast ? card : card with
        {
            Contrast = contrast,
            Change = contrast.Verdict is VerdictKind.Identical ? "="
                : new MetricFormatter(contrast).Cell(contrast.Difference, isSigned: true).Text,
            Tone = ContrastText.ToneOf(contrast),
        };
    }

    private KeyNumber Card(MetricEstimate estimate, string value, params string?[] notes) => new(
        KeyMetricText.Heading(PeriodMetrics.WithoutPeriod(estimate.Metric))
            + (IsAfterDisturbance(estimate) ? " after recovery" : ""),
        result.Sets.Count == 1 ? null : ArmLabels.WithFlowGoMark(result, set), value,
        string.Join('\n', notes.OfType<string>()))
    { Set = set };

    private bool IsAfterDisturbance(MetricEstimate estimate) =>
        PeriodMetrics.Find(estimate.Metric) is not null && RunsOf(estimate).Any(run => run.IsDisturbed);

    private static string? VerdictNote(MetricEstimate estimate) => estimate.VersusBaseline is not { } contrast ? null
        : $"vs {contrast.Reference}: {ContrastText.Verdict(contrast)}";

    private static string TextWithAnyLoss(MetricEstimate estimate) =>
        ValueText(estimate) + (estimate.VersusBaseline is { IsCost: true } cost ? $" ({ContrastText.Word(cost)})" : "");

    private static string ValueText(MetricEstimate estimate) =>
        new MetricFormatter(estimate.Metric, [estimate.Estimate?.Value]).Cell(estimate.Estimate).Text;

    private string? WhereText(MetricEstimate estimate)
    {
        if (result.Conditions.Count == 1) return null;
        return estimate.Condition is VariantComparison.BaseCase ? "in the base case" : $"under {estimate.Condition}";
    }

    private string? LimitNote(string metric) =>
        result.Limits.Where(limit => (limit.Set, limit.Metric) == (set, metric))
            .Max(limit => (LimitState?)limit.State) switch
        {
            LimitState.Broken => "breaks limit",
            LimitState.Unconfirmed => "may break limit",
            LimitState.Met => "some runs break limit",
            _ => null,
        };

    private MetricEstimate[] EstimatesOf(string metric) =>
        [.. result.Estimates.Where(metricEstimate => (metricEstimate.Metric, metricEstimate.Set) == (metric, set)
            && metricEstimate.Estimate is not null)];

    private Measurement[] RunsOf(MetricEstimate estimate) => result.RunsOf(set, estimate.Condition);
}
