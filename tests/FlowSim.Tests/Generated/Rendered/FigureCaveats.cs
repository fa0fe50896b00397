using System.Text.Json;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Every figure of a table is the measured one, and has its bound, its period and its "not in flow-go".
/// </summary>
internal sealed class FigureCaveats(RenderedStudy study)
{
    private static readonly (string Qualifier, string Mark)[] Bounds =
        [("lower-bound", "≥|at least"), ("upper-bound", "≤|at most")];

    private readonly StudyData data = study.Data;
    private readonly CellData cells = new(study.Data);

    /// <summary>The cells of the details that have an estimate of a metric, or its difference between sets.</summary>
    private IEnumerable<ShownCell> DetailFigures =>
        from cell in study.DetailCells
        where cell.Text.Says(@"^[≥≤ +-]*\d") && !cell.Row.Says("absolute|^Estimated|^Runs with a")
            && !cell.Heading.Says("margin|cases lost|worst case|absolute|shift|difference")
            && !CellData.IsKindOfStart(cell)
        // This row counts one role, and the metric of that name counts all.
        where !cell.Row.Says("nodes: stuck nodes")
        where cells.MetricOf(cell) is { } metric && (data.Estimates.Contains(metric) || cell.Heading.Says(" minus "))
        select cell;

    public IEnumerable<string> Violations() =>
    [
        .. study.Figures.SelectMany(cell => Value(cell, cells.OfResults(cell)).Concat(Caveats(cell))),
        .. DetailFigures.SelectMany(cell => Value(cell, cells.OfMetric(cell, cells.MetricOf(cell)!))),
        .. study.DetailBlocks.SelectMany(ShownCell.In).Where(cell => cell.Text.Any(char.IsDigit))
            .SelectMany(cell => Value(cell, cells.OfResults(cell))),
        .. new StallFigures(study).Violations(),
        .. new ExportedEstimates(study).Violations(),
    ];

    /// <summary>Whether the numbers and the bound of a text are those of some datum.</summary>
    public static IEnumerable<string> Value(ShownCell cell, IEnumerable<Datum> measured)
    {
        // Other statistics may follow the estimate.
        string text = Pattern(@"[;,] (?![\d+-]+\S*\])| \(n=| \([≥≤ ]*[+-][^ ]*\)").Split(cell.Text)[0];
        if (measured.FirstOrDefault(candidate => candidate.IsIn(text)) is not { } datum)
            return [$"not in the data: {cell}"];
        return
            from bound in Bounds
            where datum.Qualifiers is { } all && all.Names(bound.Qualifier) != text.Says(bound.Mark)
            select $"the data differ in its {bound.Qualifier}: {cell}";
    }

    private IEnumerable<string> Caveats(ShownCell cell)
    {
        string labels = $"{cell.Caption}; {cell.Row}; {cell.Heading}; {cell.Text}";
        string qualifiers = string.Join(' ', cells.OfResults(cell).Select(datum => datum.Qualifiers));
        if (qualifiers.Names("until-halt") && !labels.Says("until halt")) yield return $"no 'until halt': {cell}";
        if (qualifiers.Names("compression-bias")
            && !study.Parts.Problems!.Sentences.Any(sentence => sentence.Says("compress")))
            yield return $"no word on the compression: {cell}";
        DataSample sample = cells.SamplesOf(cell)[0];

        // The Answer is enough if flow-go has none of the sets.
        JsonElement[] arms = data.Result.Items("arms");
        bool isOfAll = arms is [] ? data.Result.Items("sets") is [_] : !arms.Any(arm => arm.Is("isInFlowGo"));
        bool isMarked = study.Parts.Answer.Where(_ => isOfAll).Append(labels).Any(text => text.Says("not in flow-go"))
            || labels.Contains('°');
        bool isProposal = qualifiers.Names("not-in-flow-go")
            || arms.Any(arm => Same(arm.Text("set"), sample.Set) && !arm.Is("isInFlowGo"));
        if (isProposal && !isMarked) yield return $"no 'not in flow-go': {cell}";
        string? assumed = study.Parts.Assumptions.FirstOrDefault(row => row.Label is "period")?.Text;
        string? metric = cells.MetricOf(cell) is { } plain ? cell.InPeriod(plain) : null;
        if (PeriodOf(metric, sample) is { } seconds && !HasPeriod($"{labels}; {assumed}", seconds))
            yield return $"no period: {cell}";
    }

    private static bool HasPeriod(string labels, double seconds) =>
        Pattern($@"(of|over|observed for) [\d.]+( to [\d.]+)?{PrintedNumber.Time}").Matches(labels)
            .Select(period => PrintedNumber.In(period.Value))
            .Any(ends => ends[0].Least <= seconds && seconds <= ends[^1].Most);

    /// <summary>The seconds that a value covers; null if it does not depend on them.</summary>
    private double? PeriodOf(string? metric, DataSample sample)
    {
        if (metric is null || metric.Says(":")) return null;
        if (metric.Says("^(wait-to|tx)-"))
        {
            return data.Result.Items("faultPeriods").Where(json => Same(json.Text("condition"), sample.Scope.Condition))
                .Max(json => json.Number("runSeconds"));
        }

        JsonElement[] arms = data.Result.Items("divergenceRates.arms");
        bool grows = arms.Any(arm => data.ScopeOf(arm) == sample.Scope && arm.Is("exposure.growsWithWindow"));
        if (!grows || !metric.Says("^diverged-(per-upgrade|.*-share)")) return null;
        return data.Result.Number("divergenceRates.untilSeconds") - data.Result.Number("divergenceRates.fromSeconds");
    }
}
