using System.IO;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A scenario file's results as one self-contained HTML report.</summary>
/// <remarks>The content security policy allows only the embedded script and style, and forbids all requests. Data is
/// Base64-encoded, so scenario text cannot close a tag, and the script inserts it only as text.</remarks>
internal static class ResultPage
{
    /// <summary>All scripts of the page: <c>page.js</c> first, and then the others by name.</summary>
    private static readonly string Script = string.Concat(typeof(ResultPage).Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith("Page/", StringComparison.Ordinal)
            && name.EndsWith(".js", StringComparison.Ordinal))
        .OrderBy(name => name is "Page/page.js" ? 0 : 1).ThenBy(name => name, StringComparer.Ordinal)
        .Select(name => Template.Resource(name["Page/".Length..])));

    /// <summary>The colours, fonts and controls that all pages share, as CSS.</summary>
    public static string Theme { get; } = Template.Resource("theme.css");

    /// <summary>The sliders and fields that the report shares with <c>flowsim watch</c>.</summary>
    public static (string Script, string Style) Controls { get; } =
        (Template.Resource("controls.js"), Template.Resource("controls.css"));

    private static readonly string Style =
        Theme + Controls.Style + Template.Resource("page.css") + Template.Resource("player.css");

    /// <summary>The scenarios as the JSON that <c>FlowSim.show</c> draws in a page that is already open.</summary>
    public static string ToJson(IEnumerable<PageBlock> blocks) =>
        JsonSerializer.Serialize([.. blocks], PageJson.Default.PageBlockArray);

    /// <summary>Writes the HTML report.</summary>
    /// <param name="file">The name of the scenario file.</param>
    /// <param name="program">The program's name and build.</param>
    /// <param name="blocks">The scenarios, in the order of the file.</param>
    /// <param name="news">The regression check's result; null outside a check.</param>
    public static void Write(Stream stream, string file, string program, IEnumerable<PageBlock> blocks,
        PageNews? news = null) =>
        Template.Write(stream, "page.html", placeholder => placeholder switch
        {
            "title" => WebUtility.HtmlEncode(file),
            "program" => WebUtility.HtmlEncode(program),
            "news" => news?.Markup ?? "",
            "policy" => $"default-src 'none'; script-src {Template.Hash(Script)}; style-src {Template.Hash(Style)}; "
                + "base-uri 'none'; form-action 'none'",
            "quoting" => WebUtility.HtmlEncode(PageJson.Serialize(ShellQuoting.Current)),
            "style" => Style,
            "script" => Script,
            "scenarios" => string.Join('\n', blocks.Select(block => block.Markup)),
            _ => throw new InvalidOperationException($"{placeholder} has no text"),
        });
}

/// <summary>Embedded HTML templates with <c>{{name}}</c> placeholders.</summary>
internal static partial class Template
{
    /// <summary>Writes a template with its placeholders replaced.</summary>
    /// <remarks>It writes piece by piece, as whole copies of a page would cause a full garbage collection.</remarks>
    /// <param name="name">The template's file name.</param>
    /// <param name="textOf">Maps a placeholder to its HTML.</param>
    public static void Write(Stream stream, string name, Func<string, string> textOf)
    {
        using StreamWriter page = new(stream, new UTF8Encoding(), bufferSize: 1 << 14, leaveOpen: true);
        foreach ((int index, string piece) in Placeholder().Split(Resource(name)).Index())
        {
            // Splitting on a pattern with a group alternates the text with the placeholders' names.
            bool isPlaceholder = index % 2 == 1;
            page.Write(isPlaceholder ? textOf(piece) : piece);
        }
    }

    public static string Resource(string name)
    {
        using Stream stream = typeof(Template).Assembly.GetManifestResourceStream($"Page/{name}")
            ?? throw new FileNotFoundException("A part of the page is not in the assembly.", name);
        using StreamReader text = new(stream);
        return text.ReadToEnd();
    }

    /// <summary>The hash by which a content security policy allows an inline script or style.</summary>
    public static string Hash(string text) =>
        $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    [GeneratedRegex(@"\{\{(\w+)\}\}")]
    private static partial Regex Placeholder();
}

/// <summary>The shell-quoted arguments that all replay commands share.</summary>
/// <param name="Options">Trailing options with a leading space; usually empty.</param>
internal sealed record PageCommand(string File, string Options)
{
    /// <summary>The option that gives a command on a whole set the report's seeds; usually empty.</summary>
    public string Seeds { get; init; } = "";
}

/// <summary>A scenario's compressed data, as embedded in the HTML report.</summary>
/// <param name="Key">A cache key that detects changes to the scenario.</param>
/// <param name="Data">Deflated JSON in Base64, which cannot close a tag.</param>
internal sealed partial record PageBlock(string Scenario, string Key, string Data)
{
    /// <summary>The element's start. Its number changes with the shape of the data, so that a report keeps no block
    /// that its script cannot read.</summary>
    private const string Start = "<script type=\"text/plain\" data-layout=\"2\"";

    /// <summary>The block's HTML element. Scenario names and keys never need escaping.</summary>
    internal string Markup => $"{Start} data-scenario=\"{Scenario}\" data-key=\"{Key}\">{Data}</script>";

    public static PageBlock Of(PageScenario scenario, string key) =>
        new(scenario.Name, key, PageJson.Pack(scenario, PageJson.Default.PageScenario));

    /// <summary>Extracts the blocks from an HTML report.</summary>
    public static IEnumerable<PageBlock> ExtractFrom(string page) => Block().Matches(page)
        .Select(found => new PageBlock(found.Groups[1].Value, found.Groups[2].Value, found.Groups[3].Value));

    /// <summary>Matches a <see cref="Markup"/>, and captures its scenario, key and data.</summary>
    [GeneratedRegex($"""{Start} data-scenario="([^"]+)" data-key="(\w+)">([^<]+)</script>""")]
    private static partial Regex Block();
}

/// <summary>Serializes the data that the report's script reads.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(PageScenario))]
[JsonSerializable(typeof(PageBlock[]))]
[JsonSerializable(typeof(Overview))]
[JsonSerializable(typeof(ShellQuoting))]
internal sealed partial class PageJson : JsonSerializerContext
{
    /// <summary>The rules by which the script quotes the words of a command.</summary>
    public static string Serialize(ShellQuoting quoting) => JsonSerializer.Serialize(quoting, Default.ShellQuoting);

    /// <summary>A value as JSON, deflated, in Base64.</summary>
    public static string Pack<T>(T value, JsonTypeInfo<T> type)
    {
        using MemoryStream packed = new();
        using (ZLibStream compressor = new(packed, CompressionLevel.Optimal, leaveOpen: true))
            JsonSerializer.Serialize(compressor, value, type);
        return Convert.ToBase64String(packed.ToArray());
    }
}
