using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A kind of recurring event in a run's timeline, such as switchovers. If there are too many, the timeline
/// lists the most important ones and counts the rest.</summary>
/// <param name="Plural">What its events are called when they are counted.</param>
/// <param name="Max">Up to this many are told one by one.</param>
/// <param name="IsPartial">Whether a run records only the largest, so that their number is a lower bound.</param>
internal sealed record EventSeries(string Plural, int Max = 3, bool IsPartial = false)
{
    /// <summary>The events of which a run has few, however long it is.</summary>
    public static readonly EventSeries Unique = new("events", int.MaxValue);

    /// <summary>The events that belong to a series, with the repeats of each merged.</summary>
    public static IEnumerable<StoryEvent> Merged(IEnumerable<StoryEvent> storyEvents, StoryWords words) => storyEvents
        .Where(storyEvent => storyEvent.Series is not null).OrderBy(storyEvent => storyEvent.At)
        .GroupBy(storyEvent => storyEvent.Series!).SelectMany(same => same.Key.Rows(same, words));

    /// <summary>Keeps the most important episodes, and replaces the others with one event that counts them. An episode
    /// is a lone event, or a start with its end.</summary>
    private IEnumerable<StoryEvent> Rows(IEnumerable<StoryEvent> storyEvents, StoryWords words)
    {
        var events = storyEvents.GroupBy(storyEvent => storyEvent.Episode ?? storyEvent)
            .OrderBy(same => same.First().Kind).ToArray();
        if (events.Length <= Max) return storyEvents;
        SimTime[] others = [.. events.Skip(Max - 1).Select(same => same.First().At).Order()];
        string text = IsPartial ? Invariant($"There are at least {others.Length} more {Plural}.")
            : Invariant($"There are {others.Length} more {Plural}, the last at {words.Time(others[^1])}.");
        return events.Take(Max - 1).SelectMany(same => same)
            .Append(new StoryEvent(others[0], StoryEventKind.Detail, text));
    }
}
