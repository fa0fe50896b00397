using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on what nodes and their operators did.</summary>
/// <remarks>Each entry of the timeline is either a decision of the operators, which becomes an event, or a node's
/// <see cref="Step"/>. Equal steps share an event. An incident lasts from one response of the operators to the
/// next.</remarks>
internal sealed class NodeEvents(RunSpec spec, Measurement run, RecordedTimeline timeline, StoryWords words)
{
    /// <summary>If a rollout has more waves than this, the full story groups its restarts by role instead.</summary>
    private const int MaxWaves = 3;

    private const string RepairPrefix = "Repair: ";

    private static readonly EventSeries Waves = new("waves", MaxListed: 6), Restarts =
        new("groups of restarts", MaxListed: 4);

    /// <summary>When operators responded before the end of the halt. Their last response is the one that worked.
    /// </summary>
    private SimTime[] ResponseTimes => field ??= [.. timeline.Events.Where(OpensIncident)
        .Select(entry => entry.At).Where(at => at <= Comparison.RunStalls.HaltOf(run)?.Simulated.During?.Until)];

    /// <summary>Whether a user's procedure restarts nodes, so that their order is what the user studies.</summary>
    private bool HasProcedure => spec.Upgrade?.Procedures.Any() is true;

    /// <param name="byWave">Whether every wave has an event, however many there are.</param>
    public IEnumerable<StoryEvent> All(bool byWave) =>
    [
        .. DescribeDecisions(),
        .. ListSteps(byWave).GroupBy(entry => entry.Step with { Block = null }).Select(same => Describe([.. same])),
    ];

    /// <summary>The operators' decisions. The response that worked ranks highest, and a repeat is a detail.</summary>
    private IEnumerable<StoryEvent> DescribeDecisions() =>
        from same in timeline.Events.GroupBy(DescribeDecision)
        where same.Key is not null
        from entry in same.Index()
        let kind = entry.Item.At == ResponseTimes.LastOrDefault() ? StoryEventKind.Outcome : StoryEventKind.Response
        select new StoryEvent(entry.Item.At, entry.Index > 0 ? StoryEventKind.Detail : kind, same.Key)
        { Series = SeriesOf(entry.Item) };

    /// <summary>The timeline leaves out a drain's usual steps, and an alert that a diagnosis follows.</summary>
    private EventSeries? SeriesOf(TimelineEvent decision) => decision.Kind switch
    {
        _ when OpensIncident(decision) => new EventSeries("responses of operators"),
        TimelineEventKind.IncidentNoticed => null,
        TimelineEventKind.Draining when (DrainStep)decision.Value is DrainStep.Sealed or DrainStep.VerifiersDown =>
            null,
        _ => new EventSeries("changes of the plan"),
    };

    private static EventSeries? SeriesOf(Step step, TimelineEventKind kind) => step switch
    {
        { IsWave: true } => Waves,
        { Kind: StoryEventKind.Detail } => null,
        { Prefix: RepairPrefix } => new EventSeries("repairs"),
        _ when kind is TimelineEventKind.Runs or TimelineEventKind.Ending => Restarts,
        { Kind: StoryEventKind.Plan or StoryEventKind.Progress } => null,
        _ => EventSeries.Unique,
    };

    private static string? DescribeDecision(TimelineEvent entry) => entry.Kind switch
    {
        TimelineEventKind.IncidentNoticed => "An alert reaches the operators.",
        TimelineEventKind.Diagnosed => $"Operators' diagnosis: {ProcessNotices.Describe((IncidentCause)entry.Value)}.",
        TimelineEventKind.CalledOff => "Operators call off the upgrade.",
        TimelineEventKind.Sporked => Invariant($"Spork: all nodes stop. The new root is block {entry.Block}."),
        TimelineEventKind.WaveReviewed => Invariant($"The health gate stops a rollout after wave {entry.Value + 1}."),
        TimelineEventKind.Draining when (DrainStep)entry.Value is DrainStep.Sealed =>
            Invariant($"Drain: the last old block, {entry.Block - 1}, is sealed, so verification nodes may restart."),
        TimelineEventKind.Draining when (DrainStep)entry.Value is DrainStep.SealOverdue =>
            "Drain: old blocks are still unsealed at the deadline; verification nodes restart anyway.",
        TimelineEventKind.Draining when (DrainStep)entry.Value is DrainStep.VerifiersDown =>
            "Drain: the old verification nodes are down, so execution nodes may upgrade.",
        TimelineEventKind.Draining when (DrainStep)entry.Value is DrainStep.Unannounced =>
            "Drain: called off, as no version beacon has the boundary; execution nodes restart on the old image.",
        TimelineEventKind.Draining when (DrainStep)entry.Value is DrainStep.Moved =>
            Invariant($"Drain: the move of the boundary to block {entry.Block} is sealed."),
        TimelineEventKind.Draining when (DrainStep)entry.Value is DrainStep.Cancelled =>
            "Drain: the deletion of the boundary is sealed.",
        _ => null,
    };

    private static string Describe(Remedy remedy) => remedy switch
    {
        Remedy.RollBack => "are rolled back to the sealed state",
        Remedy.VerifyAgain => "are reset to verify the unsealed chunks again",
        Remedy.ClearForkEvidence => "have the fork evidence removed",
        Remedy.EmergencySealing => "enable emergency sealing",
        Remedy.MoreChunkWorkers => "get more chunk workers",
        _ => throw new ArgumentOutOfRangeException(nameof(remedy)),
    };

    private static Step? Describe(DrainStep step, ulong? boundary) => step switch
    {
        DrainStep.StopSet => new Step(StoryEventKind.Plan, "get a manual stop", boundary),
        DrainStep.StopResent => new Step(StoryEventKind.Response, "are sent a new stop", boundary),
        DrainStep.StopLifted => new Step(StoryEventKind.Response, "are sent a stop that is out of reach"),
        DrainStep.Restarted => new Step(StoryEventKind.Response, "restart to clear the old stop"),
        DrainStep.StopLost => new Step(StoryEventKind.Response, "lose the manual stop in a restart"),
        DrainStep.Stopped =>
            new Step(StoryEventKind.Plan, "stop executing, without exiting", boundary) { EndsInAside = true },
        DrainStep.Paused => new Step(StoryEventKind.Response, "restart with execution paused, to serve chunk data"),
        DrainStep.AutoUpgrade => new Step(StoryEventKind.Cause, "upgrade automatically, while old verifiers are up"),
        DrainStep.VerifierOverdue =>
            new Step(StoryEventKind.Response, "are still on the old image; execution nodes upgrade anyway"),
        _ => null,
    };

    private StoryEvent Describe((TimelineEvent Entry, Step Step)[] same)
    {
        (TimelineEvent first, Step step) = same[0];
        string[] nodes = words.Names(same.Select(pair => pair.Entry.Node));
        SimTime last = same.DistinctBy(pair => pair.Entry.Node).Last().Entry.At;
        string comma = step.EndsInAside ? "," : "";
        string separator = same.All(entry => entry.Step.Block == step.Block) ? comma : ", first";
        string atBlock = step.Block is { } block ? Invariant($"{separator} at block {block}") : comma;
        if (first.Kind is TimelineEventKind.ExecutionFork)
        {
            return new StoryEvent(first.At,
                StoryEventKind.Cause, "From now on, each leader exits when it builds a block, on "
                + $"conflicting seals{atBlock}: {words.Nodes(nodes, Naming.Short)} by {words.Time(last)}.")
            { Nodes = nodes, Block = step.Block, Series = EventSeries.Unique };
        }

        string lastTimeNote =
            last - first.At < Divergence.StageGaps.Tolerance ? "" : $" (the last at {words.Time(last)})";
        // Restarts matter most at the nodes that execute or verify.
        bool isMinor = step.Kind is StoryEventKind.Plan && spec.Pipeline is not null
            && !same.Any(pair => spec.Nodes[pair.Entry.Node].Role is Role.Execution or Role.Verification);
        StoryEventKind kind = step is { Kind: StoryEventKind.Response, Prefix: RepairPrefix }
            ? StoryEventKind.Outcome : step.Kind;
        return new StoryEvent(first.At, isMinor ? StoryEventKind.Progress : kind, Text(Naming.Examples, lastTimeNote))
        {
            Gist = Text(Naming.Short, lastTimeNote),
            Series = SeriesOf(step, first.Kind),
            Nodes = nodes,
            Block = step.Block,
        };

        string Text(Naming naming, string end) =>
            StoryWords.Sentence(step.Prefix + words.Clause(nodes, step.Predicate, naming) + atBlock + end);
    }

    private IEnumerable<(TimelineEvent Entry, Step Step)> ListSteps(bool byWave)
    {
        int?[] imageByNode = new int?[spec.Nodes.Count];
        // The boundary at which each node last stopped, and the one after which it last changed its image.
        (ulong? StoppedAt, ulong? SwitchedAfter)[] boundaries = new (ulong?, ulong?)[spec.Nodes.Count];
        (int incident, bool isSporked) = (0, false);
        ILookup<int, SimTime> starts =
            timeline.Events.Where(entry => entry.Kind is TimelineEventKind.Runs)
                .ToLookup(entry => entry.Node, entry => entry.At);
        int lastIncident = Math.Max(1, ResponseTimes.Length);
        foreach (TimelineEvent entry in timeline.Events)
        {
            (int node, int value) = (entry.Node, unchecked((int)entry.Value));
            if (OpensIncident(entry)) incident++;
            isSporked |= entry.Kind is TimelineEventKind.Sporked;

            // Only the repairs of the last incident worked, so only they are prominent.
            StoryEventKind repairKind = Math.Max(1, incident) == lastIncident
                ? StoryEventKind.Response : StoryEventKind.Progress;
            Step? step = entry.Kind switch
            {
                TimelineEventKind.Runs when imageByNode[node] is null || imageByNode[node] == value => null,
                TimelineEventKind.Runs when incident == 0 => PlannedRestart(node, value, entry.At, byWave),
                TimelineEventKind.Runs => new Step(repairKind, RestartPredicate(value))
                {
                    // A switch to an earlier image is a rollback.
                    Prefix = value < imageByNode[node] ? RepairPrefix : "",
                    Incident = incident,
                    Role = spec.Nodes[node].Role,
                },
                TimelineEventKind.Mended => new Step(
                    (Remedy)value is Remedy.MoreChunkWorkers ? StoryEventKind.Detail
                        : repairKind, Describe((Remedy)value))
                {
                    Prefix = incident == 0 && HasProcedure ? "" : RepairPrefix,
                    Incident = incident,
                },
                TimelineEventKind.Ending when incident == 0 && BeginsOutage(entry, starts[entry.Node]) =>
                    new Step(StoryEventKind.Progress, "are stopped by operators") { Role = spec.Nodes[node].Role },
                TimelineEventKind.Restored => new Step(StoryEventKind.Detail, "are restored from a backup"),
                TimelineEventKind.Bootstrapped when !isSporked && run.Health?.NodeFates is null =>
                    new Step(StoryEventKind.Detail, "join from a snapshot"),
                TimelineEventKind.Draining when Describe((DrainStep)value, entry.Block) is { } taken =>
                    taken with { Prefix = spec.Upgrade?.Drain is null ? "" : "Drain: " },
                TimelineEventKind.StoppedAtBoundary when boundaries[node].SwitchedAfter == entry.Block =>
                    new Step(StoryEventKind.Trouble, "exit again for the version boundary", entry.Block),
                _ => FailureStep(entry),
            };
            if (entry.Kind is TimelineEventKind.StoppedAtBoundary) boundaries[node].StoppedAt = entry.Block;
            if (entry.Kind is TimelineEventKind.Runs && imageByNode[node] != value)
                boundaries[node].SwitchedAfter = boundaries[node].StoppedAt;
            if (entry.Kind is TimelineEventKind.Runs) imageByNode[node] = value;
            if (step is not null) yield return (entry, step with { IsAfterReturn = IsLateOrRestoredAndBack(entry) });
        }
    }

    /// <summary>A late or restored node repeats the others' steps, but at its own time.</summary>
    private bool IsLateOrRestoredAndBack(TimelineEvent entry) => (run.Health?.NodeFates ?? []).Any(fate =>
        fate is { Kind: FateKind.Late or FateKind.Restored, IsRandom: false }
        && fate.Node == spec.Nodes[entry.Node].Name && fate.BackAt <= entry.At);

    /// <summary>An incident opens with the operators' diagnosis or, if they have no runbook, with the alert.</summary>
    private bool OpensIncident(TimelineEvent entry) => entry.Kind is TimelineEventKind.Diagnosed
        || (entry.Kind is TimelineEventKind.IncidentNoticed && spec.Upgrade?.Runbook is null);

    /// <summary>Whether a planned stop is long, and a disruption begins during it.</summary>
    private bool BeginsOutage(TimelineEvent stop, IEnumerable<SimTime> starts)
    {
        SimTime back = starts.FirstOrDefault(at => at >= stop.At, timeline.EndedAt);
        return back - stop.At >= EndedOutages.Shortest && (run.Disruptions ?? []).Any(disruption =>
            disruption.During.From < back && stop.At < disruption.During.From + EndedOutages.Shortest);
    }

    private Step? FailureStep(TimelineEvent entry) => entry.Kind switch
    {
        TimelineEventKind.StoppedAtBoundary =>
            new Step(StoryEventKind.Progress, "stop for a version boundary", entry.Block),
        TimelineEventKind.OutsideVersionRange => new Step(StoryEventKind.Progress,
            $"stop with an image that is too {(entry.Value == 1 ? "new" : "old")}", entry.Block),
        TimelineEventKind.NotInSnapshot =>
            new Step(StoryEventKind.Trouble, "exit without an entry in the snapshot's identity table"),
        TimelineEventKind.BeaconKeyMissing => new Step(StoryEventKind.Trouble, "exit without the epoch's beacon key"),
        TimelineEventKind.UnsupportedVersion =>
            new Step(StoryEventKind.Trouble, Invariant($"exit without support for version {entry.Value}")),
        TimelineEventKind.ChunkCrashed => new Step(StoryEventKind.Trouble, "crash on a bug", entry.Block),
        TimelineEventKind.RefusedToStart when entry.Value > 0 =>
            new Step(StoryEventKind.Trouble, $"fail to start image {spec.Upgrade!.Images[(int)entry.Value - 1].Name}"),
        TimelineEventKind.RefusedToStart =>
            new Step(StoryEventKind.Trouble, "cannot start, as the database schema is too new"),
        TimelineEventKind.ExecutionFork => new Step(StoryEventKind.Outcome, "exit on conflicting seals", entry.Block),
        TimelineEventKind.Skipped when (SkipReason)entry.Value is SkipReason.Left =>
            new Step(StoryEventKind.Trouble, "end the run without the procedure's upgrade"),
        TimelineEventKind.Skipped => new Step(StoryEventKind.Trouble,
            $"skip a planned operator action, because {SkippedText.Describe((SkipReason)entry.Value)}"),
        // With an upgrade, the divergence cases say more.
        TimelineEventKind.Diverged when run.Divergence is null =>
            new Step(StoryEventKind.Trouble, "exit with a state that differs from the seal", entry.Block),
        TimelineEventKind.ChunkFault when run.Divergence is null =>
            new Step(StoryEventKind.Trouble, "report chunk faults"),
        _ => null,
    };

    /// <summary>A switch of images before any incident: by wave if the rollout has waves, and else by role.</summary>
    private Step PlannedRestart(int node, int image, SimTime at, bool byWave)
    {
        Step step = new(StoryEventKind.Plan, RestartPredicate(image));
        WavePeriod? period =
            WaveNumbers.FindPeriod(spec.Upgrade!.Rollouts, run.Divergence?.Waves ?? [], node, image, at);
        if (period is not null && RestartInOrder(step, period.Rollout) is { } ordered) return ordered;
        var wave = period is null ? null : WaveNumbers.NumberOf(spec.Upgrade.Rollouts, period);
        if (wave is (Number: 0, _, _)) return step with { Prefix = "Canaries: ", IsWave = true };
        if (byWave && wave is (_, Of: 1, IsApart: false)) return step with { Prefix = "Rollout: ", IsWave = true };
        // Waves are numbered if they are few. By wave, any number are, unless each role counts its own waves.
        if (wave is var (number, count, isPerRole) && count > 1 && (count <= MaxWaves || (byWave && !isPerRole)))
        {
            string name = isPerRole ? $"{spec.Nodes[node].Role} wave" : "Wave";
            return step with { Prefix = Invariant($"{name} {number}: "), IsWave = true };
        }

        if (HasProcedure)
            return step with { Role = spec.Nodes[node].Role, Part = ProcedureEvents.CountNotesBefore(timeline, at) };
        if (spec.Nodes[node].Role is not (Role.Execution or Role.Verification)) return step;
        int activations = run.Upgrade?.Changes.Count(change => change.ActivatedAt <= at) ?? 0;
        return step with { Role = spec.Nodes[node].Role, Part = activations };
    }

    /// <summary>A restart in a rollout that goes one by one, or follows a named one; otherwise null.</summary>
    private Step? RestartInOrder(Step step, int index)
    {
        Upgrades.Rollout rollout = spec.Upgrade!.Rollouts[index];
        bool isOneByOne = rollout.Waves is [Upgrades.Wave.One, _, ..];
        if (!isOneByOne && rollout is not { After: not null, Waves.Count: < 2 }) return null;
        string after = rollout.After is { } awaited ? Invariant($", after rollout {awaited + 1}") : "";
        string prefix = Invariant($"Rollout {index + 1}{after}{(isOneByOne ? ", one by one" : "")}: ");
        return step with { Prefix = prefix, IsWave = true };
    }

    private string RestartPredicate(int image) => $"restart on image {spec.Upgrade!.Images[image].Name}";

    /// <summary>What a node does. Steps that differ only in their block are merged into one story event, so most
    /// properties only serve to keep steps apart.</summary>
    private sealed record Step(StoryEventKind Kind, string Predicate, ulong? Block = null)
    {
        /// <summary>The start of the sentence, such as <c>Wave 2: </c>.</summary>
        public string Prefix { get; init; } = "";

        /// <summary>Whether a comma must close the predicate before its block.</summary>
        public bool EndsInAside { get; init; }

        public bool IsWave { get; init; }

        public bool IsAfterReturn { get; init; }

        public int Incident { get; init; }

        /// <summary>How many activations, or notes of a procedure, precede the step. This keeps early nodes
        /// apart.</summary>
        public int Part { get; init; }

        public Role? Role { get; init; }
    }
}
