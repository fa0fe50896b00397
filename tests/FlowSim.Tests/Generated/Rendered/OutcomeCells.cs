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
    private readonly KeyTable table = ProblemCounts.OfSets(study.Parts.Problems!);

    public IEnumerable<string> Violations()
    {
        // Such a column stands for several samples, and each row may show another one.
        if (ProblemCounts.ShowsWorstConditions(table) || data.IsOfOrderings) return Absences();
        return [.. data.Samples.SelectMany(InSample, (sample, fault) => $"{fault} in {sample.Scope}"),
            .. InControl().Select(fault => $"{fault} in the control"), .. Absences()];
    }

    /// <summary>A control has the set's seeds, and only its health in the data files.</summary>
    private IEnumerable<string> InControl()
    {
        if (data.Result.At("control.health") is not { } health) return [];
        if (study.Parts.Problems is not { Columns: [_, var column] } both) return ["there is no column"];
        (KeyRow, string)[] cells = [.. both.Rows.Zip(column.Cells, (row, cell) => (row, cell.Text))];
        return [.. Stalls(data.Samples[0] with { Stalls = health.Items("stalls") }, cells),
            .. Losses(health.Items("transactions"), cells)];
    }

    private IEnumerable<string> InSample(DataSample sample)
    {
        KeyColumn? column = table.Columns
            .FirstOrDefault(
                keyColumn => data.NamedBy(keyColumn.Group, keyColumn.Heading, table.Caption).SequenceEqual([sample]));
        (KeyRow Row, string Text)[] cells =
            column is null ? [] : [.. table.Rows.Zip(column.Cells, (row, cell) => (row, cell.Text))];
        return [.. Stalls(sample, cells), .. Losses(FatesOf(sample), cells), .. Waits(sample, cells)];
    }

    private static string[] Stages => ["collection", "finalization", "execution", "sealing"];

    private static IEnumerable<string> Stalls(DataSample sample, (KeyRow Row, string Text)[] cells)
    {
        foreach (string stage in sample.Findings.Contains("fork") ? [] : Stages)
        {
            JsonElement[] stalls =
                [.. sample.Stalls.Where(stall => stall.Text("stage") == stage && stall.Number("seconds") > 10)];
            string[] shown = [.. cells
                .Where(entry => entry.Row.Label.Says($"^(Longest stall|Planned pause) of {stage}"))
                .Select(entry => entry.Text).Where(text => PrintedNumber.In(text) is not [])];
            double? longest = stalls.Max(stall => stall.Number("seconds"));
            if (longest is null ? shown is not [] : !shown.Any(text => PrintedNumber.In(text)[0].Is(longest)))
                yield return $"the longest stall of {stage} is {longest} s, not {string.Join(" or ", shown)}";
            if (stalls is []) continue;
            string? cause = stalls.MaxBy(stall => stall.Number("seconds")).Text("cause");
            int runs = stalls.Where(stall => stall.Is("isPlanned") || stall.Text("cause") == cause)
                .DistinctBy(stall => stall.Number("seed")).Count();
            if (shown is [var cell]
                && (runs < sample.Runs.Length ? !cell.Says($@"\({runs} of ") : cell.Says(" of ")))
                yield return $"{stage} stalled in {runs} runs, not {cell}";
        }
    }

    private static IEnumerable<string> Losses(JsonElement[] runs, (KeyRow Row, string Text)[] cells) =>
        from fate in (string[])["refused", "lost"]
        from cell in cells
        where cell.Row.Label.Says($"^{fate} transactions") && cell.Text is not "unknown"
        let most = runs.Max(fates => fates.Number(fate))
        where !PrintedNumber.In(cell.Text)[0].Is(most)
        select $"the worst run had {most} {fate}, not {cell.Text}";

    private static IEnumerable<string> Waits(DataSample sample, (KeyRow Row, string Text)[] cells) =>
        from cell in cells
        where cell.Row.Label.Says("^Median ") && cell.Text is not ("-" or "never" or ['≥', ..])
        let latency = Array.Find(Latencies, entry => cell.Row.Label.Says(entry.Label)).Metric
        where !PrintedNumber.In(cell.Text)[0].Is(MedianOf(sample, $"{latency}-p50"))
        select $"{cell.Row.Label} is not {cell.Text}";

    private static double? MedianOf(DataSample sample, string column)
    {
        double[] values = [.. sample.Runs.Select(run => run.FindNumber(column)).OfType<double>().Order()];
        if (2 * values.Length < sample.Runs.Length) return null;
        return (values[(values.Length - 1) / 2] + values[values.Length / 2]) / 2;
    }

    private static double? Failed(JsonElement fates) => fates.Number("refused") + fates.Number("lost");

    private JsonElement[] FatesOf(DataSample sample) => [.. data.Result.Items("health")
        .Where(json => data.ScopeOf(json) with { Stratum = sample.Scope.Stratum } == sample.Scope)
        .SelectMany(json => json.Items("transactions"))
        .Where(fates => sample.Runs.Any(run => run.Has("seed", fates.Word("seed")!)))];

    private IEnumerable<string> Absences()
    {
        (string Words, Func<DataSample, bool> Holds)[] claims =
        [
            ("nothing stalled", sample => !sample.Stalls.Any(stall => stall.Is("isHalt")
                || (stall.Number("seconds") > 10 && stall.Text("stage") is not "collection"))),
            ("no run halted", sample => !sample.Findings.Contains("halt")),
            ("no node diverged(?! with)", sample => !sample.Findings.Contains("divergence")),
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
