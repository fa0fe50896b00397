using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>One set's key numbers in a cruise-control comparison. Their order never depends on the results.</summary>
internal sealed class CruiseCards(ScenarioResult result, string set)
{
    public IReadOnlyList<KeyNumber> All =>
    [
        .. result.KeyMetrics.Intersect(CruiseMetrics.All).Select(metric =>
            Is(metric, ScheduleDrift.Drift) ? Schedule()
            : Is(metric, Recovery.Time) ? Recovering()
            : Is(metric, Recovery.Overshoot) ? null
            : Latency(metric)).OfType<KeyNumber>(),
    ];

    /// <summary>The schedule under the worst condition.</summary>
    private KeyNumber? Schedule()
    {
        MetricEstimate? worst = result.Estimates
            .Where(one => (one.Metric, one.Set) == (ScheduleDrift.Drift.Name, set))
            .Where(one => RunsOf(one).Any(ScheduleDrift.IsStored)).MaxBy(Severity);
        if (worst is null) return null;
        string text = KeyMetricText.Schedule(result, set, worst.Condition).Text;
        bool isAlways =
            result.Conditions.All(one => KeyMetricText.Schedule(result, set, one).Text is KeyMetricText.OnTime);
        string? where = isAlways && result.Conditions.Count > 1 ? "under every condition" : Where(worst);
        return Card(worst, text, where, Limit(worst.Metric)) with { Tone = ToneOf(text) };
    }

    private (int Halts, double Drift, bool IsBad, bool IsInDoubt) Severity(MetricEstimate schedule)
    {
        Measurement[] runs = RunsOf(schedule);
        Tone tone = ToneOf(KeyMetricText.Schedule(result, set, schedule.Condition).Text);
        return (runs.Count(Harm.EndsHalted), Math.Abs(ScheduleDrift.Compute(runs) ?? 0), tone is Tone.Bad,
            tone is Tone.Plain);
    }

    private static Tone ToneOf(string schedule) => schedule switch
    {
        KeyMetricText.OnTime => Tone.Good,
        KeyMetricText.TooShort => Tone.Plain,
        _ => Tone.Bad,
    };

    /// <summary>The latency in the base case, and in the note under each condition.</summary>
    private KeyNumber? Latency(string metric) =>
        Measured(result.RankedAs(metric)) is not [var first, .. var others] ? null
        : Compared(first, [Versus(first), .. others.Select(one => $"{one.Condition}: {Judged(one)}"), Limit(metric)]);

    /// <summary>The slowest recovery, and the largest overshoot.</summary>
    private KeyNumber? Recovering()
    {
        if (Largest(Recovery.Time) is not { } time) return null;
        // Unless the scenario asks for the schedule's recovery, Results has that of the whole network.
        string? schedule = null;
        if (!ReportedMetrics.ForQuestion(result).Contains(time.Metric)
            && result.Find(RunPeriods.RecoveryLength, set, time.Condition) is { Estimate: not null } whole)
            (schedule, time) = ($"on schedule after {Text(time)}", whole);
        Measurement[] runs = RunsOf(time);
        int open = runs.Count(run => run[Recovery.Unrecovered.Name] > 0);
        string? overshoot = Largest(Recovery.Overshoot) is not { } lead ? null : $"overshoot {Judged(lead)}"
            + (lead.Condition == time.Condition ? "" : $" {Where(lead)}");
        return Compared(time, Versus(time), schedule, overshoot, Where(time),
            open == 0 ? null : Invariant($"{open} of {Strings.Count(runs.Length, "run")} did not recover"),
            Limit(Recovery.Time.Name) ?? Limit(Recovery.Overshoot.Name));

        MetricEstimate? Largest(MetricDefinition metric) => Measured(metric.Name).MaxBy(one => one.Estimate!.Value);
    }

    private KeyNumber Compared(MetricEstimate one, params string?[] notes)
    {
        KeyNumber card = Card(one, Text(one), notes);
        return one.VersusBaseline is not { } contrast ? card : card with
        {
            Contrast = contrast,
            Change = contrast.Verdict is VerdictKind.Identical ? "="
                : new MetricFormatter(contrast).Cell(contrast.Difference, isSigned: true).Text,
            Tone = ContrastText.ToneOf(contrast),
        };
    }

    private KeyNumber Card(MetricEstimate one, string value, params string?[] notes) => new(
        KeyMetricText.Heading(PeriodMetrics.Plain(one.Metric)) + (IsAfterDisturbance(one) ? " after recovery" : ""),
        result.Sets.Count == 1 ? null : set + (result.IsInFlowGo(set) ? "" : ArmLabels.NotInFlowGo), value,
        string.Join('\n', notes.OfType<string>()))
    { Set = set };

    private bool IsAfterDisturbance(MetricEstimate one) =>
        PeriodMetrics.Find(one.Metric) is not null && RunsOf(one).Any(run => run.IsDisturbed);

    private static string? Versus(MetricEstimate one) => one.VersusBaseline is not { } contrast ? null
        : $"vs {contrast.Reference}: {ContrastText.Verdict(contrast)}";

    private static string Judged(MetricEstimate one) =>
        Text(one) + (one.VersusBaseline is { IsCost: true } cost ? $" ({ContrastText.Word(cost)})" : "");

    private static string Text(MetricEstimate one) => DigitsOf(one).Cell(one.Estimate).Text;

    private static MetricFormatter DigitsOf(MetricEstimate one) => new(one.Metric, [one.Estimate?.Value]);

    private string? Where(MetricEstimate one) =>
        result.Conditions.Count == 1 ? null
        : one.Condition is VariantComparison.BaseCase ? "in the base case"
        : $"under {one.Condition}";

    private string? Limit(string metric) =>
        result.Limits.Where(one => (one.Set, one.Metric) == (set, metric)).Max(one => (LimitState?)one.State) switch
        {
            LimitState.Broken => "breaks limit",
            LimitState.Unconfirmed => "may break limit",
            LimitState.Met => "some runs break limit",
            _ => null,
        };

    private MetricEstimate[] Measured(string metric) =>
        [.. result.Estimates.Where(one => (one.Metric, one.Set) == (metric, set) && one.Estimate is not null)];

    private Measurement[] RunsOf(MetricEstimate one) => KeyMetricText.RunsOf(result, set, one.Condition);

    private static bool Is(string name, MetricDefinition metric) => name == metric.Name;
}
