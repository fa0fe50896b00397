namespace FlowSim.Scenarios.Reference;

/// <summary>Names the types of values that many keys share, so that the key reference describes each once.</summary>
/// <param name="valueDescriptions">For every key, the description of what it accepts, such as "a duration, 0s to
/// 8784h".</param>
internal sealed class KeyTypes(IReadOnlyList<string> valueDescriptions)
{
    public const string Heading = "Types";

    /// <summary>Each type's name, and how its description begins. The type is the shortest description that begins
    /// so.</summary>
    private static readonly (string Name, string Start)[] DescriptionStarts =
    [
        ("name", "a name such as"),
        ("role", "collection | consensus"),
        ("percentage", "a percentage such as"),
        ("share", "a share such as"),
        ("size", "a size such as"),
        ("period", "a period such as"),
        ("blocks", "a number of blocks, or"),
        ("bound", "a number in the metric's unit"),
        ("time", "a duration, 0s to 8784h"),
        ("relative time", "a duration, 0s to 24h, or a relative"),
        ("short time", "a duration such as 5ms, or one of"),
        ("long time", "a duration such as 5m, or one of"),
        ("factor or short time", "a factor such as"),
    ];

    private readonly (string Name, string Description)[] types =
        [.. DescriptionStarts.Select(type => (type.Name, ShortestStartingWith(valueDescriptions, type.Start)))];

    public IEnumerable<string[]> Rows => types.Select(string[] (type) => [type.Name, type.Description]);

    /// <summary>For a value's description, a link to its type if that has a name; otherwise a shorter
    /// description.</summary>
    public string LinkOrShorten(string value)
    {
        if (Array.Find(types, type => type.Description == value).Name is { } name)
            return $"[{name}]({Page.Anchor(Heading)})";
        return value.Split(", ", 2) switch
        {
            ["a whole number", var limits] => $"integer, {limits}",
            ["a number", var limits] => $"number, {limits}",
            ["a duration", var limits] => $"duration, {limits}",
            _ => value,
        };
    }

    private static string ShortestStartingWith(IEnumerable<string> descriptions, string start) => descriptions
        .Where(text => text.StartsWith(start, StringComparison.Ordinal)).OrderBy(text => text.Length).First();
}
