using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.OrderingRiskText;

namespace FlowSim.Analysis.Report.Html;

/// <summary>
/// The charts of a study stratified by the orders of upgrade events that make nodes diverge.
/// </summary>
internal sealed class OrderingRiskOverview(RareCauseResult result)
{
    private readonly OrderingRiskText text = new(result);

    /// <summary>The first strategy's halts and incorrect seals by stratum, and the totals of all strategies.</summary>
    public Overview Build()
    {
        if (text.Strategies is not [var first, ..]) return Overview.From();
        return Overview.From(ChartByStratum(first, RiskOutcome.Halt), text.Strategies.Length > 1 ? ChartOfTotals()
            : null,
            ChartByStratum(first, RiskOutcome.IncorrectSeal));
    }

    private static string NameOf(RiskOutcome outcome) => outcome == RiskOutcome.Halt ? "a halt" : "an incorrect seal";

    /// <summary>
    /// Charts an outcome's risk by stratum. Small estimates get their own axis, as bounds may be far larger.
    /// </summary>
    private Intervals ChartByStratum(string strategy, RiskOutcome outcome)
    {
        StratumRisk total = text.Total(strategy, outcome);
        StratumRisk[] strata = result.Screening!.Strata.Count > 1 ? text.Parts(strategy, outcome) : [];
        StratumRisk[] smallRisks = [.. strata.Where(part => part.Events > 0 && 10 * part.Risk.High < total.Risk.High)];
        StratumRisk[][] facets = [smallRisks, [.. strata.Except(smallRisks), total]];
        string name = outcome == RiskOutcome.Halt ? "Halts" : "Incorrect seals";
        return new Intervals(name,
            $"{strategy}: {name.ToLowerInvariant()} by nodes predicted lost, 95% CI", [Series.OfBaseCase("risk")],
            [.. facets.Where(risks => risks.Length > 0).Select(risks => FacetOf("", risks,
                risk => risk.LostNodes is { } lost ? $"{lost} ({Notation.Weight.Text(risk.Weight)})" : null))]);
    }

    private Intervals ChartOfTotals() => new("Totals", "Total risk by strategy, 95% CI", [Series.OfBaseCase("risk")],
    [
        .. ((RiskOutcome[])[RiskOutcome.Halt, RiskOutcome.IncorrectSeal]).Select(outcome =>
            FacetOf($"Risk of {NameOf(outcome)}",
                [.. text.Strategies.Select(strategy => text.Total(strategy, outcome))], risk => risk.Strategy)),
    ]);

    private Facet FacetOf(string title, StratumRisk[] risks, Func<StratumRisk, string?> label) =>
        new(title, "% of upgrades", [.. risks.Select(risk => RowOf(risk, label(risk)))]) { IsDifference = true };

    /// <param name="stratumLabel">The row's label; null for the total.</param>
    private ChartRow RowOf(StratumRisk risk, string? stratumLabel)
    {
        string label = stratumLabel ?? "total";
        string runs = Invariant($"{risk.Events}/{risk.Runs}");
        return new ChartRow(label, SizeText(risk),
        [
            Mark.Of(series: 0, risk.Risk, scale: 100, $"{label}: 95% CI {FormatInterval(risk)}.") with
            {
                Set = risk.Set,
                Opens = CasesOf(risk),
            },
        ])
        { Badge = risk.LostNodes is null ? "" : $"({runs} runs)", IsTotal = stratumLabel is null };
    }

    private string SizeText(StratumRisk risk)
    {
        if (risk.LostNodes is null) return text.SizeOf(risk).Text;
        return risk.Events == 0 ? Below(risk).Text : ValueOf(risk).Amount.Text;
    }

    /// <summary>The divergences that a mark opens. Only the riskiest stratum's are listed; null for the
    /// others.</summary>
    private CaseFilter? CasesOf(StratumRisk risk)
    {
        if (risk.LostNodes != result.RiskiestSample!.LostNodes || risk.Events == 0) return null;
        int arm = result.RiskiestSample.Result.Arms.ToList().FindIndex(divergenceArm => divergenceArm.Set == risk.Set);
        return arm < 0 ? null : new CaseFilter(arm, Role: null, Kind: null);
    }
}
