using System.IO;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;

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

    /// <summary>The colours, fonts and controls that all pages share, as CSS.</summary>
    public static string Theme { get; } = Template.Resource("theme.css");

    /// <summary>The sliders and fields that the report shares with <c>flowsim watch</c>.</summary>
    public static (string Script, string Style) Controls { get; } =
        (Template.Resource("controls.js"), Template.Resource("controls.css"));

    private static readonly string Style = Theme + Controls.Style + Template.Resource("page.css");

    /// <summary>The scenarios as the JSON that <c>FlowSim.show</c> draws in a page that is already open.</summary>
    public static string Data(IEnumerable<PageBlock> blocks) =>
        JsonSerializer.Serialize([.. blocks], PageJson.Default.PageBlockArray);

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
            "quoting" => WebUtility.HtmlEncode(PageJson.Of(ShellQuoting.Current)),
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
    public static PageBlock Of(PageScenario scenario, string key) =>
        new(scenario.Name, key, PageJson.Packed(scenario, PageJson.Default.PageScenario));

    /// <summary>The blocks of a page.</summary>
    public static IEnumerable<PageBlock> In(string page) => Block().Matches(page)
        .Select(found => new PageBlock(found.Groups[1].Value, found.Groups[2].Value, found.Groups[3].Value));

    [GeneratedRegex("""<script type="text/plain" data-scenario="([^"]+)" data-key="(\w+)">([^<]+)</script>""")]
    private static partial Regex Block();
}

/// <summary>The data of a page as its script reads it.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(PageScenario))]
[JsonSerializable(typeof(PageBlock[]))]
[JsonSerializable(typeof(Overview))]
[JsonSerializable(typeof(ShellQuoting))]
internal sealed partial class PageJson : JsonSerializerContext
{
    /// <summary>The rules by which the script quotes the words of a command.</summary>
    public static string Of(ShellQuoting quoting) => JsonSerializer.Serialize(quoting, Default.ShellQuoting);

    /// <summary>A value as JSON, deflated, in Base64.</summary>
    public static string Packed<T>(T value, JsonTypeInfo<T> type)
    {
        using MemoryStream packed = new();
        using (ZLibStream pack = new(packed, CompressionLevel.Optimal, leaveOpen: true))
            JsonSerializer.Serialize(pack, value, type);
        return Convert.ToBase64String(packed.ToArray());
    }
}
