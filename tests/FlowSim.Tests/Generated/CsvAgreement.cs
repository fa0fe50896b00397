using System.Text.Json;
using Cell = (string Column, object? Value);

namespace FlowSim.Tests.Generated;

/// <summary>Compares the CSV files of a scenario with its result.json, and with each other.</summary>
internal sealed class CsvAgreement(JsonElement result, IReadOnlyDictionary<string, CsvTable> files)
{
    private static readonly (string Measure, string Field)[] RatesOfRuns =
    [
        ("runs-diverged", "runsWithDivergence"), ("runs-with-wrong-seal", "runsWithIncorrectSeal"),
        ("runs-halted", "runsHalted"), ("runs-in-fallback", "runsInFallback"),
    ];

    /// <exception cref="KeyNotFoundException">A file or column that the result calls for is missing.</exception>
    public IEnumerable<string> Violations() =>
    [
        .. result.Items("estimates").SelectMany(Estimate), .. Values(),
        .. result.Items("divergenceRates.arms").SelectMany(Arm), .. result.Items("map.cells").SelectMany(MapCell),
        .. result.Items("rareCause.risks").Concat(result.Items("rareCause.totals")).SelectMany(Risk),
        .. result.Items("limitations.mechanisms").SelectMany(Mechanism),
    ];

    private static Cell[] Interval(JsonElement json, string path, string value, string low, string high) =>
        [(value, json.At($"{path}.value")), (low, json.At($"{path}.low")), (high, json.At($"{path}.high"))];

    private static Cell[] Rate(JsonElement json, string path) =>
    [
        ("events", json.At($"{path}.events")), ("total", json.At($"{path}.total")),
        .. Interval(json, $"{path}.share", "rate", "low95", "high95"),
    ];

    private IEnumerable<string> Estimate(JsonElement json)
    {
        Cell[] key = [("metric", json.At("metric")), ("set", json.At("set")), ("condition", json.At("condition"))];
        IEnumerable<string> found = Recomputed(json);
        if (result.Items("arms").Length > 0)
        {
            found = found.Concat(files["arms.csv"].Differences(key,
            [
                .. Interval(json, "estimate", "value", "low", "high"), ("runs", json.Number("estimate.runs") ?? 0),
                .. Interval(json, "versusBaseline.difference", "difference", "difference-low", "difference-high"),
                ("verdict", json.At("versusBaseline.verdict")), ("unit", json.At("unit")),
            ]));
        }

        if (result.Items("conditions").Length > 1 && json.At("estimate") is not null
            && result.Texts("primaryMetrics").Contains(json.Text("metric")))
        {
            found = found.Concat(files["conditions.csv"].Differences(key, ("typical", json.At("estimate.value")),
                ("n", json.At("estimate.runs")), ("cost", json.At("versusBaseCase.value"))));
        }

        return found;
    }

    /// <summary>An estimate of the base case follows from runs.csv, if no run's value is censored.</summary>
    private IEnumerable<string> Recomputed(JsonElement json)
    {
        if (json.Text("condition") is not "calm" || json.Number("estimate.value") is not { } value) yield break;
        string metric = json.Text("metric")!;
        double?[] cells = [.. files["runs.csv"].Where(("set", json.At("set")))
            .Select(run => run.GetValueOrDefault(metric, "")).Where(cell => cell.Length > 0).Select(CsvTable.Number)];
        // The metrics of a study's window have no column.
        if (cells.Length == 0 || cells.Contains(null)) yield break;
        double[] runs = [.. cells.OfType<double>().Order()];
        double expected = json.At("estimate.statistic")?.GetString() is "median"
            ? (runs[(runs.Length - 1) / 2] + runs[runs.Length / 2]) / 2
            : runs.Average();
        if (!CsvTable.IsClose(value, expected) || runs.Length != json.Number("estimate.runs"))
            yield return FormattableString.Invariant($"runs.csv gives {expected} from {runs.Length} runs for {json}");
    }

    /// <summary>The file of all values has those of runs.csv.</summary>
    private IEnumerable<string> Values() =>
        from row in files.GetValueOrDefault("s.csv")?.Rows ?? []
        where files["runs.csv"].Rows[0].ContainsKey(row["metric"])
        from difference in files["runs.csv"].Differences(
            [("set", row["set"]), ("seed", row["seed"])], (row["metric"], row["value"]))
        select $"{difference} as in s.csv";

    private IEnumerable<string> Arm(JsonElement arm)
    {
        CsvTable rates = files["divergence-rates.csv"], groups = files["divergence-groups.csv"];
        Cell label = ("label", arm.At("name"));
        List<string> found =
            [.. RatesOfRuns.SelectMany(ratesOfRun => rates.Differences([label, ("measure", ratesOfRun.Measure)],
            [
                .. Rate(arm, ratesOfRun.Field), ("window-from", result.At("divergenceRates.fromSeconds")),
                ("window-until", result.At("divergenceRates.untilSeconds")),
            ]))];
        foreach (JsonElement role in arm.All("roles"))
        {
            Cell[] key = [label, ("role", role.At("role"))];
            found.AddRange(rates.Differences([.. key, ("measure", "nodes")],
            [
                .. Rate(role, "diverged"), ("stuck", role.At("stuck.events")),
                ("by-construction", role.At("byConstruction")),
            ]));
            found.AddRange(rates.Differences([.. key, ("measure", "nodes-exposed")], Rate(role, "exposed")));
            foreach (JsonElement kind in role.All("cases"))
            {
                found.AddRange(rates.Differences([.. key, ("kind", kind.At("kind"))], Cases(kind)));
                found.AddRange(kind.All("groups").SelectMany(group => groups.Differences(
                [
                    .. key, ("kind", kind.At("kind")), ("image-group", Age(group.At("isImageNew"), "new", "old")),
                    ("state-group", Age(group.At("isStateOld"), "old", "new")),
                ], Cases(group))));
            }
        }

        return [.. found, .. Recounted(rates, label), .. Recounted(groups, label, "image-group", "state-group")];

        static Cell[] Cases(JsonElement json) =>
            [.. Rate(json, "diverged"), ("stuck", json.At("stuck")), ("by-construction", json.At("byConstruction"))];

        static string? Age(JsonElement? flag, string yes, string no) =>
            flag is { } known ? known.GetBoolean() ? yes : no : null;
    }

    /// <summary>Divergence rates follow from divergence-cases.csv.</summary>
    private IEnumerable<string> Recounted(CsvTable rates, Cell label, params string[] group)
    {
        foreach (Dictionary<string, string> rate in rates.Where(label))
        {
            Cell[] key = [.. ((string[])["scenario", "set", "role", "kind"]).Where(column => rate[column].Length > 0)
                .Concat(group).Select(column => (column, rate[column]))];
            CsvTable cases = files["divergence-cases.csv"];
            Cell[] counts = rate["measure"] switch
            {
                "cases" =>
                [
                    ("events", cases.Where([.. key, ("counted", 1), ("diverged", 1)]).Length),
                    ("total", cases.Where([.. key, ("counted", 1)]).Length),
                ],
                "nodes" => [("events", cases.Where([.. key, ("diverged", 1)])
                    .DistinctBy(lookup => (lookup["seed"], lookup["node"])).Count())],
                "runs-diverged" => [("events", cases.Where([.. key, ("diverged", 1)])
                    .DistinctBy(lookup => lookup["seed"]).Count())],
                _ => [],
            };
            foreach (string difference in rates.Differences([.. key, ("measure", rate["measure"])], counts))
                yield return $"{difference} as in divergence-cases.csv";
        }
    }

    private IEnumerable<string> MapCell(JsonElement cell) =>
        files["map.csv"].Differences([("x", cell.At("x")), ("y", cell.At("y"))],
        [
            ("met", cell.At("met.events")), ("runs", cell.At("met.total")), ("left-out", cell.At("leftOut")),
            ("not-measured", cell.At("notMeasured")), .. Interval(cell, "met.share", "probability", "low95", "high95"),
        ]);

    private IEnumerable<string> Risk(JsonElement risk) => files["rare-cause.csv"].Differences(
        [
            ("label", risk.At("strategy")), ("stratum", risk.At("stratum")), ("outcome", risk.At("outcome")),
            ("lost-nodes-min", risk.At("lostNodes.min")),
        ],
        [
            ("set", risk.At("set")), ("events", risk.At("events")), ("runs", risk.At("runs")),
            ("weight", risk.At("weight")), .. Interval(risk, "risk", "risk", "low95", "high95"),
        ]);

    private IEnumerable<string> Mechanism(JsonElement mechanism) => mechanism.All("orderings").SelectMany(json =>
        files["orderings.csv"].Differences(
            [
                ("mechanism", mechanism.At("name")),
                .. ((string[])["role", "event", "time", "state"]).Select(key => (key, json.At($"ordering.{key}"))),
                ("image", json.At("ordering.isImageNew")!.Value.GetBoolean() ? "new" : "old"),
            ],
            ("outcome", json.At("outcome")), ("limitation", json.At("limitation")), ("set", json.At("run.set")),
            ("seed", json.At("run.seed")), ("node", json.At("run.node"))));
}
