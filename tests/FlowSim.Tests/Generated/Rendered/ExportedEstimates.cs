using System.Text.RegularExpressions;
using FlowSim.Tests.Exporting;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Every number in Results is in estimates.csv, under its set and the name that the manual gives.</summary>
internal sealed class ExportedEstimates(RenderedStudy study)
{
    private readonly StudyData data = study.Data;
    private readonly CellData cells = new(study.Data);

    public IEnumerable<string> Violations() =>
    [
        .. study.Figures.Where(cell => !IsExported(cell)).Select(cell => $"not in estimates.csv: {cell}"),
        .. data.Estimates.SelectMany(rows => rows).CountBy(row => (row["set"], row["condition"], row["metric"]))
            .Where(same => same.Value > 1).Select(same => $"twice in estimates.csv: {same.Key}"),
    ];

    public bool IsExported(ShownCell cell)
    {
        string name = $"^({NameOf(cell)})$";
        double?[] numbers = [.. data.Estimates.Where(rows => rows.Key.Says(name)).SelectMany(rows => rows)
            .Where(row => IsOfSet(row, cell)).SelectMany(row => NumbersOf(row, cell))];
        string text = Pattern(@"\d+% CI| \(n=\d+\)|(?<=\)) of \d+$").Replace(cell.Text, "");
        return text.Split(';').SelectMany(PrintedNumber.In).All(printed => numbers.Any(printed.Is));
    }

    private bool IsOfSet(CsvRow row, ShownCell cell)
    {
        if (row["metric"].Says("^criterion:")) return row.Has("set", cell.Heading);
        if (data.Result.At("sensitivity") is not null) return true;
        if (data.Result.At("robustness") is not null) return row.Has("set", cell.Row);
        return cells.SamplesOf(cell)
            .Any(sample => row.Has("set", sample.Set) && row.Has("condition", sample.Scope.Condition));
    }

    private static IEnumerable<double?> NumbersOf(CsvRow row, ShownCell cell)
    {
        double scale = cell.Text.Says("early") ? -1 : 1;
        if (row["metric"].Says("^risk:.*cause$") && !cell.Row.Says("^per upgrade:"))
            scale = PrintedNumber.In(cell.Caption.Split('(')[0])[^1].Value;
        IEnumerable<double?> numbers = Datum.Of(row).Numbers;
        if (row["metric"].Says("^risk:")) numbers = numbers.Concat(Datum.Of(row).Outwards().Numbers);
        return [.. numbers.Select(number => scale * number), row.FindNumber("events"), row.FindNumber("total")];
    }

    /// <summary>A pattern for the names of the rows that have a cell's numbers.</summary>
    private string NameOf(ShownCell cell)
    {
        string heading = cell.Heading;
        if (data.Result.At("map") is not null) return ".*:within-limits";
        if (cell.Caption.Says("^total risk"))
            return $"risk:{(heading is "halted" ? "halt" : Hyphenated(heading))}:total";
        if (data.Result.At("rareCause") is not null)
            return cell.Row.Says("without") ? "risk:.*:without-cause" : "risk:.*:with-cause";
        if (heading.Says("^as written")) return "halt-risk:as-written";
        if (data.IsOfOrderings) return cell.Row.Says("paused") ? ".*:as-planned" : $"orderings:{FirstWord(cell.Row)}";
        if (cell.Caption.Says("criterion")) return $"criterion:{Regex.Escape(cell.Row)}";
        if (cell.Caption.Says("^estimated halt risk")) return heading.Says("%") ? $".*:at-{heading}" : "critical-.*";
        if (cell.Caption.Says("^runs with each outcome")) return "rule-rollout:.*";
        if (cell.Caption.Says("^longest stall")) return heading.Says("late|weight") ? "late-.*:m.." : "finalization.*";

        string metric = cell.InPeriod(cells.MetricOf(cell) ?? data.Result.Texts("keyMetrics").FirstOrDefault(""));
        if (data.Result.At("sensitivity") is not null)
            return $"{metric}(:vs-baseline)?:{Hyphenated(cell.Row)}{(heading.Says("shift") ? ":shift" : "")}";
        if (heading is "cases lost") return "cases-lost";
        if (heading is "worst case") return $"{metric}:worst-case(:halted)?";
        return heading.Says("^absolute") ? $"{metric}:absolute" : $"{metric}(:mean|:runs-with-any|:pooled)?";
    }

    private static string FirstWord(string text) => text.Split(' ')[0];

    private static string Hyphenated(string text) => Regex.Escape(text.Replace(' ', '-'));
}
