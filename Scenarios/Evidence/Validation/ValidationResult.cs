using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>The verdict of a comparison with a reference value.</summary>
internal enum FigureVerdict
{
    /// <summary>Within the margin (two one-sided tests at 5 %; by value if deterministic).</summary>
    Agrees,

    /// <summary>The 95 % CI or deterministic value lies outside the margin, or a small-sample test rejects.</summary>
    Differs,

    /// <summary>Inconclusive: needs more runs or more reference data.</summary>
    Undecided,

    /// <summary>The model was calibrated on this value or on the same data, so agreement is no evidence.</summary>
    Fit,

    /// <summary>The run and the reference are not comparable, for a known reason: no evidence either way.</summary>
    Unlike,
}

/// <summary>A reference value, published or from a closed form.</summary>
/// <param name="Id">A unique name.</param>
/// <param name="Description">The quantity, with its unit.</param>
/// <param name="Expected">Its value.</param>
/// <param name="Margin">The equivalence margin.</param>
/// <param name="Decimals">Decimals to print.</param>
internal sealed record Target(string Id, string Description, string Source, double Expected, double Margin,
    int Decimals = 3);

/// <summary>A validation result: a reference value compared with FlowSim's.</summary>
/// <param name="Target">The reference value.</param>
/// <param name="Simulated">The mean over runs; n is 1 if deterministic.</param>
/// <param name="Explanation">Why the two values differ, or why their comparison is no evidence; may be empty.</param>
internal sealed record ValidationResult(Target Target, Estimate Simulated, FigureVerdict Verdict, string Explanation)
{
    /// <summary>Compares the mean of independent runs.</summary>
    public static ValidationResult Of(Target target, double[] runs, string explanation = "")
    {
        Estimate estimate = Estimate.OfMean(runs, "")
            ?? new Estimate(double.NaN, double.NaN, double.NaN, Unit: "", N: 0);
        return new ValidationResult(target, estimate, VerdictOf(target, runs, estimate), explanation);
    }

    /// <summary>Compares the mean of two or more runs with a reference that has a sampling error of its own.</summary>
    /// <param name="reference">The standard error and sample size of the reference value.</param>
    public static ValidationResult OfSample(Target target, double[] runs, (double Error, int N) reference)
    {
        Estimate estimate = Estimate.OfMean(runs, "")!;
        (double, int) simulated = (SmallSamples.StandardError(runs, Enumerable.Average), runs.Length);
        double gap = estimate.Value - target.Expected;
        double halfWidth = SmallSamples.HalfWidth(1 - 2 * ExpectedMean.Significance, simulated, reference);
        FigureVerdict verdict = FigureVerdict.Undecided;
        if (Math.Abs(gap) + halfWidth < target.Margin) verdict = FigureVerdict.Agrees;
        else if (Math.Abs(gap) - SmallSamples.HalfWidth(Estimate.Confidence, simulated, reference) > target.Margin)
            verdict = FigureVerdict.Differs;
        return new ValidationResult(target, estimate, verdict, string.Create(CultureInfo.InvariantCulture,
            $"with the reference's standard error of {reference.Error:F3}, the 90 % CI of the difference is "
            + $"{gap - halfWidth:F3} to {gap + halfWidth:F3}"));
    }

    /// <summary>Compares a proportion of independent runs, by its two-sided 95 % CI.</summary>
    public static ValidationResult OfShare(Target target, int successes, int runs, string explanation = "")
    {
        Estimate share = Proportion.Compute(successes, runs);
        double low = target.Expected - target.Margin;
        double high = target.Expected + target.Margin;
        FigureVerdict verdict = FigureVerdict.Undecided;
        if (share.Low >= low && share.High <= high) verdict = FigureVerdict.Agrees;
        else if (share.Low > high || share.High < low) verdict = FigureVerdict.Differs;
        return new ValidationResult(target, share, verdict, explanation) { IsShare = true };
    }

    /// <summary>The kind of reference; null to use the validation family's default.</summary>
    public ReferenceKind? ReferenceOverride { get; init; }

    /// <summary>The test's verdict, which marking the value as fitted or not comparable leaves unchanged.</summary>
    internal FigureVerdict TestVerdict { get; } = Verdict;

    /// <summary>Whether it is a proportion, with an asymmetric CI.</summary>
    internal bool IsShare { get; init; }

    /// <summary>The measured quantity that it is a value of; null to group it by its source and description.</summary>
    internal MeasuredQuantity? Quantity { get; init; }

    /// <summary>Distinguishes this value from the quantity's others, such as "p90"; empty if it is the only
    /// one.</summary>
    internal string Label { get; init; } = "";

    /// <summary>The simulated value, with its CI and n.</summary>
    public string SimulatedText() => IsShare
        ? string.Create(CultureInfo.InvariantCulture,
            $"{Simulated.Value:F2} ({Simulated.Low:F2} to {Simulated.High:F2}, n={Simulated.N})")
        : Simulated.ToText(Target.Decimals);

    /// <summary>Compares a deterministic value.</summary>
    public static ValidationResult Exact(Target target, double value, string explanation = "")
    {
        bool isWithin = Math.Abs(value - target.Expected) <= target.Margin;
        return new ValidationResult(target, new Estimate(value, double.NaN, double.NaN, Unit: "", N: 1),
            isWithin ? FigureVerdict.Agrees : FigureVerdict.Differs, explanation);
    }

    /// <summary>Marks a value that the model was calibrated on.</summary>
    public ValidationResult AsFit() => this with { Verdict = FigureVerdict.Fit };

    /// <summary>Marks a value that a model constant was fitted on.</summary>
    /// <param name="explanation">Names the constant and its data.</param>
    internal ValidationResult AsFit(string explanation) => AsFit() with { Explanation = explanation };

    /// <summary>
    /// Changes the verdict <c>Agrees</c> to <c>Fit</c>, for a value from the same data as a model input. Such a value
    /// can refute the model, but not support it.
    /// </summary>
    /// <param name="reason">Names the input.</param>
    internal ValidationResult NotIndependent(string reason) => Verdict == FigureVerdict.Agrees ? AsFit(reason) : this;

    /// <summary>Marks the run and the reference as not comparable, whatever the result.</summary>
    /// <param name="reason">What the run and the reference differ in.</param>
    internal ValidationResult AsUnlike(string reason) =>
        this with { Verdict = FigureVerdict.Unlike, Explanation = reason };

    /// <summary>Assigns this value to a measured quantity, whose values share one verdict in the report's
    /// summary.</summary>
    internal ValidationResult AsValueOf(MeasuredQuantity quantity, string label = "") =>
        this with { Quantity = quantity, Label = label };

    private static FigureVerdict VerdictOf(Target target, double[] runs, Estimate estimate)
    {
        if (!estimate.HasInterval) return FigureVerdict.Undecided;
        if (ExpectedMean.Of(runs, target.Expected, target.Margin, "") is { IsSignificant: true })
            return FigureVerdict.Agrees;
        bool isOutside = estimate.Low > target.Expected + target.Margin
            || estimate.High < target.Expected - target.Margin;
        return isOutside ? FigureVerdict.Differs : FigureVerdict.Undecided;
    }
}

/// <summary>The kind of reference. Only measurements can show that the model matches a real network.</summary>
internal enum ReferenceKind
{
    /// <summary>Verification: does the program do what it is meant to?</summary>
    Mathematics,

    /// <summary>Conformance: does it reproduce the plots, claims and projections of flow-go's authors?</summary>
    Authors,

    /// <summary>Validation: does it give what was measured on a real network?</summary>
    Measurements,
}

/// <summary>A validation family's results.</summary>
/// <param name="Notes">More lines of Markdown, such as a table without published counterpart.</param>
internal sealed record FamilyResult(IReadOnlyList<ValidationResult> Findings, IReadOnlyList<string> Notes);
