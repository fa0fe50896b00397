using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>What a comparison with a figure comes to.</summary>
public enum FigureVerdict
{
    /// <summary>Within the margin (two one-sided tests at 5 %; by value where nothing is drawn).</summary>
    Agrees,

    /// <summary>The 95 % interval lies outside the margin.</summary>
    Differs,

    /// <summary>Neither: more runs would tell.</summary>
    Undecided,

    /// <summary>The model was calibrated on this value or on the same data: no evidence.</summary>
    Fit,

    /// <summary>The run and the reference differ in a known way, so the comparison is no evidence either way.</summary>
    Unlike,
}

/// <summary>A published or closed-form figure.</summary>
/// <param name="Id">Names it; unique.</param>
/// <param name="What">What it is, with its unit.</param>
/// <param name="Source">Who says so.</param>
/// <param name="Expected">Its value.</param>
/// <param name="Margin">How far off still counts as mean.</param>
/// <param name="Decimals">Decimals to print.</param>
public sealed record Target(string Id, string What, string Source, double Expected, double Margin, int Decimals = 3);

/// <summary>A figure beside what FlowSim makes of it.</summary>
/// <param name="Target">The figure.</param>
/// <param name="Simulated">The mean over runs; n is 1 where nothing is drawn.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="Explanation">Why there is a gap, or empty.</param>
public sealed record Finding(Target Target, Estimate Simulated, FigureVerdict Verdict, string Explanation)
{
    /// <summary>A figure over independent runs.</summary>
    public static Finding Of(Target figure, double[] runs, string explanation = "")
    {
        Estimate estimate = Estimate.OfMean(runs, "")
            ?? new Estimate(double.NaN, double.NaN, double.NaN, "", 0);
        return new Finding(figure, estimate, Judged(figure, runs, estimate), explanation);
    }

    /// <summary>A share of independent runs, judged by its 95 % interval on either side.</summary>
    public static Finding OfShare(Target figure, int successes, int runs, string explanation = "")
    {
        Estimate share = Proportion.Of(successes, runs);
        double low = figure.Expected - figure.Margin;
        double high = figure.Expected + figure.Margin;
        FigureVerdict verdict = share.Low >= low && share.High <= high ? FigureVerdict.Agrees
            : share.Low > high || share.High < low ? FigureVerdict.Differs
            : FigureVerdict.Undecided;
        return new Finding(figure, share, verdict, explanation) { IsShare = true };
    }

    /// <summary>What it is held against; null for what its family says.</summary>
    public HeldAgainst? Against { get; init; }

    /// <summary>Its interval is not symmetric.</summary>
    internal bool IsShare { get; init; }

    /// <summary>What was simulated, with its interval and n.</summary>
    public string SimulatedText() => IsShare
        ? string.Create(CultureInfo.InvariantCulture,
            $"{Simulated.Value:F2} ({Simulated.Low:F2} to {Simulated.High:F2}, n={Simulated.N})")
        : Simulated.ToText(Target.Decimals);

    /// <summary>A figure of a world without chance.</summary>
    public static Finding Exact(Target figure, double value, string explanation = "")
    {
        bool isWithin = Math.Abs(value - figure.Expected) <= figure.Margin;
        return new Finding(figure, new Estimate(value, double.NaN, double.NaN, "", 1),
            isWithin ? FigureVerdict.Agrees : FigureVerdict.Differs, explanation);
    }

    /// <summary>The same, for a figure that the world was calibrated on.</summary>
    public Finding AsFit() => this with { Verdict = FigureVerdict.Fit };

    /// <summary>A value that a constant was fitted on.</summary>
    /// <param name="constant">Names the constant and its data.</param>
    internal Finding AsFit(string constant) => AsFit() with { Explanation = constant };

    /// <summary>A value from the data that a model input was taken from: it can refute the model, not support it.
    /// </summary>
    /// <param name="reason">Names the input.</param>
    internal Finding NotIndependent(string reason) => Verdict == FigureVerdict.Agrees ? AsFit(reason) : this;

    /// <summary>A comparison of unlike things, whatever its result.</summary>
    /// <param name="reason">What the run and the reference differ in.</param>
    internal Finding AsUnlike(string reason) => this with { Verdict = FigureVerdict.Unlike, Explanation = reason };

    private static FigureVerdict Judged(Target figure, double[] runs, Estimate estimate)
    {
        if (!estimate.HasInterval) return FigureVerdict.Undecided;
        if (ExpectedMean.Of(runs, figure.Expected, figure.Margin, "") is { IsShown: true }) return FigureVerdict.Agrees;
        bool isOutside = estimate.Low > figure.Expected + figure.Margin
            || estimate.High < figure.Expected - figure.Margin;
        return isOutside ? FigureVerdict.Differs : FigureVerdict.Undecided;
    }
}

/// <summary>What a figure is held against. Only measurements can show that the model is like a real network.</summary>
public enum HeldAgainst
{
    /// <summary>Verification: does the program do what it is meant to?</summary>
    Mathematics,

    /// <summary>Conformance: does it give what flow-go's authors drew, claimed or projected?</summary>
    Authors,

    /// <summary>Validation: does it give what was measured on a real network?</summary>
    Measurements,
}

/// <summary>Figures that come out of one setup.</summary>
public interface IPublishedFigures
{
    /// <summary>A word to select it by.</summary>
    string Id { get; }

    /// <summary>A heading.</summary>
    string Title { get; }

    /// <summary>What its figures are held against, unless one says otherwise.</summary>
    HeldAgainst HeldAgainst { get; }

    /// <summary>The world in which the figures are measured, and what it assumes; Markdown.</summary>
    string Setup { get; }

    /// <summary>Asks the bench for its runs.</summary>
    /// <returns>Compares, once the runs are made.</returns>
    Func<FamilyResult> Prepare(Workbench bench);
}

/// <summary>What a family came to.</summary>
/// <param name="Findings">Its figures.</param>
/// <param name="Notes">More lines of Markdown, such as a table without published counterpart.</param>
public sealed record FamilyResult(IReadOnlyList<Finding> Findings, IReadOnlyList<string> Notes);

/// <summary>All families of figures, in the order of the report.</summary>
public static class PublishedFigures
{
    public static IReadOnlyList<IPublishedFigures> All { get; } =
    [
        new PacemakerTable(), new OfflineLeaders(), new QuorumDelays(), new CruiseDisturbance(), new CruisePartition(),
        new GossipHops(), new JolteonLatency(), new MainnetFigures(), new BlockIntervals(), new EpochLosses(),
        new SevenNodes(), new DeadlineClaim(),
        new TransactionLatency(), new CoordinatedPause(), new PauseBacktest(), new RecordBacktest(),
    ];
}
