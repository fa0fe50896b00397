using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on live changes, which operators apply to running nodes with <c>set-config</c>:
/// who got each, and who missed, refused or lost it.</summary>
internal static class LiveChangeEvents
{
    public static IEnumerable<StoryEvent> Describe(RunSpec spec, RecordedTimeline timeline, StoryWords words) =>
        from entry in timeline.Events
        where entry.Kind is TimelineEventKind.ConfigSet
        let changeIndex = (int)entry.Block
        group entry by (Change: changeIndex, RecordedTimeline.DecodeConfigChange(entry).Outcome) into same
        select Describe(spec.LiveChanges[same.Key.Change], same.Key.Outcome, [.. same], words);

    /// <summary>What to say of cruise control in a run that is off schedule.</summary>
    public static string StateOfCruiseControl(RunSpec spec)
    {
        if (spec.LiveValuesOf(LiveSetting.CruiseEnabled).Any()) return "did not correct that after the live change";
        return spec.Parameters.CruiseControl.Enabled ? "could do no more" : "is disabled";
    }

    private static StoryEvent Describe(LiveChange change, ConfigOutcome outcome,
        TimelineEvent[] entries, StoryWords words)
    {
        var settings = entries.Select(entry => RecordedTimeline.DecodeConfigChange(entry).Setting);
        string values = LiveText.Format(change.Values.IntersectBy(settings, value => value.Setting));
        string[] nodes = words.Names(entries.Select(entry => entry.Node));
        string clause = words.Clause(nodes, outcome switch
        {
            ConfigOutcome.Applied => $"get {values} by set-config",
            ConfigOutcome.Missed => $"fail to get {values} while offline",
            ConfigOutcome.Refused => $"refuse {values}, as the minimum lag would exceed the maximum",
            _ => $"lose {values} in a restart",
        });
        string lastTimeNote = entries[^1].At > entries[0].At ? $", the last at {words.Time(entries[^1].At)}" : "";
        bool isApplied = outcome is ConfigOutcome.Applied;
        return new StoryEvent(
            entries[0].At, isApplied ? StoryEventKind.Plan
                : StoryEventKind.Trouble, StoryWords.Sentence(clause + lastTimeNote))
        {
            Nodes = nodes,
            Series = new EventSeries(isApplied ? "live changes" : "missed or lost live changes"),
        };
    }
}
