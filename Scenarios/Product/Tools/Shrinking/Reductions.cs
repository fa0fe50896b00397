using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>The shrinker's reductions; each lists smaller candidate scenarios. They select YAML nodes by regular
/// expressions on paths such as <c>/faults[]/crash/count</c>, where <c>[]</c> is any item of a list.</summary>
internal static class Reductions
{
    /// <summary>
    /// Matches the YAML paths of possible failure causes. Other keys give the scenario's size and expectations.
    /// </summary>
    private static readonly Regex Cause = new(
        @"^/((faults|liars|set-config)\[\]|outages|upgrade|(parameters|network|processing)/[^/]+|sets\[\]/(?!name)[^/]+"
        + @"|pipeline/(behaviours\[\]|switches/[^/]+)|protocol/(governance|members)\[\])$");

    /// <summary>Matches the paths that are never removed: node counts, limits on a node selection, and the parameter
    /// set, whose name identifies the run.</summary>
    private static readonly Regex Unremovable =
        new(@"^/nodes|/(role|region|operator|count|share)$|^/sets(\[\]|\[\]/name)?$");

    /// <summary>Matches the YAML paths of values that the shrinker never reduces, because they are not sizes.</summary>
    private static readonly Regex NoSize = new(
        @"^/(name|question|profile|seeds|sets|parameters|network|processing|expect|upgrade/images)\b"
        + @"|^/set-config\[\]/values|/(target-view-time|weight|((initial-)?max-)?version|sensitivity|nodes\[\])$");

    private static readonly Regex NodeCountPath = new(@"^/nodes/(?!weight)|^/pipeline/clusters$|/count$");

    /// <summary>Matches the YAML paths of unitless values that determine timing.</summary>
    private static readonly Regex TimingPath = new("/([a-z-]*(views?|height)|safety-threshold|freeze-period)$");

    private static readonly Regex OtherRoles = new("^/nodes/(?!consensus|weight)");

    private static readonly string[] PlainProfiles =
        [.. Profile.BuiltIn.Where(name => Profile.Named(name).Model.Find(ModelFormat.Pipeline.Key) is null)];

    private static readonly string[] Counts = ["1", "2", "3", "5", "10"];
    private static readonly decimal[] Fractions = [0.01m, 0.02m, 0.05m, 0.1m, 0.2m, 0.3m, 0.5m];

    /// <summary>The size reductions, largest steps first.</summary>
    public static readonly IReadOnlyList<Func<YamlMapping, IEnumerable<YamlMapping>>> All =
        [FewerNodes, ScaleDownTimes, KeepOnlyConsensus, SelectByCount, RemoveOne, ReduceOneNumber];

    /// <summary>Removes one possible cause.</summary>
    public static IEnumerable<YamlMapping> FewerCauses(YamlMapping scenario) =>
        Edits.Without(scenario, path => Cause.IsMatch(path));

    /// <summary>Removes all possible causes of failure.</summary>
    public static YamlMapping RemoveFaults(YamlMapping scenario)
    {
        while (FewerCauses(scenario).FirstOrDefault() is { } reduced) scenario = reduced;
        return scenario;
    }

    /// <summary>Removes any one element, except those that <see cref="Unremovable"/> matches.</summary>
    private static IEnumerable<YamlMapping> RemoveOne(YamlMapping scenario) =>
        Edits.Without(scenario, path => !Unremovable.IsMatch(path));

    /// <summary>
    /// Copies of the scenario with only consensus nodes, one per consensus-only profile. The profile whose name is
    /// closest to the current profile's comes first.
    /// </summary>
    private static IEnumerable<YamlMapping> KeepOnlyConsensus(YamlMapping scenario)
    {
        string profile = ((YamlScalar)scenario.Find("profile")!).Text;
        if (PlainProfiles.Contains(profile)) return [];
        YamlMapping alone = scenario.Reworded((path, text) => OtherRoles.IsMatch(path) ? "0" : text)
            .With("pipeline", null).With("protocol", null);
        return PlainProfiles.OrderBy(other => Suggestions.Distance(other, profile))
            .ThenByDescending(other => other, StringComparer.Ordinal)
            .Select(other => alone.With("profile", Yaml.Word(other)));
    }

    /// <summary>Scales down all roles' node counts, and faulty nodes in proportion.</summary>
    private static IEnumerable<YamlMapping> FewerNodes(YamlMapping scenario) =>
        Scaled(scenario, (path, _) => NodeCountPath.IsMatch(path));

    /// <summary>Scales down times, views and heights, except those that <see cref="NoSize"/> matches.</summary>
    private static IEnumerable<YamlMapping> ScaleDownTimes(YamlMapping scenario) =>
        Scaled(scenario, (path, text) => !NoSize.IsMatch(path) && (TimingPath.IsMatch(path) || Amounts.IsTime(text)));

    /// <summary>Selects nodes by count instead of by share or by name, since those require a large network.</summary>
    private static IEnumerable<YamlMapping> SelectByCount(YamlMapping scenario) => Edits.One(scenario, (_, node) =>
    {
        if (node is not YamlMapping selector) return [];
        if (selector.Find("share") is not null)
            return Counts.Select(count => selector.With("share", null).With("count", Yaml.Word(count)));
        if (selector.Find("nodes") is not YamlList names) return [];
        return NodesFormat.Roles.Select(role => Choice(role.Name, names.Items.Count));
    });

    private static YamlMapping Choice(string role, int count) => Yaml.Mapping(("role", Yaml.Word(role)),
        ("count", Yaml.Word(count.ToString(CultureInfo.InvariantCulture))));

    /// <summary>Reduces one number.</summary>
    private static IEnumerable<YamlMapping> ReduceOneNumber(YamlMapping scenario) => Edits.One(scenario, (path, node) =>
        node is YamlScalar scalar && !NoSize.IsMatch(path)
            ? Amounts.Below(scalar.Text).Select(smaller => scalar with { Text = smaller })
            : []);

    private static IEnumerable<YamlMapping> Scaled(YamlMapping scenario, Func<string, string, bool> isSelected) =>
        from part in Fractions
        from roundsUp in (bool[])[false, true]
        select scenario.Reworded((path, text) => isSelected(path, text) ? Amounts.Part(text, part, roundsUp) : text);
}

/// <summary>Enumerates single edits of a scenario.</summary>
/// <remarks>A path locates a YAML node: <c>/faults[]/crash/count</c>. Containers that become empty are
/// removed.</remarks>
internal static class Edits
{
    /// <summary>All scenarios with one YAML node replaced, outermost first.</summary>
    /// <param name="replacements">The replacements for a node, given its path.</param>
    public static IEnumerable<YamlMapping> One(
        YamlMapping scenario, Func<string, YamlNode, IEnumerable<YamlNode>> replacements) =>
        One("", scenario, replacements).OfType<YamlMapping>();

    /// <summary>All scenarios with one part removed: outer parts first, and large chunks of a list first.</summary>
    /// <param name="isSelected">Selects the removable paths.</param>
    public static IEnumerable<YamlMapping> Without(YamlMapping scenario, Predicate<string> isSelected) =>
        One(scenario, (path, node) => node switch
        {
            YamlMapping mapping => mapping.Entries.Where(entry => isSelected($"{path}/{entry.Key.Text}"))
                .Select(entry => mapping with { Entries = [.. mapping.Entries.Where(other => other != entry)] }),
            YamlList { Items: var items } list when isSelected($"{path}[]") => ListChunks(items.Count)
                .Select(part => list with { Items = [.. items.Take(part.Start), .. items.Skip(part.End)] }),
            _ => [],
        });

    private static IEnumerable<(int Start, int End)> ListChunks(int count)
    {
        for (int size = count > 3 ? count / 2 : 1; size > 0; size /= 2)
        {
            for (int start = 0; start < count; start += size) yield return (start, int.Min(start + size, count));
        }
    }

    private static IEnumerable<YamlNode> One(
        string path, YamlNode node, Func<string, YamlNode, IEnumerable<YamlNode>> replacements)
    {
        IEnumerable<YamlNode> inside = node switch
        {
            YamlMapping { Entries: var entries } mapping => entries.Index().SelectMany(at =>
                One($"{path}/{at.Item.Key.Text}", at.Item.Value, replacements).Select(value => mapping with
                {
                    Entries = With(entries, at.Index, IsEmpty(value) ? null : at.Item with { Value = value }),
                })),
            YamlList { Items: var items } list => items.Index().SelectMany(at =>
                One($"{path}[]", at.Item, replacements).Select(item => list with
                {
                    Items = With(items, at.Index, IsEmpty(item) ? null : item),
                })),
            _ => [],
        };
        return replacements(path, node).Concat(inside);
    }

    private static bool IsEmpty(YamlNode node) =>
        node is YamlMapping { Entries.Count: 0 } or YamlList { Items.Count: 0 };

    /// <summary>A copy with one item replaced, or removed if the replacement is null.</summary>
    private static IReadOnlyList<T> With<T>(IReadOnlyList<T> all, int index, T? other)
        where T : class => [.. all.Take(index), .. other is null ? [] : (T[])[other], .. all.Skip(index + 1)];
}

/// <summary>Reduces amounts as written in files: <c>94</c>, <c>30%</c>, <c>1h30m</c>, <c>100s..200s</c>.</summary>
/// <remarks>Round amounts are easy to read, and there are few of them to try.</remarks>
internal static class Amounts
{
    private static readonly Regex Duration = new(@"^\d[\d.]*(ns|us|µs|ms|s|m|h)(\d[\d.]*(ns|us|µs|ms|s|m|h))*$");
    private static readonly Regex Number = new(@"^(\d+(?:\.\d+)?)(\D*)$");
    private static readonly decimal[] Round = [1, 2, 3, 4, 5, 7];

    /// <summary>Whether a text is a duration or a period.</summary>
    public static bool IsTime(string text) => Duration.IsMatch(text.Split("..")[0]);

    /// <summary>The round amounts below the given one, ascending; empty if the text is not an amount.</summary>
    public static IEnumerable<string> Below(string text)
    {
        if (text.Split("..") is [var from, var until])
        {
            return Below(from).Select(smaller => $"{smaller}..{until}")
                .Concat(Below(until).Select(smaller => $"{from}..{smaller}"));
        }

        return Parse(text) is { } amount ? Below(amount.Number).Select(smaller => Text(smaller, amount.Unit)) : [];
    }

    /// <summary>A round amount near a fraction of the given one; other text is unchanged.</summary>
    public static string Part(string text, decimal part, bool roundsUp)
    {
        if (text.Split("..") is [var from, var until])
            return $"{Part(from, part, roundsUp)}..{Part(until, part, roundsUp)}";
        if (Parse(text) is not var (number, unit) || number <= 0) return text;
        decimal wanted = number * part;
        decimal[] round = [.. Below(number), number];
        return Text(roundsUp ? round.First(value => value >= wanted) : round.Last(value => value <= wanted), unit);
    }

    private static (decimal Number, string Unit)? Parse(string text)
    {
        if (Duration.IsMatch(text))
        {
            long length = GoDuration.Parse(text).Nanoseconds;
            return length < SimDuration.NanosecondsPerSecond
                ? ((decimal)length / SimDuration.NanosecondsPerMillisecond, "ms")
                : ((decimal)length / SimDuration.NanosecondsPerSecond, "s");
        }

        return Number.Match(text) is { Success: true, Groups: var parts }
            ? (decimal.Parse(parts[1].ValueSpan, CultureInfo.InvariantCulture), parts[2].Value)
            : null;
    }

    /// <summary>For 25: 0, 1, 2, 3, 4, 5, 7, 10 and 20.</summary>
    private static IEnumerable<decimal> Below(decimal number)
    {
        if (number > 0) yield return 0;
        decimal size = 1;
        while (size > number) size /= 10;
        for (; size < number; size *= 10)
        {
            foreach (decimal round in Round)
            {
                if (round * size < number) yield return round * size;
            }
        }
    }

    private static string Text(decimal number, string unit) => number == 0 && unit is "ms" ? "0s"
        : number.ToString("0.#########", CultureInfo.InvariantCulture) + unit;
}
