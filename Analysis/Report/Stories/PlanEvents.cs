using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Faults;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on its plan: injected faults, governance, activations and epochs.</summary>
internal sealed class PlanEvents(RunSpec spec, Measurement run, RecordedTimeline timeline, StoryWords words)
{
    /// <summary>Faults after the first <c>MainFaults</c> are details, which a shortened story drops first.</summary>
    private const int MainFaults = 3, MaxNamedLinks = 2;

    private static readonly Window Always = new(SimTime.Zero, SimTime.Never);

    private static readonly EventSeries Activations = new("activations"), Calls = new("governance transactions");

    public IEnumerable<StoryEvent> All() =>
    [
        StartEvent(), .. LateOperators(),
        .. Faults().OfType<StoryEvent>().Where(storyEvent => storyEvent.At < timeline.EndedAt)
            .OrderBy(storyEvent => storyEvent.At)
            .Select((storyEvent, i) => i < MainFaults ? storyEvent : storyEvent with { Kind = StoryEventKind.Detail }),
        .. (run.Upgrade?.Changes ?? []).SelectMany(Activation),
        .. timeline.Events.Where(entry => entry.Kind is TimelineEventKind.Switchover).Select(Switchover),
        .. timeline.Events.Where(entry => entry.Kind is TimelineEventKind.CallSent).Select(DescribeSentCall),
        .. timeline.Events.Where(entry => entry.Kind is TimelineEventKind.CallRejected).Select(DescribeRejectedCall),
        .. ListChainEvents(), .. EndOfInitialFallback(),
    ];

    /// <summary>A governance transaction. In an upgrade it is a detail, as the plan and the activation tell its
    /// purpose. A rejection is an event of its own.</summary>
    private StoryEvent DescribeSentCall(TimelineEvent call)
    {
        TimelineEvent seal =
            timeline.Events.Find(entry => entry.Kind is TimelineEventKind.CallSealed && entry.Value == call.Value);
        string fate = seal.Kind is TimelineEventKind.CallSealed ? $", which is sealed at {words.Time(seal.At)}" : "";
        string text = $"Governance sends {timeline.Texts[(int)call.Value]}{fate}.";
        return spec.Upgrade is not null ? new StoryEvent(call.At, StoryEventKind.Detail, text)
            : new StoryEvent(call.At, StoryEventKind.Plan, text) { Series = Calls };
    }

    /// <summary>The end of the epoch fallback mode in which the run began. A later one is a disruption.</summary>
    private IEnumerable<StoryEvent> EndOfInitialFallback() => timeline.Events
        .Where(entry => spec.Protocol is { BeginsInFallback: true } && entry.Kind is TimelineEventKind.Phase
            && (EpochPhase)entry.Value is not EpochPhase.Fallback)
        .Take(1).Select(entry => new StoryEvent(entry.At, StoryEventKind.Outcome, "Epoch fallback mode ends.")
        { Series = EventSeries.Unique });

    private StoryEvent DescribeRejectedCall(TimelineEvent entry) =>
        new(entry.At, StoryEventKind.Cause, $"{MetricFormatter.Capitalized(timeline.Texts[(int)entry.Value])}.")
        { Series = new EventSeries("rejected governance transactions") };

    /// <summary>Epoch phases and new protocol versions. A version counts as the activation if no rules
    /// change.</summary>
    private IEnumerable<StoryEvent> ListChainEvents() =>
        from entry in timeline.Events
        let text = DescribeChainEvent(entry)
        where text is not null
        let isActivation = entry.Kind is TimelineEventKind.ProtocolVersion && run.Upgrade?.Changes is not [_, ..]
        select new StoryEvent(entry.At, StoryEventKind.Detail, text)
        { Block = entry.Block, Series = isActivation ? Activations : null };

    private IEnumerable<StoryEvent> Activation(RuleChange change)
    {
        if (change.SealedAt is { } announced)
            yield return new StoryEvent(announced, StoryEventKind.Detail,
                $"Image {change.Image} is announced on chain.");

        // If nodes switch at their own times, only a seal shows which rules the network follows.
        if (change.ActivatedAt is not { } at || spec.Upgrade!.HasNetworkReference) yield break;
        string text = Invariant($"Activation: block {change.Height} is finalized under the rules of image ");
        yield return new StoryEvent(at, StoryEventKind.Plan, $"{text}{change.Image}.")
        { Block = change.Height, Series = Activations };
    }

    private StoryEvent StartEvent()
    {
        string[] plans = [.. ListPlans()];
        return new StoryEvent(SimTime.Zero, StoryEventKind.Plan,
            $"The run starts with {Strings.Count(spec.Nodes.Count, "node")}"
            + (spec.Protocol is { BeginsInFallback: true } ? ", in epoch fallback mode." : ".")
            + (plans.Length == 0 ? "" : $" Plan: {string.Join("; ", plans)}."));
    }

    private IEnumerable<string> ListPlans()
    {
        if (run.Upgrade?.Changes is not [_, ..] changes || spec.Upgrade!.HasNetworkReference)
        {
            return (spec.Upgrade?.Rollouts ?? []).Select(rollout => rollout.Image).Distinct()
                .Select(image => $"nodes switch to image {spec.Upgrade!.Images[image].Name}, each at its own time");
        }

        return changes.Select(change => $"the rules of image {change.Image} apply "
            + (change.Height is { } height ? Invariant($"from block {height}") : "once they are activated"));
    }

    private IEnumerable<StoryEvent> LateOperators()
    {
        if (words.Names(spec.Upgrade?.Late?.Nodes.Members.ToArray() ?? []) is not [_, ..] nodes) yield break;
        yield return new StoryEvent(SimTime.Zero, StoryEventKind.Plan,
            $"Late operators: those of {words.Nodes(nodes)}.")
        { Nodes = nodes };
        foreach (TimelineEvent back in timeline.Events.Where(entry => entry.Kind is TimelineEventKind.OperatorReturned)
            .Take(1))
        {
            yield return new StoryEvent(back.At, StoryEventKind.Response, "The late operators return.")
            { Nodes = nodes, Series = EventSeries.Unique };
        }
    }

    private IEnumerable<StoryEvent?> Faults() =>
    [
        .. spec.Liars.Select(behaviour =>
            DescribeNodeFault(Always, behaviour.Nodes.Members.ToArray(),
                $"are Byzantine ({Identifiers.SplitIntoWords(behaviour.GetType().Name)})")),
        // A twin is a second node with the identity of another.
        DescribeNodeFault(Always,
            [.. NodeSpec.Identities(spec.Nodes).Select(node => node.Index).Where((index, node) => index != node)],
            "are Byzantine (twins)"),
        spec.Outages is { } outages ? DescribeOutages(outages.Nodes, outages.Lasting, isRandom: true) : null,
        spec.Upgrade?.Operators.Restarts is { Lasting: { } lasting } restarts
            ? DescribeOutages(restarts.Nodes, lasting, isRandom: restarts.MeanUptime is not null)
            : null,
        .. spec.NodeFaults.Select(fault =>
            DescribeNodeFault(fault.During, fault.Nodes.Members.ToArray(), fault.Effect.Wording.Description)),
        .. spec.LinkFaults.Where(fault => fault.Senders.Members.Length > 0 && fault.Receivers.Members.Length > 0)
            .GroupBy(fault => (fault.During, Effect: NetworkText.EffectOf(fault)))
            .Select(same => DescribeLinkFaults([.. same], same.Key.Effect)),
    ];

    /// <summary>One event for outages without a fixed time, dated when the first begins; null if none did.</summary>
    private StoryEvent? DescribeOutages(NodeSet nodes, SimDuration lasting, bool isRandom)
    {
        if (InjectedOutages.FindAll(spec, timeline, nodes, lasting) is not [var first, ..] stops) return null;
        return DescribeNodeFault(new Window(first.At, SimTime.Never), [.. stops.Select(stop => stop.Node)],
            isRandom ? "go offline at random from now on" : "go offline until about the activation");
    }

    /// <summary>Names the links of faults with one effect. A link and its reverse are told together.</summary>
    private StoryEvent DescribeLinkFaults(LinkFault[] same, string effect)
    {
        var routes = same.Select(fault => (From: fault.Senders, To: fault.Receivers)).Distinct().ToList();
        string[] links =
        [
            .. from link in routes
               let reverse = routes.IndexOf((link.To, link.From))
               where reverse < 0 || reverse >= routes.IndexOf(link)
               let back = reverse < 0 ? "" : " and back"
               select link.From.Equals(link.To) ? $"among {NameEnd(link.From)}"
                   : $"from {NameEnd(link.From)} to {NameEnd(link.To, link.From)}{back}",
        ];
        string more =
            links.Length > MaxNamedLinks ? Invariant($", and on {links.Length - MaxNamedLinks} more routes") : "";
        return FaultEvent(same[0].During, $"messages {string.Join(", and ", links.Take(MaxNamedLinks))}{more} {effect}",
            words.Names(same.SelectMany(fault => fault.Senders.Members.ToArray())));

        string NameEnd(NodeSet nodes, NodeSet? others = null)
        {
            bool isComplement = nodes.Members.Length > 1 && others is not null
                && Enumerable.Range(0, spec.Nodes.Count).All(node => nodes.Contains(node) != others.Contains(node));
            return isComplement ? "all other nodes" : words.Nodes(words.Names(nodes.Members.ToArray()), Naming.Regions);
        }
    }

    private StoryEvent? DescribeNodeFault(Window during, int[] nodes, string predicate) => nodes is [] ? null
        : FaultEvent(during, words.Clause(words.Names(nodes), predicate, Naming.Regions), words.Names(nodes));

    private StoryEvent FaultEvent(Window during, string what, string[] nodes) => new(during.From, StoryEventKind.Plan,
        $"Injected fault{(during.Until < timeline.EndedAt ? $", until {words.Time(during.Until)}" : "")}: {what}.")
    { Nodes = nodes, Series = new EventSeries("injected faults", MainFaults + 1) };

    private StoryEvent Switchover(TimelineEvent entry)
    {
        (string[] joined, string[] left) =
            (NodesWith(TimelineEventKind.Member), NodesWith(TimelineEventKind.NoLongerMember));
        return new StoryEvent(entry.At, StoryEventKind.Progress,
            Invariant($"Switchover: epoch {entry.Value} starts with block {entry.Block}")
            + (joined is [] ? "" : $"; {words.Clause(joined, "join")}")
            + (left is [] ? "." : $"; {words.Clause(left, "leave")}."))
        {
            Block = entry.Block,
            HighlightedNodes = [.. joined, .. left],
            Series = new EventSeries("switchovers", MaxListed: 2),
        };

        string[] NodesWith(TimelineEventKind kind) =>
            words.Names(timeline.Events.Where(other => other.At == entry.At && other.Kind == kind)
                .Select(other => other.Node));
    }

    private static string? DescribeChainEvent(TimelineEvent entry) => entry.Kind switch
    {
        TimelineEventKind.EpochSetUp => Invariant($"Epoch {entry.Value} is set up; its DKG begins."),
        TimelineEventKind.EpochCommitted => Invariant($"Epoch {entry.Value} is committed."),
        TimelineEventKind.ProtocolVersion => Invariant($"Protocol version {entry.Value} is active."),
        _ => null,
    };
}
