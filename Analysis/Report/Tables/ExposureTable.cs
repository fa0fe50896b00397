using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Text.ExposureValues;

namespace FlowSim.Analysis.Report;

/// <summary>The cells of an arm, or of one kind of its starts. An empty cell has no value.</summary>
internal sealed record ExposureRow(string Label, KeyCell Diverged)
{
    public KeyCell Starts { get; init; } = new("");

    public KeyCell Risk { get; init; } = new("");
}

/// <summary>The table of execution nodes that diverge per upgrade. It splits that number into exposed starts (process
/// starts that could diverge) and the risk that such a start diverges.</summary>
internal sealed class ExposureTable(ScenarioResult result)
{
    /// <summary>Replaces the number of exposed starts under a cold-start bug, where every start is exposed, so that the
    /// number would grow with the window.</summary>
    private const string EveryStart = "all starts";

    private readonly DivergenceResult rates = result.Divergence!;

    public string StartsHeading => result.LabelledMetric(ExposureMetrics.ExposedStarts.Name).DisplayName;

    public static string RiskHeading => ExposureMetrics.Risk.Metric.DisplayName;

    public string DivergedHeading =>
        result.LabelledMetric(ExposureMetrics.DivergedPerUpgrade.Name).DisplayName
        + (CommonNodeCount(rates) is { } nodes ? Invariant($" (of {nodes})") : "")
        + PeriodText.Over(result, ExposureMetrics.DivergedPerUpgrade.Name);

    /// <summary>For instance <c>≥0.73 (0.40-2.0)</c>; empty for none.</summary>
    public static KeyCell Cell(DivergenceResult result, Estimate? mean) => mean switch
    {
        null => new(""),
        { High: 0 } => DivergenceRows.ZeroCell(Format(mean)),
        _ => new(Format(mean).WithInterval(DivergenceTable.HasRates(result))),
    };

    /// <summary>For instance <c>≥79% (45-95)</c>, or the counts if the runs are too few; empty without cases.
    /// </summary>
    public static KeyCell Cell(DivergenceResult result, Frequency count, int censored)
    {
        if (FormattedValue.Of(count with { Censored = censored }) is not { } rate) return new KeyCell("");
        FormattedValue narrow = rate with { IsNarrow = true };
        if (DivergenceTable.HasRates(result)) return new KeyCell(narrow);
        return new KeyCell(narrow.MarkBound(DivergenceTable.Counts(count))) { Value = narrow };
    }

    /// <summary>An arm's totals.</summary>
    public ExposureRow TotalRow(DivergenceArm arm)
    {
        if (arm.Exposure is not { } exposure) return new ExposureRow(arm.Name, new KeyCell("-"));
        KeyCell diverged = Cell(rates, exposure.DivergedPerUpgrade);
        if (CommonNodeCount(rates) is null && !exposure.IsZeroByConstruction)
            diverged = diverged.FollowedBy(Invariant($" of {exposure.Nodes}"));
        if (exposure.IsZeroByConstruction || !exposure.HasRisk) return new ExposureRow(arm.Name, diverged);
        return new ExposureRow(arm.Name, diverged)
        {
            Starts = exposure.IsExposureTimesRisk ? Cell(rates, exposure.StartsPerUpgrade) : new KeyCell(EveryStart),
            Risk = exposure.Risk is { } risk ? Cell(rates, risk.Diverged, risk.Censored) : new KeyCell(""),
        };
    }

    /// <summary>An arm's kinds of exposed start, and then all other starts. Their diverged nodes add up to the total.
    /// </summary>
    public IEnumerable<ExposureRow> RowsByKind(DivergenceArm arm)
    {
        if (arm.Exposure is not { HasRisk: true, Kinds.Count: > 0 } exposure) yield break;
        FormattedValue total = Format(exposure.DivergedPerUpgrade).WithInterval(isShown: false);
        foreach ((CaseKind kind, KindRate risk, int nodes, int starts) in exposure.Kinds)
        {
            FormattedValue share = FormattedValue.Of(risk)!.WithInterval(isShown: false) with { IsNarrow = true };
            yield return new ExposureRow($"{kind.Traits().Noun}s", PerUpgrade(nodes))
            {
                Starts = exposure.IsExposureTimesRisk ? PerUpgrade(starts) : new KeyCell(""),
                Risk =
                    new KeyCell(share.MarkBound($"{risk.Diverged.Events} of {risk.Diverged.Total}")) { Value = share },
            };
        }

        yield return new ExposureRow("other starts", PerUpgrade(CountOtherNodes(arm)));

        KeyCell PerUpgrade(int count) => new(total with { Value = (double)count / arm.Runs });
    }

    /// <summary>The execution nodes that diverged without an exposed start, over all runs.</summary>
    public static int CountOtherNodes(DivergenceArm arm) =>
        arm.Find(Role.Execution)!.Nodes.Events - arm.Exposure!.Kinds.Sum(kind => kind.DivergedNodes);

    /// <summary>The table of all arms with their kinds of start.</summary>
    public SummaryTable BuildTable()
    {
        List<IReadOnlyList<RichText>> rows = [];
        foreach (DivergenceArm arm in rates.Arms)
        {
            string name = ArmLabels.NameWithFlowGoMark(arm);
            rows.Add(Cells(TotalRow(arm) with { Label = name }));
            foreach (ExposureRow kind in RowsByKind(arm)) rows.Add(Cells(kind with { Label = $"  {kind.Label}" }));
        }

        return new SummaryTable($"Exposure and risk{(DivergenceTable.HasRates(rates) ? " (95% CI)" : "")}",
            ["", DivergedHeading, StartsHeading, RiskHeading], rows, []);

        static RichText[] Cells(ExposureRow row) =>
            [row.Label, row.Diverged.Content, row.Starts.Content, row.Risk.Content];
    }

    /// <summary>A table of the calculated risk by how far a node is behind, with the simulated starts for comparison;
    /// none without exposed starts.</summary>
    public IEnumerable<SummaryTable> ByTimeBehind()
    {
        if (RiskCurve.Compute(rates) is not [_, ..] curves) yield break;
        IEnumerable<string> times = RiskCurveSummary.SecondsBehind.Select(time => Time(time).Text);
        string note = $"The formula is 1 − (1 − p)^chunks, with {Notation.ChunkRate.Text(curves[0].ChunksPerSecond)}"
            + (curves.Length > 1 ? " in the first row." : ".");
        yield return new SummaryTable("Risk of an exposed start by its time behind, from the formula",
            ["", .. times, "simulated starts that diverged", "by the formula"], [.. curves.Select(RowOf)], [note]);

        RichText[] RowOf(RiskCurve curve)
        {
            var summary = RiskCurveSummary.Of(curve);
            return
            [
                NameOf(curve, curves), .. summary.Risks.Select(RiskText.Percent),
                Invariant($"{(summary.Censored > 0 ? "≥" : "")}{summary.Diverged}/{summary.Starts}"),
                Invariant($"{summary.Expected:0.0}"),
            ];
        }
    }
}
