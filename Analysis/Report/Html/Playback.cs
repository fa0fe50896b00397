using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Report.Html.RunReplay;

namespace FlowSim.Analysis.Report.Html;

/// <summary>What the Replay tab adds to the node timeline of a run: its story, its chain and its partitions.</summary>
/// <param name="Opens">The index of the chapter that is shown first.</param>
/// <param name="Omitted">How many minor chapters are left out.</param>
/// <param name="Resolution">The milliseconds between the samples of a long run's series; otherwise 1.</param>
/// <param name="Series">The view, its leader, and the heights from proposed to sealed.</param>
internal sealed record Playback(string Headline, IReadOnlyList<DrawnEvent> Chapters, int Opens, int Omitted,
    long Resolution, IReadOnlyList<DrawnSteps> Series, IReadOnlyList<DrawnPartition> Partitions)
{
    private const int MaxChapters = 100;

    /// <summary>Where the cells of the table open the run, by their <see cref="Cell.Event"/>.</summary>
    public IReadOnlyDictionary<string, DrawnMoment>? Moments { get; init; }

    public static Playback? Of(PlayedRun run)
    {
        if (run is not { Timeline: { } timeline, Story: { } story }) return null;
        StoryEvent keyEvent = story.KeyEvent;
        Dictionary<string, StoryMoment> moments = new StoryMoments(run, timeline, story).ListByEvent();
        HashSet<StoryEvent?> linkedEvents = [keyEvent, .. moments.Values.Select(moment => moment.StoryEvent)];

        // A long story keeps the events that something links to, and then the most important kinds.
        StoryEvent[] chapters = [.. story.Events.Index()
            .OrderByDescending(entry => linkedEvents.Contains(entry.Item)).ThenBy(entry => entry.Item.Kind)
            .Take(MaxChapters)
            .OrderBy(entry => entry.Index).Select(entry => entry.Item)];
        var nodeIndexByName = run.Nodes.Index().ToDictionary(entry => entry.Item.Name, entry => entry.Index);

        // The last two series are the executed and sealed heights, which a run without a pipeline lacks.
        const int PipelineSeries = 2;
        return new Playback(story.Headline, [.. chapters.Select(ChapterOf)],
            Opens: Array.IndexOf(chapters, keyEvent), Omitted: story.Events.Count - chapters.Length,
            timeline.Series.Max(series => series.Resolution),
            [.. timeline.Series.SkipLast(run.HasPipeline ? 0 : PipelineSeries).Select(DrawnSteps.Of)],
            [.. run.Partitions.Select(period => new DrawnPartition(ToSeconds(period.During.From)!.Value,
                period.During.Until <= run.End ? ToSeconds(period.During.Until) : null, period.Sides, period.Names))])
        {
            Moments = moments.ToDictionary(named => named.Key, named => new DrawnMoment(
                ToSeconds(named.Value.At)!.Value, Array.IndexOf(chapters, named.Value.StoryEvent), named.Value.Node)),
        };

        DrawnEvent ChapterOf(StoryEvent storyEvent) => new(ToSeconds(storyEvent.ReportedAt)!.Value,
            StoryWords.Time(storyEvent.At, run.Clock), storyEvent.Text, storyEvent.IsTrouble,
            [.. storyEvent.HighlightedNodes.Select(name => nodeIndexByName[name])]);
    }
}

/// <summary>A <see cref="StoryMoment"/> in seconds, with the index of its chapter, or -1.</summary>
internal sealed record DrawnMoment(double At, int Chapter, string? Node);

/// <summary>A chapter of the story.</summary>
/// <param name="At">The simulated second at which the replay shows what the chapter says.</param>
/// <param name="Time">Its time as <c>explain</c> prints it.</param>
/// <param name="Nodes">The indexes of the nodes to highlight.</param>
internal sealed record DrawnEvent(double At, string Time, string Text, bool IsTrouble, int[] Nodes);

/// <summary>A <see cref="StepSeries"/> as differences between its steps, which compress well.</summary>
internal sealed record DrawnSteps(long[] Times, long[] Values)
{
    public static DrawnSteps Of(StepSeries series)
    {
        DrawnSteps drawn = new(new long[series.Steps.Count], new long[series.Steps.Count]);
        StepSeries.Step previous = default;
        for (int i = 0; i < drawn.Times.Length; previous = series.Steps[i++])
            (drawn.Times[i], drawn.Values[i]) =
                (series.Steps[i].At - previous.At, series.Steps[i].Value - previous.Value);
        return drawn;
    }
}

/// <summary>A <see cref="PartitionPeriod"/> in seconds; without an end if it outlasts the run.</summary>
internal sealed record DrawnPartition(double From, double? Until, int[] Sides, string[] Names);
