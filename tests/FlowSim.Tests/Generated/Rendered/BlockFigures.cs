using System.Text.Json;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>The changes, verdicts, headings and notes of all blocks are those of the data files.</summary>
internal sealed class BlockFigures(RenderedStudy study)
{
    /// <summary>The labels of notes, and what follows the metric's name in their rows of estimates.csv.</summary>
    private static readonly Dictionary<string, string> NotedParts = new()
    {
        ["Calculated risk"] = ":calculated",
        ["Rare runs skew the mean"] = ":mean",
        ["Runs with any"] = ":runs-with-any",
        ["Runs that measured this"] = "",
    };

    private readonly StudyData data = study.Data;
    private readonly CellData cells = new(study.Data);

    public IEnumerable<string> Violations() =>
    [
        .. study.BlockCells.SelectMany(Comparison),
        .. study.Blocks.Concat(study.DetailBlocks)
            .SelectMany(block => Headings(block).Concat(Notes(block)).Concat(KindsOfStart(block))),
        .. study.Blocks.Concat(study.DetailBlocks).SelectMany(Margin),
    ];

    private IEnumerable<string> Comparison(ShownCell cell)
    {
        // A limit's verdict compares no sets.
        if (cell.InBlock is { Change: "", Verdict: "" or BlockRows.LimitMet or BlockRows.LimitBroken }) yield break;
        if (cell.InBlock is { Change: "", Verdict: BlockRows.LimitOpen }) yield break;
        (JsonElement contrast, double scale) = ContrastOf(cell);
        if (cell.InBlock!.Change is not "" && !HasChange(cell, contrast, scale))
            yield return $"not the paired change: {cell}";
        if (!Verdicts(contrast).Contains(cell.InBlock.Verdict)) yield return $"not its verdict: {cell}";
    }

    /// <summary>The title has the margin of each change, in the same unit.</summary>
    private IEnumerable<string> Margin(ResultBlock block)
    {
        foreach (ShownCell cell in ShownCell.In(block).Where(shownCell => shownCell.InBlock!.Change is not ""))
        {
            (JsonElement contrast, double scale) = ContrastOf(cell);
            if (contrast.Number("margin") is not { } margin) continue;
            bool isInPercent = cell.InBlock!.Change.Says("%");
            double size = isInPercent ? margin / BaselineOf(cell, contrast) ?? double.NaN : margin * scale;
            PrintedNumber[] printed = PrintedNumber.In(block.Margin);
            bool isTold = printed is [_, _] || (printed is [var only] && only.Is(size));
            if (!isTold || block.Margin.Says("%") != isInPercent) yield return $"not the margin: {block.Caption}";
        }
    }

    /// <summary>Diverged nodes may be tested as a share, which the scale turns into their number.</summary>
    private (JsonElement Contrast, double Scale) ContrastOf(ShownCell cell)
    {
        (string metric, DataSample sample) = (MetricOf(cell), cells.SamplesOf(cell)[0]);
        if (Find(metric, sample) is { } json) return (json, 1);
        if (metric is not "diverged-per-upgrade") return default;
        return (Find("diverged-execution-share", sample) ?? default, PrintedNumber.In(cell.Heading)[0].Value);
    }

    private JsonElement? Find(string metric, DataSample sample)
    {
        IEnumerable<JsonElement?> beside = data.Result.Items("estimates").Where(IsOwn)
            .Select(json => json.At("versusBaseline") ?? json.At("versusBaseCase"));
        IEnumerable<JsonElement?> others = data.Contrasts.Where(IsOwn)
            .Where(contrast => Same(contrast.Text("reference"), data.Result.Texts("sets").First()))
            .Cast<JsonElement?>();
        return beside.Concat(others).FirstOrDefault(json => json is not null);

        bool IsOwn(JsonElement json) => Same(json.Word("metric"), metric) && data.ScopeOf(json) == sample.Scope;
    }

    private bool HasChange(ShownCell cell, JsonElement contrast, double scale)
    {
        BlockRow row = cell.InBlock!;
        Datum change = row.Change.Says("%")
            ? Datum.Of(contrast.At("relativeDifference") ?? contrast, 1)
            : Datum.Of(contrast.At("difference") ?? contrast, scale);
        string text = $"{row.Change} ({row.ChangeInterval})";
        return !FigureCaveats.Value(cell with { Text = text }, [change]).Any();
    }

    private double? BaselineOf(ShownCell cell, JsonElement contrast)
    {
        string metric = MetricOf(cell) + (cell.Heading.Says("^absolute") ? ":absolute" : "");
        DataScope baseline = data.ScopeOf(contrast) with { Set = contrast.Word("reference") };
        return data.Samples.Where(sample => sample.Scope == baseline)
            .SelectMany(sample => data.EstimatesOf(metric, sample)).FirstOrDefault()?.FindNumber("value");
    }

    /// <summary>The words that are true of a comparison.</summary>
    private static string[] Verdicts(JsonElement contrast)
    {
        string side = contrast.Number("meanDifference") > 0 ? "higher" : "lower";
        return contrast.Word("verdict") switch
        {
            null => [ContrastText.NotTested],
            "better" or "worse" => [contrast.Text("verdict")!, side],
            "differs" => [contrast.Number("difference.value") * contrast.Number("meanDifference") < 0 ? "mixed" : side],
            "incomplete" => ["censored"],
            "undecided" => [.. OpenVerdicts(contrast)],
            var word => [word],
        };
    }

    private static IEnumerable<string> OpenVerdicts(JsonElement contrast)
    {
        (double? low, double? high) = (contrast.Number("difference.low"), contrast.Number("difference.high"));
        double margin = contrast.Number("margin") ?? 0;
        bool isBeyond = contrast.Word("difference.censoring") is "none" && (low > margin || high < -margin);
        if (!isBeyond || low * contrast.Number("meanDifference") < 0)
            yield return contrast.Word("direction") ?? "inconclusive";
        if (contrast.Number("higher") + contrast.Number("lower") == 0) yield return "identical";
        if (low >= -margin && high <= margin) yield return "small";
        if (!isBeyond) yield break;
        yield return low > 0 ? "likely higher" : "likely lower";
        yield return contrast.Is("isHigherBetter") == low > 0 ? "likely better" : "likely worse";
    }

    /// <remarks>A single run has no statistic or level of its own, although its paired change can have an interval.
    /// </remarks>
    private IEnumerable<string> Headings(ResultBlock block) =>
        from cell in ShownCell.In(block)
        let change = data.Result.Number("seeds") > 1 ? cell.InBlock!.ChangeInterval : ""
        where (cell.InBlock!.Interval + change).Any(char.IsDigit)
        from row in data.EstimatesOf(MetricOf(cell), cells.SamplesOf(cell)[0])
        where !PrintedNumber.In(block.Level).Any(level => level.Is(row.FindNumber("level")))
            || !row.Has("statistic", StatisticOf(block))
        select $"wrong statistic or level: {cell}";

    private static string StatisticOf(ResultBlock block)
    {
        if (block.Title.Says(", on average$")) return "mean";
        return block.Statistic is "count" or "value" ? "share" : block.Statistic;
    }

    private IEnumerable<string> KindsOfStart(ResultBlock block) =>
        from note in block.Notes
        where note.Says("^By kind of start")
        from told in Pattern(@"[:,] (?<kind>[a-z ]+) (?<value>[≥\d][^,]*)").Matches(note)
        let cell = ShownCell.Of(block.Title, new BlockRow(told.Groups["kind"].Value, told.Groups["value"].Value))
        from fault in FigureCaveats.Value(cell, cells.OfResults(cell))
        select fault;

    /// <summary>A fact that names no row is about all of them.</summary>
    private IEnumerable<string> Notes(ResultBlock block) =>
        from note in block.Notes.Select(text => text.Split(": ", 2))
        where NotedParts.ContainsKey(note[0])
        from fact in note[1].Split("; ")
        let words = Pattern(@" with | \((?=[a-z])").Split(fact, 2)
        from label in words is [_, var name] ? [name] : block.Rows.Select(row => row.Label)
        let cell = ShownCell.Of(block.Title, new BlockRow(label, words[0].Replace("95% CI ", "")))
        from fault in FigureCaveats.Value(cell, Noted(cell, NotedParts[note[0]]))
        select $"{note[0]}: {fault}";

    private IEnumerable<Datum> Noted(ShownCell cell, string part) =>
        data.EstimatesOf(MetricOf(cell) + part, cells.SamplesOf(cell)[0])
            .SelectMany(row => part is "" ? [new Datum(row.FindNumber("runs"))] : Datum.FormsOf(row));

    private string MetricOf(ShownCell cell) => cell.InPeriod(cells.MetricOf(cell) ?? "");
}
