using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Measures;

/// <summary>A metric's name, unit, definition and comparison criterion.</summary>
/// <remarks>Where a definition mentions the warm-up, it means a run's first views, which a scenario excludes with
/// <c>warmup-views</c>.</remarks>
/// <param name="Name">Kebab-case and stable: a column in files, a key in scenarios.</param>
/// <param name="Unit">s, 1/s, per 1000, share, or what is counted.</param>
/// <param name="Meaning">What is measured, over which nodes and which time, and what is left out.</param>
/// <param name="Criterion">The preferred direction and the equivalence margin.</param>
/// <param name="CensoringPolicy">How work that is unfinished at the end of the run counts.</param>
/// <param name="Decimals">Decimal places in tables; files keep full precision. Counts need some too: tables show their
/// mean, and one run in twenty must not round to zero.</param>
internal sealed record MetricDefinition(
    string Name, string Unit, string Meaning, Criterion Criterion, CensoringPolicy CensoringPolicy, int Decimals)
{
    /// <summary>The equivalent Prometheus metric in flow-go (module/metrics at v0.52.0), for comparison with a
    /// live dashboard; null if flow-go has none.</summary>
    public string? PrometheusName { get; init; }

    /// <summary>Whether the metric counts failures, which are usually absent.</summary>
    public bool CountsFailures => Criterion == Criterion.NoneIsBest;

    /// <summary>
    /// Whether this is a window metric: computed after the run, within the scenario's observation window. Its estimates
    /// are means with 95% confidence intervals. Run records do not store it.
    /// </summary>
    public bool IsWindowMetric { get; internal init; }

    /// <summary>Whether any nonzero value indicates a failure, which reports must highlight.</summary>
    public bool IsTrouble { get => field || CountsFailures; init; }

    /// <summary>Whether the metric is an extreme value, which grows with the run's length.</summary>
    public bool IsExtreme { get; init; }

    /// <summary>
    /// The metric's name in result summaries, in at most five words; null if summaries do not use it.
    /// </summary>
    public string? Headline { get; init; }

    /// <summary>The display name, in at most five words, of a metric without a <see cref="Headline"/>.</summary>
    public string? Label { get; init; }

    /// <summary>Whether this is one of the few metrics that result summaries use.</summary>
    public bool IsHeadline => Headline is not null;

    /// <summary>
    /// Whether reports also give the median and the 95th percentile of the metric's absolute value over runs.
    /// </summary>
    public bool HasQuantiles { get; init; }

    /// <summary>Which percentile of a duration the metric is; null if it is none.</summary>
    public Percentile? Percentile { get; init; }

    /// <summary>The level of its <see cref="Percentile"/>, such as 0.99.</summary>
    public double? Level => Percentile?.Percent / 100.0;

    /// <summary>Whether the metric rarely applies, so that tables omit it if no set has a value.</summary>
    public bool IsHiddenIfUnmeasured { get; init; }

    /// <summary>
    /// For a metric that counts process starts with some outcome, its denominator: the metric that counts all starts of
    /// the same category. Null for other metrics.
    /// </summary>
    public MetricDefinition? Denominator { get; init; }

    /// <summary>What a run needs for this metric, beyond <c>MeterKind.Needs</c>; null for nothing more.</summary>
    public Requirement? Needs { get; init; }

    /// <summary>The metric's name in prose.</summary>
    public string DisplayName => Headline ?? Label ?? Name;

    public string Heading => $"{Name} [{Unit}]";

    /// <summary>
    /// An estimate as reports show it. A mean failure count is shown without its confidence interval, which
    /// undercovers. An infinite limit is kept, as it marks a censored value.
    /// </summary>
    public Estimate Reported(Estimate estimate)
    {
        if (!CountsFailures) return estimate;
        return estimate with
        {
            Low = double.IsInfinity(estimate.Low) ? estimate.Low : double.NaN,
            High = double.IsInfinity(estimate.High) ? estimate.High : double.NaN,
        };
    }
}

/// <summary>A metric's preferred direction.</summary>
internal enum PreferredDirection
{
    /// <summary>Descriptive: the preferred direction depends on the question.</summary>
    Neither,

    Lower,

    Higher,

    /// <summary>The nearer to 0 the better: compared by absolute value.</summary>
    Zero,
}

/// <summary>Comparison criterion: a metric's preferred direction and equivalence margin.</summary>
/// <remarks>
/// Margins are judgements, not measurements: a smaller difference changes no decision, or the model does not resolve
/// it. A scenario may set others.
/// </remarks>
/// <param name="Margin">The equivalence margin.</param>
/// <param name="MarginReason">Why differences within the margin do not matter.</param>
internal sealed record Criterion(PreferredDirection Preferred, Margin Margin, string MarginReason)
{
    /// <summary>The criterion for failure counts: every occurrence matters.</summary>
    public static readonly Criterion NoneIsBest =
        Absolute(PreferredDirection.Lower, 0.01, "one case in 100 runs matters");

    /// <summary>The criterion for counts of neutral events.</summary>
    public static readonly Criterion HowOften = Relative(PreferredDirection.Neither, 0.05, MarginReasons.Chosen);

    /// <summary>A criterion whose margin is relative to the baseline.</summary>
    public static Criterion Relative(PreferredDirection direction, double share, string why) =>
        new(direction, new Margin(share, IsRelative: true), why);

    /// <summary>A criterion whose margin is in the metric's unit.</summary>
    public static Criterion Absolute(PreferredDirection direction, double width, string why) =>
        new(direction, new Margin(width, IsRelative: false), why);

    public string Direction => Preferred switch
    {
        PreferredDirection.Neither => "no direction",
        PreferredDirection.Lower => "lower is better",
        PreferredDirection.Higher => "higher is better",
        PreferredDirection.Zero => "0 is best",
        _ => throw new InvalidOperationException($"{Preferred} has no words"),
    };

    /// <summary>The value used in comparisons: the absolute value if 0 is best.</summary>
    public CensoredValue ComparedValue(CensoredValue value) =>
        Preferred == PreferredDirection.Zero ? value.Magnitude : value;

    /// <summary>
    /// The kind of bound to report when a metric's true value may be worse than measured: a lower bound if lower is
    /// better.
    /// </summary>
    public CensoringKind CensoringIfWorse => Preferred switch
    {
        PreferredDirection.Neither or PreferredDirection.Zero => CensoringKind.InPart,
        PreferredDirection.Lower => CensoringKind.AtLeast,
        PreferredDirection.Higher => CensoringKind.AtMost,
        _ => throw new InvalidOperationException($"{Preferred} has no worse"),
    };

    /// <summary>Whether a positive difference of compared values is good; null if neither sign is.</summary>
    public bool? IsHigherGood => Preferred switch
    {
        PreferredDirection.Neither => null,
        PreferredDirection.Lower or PreferredDirection.Zero => false,
        PreferredDirection.Higher => true,
        _ => throw new InvalidOperationException($"{Preferred} has no sign"),
    };
}

/// <summary>Equivalence margin: the largest difference that does not matter.</summary>
/// <param name="Width">The margin on either side of zero: in the metric's unit, or a share.</param>
/// <param name="IsRelative">Whether it is a share of the baseline's mean.</param>
internal readonly record struct Margin(double Width, bool IsRelative)
{
    /// <summary>The margin in the metric's unit; null if relative to a zero baseline.</summary>
    public double? InUnit(double baseline)
    {
        if (!IsRelative) return Width;
        return baseline == 0 ? null : Width * Math.Abs(baseline);
    }

    /// <summary>For instance <c>±1 %</c> or <c>±0.02 s</c>.</summary>
    public string Text(string unit) => IsRelative
        ? FormattableString.Invariant($"±{Width * 100:0.###} %")
        : FormattableString.Invariant($"±{Width:0.######} {unit}");
}

/// <summary>Margin rationales shared by several metrics.</summary>
internal static class MarginReasons
{
    public const string OnePercent = "scenarios are expected to keep the mean view time within 1 % of its target";
    public const string OneView = "one view in 1000; mainnet loses 1.6 per 1000 in a median week";
    public const string OneInHundred = "one percentage point";
    public const string Unresolved = "flow-go's event loop adds a few milliseconds that are not modelled";
    public const string Settled = "the controller settles within 0.05 s in flow-go's published simulations";
    public const string Tail = "tail quantiles vary more between runs than medians";
    public const string TenViews = "about ten views";
    public const string Chosen = "chosen by judgement, not from measurements";
}

/// <summary>A precondition that a run's spec must meet for a metric to be measured.</summary>
/// <param name="Text">The precondition in words, such as <c>a pipeline</c>.</param>
internal sealed record Requirement(string Text, Predicate<RunSpec> IsMet)
{
    public static readonly Requirement Pipeline = new("a 'pipeline'", spec => spec.Pipeline is not null);

    public static readonly Requirement Transactions = new("transactions: a 'rate' above 0 under 'workload'",
        spec => spec.Pipeline is { Workload: { HasRequests: true, ScriptsPerMillion: < 1_000_000 } });

    public static readonly Requirement Protocol = new("a 'protocol'", spec => spec.Protocol is not null);

    public static readonly Requirement Upgrade = new("an 'upgrade'", spec => spec.Upgrade is not null);

    /// <summary>Scripts are sent, or there is an upgrade. An upgrade without scripts reports 0 failed ones, so that its
    /// data files have those columns.</summary>
    internal static readonly Requirement ScriptsOrUpgrade = new("a share of 'scripts' under 'workload'",
        spec => Upgrade.IsMet(spec) || spec.Pipeline is { Workload: { HasRequests: true, ScriptsPerMillion: > 0 } });

    internal static readonly Requirement Runbook =
        new("'recovery: runbook'", spec => spec.Upgrade?.Runbook is not null);

    public static readonly Requirement WholeEpoch = new("a run that completes an epoch",
        spec => spec.Epochs[0].FinalView < spec.Stop.View);
}

/// <summary>Censoring policy: how a metric counts work still unfinished when the run ends.</summary>
internal sealed class CensoringPolicy
{
    /// <summary>The metric counts events or reads a state, so nothing is pending.</summary>
    public static readonly CensoringPolicy Nothing = new("not applicable");

    /// <summary>The value covers the whole run, however the chain ended.</summary>
    public static readonly CensoringPolicy UpToTheEnd = new("counted up to the end of the run");

    /// <summary>A quantile that falls among unfinished durations is censored.</summary>
    public static readonly CensoringPolicy CountedOnceLonger = new("censored: counted once it exceeds the quantile");

    /// <summary>Unfinished work counts only once overdue.</summary>
    public static readonly CensoringPolicy CountedIfOverdue = new("counted up to the end of the run if overdue");

    public static readonly CensoringPolicy CountedAsFailed = new("counted as failed");

    private CensoringPolicy(string text) => Text = text;

    /// <summary>The wording in reports, for instance <c>counted as failed</c>.</summary>
    public string Text { get; }

    public override string ToString() => Text;
}
