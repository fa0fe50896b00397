using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Words a scenario's faults, random outages and Byzantine nodes for a report's assumptions, with one sentence
/// for each kind of fault and the periods in which it applies.</summary>
internal static class FaultAssumptions
{
    private const int MaxPeriods = 4, MaxSetSpecificSentences = 2;

    private static readonly NodeSet NoNodes = new(0, []);

    public static IEnumerable<string> Describe(Scenario scenario, IEnumerable<WrittenFault> faults) =>
        [.. Sentences(scenario, faults), .. DescribeLossModel(faults)];

    /// <summary>The faults of all sets, apart from those that a map or grid adds.</summary>
    public static IEnumerable<string> DescribeTimedFaults(Scenario scenario) =>
    [
        .. BySet(scenario, effective => Sentences(effective, effective.Faults)),
        .. DescribeLossModel(scenario.Sets.SelectMany(set => scenario.WithSet(set).Faults)),
    ];

    /// <summary>The random outages and Byzantine nodes of all sets.</summary>
    public static IEnumerable<string> DescribeOutagesAndByzantine(Scenario scenario) =>
        BySet(scenario, OutagesAndByzantine);

    /// <summary>The sentences that hold in every set, and then the others, each with its sets. If there are many
    /// others, only the last is given, as an example.</summary>
    private static IEnumerable<string> BySet(Scenario scenario, Func<Scenario, IEnumerable<string>> sentences)
    {
        if (scenario.Sets.All(set => set.InjectedFaults is null)) return sentences(scenario);
        (string Name, string[] Sentences)[] sets = [.. scenario.Sets.Select(set =>
            (set.Name, sentences(ScenarioOf(scenario, set with { Faults = [], Liars = [] })).ToArray()))];
        ILookup<string, string> setsByText = sets
            .SelectMany(set => set.Sentences.Distinct(), (set, text) => (set.Name, Text: text))
            .ToLookup(entry => entry.Text, entry => entry.Name);
        string[] shared = [.. sets[0].Sentences.Where(text => setsByText[text].Count() == sets.Length)];
        var groups = setsByText.ExceptBy(shared, group => group.Key).ToArray();
        if (groups.Length <= MaxSetSpecificSentences)
            return [.. shared, .. groups.Select(group => $"{group.Key.TrimEnd('.')} (in {Words.List([.. group])}).")];
        return [.. shared, $"They vary by set. In {groups[^1].First()}, {MetricFormatter.InLowerCase(groups[^1].Key)}"];
    }

    private static Scenario ScenarioOf(Scenario scenario, ParameterSet set) =>
        scenario.WithSet(set) with { Sets = [set] };

    private static IEnumerable<string> Sentences(Scenario scenario, IEnumerable<WrittenFault> faults)
    {
        foreach (var group in faults.GroupBy(fault => Clause(scenario, fault), fault => fault.During))
        {
            foreach (string when in DescribePeriods(scenario, [.. group])) yield return $"{group.Key}{when}.";
        }
    }

    private static IEnumerable<string> DescribeLossModel(IEnumerable<WrittenFault> faults)
    {
        LinkFault[] onLinks = [.. OnLinks(faults)];
        if (onLinks.Any(fault => fault is LinkFault.Loss { LosesAll: false }))
            yield return "Message loss ignores a message's size; for TCP on a lossy network, use 'packet-loss'.";
        if (onLinks.Any(fault => fault is LinkFault.PacketLoss { LosesAll: false }))
            yield return "Packet loss slows each message as in TCP, but messages do not queue behind each other.";
    }

    /// <summary>The size of proposals if packets are lost, since it then decides whether views fail.</summary>
    public static IEnumerable<string> DescribeProposalSize(Scenario scenario, PerSet<ParameterSet> sets)
    {
        string? size = sets.Where(LosesPackets)
            .Number(set => scenario.WithSet(set).Network.Sizes.Proposal,
                bytes => Invariant($"{bytes / 1_000m:0.###} kB"));
        if (size is not null) yield return $"A proposal has {size}; larger ones lose far more time to packet loss.";

        bool LosesPackets(ParameterSet set) =>
            OnLinks(scenario.WithSet(set).Faults).Any(fault => fault is LinkFault.PacketLoss { LosesAll: false });
    }

    private static IEnumerable<LinkFault> OnLinks(IEnumerable<WrittenFault> faults) =>
        faults.OfType<WrittenFault.Link>().Select(link => link.Make(link.During, NoNodes, NoNodes));

    private static IEnumerable<string> OutagesAndByzantine(Scenario scenario)
    {
        if (scenario.Outages is { } outages)
            yield return $"{Clause(scenario, outages.Nodes, "go offline")} at random, "
                + $"for {StudyText.Interval(outages.Lasting)} "
                + $"after an average of {StudyText.Interval(outages.Every)} online{SimulatedTimeRemark(scenario)}.";
        foreach (WrittenByzantine byzantine in scenario.Liars)
            yield return $"{Clause(scenario, byzantine.Selector, "are Byzantine", isByzantine: true)} "
                + $"({byzantine.Kind}).";
    }

    /// <summary>The remark that follows a time which is simulated, and not real; empty without compression.</summary>
    public static string SimulatedTimeRemark(Scenario scenario) =>
        scenario.Compression is null ? "" : " (simulated time)";

    public static string DescribePeriod(Window during)
    {
        string from = StudyText.Span(during.From - SimTime.Zero);
        if (during.Until == SimTime.Never) return $"from {from} on";
        return $"from {from} to {StudyText.Span(during.Until - SimTime.Zero)}";
    }

    /// <summary>Words the periods of equal faults, after a space. Overlapping faults may add up, so each gets its own
    /// phrase.</summary>
    private static IEnumerable<string> DescribePeriods(Scenario scenario, Window[] periods)
    {
        Window[] sorted = [.. periods.OrderBy(window => window.From)];
        if (sorted.Zip(sorted.Skip(1)).Any(pair => pair.Second.From < pair.First.Until))
            return sorted.SelectMany(window => DescribePeriods(scenario, [window]));
        Window span = new(sorted[0].From, sorted[^1].Until);
        if (sorted[0] == new Window(SimTime.Zero, SimTime.Never)) return [""];
        if (sorted.Length > MaxPeriods)
            return [$" {Words.Count(sorted.Length, "time")} {DescribePeriod(span)}{SimulatedTimeRemark(scenario)}"];
        return [$" {Words.List([.. sorted.Select(DescribePeriod)])}{SimulatedTimeRemark(scenario)}"];
    }

    /// <summary>A fault without its period, as in "The network is split between … and the rest".</summary>
    private static string Clause(Scenario scenario, WrittenFault fault) => fault switch
    {
        WrittenFault.AtNodes nodes =>
            Clause(scenario, nodes.Selector, nodes.Make(fault.During, NoNodes).Effect.Wording.Description),
        WrittenFault.Link link =>
            $"Messages{DescribeLinkEnd(scenario, "from", link.From)}{DescribeLinkEnd(scenario, "to", link.To)} "
            + NetworkText.EffectOf(link.Make(fault.During, NoNodes, NoNodes)),
        WrittenFault.Partition partition => "The network is split between "
            + Words
                .List([.. partition.Sides.Select(side => side is null ? "the rest" : DescribeNodes(scenario, side))]),
        _ => $"The fault '{fault.Written}' applies",
    };

    private static string DescribeLinkEnd(Scenario scenario, string preposition, WrittenSelector? nodes) =>
        nodes is null ? "" : $" {preposition} {DescribeNodes(scenario, nodes)}";

    /// <summary>Words a selector, with a share as whole nodes. If that number differs between sets, it says "up to" the
    /// share.</summary>
    private static string DescribeNodes(Scenario scenario, WrittenSelector selector, bool isByzantine = false)
    {
        if (selector.SharePerMillion is null) return SelectorPhrase.Describe(selector);
        if (FindCommonShare(scenario, selector, isByzantine) is { } nodes)
            return SelectorPhrase.Describe(selector, nodes);
        return $"up to {SelectorPhrase.Describe(selector)}";
    }

    private static NodeShare? FindCommonShare(Scenario scenario, WrittenSelector selector, bool isByzantine)
    {
        NodeShare?[] shares = [.. scenario.Sets.DistinctBy(set => set.Population?.Nodes)
            .Select(set => NodeSelection.ShareOf(selector, scenario.WithSet(set), isByzantine)).Distinct()];
        return shares is [var common] ? common : null;
    }

    /// <summary>A selector as a subject, with a plural predicate that is made singular for one node.</summary>
    private static string Clause(
        Scenario scenario, WrittenSelector selector, string predicate, bool isByzantine = false)
    {
        string subject = DescribeNodes(scenario, selector, isByzantine);
        bool isSingular = (selector.Count ?? FindCommonShare(scenario, selector, isByzantine)?.Count) == 1;
        if (selector is { Names: { } names, Role: null, IsDrawn: false })
        {
            isSingular = names.Count == 1;
            subject = $"{(isSingular ? "node" : "nodes")} {subject}";
        }

        return $"{MetricFormatter.Capitalized(subject)} {(isSingular ? Strings.Singular(predicate) : predicate)}";
    }
}
