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
    private static readonly Regex CausePath = new(
        @"^/((faults|liars|set-config)\[\]|outages|upgrade|(parameters|network|processing)/[^/]+|sets\[\]/(?!name)[^/]+"
        + @"|pipeline/(behaviours\[\]|switches/[^/]+)|protocol/(governance|members)\[\])$");

    /// <summary>Matches the paths that are never removed: node counts, limits on a node selection, and the parameter
    /// set, whose name identifies the run.</summary>
    private static readonly Regex UnremovablePath =
        new(@"^/nodes|/(role|region|operator|count|share)$|^/sets(\[\]|\[\]/name)?$");

    /// <summary>Matches the YAML paths of values that the shrinker never reduces, because they are not sizes.</summary>
    private static readonly Regex IrreduciblePath = new(
        @"^/(name|question|profile|seeds|sets|parameters|network|processing|expect|upgrade/images)\b"
        + @"|^/set-config\[\]/values|/(target-view-time|weight|((initial-)?max-)?version|sensitivity|nodes\[\])$");

    private static readonly Regex NodeCountPath = new(@"^/nodes/(?!weight)|^/pipeline/clusters$|/count$");

    /// <summary>Matches the YAML paths of unitless values that determine timing.</summary>
    private static readonly Regex TimingPath = new("/([a-z-]*(views?|height)|safety-threshold|freeze-period)$");

    private static readonly Regex NonConsensusCountPath = new("^/nodes/(?!consensus|weight)");

    private static readonly string[] ConsensusOnlyProfiles =
        [.. Profile.BuiltIn.Where(name => Profile.Named(name).Model.Find(ModelFormat.Pipeline.Key) is null)];

    private static readonly string[] CandidateCounts = ["1", "2", "3", "5", "10"];
    private static readonly decimal[] ScaleFactors = [0.01m, 0.02m, 0.05m, 0.1m, 0.2m, 0.3m, 0.5m];

    /// <summary>The size reductions, largest steps first.</summary>
    public static readonly IReadOnlyList<Func<YamlMapping, IEnumerable<YamlMapping>>> All =
        [FewerNodes, ScaleDownTimes, KeepOnlyConsensus, SelectByCount, RemoveOne, ReduceOneNumber];

    /// <summary>Removes one possible cause.</summary>
    public static IEnumerable<YamlMapping> FewerCauses(YamlMapping scenario) =>
        Edits.RemoveOne(scenario, path => CausePath.IsMatch(path));

    /// <summary>Removes all possible causes of failure.</summary>
    public static YamlMapping RemoveFaults(YamlMapping scenario)
    {
        while (FewerCauses(scenario).FirstOrDefault() is { } reduced) scenario = reduced;
        return scenario;
    }

    /// <summary>Removes any one element, except those that <see cref="UnremovablePath"/> matches.</summary>
    private static IEnumerable<YamlMapping> RemoveOne(YamlMapping scenario) =>
        Edits.RemoveOne(scenario, path => !UnremovablePath.IsMatch(path));

    /// <summary>
    /// Copies of the scenario with only consensus nodes, one per consensus-only profile. The profile whose name is
    /// closest to the current profile's comes first.
    /// </summary>
    private static IEnumerable<YamlMapping> KeepOnlyConsensus(YamlMapping scenario)
    {
        string profile = ((YamlScalar)scenario.Find("profile")!).Text;
        if (ConsensusOnlyProfiles.Contains(profile)) return [];
        YamlMapping consensusOnly = scenario.MapScalars((path, text) => NonConsensusCountPath.IsMatch(path) ? "0"
            : text)
            .With("pipeline", null).With("protocol", null);
        return ConsensusOnlyProfiles.OrderBy(other => Suggestions.Distance(other, profile))
            .ThenByDescending(other => other, StringComparer.Ordinal)
            .Select(other => consensusOnly.With("profile", Yaml.Word(other)));
    }

    /// <summary>Scales down all roles' node counts, and faulty nodes in proportion.</summary>
    private static IEnumerable<YamlMapping> FewerNodes(YamlMapping scenario) =>
        Scaled(scenario, (path, _) => NodeCountPath.IsMatch(path));

    /// <summary>Scales down times, views and heights, except those that <see cref="IrreduciblePath"/>
    /// matches.</summary>
    private static IEnumerable<YamlMapping> ScaleDownTimes(YamlMapping scenario) =>
        Scaled(scenario, (path, text) => !IrreduciblePath.IsMatch(path)
            && (TimingPath.IsMatch(path) || Amounts.IsTime(text)));

    /// <summary>Selects nodes by count instead of by share or by name, since those require a large network.</summary>
    private static IEnumerable<YamlMapping> SelectByCount(YamlMapping scenario) => Edits
        .ReplaceOne(scenario, (_, node) =>
    {
        if (node is not YamlMapping selector) return [];
        if (selector.Find("share") is not null)
            return CandidateCounts.Select(count => selector.With("share", null).With("count", Yaml.Word(count)));
        if (selector.Find("nodes") is not YamlList names) return [];
        return NodesFormat.Roles.Select(role => SelectorOf(role.Name, names.Items.Count));
    });

    private static YamlMapping SelectorOf(string role, int count) => Yaml.Mapping(("role", Yaml.Word(role)),
        ("count", Yaml.Word(count.ToString(CultureInfo.InvariantCulture))));

    /// <summary>Reduces one number.</summary>
    private static IEnumerable<YamlMapping> ReduceOneNumber(YamlMapping scenario) => Edits
        .ReplaceOne(scenario, (path, node) =>
        node is YamlScalar scalar && !IrreduciblePath.IsMatch(path)
            ? Amounts.Below(scalar.Text).Select(smaller => scalar with { Text = smaller })
            : []);

    private static IEnumerable<YamlMapping> Scaled(YamlMapping scenario, Func<string, string, bool> isSelected) =>
        from fraction in ScaleFactors
        from roundsUp in (bool[])[false, true]
        select scenario.MapScalars((path, text) => isSelected(path, text) ? Amounts.Scale(text, fraction, roundsUp)
            : text);
}

/// <summary>Enumerates single edits of a scenario.</summary>
/// <remarks>A path locates a YAML node: <c>/faults[]/crash/count</c>. Containers that become empty are
/// removed.</remarks>
internal static class Edits
{
    /// <summary>All scenarios with one YAML node replaced, outermost first.</summary>
    /// <param name="replacements">The replacements for a node, given its path.</param>
    public static IEnumerable<YamlMapping> ReplaceOne(
        YamlMapping scenario, Func<string, YamlNode, IEnumerable<YamlNode>> replacements) =>
        ReplaceOne("", scenario, replacements).OfType<YamlMapping>();

    /// <summary>All scenarios with one part removed: outer parts first, and large chunks of a list first.</summary>
    /// <param name="isSelected">Selects the removable paths.</param>
    public static IEnumerable<YamlMapping> RemoveOne(YamlMapping scenario, Predicate<string> isSelected) =>
        ReplaceOne(scenario, (path, node) => node switch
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

    private static IEnumerable<YamlNode> ReplaceOne(
        string path, YamlNode node, Func<string, YamlNode, IEnumerable<YamlNode>> replacements)
    {
        IEnumerable<YamlNode> innerEdits = node switch
        {
            YamlMapping { Entries: var entries } mapping => entries.Index().SelectMany(child =>
                ReplaceOne($"{path}/{child.Item.Key.Text}", child.Item.Value, replacements).Select(value => mapping with
                {
                    Entries =
                        ReplaceAt(entries, child.Index, IsEmpty(value) ? null : child.Item with { Value = value }),
                })),
            YamlList { Items: var items } list => items.Index().SelectMany(child =>
                ReplaceOne($"{path}[]", child.Item, replacements).Select(item => list with
                {
                    Items = ReplaceAt(items, child.Index, IsEmpty(item) ? null : item),
                })),
            _ => [],
        };
        return replacements(path, node).Concat(innerEdits);
    }

    private static bool IsEmpty(YamlNode node) =>
        node is YamlMapping { Entries.Count: 0 } or YamlList { Items.Count: 0 };

    /// <summary>A copy with one item replaced, or removed if the replacement is null.</summary>
    private static IReadOnlyList<T> ReplaceAt<T>(IReadOnlyList<T> all, int index, T? replacement)
        where T : class =>
            [.. all.Take(index), .. replacement is null ? [] : (T[])[replacement], .. all.Skip(index + 1)];
}

/// <summary>Reduces amounts as written in files: <c>94</c>, <c>30%</c>, <c>1h30m</c>, <c>100s..200s</c>.</summary>
/// <remarks>Round amounts are easy to read, and there are few of them to try.</remarks>
internal static class Amounts
{
    private static readonly Regex DurationPattern = new(@"^\d[\d.]*(ns|us|µs|ms|s|m|h)(\d[\d.]*(ns|us|µs|ms|s|m|h))*$");
    private static readonly Regex NumberWithUnitPattern = new(@"^(\d+(?:\.\d+)?)(\D*)$");
    private static readonly decimal[] RoundDigits = [1, 2, 3, 4, 5, 7];

    /// <summary>Whether a text is a duration or a period.</summary>
    public static bool IsTime(string text) => DurationPattern.IsMatch(text.Split("..")[0]);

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
    public static string Scale(string text, decimal fraction, bool roundsUp)
    {
        if (text.Split("..") is [var from, var until])
            return $"{Scale(from, fraction, roundsUp)}..{Scale(until, fraction, roundsUp)}";
        if (Parse(text) is not var (number, unit) || number <= 0) return text;
        decimal wanted = number * fraction;
        decimal[] round = [.. Below(number), number];
        return Text(roundsUp ? round.First(value => value >= wanted) : round.Last(value => value <= wanted), unit);
    }

    private static (decimal Number, string Unit)? Parse(string text)
    {
        if (DurationPattern.IsMatch(text))
        {
            long length = GoDuration.Parse(text).Nanoseconds;
            return length < SimDuration.NanosecondsPerSecond
                ? ((decimal)length / SimDuration.NanosecondsPerMillisecond, "ms")
                : ((decimal)length / SimDuration.NanosecondsPerSecond, "s");
        }

        return NumberWithUnitPattern.Match(text) is { Success: true, Groups: var parts }
            ? (decimal.Parse(parts[1].ValueSpan, CultureInfo.InvariantCulture), parts[2].Value)
            : null;
    }

    /// <summary>For 25: 0, 1, 2, 3, 4, 5, 7, 10 and 20.</summary>
    private static IEnumerable<decimal> Below(decimal number)
    {
        if (number > 0) yield return 0;
        decimal powerOfTen = 1;
        while (powerOfTen > number) powerOfTen /= 10;
        for (; powerOfTen < number; powerOfTen *= 10)
        {
            foreach (decimal round in RoundDigits)
            {
                if (round * powerOfTen < number) yield return round * powerOfTen;
            }
        }
    }

    private static string Text(decimal number, string unit) => number == 0 && unit is "ms" ? "0s"
        : number.ToString("0.#########", CultureInfo.InvariantCulture) + unit;
}
