using System.Text.Json;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Generated;

/// <summary>The property of every valid scenario: <c>run</c> has no internal error, and all its outputs agree.
/// </summary>
internal sealed partial class FormatAgreement
{
    private readonly RunOutput fresh;
    private readonly RunOutput cached;
    private readonly JsonElement document;
    private readonly JsonElement result;
    private readonly JsonElement html;

    /// <summary>The terminal's output, the Markdown files and the HTML report's text, without line breaks.</summary>
    private readonly (string Name, string Text) terminal, markdown, report;

    private FormatAgreement(RunOutput fresh, RunOutput cached)
    {
        (this.fresh, this.cached) = (fresh, cached);
        document = JsonDocument.Parse(fresh.Output).RootElement;
        result = document.All("scenarios").Single();
        html = Reported.Unpacked(PageBlock.ExtractFrom(fresh.Files["s.html"]).Single().Data);
        terminal = ("the terminal", Flat(cached.Output));
        markdown = ("Markdown", Flat(string.Join('\n', FilesOf(".md").Select(file => file.Value)).Replace("\\", "")));
        report = ("the HTML report", Flat(html.Strings()));
    }

    /// <summary>A line for each violation of the property.</summary>
    /// <param name="fresh">A run with <c>--json</c>.</param>
    /// <param name="cached">A second one without it.</param>
    public static IEnumerable<string> Violations(RunOutput fresh, RunOutput cached)
    {
        if (fresh.Code is not (ExitCode.Ok or ExitCode.ExpectationMissed))
            return [FormattableString.Invariant($"exit code {fresh.Code}: {fresh.Error}{cached.Output}")];
        FormatAgreement all = new(fresh, cached);
        return [.. all.Errors(), .. all.Status(), .. all.Cache(), .. all.Numbers(), .. all.Texts(), .. all.Csv()];
    }

    private static string Flat(string text) => Blanks().Replace(text, " ");

    private static string Ratio(JsonElement? rate) => $"{rate?.At("events")}/{rate?.At("total")}";

    private static IEnumerable<string> Missing(string part, params (string Name, string Text)[] formats) => formats
        .Where(format => !format.Text.Contains(Flat(part.Trim())))
        .Select(format => $"{format.Name} lacks: {part}");

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();

    /// <summary>A number or ratio.</summary>
    [GeneratedRegex(@"\d+([./]\d+)?")]
    private static partial Regex Numeral();

    /// <summary>Exceptions, numbers that are not finite, and objects that were printed without a format.</summary>
    [GeneratedRegex(@"(Exception|\bNaN\b|Infinity|∞|\b(System|FlowSim)\.[A-Z]|\w \{ [A-Z]\w* = ).{0,60}")]
    private static partial Regex Debris();

    private IEnumerable<KeyValuePair<string, string>> FilesOf(params string[] extensions) =>
        fresh.Files.Where(file => extensions.Contains(Path.GetExtension(file.Key)));

    private IEnumerable<string> Errors()
    {
        // No generated fault exceeds what the protocol's safety tolerates.
        foreach (JsonElement problem in result.All("problems")
            .Where(json => json.Text("kind") is "internal-error" or "run-lost" or "protocol-violation" or "fork"))
            yield return $"problem: {problem}";
        if (result.Number("runs") != result.Number("plannedRuns")) yield return "a planned run has no result";
        foreach ((string name, string text) in FilesOf(".md", ".csv", ".json").Select(file => (file.Key, file.Value))
            .Concat([terminal, report, ("standard error", fresh.Error + cached.Error)]))
        {
            if (Debris().Match(text) is { Success: true } found)
                yield return $"{name} has: {text[Math.Max(0, found.Index - 60)..found.Index]}{found}";
        }
    }

    private IEnumerable<string> Status()
    {
        JsonElement[] problems = result.All("problems");
        bool hasFailed = problems.Any(problem => problem.Text("status") is not "ok");
        (int code, string status) = hasFailed ? (ExitCode.ExpectationMissed, "check-failed") : (ExitCode.Ok, "ok");
        if (fresh.Code != code || cached.Code != code || document.Number("exitCode") != code)
            yield return "an exit code does not follow from the problems";
        if ((document.Text("status"), result.Text("status")) != (status, status))
            yield return "a status does not follow from the problems";
        if (result.All("expectations").Any(json => json.Number("missed") > 0)
            != problems.Any(problem => problem.Text("kind") is "expectation-missed"))
            yield return "the missed expectations are not the listed problems";
        if (hasFailed && html.Findings().Length == 0) yield return "the HTML report shows no failure";
    }

    private IEnumerable<string> Cache()
    {
        if (!JsonElement.DeepEquals(document, JsonDocument.Parse(fresh.Files["result.json"]).RootElement))
            yield return "--json differs from result.json";
        foreach (string line in Missing($" 0 runs simulated, {result.At("runs")} cached", terminal)) yield return line;
        foreach (string name in fresh.Files.Keys.Union(cached.Files.Keys).Where(name =>
            fresh.Files.GetValueOrDefault(name) != cached.Files.GetValueOrDefault(name)))
            yield return $"{name} differs when the runs are cached";
    }

    /// <summary>What holds for every estimate and rate in result.json.</summary>
    private IEnumerable<string> Numbers()
    {
        foreach (JsonElement json in result.Descendants())
        {
            if (json.Number("value") is { } value && (IsBelow(value, json.Number("low"))
                || IsBelow(json.Number("high"), value)))
                yield return $"an estimate is outside its interval: {json}";
            if (json.At("byConstruction") is not null && json.Number("diverged.events") != 0)
                yield return $"a zero by construction has events: {json}";
            if (json.Number("events") is not { } events || json.Number("total") is not { } total) continue;
            if (events < 0 || events > total || json.Number("share.low") < 0 || json.Number("share.high") > 1
                || (json.Number("share.value") is { } share ? !CsvTable.IsClose(share, events / total) : total > 0))
                yield return $"a rate does not follow from its counts: {json}";
        }

        static bool IsBelow(double? value, double? other) =>
            value < other && !CsvTable.IsClose(value.Value, other.Value);
    }

    private IEnumerable<string> Texts() =>
    [
        .. Missing(result.Text("answer")!, terminal,
            ("the HTML report's answer", Flat(string.Join('\n', html.Items("parts.answer"))))),
        .. result.All("claims").SelectMany(PrintedLinesOf)
            .SelectMany(line => Missing(line, terminal, markdown, report)),
        .. new[] { "parts.errors", "parts.answer", "details.sentences", "details.findings", "details.notes" }
            .SelectMany(path => html.At(path)!.Value.EnumerateArray())
            .SelectMany(line => Missing(line.GetString()!, terminal, markdown)),
        .. html.Items("details.tables").SelectMany(table => table.All("rows"))
            .SelectMany(row => Missing($"| {string.Join(" | ", row.EnumerateArray())} |", markdown)),
        .. result.Items("map.cells").Where(cell => cell.Number("met.total") > 1)
            .SelectMany(cell => Missing(Ratio(cell.At("met")).Replace("/", " of "), terminal, markdown, report)),
        .. result.Items("divergenceRates.arms").Index().SelectMany(arm => Rates(arm.Item, arm.Index)),
        .. result.Items("estimates").Where(IsShown).SelectMany(Estimate),
        .. GraveProblems.Violations(
            result.Items("findings").Select(json => json.Text("code")!), result.Text("answer")!.Split('\n')),
        .. Numerals(),
    ];

    /// <summary>An assumption is printed as a clause with its key, so without its capital and its full stop.</summary>
    private static IEnumerable<string> PrintedLinesOf(JsonElement claim)
    {
        string sentence = claim.Text("sentence")!;
        if (claim.Text("section") is "assumptions") return [$"{sentence[1..^1]} ({claim.Text("label")})."];
        if (claim.Text("section") is "details" or "drawbacks" or "notes") return [];
        return AnswerLines.Split(sentence);
    }

    /// <summary>Markdown has every number from the terminal's answer to its closing lines, except those in paths.
    /// </summary>
    private IEnumerable<string> Numerals()
    {
        IEnumerable<string> lines = cached.Output.Split('\n').SkipWhile(line => line is not "Answer")
            .TakeWhile(line => !line.Says("^Results: ")).Where(line => !line.Says(" --out "));
        return lines.SelectMany(Of).Except(Of(markdown.Text)).Select(number => $"Markdown lacks {number}");

        static IEnumerable<string> Of(string text) => Numeral().Matches(text).Select(number => number.Value);
    }

    /// <summary>Markdown's table of all roles and the report's list of divergences have an arm's counts.</summary>
    private IEnumerable<string> Rates(JsonElement arm, int index)
    {
        string name = arm.Text("name")!;
        string[][] table = [.. fresh.Files["divergence.md"].Split("\nAll roles", 2)[1].Split("\n\n")
            .First(block => block.Split('\n')[0].Contains($"| {name} ")).Split('\n')
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries))];
        int column = Array.IndexOf(table[0], name);
        (string Label, JsonElement? Rate)[] rates =
        [
            ("runs: any divergence", arm.At("runsWithDivergence")), ("runs: halted", arm.At("runsHalted")),
            .. arm.All("roles").Select(role => ($"{role.Text("role")} nodes: distinct nodes", role.At("diverged"))),
        ];
        foreach ((string label, JsonElement? rate) in rates.Where(entry => entry.Rate?.Number("total") > 0))
        {
            string? cell = table.SingleOrDefault(row => TextSearch.Same(row[0], label))?[column];
            if (cell?.TrimStart('≥', ' ').Split(' ')[0] != Ratio(rate))
                yield return $"Markdown has '{cell}' instead of {Ratio(rate)} for {name}, {label}";
            if (cell?.StartsWith('≥') != rate?.Number("censored") > 0)
                yield return $"Markdown and JSON disagree whether '{cell}' is a bound for {name}, {label}";
        }

        if (html.Items("divergences.arms")[index].All("cases").DistinctBy(json => json.Number("seed")).Count()
            != arm.Number("runsWithDivergence.events"))
            yield return $"the HTML report lists other runs with a divergence for {name}";
    }

    /// <summary>Whether every format must show an estimate: one of the first primary metric in the base case, unless
    /// the tables are about the cases of an upgrade.</summary>
    private bool IsShown(JsonElement json) => json.Text("condition") is "calm" && json.At("estimate") is not null
        && result.Items("primaryMetrics") is [var first, ..] && first.ValueEquals(json.Text("metric"))
        && result.Text("kind") is not "divergence";

    /// <summary>Each format has the value with up to four decimals, and marks it if it is only a bound.</summary>
    private IEnumerable<string> Estimate(JsonElement json)
    {
        int scale = json.Text("unit") is "share" ? 100 : 1;
        double value = json.Number("estimate.value")!.Value * scale;
        // The largest value of a metric decides how many decimals its table has.
        bool isWhole = double.IsInteger(value) || result.Items("estimates").Any(other =>
            other.GetProperty("metric").ValueEquals(json.Text("metric"))
            && other.Number("estimate.value") * scale >= 10);
        IEnumerable<string> roundings = ((string[])["F0", "F1", "F2", "F3", "F4"]).Skip(isWhole ? 0 : 1)
            .Select(format => Regex.Escape(value.ToString(format, CultureInfo.InvariantCulture)));
        string number = $@"(?<![\d.])({string.Join('|', roundings)})(?!\.?\d)";
        string pattern = json.At("estimate.censoring")?.GetString() switch
        {
            "at-least" => $@"(≥ ?|at least ){number}|halted|never",
            "at-most" => $"(≤ ?|at most ){number}",
            "in-part" => "halted",
            _ => number,
        };
        return ((IEnumerable<(string Name, string Text)>)[terminal, markdown, report])
            .Where(format => !Regex.IsMatch(format.Text, pattern))
            .Select(format => $"{format.Name} lacks {pattern}, the {json.Text("metric")} of {json.Text("set")}");
    }

    private IEnumerable<string> Csv()
    {
        var tables = FilesOf(".csv").ToDictionary(file => file.Key, file => new CsvTable(file.Key, file.Value));
        string[] ragged =
            [.. tables.Where(table => !table.Value.IsRectangular).Select(table => $"{table.Key} is ragged")];
        return ragged.Length > 0 ? ragged : new CsvAgreement(result, tables).Violations();
    }
}
