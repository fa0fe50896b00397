using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Measures;

/// <summary>A metric with everything that a reader, a report and a comparison need to know of it.</summary>
/// <remarks>
/// Texts speak of the warm-up: the first views of a run, which a scenario sets aside with <c>warmup-views</c>.
/// </remarks>
/// <param name="Name">Kebab-case and stable: a column in files, a key in scenarios.</param>
/// <param name="Unit">s, 1/s, per 1000, share, or what is counted.</param>
/// <param name="Meaning">What is measured, over which nodes and which time, and what is left out.</param>
/// <param name="Criterion">Which way is good, and how large a difference has to be to matter.</param>
/// <param name="Unfinished">What becomes of work that the end of the run cuts short.</param>
/// <param name="Decimals">Digits after the point in tables; files carry all of them. A count has some too: tables show
/// its mean, and one run of twenty must not read as none.</param>
public sealed record MetricDefinition(
    string Name, string Unit, string Meaning, Criterion Criterion, Unfinished Unfinished, int Decimals)
{
    /// <summary>The Prometheus metric of the same quantity in flow-go (module/metrics at dd885b28462c), so that a
    /// figure can be held beside a live dashboard; null if flow-go has none.</summary>
    public string? FlowGo { get; init; }

    /// <summary>Whether it counts cases that should not happen, and mostly do not.</summary>
    public bool CountsCases => Criterion == Criterion.NoneIsBest;

    /// <summary>Whether it is counted within a scenario's divergence window, after the run. Its estimates are means
    /// with 95% confidence intervals, and no run record has it.</summary>
    public bool IsOfWindow { get; internal init; }

    /// <summary>Whether anything but 0 means that something went wrong, so that a glance must find it.</summary>
    public bool IsTrouble { get => field || CountsCases; init; }

    /// <summary>Whether it is the largest of something, which grows with the length of the run.</summary>
    public bool IsExtreme { get; init; }

    /// <summary>A noun phrase of at most five words; null if answers are not built from it.</summary>
    public string? Headline { get; init; }

    /// <summary>A noun phrase of at most five words for a metric that has no <see cref="Headline"/>.</summary>
    public string? Label { get; init; }

    /// <summary>Whether it is among the few that answers are made of.</summary>
    public bool IsHeadline => Headline is not null;

    /// <summary>Whether reports also give the median and the 95th percentile of its magnitude over runs.</summary>
    public bool HasQuantiles { get; init; }

    /// <summary>Whether tables leave it out if no set has it: most runs cannot have it.</summary>
    public bool IsOccasional { get; init; }

    /// <summary>Counts the starts that this one counts some of; null if it is of no class of starts.</summary>
    public MetricDefinition? Among { get; init; }

    /// <summary>What a run must have for it, beside what its meter needs; null for nothing.</summary>
    public Requirement? Needs { get; init; }

    /// <summary>What a sentence calls it.</summary>
    public string Called => Headline ?? Label ?? Name;

    /// <summary>The name with its unit, as a column is headed.</summary>
    public string Heading => $"{Name} [{Unit}]";

    /// <summary>An estimate as reports show it. The mean of a count of failures loses its interval, which does not
    /// reach its nominal coverage; an open end remains, as it marks a censored value.</summary>
    public Estimate Reported(Estimate estimate) => !CountsCases ? estimate : estimate with
    {
        Low = double.IsInfinity(estimate.Low) ? estimate.Low : double.NaN,
        High = double.IsInfinity(estimate.High) ? estimate.High : double.NaN,
    };
}

/// <summary>Which way a metric is good.</summary>
public enum Good
{
    /// <summary>Neither: it describes, and what is good depends on the question.</summary>
    Neither,

    Lower,

    Higher,

    /// <summary>The nearer to 0 the better: compared by absolute value.</summary>
    Zero,
}

/// <summary>How sets are judged by a metric.</summary>
/// <remarks>
/// Margins are judgements, not measurements: a smaller difference changes no decision, or the model does not resolve
/// it. A scenario may set others.
/// </remarks>
/// <param name="Good">Which way is good.</param>
/// <param name="Margin">The largest difference that does not matter.</param>
/// <param name="Why">Why differences within the margin do not matter.</param>
public sealed record Criterion(Good Good, Margin Margin, string Why)
{
    /// <summary>Each single case is bad.</summary>
    public static readonly Criterion NoneIsBest = Absolute(Good.Lower, 0.01, "one case in 100 runs matters");

    /// <summary>How often something happens that is neither good nor bad.</summary>
    public static readonly Criterion HowOften = Relative(Good.Neither, 0.05, MarginReasons.Chosen);

    /// <summary>Equal within a share of the baseline.</summary>
    public static Criterion Relative(Good good, double share, string why) => new(good, new Margin(share, true), why);

    /// <summary>Equal within a width in the metric's unit.</summary>
    public static Criterion Absolute(Good good, double width, string why) => new(good, new Margin(width, false), why);

    /// <summary>The direction in words.</summary>
    public string Direction => Good switch
    {
        Good.Neither => "no direction",
        Good.Lower => "lower is better",
        Good.Higher => "higher is better",
        Good.Zero => "0 is best",
        _ => throw new InvalidOperationException($"{Good} has no words"),
    };

    /// <summary>A figure as it is compared.</summary>
    public Bounded Compared(Bounded value) => Good == Good.Zero ? value.Magnitude : value;

    /// <summary>What is known of a figure if the truth may be worse.</summary>
    public Bound OrWorse => Good switch
    {
        Good.Neither or Good.Zero => Bound.InPart,
        Good.Lower => Bound.AtLeast,
        Good.Higher => Bound.AtMost,
        _ => throw new InvalidOperationException($"{Good} has no worse"),
    };

    /// <summary>Whether a positive difference of compared figures is good; null if neither sign is.</summary>
    public bool? IsHigherGood => Good switch
    {
        Good.Neither => null,
        Good.Lower or Good.Zero => false,
        Good.Higher => true,
        _ => throw new InvalidOperationException($"{Good} has no sign"),
    };
}

/// <summary>The largest difference that does not matter.</summary>
/// <param name="Width">How far from equal still counts as equal, to either side: in the metric's unit, or a share.
/// </param>
/// <param name="IsRelative">Whether it is a share of the baseline's mean.</param>
public readonly record struct Margin(double Width, bool IsRelative)
{
    /// <summary>The margin in the metric's unit; null for a share of nothing.</summary>
    public double? InUnit(double baseline) =>
        !IsRelative ? Width : baseline == 0 ? null : Width * Math.Abs(baseline);

    /// <summary>For instance <c>±1 %</c> or <c>±0.02 s</c>.</summary>
    public string Text(string unit) => IsRelative
        ? FormattableString.Invariant($"±{Width * 100:0.###} %")
        : FormattableString.Invariant($"±{Width:0.######} {unit}");
}

/// <summary>Reasons that margins of several metrics share.</summary>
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

/// <summary>What a run must have by its plan so that something can be measured in it.</summary>
/// <param name="Text">For instance <c>a pipeline</c>.</param>
/// <param name="IsMet">Whether a run has it.</param>
public sealed record Requirement(string Text, Predicate<RunSpec> IsMet)
{
    public static readonly Requirement Pipeline = new("a 'pipeline'", spec => spec.Pipeline is not null);

    public static readonly Requirement Transactions = new("transactions: a 'rate' above 0 under 'workload'",
        spec => spec.Pipeline is { Workload: { CallsPerThousandSeconds: > 0, ScriptsPerMillion: < 1_000_000 } });

    public static readonly Requirement Protocol = new("a 'protocol'", spec => spec.Protocol is not null);

    public static readonly Requirement Upgrade = new("an 'upgrade'", spec => spec.Upgrade is not null);

    internal static readonly Requirement Runbook =
        new("'recovery: runbook'", spec => spec.Upgrade?.Runbook is not null);

    public static readonly Requirement WholeEpoch = new("a run that completes an epoch",
        spec => spec.Epochs[0].FinalView < spec.Stop.View);
}

/// <summary>What a metric makes of work that was still going on when the run ended.</summary>
public sealed class Unfinished
{
    /// <summary>Events are counted, or a state is read off: there is nothing to wait for.</summary>
    public static readonly Unfinished Nothing = new("not applicable");

    /// <summary>The figure is of the whole time of the run, however the chain ended.</summary>
    public static readonly Unfinished UpToTheEnd = new("counted up to the end of the run");

    /// <summary>A quantile that falls among such durations is a bound.</summary>
    public static readonly Unfinished Longer = new("censored: counted once it exceeds the quantile");

    /// <summary>What is not due yet tells nothing.</summary>
    public static readonly Unfinished Overdue = new("counted up to the end of the run if overdue");

    public static readonly Unfinished Failed = new("counted as failed");

    private Unfinished(string text) => Text = text;

    /// <summary>As reports say it, for instance <c>counted as failed</c>.</summary>
    public string Text { get; }

    public override string ToString() => Text;
}
