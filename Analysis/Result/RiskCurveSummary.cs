using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>A <see cref="RiskCurve"/> in a few numbers, for its table and for result.json.</summary>
/// <param name="Share">The share of chunks that the release changes.</param>
/// <param name="Risks">The formula's risk at each of the <see cref="Times"/>.</param>
/// <param name="Censored">Starts that might still have diverged.</param>
/// <param name="Expected">The number of these starts that diverge by the formula.</param>
internal sealed record RiskCurveSummary(double Share, double ChunksPerSecond, IReadOnlyList<double> Risks, int Starts,
    int Diverged, int Censored, double Expected)
{
    /// <summary>Seconds behind the activation.</summary>
    public static readonly IReadOnlyList<double> Times =
        [RiskCurve.Minute, 10 * RiskCurve.Minute, RiskCurve.Hour, RiskCurve.Day];

    public static RiskCurveSummary Of(RiskCurve curve) => new(
        curve.Change.Share, curve.ChunksPerSecond, [.. Times.Select(curve.At)], curve.Starts.Count,
        curve.Starts.Count(start => start.HasDiverged),
        curve.Starts.Count(exposedStart => exposedStart.Start.Outcome is CaseOutcome.Censored),
        curve.Starts.Sum(start => curve.At(start.SecondsBehind)));
}
