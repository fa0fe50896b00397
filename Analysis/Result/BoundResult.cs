using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The scenario key under which a bound is written.</summary>
internal enum BoundKey : byte
{
    Expect,
    Limits,
}

/// <summary>One expectation or limit in one set and condition, with its value and verdict. Its public properties are
/// the fields of <c>bounds</c> in result.json.</summary>
/// <param name="Entry">The bound's position under its key, from 0.</param>
internal sealed record BoundResult(BoundKey Key, int Entry)
{
    /// <summary>The bound in words, without its sets and conditions.</summary>
    public string Bound => Unscoped.TextOf(inPercent: true);

    public string Metric => Check.Bound.Limit.Metric.Name;

    /// <summary>The period of disturbed runs that decided; null if the metric was judged as it is written.</summary>
    public Period? Period => Check.Period;

    public double? Min => Check.Bound.Limit.Min;

    public double? Max => Check.Bound.Limit.Max;

    /// <summary>The set whose value is subtracted first, paired by seed; null if the bound is on the set's own
    /// value.</summary>
    public string? Than => Check.Bound.Than;

    public bool IsRelative => Check.Bound.IsRelative;

    public string Set => Check.Set;

    public string Condition => Check.Condition;

    public BoundVerdict Verdict => Check.Verdict;

    /// <summary>Why the verdict is unknown.</summary>
    public UnknownCause? Cause => Check.Cause;

    /// <summary>The worst run's value or the statistic, whichever was judged; null if there is none.</summary>
    public double? Value => JudgedValue?.Value;

    public CensoringKind Censoring => JudgedValue?.Censoring ?? Statistics.CensoringKind.None;

    /// <summary>The number of runs or pairs.</summary>
    public int Runs => Check.Runs.Count;

    /// <summary>The warnings about the bound itself, whatever its set and condition. Any makes the verdict
    /// unknown.</summary>
    public IReadOnlyList<BoundWarning> Warnings => Check.Bound.Warnings;

    internal SetCheck Check { get; init; } = null!;

    /// <summary>Whether <c>bounds</c> lists it. It does not if the set has no runs under the condition.</summary>
    internal bool IsListed { get; init; } = true;

    internal Bound Source => Check.Bound;

    /// <summary>As <see cref="Bound"/>, but a share is not in percent.</summary>
    internal string PlainText => Unscoped.Text;

    internal RareBreach? RareBreach => Check.RareBreach;

    /// <summary>The verdict as <c>limits</c> names it.</summary>
    internal LimitState State => Verdict switch
    {
        BoundVerdict.Met => LimitState.Met,
        BoundVerdict.Missed => LimitState.Broken,
        _ => LimitState.Unconfirmed,
    };

    internal BoundEvidence Evidence => BoundEvidence.Of(Check);

    /// <summary>The statistic that was judged; null if there is none, or each run was judged.</summary>
    internal IntervalEstimate? Estimate => IntervalEstimate.OfLimitCheck(Check.Estimate, Source.Limit.Metric);

    /// <summary>The <see cref="Estimate"/>, unless it meets the bound.</summary>
    internal IntervalEstimate? UnmetEstimate => Verdict is BoundVerdict.Met ? null : Estimate;

    /// <summary>The runs' symptoms, if the bound is on those.</summary>
    internal IReadOnlyList<SharedSymptom> Symptoms =>
        Source.Limit.SymptomsIn([.. Check.Runs.Select(check => check.Run).OfType<Measurement>()]);

    /// <summary>Whether the set, or its reference, overrides what the condition or variant changes.</summary>
    internal bool IsCancelled => Check.IsCancelled;

    /// <summary>What the set lacks to measure the metric at all; null for nothing.</summary>
    internal string? MissingRequirement { get; init; }

    /// <summary>Whether each run must meet the bound, so that the worst one decides.</summary>
    internal bool AppliesToEachRun => Than is null && (Key is BoundKey.Expect || Check.Bound.ForbidsSymptoms);

    /// <summary>Whether a guaranteed zero meets the bound, so that its statistic needs no interval.</summary>
    internal bool IsMetByDesign => Verdict is BoundVerdict.Met && !AppliesToEachRun && Evidence.IsZeroByConstruction;

    private Bound Unscoped => Source with { Set = null, Conditions = [] };

    private CensoredValue? JudgedValue
    {
        get
        {
            // A set that overrides the condition does not test it.
            if (Check.IsCancelled) return null;
            if (AppliesToEachRun)
            {
                // A run whose value is unknown may be the worst.
                bool isWorstUnknown = Verdict is BoundVerdict.Unknown && Check.Bound.Limit.IsMet(Check.Worst);
                return isWorstUnknown ? null : Check.Worst;
            }

            if (Check.Estimate is not { } estimate) return null;
            return new CensoredValue(estimate.Value, estimate.Censoring);
        }
    }

    /// <summary>The same result with other names for its sets.</summary>
    internal BoundResult WithSetLabels(Func<string, string> label) => this with
    {
        Check = Check with { Set = label(Set), Bound = Check.Bound with { Than = Than is null ? null : label(Than) } },
    };
}
