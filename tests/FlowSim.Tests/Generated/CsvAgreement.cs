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

    private IEnumerable<string> Estimate(JsonElement one)
    {
        Cell[] key = [("metric", one.At("metric")), ("set", one.At("set")), ("condition", one.At("condition"))];
        IEnumerable<string> found = Recomputed(one);
        if (result.Items("arms").Length > 0)
        {
            found = found.Concat(files["arms.csv"].Differences(key,
            [
                .. Interval(one, "estimate", "value", "low", "high"), ("runs", one.Number("estimate.runs") ?? 0),
                .. Interval(one, "versusBaseline.difference", "difference", "difference-low", "difference-high"),
                ("verdict", one.At("versusBaseline.verdict")), ("unit", one.At("unit")),
            ]));
        }

        if (result.Items("conditions").Length > 1 && one.At("estimate") is not null
            && result.Texts("primaryMetrics").Contains(one.Text("metric")))
        {
            found = found.Concat(files["conditions.csv"].Differences(key, ("typical", one.At("estimate.value")),
                ("n", one.At("estimate.runs")), ("cost", one.At("versusBaseCase.value"))));
        }

        return found;
    }

    /// <summary>An estimate of the base case follows from runs.csv, if no run's value is censored.</summary>
    private IEnumerable<string> Recomputed(JsonElement one)
    {
        if (one.Text("condition") is not "calm" || one.Number("estimate.value") is not { } value) yield break;
        string metric = one.Text("metric")!;
        double?[] cells = [.. files["runs.csv"].Where(("set", one.At("set")))
            .Select(run => run.GetValueOrDefault(metric, "")).Where(cell => cell.Length > 0).Select(CsvTable.Number)];
        // The metrics of a study's window have no column.
        if (cells.Length == 0 || cells.Contains(null)) yield break;
        double[] runs = [.. cells.OfType<double>().Order()];
        double expected = one.At("estimate.statistic")?.GetString() is "median"
            ? (runs[(runs.Length - 1) / 2] + runs[runs.Length / 2]) / 2
            : runs.Average();
        if (!CsvTable.IsClose(value, expected) || runs.Length != one.Number("estimate.runs"))
            yield return FormattableString.Invariant($"runs.csv gives {expected} from {runs.Length} runs for {one}");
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
        List<string> found = [.. RatesOfRuns.SelectMany(one => rates.Differences([label, ("measure", one.Measure)],
        [
            .. Rate(arm, one.Field), ("window-from", result.At("divergenceRates.fromSeconds")),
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

        static Cell[] Cases(JsonElement of) =>
            [.. Rate(of, "diverged"), ("stuck", of.At("stuck")), ("by-construction", of.At("byConstruction"))];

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
                    .DistinctBy(one => (one["seed"], one["node"])).Count())],
                "runs-diverged" => [("events", cases.Where([.. key, ("diverged", 1)])
                    .DistinctBy(one => one["seed"]).Count())],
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

    private IEnumerable<string> Mechanism(JsonElement mechanism) => mechanism.All("orderings").SelectMany(one =>
        files["orderings.csv"].Differences(
            [
                ("mechanism", mechanism.At("name")),
                .. ((string[])["role", "event", "time", "state"]).Select(key => (key, one.At($"ordering.{key}"))),
                ("image", one.At("ordering.isImageNew")!.Value.GetBoolean() ? "new" : "old"),
            ],
            ("outcome", one.At("outcome")), ("limitation", one.At("limitation")), ("set", one.At("run.set")),
            ("seed", one.At("run.seed")), ("node", one.At("run.node"))));
}
