using System.Text.Json;
using FlowSim.Tests.Exporting;

namespace FlowSim.Tests.Generated;

/// <summary>The stalls, losses and waits of "What happened" are those of the data files, and the Answer calls only
/// absent what they show to be.</summary>
internal sealed class OutcomeCells(RenderedStudy study)
{
    private static readonly (string Label, string Metric)[] Latencies =
    [
        ("time to seal", "tx-seal"), ("sealing latency", "wait-to-seal"), ("finality latency", "wait-to-finality"),
    ];

    private readonly StudyData data = study.Data;
    private readonly KeyTable table = ProblemCounts.Upright(study.Parts.Problems!);

    public IEnumerable<string> Violations()
    {
        // Such a column stands for several samples, and each row may show another one.
        if (ProblemCounts.ShowsWorstConditions(table) || data.IsOfOrderings) return Absences();
        return [.. data.Samples.SelectMany(InSample, (sample, fault) => $"{fault} in {sample.Scope}"), .. Absences()];
    }

    private IEnumerable<string> InSample(DataSample sample)
    {
        KeyColumn? column = table.Columns
            .FirstOrDefault(one => data.NamedBy(one.Group, one.Heading, table.Caption).SequenceEqual([sample]));
        (KeyRow Row, string Text)[] cells =
            column is null ? [] : [.. table.Rows.Zip(column.Cells, (row, cell) => (row, cell.Text))];
        return [.. Stalls(sample, cells), .. Losses(sample, cells), .. Waits(sample, cells)];
    }

    private static IEnumerable<string> Stalls(DataSample sample, (KeyRow Row, string Text)[] cells)
    {
        PrintedNumber[] shown = [.. cells.Where(one => one.Row.Label.Says("^Longest"))
            .SelectMany(one => PrintedNumber.In(one.Text))];

        // An upgrade's course also has short stalls without a cause, which result.json leaves out.
        bool listsAll = sample.Runs.All(run => run.FindNumber("restarts") is null);
        foreach (PrintedNumber length in shown.Where(one => listsAll || one.Least > 60))
        {
            if (!sample.Stalls.Any(stall => length.Is(stall.Number("seconds")) && !stall.Is("isHalt")))
                yield return $"no stall of {length.Value} s";
        }

        double[] halted =
            [.. sample.Stalls.Where(stall => stall.Is("isHalt")).Select(stall => stall.Number("seed")!.Value)];
        double longest = sample.Stalls.Where(stall => !halted.Contains(stall.Number("seed")!.Value))
            .Where(stall => stall.Text("stage") is not "collection" || stall.Is("isSymptom"))
            .Select(stall => stall.Number("seconds")!.Value).DefaultIfEmpty().Max();

        // A stall is told by the stage that caused it, which may have stalled for up to a minute less.
        if (sample.Findings.Contains("fork")) yield break;
        if (longest > 10 && !shown.Any(length => length.Most > longest - 60)) yield return $"no cell for {longest} s";
    }

    private IEnumerable<string> Losses(DataSample sample, (KeyRow Row, string Text)[] cells) =>
        from cell in cells
        where cell.Row.Label.Says("^transactions in the worst run") && cell.Text is not "unknown"
        let most = FatesOf(sample).Max(Failed)
        where !(cell.Text is "none" ? most == 0 : PrintedNumber.In(cell.Text)[0].Is(most))
        select $"the worst run lost {most}, not {cell.Text}";

    private static IEnumerable<string> Waits(DataSample sample, (KeyRow Row, string Text)[] cells)
    {
        string? latency = null;
        foreach ((KeyRow row, string text) in cells)
        {
            if (!row.IsPart) latency = LatencyOf(row.Label);
            if (latency is null || text is "-" or "never" or ['≥', ..]) continue;
            double?[] medians = row.IsPart ? [MedianOf(sample, $"{latency}:{row.Label.Split(' ')[0]}")]
                : [.. ((string[])["", ":before", ":during", ":recovery", ":after"])
                    .Select(one => MedianOf(sample, latency + one))];
            PrintedNumber value = PrintedNumber.In(text)[0];
            if (!medians.Any(value.Is)) yield return $"{row.Label} is not {text}";
            if (!row.IsPart && medians[2..].Any(median => median > value.Most))
                yield return $"{row.Label} is worse than {text}";
        }
    }

    private static string? LatencyOf(string label) => label.Says("^(Median|p99) ")
        ? Array.Find(Latencies, one => label.Says(one.Label)).Metric + (label.Says("^p99") ? "-p99" : "-p50")
        : null;

    private static double? MedianOf(DataSample sample, string column)
    {
        double[] values = [.. sample.Runs.Select(run => run.FindNumber(column)).OfType<double>().Order()];
        if (2 * values.Length < sample.Runs.Length) return null;
        return (values[(values.Length - 1) / 2] + values[values.Length / 2]) / 2;
    }

    private static double? Failed(JsonElement fates) => fates.Number("refused") + fates.Number("lost");

    private JsonElement[] FatesOf(DataSample sample) => [.. data.Result.Items("health")
        .Where(one => data.ScopeOf(one) with { Stratum = sample.Scope.Stratum } == sample.Scope)
        .SelectMany(one => one.Items("transactions"))
        .Where(fates => sample.Runs.Any(run => run.Has("seed", fates.Word("seed")!)))];

    private IEnumerable<string> Absences()
    {
        (string Words, Func<DataSample, bool> Holds)[] claims =
        [
            ("nothing stalled", sample => !sample.Stalls.Any(stall => stall.Is("isHalt")
                || (stall.Number("seconds") > 10 && stall.Text("stage") is not "collection"))),
            ("no run halted", sample => !sample.Findings.Contains("halt")),
            ("no node diverged(?! with)", sample => !sample.Findings.Contains("divergence")),
            ("no node was left behind", sample => sample.RunsWith("symptom-stuck-nodes", "symptom-nodes-behind") == 0),
            ("no transaction was lost", sample =>
                FatesOf(sample).Count(fates => Failed(fates) == 0) == sample.Runs.Length
                && !sample.Runs.Any(IsCompressed)),
        ];
        return from sentence in study.Sentences
               from claim in claims
               where sentence.Says(claim.Words) && !sentence.Says(@"\d others|without a bug|in the base case\.")
               from sample in data.NamedBy(sentence)
               where !claim.Holds(sample)
               select $"not absent in {sample.Scope}: {sentence}";

        static bool IsCompressed(CsvRow run) => run.FindNumber("time-compression") > 1;
    }
}
