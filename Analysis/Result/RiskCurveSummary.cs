using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>A <see cref="RiskCurve"/> in a few numbers, for its table and for result.json.</summary>
/// <param name="Share">The share of chunks that the release changes.</param>
/// <param name="Risks">The formula's risk at each of the <see cref="SecondsBehind"/>.</param>
/// <param name="Censored">Starts that might still have diverged.</param>
/// <param name="Expected">The number of these starts that diverge by the formula.</param>
internal sealed record RiskCurveSummary(double Share, double ChunksPerSecond, IReadOnlyList<double> Risks, int Starts,
    int Diverged, int Censored, double Expected)
{
    /// <summary>How far behind the activation a node is, for each entry of <see cref="Risks"/>.</summary>
    public static readonly IReadOnlyList<double> SecondsBehind =
        [RiskCurve.Minute, 10 * RiskCurve.Minute, RiskCurve.Hour, RiskCurve.Day];

    public static RiskCurveSummary Of(RiskCurve curve) => new(
        curve.Change.Share, curve.ChunksPerSecond, Risks: [.. SecondsBehind.Select(curve.RiskAt)], curve.Starts.Count,
        Diverged: curve.Starts.Count(start => start.HasDiverged),
        Censored: curve.Starts.Count(exposedStart => exposedStart.Start.Outcome is CaseOutcome.Censored),
        Expected: curve.Starts.Sum(start => curve.RiskAt(start.SecondsBehind)));
}
