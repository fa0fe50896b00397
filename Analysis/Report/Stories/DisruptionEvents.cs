using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;
using static FlowSim.Analysis.Report.StoryWords;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The headline of a run's story, and its chapters on what went wrong.</summary>
internal sealed partial class DisruptionEvents(
    RunSpec spec, Measurement run, RecordedTimeline timeline, StoryWords words)
{
    private readonly IReadOnlyList<RunSymptom> symptoms = Symptoms.Alone(run);

    private readonly DivergenceCase[] diverged = [.. (run.Divergence?.Cases ?? [])
        .Where(one => one.Divergence is not null).OrderBy(one => one.Divergence!.At)];

    /// <inheritdoc cref="RunStory.View"/>
    public ulong? View => Main?.View ?? diverged.Min(one => (ulong?)timeline.Views.After(one.Divergence!.At))
        ?? run.Health?.Overloads.Min(one => (ulong?)timeline.Views.After(one.During.From));

    /// <inheritdoc cref="RunStory.CollectionStalls"/>
    public Outage[] CollectionStalls => [.. Disruptions
        .Where(one => one.Stage is StalledStage.Collection && IsReportedAsStall(one)).Select(one => one.During)];

    private bool IsHalted => symptoms.Any(one => one.Kind is SymptomKind.Halt);

    /// <summary>The stalls whose lengths an Answer has.</summary>
    private RunStall[] Answered => field ??= [.. RunStalls.LongestByStage(run)];

    /// <summary>The disruptions. One that stalls its stage has the period of that stall.</summary>
    private Disruption[] Listed => field ??=
        [.. (run.Disruptions ?? []).Select(one => one with { During = StallOf(one)?.Simulated.During ?? one.During })];

    /// <summary>The disruptions, without the short downtimes of access nodes.</summary>
    private Disruption[] Disruptions => field ??= [.. Listed
        .Where(one => one.Obstacle.Cause is not StallCause.UnavailableAccessNodes || !IsShort(one) || IsSevere(one))];

    /// <summary>The disruption behind the gravest symptom that has one, or else the longest.</summary>
    private Disruption? Main => field ??= symptoms.Select(Behind).FirstOrDefault(one => one is not null)
        ?? Disruptions.MaxBy(one => (IsReportedAsStall(one), Seconds(one).Value));

    /// <summary>The stalls from the execution fork that halts finalization, each followed by a few blocks.</summary>
    private Disruption[] Onset =>
        Main is { Stage: StalledStage.Finalization, During.Until: null, Obstacle: var fork }
        && fork.Cause is StallCause.ExecutionFork
            ? Array.FindAll(Disruptions, one => one is { During.Until: not null, WasDiagnosed: false }
                && (one.Stage, one.Obstacle.Cause, one.Obstacle.Height) == (Main.Stage, fork.Cause, fork.Height))
            : [];

    private (SimTime At, ulong Block)? FirstIncorrectSeal =>
        timeline.Events.FindAll(one => one.Kind is TimelineEventKind.IncorrectSeal) is [var first] ? (first.At, first.Block)
        : run.Divergence is { WrongSealAt: { } at, Heights.FirstIncorrectSeal: { } block } ? (at, block)
        : null;

    private bool LeadsWithDivergence => diverged.Length > 0 && (Main is null || !IsSevere(Main));

    public IEnumerable<StoryEvent> All() =>
    [
        .. Divergences(), .. Exposures(), .. Stuck(), .. LoadEvents.Describe(spec, run), .. UnreportedStalls(),
        .. Disruptions.Except(Onset.Skip(1)).Where(one => !IsReportedAsOverload(one))
            .SelectMany(Describe, (one, chapter) => chapter with { Series = SeriesOf(one), Episode = one }),
        .. Others().Append(End()).Select(one => one with { Series = EventSeries.Unique }),
    ];

    private EventSeries? SeriesOf(Disruption one)
    {
        if (IsFurtherCause(one)) return null;
        if (one == Main || one.During.Until is null) return EventSeries.Unique;
        if (IsPlanned(one)) return new EventSeries("planned pauses", IsPartial: true);
        string what = $"{(IsReportedAsStall(one) ? "stalls" : "disruptions")} of {Strings.NameOf(one.Stage)}";
        return new EventSeries($"{what} ({CauseText.Name(one.Obstacle.Cause)})", Max: 2, IsPartial: true);
    }

    /// <summary>A long obstacle to collection is a stall only if transactions waited for it, as in the symptoms.
    /// </summary>
    private bool IsReportedAsStall(Disruption one)
    {
        if (one.Stage is not StalledStage.Collection || IsShort(one)) return one.HasLength;
        return RunStalls.FindAll(run)
            .Any(stall => stall.IsInHealth && stall.Stage == one.Stage && stall.Simulated.Overlaps(one.During));
    }

    /// <summary>The stalls that an Answer tells, and that no disruption of their stage does.</summary>
    private IEnumerable<StoryEvent> UnreportedStalls() =>
        from stall in RunStalls.Outages(run).Except(Listed.Select(StallOf).OfType<RunStall>())
            .Union(Answered.Except(Disruptions.Select(StallOf).OfType<RunStall>()))
        where stall is { Follows: null, Simulated.From: not null }
        let why = stall.IsPlanned ? ", as planned"
            : CauseText.Because(stall.Cause ?? new Blocker(StallCause.NotIdentified, 0, []))
        let kind = stall.IsPlanned ? StoryEventKind.Outcome : StoryEventKind.Trouble
        select new StoryEvent(stall.Simulated.From!.Value, stall.Cause is null ? StoryEventKind.Cause : kind,
            $"{stall.Stage} stops for {FormattedValue.Duration(stall.Length.Seconds)}{why}.")
        {
            Series = new EventSeries($"stalls of {Strings.NameOf(stall.Stage)}", IsPartial: true),
            Outcome = OutcomeOf(stall),
        };

    private bool IsInHeadline(Disruption one) =>
        !IsHalted && (one == Main || one == Array.Find(Disruptions, IsPlanned));

    /// <summary>Null unless an Answer has the stall's length, and the headline lacks it.</summary>
    private string? OutcomeOf(RunStall? stall) =>
        Answered.Contains(stall) && !stall!.IsSymptom ? SizedOutcome.Of(stall).Clause : null;

    private bool IsReportedAsOverload(Disruption one) => one.Stage is StalledStage.Execution && (run.Health?.Overloads ?? [])
        .Any(overload => overload.Stage is LoadedStage.Execution && overload.During.Overlaps(one.During));

    private Disruption? Behind(RunSymptom symptom) =>
        Array.Find(Listed, one => ReferenceEquals(one.Obstacle, symptom.Cause));

    private IEnumerable<RunStall> StallsFrom(Disruption one) =>
        RunStalls.FindAll(run).Where(stall => ReferenceEquals(stall.Cause, one.Obstacle));

    /// <summary>The stall of a disruption's own stage; null if that stage only fell behind.</summary>
    private RunStall? StallOf(Disruption one) =>
        StallsFrom(one).Where(stall => one.HasLength && stall.Stage == one.Stage).MaxBy(stall => stall.Simulated.Length);

    /// <summary>Whether a disruption falls into a stall that is told with another cause, and so is no second stall.
    /// </summary>
    private bool IsFurtherCause(Disruption one) => one.HasLength && one != Main && !IsSevere(one) && StallOf(one) is null
        && RunStalls.FindAll(run).Any(stall => stall.OwnDisruption?.Stage == one.Stage && stall.Simulated.Overlaps(one.During));

    private bool IsSevere(Disruption one) =>
        symptoms.Any(symptom => Behind(symptom) == one) || StallsFrom(one).Any(stall => stall.IsSymptom);

    private CensoredValue Seconds(Disruption one) => (StallOf(one)?.Length ?? RealLengths.Compute(run, one)).Seconds;

    private bool IsShort(Disruption one) => Seconds(one).Value < EndedOutages.Shortest.TotalSeconds;

    private FormattedValue Length(Disruption one) => FormattedValue.Duration(Seconds(one));

    private string Occasion(DivergenceCase one) => new CaseText(spec, run).Describe(one);

    /// <summary>Whether a stall with another cause began before the main one, and never ended.</summary>
    private bool Precedes(Disruption one) => one is { IsStall: true, During.Until: null } && Main is { } main
        && one.Obstacle.Cause != main.Obstacle.Cause && one.During.From + EndedOutages.Shortest <= main.During.From;

    private bool IsPlanned(Disruption one) => StallOf(one) is { IsPlanned: true } && !IsSevere(one);

    private bool IsAtBoundary(Disruption one) => StallOf(one) is { IsAtBoundary: true };

    private IEnumerable<StoryEvent> Describe(Disruption one)
    {
        bool isMain = one == Onset.FirstOrDefault(Main);
        if (one == Main && Onset is not [])
        {
            yield return new StoryEvent(one.During.From, StoryEventKind.Trouble, "Leaders that still run finalize "
                + Invariant($"up to block {timeline.Finalized.At(one.During.From)}, as two consecutive views suffice. ")
                + "Then finalization halts.");
            yield break;
        }

        if (IsFurtherCause(one))
        {
            yield return new StoryEvent(one.IsStall ? one.During.From : one.SeenAt, StoryEventKind.Detail,
                $"{one.Stage} is also held up{CauseText.Because(one.Obstacle)}.{CauseText.Nodes(one.Obstacle, words)}")
            {
                Nodes = [.. one.Obstacle.Nodes.Select(node => node.Name)],
                ReportedAt = one.SeenAt,
            };
            yield break;
        }

        bool isNotable = IsSevere(one) || IsPlanned(one) || Answered.Contains(StallOf(one))
            || (!IsShort(one) && one == Disruptions.Where(other => other.Stage == one.Stage).MaxBy(other => other.Held));
        StoryEventKind kind = isNotable ? StoryEventKind.Trouble : StoryEventKind.Detail;
        // The pause that an Answer tells must outlast the steps of the plan in a story that is cut.
        if (IsPlanned(one) && Answered.Contains(StallOf(one))) kind = StoryEventKind.Outcome;
        if (isMain || Precedes(one)) kind = StoryEventKind.Cause;
        bool hasEnd = one == Main || IsSevere(one) || !one.HasLength;
        (string begins, string ends) = Effect(one, hasLength: !isMain && !hasEnd && one.During.Until is not null);
        // An obstacle that arose later did not begin the stall.
        bool isLater = one.SeenAt > one.During.From + Causes.StallTracker.Onset.Times(3, 2);
        string planned = one.Obstacle.Cause is StallCause.LateVerifiers ? ", as planned, for the drain's window" : "";
        bool beginsAsPlanned = planned is not "" || IsPlanned(one);
        string? outcome = IsInHeadline(one) ? null : OutcomeOf(StallOf(one));
        if (isLater)
        {
            yield return new(one.During.From, kind, $"{begins}{planned}.")
            { IsPlanned = beginsAsPlanned, Outcome = outcome };
        }

        string text = (isLater ? $"{one.Stage} stays stopped" : begins) + Reason(one);
        string nodes = IsPlanned(one) ? "" : CauseText.Nodes(one.Obstacle, words);
        yield return new StoryEvent(isLater ? one.SeenAt : one.During.From, kind, text + nodes)
        {
            Gist = text,
            Nodes = [.. one.Obstacle.Nodes.Select(node => node.Name)],
            Block = one.Obstacle.Height,
            Marked = Involved(one),
            IsPlanned = IsPlanned(one),
            ReportedAt = one.SeenAt,
            IsKey = isMain && !LeadsWithDivergence,
            Outcome = isLater ? null : outcome,
        };
        if (one.During.Until is not { } until || !hasEnd) yield break;
        string ending = $"{ends}{FinalResumption(one)}.";
        yield return new StoryEvent(until, kind is StoryEventKind.Detail ? kind : StoryEventKind.Outcome, ending)
        {
            Gist = one.HasLength ? $"{ends} after {Length(one)}." : $"{ends}.",
        };
    }

    private string Reason(Disruption one)
    {
        if (!IsPlanned(one)) return $"{CauseText.Because(one.Obstacle)}.";
        return ", as planned" + (IsAtBoundary(one) ? new BoundaryPause(spec, timeline, one).Reason : ".");
    }

    private string[] Involved(Disruption one)
    {
        if (IsPlanned(one) && new BoundaryPause(spec, timeline, one).Awaited is [_, ..] nodes)
            return words.Names(nodes);
        return [.. one.Obstacle.Nodes.Where(node => node.How is not NodeStallState.Result
            || one.Obstacle.Cause is not StallCause.RefusedChunk).Select(node => node.Name)];
    }

    private bool AffectsOneCluster(Disruption one) => spec.Pipeline!.Clusters.Count > 1 && one.Obstacle.Cause
        is StallCause.LostClusterQuorum or StallCause.UnavailableLeaders or StallCause.TimeoutBackOff
        or StallCause.TimedOutViews or StallCause.LongViews;

    /// <summary>The disruption of the same stage that follows within a few blocks; null for none.</summary>
    private Disruption? Sequel(Disruption one) => Array.Find(Disruptions, other => other.Stage == one.Stage
        && (other.During.From - one.During.Until)?.TotalSeconds is >= 0 and < 5);

    /// <summary>When the last of a stall's sequels ends, as a story may omit them; empty if none does.</summary>
    private string FinalResumption(Disruption one)
    {
        if (!one.IsStall || Sequel(one) is not { } last) return "";
        while (Sequel(last) is { } next) last = next;
        return last.During.Until is { } until ? $", and steadily from {words.Time(until)}" : "";
    }

    /// <summary>How a disruption begins and ends.</summary>
    private (string Begins, string Ends) Effect(Disruption one, bool hasLength)
    {
        string length = hasLength ? $" for {Length(one)}" : "", stops = $"{one.Stage} stops{length}";
        long next = timeline.Finalized.At(one.During.From) + 1;
        string block = Invariant($"block {(one.Stage is StalledStage.Finalization ? next : (long)one.Obstacle.Height)}");
        string resumes = $"{one.Stage} resumes" + (Sequel(one) is null ? "" : " for a few blocks");
        return one.Stage switch
        {
            StalledStage.Epochs => ($"Epoch fallback mode begins with {block}", "Epoch fallback mode ends"),
            StalledStage.Execution => ($"Execution falls behind from {block}", "Execution begins to catch up"),
            StalledStage.Clients => ("Some clients are not served", "These clients are served again"),
            StalledStage.Collection when IsReportedAsStall(one) && AffectsOneCluster(one) =>
                ($"Collection stops in a cluster{length}", "That cluster can resume"),
            StalledStage.Collection when IsReportedAsStall(one) => (stops, "Collection can resume"),
            StalledStage.Collection when one.Obstacle.Cause.Has(CauseTrait.TurnsClientsAway) =>
                ($"Clients cannot submit transactions{length}", "Clients can submit transactions again"),
            StalledStage.Collection => ($"A cluster is unavailable{length}", "The cluster is available again"),
            StalledStage.Sealing when one.Obstacle.Cause is not StallCause.NotIdentified => (stops, resumes),
            _ => ($"{stops} before {block}", resumes),
        };
    }

    /// <summary>A chapter for each role and cause. It gives the first block, and each node's own time.</summary>
    private IEnumerable<StoryEvent> Divergences() => diverged.GroupBy(one => (one.Role, Occasion(one))).Select((same, i) =>
    {
        NodeDivergence first = same.First().Divergence!;
        string[] all = [.. same.Select(one => one.Node).Distinct()];
        (DivergenceCase[] together, string later) = words.Split(
            same, found => (found.Node, found.Divergence!.At), found => found.Divergence!.Height == first.Height);
        string[] there = [.. together.Select(one => one.Node)];
        string occasion = CaseText.Age(together) + same.Key.Item2;
        string text = Sentence(words.Clause(there, Invariant($"diverge at block {first.Height}, {occasion}")) + later);
        string detection = first.DetectedAt - first.At is not { TotalSeconds: var after } ? " Never detected."
            : $" Detected after {FormattedValue.Duration(after)} by {Detectors([same.First()])}.";
        if (same.Key.Role is Role.Verification) detection = "";
        return new StoryEvent(first.At, i == 0 ? StoryEventKind.Cause : StoryEventKind.Trouble, text + detection)
        {
            Series = new EventSeries($"occasions on which {NodesOf(same.Key.Role)} diverge"),
            Nodes = all,
            Marked = there,
            ReportedAt = together[^1].Divergence!.At,
            IsKey = i == 0 && LeadsWithDivergence,
            Block = first.Height,
        };
    });

    private IEnumerable<StoryEvent> Exposures()
    {
        if (SizedOutcome.FindUnaffected(run) is not [var first, ..] cases) yield break;
        string[] nodes = [.. cases.Select(found => found.Node)];
        string text = $"{words.Clause(nodes, "run the wrong rules")}, and only chance prevents a divergence";
        yield return new StoryEvent(first.Exposure!.Value.From, StoryEventKind.Trouble, Sentence(text))
        { Nodes = nodes, Series = EventSeries.Unique, Outcome = $"{Count(nodes.Length, "node")} ran the wrong rules" };
    }

    private IEnumerable<StoryEvent> Stuck() =>
        from same in (run.Divergence?.Cases ?? []).Where(one => one.IsStuck)
            .GroupBy(one => new CaseText(spec, run).RefusedStart(one.Node, timeline) ?? Occasion(one))
        let nodes = same.Select(one => one.Node).Distinct().ToArray()
        let times = words.Split(same, found => (found.Node, found.Idle!.Value.From), _ => true)
        let first = times.First.Select(found => found.Node).ToArray()
        let text = Sentence(words.Clause(first, $"get stuck {same.Key}") + times.Later)
        select new StoryEvent(same.Min(one => one.Idle!.Value.From), StoryEventKind.Trouble, text)
        { Nodes = nodes, Series = new EventSeries("occasions on which nodes get stuck") };

    private IEnumerable<StoryEvent> Others()
    {
        if (run.ForkedSince is { } forked)
            yield return new StoryEvent(forked, StoryEventKind.Cause, "A second block is finalized at one height.");
        if (run.SplitMesh is { } mesh)
            yield return new StoryEvent(mesh.Since, StoryEventKind.Trouble, $"The gossip mesh of {mesh.Topic} stays split.");
        if (run.Oversized is { } message)
            yield return new StoryEvent(message.Since, StoryEventKind.Trouble,
                $"A node cannot publish {GossipText.Oversized(message.Kind, message.Bytes)}.");
        ChainHeights? heights = run.Divergence?.Heights;
        if (FirstIncorrectSeal is var (at, wrong))
            yield return Sealed(at, wrong, "with an incorrect result");
        if (heights?.UnplannedChange is { } changed && (long)changed <= timeline.Sealed.Last)
            yield return Sealed(StepSeries.Time(timeline.Sealed.Steps.First(one => one.Value >= (long)changed).At),
                changed, "under the new rules, by chance");
        foreach (TimelineEvent one in timeline.Events.Where(one => one.Kind is TimelineEventKind.EmergencySeal))
            yield return Sealed(one.At, one.Block, "without approvals, by emergency sealing");
        foreach (TimelineEvent one in timeline.Events.Where(one => one.Kind is TimelineEventKind.UnapprovedSeal))
            yield return Sealed(one.At, one.Block, "without approvals, by a leader that requires none");
    }

    private static StoryEvent Sealed(SimTime at, ulong block, string how) =>
        new(at, StoryEventKind.Outcome, Invariant($"Block {block} is the first to be sealed {how}.")) { Block = block };

    private StoryEvent End()
    {
        if (timeline.Finalized.Last == 0)
            return new StoryEvent(timeline.EndedAt, StoryEventKind.Outcome, "The run ends without a finalized block.");
        string text = Invariant($"The run ends with block {timeline.Finalized.Last} finalized")
            + (run.FinalizedBlocks is null ? Invariant($" and block {timeline.Sealed.Last} sealed.") : ".");
        string? delays = RunDelays.Find(run).Select(delay => delay.Clause).ToArray() is [_, ..] clauses
            ? Strings.Listed(clauses)
            : null;
        return new StoryEvent(timeline.EndedAt, StoryEventKind.Progress, delays is null ? text : $"{text} In all, {delays}.")
        { Block = (ulong)timeline.Finalized.Last, Gist = text, Outcome = delays };
    }

    public static string Detectors(DivergenceCase[] cases) => Joined(cases.Select(one => one.Divergence!.DetectedBy)
        .Where(by => by is not Detector.Nobody).Distinct().Order().Select(by => by switch
        {
            Detector.Checker => "its own check against the seals",
            Detector.ChunkFault => "a verifier's chunk fault",
            Detector.Suppressor => "conflicting seals",
            Detector.StateMismatch => "a protocol state mismatch",
            Detector.LeaderMismatch => "a proposal from an unexpected leader",
            _ => throw new InvalidOperationException($"{by} has no text"),
        }), "or");
}
