using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>The cell of each metric, set and condition. Results prints these, and the Answer reads them out.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class ResultCells(ScenarioResult result)
{
    private readonly Dictionary<string, double?> smallestGaps = [];

    /// <summary>The metrics under <c>decides</c> in the written order, without their periods.</summary>
    public string[] Deciding { get; } = [.. result.Decides.Concat(result.PrimaryMetrics).Select(PeriodMetrics.Plain)
        .Distinct()];

    /// <summary>The leads that Results marks and the Answer tells.</summary>
    private MetricLead[] Leads => field ??= [.. ReadoutLeads.Of(result, result.Decision)];

    private string[] Told => field ??=
    [
        Tally.DivergedRuns.Metric, .. Deciding.Select(metric => ExposureFigures.Shown(result, metric)),
        .. DrawbackSummary.Metrics(result),
    ];

    /// <summary>A value for a sentence.</summary>
    /// <param name="condition">Null for the base case.</param>
    public Prose Words(string metric, string set, string? condition = null) =>
        Of(metric, set, condition ?? result.Conditions[0])?.Words ?? "not measured";

    /// <summary>A value with its interval; null if no run measured it.</summary>
    public KeyCell? Of(string metric, string set, string condition, bool hasInterval = true)
    {
        MetricDefinition known = MetricCatalogue.Named(metric);
        if (known == ScheduleDrift.Drift) return new(KeyMetricText.Schedule(result, set, condition));
        if (known.IsOfWindow && result.Subject.IsOfUpgrade()) return OfUpgrade(known, set, condition);
        MetricEstimate? one = result.Find(metric, set, condition);
        if (ResultTables.IsCompared(result, metric)) one = ResultTables.AsCompared(one);
        if (one?.Estimate is not { } value) return null;
        bool isDeciding = Deciding is [] || Deciding.Contains(PeriodMetrics.Plain(metric));
        // A rare harm to a deciding metric shows in its mean.
        MetricEstimate told = isDeciding && hasInterval ? one : one with { SkewedMean = null };
        Digits amounts = new(metric, [value.Value], isDeciding ? SmallestGap(metric) : null);
        return new KeyCell(ResultTables.Cell(result, amounts, told, hasInterval)) { Figure = amounts.Of(value) };
    }

    /// <summary>The same with its change from the baseline, and a mark if it is significantly best.</summary>
    public KeyCell? Compared(string metric, string set, string condition, bool hasInterval = true)
    {
        KeyCell? cell = Of(metric, set, condition, hasInterval);
        if (cell is null || result.Decision is not { } decision || !IsCompared(metric, condition)) return cell;
        return cell with
        {
            Change = ChangeOf(cell.Figure, Of(metric, result.Sets[0], condition)?.Figure),
            IsBest = Leads.Any(IsOfCell) && decision.PlaceOf(set).IsEligible,
        };

        bool IsOfCell(MetricLead lead) => (lead.Condition, lead.Set) == (condition, set) && lead.IsBest
            && ExposureFigures.Shown(result, lead.Metric) == ExposureFigures.Shown(result, metric);
    }

    /// <summary>The mean risk that the formula gives a set's starts; null if it has none.</summary>
    public KeyCell? CalculatedRisk(RatePerCase rate, string set, string condition) =>
        PrintedRates.ArmOf(result, set, condition)?.CalculatedRisk(rate) is { Value: > 0 } risk
            ? new KeyCell(new Figure(risk.Value, Notation.Computed, risk.Bound) { IsNarrow = true })
            : null;

    /// <summary>For instance <c>≥15 of 16 (70-99.8%)</c>; null without cases.</summary>
    public static KeyCell? Of(DivergenceResult rates, Frequency count, bool isZeroByConstruction = false)
    {
        if (Figure.Of(count) is not { } rate) return null;
        Figure share = rate.WithInterval(DivergenceTable.HasRates(rates)) with { IsNarrow = true };
        Prose counts = $"{count.Events} of {count.Total}";
        Prose interval = share.Ends(UnitAt.Last, "-") is { } ends ? Say($" ({ends})") : "";
        return new KeyCell(isZeroByConstruction ? counts + "†" : share.Marked(counts) + interval)
        {
            Figure = share,
            Words = count is { Events: 0, Censored: > 0 } ? Say($"an unknown number of {count.Total}")
                : (count.Censored > 0 ? "at least " : "") + counts,
        };
    }

    /// <summary>A change in percent; null if the baseline is under a hundredth of it.</summary>
    public static string? Percent(double change, double? baseline) =>
        100 * baseline > Math.Abs(change) ? Signed(change / baseline!.Value, Notation.Share) : null;

    private KeyCell? OfUpgrade(MetricDefinition metric, string set, string condition)
    {
        if (PrintedRates.ArmOf(result, set, condition) is not { } arm) return Mean(metric, set, condition);
        if (Tally.Of(metric.Name) is { } tally)
        {
            if (tally.In(arm) is not { } count) return null;
            Tone tone = tally.Code is not null && count.Events > 0 ? Tone.Bad : Tone.Plain;
            return Of(result.Divergence!, count, tally.IsZeroByConstruction(arm))! with { Tone = tone };
        }

        bool isOfNodes = ExposureFigures.Shown(result, metric.Name) == ExposureMetrics.Diverged.Name;
        KeyCell? cell = isOfNodes && arm.Exposure is not null ? new ExposureTable(result).Total(arm).Diverged
            : Mean(metric, set, condition);
        bool isUnknown = cell?.Figure is { Value: 0, Bound: Bound.AtLeast };
        return isUnknown ? cell! with { Words = "unknown" } : cell;
    }

    private KeyCell? Mean(MetricDefinition metric, string set, string condition)
    {
        if (result.Find(metric.Name, set, condition)?.Estimate is not { } mean) return null;
        Figure figure = Figure.Of(metric.Name, mean).WithInterval(result.Seeds > 1);
        bool isRate = mean.Statistic is Statistic.Share || ExposureMetrics.IsCount(metric.Name);
        return isRate && mean.High == 0 ? new KeyCell(DivergenceRows.Zero) { Figure = figure } : new KeyCell(figure);
    }

    /// <summary>Whether a metric decides or is a cost. The change of a latency that pools its periods could contradict
    /// the verdict.</summary>
    private bool IsCompared(string metric, string condition)
    {
        if (result.RankingMetrics.Contains(metric)) return true;
        if (PeriodMetrics.Find(metric)?.Period is Period.Before or Period.Recovery) return false;
        return Told.Contains(PeriodMetrics.Plain(metric)) && PeriodText.OverWholeRun(result, metric, condition) is "";
    }

    /// <summary>In percent of the baseline. A share changes by points, and a baseline near 0 in its own unit.</summary>
    private static string ChangeOf(Figure? value, Figure? baseline)
    {
        if (value is not { Bound: Bound.None } || baseline is not { Bound: Bound.None }) return "";
        if (value.Amount.Equals(baseline.Amount)) return "";
        double change = value.Value - baseline.Value;
        if (value.Notation.Unit is "%") return Signed(change, Notation.Points);
        return Percent(change, baseline.Value) ?? Signed(change, value.Notation);
    }

    private static string Signed(double size, Notation notation) =>
        notation.Number(size, isSigned: true) is ['+' or '-', ..] number ? number + notation.Unit : "";

    /// <summary>What the digits must resolve, so that sets with a verdict do not print alike.</summary>
    private double? SmallestGap(string metric)
    {
        string plain = PeriodMetrics.Plain(metric);
        if (smallestGaps.TryGetValue(plain, out double? known)) return known;
        // Digits gives a difference two digits, of which one suffices here.
        return smallestGaps[plain] = 10 * ResultTables.SmallestGap(
            result.Estimates.Where(one => PeriodMetrics.Plain(one.Metric) == plain));
    }
}
