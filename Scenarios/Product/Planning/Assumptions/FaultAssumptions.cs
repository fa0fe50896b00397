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
    private const int MaxPeriods = 4, MaxVariants = 2;

    private static readonly NodeSet NoNodes = new(0, []);

    public static IEnumerable<string> Describe(Scenario scenario, IEnumerable<WrittenFault> faults) =>
        [.. Sentences(scenario, faults), .. DescribeLossModel(faults)];

    /// <summary>The faults of all sets, apart from those that a map or grid adds.</summary>
    public static IEnumerable<string> Timed(Scenario scenario) =>
    [
        .. BySet(scenario, effective => Sentences(effective, effective.Faults)),
        .. DescribeLossModel(scenario.Sets.SelectMany(set => scenario.In(set).Faults)),
    ];

    /// <summary>The random outages and Byzantine nodes of all sets.</summary>
    public static IEnumerable<string> Lasting(Scenario scenario) => BySet(scenario, OutagesAndByzantine);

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
        var groups = setsByText.ExceptBy(shared, same => same.Key).ToArray();
        if (groups.Length <= MaxVariants)
            return [.. shared, .. groups.Select(same => $"{same.Key.TrimEnd('.')} (in {Words.List([.. same])}).")];
        return [.. shared, $"They vary by set. In {groups[^1].First()}, {MetricFormatter.InLowerCase(groups[^1].Key)}"];
    }

    private static Scenario ScenarioOf(Scenario scenario, ParameterSet set) => scenario.In(set) with { Sets = [set] };

    private static IEnumerable<string> Sentences(Scenario scenario, IEnumerable<WrittenFault> faults)
    {
        foreach (var same in faults.GroupBy(fault => Clause(scenario, fault), fault => fault.During))
        {
            foreach (string when in Periods(scenario, [.. same])) yield return $"{same.Key}{when}.";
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
    public static IEnumerable<string> ProposalSize(Scenario scenario, PerSet<ParameterSet> sets)
    {
        string? size = sets.Where(LosesPackets)
            .Number(set => scenario.In(set).Network.Sizes.Proposal, bytes => Invariant($"{bytes / 1_000m:0.###} kB"));
        if (size is not null) yield return $"A proposal has {size}; larger ones lose far more time to packet loss.";

        bool LosesPackets(ParameterSet set) =>
            OnLinks(scenario.In(set).Faults).Any(fault => fault is LinkFault.PacketLoss { LosesAll: false });
    }

    private static IEnumerable<LinkFault> OnLinks(IEnumerable<WrittenFault> faults) =>
        faults.OfType<WrittenFault.Link>().Select(link => link.Make(link.During, NoNodes, NoNodes));

    private static IEnumerable<string> OutagesAndByzantine(Scenario scenario)
    {
        if (scenario.Outages is { } outages)
            yield return $"{Clause(scenario, outages.Nodes, "go offline")} at random, "
                + $"for {StudyText.Interval(outages.Lasting)} "
                + $"after an average of {StudyText.Interval(outages.Every)} online{Clock(scenario)}.";
        foreach (WrittenByzantine byzantine in scenario.Liars)
            yield return $"{Clause(scenario, byzantine.Who, "are Byzantine", isByzantine: true)} ({byzantine.Kind}).";
    }

    /// <summary>The remark that follows a time which is simulated, and not real; empty without compression.</summary>
    public static string Clock(Scenario scenario) => scenario.Compression is null ? "" : " (simulated time)";

    public static string Period(Window during)
    {
        string from = StudyText.Span(during.From - SimTime.Zero);
        if (during.Until == SimTime.Never) return $"from {from} on";
        return $"from {from} to {StudyText.Span(during.Until - SimTime.Zero)}";
    }

    /// <summary>Words the periods of equal faults, after a space. Overlapping faults may add up, so each gets its own
    /// phrase.</summary>
    private static IEnumerable<string> Periods(Scenario scenario, Window[] periods)
    {
        Window[] all = [.. periods.OrderBy(window => window.From)];
        if (all.Zip(all.Skip(1)).Any(pair => pair.Second.From < pair.First.Until))
            return all.SelectMany(window => Periods(scenario, [window]));
        Window whole = new(all[0].From, all[^1].Until);
        if (all[0] == new Window(SimTime.Zero, SimTime.Never)) return [""];
        if (all.Length > MaxPeriods) return [$" {Words.Count(all.Length, "time")} {Period(whole)}{Clock(scenario)}"];
        return [$" {Words.List([.. all.Select(Period)])}{Clock(scenario)}"];
    }

    /// <summary>A fault without its period, as in "The network is split between … and the rest".</summary>
    private static string Clause(Scenario scenario, WrittenFault fault) => fault switch
    {
        WrittenFault.AtNodes nodes =>
            Clause(scenario, nodes.Who, nodes.Make(fault.During, NoNodes).Effect.Wording.Description),
        WrittenFault.Link link => $"Messages{End(scenario, "from", link.From)}{End(scenario, "to", link.To)} "
            + NetworkText.EffectOf(link.Make(fault.During, NoNodes, NoNodes)),
        WrittenFault.Partition partition => "The network is split between "
            + Words.List([.. partition.Sides.Select(side => side is null ? "the rest" : Phrase(scenario, side))]),
        _ => $"The fault '{fault.Written}' applies",
    };

    private static string End(Scenario scenario, string word, WrittenSelector? nodes) =>
        nodes is null ? "" : $" {word} {Phrase(scenario, nodes)}";

    /// <summary>Words a selector, with a share as whole nodes. If that number differs between sets, it says "up to" the
    /// share.</summary>
    private static string Phrase(Scenario scenario, WrittenSelector who, bool isByzantine = false)
    {
        if (who.SharePerMillion is null) return SelectorPhrase.Describe(who);
        if (FindCommonShare(scenario, who, isByzantine) is { } nodes) return SelectorPhrase.Describe(who, nodes);
        return $"up to {SelectorPhrase.Describe(who)}";
    }

    private static NodeShare? FindCommonShare(Scenario scenario, WrittenSelector who, bool isByzantine)
    {
        NodeShare?[] shares = [.. scenario.Sets.DistinctBy(set => set.Population?.Nodes)
            .Select(set => NodeSelection.ShareOf(who, scenario.In(set), isByzantine)).Distinct()];
        return shares is [var common] ? common : null;
    }

    /// <summary>A selector as a subject, with a plural predicate that is made singular for one node.</summary>
    private static string Clause(Scenario scenario, WrittenSelector who, string predicate, bool isByzantine = false)
    {
        string subject = Phrase(scenario, who, isByzantine);
        bool isOne = (who.Count ?? FindCommonShare(scenario, who, isByzantine)?.Count) == 1;
        if (who is { Names: { } names, Role: null, IsDrawn: false })
        {
            isOne = names.Count == 1;
            subject = $"{(isOne ? "node" : "nodes")} {subject}";
        }

        return $"{MetricFormatter.Capitalized(subject)} {(isOne ? Strings.Singular(predicate) : predicate)}";
    }
}
