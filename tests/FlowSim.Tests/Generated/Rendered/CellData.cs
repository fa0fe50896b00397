using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Exporting;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>What the data files have for a printed figure.</summary>
/// <param name="Numbers">In the order of printing. A figure may leave out the last ones, such as its interval.</param>
internal sealed record Datum(params double?[] Numbers)
{
    /// <summary>The qualifiers, in the words of estimates.csv; null if the source has none.</summary>
    public string? Qualifiers { get; init; }

    public static Datum Of(CsvRow row) =>
        new(row.FindNumber("value"), row.FindNumber("low"), row.FindNumber("high")) { Qualifiers = row["qualifiers"] };

    public static Datum Of(JsonElement? estimate, double scale = 1) =>
        new([.. new[] { "value", "low", "high" }.Select(part => scale * estimate?.Number(part))])
        {
            Qualifiers = estimate?.Word("censoring") switch
            {
                "at-least" => "lower-bound",
                "at-most" => "upper-bound",
                _ => "",
            },
        };

    /// <summary>The ways to print a row of estimates.csv: as a value, as a count with its rate, or as a count.
    /// </summary>
    public static Datum[] FormsOf(CsvRow row) =>
    [
        Of(row), Of(row).After(row.FindNumber("events"), row.FindNumber("total")),
        Of(row) with { Numbers = [.. new[] { "events", "total", "low", "high" }.Select(row.FindNumber)] },
    ];

    /// <summary>The same after the counts of its rate.</summary>
    public Datum After(double? events, double? total) => this with { Numbers = [events, total, .. Numbers] };

    /// <summary>An estimate whose interval is rounded outwards to two digits, as that of a rare risk is.</summary>
    public Datum Outwards() =>
        this with { Numbers = [Numbers[0], TwoDigits(Numbers[1], Math.Floor), TwoDigits(Numbers[2], Math.Ceiling)] };

    private static double? TwoDigits(double? value, Func<double, double> round)
    {
        if (value is not > 0) return value;
        double step = Math.Pow(10, Math.Floor(Math.Log10(value.Value)) - 1);
        return step * round(Math.Round(value.Value / step, 6));
    }

    public bool IsIn(string text) => PrintedNumber.In(text) is var printed && printed.Length <= Numbers.Length
        && printed.Zip(Numbers).All(pair => pair.First.Is(pair.Second));
}

/// <summary>Finds the data of a table's cell by its caption, row and heading, as a reader would.</summary>
internal sealed class CellData(StudyData data)
{
    /// <summary>The headings and row labels that name a metric in other words than its catalogue does.</summary>
    private static readonly (string Words, string Metric)[] Aliases =
    [
        ("^diverged$|^execution nodes: distinct nodes|of all nodes", "diverged-execution-share"),
        ("^verification nodes: distinct nodes", "diverged-verification-share"),
        ("^diverged execution nodes per upgrade", "diverged-per-upgrade"),
        ("calculated risk per exposed start", "diverged-per-exposed-start:calculated"),
        ("calculated risk per rejoin", "diverged-per-rejoin:calculated"),
        ("calculated risk per node upgrade", "diverged-per-node-upgrade:calculated"),
        ("^diverged nodes,|, diverged nodes$", "diverged-per-upgrade"), (", halted runs$", "halted"),
        ("(^|, )exposed starts", "exposed-starts"), ("(^|, )risk per exposed start", "diverged-per-exposed-start"),
        ("^runs: any divergence|of any role diverged", "diverged-run"), ("^runs: halted", "halted"),
        ("^runs: incorrect seal", "incorrect-seal"), ("^runs: epoch fallback", "fallback-run"),
        ("^(recovery length|settled in)$", "recovery-length"),
        ("^median sealing latency(,|$)", ArrivalObserver.SealedP50.Name),
        ("^median block finalization time(,|$)", "finality-p50"),
        (@"^median finality( over| \(|,|$)", "wait-to-finality-p50"),
        (@"^p99 finality( over| \(|,|$)", "wait-to-finality-p99"),
    ];

    private readonly JsonElement result = data.Result;

    /// <summary>Whether a cell has only a part of its set's value.</summary>
    public static bool IsKindOfStart(ShownCell cell) =>
        cell.Row.Says("(^|: |^ +)(upgrades|restarts|rejoins|restores|joins|joiners|outdated nodes|other starts)$");

    /// <summary>The ways to print a cell of Results; none if the data do not have it.</summary>
    public IEnumerable<Datum> OfResults(ShownCell cell)
    {
        if (cell.InBlock is not null) return OfMetric(cell, MetricOf(cell) ?? "");
        if (result.At("map") is not null) return OfMap(cell);
        if (cell.Caption.Says("^total risk")) return OfTotalRisk(cell);
        if (cell.Row.Says("^per upgrade:")) return OfStratum(cell);
        if (result.At("rareCause") is not null) return OfRareCause(cell);
        if (result.At("sensitivity") is not null) return OfSensitivity(cell);
        if (result.At("robustness") is not null) return OfRobustness(cell);
        if (data.IsOfOrderings) return OfOrderings(cell);
        if (cell.Caption.Says("criterion")) return OfScores(cell);
        if (cell.Caption.Says("^estimated halt risk")) return OfHaltRisk(cell);
        if (cell.Caption.Says("^runs with each outcome")) return OfRules(cell);
        if (cell.Caption.Says("^longest stall")) return OfLiveness(cell);
        return OfMetric(cell,
            MetricOf(cell) ?? result.Items("keyMetrics").Select(json => $"{json}").FirstOrDefault(""));
    }

    public IEnumerable<Datum> OfMetric(ShownCell cell, string metric)
    {
        if (IsKindOfStart(cell)) return OfKindOfStart(cell);
        if (cell.Heading.Says("^epoch schedule")) return OfSchedule(cell);
        metric = ChangeIn(cell) ?? cell.InPeriod(metric);
        if (cell.Heading.Says("paired|^vs "))
        {
            return Own(data.Contrasts, cell with { Heading = "" }).Where(json => Same(json.Text("metric"), metric))
                .Select(json => Datum.Of(json.At("difference")));
        }

        if (cell.Heading.Says("^absolute")) return OfAbsolute(cell, metric);
        return SamplesOf(cell).SelectMany(sample => data.EstimatesOf(metric, sample)).SelectMany(Datum.FormsOf);
    }

    /// <summary>The metric that a cell's heading, row or caption names; null for none.</summary>
    public string? MetricOf(ShownCell cell)
    {
        if (cell.InBlock is not null) return BlockMetrics.Of(cell.Heading, data);
        return Named(cell.Heading) ?? Named(cell.Row) ?? data.Metrics.FirstOrDefault(metric =>
            cell.Caption.Says($"^{Regex.Escape(metric.DisplayName)}([:,]| by | in the | over )"))?.Name;
    }

    /// <summary>The name in estimates.csv of a change from before a rollout; null for another cell.</summary>
    private string? ChangeIn(ShownCell cell) =>
        Pattern(@"\w+(?= minus before)").Match(cell.Heading) is { Success: true } period
            ? $"{MetricOf(cell)}:{period}:vs-before"
            : null;

    public DataSample[] SamplesOf(ShownCell cell) => data.NamedBy(cell.Row, cell.Heading, cell.Caption, "base case");

    private string? Named(string words) => Array.Find(Aliases, alias => words.Says(alias.Words)).Metric
        ?? data.Metrics.Where(metric => Same(words, metric.Name) || (words.Names(metric.DisplayName)
                && words.Says($@"(^|: |^absolute ){Regex.Escape(metric.DisplayName)}($|[:,]| [(\[]| over | in a )")))
            .MaxBy(metric => metric.DisplayName.Length)?.Name;

    /// <summary>Those parts of result.json that are about a cell's set and condition.</summary>
    private IEnumerable<JsonElement> Own(JsonElement[] all, ShownCell cell)
    {
        HashSet<DataScope> scopes = [.. SamplesOf(cell).Select(sample => sample.Scope)];
        return all.Where(json => scopes.Contains(data.ScopeOf(json)));
    }

    private IEnumerable<Datum> OfMap(ShownCell cell) =>
        from json in result.Items("map.cells")
        where (json.Text("x"), json.Text("y")) == (cell.Heading, cell.Row)
        select new Datum(json.Number("met.events"), json.Number("met.total"), json.Number("met.share.low"),
            json.Number("met.share.high"));

    private IEnumerable<Datum> OfScores(ShownCell cell) =>
        from json in result.Items("scoreboard")
        where (json.Text("strategy"), json.Text("criterion")) == (cell.Heading, cell.Row)
        select new Datum(json.Number("met"), json.Number("seeds"));

    private IEnumerable<Datum> OfRareCause(ShownCell cell) =>
        from json in Own(result.Items("rareCause.risks"), cell)
        let outcome = json.Text("outcome")!
        where cell.Row.Says(outcome is "attributed-divergence" ? "^from the" : outcome.Replace('-', ' '))
        let scale = (int)PrintedNumber.In(cell.Caption.Split('(')[0])[^1].Value
        select Datum.Of(json.At("risk"), scale).Outwards().After(json.Number("events"), json.Number("runs"));

    private IEnumerable<Datum> OfStratum(ShownCell cell) =>
        from json in Own(result.Items("rareCause.risks"), cell)
        where json.Text("outcome") is "divergence"
        from risk in (Datum[])[Datum.Of(json.At("risk")), Datum.Of(json.At("risk")).Outwards()]
        select cell.Row.Says("without") ? risk.After(json.Number("events"), json.Number("runs"))
            : new Datum(risk.Numbers[cell.Text.Says("^below") ? 2 : 0]);

    private IEnumerable<Datum> OfTotalRisk(ShownCell cell) =>
        from json in result.Items("rareCause.totals")
        where json.Text("stratum") is "total" && Same(json.Text("set"), SamplesOf(cell)[0].Set)
            && cell.Heading.Says(json.Text("outcome")!.Replace('-', ' '))
        let risk = Datum.Of(json.At("risk")).Outwards()
        select cell.Text.Says("^below") ? new Datum(risk.Numbers[2]) : risk;

    /// <summary>The median of absolute values, from the runs. The ends of its interval are two of them.</summary>
    private IEnumerable<Datum> OfAbsolute(ShownCell cell, string metric)
    {
        double[] sizes = [.. SamplesOf(cell)[0].Runs.Select(run => run.FindNumber(metric)).OfType<double>()
            .Select(Math.Abs).Order()];
        double median = (sizes[sizes.Length / 2] + sizes[(sizes.Length - 1) / 2]) / 2;
        return sizes.Select((low, rank) => new Datum(median, low, sizes[^(rank + 1)]));
    }

    /// <summary>The pooled drift, or the runs in some state.</summary>
    private IEnumerable<Datum> OfSchedule(ShownCell cell)
    {
        DataSample sample = SamplesOf(cell)[0];
        double? drift = data.EstimatesOf("schedule-drift:pooled", sample).FirstOrDefault()?.FindNumber("value");
        if (cell.Text.Says("%")) return [new Datum(cell.Text.Says("early") ? -drift : drift)];
        int runs = cell.Text.Split(' ')[0] switch
        {
            "halts" => sample.RunsWith("symptom-halt"),
            "unrecovered" => sample.RunsWith(Recovery.Unrecovered.Name),
            _ => sample.RunsWith("symptom-off-schedule", "schedule-drift"),
        };
        return [new Datum(runs, sample.Runs.Length)];
    }

    private IEnumerable<Datum> OfSensitivity(ShownCell cell) =>
        from answer in result.Items("sensitivity.answers").Take(1)
        from json in answer.Items("variants").Append(answer.GetProperty("assumed"))
        where Same(json.Text("name"), cell.Row)
        select Datum.Of(json.At(cell.Heading.Says("shift") ? "shift" : "estimate"));

    private IEnumerable<Datum> OfRobustness(ShownCell cell)
    {
        JsonElement[] cases = result.Items("robustness.cases");
        if (cell.Heading is "cases lost")
        {
            return [new Datum(
                cases.Count(json => json.Items("losses").Any(loss => Same(loss.Word("set"), cell.Row))), cases.Length)];
        }

        Datum[] all = [.. data.NamedBy(cell.Row, cell.Heading)
            .SelectMany(sample => data.EstimatesOf(MetricOf(cell)!, sample)).Select(Datum.Of)];
        return all.OrderByDescending(datum => datum.Numbers[0]).Take(1);
    }

    private IEnumerable<Datum> OfOrderings(ShownCell cell) =>
        from json in result.Items("limitations.mechanisms")
        where cell.Heading.Names(json.Text("name")!)
        let all = json.Items("orderings")
        let outcome = cell.Row.Says("unsafe") ? "diverges" : "stuck"
        select cell.Row.Says("paused") ? new Datum(json.Number("executionPausedSeconds"))
            : new Datum(all.Count(ordering => Same(ordering.Text("outcome"), outcome)), all.Length);

    private IEnumerable<Datum> OfHaltRisk(ShownCell cell)
    {
        JsonElement arm = Own(result.Items("haltRisk.arms"), cell).Single();
        if (cell.Heading.Says("^as written")) return [Datum.Of(arm.At("asWritten.risk"))];
        if (PrintedNumber.In(cell.Heading) is not [var share])
            return [new Datum(arm.Number("criticalChunks"), arm.Number("mostCriticalChunks"))];
        return arm.Items("byShare").Where(json => share.Is(json.Number("share")))
            .Select(json => Datum.Of(json.At("risk")));
    }

    private IEnumerable<Datum> OfKindOfStart(ShownCell cell)
    {
        JsonElement exposure = result.Items("divergenceRates.arms").Single().GetProperty("exposure");
        JsonElement[] kinds = exposure.Items("kinds");
        double? runs = exposure.Number("divergedPerUpgrade.runs");
        double? listed = kinds.Sum(kind => kind.Number("divergedNodes")) / runs;
        if (cell.Row is "other starts") return [new Datum(exposure.Number("divergedPerUpgrade.value") - listed)];
        return kinds.Where(kind => cell.Row.Says(kind.Text("kind")!)).Select(kind => MetricOf(cell) switch
        {
            "diverged-per-upgrade" => new Datum(kind.Number("divergedNodes") / runs),
            "exposed-starts" => new Datum(kind.Number("risk.total") / runs),
            _ => new Datum(kind.Number("risk.events"), kind.Number("risk.total")),
        });
    }

    private IEnumerable<Datum> OfRules(ShownCell cell) =>
        from json in Own(result.Items("ruleRollouts"), cell)
        from outcome in (string[])["Dispute", "Divergence", "Stall", "Halt"]
        where cell.Heading.Says(outcome[..4])
        select new Datum(json.Number($"runsWith{outcome}"), json.Number("runs"));

    /// <summary>Such a cell has the range of the runs, or its upper end.</summary>
    private IEnumerable<Datum> OfLiveness(ShownCell cell)
    {
        string column = cell.Heading switch
        {
            "late nodes" => "late-nodes",
            "finalization" => "finalization-stall",
            _ => "late-consensus-weight",
        };
        double?[] values = [.. SamplesOf(cell).Single().Runs.Select(run => run.FindNumber(column))];
        int affected = values.Count(value => value > 0);
        return [new Datum(values.Min(), values.Max()), new Datum(values.Max(), affected, values.Length)];
    }
}
