using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>What the Replay tab and its picture show of one run: node states, stalls, epochs, partitions and the
/// story.</summary>
internal sealed class PlayedRun
{
    /// <param name="spec">The run's inputs; null to leave out its timeline and story.</param>
    public PlayedRun(Measurement run, RunSpec? spec = null)
    {
        (Run, Timeline) = (run, spec is null ? null : RecordedTimeline.Of(run.PackedTimeline));
        Clock = RunClock.Of(run);
        IEnumerable<string> started = (Timeline?.Events ?? []).Where(entry => entry.Kind is TimelineEventKind.Runs)
            .Select(entry => spec!.Upgrade!.Images[(int)entry.Value].Name);
        Images = [.. run.Starts.Select(start => start.Image).Union(started)];
        Nodes = NodeTrack.List(run, spec, Timeline, Images);
        if (spec is null || Timeline is null) return;
        Story = RunStory.Of(spec, run, Timeline);
        (HasPipeline, Partitions) = (spec.Pipeline is not null, [.. PartitionPeriod.FindAll(spec, End)]);
    }

    /// <summary>The order in which the roles are drawn.</summary>
    public static IReadOnlyList<Role> Roles { get; } =
        [Role.Consensus, Role.Collection, Role.Execution, Role.Verification, Role.Access];

    public Measurement Run { get; }

    /// <summary>The name of its set as reports give it; null for the name in commands.</summary>
    public string? Label { get; init; }

    public bool IsInFlowGo { get; init; } = true;

    /// <summary>Null without time compression.</summary>
    public RunClock? Clock { get; }

    /// <summary>The run's recorded timeline; null if the record has none, or the report has no room for it.</summary>
    public RecordedTimeline? Timeline { get; }

    /// <summary>Null without a recorded timeline.</summary>
    public RunStory? Story { get; }

    /// <summary>The images that ran, in order of appearance; empty without an upgrade.</summary>
    public string[] Images { get; }

    public IReadOnlyList<NodeTrack> Nodes { get; }

    public IReadOnlyList<PartitionPeriod> Partitions { get; } = [];

    public bool HasPipeline { get; }

    public SimTime End => Timeline?.EndedAt ?? Run.Upgrade?.End ?? SimTime.Zero;

    /// <summary>The stages that the run simulates. Only an upgrade's record has their degraded periods.</summary>
    public IReadOnlyList<StageTimeline> Layers
    {
        get
        {
            if (Run.Upgrade?.Stages is { } recorded) return recorded;
            if (Timeline is null) return [];
            string[] names = HasPipeline ? ["finality", "execution", "sealing"] : ["finality"];
            return [.. names.Select(name => new StageTimeline(name, [], []))];
        }
    }

    /// <summary>The periods of a stage's planned pauses, or of its other stalls.</summary>
    public Outage[] StallsOf(StalledStage stage, bool isPlanned) =>
    [
        .. RunStalls.FindReportable(Run).Where(stall => (stall.Stage, stall.IsPlanned) == (stage, isPlanned))
            .Select(stall => stall.Simulated.During).OfType<Outage>(),
    ];

    public IEnumerable<SimTime> Switchovers =>
        Timeline?.Events.Where(entry => entry.Kind is TimelineEventKind.Switchover).Select(entry => entry.At)
            ?? Run.Divergence?.Switchovers ?? [];

    /// <summary>The epochs and their phases, in order.</summary>
    public IReadOnlyList<EpochPeriod> Epochs()
    {
        if (Timeline is null)
            return [.. (Run.Divergence?.Phases ?? []).Select(
                start => new EpochPeriod(start.At, start.Epoch, start.Phase))];
        List<EpochPeriod> periods = [new(SimTime.Zero, 0, null)];
        foreach (TimelineEvent entry in Timeline.Events)
        {
            if (entry.Kind is TimelineEventKind.Epoch) periods.Add(new EpochPeriod(entry.At, (ulong)entry.Value, null));
            if (entry.Kind is not TimelineEventKind.Phase) continue;

            // An epoch's first phase completes its period, and each further phase starts a new one.
            if (periods[^1].Phase is not null) periods.Add(periods[^1] with { From = entry.At });
            periods[^1] = periods[^1] with { Phase = (EpochPhase)entry.Value };
        }

        return periods;
    }
}

/// <summary>An epoch or one of its phases, until the next one begins.</summary>
/// <param name="Phase">Null if epochs follow a fixed schedule.</param>
internal sealed record EpochPeriod(SimTime From, ulong Epoch, EpochPhase? Phase)
{
    public string Label => Phase switch
    {
        null => Invariant($"epoch {Epoch}"),
        EpochPhase.Fallback => "EFM",
        { } phase => Strings.NameOf(phase),
    };

    public string Text => Phase switch
    {
        null => Invariant($"Epoch {Epoch}"),
        EpochPhase.Fallback => Invariant($"Epoch {Epoch}, epoch fallback mode"),
        _ => Invariant($"Epoch {Epoch}, {Label} phase"),
    };
}

/// <summary>A period in which the same links lose all messages.</summary>
/// <param name="Sides">Each node's side. The nodes of a side have lost the same links.</param>
/// <param name="Names">Each side's label.</param>
internal sealed record PartitionPeriod(Window During, int[] Sides, string[] Names)
{
    /// <summary>If there are more sides, the last one takes all remaining nodes.</summary>
    private const int MaxSides = 5;

    public static IEnumerable<PartitionPeriod> FindAll(RunSpec spec, SimTime end)
    {
        LinkFault[] cuts = [.. spec.LinkFaults.Where(fault =>
            fault.LosesAll && fault.Senders.Members.Length > 0 && fault.Receivers.Members.Length > 0)];
        SimTime[] changeTimes =
            [.. cuts.SelectMany(cut => new[] { cut.During.From, cut.During.Until }).Distinct().Order()];
        foreach ((SimTime from, SimTime until) in changeTimes.Zip(changeTimes.Skip(1)).Where(edge => edge.First < end))
        {
            LinkFault[] active = [.. cuts.Where(cut => cut.During.Contains(from))];
            if (active.Length == 0) continue;

            // Nodes are on one side if they send ("s") and receive ("r") on the same cut links.
            int[][] groups = [.. Enumerable.Range(0, spec.Nodes.Count).GroupBy(
                    node => string.Concat(active.Select(cut =>
                        (cut.Senders.Contains(node) ? "s" : "-") + (cut.Receivers.Contains(node) ? "r" : "-"))))
                .Select(same => same.ToArray()).OrderByDescending(same => same.Length)];
            int[] sides = new int[spec.Nodes.Count];
            foreach ((int side, int[] members) in groups.Index())
            {
                foreach (int node in members) sides[node] = Math.Min(side, MaxSides - 1);
            }

            // Unless every side is cut from every other, a label lists the sides that are out of reach.
            int[][] unreachableSides = [.. groups.Take(MaxSides).Select(group => groups.Where(other => active.Any(cut =>
                    cut.Senders.Contains(group[0]) && cut.Receivers.Contains(other[0])))
                .Select(other => sides[other[0]]).Distinct().ToArray())];
            bool isPlain =
                groups.Length <= 2 || unreachableSides.All(numbers => numbers.Length >= unreachableSides.Length - 1);
            string[] names = [.. groups.Take(MaxSides).Select(NameSide)];
            yield return new PartitionPeriod(new Window(from, until), sides, names);

            string NameSide(int[] members, int side)
            {
                if (side == MaxSides - 1 && groups.Length > MaxSides) return $"{Letter(side)}: others";
                if (isPlain) return Name(active, members[0], side);
                if (unreachableSides[side] is []) return $"{Letter(side)}";
                return $"{Letter(side)} × {string.Concat(unreachableSides[side].Select(Letter))}";
            }
        }
    }

    private static char Letter(int side) => (char)('A' + side);

    private static string Name(LinkFault[] cuts, int node, int side) =>
        (cuts.Any(cut => cut.Senders.Contains(node)), cuts.Any(cut => cut.Receivers.Contains(node))) switch
        {
            (false, false) => "not cut off",
            (true, false) => "outbound cut",
            (false, true) => "inbound cut",
            _ => $"side {Letter(side)}",
        };
}
