using System.IO;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>What a scenario file came to as one HTML file that needs nothing else.</summary>
/// <remarks>
/// Its policy lets run the script and the style that are in it and forbids every request. Data is packed, so that no
/// text of a scenario can end a tag, and the script writes it as text only.
/// </remarks>
public static class ResultPage
{
    private static readonly string Script = string.Concat(typeof(ResultPage).Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith("Page/", StringComparison.Ordinal)
            && name.EndsWith(".js", StringComparison.Ordinal))
        .OrderBy(name => name is "Page/page.js" ? 0 : 1).ThenBy(name => name, StringComparer.Ordinal)
        .Select(name => Template.Resource(name["Page/".Length..])));

    private static readonly string Style = Template.Resource("page.css");

    /// <summary>Writes the page.</summary>
    /// <param name="stream">Gets it.</param>
    /// <param name="file">The name of the scenario file.</param>
    /// <param name="program">The program with its build.</param>
    /// <param name="blocks">The scenarios, in the order of the file.</param>
    /// <param name="news">What a check says of them; null if the page is of none.</param>
    public static void Write(Stream stream, string file, string program, IEnumerable<PageBlock> blocks,
        PageNews? news = null) =>
        stream.Write(Template.Fill("page.html", place => place switch
        {
            "title" => WebUtility.HtmlEncode(file),
            "program" => WebUtility.HtmlEncode(program),
            "news" => news?.Markup ?? "",
            "policy" => $"default-src 'none'; script-src {Template.Hash(Script)}; style-src {Template.Hash(Style)}; "
                + "base-uri 'none'; form-action 'none'",
            "style" => Style,
            "script" => Script,
            "scenarios" => string.Join('\n', blocks.Select(block => block.Markup)),
            _ => throw new InvalidOperationException($"{place} has no text"),
        }));
}

/// <summary>Pages as they lie beside this file, with places to fill in.</summary>
internal static partial class Template
{
    /// <summary>A page with its places filled in.</summary>
    /// <param name="name">Its file.</param>
    /// <param name="textOf">What stands in a place, as HTML.</param>
    public static byte[] Fill(string name, Func<string, string> textOf) =>
        Encoding.UTF8.GetBytes(Place().Replace(Resource(name), place => textOf(place.Groups[1].Value)));

    /// <summary>A part of a page.</summary>
    public static string Resource(string name)
    {
        using Stream stream = typeof(Template).Assembly.GetManifestResourceStream($"Page/{name}")
            ?? throw new FileNotFoundException("A part of the page is not in the assembly.", name);
        using StreamReader text = new(stream);
        return text.ReadToEnd();
    }

    /// <summary>What a page's policy calls a script or a style that it allows.</summary>
    public static string Hash(string text) =>
        $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    [GeneratedRegex(@"\{\{(\w+)\}\}")]
    private static partial Regex Place();
}

/// <summary>A scenario as the page shows it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Question">What it asks.</param>
/// <param name="Answer">What its runs say, the main sentence first.</param>
/// <param name="Against">What speaks against that; null for nothing.</param>
/// <param name="Sets">What is compared, the baseline first; none for a map or a grid.</param>
/// <param name="Repeat">What commands that repeat a run have in common.</param>
/// <param name="Pictures">What there is to choose from.</param>
/// <param name="Beside">What stands beside each of them; null for nothing.</param>
public sealed record PageScenario(string Name, string Question, IReadOnlyList<string> Answer,
    string? Against, IReadOnlyList<string> Sets, PageCommand Repeat, IReadOnlyList<Panel> Pictures,
    Panel? Beside)
{
    /// <summary>Halts and other failures, shown above the answer.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];

    /// <summary>The same scenario with the failures, answer, drawbacks and tables of its result.</summary>
    public PageScenario With(ScenarioResult result)
    {
        Statement statement = ResultText.Of(result);
        string[] notes = [.. statement.Details, .. statement.Drawbacks, .. statement.Notes];
        Tables tables = new([
            .. statement.Tables.Select(table => table with
            {
                Title = $"{table.Title}; {statement.Size}",
                Notes = [.. table.Notes, .. notes],
            }),
            .. result.Divergence is null ? [] : DivergenceTable.Details(result.Divergence),
        ])
        { Title = result.Divergence is null ? "Summary" : "Divergence" };
        return this with
        {
            Failures = statement.Failures,
            Answer = [statement.Answer, .. statement.Details],
            Against = statement.Drawbacks.Count == 0 ? null : string.Join(' ', statement.Drawbacks.Take(2)),
            Pictures = tables.All.Count == 0 ? Pictures
                : result is { Divergence: null, RareCause: null } ? [.. Pictures, tables]
                : [tables, .. Pictures],
        };
    }

    /// <summary>A scenario whose sets are compared, or that has one only.</summary>
    /// <param name="question">What it asks.</param>
    /// <param name="judged">Its verdicts.</param>
    /// <param name="runs">Its runs, the baseline's first.</param>
    /// <param name="costs">What it comes to under its conditions; null without any.</param>
    /// <param name="named">Metrics that the scenario names beside those that decide.</param>
    /// <param name="repeat">How to repeat a run.</param>
    public static PageScenario Of(string question, JudgedStudy judged, IReadOnlyList<Measurement> runs,
        Costs? costs, IReadOnlySet<string> named, PageCommand repeat)
    {
        var answer = Report.Answer.Of(judged);
        return new PageScenario(judged.Study.Scenario, question,
            answer.Sentences, answer.Against, judged.Study.Sets, repeat,
            [
                .. ((Panel?[])[Software.Of(runs, ["set"], set => [set]), costs, Lanes.Of(runs),
                    Journey.Of(judged.Study)]).OfType<Panel>(),
            ],
            Margins.Of(judged, named));
    }
}

/// <summary>What commands that repeat a run have in common, as a shell takes it.</summary>
/// <param name="File">The scenario file.</param>
/// <param name="Options">What stands behind the choice of the run, with a blank before it; mostly nothing.</param>
public sealed record PageCommand(string File, string Options);

/// <summary>A scenario as it lies packed in a page.</summary>
/// <param name="Scenario">Its name.</param>
/// <param name="Key">Tells whether the block is still what the scenario file asks for.</param>
/// <param name="Data">Its data: JSON, deflated, in letters that end no tag.</param>
public sealed partial record PageBlock(string Scenario, string Key, string Data)
{
    /// <summary>The block in HTML.</summary>
    /// <remarks>Names of scenarios and keys have no letters that mean something there.</remarks>
    internal string Markup =>
        $"<script type=\"text/plain\" data-scenario=\"{Scenario}\" data-key=\"{Key}\">{Data}</script>";

    /// <summary>Packs a scenario.</summary>
    public static PageBlock Of(PageScenario scenario, string key)
    {
        using MemoryStream packed = new();
        using (ZLibStream pack = new(packed, CompressionLevel.Optimal, leaveOpen: true))
            JsonSerializer.Serialize(pack, scenario, PageJson.Default.PageScenario);
        return new PageBlock(scenario.Name, key, Convert.ToBase64String(packed.ToArray()));
    }

    /// <summary>The blocks of a page.</summary>
    public static IEnumerable<PageBlock> In(string page) => Block().Matches(page)
        .Select(found => new PageBlock(found.Groups[1].Value, found.Groups[2].Value, found.Groups[3].Value));

    [GeneratedRegex("""<script type="text/plain" data-scenario="([^"]+)" data-key="(\w+)">([^<]+)</script>""")]
    private static partial Regex Block();

    [JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
    [JsonSerializable(typeof(PageScenario))]
    private sealed partial class PageJson : JsonSerializerContext;
}

/// <summary>What a check says of a scenario file, above all scenarios.</summary>
/// <param name="Answer">The answer.</param>
/// <param name="IsBad">Whether somebody has to look at it.</param>
public sealed record PageNews(string Answer, bool IsBad)
{
    /// <summary>What changed, the main thing first.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>The figures that moved most, before and after.</summary>
    public IReadOnlyList<TwoNights> Pictures { get; init; } = [];

    /// <summary>The scenario that the page opens on; null for the first.</summary>
    public string? Opens { get; init; }

    internal string Markup => $"<p id=\"news\"{(IsBad ? " class=\"worse\"" : "")}>{Plain(Answer)}</p>"
        + (Changes.Count == 0 ? "" : $"\n  <ul id=\"changes\" data-opens=\"{Plain(Opens ?? "")}\">"
            + $"{string.Concat(Changes.Select(line => $"<li>{Plain(line)}</li>"))}</ul>")
        + (Pictures.Count == 0 ? ""
            : $"\n  <div id=\"nights\">{string.Concat(Pictures.Select(one => one.Markup))}</div>");

    /// <summary>A figure of two nights, in a line.</summary>
    public static string Moved(MetricDefinition metric, Estimate before, Estimate tonight) =>
        $"{NameOf(metric)}: {FigureText.Of(before, metric)} before, {FigureText.Of(tonight, metric)} now";

    /// <summary>A metric in plain words.</summary>
    public static string NameOf(MetricDefinition metric) => FigureText.NameOf(metric);

    private static string Plain(string text) => WebUtility.HtmlEncode(text);
}

/// <summary>A figure before and tonight as a picture: a dot per run, and a bar at the median.</summary>
/// <param name="Caption">What it is a figure of.</param>
/// <param name="Metric">The figure.</param>
/// <param name="Before">That of each run before.</param>
/// <param name="Tonight">That of each run tonight.</param>
public sealed record TwoNights(
    string Caption, MetricDefinition Metric, IReadOnlyList<double> Before, IReadOnlyList<double> Tonight)
{
    private const int Left = 75, Right = 480, Width = 600, Row = 26;

    internal string Markup => $"<figure><figcaption>{WebUtility.HtmlEncode(Caption)}</figcaption>"
        + Invariant($"<svg viewBox=\"0 0 {Width} {2 * Row}\" role=\"img\" ")
        + $"aria-label=\"{WebUtility.HtmlEncode(Caption)}, before and now\">"
        + Of("before", Before, Row / 2, "set-0") + Of("now", Tonight, Row + Row / 2, "set-1") + "</svg></figure>";

    private string Of(string night, IReadOnlyList<double> runs, int y, string colour)
    {
        Estimate median = Median.Of([.. runs], Metric.Unit)!;
        return $"<g class=\"{colour}\">" + Invariant($"<text class=\"say\" y=\"{y + 6}\">{night}</text>")
            + string.Concat(runs.Select(run =>
                Invariant($"<circle cx=\"{X(run)}\" cy=\"{y}\" r=\"5\" class=\"band\"/>")))
            + Invariant($"<path d=\"M{X(median.Value)} {y - 10}v20\" class=\"half\"/>")
            + Invariant($"<text class=\"name\" x=\"{Right + 14}\" y=\"{y + 6}\">")
            + $"{FigureText.Of(median, Metric)}</text></g>";
    }

    private double X(double value)
    {
        double least = Math.Min(Before.Min(), Tonight.Min()), most = Math.Max(Before.Max(), Tonight.Max());
        double place = most > least ? (value - least) / (most - least) : 0;
        return Math.Round(Left + 8 + place * (Right - Left - 8), 1);
    }

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}
