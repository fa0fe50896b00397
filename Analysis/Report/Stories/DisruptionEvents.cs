using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;
using static FlowSim.Analysis.Report.StoryWords;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A run's story on what went wrong: its disruptions, diverged and stuck nodes, and its end. A disruption is a
/// period in which something blocked a stage of the pipeline. It is a stall only if that stage made no progress, and
/// severe if it caused a symptom. DisruptionEvents.Headline.cs writes the headline.</summary>
internal sealed partial class DisruptionEvents(
    RunSpec spec, Measurement run, RecordedTimeline timeline, StoryWords words)
{
    private readonly IReadOnlyList<RunSymptom> symptoms = Symptoms.Alone(run);

    private readonly DivergenceCase[] diverged = [.. (run.Divergence?.Cases ?? [])
        .Where(nodeCase => nodeCase.Divergence is not null).OrderBy(nodeCase => nodeCase.Divergence!.At)];

    private readonly StoryEvent? accessLag = AccessLag.Describe(spec, run, timeline, words);

    /// <summary>The view in which the main problem began; null without one.</summary>
    public ulong? View => (LeadsWithAccessLag ? (ulong)timeline.Views.NextValueAfter(accessLag!.At) : Main?.View)
        ?? diverged.Min(nodeCase => (ulong?)timeline.Views.NextValueAfter(nodeCase.Divergence!.At))
        ?? run.Health?.Overloads.Min(overload => (ulong?)timeline.Views.NextValueAfter(overload.During.From));

    private bool IsHalted => symptoms.Any(symptom => symptom.Kind is SymptomKind.Halt);

    /// <summary>The stalls whose lengths the report's Answer section quotes: the longest of each stage.</summary>
    private RunStall[] QuotedStalls => field ??= [.. RunStalls.LongestByStage(run)];

    /// <summary>All disruptions. One that stalls its stage is given the period of that stall.</summary>
    private Disruption[] AllDisruptions => field ??=
        [.. (run.Disruptions ?? []).Select(
            disruption => disruption with { During = StallOf(disruption)?.Simulated.During ?? disruption.During })];

    /// <summary>The disruptions, without the short downtimes of access nodes.</summary>
    private Disruption[] Disruptions => field ??= [.. AllDisruptions
        .Where(disruption => disruption.Obstacle.Cause is not StallCause.UnavailableAccessNodes
            || !IsShort(disruption) || IsSevere(disruption))];

    /// <summary>The disruption behind the gravest symptom that has one, or else the longest.</summary>
    private Disruption? Main => field ??= symptoms.Select(SourceOf).FirstOrDefault(disruption => disruption is not null)
        ?? Disruptions.MaxBy(disruption => (IsReportedAsStall(disruption), Seconds(disruption).Value));

    /// <summary>If an execution fork halts finalization, the temporary stalls that it caused first. A few blocks are
    /// finalized after each.</summary>
    private Disruption[] ForkStalls => Main is { Stage: StalledStage.Finalization, During.Until: null } halt
        && halt.Obstacle is { Cause: StallCause.ExecutionFork } fork
            ? Array.FindAll(Disruptions, other => other is { During.Until: not null, WasDiagnosed: false }
                && (other.Stage, other.Obstacle.Cause, other.Obstacle.Height) == (halt.Stage, fork.Cause, fork.Height))
            : [];

    public IEnumerable<StoryEvent> All() =>
    [
        .. Divergences(), .. Exposures(), .. StuckNodes(), .. LoadEvents.Describe(spec, run), .. UnreportedStalls(),
        .. accessLag is null ? [] : new[] { accessLag with { IsMainCause = LeadsWithAccessLag } },
        .. Disruptions.Except(ForkStalls.Skip(1)).Where(disruption => !IsReportedAsOverload(disruption))
            .SelectMany(Describe,
                (disruption, storyEvent) => storyEvent with { Series = SeriesOf(disruption), Episode = disruption }),
        .. OtherEvents().Append(EndEvent()).Select(storyEvent => storyEvent with { Series = EventSeries.Unique }),
    ];

    private EventSeries? SeriesOf(Disruption disruption)
    {
        if (IsFurtherCause(disruption)) return null;
        if (disruption == Main || disruption.During.Until is null) return EventSeries.Unique;
        if (IsPlanned(disruption)) return new EventSeries("planned pauses", IsPartial: true);
        string what =
            $"{(IsReportedAsStall(disruption) ? "stalls" : "disruptions")} of {Strings.NameOf(disruption.Stage)}";
        return new EventSeries($"{what} ({CauseText.Name(disruption.Obstacle.Cause)})", MaxListed: 2, IsPartial: true);
    }

    /// <summary>A disruption of collection is a stall only if transactions waited.</summary>
    private bool IsReportedAsStall(Disruption disruption) => disruption.IsStall || (disruption.HasLength
        && RunStalls.FindAll(run)
            .Any(stall => stall.Stage == disruption.Stage && stall.Simulated.Overlaps(disruption.During)));

    /// <summary>Events for the stalls that the Answer reports, but that no disruption of their stage covers.</summary>
    private IEnumerable<StoryEvent> UnreportedStalls() =>
        from stall in RunStalls.Outages(run).Except(AllDisruptions.Select(StallOf).OfType<RunStall>())
            .Union(QuotedStalls.Except(Disruptions.Select(StallOf).OfType<RunStall>()))
        where stall is { ExplainedBy: null, Simulated.From: not null }
        let why = stall.IsPlanned ? ", as planned"
            : CauseText.Because(stall.Cause ?? new Blocker(StallCause.NotIdentified, 0, []))
        let kind = stall.IsPlanned ? StoryEventKind.Outcome : StoryEventKind.Trouble
        select new StoryEvent(stall.Simulated.From!.Value, stall.Cause is null ? StoryEventKind.Cause : kind,
            $"{stall.Stage} stops for {FormattedValue.Duration(stall.Length.Seconds)}{why}.")
        {
            Series = new EventSeries($"stalls of {Strings.NameOf(stall.Stage)}", IsPartial: true),
            Outcome = OutcomeOf(stall),
        };

    /// <summary>The clause on a stall's length; null unless the Answer quotes it and the headline does not.</summary>
    private string? OutcomeOf(RunStall? stall) =>
        QuotedStalls.Contains(stall) && !stall!.IsSymptom ? SizedOutcome.Of(stall).Clause : null;

    private bool IsReportedAsOverload(Disruption disruption) => disruption.Stage is StalledStage.Execution
        && (run.Health?.Overloads ?? [])
        .Any(overload => overload.Stage is LoadedStage.Execution && overload.During.Overlaps(disruption.During));

    private Disruption? SourceOf(RunSymptom symptom) =>
        Array.Find(AllDisruptions, disruption => ReferenceEquals(disruption.Obstacle, symptom.Cause));

    private IEnumerable<RunStall> StallsFrom(Disruption disruption) =>
        RunStalls.FindAll(run).Where(stall => ReferenceEquals(stall.Cause, disruption.Obstacle));

    /// <summary>The stall of a disruption's own stage; null if that stage only fell behind.</summary>
    private RunStall? StallOf(Disruption disruption) =>
        StallsFrom(disruption).Where(stall => disruption.HasLength && stall.Stage == disruption.Stage)
            .MaxBy(stall => stall.Simulated.Length);

    /// <summary>Whether a disruption only adds a cause to a stall that another disruption already reports.</summary>
    private bool IsFurtherCause(Disruption disruption) => disruption.HasLength && disruption != Main
        && !IsSevere(disruption) && StallOf(disruption) is null
        && RunStalls.FindAll(run).Any(stall => stall.OwnDisruption?.Stage == disruption.Stage
            && stall.Simulated.Overlaps(disruption.During));

    private bool IsSevere(Disruption disruption) =>
        symptoms.Any(symptom => SourceOf(symptom) == disruption)
            || StallsFrom(disruption).Any(stall => stall.IsSymptom);

    private CensoredValue Seconds(Disruption disruption) =>
        (StallOf(disruption)?.Length ?? RealLengths.Compute(run, disruption)).Seconds;

    private bool IsShort(Disruption disruption) => Seconds(disruption).Value < EndedOutages.Shortest.TotalSeconds;

    private FormattedValue Length(Disruption disruption) => FormattedValue.Duration(Seconds(disruption));

    private string Occasion(DivergenceCase nodeCase) => new CaseText(spec, run).Describe(nodeCase);

    /// <summary>Whether a stall with another cause began before the main one, and never ended.</summary>
    private bool PrecedesMain(Disruption disruption) => disruption is { IsStall: true, During.Until: null }
        && Main is { } main
        && disruption.Obstacle.Cause != main.Obstacle.Cause
        && disruption.During.From + EndedOutages.Shortest <= main.During.From;

    private bool IsPlanned(Disruption disruption) =>
        StallOf(disruption) is { IsPlanned: true } && !IsSevere(disruption);

    private bool IsAtBoundary(Disruption disruption) => StallOf(disruption) is { IsAtBoundary: true };

    /// <summary>The events for a disruption's start, for its cause if that was seen later, and for its end.</summary>
    private IEnumerable<StoryEvent> Describe(Disruption disruption)
    {
        bool isMain = disruption == ForkStalls.FirstOrDefault(Main);
        if (disruption == Main && ForkStalls is not [])
        {
            long last = timeline.Finalized.At(disruption.During.From);
            yield return new StoryEvent(disruption.During.From, StoryEventKind.Trouble,
                Invariant($"Leaders that still run finalize up to block {last}, as two consecutive views suffice. ")
                + "Then finalization halts.");
            yield break;
        }

        if (IsFurtherCause(disruption))
        {
            SimTime at = disruption.IsStall ? disruption.During.From : disruption.SeenAt;
            string why =
                $"{CauseText.Because(disruption.Obstacle)}.{CauseText.DescribeNodes(disruption.Obstacle, words)}";
            yield return new StoryEvent(at, StoryEventKind.Detail, $"{disruption.Stage} is also held up{why}")
            {
                Nodes = [.. disruption.Obstacle.Nodes.Select(node => node.Name)],
                ReportedAt = disruption.SeenAt,
            };
            yield break;
        }

        StoryEventKind kind = KindOf(disruption, isMain);

        // If the end gets no event of its own, the start gives the length.
        bool tellsEnd = disruption == Main || IsSevere(disruption) || !disruption.HasLength;
        (string begins, string ends) =
            DescribeEffect(disruption, hasLength: !isMain && !tellsEnd && disruption.During.Until is not null);

        // A cause that was first seen well into the stall did not begin it, so it gets an event of its own.
        bool isSeenLater = disruption.SeenAt > disruption.During.From + Causes.StallTracker.Onset.Times(3, 2);
        string drainNote = disruption.Obstacle.Cause is StallCause.LateVerifiers
            ? ", as planned, for the drain's window" : "";
        bool beginsAsPlanned = drainNote is not "" || IsPlanned(disruption);
        string? outcome = IsInHeadline(disruption) ? null : OutcomeOf(StallOf(disruption));
        if (isSeenLater)
        {
            yield return new(disruption.During.From, kind, $"{begins}{drainNote}.")
            { IsPlanned = beginsAsPlanned, Outcome = outcome };
        }

        string text = (isSeenLater ? $"{disruption.Stage} stays stopped" : begins) + Reason(disruption);
        string nodes = IsPlanned(disruption) ? "" : CauseText.DescribeNodes(disruption.Obstacle, words);
        yield return new StoryEvent(isSeenLater ? disruption.SeenAt : disruption.During.From, kind, text + nodes)
        {
            Gist = text,
            Nodes = [.. disruption.Obstacle.Nodes.Select(node => node.Name)],
            Block = disruption.Obstacle.Height,
            HighlightedNodes = InvolvedNodes(disruption),
            IsPlanned = IsPlanned(disruption),
            ReportedAt = disruption.SeenAt,
            IsMainCause = isMain && !LeadsWithDivergence && !LeadsWithAccessLag,
            Outcome = isSeenLater ? null : outcome,
        };
        if (disruption.During.Until is not { } until || !tellsEnd) yield break;
        string ending = $"{ends}{FinalResumption(disruption)}.";
        yield return new StoryEvent(until, kind is StoryEventKind.Detail ? kind : StoryEventKind.Outcome, ending)
        {
            Gist = disruption.HasLength ? $"{ends} after {Length(disruption)}." : $"{ends}.",
        };
    }

    private StoryEventKind KindOf(Disruption disruption, bool isMain)
    {
        if (isMain || PrecedesMain(disruption)) return StoryEventKind.Cause;
        bool isQuoted = QuotedStalls.Contains(StallOf(disruption));

        // A shortened story must keep the pause that the Answer quotes, so that ranks above the plan's steps.
        if (IsPlanned(disruption) && isQuoted) return StoryEventKind.Outcome;
        bool isLongestOfStage = !IsShort(disruption)
            && disruption == Disruptions.Where(other => other.Stage == disruption.Stage).MaxBy(other => other.Held);
        bool isNotable = IsSevere(disruption) || IsPlanned(disruption) || isQuoted || isLongestOfStage;
        return isNotable ? StoryEventKind.Trouble : StoryEventKind.Detail;
    }

    private string Reason(Disruption disruption)
    {
        if (!IsPlanned(disruption)) return $"{CauseText.Because(disruption.Obstacle)}.";
        return ", as planned" + (IsAtBoundary(disruption) ? new BoundaryPause(spec, timeline, disruption).Reason : ".");
    }

    private string[] InvolvedNodes(Disruption disruption)
    {
        if (IsPlanned(disruption) && new BoundaryPause(spec, timeline, disruption).AwaitedVerifiers is [_, ..] nodes)
            return words.Names(nodes);
        // If verifiers refuse a chunk, the nodes that computed its result are not highlighted.
        return [.. disruption.Obstacle.Nodes.Where(node => node.How is not NodeStallState.Result
            || disruption.Obstacle.Cause is not StallCause.RefusedChunk).Select(node => node.Name)];
    }

    private bool AffectsOneCluster(Disruption disruption) =>
        spec.Pipeline!.Clusters.Count > 1 && disruption.Cluster is not null;

    /// <summary>The disruption of the same stage that follows within a few blocks; null for none.</summary>
    private Disruption? FollowUpOf(Disruption disruption) =>
        Array.Find(Disruptions, other => other.Stage == disruption.Stage
            && (other.During.From - disruption.During.Until)?.TotalSeconds is >= 0 and < 5);

    /// <summary>A clause on when the last follow-up of a stall ends, as a story may omit them; empty if it does not
    /// end.</summary>
    private string FinalResumption(Disruption disruption)
    {
        if (!disruption.IsStall || FollowUpOf(disruption) is not { } last) return "";
        while (FollowUpOf(last) is { } next) last = next;
        return last.During.Until is { } until ? $", and steadily from {words.Time(until)}" : "";
    }

    /// <summary>How a disruption begins and ends.</summary>
    private (string Begins, string Ends) DescribeEffect(Disruption disruption, bool hasLength)
    {
        string length = hasLength ? $" for {Length(disruption)}" : "", stops = $"{disruption.Stage} stops{length}";
        long next = timeline.Finalized.At(disruption.During.From) + 1;
        string block = Invariant(
            $"block {(disruption.Stage is StalledStage.Finalization ? next : (long)disruption.Obstacle.Height)}");
        string resumes = $"{disruption.Stage} resumes" + (FollowUpOf(disruption) is null ? "" : " for a few blocks");
        return disruption.Stage switch
        {
            StalledStage.Epochs => ($"Epoch fallback mode begins with {block}", "Epoch fallback mode ends"),
            StalledStage.Execution => ($"Execution falls behind from {block}", "Execution begins to catch up"),
            StalledStage.Clients => ("Some clients are not served", "These clients are served again"),
            StalledStage.Collection when IsReportedAsStall(disruption) && AffectsOneCluster(disruption) =>
                ($"Collection stops in a cluster{length}", "That cluster can resume"),
            StalledStage.Collection when IsReportedAsStall(disruption) => (stops, "Collection can resume"),
            StalledStage.Collection when disruption.Obstacle.Cause.HasTrait(CauseTrait.TurnsClientsAway) =>
                ($"Clients cannot submit transactions{length}", "Clients can submit transactions again"),
            StalledStage.Collection => ($"A cluster is unavailable{length}", "The cluster is available again"),
            StalledStage.Sealing when disruption.Obstacle.Cause is not StallCause.NotIdentified => (stops, resumes),
            _ => ($"{stops} before {block}", resumes),
        };
    }

    /// <summary>An event for each role and cause. It gives the first block, and each node's own time.</summary>
    private IEnumerable<StoryEvent> Divergences() =>
        diverged.GroupBy(nodeCase => (nodeCase.Role, Occasion: Occasion(nodeCase))).Select((same, i) =>
    {
        NodeDivergence first = same.First().Divergence!;
        string[] all = [.. same.Select(nodeCase => nodeCase.Node).Distinct()];
        (DivergenceCase[] together, string later) = words.SplitByTime(
            same, found => (found.Node, found.Divergence!.At), found => found.Divergence!.Height == first.Height);
        string[] firstNodes = [.. together.Select(nodeCase => nodeCase.Node)];
        string occasion = CaseText.DescribeBlocksSinceStart(together) + same.Key.Occasion;
        string text =
            Sentence(words.Clause(firstNodes, Invariant($"diverge at block {first.Height}, {occasion}")) + later);
        string detection = first.DetectedAt - first.At is not { TotalSeconds: var after } ? " Never detected."
            : $" Detected after {FormattedValue.Duration(after)} by {NameDetectors([same.First()])}.";
        if (same.Key.Role is Role.Verification) detection = "";
        return new StoryEvent(first.At, i == 0 ? StoryEventKind.Cause : StoryEventKind.Trouble, text + detection)
        {
            Series = new EventSeries($"occasions on which {NodesOf(same.Key.Role)} diverge"),
            Nodes = all,
            HighlightedNodes = firstNodes,
            ReportedAt = together[^1].Divergence!.At,
            IsMainCause = i == 0 && LeadsWithDivergence,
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

    private IEnumerable<StoryEvent> StuckNodes() =>
        from same in (run.Divergence?.Cases ?? []).Where(nodeCase => nodeCase.IsStuck)
            .GroupBy(nodeCase =>
                StuckText.DescribeStart(run.Health?.StuckCauses.FirstOrDefault(node => node.Node == nodeCase.Node)))
        let nodes = same.Select(nodeCase => nodeCase.Node).Distinct().ToArray()
        let times = words.SplitByTime(same, found => (found.Node, found.Idle!.Value.From), _ => true)
        let first = times.First.Select(found => found.Node).ToArray()
        let text = Sentence(words.Clause(first, $"get stuck{same.Key}") + times.Later)
        select new StoryEvent(same.Min(nodeCase => nodeCase.Idle!.Value.From), StoryEventKind.Trouble, text)
        { Nodes = nodes, Series = new EventSeries("occasions on which nodes get stuck") };

    private IEnumerable<StoryEvent> OtherEvents()
    {
        if (run.ForkedSince is { } forked)
            yield return new StoryEvent(forked, StoryEventKind.Cause, "A second block is finalized at one height.");
        if (run.SplitMesh is { } mesh)
            yield return new StoryEvent(mesh.Since, StoryEventKind.Trouble,
                $"The gossip mesh of {mesh.Topic} stays split.");
        if (run.Oversized is { } message)
            yield return new StoryEvent(message.Since, StoryEventKind.Trouble,
                $"A node {OversizedText.Describe(message.Kind, message.Bytes)}.");
        ChainHeights? heights = run.Divergence?.Heights;
        if (FirstIncorrectSeal is var (at, wrong))
            yield return SealEvent(at, wrong, "with an incorrect result");
        if (heights?.UnplannedChange is { } changed && (long)changed <= timeline.Sealed.LastValue)
            yield return SealEvent(StepSeries
                .FromMilliseconds(timeline.Sealed.Steps.First(step => step.Value >= (long)changed).At),
                changed, "under the new rules, by chance");
        foreach (TimelineEvent entry in
            timeline.Events.Where(candidate => candidate.Kind is TimelineEventKind.EmergencySeal))
            yield return SealEvent(entry.At, entry.Block, "without approvals, by emergency sealing");
        foreach (TimelineEvent entry in
            timeline.Events.Where(candidate => candidate.Kind is TimelineEventKind.UnapprovedSeal))
            yield return SealEvent(entry.At, entry.Block, "without approvals, by a leader that requires none");
    }

    private static StoryEvent SealEvent(SimTime at, ulong block, string how) =>
        new(at, StoryEventKind.Outcome, Invariant($"Block {block} is the first to be sealed {how}.")) { Block = block };

    private StoryEvent EndEvent()
    {
        if (timeline.Finalized.LastValue == 0)
            return new StoryEvent(timeline.EndedAt, StoryEventKind.Outcome, "The run ends without a finalized block.");
        string text = Invariant($"The run ends with block {timeline.Finalized.LastValue} finalized")
            + (run.FinalizedBlocks is null ? Invariant($" and block {timeline.Sealed.LastValue} sealed.") : ".");
        string[] clauses = [.. RunDelays.Find(run).Select(delay => delay.Clause)];
        string? delays = clauses is [] ? null : Strings.Listed(clauses);
        return new StoryEvent(timeline.EndedAt, StoryEventKind.Progress,
            delays is null ? text : $"{text} In all, {delays}.")
        { Block = (ulong)timeline.Finalized.LastValue, Gist = text, Outcome = delays };
    }

    public static string NameDetectors(DivergenceCase[] cases) =>
        Joined(cases.Select(nodeCase => nodeCase.Divergence!.DetectedBy)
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
