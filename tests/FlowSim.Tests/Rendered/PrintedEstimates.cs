using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Exporting;
using static FlowSim.Tests.Generated.PrintedNumber;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Compares printed estimates and intervals, read in their printed unit, with estimates.csv. That file has no
/// differences, so those are looked up in result.json.</summary>
internal sealed class PrintedEstimates(RenderedStudy study)
{
    public const string Estimate = "estimate", Interval = "interval", Difference = "difference";

    private const string Unit = $@"(?:%| pp\b|{Time})";

    /// <summary>In "46 vs 21%", the second value has the unit of both.</summary>
    private const string OwnUnit = $"(?:(?<unit>{Unit})|(?= vs [≥≤ ]*{Numeric}(?<unit>{Unit})))?";

    private const string Value = @"(?:mean )?(?<bound>[≥≤] ?|at least |at most )?(?:(?<n>\d+)/(?<m>\d+) = )?"
        + $@"(?<value>(?>{Numeric}))(?![\w/]){OwnUnit}(?: of \d+| per \w+)?";

    private const string Ends =
        $@"(?: [(\[]|, (?=\d+% CI))(?:\d+% CI )?(?<low>{Numeric}){Unit}?(?:-| to |, )(?<high>{Numeric}){Unit}?[)\];]";

    private const string Printed = $"{Value}(?:{Ends})?(?<bound> until)?";

    /// <summary>The headings and row labels that name a metric in other words than its catalogue does.</summary>
    private static readonly (string Words, string Metric)[] Aliases =
    [
        ("^diverged$|^execution nodes: distinct nodes|of all nodes$", "diverged-execution-share"),
        ("^verification nodes: distinct nodes", "diverged-verification-share"),
        (", diverged nodes$|execution nodes that diverged", "diverged-per-upgrade"),
        (", exposed starts$", "exposed-starts"), ("risk of each", "diverged-per-exposed-start"),
        ("^runs: any divergence", "diverged-run"), ("^runs: halted", "halted"),
        ("^runs: incorrect seal", "incorrect-seal"), ("^runs: epoch fallback", "fallback-run"),
        ("^paused", WindowMetrics.Paused.Name), ("^operator$", WindowMetrics.Actions.Name),
        ("^median finality( over|$)", "wait-to-finality-p50"), ("^p99 finality( over|$)", "wait-to-finality-p99"),
    ];

    private static readonly (string Words, string Metric)[] Phrases =
    [
        ("execution nodes diverged? per upgrade", "diverged-per-upgrade"), ("of runs halt,", "halted"),
        ("of downtime per upgrade", "expected-downtime"), ("of exposed starts diverge", "diverged-per-exposed-start"),
    ];

    private readonly ILookup<string, CsvRow> rows =
        study.Estimates.ToLookup(row => row["metric"], StringComparer.Ordinal);

    /// <summary>The parts of result.json that are about one set, by their metric.</summary>
    private readonly ILookup<string?, JsonElement> ofJson = ShownText.Descendants(study.Result)
        .Where(one => one.At("metric") is not null && one.At("set") is not null)
        .ToLookup(one => one.Text("metric"), StringComparer.Ordinal);

    private MetricDefinition[] Metrics => field ??= [.. MetricCatalogue.Known.Where(one => rows.Contains(one.Name))];

    private int Sets => study.Samples.DistinctBy(one => one.Set, StringComparer.Ordinal).Count();

    public IEnumerable<CheckedStatement> Check() => study.Formats.SelectMany(shown =>
        shown.Cells.SelectMany(cell => InCell(shown.Format, cell))
            .Concat(shown.Sentences.SelectMany(sentence => InSentence(shown.Format, sentence))));

    private static PrintedNumber? Read(Match figure, string part) => Of(figure.Groups[part], figure.Groups["unit"]);

    private static bool Equal(Match figure, Func<string, double?> measured) =>
        ((string[])["value", "low", "high"]).All(part => Read(figure, part)?.Is(measured(part)) is not false);

    /// <summary>Whether an interval includes its estimate, and a rate is the ratio of its counts.</summary>
    private static bool IsConsistent(Match figure)
    {
        PrintedNumber value = Read(figure, "value")!.Value;
        if (figure.Groups["n"].Success && !value.Is((double)figure.Whole("n") / figure.Whole("m"))) return false;
        return Read(figure, "low")!.Value.Least <= value.Most && value.Least <= Read(figure, "high")!.Value.Most;
    }

    private IEnumerable<CheckedStatement> InCell(string format, ShownCell cell)
    {
        if (Pattern($"^{Printed}").Match(cell.Text) is not { Success: true } figure) yield break;
        string text = cell.ToString();
        bool hasInterval = figure.Groups["low"].Success;
        if (hasInterval) yield return new(format, "consistency", text, IsConsistent(figure));
        if (MetricOf(cell) is not { } metric || !rows.Contains(metric)) yield break;
        if (cell.Heading.Says("paired|^vs |shift| minus ") || cell.Text.Says(@"^\(?[≥≤ ]*\+"))
        {
            if (hasInterval) yield return
                new(format, Difference, text, IsInJson(figure, metric, study.NamedBy(cell.Row)));
            yield break;
        }

        yield return Compared(format, text, figure, metric, study.NamedBy($"{cell.Row}; {cell.Heading}"));
    }

    public IEnumerable<CheckedStatement> InSentence(string format, string sentence)
    {
        foreach (Match figure in Pattern(Value + Ends).Matches(sentence))
            yield return new(format, "consistency", sentence, IsConsistent(figure));

        var patterns = Phrases.Select(one => ($@"(?<![\d.]){Printed} {one.Words}", one.Metric)).Concat(
            from metric in Metrics
            where sentence.Names(metric.Called) && !sentence.Says("as expected|absolute|runs at|every")
            select ($"{Regex.Escape(metric.Called)}(?: is| are| goe?s? from|, at)? {Printed}", metric.Name));
        foreach ((string pattern, string metric) in patterns)
        {
            if (Pattern(pattern).Match(sentence) is not { Success: true } first || !rows.Contains(metric)) continue;
            string rest = sentence[(first.Index + first.Length)..];
            if (rest.Says(@"^( \(\S+\))? (higher|lower)")) continue;
            Match second = Pattern($@"^(?<between>(?:[^;(]|\([^)]*\))*?)(?:vs|to|(?<and>, and)) {Printed}").Match(rest);
            string own = second.Success ? second.Groups["between"].Value : rest.Split(';')[0];
            string other = second.Success ? Pattern(@";| and (?=(at \w+ )?\d)").Split(rest[second.Length..])[0] : "";
            string[] subject = SubjectOf(sentence[..first.Index]);
            // In "3 s vs 4 s with b under condition c", the condition is that of both.
            string shared = second.Groups["and"].Success ? "" : Pattern("under condition .*").Match(other).Value;
            DataSample? sample = study.OneNamedBy([own, .. subject, shared]);
            yield return Compared(format, sentence, first, metric, [sample]);
            if (Pattern($"paired {Value}(?:{Ends})?").Match(rest) is { Success: true } paired)
                yield return new(format, Difference, sentence, IsInJson(paired, metric, [sample]));
            if (!second.Success) continue;
            // Without a name of its own, the second value is the baseline's.
            string[] scope = study.NamedBy(other).DistinctBy(one => one.Set, StringComparer.Ordinal).Count() < Sets
                ? [other, own, .. subject]
                : [string.Join(' ', study.Samples[0].Words), other];
            yield return Compared(format, sentence, second, metric, [study.OneNamedBy(scope)]);
        }
    }

    /// <summary>The phrases before a value that may name its set: the last clause first, and its subject first.
    /// </summary>
    private static string[] SubjectOf(string opening) =>
        [.. Enumerable.Reverse(Pattern("[:;] ").Split(opening))
            .SelectMany(clause => Pattern(" (?:than|beats|and|vs) ").Split(clause))];

    private CheckedStatement Compared(string format, string text, Match figure, string metric, DataSample?[] samples)
    {
        var named = samples.OfType<DataSample>().Select(sample => (sample.Set, sample.Condition)).ToHashSet();
        bool holds = rows[metric].Where(row => named.Contains((row["set"], row["condition"])))
            .Any(row => Equal(figure, row.FindNumber) && (figure.Groups["bound"].Success || !IsBound(row)));
        string kind = figure.Groups["low"].Success ? Interval : Estimate;
        return new CheckedStatement(format, kind, $"{metric}: {text}", holds);

        static bool IsBound(CsvRow row) => row["qualifiers"].Says("(lower|upper)-bound");
    }

    private bool IsInJson(Match figure, string metric, DataSample?[] samples) => ofJson[metric]
        .Where(one => samples.Any(sample => Same(sample?.Set, one.Text("set")))).SelectMany(ShownText.Descendants)
        .Any(one => one.At("statistic") is not null && Equal(figure, part => one.Number(part)));

    /// <summary>The metric that a cell's heading, row or title names; null if the cell has something else.</summary>
    private string? MetricOf(ShownCell cell)
    {
        // These are parts of an estimate, or other statistics of its metric.
        if (cell.Heading.Says("^unit$|margin|symptoms|cases lost|worst case|absolute")
            || cell.Row.Says("absolute|^Estimated|^Runs with a")) return null;
        if (cell.Title.Says("^Exposure and risk") && !study.Samples.Any(one => cell.Row.Names(one.Words[0])))
            return null;
        return Named(cell.Heading) ?? Named(cell.Row)
            ?? Metrics.FirstOrDefault(one => cell.Title.Says($"^{Regex.Escape(one.Called)}(:| by | in the )"))?.Name;
    }

    private string? Named(string words) => Array.Find(Aliases, alias => words.Says(alias.Words)).Metric
        ?? Metrics.Where(one => Same(words, one.Name) || (words.Names(one.Called)
                && words.Says($@"(^|: ){Regex.Escape(one.Called)}($|:| [(\[]| over | in a )")))
            .MaxBy(one => one.Called.Length)?.Name;
}
