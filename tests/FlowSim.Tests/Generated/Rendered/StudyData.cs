using System.Text.Json;
using FlowSim.Tests.Exporting;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>The runs that one count is about.</summary>
/// <param name="Set">In a study of orderings, the mechanism.</param>
/// <param name="Condition">The condition or model variant.</param>
/// <param name="Stratum">The stratum of a rare cause; null for none.</param>
internal sealed record DataScope(string? Set, string Condition, string? Stratum = null);

/// <summary>The data on one scope.</summary>
/// <param name="Words">The words that together name the set: its series, and its level of each factor.</param>
/// <param name="Runs">Its rows of all-runs.csv.</param>
/// <param name="Findings">Its findings in result.json, by their code.</param>
/// <param name="Stalls">Its stalls in result.json.</param>
internal sealed record DataSample(
    DataScope Scope, string[] Words, CsvRow[] Runs, ILookup<string, JsonElement> Findings, JsonElement[] Stalls)
{
    public string Set => Scope.Set!;

    public string[] ConditionWords => Scope switch
    {
        { Stratum: "with-cause" } => ["with the"],
        { Stratum: "without-cause" } => ["without"],
        { Stratum: { } lost } => [$"lose {lost}"],
        { Condition: "calm" } => ["base case", "no bug", "without a bug", "as planned", "as assumed"],
        _ => [Scope.Condition],
    };

    /// <summary>The number of runs in which any of some columns is positive.</summary>
    public int RunsWith(params string[] columns) =>
        Runs.Count(run => columns.Any(column => run.FindNumber(column) > 0));
}

/// <summary>The data files of one scenario, read without the code that composes answers.</summary>
internal sealed class StudyData
{
    public StudyData(string folder)
    {
        using var json = JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "result.json")));
        Result = json.RootElement.Items("scenarios")[0].Clone();
        Estimates = (File.Exists(Path.Combine(folder, EstimatesCsv.File)) ? CsvRow.Read(folder, EstimatesCsv.File) : [])
            .ToLookup(row => row["metric"]);
        Samples =
        [
            .. CsvRow.Read(folder, AllRunsCsv.File)
                .Where(run => run.Find("phase") is not ("search" or "step" or "robustness"))
                .GroupBy(ScopeOf).Select(runs => SampleOf(runs.Key, [.. runs])),
        ];
    }

    public JsonElement Result { get; }

    /// <summary>The rows of estimates.csv, by their metric.</summary>
    public ILookup<string, CsvRow> Estimates { get; }

    public DataSample[] Samples { get; }

    public bool IsOfOrderings => Result.At("limitations") is not null;

    public MetricDefinition[] Metrics =>
        field ??= [.. MetricCatalogue.Nameable.Where(metric => Estimates.Contains(metric.Name))];

    /// <summary>Every paired comparison of two sets in result.json.</summary>
    public JsonElement[] Contrasts => field ??=
        [.. Result.Descendants().Where(json => json.At("reference") is not null && json.At("difference") is not null)];

    /// <summary>The samples that some words speak of. Words that name no set or no condition speak of all.</summary>
    /// <param name="phrases">The nearest first. A later one only chooses among the samples that are left.</param>
    public DataSample[] NamedBy(params string[] phrases)
    {
        DataSample[] named = Samples;
        foreach (string words in phrases)
        {
            named = Best(named, sample => sample.Words.Count(words.Names) + (words.Names(sample.Set) ? 1 : 0));
            named = Best(named, sample => sample.ConditionWords.Where(words.Names).Sum(word => word.Length));
        }

        return named;

        static DataSample[] Best(DataSample[] all, Func<DataSample, int> score) =>
            [.. all.GroupBy(score).MaxBy(same => same.Key)!];
    }

    /// <summary>The scope of a part of result.json that has a set, and perhaps a condition.</summary>
    public DataScope ScopeOf(JsonElement json) => new(
        IsOfOrderings ? json.Word("set")?.Split('+')[0] : json.Word("set"), json.Word("condition") ?? "calm",
        json.Word("lostNodes.min") ?? json.Word("stratum"));

    public IEnumerable<CsvRow> EstimatesOf(string metric, DataSample sample) =>
        Estimates[metric].Where(row => new DataScope(row["set"], row["condition"]) == sample.Scope);

    private static DataScope ScopeOf(CsvRow run)
    {
        IEnumerable<string?> names = new[] { run["condition"], run.Find("variant") }
            .Where(name => name is not (null or "calm" or "assumed")).DefaultIfEmpty("calm");
        return new DataScope(run.Find("mechanism") ?? run["set"], string.Join(',', names),
            run.Find("lost-nodes-min") ?? run.Find("stratum"));
    }

    /// <summary>result.json has one finding for the halts in all cells of a map. This is one cell's part of it.
    /// </summary>
    private static JsonElement[] HaltsOfCell(CsvRow[] runs, JsonElement[] stalls)
    {
        var evidence = new { runs = runs.Count(run => run.FindNumber("symptom-halt") > 0), ofRuns = runs.Length };
        var causes = stalls.Where(stall => stall.Is("isHalt")).DistinctBy(stall => stall.Number("seed"))
            .CountBy(stall => stall.Text("cause")!)
            .Select(same => new { cause = same.Key, runs = same.Value });
        return evidence.runs == 0 ? []
            : [JsonSerializer.SerializeToElement(new { code = "halt", message = "", evidence, causes })];
    }

    private DataSample SampleOf(DataScope scope, CsvRow[] runs)
    {
        string label = Result.Items("arms").Where(arm => Same(arm.Text("set"), scope.Set))
            .Select(arm => arm.Text("label")).FirstOrDefault(scope.Set)!;
        JsonElement[] stalls = [.. Result.Items("health")
            .Where(json => ScopeOf(json) with { Stratum = scope.Stratum } == scope)
            .SelectMany(json => json.Items("stalls"))
            .Where(stall => runs.Any(run => run.Has("seed", stall.Word("seed")!)))];
        var byScope = Result.Items("findings").ToLookup(json => ScopeOf(json.GetProperty("scope")));
        bool isPooled = byScope[scope with { Set = null }].Any(json => json.Text("code") is "halt");
        var findings = byScope[scope].Concat(isPooled ? HaltsOfCell(runs, stalls) : [])
            .ToLookup(json => json.Text("code")!);
        return new DataSample(scope, [.. label.Split('+').Select(part => part.Split('=')[^1])], runs, findings, stalls);
    }
}
