using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Measures.TimelineEventKind;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A simulated time, and the story event that describes it, if any.</summary>
/// <param name="Node">The node whose history explains the moment; null if the story does.</param>
internal sealed record StoryMoment(SimTime At, StoryEvent? StoryEvent = null, string? Node = null);

/// <summary>Finds the moment of a run to which the Replay tab jumps when a cell of the table is
/// clicked.</summary>
internal sealed class StoryMoments(PlayedRun played, RecordedTimeline timeline, RunStory story)
{
    private readonly Measurement run = played.Run;

    private IEnumerable<DivergenceCase> Cases => run.Divergence?.Cases ?? [];

    /// <summary>The moment for each kind of cell, by its <see cref="Cell.Event"/>: a finding's code, or the name of
    /// a stall or a loss. Kinds that the run does not have are left out.</summary>
    public Dictionary<string, StoryMoment> ListByEvent() => ListStalls().Concat(ListLosses()).Concat(ListFindings())
        .Where(found => found.Moment is not null).DistinctBy(found => found.Event)
        .ToDictionary(found => found.Event, found => found.Moment!);

    private IEnumerable<(string Event, StoryMoment? Moment)> ListStalls() =>
        RunStalls.FindReportable(run).OrderByDescending(stall => stall.Length.Seconds.Value)
            .Select(stall => (StallText.NameEvent(stall.Stage, stall.IsPlanned), Find(stall)));

    /// <summary>Transactions have no story events, so their cells open what disrupted the run in its worst two
    /// minutes.</summary>
    private IEnumerable<(string Event, StoryMoment? Moment)> ListLosses()
    {
        StoryMoment? worst = Find(run.Health?.WorstTransactionLoss);
        StoryMoment? refusal =
            FindLongestDisruption(disruption => disruption.Obstacle.Cause.HasTrait(CauseTrait.TurnsClientsAway));
        return
        [
            (MeasureRows.SlowEvent, worst), (MeasureRows.LostEvent, worst),
            (MeasureRows.RefusedEvent, refusal ?? worst),
            (MeasureRows.OverdueEvent, FindLongestDisruption(disruption => disruption.During.Until is null) ?? worst),
            (LossFindings.Code, run.Health?.Fates is { Lost: 0 } ? refusal ?? worst : worst),
            (DropFindings.Code, FindOverload() ?? worst), ("failed-scripts", Find(run.Health?.WorstScriptLoss)),
        ];
    }

    private IEnumerable<(string Event, StoryMoment? Moment)> ListFindings() =>
    [
        ("fork", Find(run.ForkedSince)),
        (Harm.Halt.Code, Find(RunStalls.HaltOf(run))),
        (Harm.IncorrectSeal.Code, FindFirst(IncorrectSeal) ?? Find(run.Divergence?.WrongSealAt)),
        (FindingCodes.UnapprovedSeals, FindFirst(EmergencySeal, UnapprovedSeal)),
        ("divergence", Find(Cases.Min(nodeCase => nodeCase.Divergence?.At)) ?? FindFirst(Diverged, ChunkFault)),
        ("outside-window", Find(Cases.Max(nodeCase => nodeCase.Divergence?.At))),
        ("wrong-rules", Find(Cases.Min(nodeCase => nodeCase.Exposure?.From))),
        ("unplanned-change", FindSeal(run.Divergence?.Heights?.UnplannedChange)),
        ("epoch-fallback", FindLongestDisruption(disruption => disruption.Stage is StalledStage.Epochs)
            ?? Find(run.Divergence?.FallbackAt)),
        ("overload", FindOverload()),
        .. (run.Health?.Overloads ?? []).Select(overload => ($"overload:{overload.Stage}", Find(overload.During.From))),
        ("crash-loop", FindCrash()),
        ("stuck-nodes", Find(Cases.Where(nodeCase => nodeCase.IsStuck).Min(nodeCase => nodeCase.Idle?.From))
            ?? FindLastDropout(run.Health?.StuckNodes ?? [])),
        ("nodes-behind", FindLastDropout((run.Health?.LaggingNodes ?? []).Select(node => node.Name))),
        (BeaconKeyFindings.Code, FindFirst(Keyless)),
        (Harm.CalledOff.Code, FindFirst(CalledOff)),
        ("spork", FindFirst(Sporked)),
        ("plan-deviation", FindFirst(Skipped, WaveReviewed)),
        ("partial-change", FindFirst(entry => entry.Kind is ConfigSet
            && RecordedTimeline.DecodeConfigChange(entry).Outcome is not ConfigOutcome.Applied)),
        ("procedure-overrun", FindFirst(entry => entry.Kind is ProcedureReached
            && (ProcedureStage)entry.Value is ProcedureStage.Overran)),
        ("message-too-large", Find(run.Oversized?.Since)),
        ("split-mesh", Find(run.SplitMesh?.Since)),

        // These have no onset: they are what the run ends with.
        .. ((string[])[Harm.OffSchedule.Code, "not-activated", "early-end"])
            .Select(code => (code, Find(timeline.EndedAt))),
    ];

    /// <summary>The moment at a time, with the story's event there if it has one, preferably a trouble.</summary>
    private StoryMoment? Find(SimTime? time)
    {
        if (time is not { } at) return null;
        StoryEvent? eventThen = story.Events.Where(other => other.At == at).MaxBy(other => other.IsTrouble);
        return MomentOf(eventThen) ?? new(at);
    }

    /// <summary>The moment that explains a stall: the event of its cause, or else its start. A stall that only follows
    /// from another stage's has no event of its own.</summary>
    private StoryMoment? Find(RunStall? stall)
    {
        if (stall?.Simulated.From is not { } from) return null;
        StoryMoment? cause =
            FindLongestDisruption(disruption => ReferenceEquals(disruption.Obstacle, stall.Disruption?.Obstacle));
        if (stall.OwnDisruption is not null && cause is not null) return cause;
        StoryMoment start = Find(from)!;
        return start.StoryEvent is null && cause?.At >= from ? cause : start;
    }

    private StoryMoment? Find(LossWindow? worst) => worst is not { } window ? null
        : FindLongestDisruption(disruption => disruption.Stage is not StalledStage.Epochs
            && window.Overlaps(disruption.During))
            ?? FindOverload() ?? Find(window.During?.From);

    /// <summary>The moment of the longest matching disruption. Of its events, it prefers the one that tells its
    /// cause.</summary>
    private StoryMoment? FindLongestDisruption(Predicate<Disruption> matches) => MomentOf((
        from storyEvent in story.Events
        let disruption = storyEvent.Episode as Disruption
        where disruption is not null && matches(disruption)
        orderby disruption.Held descending, storyEvent.ReportedAt != disruption.SeenAt
        select storyEvent).FirstOrDefault());

    private StoryMoment? FindOverload() =>
        run.Health?.Overloads is [var largest, ..] ? Find(largest.During.From) : null;

    /// <summary>The moment at which a height was sealed.</summary>
    private StoryMoment? FindSeal(ulong? block) =>
        Find(timeline.Sealed.Steps.Where(step => step.Value >= (long?)block)
            .Select(step => (SimTime?)StepSeries.FromMilliseconds(step.At)).FirstOrDefault());

    /// <summary>The first error of a node that crashed repeatedly.</summary>
    private StoryMoment? FindCrash() => FindAtNode(timeline.Events.Where(entry =>
        entry.Kind is Diverged or ChunkCrashed or ExecutionFork or BeaconKeyMissing or NotInSnapshot
            or UnsupportedVersion or OutsideVersionRange or RefusedToStart
        && run.Health?.Crashes.Any(crashes => crashes.Count > 1 && crashes.Node == NodeNameOf(entry)) is true));

    /// <summary>When the first of some nodes stopped or fell behind for the last time.</summary>
    private StoryMoment? FindLastDropout(IEnumerable<string> nodes) => FindAtNode(timeline.Events
        .Where(entry => entry.Kind is Stopped or FellBehind && nodes.Contains(NodeNameOf(entry)))
        .GroupBy(entry => entry.Node, (_, entries) => entries.Last()).OrderBy(entry => entry.At));

    private StoryMoment? FindAtNode(IEnumerable<TimelineEvent> entries) =>
        entries.Select(entry => Find(entry.At)! with { Node = NodeNameOf(entry) }).FirstOrDefault();

    private StoryMoment? FindFirst(params TimelineEventKind[] kinds) => FindFirst(entry => kinds.Contains(entry.Kind));

    private StoryMoment? FindFirst(Func<TimelineEvent, bool> matches) =>
        Find(timeline.Events.Where(matches).Min(entry => (SimTime?)entry.At));

    private string NodeNameOf(TimelineEvent entry) => played.Nodes[entry.Node].Name;

    private static StoryMoment? MomentOf(StoryEvent? storyEvent) =>
        storyEvent is null ? null : new(storyEvent.ReportedAt, storyEvent);
}
