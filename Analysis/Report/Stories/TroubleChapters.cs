using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Timeline;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.StoryWords;

namespace FlowSim.Analysis.Report;

/// <summary>The headline of a run's story, and its chapters on what went wrong.</summary>
internal sealed class TroubleChapters(Measurement run, RunCourse log, StoryWords words)
{
    private readonly bool isHalted = Harm.Halt.IsIn(run);

    /// <summary>The disruptions, without short pauses of which there is nothing to say.</summary>
    private readonly Disruption[] disruptions = [.. (run.Disruptions ?? []).Where(one => one.WasDiagnosed
        || one.Obstacle.Cause is not StallCause.NotIdentified || !IsShort(one))];

    private readonly DivergenceCase[] diverged = [.. (run.Divergence?.Cases ?? [])
        .Where(one => one.Divergence is not null).OrderBy(one => one.Divergence!.At)];

    public string Headline => string.Join(' ', Outcomes().Take(2).DefaultIfEmpty(
        run.Upgrade is null ? "The run did not halt." : "The run did not halt, and no node diverged.")
        .Concat(disruptions.Where(IsPlanned).Take(isHalted ? 0 : 1).Select(pause =>
            $"Sealing paused for {Length(pause.During.Until!.Value - pause.During.From)} at the activation.")));

    /// <inheritdoc cref="RunStory.View"/>
    public ulong? View => Main?.View ?? (diverged is [{ Divergence.At: var at }, ..]
        ? (ulong)log.Views.After(at)
        : null);

    /// <summary>The disruption behind a halt or a collection outage, or else the longest.</summary>
    private Disruption? Main => isHalted ? Disruption.BehindHalt(run)
        : disruptions.MaxBy(one => (one.Of is Progression.Collection && Harm.CollectionOutage.IsIn(run), one.Held));

    /// <summary>The first stall from the cause of a final halt, if a few blocks followed it; else null.</summary>
    private Disruption? Onset => Main is { During.Until: null, Obstacle.Cause: StallCause.ExecutionFork } main
        ? disruptions.Where(one => one.During.From < main.During.From && (one.Of, one.Obstacle.Cause,
            one.Obstacle.Height) == (main.Of, main.Obstacle.Cause, main.Obstacle.Height)).MinBy(one => one.During.From)
        : null;

    private (SimTime At, ulong Block)? FirstIncorrectSeal =>
        log.Events.FindAll(one => one.Kind is LandmarkKind.IncorrectSeal) is [var first] ? (first.At, first.Block)
        : run.Divergence is { WrongSealAt: { } at, Heights.FirstIncorrectSeal: { } block } ? (at, block)
        : null;

    private bool LeadsWithDivergence => diverged.Length > 0 && !isHalted && !Harm.CollectionOutage.IsIn(run);

    public IEnumerable<Chapter> All() =>
        [.. Divergences(), .. Stuck(), .. disruptions.SelectMany(Of), .. Others(), End()];

    private static bool IsShort(Disruption one) => one.During.Until - one.During.From < EndedOutages.Shortest;

    private static string Subject(Disruption one) =>
        one.Of is Progression.Collection ? Invariant($"Cluster {one.Obstacle.Index}") : one.Of.ToString();

    private string Occasion(DivergenceCase one) => one.Kind switch
    {
        CaseKind.Upgrade => "after a switch to",
        CaseKind.Restart => "after a restart on",
        CaseKind.Restore => "after a restore from a backup, on",
        CaseKind.Copy => "after copying another node's database, on",
        CaseKind.Join => "after joining on",
        CaseKind.OldVersion => "by passing the activation on",
        CaseKind.FirstStart => "on the initial",
        _ => throw new ArgumentOutOfRangeException(nameof(one)),
    } + $" image {one.Image}"
        + (one.Group is { IsImageNew: true, IsStateOld: true }
            && !(one.Divergence?.Height >= run.Upgrade?.Changes.Max(change => change.Height))
                ? " with a pre-activation state"
                : "");

    /// <summary>What happened, the gravest first.</summary>
    private IEnumerable<string> Outcomes()
    {
        if (run.ForkedSince is not null) yield return "Two blocks of one height were finalized.";
        if (isHalted && FirstIncorrectSeal is null && Array.Find(disruptions, Precedes) is { } first)
            yield return Outcome(first);
        if (isHalted)
            yield return Main is { } halt ? Outcome(halt) : $"The run halted: {CauseText.Name(default)}.";
        if (FirstIncorrectSeal is var (_, height))
            yield return Invariant($"An incorrect result was sealed for block {height}.");
        if (Harm.CalledOff.IsIn(run)) yield return "The upgrade was called off.";
        if (isHalted) yield break;
        if (Harm.CollectionOutage.IsIn(run) && Main is not { Of: Progression.Collection })
            yield return $"A cluster's transactions reached no block: {CauseText.Name(default)}.";
        if (ScheduleDrift.Of([run]) is { } drift)
            yield return $"The run is off schedule: views were {Digits.Percent(Math.Abs(drift))} too "
                + $"{(drift > 0 ? "long" : "short")}, and cruise control could do no more.";
        if (diverged.Length > 0) yield return Sentence($"{words.Nodes(diverged.Select(one => one.Node))} diverged");
        else if (run[PipelineMetrics.DivergedExecutors.Name] > 0 || run[PipelineMetrics.ChunkFaults.Name] > 0)
            yield return "Nodes disagreed on execution results.";
        if (Main is { } longest && !IsPlanned(longest)) yield return Outcome(longest);
    }

    /// <summary>Whether a stall with another cause began before the main one, and never ended.</summary>
    private bool Precedes(Disruption one) => one is { IsStall: true, During.Until: null } && Main is { } main
        && one.Obstacle.Cause != main.Obstacle.Cause && one.During.From + EndedOutages.Shortest <= main.During.From;

    private string Outcome(Disruption one) => (one.Of is Progression.Epochs ? "The network entered epoch fallback mode"
        : one.During.Until is { } until
            ? $"{Subject(one)} {(isHalted ? "stopped" : "stalled")} for {Length(until - one.During.From)}"
        : ReferenceEquals(one, Main) && Onset is { During.From: var first }
            ? $"{Subject(one)} stalled at {words.Time(first)} and stopped at {words.Time(one.During.From)}"
        : $"{Subject(one)} stopped from {words.Time(one.During.From)} to the end of the run")
        + $"{CauseText.Because(one.Obstacle)}.{(IsStillBehind(one) ? " It had not caught up by the end." : "")}";

    /// <summary>Whether a stall is the pause in which execution nodes switch images at a version boundary.</summary>
    private bool IsPlanned(Disruption one) =>
        one is { Obstacle.Cause: StallCause.TooFewExecutionNodes, WasDiagnosed: false, During.Until: not null }
        && !(isHalted && ReferenceEquals(one, Main))
        && one.Obstacle.Nodes.All(node => node.How is Involvement.Outdated or Involvement.Result)
        && log.Events.Any(entry => entry.At <= one.SeenAt
            && (entry.Kind, entry.Value) is (LandmarkKind.StoppedAtBoundary, _)
                or (LandmarkKind.OutsideVersionRange, 0) or (LandmarkKind.Draining, (long)DrainStep.Stopped));

    private bool IsStillBehind(Disruption one) => one is { Of: Progression.Sealing, During.Until: { } until }
        && log.Sealed.Last < log.Finalized.At(until);

    private IEnumerable<Chapter> Of(Disruption one)
    {
        bool isMain = ReferenceEquals(one, Onset ?? Main);
        if (Onset is not null && ReferenceEquals(one, Main))
        {
            yield return new Chapter(one.During.From, ChapterKind.Trouble,
                Invariant($"{Subject(one)} stops again before block {NextAt(one)}, until the end."));
            yield break;
        }

        string effect = one.Of is Progression.Epochs
            ? Invariant($"Epoch fallback mode begins with block {one.Obstacle.Height}")
            : $"{Subject(one)} stops"
                + (!isMain && one.During.Until is { } end ? $" for {Length(end - one.During.From)}" : "")
                + (one.Of is Progression.Finalization || one.Obstacle.Cause is StallCause.NotIdentified
                    ? Invariant($" before block {NextAt(one)}")
                    : "");
        bool isNotable = (one.Of is Progression.Epochs || !IsShort(one))
            && ReferenceEquals(one, disruptions.Where(other => other.Of == one.Of).MaxBy(other => other.Held));
        ChapterKind kind = isMain || Precedes(one) ? ChapterKind.Cause
            : isNotable ? ChapterKind.Trouble : ChapterKind.Detail;
        // An obstacle that arose later did not begin the stall.
        bool isLater = one.SeenAt > one.During.From + Causes.StallTracker.Onset.Times(3, 2);
        if (isLater)
        {
            yield return new Chapter(one.During.From, kind, $"{effect}.");
            effect = $"{Subject(one)} stays stopped";
        }

        yield return new Chapter(isLater ? one.SeenAt : one.During.From, kind,
            IsPlanned(one) ? $"{effect}, as planned, while execution nodes switch images."
            : $"{effect}{CauseText.Because(one.Obstacle)}.{CauseText.Nodes(one.Obstacle, words)}")
        {
            Nodes = [.. one.Obstacle.Nodes.Select(node => node.Name)],
            Block = one.Obstacle.Height,
            Marked = [.. one.Obstacle.Nodes.Where(node => node.How is not Involvement.Result
                || one.Obstacle.Cause is not StallCause.RefusedChunk).Select(node => node.Name)],
            ShownAt = one.SeenAt,
            IsKey = isMain && !LeadsWithDivergence,
        };
        if (one.During.Until is not { } until) yield break;
        if (one.Of is Progression.Epochs)
            yield return new Chapter(until, ChapterKind.Outcome, "Epoch fallback mode ends.");
        else if (isMain)
            yield return new Chapter(until, ChapterKind.Outcome,
                $"{Subject(one)} {(one.IsStall ? "resumes" : "has a quorum again")}.");
    }

    private ulong NextAt(Disruption stall) => stall.Of is Progression.Sealing ? stall.Obstacle.Height
        : (ulong)log.Finalized.At(stall.During.From) + 1;

    /// <summary>A chapter for each role and cause. It gives the first block, and the nodes that diverged there.
    /// </summary>
    private IEnumerable<Chapter> Divergences() => diverged.GroupBy(one => (one.Role, Occasion(one))).Select((same, i) =>
    {
        NodeDivergence first = same.First().Divergence!;
        string[] all = [.. same.Select(one => one.Node).Distinct(StringComparer.Ordinal)];
        string[] there = [.. same.Where(one => one.Divergence!.Height == first.Height).Select(one => one.Node)
            .Distinct(StringComparer.Ordinal)];
        string text = Sentence(words.Clause(there, Invariant($"diverge at block {first.Height}, {same.Key.Item2}"))
            + (all.Length > there.Length ? Invariant($" ({all.Length - there.Length} more later)") : ""));
        string detection = same.Key.Role is Role.Verification ? ""
            : first.DetectedAt is { } at ? $" Detected after {Length(at - first.At)} by {Detectors([same.First()])}."
            : " Never detected.";
        return new Chapter(first.At, i == 0 ? ChapterKind.Cause : ChapterKind.Trouble, text + detection)
        {
            Gist = text,
            Nodes = all,
            Marked = there,
            ShownAt = same.Select(one => one.Divergence!)
                .Last(one => one.Height == first.Height && one.At < first.At + Causes.StallTracker.Onset).At,
            IsKey = i == 0 && LeadsWithDivergence,
            Block = first.Height,
        };
    });

    private IEnumerable<Chapter> Stuck() =>
        from same in (run.Divergence?.Cases ?? []).Where(one => one.IsStuck).GroupBy(Occasion, StringComparer.Ordinal)
        let nodes = same.Select(one => one.Node).Distinct(StringComparer.Ordinal).ToArray()
        let text = Sentence(words.Clause(nodes, $"get stuck {same.Key}"))
        select new Chapter(same.Min(one => one.Idle!.Value.From), ChapterKind.Trouble, text) { Nodes = nodes };

    private IEnumerable<Chapter> Others()
    {
        if (run.ForkedSince is { } forked)
            yield return new Chapter(forked, ChapterKind.Cause, "A second block is finalized at one height.");
        if (run.SplitMesh is { } mesh)
            yield return new Chapter(mesh.Since, ChapterKind.Trouble, $"The gossip mesh of {mesh.Topic} stays split.");
        if (run.Oversized is { } message)
            yield return new Chapter(message.Since, ChapterKind.Trouble,
                $"A node cannot publish {GossipText.Oversized(message.Kind, message.Bytes)}.");
        ChainHeights? heights = run.Divergence?.Heights;
        if (FirstIncorrectSeal is var (at, wrong))
            yield return Sealed(at, wrong, "with an incorrect result");
        if (heights?.UnplannedChange is { } changed && (long)changed <= log.Sealed.Last)
            yield return Sealed(StepSeries.Time(log.Sealed.Steps.First(one => one.Value >= (long)changed).At), changed,
                "under the new rules, by chance");
        foreach (Landmark one in log.Events.Where(one => one.Kind is LandmarkKind.EmergencySeal))
            yield return Sealed(one.At, one.Block, "without approvals, by emergency sealing");
    }

    private static Chapter Sealed(SimTime at, ulong block, string how) =>
        new(at, ChapterKind.Outcome, Invariant($"Block {block} is the first to be sealed {how}.")) { Block = block };

    private Chapter End()
    {
        if (log.Finalized.Last == 0)
            return new Chapter(log.EndedAt, ChapterKind.Outcome, "The run ends without a finalized block.");
        string text = Invariant($"The run ends with block {log.Finalized.Last} finalized")
            + (run.FinalizedBlocks is null ? Invariant($" and block {log.Sealed.Last} sealed.") : ".");
        if (Main is { Of: Progression.Finalization, During.Until: null, Obstacle.Cause: StallCause.ExecutionFork }
            && log.Events.Exists(one => one.Kind is LandmarkKind.ExecutionFork))
            text += " Consensus nodes have exited on the conflicting seals.";
        return new Chapter(log.EndedAt, ChapterKind.Progress, text) { Block = (ulong)log.Finalized.Last };
    }
}
