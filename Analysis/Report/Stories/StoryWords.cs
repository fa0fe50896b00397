using FlowSim.Analysis.Comparison;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Formats the nodes and times of a story.</summary>
internal sealed class StoryWords(RunSpec spec, RunClock? clock)
{
    private const int MaxNamed = 5, MaxRegions = 2, MaxTimes = 4;

    private readonly Dictionary<string, int> indexByName =
        spec.Nodes.Index().ToDictionary(node => node.Item.Name, node => node.Index);

    /// <summary>The real time of an event. Hours keep their seconds, so that close events stay distinct.</summary>
    public static string Time(SimTime at, RunClock? clock) =>
        RealTime(clock?.Real(at.TotalSeconds) ?? at.TotalSeconds, isCompressed: clock is not null);

    public static string RealTime(double realSeconds, bool isCompressed)
    {
        long seconds = (long)Math.Round(realSeconds, MidpointRounding.AwayFromZero);
        return !isCompressed && seconds < CompressionText.HoursFrom.TotalSeconds ? Invariant($"{seconds:N0} s")
            : Notation.Clock.Text(seconds).Text;
    }

    public string Time(SimTime at) => Time(at, clock);

    public string[] Names(IEnumerable<int> nodes) =>
        [.. nodes.Distinct().Order().Select(node => spec.Nodes[node].Name)];

    /// <summary>A subject and its verb: <c>execution-001 and -004 stop</c>.</summary>
    /// <param name="predicate">What they do, beginning with a verb in the plural.</param>
    public string Clause(IReadOnlyList<string> nodes, string predicate, Naming naming = Naming.Examples) =>
        $"{Nodes(nodes, naming)} {(nodes.Count > 1 ? predicate : Strings.Singular(predicate))}";

    /// <summary>A few nodes by name; more by their number and role, with their regions or the first names.</summary>
    public string Nodes(IEnumerable<string> names, Naming naming = Naming.Examples)
    {
        NodeSpec[] nodes =
            [.. names.Select(name => indexByName[name]).Distinct().Order().Select(node => spec.Nodes[node])];
        bool isOneRole = nodes.All(node => node.Role == nodes[0].Role);
        NodeSpec[] peers = [.. spec.Nodes.Where(node => !isOneRole || node.Role == nodes[0].Role)];
        string kind = isOneRole ? Strings.NodesOf(nodes[0].Role) : "nodes";
        if (nodes.Length == peers.Length && peers.Length > 2) return Invariant($"all {peers.Length} {kind}");
        string[] listed = [.. nodes.Select((node, i) => i > 0 ? Short(node.Name, nodes[i - 1].Name) : node.Name)];
        int[] regions = [.. nodes.Select(node => node.Region).Distinct().Order()];
        string place = Strings.Joined(regions.Select(region => spec.Network.Regions[region]), "and");

        // Regions are named only if these are all such nodes in them, and that is shorter than naming the nodes.
        bool fillsRegions = naming is Naming.Regions && regions.Length <= Math.Min(MaxRegions, nodes.Length - 1)
            && nodes.Length < peers.Length && peers.Count(node => regions.Contains(node.Region)) == nodes.Length;
        if (nodes.Length <= MaxNamed)
            return Strings.Joined(listed, "and") + (fillsRegions && regions is [_] ? $" (in {place})" : "");
        if (fillsRegions) return Invariant($"all {nodes.Length} {kind} in {place}");
        return Invariant($"{nodes.Length} of {peers.Length} {kind}")
            + (isOneRole && naming is not Naming.Short ? $" ({listed[0]}, {listed[1]}, …)" : "");
    }

    /// <summary>Splits events of one kind into those at the first time, and an aside on the other nodes, such as <c>
    /// (then execution-002 at 95 s)</c>.</summary>
    /// <param name="mayShareClause">Whether an event may share the clause of the first.</param>
    public (T[] First, string Later) SplitByTime<T>(
        IEnumerable<T> events, Func<T, (string Node, SimTime At)> read, Predicate<T> mayShareClause)
    {
        T[] all = [.. events.OrderBy(entry => read(entry).At).DistinctBy(entry => read(entry).Node)];
        T[] first = [.. all.Where(entry => mayShareClause(entry) && IsAtOnce(read(all[0]).At, read(entry).At))];
        var later = all.Except(first).Select(read).GroupBy(entry => Time(entry.At), entry => entry.Node).ToArray();
        if (later is []) return (first, "");
        IEnumerable<string> laterClauses = later.Select(same => $"{Nodes(same, Naming.Short)} at {same.Key}");
        return (first, later.Length > MaxTimes ? Invariant($" ({all.Length - first.Length} more by {later[^1].Key})")
            : $" (then {string.Join(", ", laterClauses)})");

        bool IsAtOnce(SimTime from, SimTime at) => Time(from) == Time(at) || (at - from).TotalSeconds < 0.5;
    }

    /// <summary>Adds a full stop to a clause that begins with nodes. Of the possible openings, only the word "all" is
    /// capitalized, because a node's name keeps its case.</summary>
    public static string Sentence(string text) =>
        (text.StartsWith("all ", StringComparison.Ordinal) ? MetricFormatter.Capitalized(text) : text) + ".";

    /// <summary>After <c>execution-001</c>, <c>execution-004</c> becomes <c>-004</c>.</summary>
    private static string Short(string name, string previous)
    {
        int dash = name.LastIndexOf('-');
        bool hasSamePrefix = dash > 0 && previous.LastIndexOf('-') == dash
            && previous.StartsWith(name[..dash], StringComparison.Ordinal);
        return hasSamePrefix ? name[dash..] : name;
    }
}
