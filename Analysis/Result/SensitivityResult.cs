using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>How the results of a scenario's base case depend on the model's assumptions.</summary>
/// <param name="Answers">One for each primary metric and each set that is compared with the baseline.</param>
public sealed record SensitivityResult(IReadOnlyList<SensitivityAnswer> Answers)
{
    /// <summary>The decision under each model variant; empty for one set.</summary>
    public IReadOnlyList<VariantDecision> Decisions { get; init; } = [];

    /// <summary>Assumptions that were not varied, because the scenario sets their values itself. Also the variants of a
    /// built-in profile that do not fit the network, as <c>ASSUMPTION=ALTERNATIVE</c>.</summary>
    public IReadOnlyList<string> NotVaried { get; init; } = [];

    /// <summary>Those of <see cref="NotVaried"/> that do not fit the network.</summary>
    internal IReadOnlyList<string> UnfitVariants { get; init; } = [];

    /// <summary>The variants that change several assumptions at once.</summary>
    public IReadOnlyList<CombinedVariant> Combined { get; init; } = [];

    /// <summary>How an upgrade study's inputs were varied; null for other scenarios.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public VariedInputs? Inputs { get; init; }

    internal static SensitivityResult Of(SensitivityStudy study) =>
        new([.. study.Answers.Select(SensitivityAnswer.Of)]);

    /// <summary>This result without the variants that changed no run, and so tested nothing.</summary>
    internal SensitivityResult WithoutUnchanged(UnchangedRuns unchanged)
    {
        HashSet<string> unchangedVariants = new(unchanged.UnchangedVariants);
        return this with { Answers = [.. Answers.Select(WithTestedVariants)] };

        SensitivityAnswer WithTestedVariants(SensitivityAnswer answer) =>
            answer with { Variants = [.. answer.Variants.Where(variant => !unchangedVariants.Contains(variant.Name))] };
    }
}

/// <summary>
/// How a sensitivity analysis varied an upgrade study's own inputs. These variants do not affect the exit code.
/// </summary>
/// <param name="Simulated">Variants that need simulation.</param>
/// <param name="Estimated">Variants whose divergence is estimated from operator schedules, in every arm.</param>
/// <param name="Reversals">The divergence verdicts that estimated variants reverse.</param>
/// <param name="Skipped">Variants that cannot be planned.</param>
public sealed record VariedInputs(IReadOnlyList<string> Simulated, IReadOnlyList<string> Estimated,
    IReadOnlyList<EstimatedReversal> Reversals, IReadOnlyList<SkippedVariant> Skipped);

/// <summary>
/// A verdict on divergence, estimated without simulating, that a variant reverses by moving the estimate across the
/// equivalence margin.
/// </summary>
/// <param name="Reference">The baseline.</param>
/// <param name="Assumed">The verdict with the scenario's own inputs.</param>
/// <param name="Verdict">The verdict under the variant.</param>
public sealed record EstimatedReversal(string Variant, string Set, string Reference,
    VerdictKind Assumed, VerdictKind Verdict);

/// <summary>A variant that could not be planned, with the error.</summary>
public sealed record SkippedVariant(string Variant, string Reason);

/// <summary>The decision between the sets under one model variant.</summary>
public sealed record VariantDecision(string Variant, DecisionOutcome Outcome, IReadOnlyList<string> Winners);

/// <summary>A variant that changes several assumptions at once.</summary>
/// <param name="Name">The name, such as <c>lowest</c>.</param>
/// <param name="Variants">The variants that it combines.</param>
public sealed record CombinedVariant(string Name, IReadOnlyList<string> Variants);

/// <summary>A difference between two sets, or the value of a single set, under each model variant.</summary>
/// <param name="Reference">The baseline; null for a single set.</param>
/// <param name="Margin">The equivalence margin.</param>
/// <param name="Assumed">The result under the assumed model.</param>
/// <param name="Variants">The results under the variants, the most influential assumption first.</param>
public sealed record SensitivityAnswer(string Metric, string Unit, string Set, string? Reference, double Margin,
    VariantEffect Assumed, IReadOnlyList<VariantEffect> Variants)
{
    /// <summary>The assumption that shifts the result most; null if none is shown to shift it beyond the margin.
    /// </summary>
    public string? MostInfluential { get; init; }

    internal static SensitivityAnswer Of(VariedAnswer answer)
    {
        MetricDefinition metric = answer.Question.Metric;
        return new SensitivityAnswer(metric.Name, metric.Unit, answer.Question.Set, answer.Question.Baseline,
            answer.Margin, Effect(answer.Assumed),
            [.. answer.ByInfluence.SelectMany(variants => variants).Select(Effect)])
        {
            MostInfluential = answer.ByInfluence is [var first, ..] && answer.Matters(first) ? first.Key : null,
        };

        VariantEffect Effect(VariantAnswer variant) => new(variant.Name, variant.Assumption,
            Alternative: variant.Alternative, IntervalEstimate.Of(variant.Figure, metric),
            Verdict: answer.Question.Baseline is null ? null : variant.VerdictKind)
        {
            Shift = IntervalEstimate.Of(variant.Shift, metric),
            MeanDifference = IntervalEstimate.FiniteOrNull(variant.Mean?.Value),
            IsUntested = variant.IsUntested,
            HoldsForMostRuns = variant.HoldsForMostRuns && !metric.IsWindowMetric,
            Reverses = answer.Assumed.Contradicts(variant),
            MayReverse = variant.MayContradict(answer.Assumed, answer.Margin),
        };
    }
}

/// <summary>A result under one model variant.</summary>
/// <param name="Name">The variant's name in reports.</param>
/// <param name="Assumption">The assumption that it changes.</param>
/// <param name="Alternative">What it assumes instead.</param>
/// <param name="Estimate">Set minus baseline, or the value of a single set; null if it was not measured.</param>
/// <param name="Verdict">The verdict on the difference; null for a single set.</param>
public sealed record VariantEffect(
    string Name, string Assumption, string Alternative, IntervalEstimate? Estimate, VerdictKind? Verdict)
{
    /// <summary>This variant's estimate minus the assumed model's, paired by seed.</summary>
    public IntervalEstimate? Shift { get; init; }

    /// <summary>The mean difference, on which the verdict rests.</summary>
    public double? MeanDifference { get; init; }

    /// <summary>Whether the verdict contradicts that under the assumed model.</summary>
    public bool Reverses { get; init; }

    /// <summary>
    /// Whether the variant is undecided, but more data may reverse the assumed model's verdict. That is so if runs lack
    /// the metric, or the difference opposes that verdict by more than the margin.
    /// </summary>
    public bool MayReverse { get; init; }

    /// <summary>Whether one of the two sets overrides the variant, so that they are not compared under it.</summary>
    internal bool IsUntested { get; init; }

    /// <summary>Whether the difference holds only for most runs, as too few pairs or censored ones leave no verdict on
    /// means.</summary>
    internal bool HoldsForMostRuns { get; init; }

    internal bool IsDecided =>
        Verdict is not (null or VerdictKind.NotMeasured or VerdictKind.Incomplete or VerdictKind.Undecided);
}
