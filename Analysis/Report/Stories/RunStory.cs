using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>An event's role in a story, the most important first. A shortened story drops the last kinds
/// first.</summary>
internal enum StoryEventKind : byte { Cause, Outcome, Plan, Response, Trouble, Progress, Detail }

/// <summary>What was planned in a run, what went wrong and why, and how it was detected and repaired.</summary>
/// <param name="Headline">The outcome and its cause, in a sentence.</param>
/// <param name="Events">The events, in order.</param>
/// <param name="View">The view in which the main problem began; null without one.</param>
internal sealed record RunStory(string Headline, IReadOnlyList<StoryEvent> Events, ulong? View)
{
    private const int MaxLineWidth = 120;

    /// <summary>Converts simulated times to real ones; null if they are the same.</summary>
    public RunClock? Clock { get; private init; }

    /// <summary>The events of the short timeline, in which long series of repeats are counted.</summary>
    public IReadOnlyList<StoryEvent> MainEvents { get; private init; } = [];

    /// <summary>The periods that the story reports as stalls of collection, in any cluster.</summary>
    public IReadOnlyList<Outage> CollectionStalls { get; private init; } = [];

    /// <summary>Whether it tells more than that the run starts and ends.</summary>
    public bool HasEvents => Events.Count > 2;

    /// <summary>How to read its times; null without time compression.</summary>
    public string? TimeNote => Clock is null ? null
        : Invariant($"Time is compressed {Clock.Factor}x; the story's times are real, and its blocks are simulated.");

    /// <summary>The event to show first: the main cause, or else the last of the most important events.</summary>
    /// <remarks>The run's start and end, which are the first and the last event, are not candidates. The lowest
    /// <see cref="StoryEventKind"/> is the most important.</remarks>
    public StoryEvent KeyEvent => Events.FirstOrDefault(storyEvent => storyEvent.IsMainCause)
        ?? Events.SkipLast(1).Skip(1).Reverse().MinBy(storyEvent => storyEvent.Kind) ?? Events[0];

    /// <summary>Tells the story of a run.</summary>
    public static RunStory Of(RunSpec spec, Measurement run, RecordedTimeline timeline)
    {
        var clock = RunClock.Of(run);
        StoryWords words = new(spec, clock);
        DisruptionEvents disruptions = new(spec, run, timeline, words);
        NodeEvents nodes = new(spec, run, timeline, words);
        StoryEvent[] plan =
        [
            .. new PlanEvents(spec, run, timeline, words).All(), .. ProcedureEvents.Describe(spec, timeline),
            .. LiveChangeEvents.Describe(spec, timeline, words),
        ];
        StoryEvent[] problems = [.. new FateEvents(run, timeline, words).All(), .. disruptions.All()];
        StoryEvent[] All(bool byWave) => [.. plan, .. nodes.All(byWave), .. problems];
        return new RunStory(disruptions.Headline, InOrder(All(byWave: false), words), disruptions.View)
        {
            Clock = clock,
            CollectionStalls = disruptions.CollectionStalls,
            MainEvents = InOrder(EventSeries.MergeRepeats(All(byWave: true), words), words),
        };
    }

    /// <summary>The results of a single run: its main events in real time, with repeats merged.</summary>
    public IEnumerable<(string Time, string Text)> Timeline() =>
        MainEvents.Select(storyEvent => (StoryWords.Time(storyEvent.At, Clock), storyEvent.Gist));

    /// <summary>The story as at most so many lines. It omits the least important events, and says so.</summary>
    /// <param name="columns">The terminal's width; null for none. A narrow one gets the same events in more lines.
    /// </param>
    public IReadOnlyList<string> Lines(int maxLines, int? columns = null)
    {
        int timeWidth = Events.Max(storyEvent => StoryWords.Time(storyEvent.At, Clock).Length) + 2;
        int[] lineCounts = [.. Events.Select(storyEvent => WrapEvent(storyEvent, timeWidth, MaxLineWidth).Length)];
        int freeLines = maxLines - Opening(MaxLineWidth).Count(), linesForNote = 0;

        // The note on omitted events needs lines too, and freeing those can lengthen it.
        SortedSet<int> shown = SelectEvents(lineCounts, freeLines);
        while (OmissionNote(shown, timeWidth, MaxLineWidth).Count() > linesForNote)
        {
            linesForNote++;
            shown = SelectEvents(lineCounts, freeLines - linesForNote);
        }

        int width = Math.Min(MaxLineWidth, columns ?? MaxLineWidth);
        return [.. Opening(width), .. shown.SelectMany(i => WrapEvent(Events[i], timeWidth, width)),
            .. OmissionNote(shown, timeWidth, width)];
    }

    /// <summary>The indexes of the most important events that fit into so many lines.</summary>
    private SortedSet<int> SelectEvents(int[] lineCounts, int freeLines)
    {
        SortedSet<int> shown = [];
        foreach (int i in Enumerable.Range(0, lineCounts.Length).OrderBy(i => Events[i].Kind))
        {
            if (lineCounts[i] <= freeLines && shown.Add(i)) freeLines -= lineCounts[i];
        }

        return shown;
    }

    private IEnumerable<string> OmissionNote(SortedSet<int> shown, int timeWidth, int width)
    {
        StoryEvent[] omitted = [.. Events.Where((_, i) => !shown.Contains(i))];
        if (omitted is []) return [];
        string[] outcomes = [.. omitted.Select(storyEvent => storyEvent.Outcome).OfType<string>().Distinct()];
        string indent = new(' ', timeWidth + 2), outcomeNote =
            outcomes is [] ? "" : $", in which {Strings.Listed(outcomes)}";
        return TerminalLines.Wrapped(
            $"{indent}({Strings.Count(omitted.Length, "more event")} omitted{outcomeNote})", width, indent);
    }

    /// <summary>Sorts events by time. A stall is dated from the last progress, so among events with the same printed
    /// time it is moved behind its cause.</summary>
    private static StoryEvent[] InOrder(IEnumerable<StoryEvent> storyEvents, StoryWords words) =>
        [.. storyEvents.OrderBy(storyEvent => storyEvent.At).GroupBy(storyEvent => words.Time(storyEvent.At))
            .SelectMany(same => same.OrderBy(storyEvent => storyEvent.ReportedAt))];

    private IEnumerable<string> Opening(int width) =>
        ((string?[])[Headline, TimeNote]).OfType<string>().SelectMany(text => TerminalLines.Wrapped(text, width, ""));

    private string[] WrapEvent(StoryEvent storyEvent, int timeWidth, int width) => [.. TerminalLines.Wrapped(
        $"{StoryWords.Time(storyEvent.At, Clock).PadLeft(timeWidth)}  {storyEvent.Text}",
        width, new string(' ', timeWidth + 2))];
}

/// <summary>What follows a count of nodes: nothing, example names, or regions. Regions are named only for faults, as
/// other groups of nodes match a region only by chance.</summary>
internal enum Naming : byte { Short, Examples, Regions }

/// <summary>Formats the nodes and times of a story.</summary>
internal sealed class StoryWords(RunSpec spec, RunClock? clock)
{
    private const int MaxNamed = 5, MaxRegions = 2, MaxTimes = 4;

    private readonly Dictionary<string, int> indexByName =
        spec.Nodes.Index().ToDictionary(node => node.Item.Name, node => node.Index);

    /// <summary>The real time of an event. Hours keep their seconds, so that close events stay distinct.</summary>
    public static string Time(SimTime at, RunClock? clock)
    {
        long seconds = (long)Math.Round(clock?.Real(at.TotalSeconds) ?? at.TotalSeconds, MidpointRounding.AwayFromZero);
        return clock is null && seconds < CompressionText.HoursFrom.TotalSeconds ? Invariant($"{seconds:N0} s")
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
