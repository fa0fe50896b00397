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
