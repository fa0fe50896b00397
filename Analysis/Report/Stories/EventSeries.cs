using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A kind of recurring event in a run's timeline, such as switchovers. If there are too many, the timeline
/// lists the most important ones and counts the rest.</summary>
/// <param name="Plural">What its events are called when they are counted.</param>
/// <param name="MaxListed">Up to this many are told one by one.</param>
/// <param name="IsPartial">Whether a run records only the largest, so that their number is a lower bound.</param>
internal sealed record EventSeries(string Plural, int MaxListed = 3, bool IsPartial = false)
{
    /// <summary>The events of which a run has few, however long it is.</summary>
    public static readonly EventSeries Unique = new("events", int.MaxValue);

    /// <summary>The events that belong to a series, with the repeats of each merged.</summary>
    public static IEnumerable<StoryEvent> MergeRepeats(IEnumerable<StoryEvent> storyEvents,
        StoryWords words) => storyEvents
        .Where(storyEvent => storyEvent.Series is not null).OrderBy(storyEvent => storyEvent.At)
        .GroupBy(storyEvent => storyEvent.Series!).SelectMany(same => same.Key.Shorten(same, words));

    /// <summary>Keeps the most important episodes, and replaces the others with one event that counts them. An episode
    /// is a lone event, or a start with its end.</summary>
    private IEnumerable<StoryEvent> Shorten(IEnumerable<StoryEvent> storyEvents, StoryWords words)
    {
        var episodes = storyEvents.GroupBy(storyEvent => storyEvent.Episode ?? storyEvent)
            .OrderBy(same => same.First().Kind).ToArray();
        if (episodes.Length <= MaxListed) return storyEvents;
        SimTime[] omittedTimes = [.. episodes.Skip(MaxListed - 1).Select(same => same.First().At).Order()];
        string text = IsPartial ? Invariant($"There are at least {omittedTimes.Length} more {Plural}.")
            : Invariant($"There are {omittedTimes.Length} more {Plural}, the last at {words.Time(omittedTimes[^1])}.");
        return episodes.Take(MaxListed - 1).SelectMany(same => same)
            .Append(new StoryEvent(omittedTimes[0], StoryEventKind.Detail, text));
    }
}
