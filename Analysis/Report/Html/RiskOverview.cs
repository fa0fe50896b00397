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
    public static DivergenceResult? WithCause(RareCauseResult? result) => result?.Leading?.Result;

    public static Overview Build(RareCauseResult result) => result.Screening is not null
        ? new OrderingRiskOverview(result).Build()
        : Overview.From(Chart(result, Stratum.WithCause), Chart(result, Stratum.WithoutCause));

    private static StratumRisk[] RisksOf(RareCauseResult result, Stratum stratum) =>
        [.. result.Risks.Where(risk => risk.Stratum == stratum && risk.Outcome == RiskOutcome.Divergence)];

    private static Intervals? Chart(RareCauseResult result, Stratum stratum)
    {
        StratumRisk[] risks = RisksOf(result, stratum);
        double per = RareCauseTopic.Per(result, stratum);
        bool isWith = stratum == Stratum.WithCause;
        string least = isWith && result.IsTruncated ? "≥ " : "", unit = Invariant($"per {per:N0} upgrades");
        return risks.Length == 0 ? null : new Intervals(isWith ? "Risk" : "Other causes",
            $"Divergence {Where(result, stratum)}: weighted risk, 95% CI", [Series.OfBaseCase("risk")],
            [new Facet("", $"risk {unit}", [.. risks.Select(Row)]) { IsDifference = true }]);

        ChartRow Row(StratumRisk risk, int arm)
        {
            string text = least + Notation.TwoDigits("", per).Number(risk.Risk.Value);
            return new ChartRow(risk.Strategy, text,
            [
                Mark.Of(series: 0, risk.Risk, per, $"{risk.Strategy}: {text} {unit}, from {Runs(result, risk)}.") with
                {
                    IsCensored = least.Length > 0,
                    Set = risk.Set,
                    Opens = isWith && risk.Events > 0 ? new CaseFilter(arm, Role: null, Kind: null) : null,
                },
            ])
            { Badge = Invariant($"({risk.Events}/{risk.Runs} screened runs)") };
        }
    }

    private static string Runs(RareCauseResult result, StratumRisk risk) =>
        Invariant($"{risk.Events} of {Strings.Count(risk.Runs, "run")} {Where(result, risk.Stratum)}");
}
