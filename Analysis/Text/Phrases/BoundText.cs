using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Words the value and verdict of a bound, for the answer and for a check's reports. A bound is an entry under
/// <c>expect</c> or <c>limits</c>. With <c>than</c>, it bounds the paired difference from a reference set. An unknown
/// verdict has a reason and a remedy.</summary>
internal static class BoundText
{
    public const string EndlessReason = "the percentile falls on refused or lost transactions";

    public const string NeverSettles = "the network never settles", NoSchedule = "the profile has no epoch schedule";

    /// <summary>For instance <c>expect halted ≤ 0%</c>.</summary>
    public static string Name(BoundResult bound) =>
        (bound.Key is BoundKey.Expect ? "expect " : "limit ") + bound.Bound + NamePeriod(bound);

    /// <summary>Says where the bounds were judged, in a study whose further cases they do not judge; else
    /// empty.</summary>
    public static string DescribeScope(ScenarioResult result)
    {
        if (result is { Robustness: null, Sensitivity: null }) return "";
        return result.Bounds.All(bound => bound.Condition == result.Conditions[0])
            ? " (judged only in the base case)" : " (judged only under the file's conditions)";
    }

    /// <summary>The period in which disturbed runs were judged, as in <c> in the worst two minutes</c>; empty for
    /// undisturbed runs.</summary>
    public static string NamePeriod(BoundResult bound)
    {
        if (bound.Evidence is not { IsDisturbed: true } runs) return "";
        if (bound.Period is Period.After && runs is { HasSettledRun: true, HasUnsettledRun: true })
            return " at the end of the runs";
        if (bound.Period is { } period) return NamePeriod(period, runs.HasSettledRun);
        return PeriodMetrics.HasPeriods(bound.Metric) && bound.Value is not null ? " over the whole run" : "";
    }

    /// <summary>Names a period. A run that never settles has no time after the recovery, so its last two minutes are
    /// used.</summary>
    public static string NamePeriod(Period period, bool isSettled) =>
        period is Period.After && !isSettled ? " in the last two minutes" : $" {PeriodMetrics.PeriodPhrase(period)}";

    /// <summary>The value behind a verdict. For an unknown one, also why, and how to get the value.</summary>
    public static string Evidence(BoundResult bound)
    {
        string?[] parts = [Value(bound), Reason(bound), bound.Cause is null ? null : Remedy(bound)];
        return string.Join("; ", parts.OfType<string>());
    }

    /// <summary>The value that was judged, in words; null if there is none.</summary>
    public static string? Value(BoundResult bound)
    {
        // A verdict without a value is on a relative change from 0.
        if (bound is { Value: null, Verdict: not BoundVerdict.Unknown })
            return bound.Evidence.AreAllZero ? "0 in both sets" : "a rise from 0";
        if (JudgedValue(bound) is not { } value) return null;
        return bound.AppliesToEachRun ? DescribeWorstRun(bound, value) : DescribeStatistic(bound, value);
    }

    /// <summary>The worst run's value or the statistic, whichever was judged; null if there is none.</summary>
    public static FormattedValue? JudgedValue(BoundResult bound)
    {
        if (bound.Value is not { } value) return null;

        // A difference has no meaningful value after a halt, or if it falls on lost transactions.
        if (bound is { Than: not null } and ({ Censoring: CensoringKind.InPart } or
            { Cause: UnknownCause.LostTransactions })) return null;
        Notation notation = NotationOf(bound, value);

        // A percentile may fall on transactions that are never sealed. The text then gives their share instead.
        return bound.AppliesToEachRun ? new(value, notation, bound.Censoring) { EndlessWaits = bound.Evidence.Never }
            : FormattedValue.Of(bound.Estimate!, notation) with { IsDifference = bound.Than is not null };
    }

    /// <summary>Why a verdict is unknown; null for another verdict.</summary>
    public static string? Reason(BoundResult bound)
    {
        if (bound.Cause is not { } cause) return null;
        if (bound.Warnings is [_, ..] warnings)
            return string.Join(", and ", warnings.Select(warning => warning.Reason));
        if (bound.IsCancelled)
        {
            string what = bound.Condition is VariantComparison.BaseCase ? "variant" : "condition";
            return $"not tested, as the set{(bound.Than is null ? "" : " or its reference")} overrides the {what}";
        }

        int runs = bound.Evidence.Unknown;
        return Reason(cause, bound.Source.Limit)
            + (runs == 0 || bound.Runs == 1 ? "" : Invariant($" in {runs} of {RunsText(bound)}"));
    }

    public static string Reason(UnknownCause cause, Limit? limit = null) => cause switch
    {
        UnknownCause.Ambiguous => "the bound is ambiguous",
        UnknownCause.Violation => "an invariant was violated",
        UnknownCause.Fork => "the chain forked",
        UnknownCause.NoReference => "the reference set has no run with these seeds",
        UnknownCause.Untested => "the set, or its reference, is not exposed to what the metric tests",
        UnknownCause.NotStored => SymptomText.NotStored,
        UnknownCause.NoSchedule => NoSchedule,
        UnknownCause.Halt => "a halt hid the value",
        UnknownCause.UnfinishedRollout => "the rollout was unfinished",
        UnknownCause.UnjudgedSchedule => "too few undisturbed views to judge the schedule",
        UnknownCause.Compression when limit?.IsOnSymptoms() is true => "time compression hides what clients suffer",
        UnknownCause.Compression => "time compression hides the value",
        UnknownCause.ExceededUplink => "gossip exceeded the uplink",
        UnknownCause.OlderBackups => "the backups are older than the run",
        UnknownCause.NotMeasured => "not measured",
        UnknownCause.ZeroReference => "the reference's value is 0",
        UnknownCause.NeverSettles => NeverSettles,
        UnknownCause.LostTransactions => EndlessReason,
        UnknownCause.Censored => "censored by the end of the run",
        UnknownCause.NoCase => "no case to count",
        UnknownCause.ShortTail => "the runs are too short for this quantile",
        UnknownCause.FewSeeds => "too few seeds",
        UnknownCause.WideInterval => "the CI includes the limit",
        _ => throw new ArgumentOutOfRangeException(nameof(cause)),
    };

    /// <summary>How to get the value of an unknown bound.</summary>
    public static string Remedy(BoundResult bound) => bound switch
    {
        { Warnings: [var first, ..] } => first.Remedy,
        { MissingRequirement: { } requirement } =>
            $"the metric requires {requirement}, so add that, or give the bound a 'set' that has it",
        { IsCancelled: true } => "remove the set's own value, or narrow the bound with 'set' or 'in'",
        _ => Remedy(bound.Cause!.Value, bound.Source.Limit, bound.Evidence.AwaitsLaggingNode),
    };

    public static string Remedy(UnknownCause cause, Limit limit, bool awaitsLaggingNode = false) => cause switch
    {
        UnknownCause.Violation or UnknownCause.Fork => "use fewer faulty nodes",
        UnknownCause.NoReference => "run that set too",
        UnknownCause.Untested => "bound another metric, or narrow the bound with 'set' or 'in'",
        UnknownCause.NotStored => "simulate the scenario again",
        UnknownCause.NoSchedule => "use a profile with cruise control, or write 'cruise-ctl-enabled: true'",
        UnknownCause.Halt => "remove the cause of the halt, or run until it ends",
        UnknownCause.UnfinishedRollout when awaitsLaggingNode =>
            "remove 'wait-for' or the cause of the lag, as the rollout waits for a node that falls further behind",
        UnknownCause.UnfinishedRollout => "lengthen the runs, until the rollout is over",
        UnknownCause.UnjudgedSchedule => "run for 100 views after the last change or fault, and any catching up",
        UnknownCause.Compression when limit.IsOnSymptoms() => $"{CompressionText.Remedy}, or bound halted instead",
        UnknownCause.Compression => CompressionText.Remedy,
        UnknownCause.ExceededUplink => "raise 'uplink', or lower the load",
        UnknownCause.OlderBackups =>
            "write younger backups, or let time be compressed further; 'flowsim plan' says what limits the factor",
        UnknownCause.NotMeasured when MetricPeriod.Of(limit.Metric.Name)?.Times is not null =>
            "choose a period that includes what the metric measures",
        UnknownCause.NotMeasured => "lengthen the runs, until they include what the metric measures",
        UnknownCause.ZeroReference => "write the bound in the metric's unit instead of a percentage",
        UnknownCause.NeverSettles =>
            "remove the lasting fault, load or drift that keeps the network from settling, or bound a latency instead",
        UnknownCause.LostTransactions => "bound tx-lost, or a lower percentile",
        UnknownCause.Censored when limit.IsOnSymptoms() && RunPeriods.IsMetricByPeriod(limit.Metric.Name) =>
            "choose a period that lasts as long as the run, as some symptoms are judged only at its end",
        UnknownCause.Censored or UnknownCause.ShortTail => "lengthen the runs",
        UnknownCause.NoCase => "add such cases to the scenario, or bound diverged-run",
        UnknownCause.FewSeeds => Invariant($"use at least {Median.MinRuns} seeds"),
        UnknownCause.WideInterval => "add seeds",
        _ => throw new ArgumentOutOfRangeException(nameof(cause)),
    };

    /// <summary>The decimals that a value needs, so that rounding does not move it to the other side of a bound.
    /// </summary>
    /// <param name="scale">The factor from the metric's unit to the printed one.</param>
    public static int DecimalsNeeded(Limit limit, double value, int minDecimals, double scale = 1)
    {
        const int MaxDecimals = 15;
        int decimals = minDecimals;
        while (decimals < MaxDecimals && limit.IsMet(Math.Round(scale * value, decimals) / scale) != limit.IsMet(value))
            decimals++;
        return decimals;
    }

    private static string DescribeWorstRun(BoundResult bound, FormattedValue worst)
    {
        BoundEvidence runs = bound.Evidence;
        string text = worst.Words.Text;
        if (bound.Runs > 1)
        {
            string counted =
                runs.Measured == bound.Runs ? RunsText(bound) : Strings.Count(runs.Measured, "measured run");
            if (runs.Measured == 1) text += " in the one measured run";
            else text += runs.AreAlike ? $" in each of {counted}" : $" in the worst of {counted}";
        }

        if (bound is { Verdict: BoundVerdict.Missed, Symptoms: [_, ..] symptoms })
            return $"{text} ({SymptomText.Clauses(symptoms).Text})";
        if (runs.Unjudged == 0) return text;
        if (worst.Value == 0) text = $"none observed in {RunsText(bound)}";
        if (runs.HasNoSchedule) return $"{text}; {NoSchedule}";
        return $"{text}; the schedule could not be judged in {Strings.Count(runs.Unjudged, "run")}";
    }

    private static string DescribeStatistic(BoundResult bound, FormattedValue value)
    {
        IntervalEstimate estimate = bound.Estimate!;
        bool isLimit = bound.Key is BoundKey.Limits;
        string text = $"{(estimate.Statistic is Statistic.Median ? "median" : "mean")} {value.Words.Text}";
        if (estimate.Runs < bound.Runs) text += Invariant($" over {estimate.Runs} of {RunsText(bound)}");
        else if (!isLimit) text += $" over {RunsText(bound)}";
        if (!isLimit) return text;
        if (bound.IsMetByDesign) return $"{text} {DivergenceValues.ByDesign}";
        // A limit of 0 is met by its runs, whatever the interval.
        if (bound.Verdict is BoundVerdict.Met && estimate.High > bound.Max)
            return $"{text}, and none of {RunsText(bound)} is above 0";
        return value.Interval() is { } interval ? $"{text} ({interval.Text})" : text;
    }

    /// <summary>Three significant digits, in the unit of the bound. A whole count has no decimals.</summary>
    private static Notation NotationOf(BoundResult bound, double value)
    {
        (string unit, double scale) = bound.Source.Quantity.Unit switch
        {
            "share" => (bound is { Than: not null, IsRelative: false } ? " pp" : "%", 100),
            "s" => (" s", 1),
            _ => ("", 1),
        };
        int decimals = Math.Abs(scale * value) switch
        {
            var size when bound.AppliesToEachRun && double.IsInteger(size) => 0,
            >= 100 => 0,
            >= 10 => 1,
            >= 1 or 0 => 2,
            _ => scale > 1 ? 2 : 3,
        };
        return Notation.WithDecimals(DecimalsNeeded(bound.Source.Limit, value, decimals, scale), unit, scale);
    }

    private static string RunsText(BoundResult bound) => Strings.Count(bound.Runs, bound.Than is null ? "run" : "pair");
}
