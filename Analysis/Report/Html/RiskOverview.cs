using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RareCauseText;

namespace FlowSim.Analysis.Report.Html;

/// <summary>
/// The charts of a study stratified on a rare event. They show only weighted risks, because the
/// simulated seeds over-represent the event.
/// </summary>
internal static class RiskOverview
{
    /// <summary>
    /// The result of the stratum with the rare event, or with the most nodes predicted to diverge or get stuck; null
    /// for none.
    /// </summary>
    public static DivergenceResult? RiskiestStratumOf(RareCauseResult? result) => result?.RiskiestSample?.Result;

    public static Overview Build(RareCauseResult result) => result.Screening is not null
        ? new OrderingRiskOverview(result).Build()
        : Overview.From(ChartOf(result, Stratum.WithCause), ChartOf(result, Stratum.WithoutCause));

    private static StratumRisk[] RisksOf(RareCauseResult result, Stratum stratum) =>
        [.. result.Risks.Where(risk => risk.Stratum == stratum && risk.Outcome == RiskOutcome.Divergence)];

    private static Intervals? ChartOf(RareCauseResult result, Stratum stratum)
    {
        StratumRisk[] risks = RisksOf(result, stratum);
        double upgrades = RareCauseTopic.RiskDenominator(result, stratum);
        bool hasCause = stratum == Stratum.WithCause;
        string boundSign = hasCause && result.IsTruncated ? "≥ " : "", unit = Invariant($"per {upgrades:N0} upgrades");
        return risks.Length == 0 ? null : new Intervals(hasCause ? "Risk" : "Other causes",
            $"Divergence {NameStratum(result, stratum)}: weighted risk, 95% CI", [Series.OfBaseCase("risk")],
            [new Facet("", $"risk {unit}", [.. risks.Select(RowOf)]) { IsDifference = true }]);

        ChartRow RowOf(StratumRisk risk, int arm)
        {
            string text = boundSign + Notation.TwoDigits("", upgrades).Number(risk.Risk.Value);
            return new ChartRow(risk.Strategy, text,
            [
                Mark.Of(series: 0, risk.Risk, upgrades,
                    $"{risk.Strategy}: {text} {unit}, from {DescribeRuns(result, risk)}.") with
                {
                    IsCensored = boundSign.Length > 0,
                    Set = risk.Set,
                    Opens = hasCause && risk.Events > 0 ? new CaseFilter(arm, Role: null, Kind: null) : null,
                },
            ])
            { Badge = Invariant($"({risk.Events}/{risk.Runs} screened runs)") };
        }
    }

    private static string DescribeRuns(RareCauseResult result, StratumRisk risk) =>
        Invariant($"{risk.Events} of {Strings.Count(risk.Runs, "run")} {NameStratum(result, risk.Stratum)}");
}
