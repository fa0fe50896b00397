using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Faults;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The chapters of a run's story on its plan: injected faults, activations and epochs.</summary>
internal sealed class PlanChapters(RunSpec spec, Measurement run, RunCourse log, StoryWords words)
{
    /// <summary>Later faults give way to other chapters.</summary>
    private const int MainFaults = 3;

    public IEnumerable<Chapter> All() =>
    [
        Start(),
        .. Faults().Where(one => one.At < log.EndedAt).OrderBy(one => one.At)
            .Select((one, i) => i < MainFaults ? one : one with { Kind = ChapterKind.Detail }),
        .. (run.Upgrade?.Changes ?? []).SelectMany(Activation),
        .. log.Events.Where(one => one.Kind is LandmarkKind.Switchover).Select(Switchover),
        .. from one in log.Events
           let text = OfChain(one)
           where text is not null
           select new Chapter(one.At, ChapterKind.Detail, text) { Block = one.Block },
    ];

    private IEnumerable<Chapter> Activation(RuleChange change)
    {
        if (change.SealedAt is { } announced)
            yield return new Chapter(announced, ChapterKind.Detail, $"Image {change.Image} is announced on chain.");
        if (change.PassedAt is not { } at) yield break;
        string text = spec.Upgrade!.HasNetworkReference
            ? Invariant($"Activation: from block {change.Height}, the network follows the rules of image ")
            : Invariant($"Activation: block {change.Height} is finalized under the rules of image ");
        yield return new Chapter(at, ChapterKind.Plan, $"{text}{change.Image}.") { Block = change.Height };
    }

    private Chapter Start()
    {
        string[] plans = run.Upgrade?.Changes is [_, ..] changes && !spec.Upgrade!.HasNetworkReference
            ? [.. changes.Select(change => $"the rules of image {change.Image} apply "
                + (change.Height is { } height ? Invariant($"from block {height}") : "once they are activated"))]
            : [.. (spec.Upgrade?.Rollouts ?? []).Select(rollout => rollout.Image).Distinct()
                .Select(image => $"nodes switch to image {spec.Upgrade!.Images[image].Name}, each at its own time")];
        return new Chapter(SimTime.Zero, ChapterKind.Plan,
            $"The run starts with {DivergenceText.Count(spec.Nodes.Count, "node")}"
            + (spec.Protocol is { BeginsInFallback: true } ? ", in epoch fallback mode." : ".")
            + (plans.Length == 0 ? "" : $" Plan: {string.Join("; ", plans)}."));
    }

    private IEnumerable<Chapter> Faults() =>
    [
        .. from liar in spec.Liars
           where liar.Nodes.Members.Length > 0
           select OfNodes(new Window(SimTime.Zero, SimTime.Never), liar.Nodes,
               $"are Byzantine ({NoticeText.Words(liar.GetType().Name)})"),
        .. spec.Nodes.Select(node => node.TwinOf).OfType<string>().ToArray() is [_, ..] twins
            ? [Injected(new Window(SimTime.Zero, SimTime.Never), words.Clause(twins, "are Byzantine (twins)"), twins)]
            : (Chapter[])[],
        .. from fault in spec.NodeFaults
           where fault.Nodes.Members.Length > 0
           select OfNodes(fault.During, fault.Nodes, fault.Effect switch
           {
               { Loses: DiskLoss.BeaconKeys } => "are offline, with beacon keys lost",
               { Loses: DiskLoss.Everything } => "are offline, with all data lost",
               { IsDown: true } => "are offline",
               { IsFrozen: true } => "are paused",
               { CostPerMillion: not Impairment.UsualCost and var cost } =>
                   Invariant($"take {cost / 1e6:0.##} times the processing time"),
               { ClockOffset: var offset } => Invariant($"have a clock offset of {offset.TotalSeconds:0.###} s"),
           }),
        .. from fault in spec.LinkFaults
           group fault by (fault.During, Text: fault switch
           {
               { LosesAll: true } => "the network is partitioned",
               { MayLose: true } => "links lose packets",
               LinkFault.Duplicate => "links duplicate messages",
               _ => "links are slow",
           }) into same
           select Injected(same.Key.During, same.Key.Text,
               words.Names(same.SelectMany(fault => fault.Senders.Members.ToArray()))),
    ];

    private Chapter OfNodes(Window during, NodeSet nodes, string predicate)
    {
        string[] names = words.Names(nodes.Members.ToArray());
        return Injected(during, words.Clause(names, predicate), names);
    }

    private Chapter Injected(Window during, string what, string[] nodes) => new(during.From, ChapterKind.Plan,
        $"Injected fault{(during.Until < log.EndedAt ? $", until {words.Time(during.Until)}" : "")}: {what}.")
    {
        Nodes = nodes,
    };

    private Chapter Switchover(Landmark one)
    {
        (string[] joined, string[] left) = (Become(LandmarkKind.Member), Become(LandmarkKind.NoLongerMember));
        return new Chapter(one.At, ChapterKind.Progress,
            Invariant($"Switchover: epoch {one.Value} starts with block {one.Block}")
            + (joined is [] ? "" : $"; {words.Clause(joined, "join")}")
            + (left is [] ? "." : $"; {words.Clause(left, "leave")}."))
        {
            Block = one.Block,
            Marked = [.. joined, .. left],
        };

        string[] Become(LandmarkKind kind) =>
            words.Names(log.Events.Where(any => any.At == one.At && any.Kind == kind).Select(any => any.Node));
    }

    private static string? OfChain(Landmark one) => one.Kind switch
    {
        LandmarkKind.EpochSetUp => Invariant($"Epoch {one.Value} is set up; its DKG begins."),
        LandmarkKind.EpochCommitted => Invariant($"Epoch {one.Value} is committed."),
        LandmarkKind.ProtocolVersion => Invariant($"Protocol version {one.Value} is active."),
        _ => null,
    };
}
