using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A bug's conditions as written: which nodes have it, with what probability, and whether it strikes only cold
/// processes (recently started) or warm ones.</summary>
/// <param name="Spec">The conditions without their nodes, which depend on the seed; null if there are none.</param>
/// <param name="Selector">Selects the nodes that can have the bug; null for all.</param>
/// <param name="Keys">The source YAML.</param>
internal sealed record WrittenBugConditions(BugConditions? Spec, WrittenSelector? Selector, YamlMapping Keys)
{
    /// <summary>The conditions in words, to follow "of chunks"; empty for none.</summary>
    public string Text => TextOf([this]);

    /// <summary>The selected nodes in words; null for all nodes.</summary>
    public string? NodesText => Selector is null ? null : SelectorPhrase.Describe(Selector);

    /// <summary>The conditions of several bugs in one phrase, such as " for 100 blocks after a start". Where the bugs
    /// differ, it lists the alternatives.</summary>
    public static string TextOf(IReadOnlyList<WrittenBugConditions> bugs)
    {
        string ages = Alternatives.Format(bugs.GroupBy(conditions => conditions.Spec?.When ?? ProcessAge.Any, AgeText));
        string nodes = Alternatives.Format(bugs.Select(conditions => conditions.NodesText ?? "all nodes"));
        string chances = Alternatives.Format(
            bugs.Select(conditions => conditions.Spec?.SharePerMillion ?? StudyFormat.OneInMillionths),
            Scalars.Percent.TextOf);
        string text = "";
        if (bugs.Any(conditions => conditions.Spec?.When is ProcessAge.Cold or ProcessAge.Warm)) text += $" {ages}";
        if (bugs.Any(conditions => conditions.Selector is not null)) text += $" on {nodes}";
        if (bugs.Any(conditions => conditions.Spec?.SharePerMillion is not null))
            text += $", with a {chances} chance per node and chunk";
        return text;
    }

    private static string AgeText(ProcessAge age, IEnumerable<WrittenBugConditions> bugsWithAge)
    {
        if (age is ProcessAge.Any) return "at any time";
        string count = Alternatives.Format(
            bugsWithAge.Select(conditions => (long)conditions.Spec!.Memory),
            memory => FormattableString.Invariant($"{memory}"));
        string blocks = count is "1" ? "1 block" : $"{count} blocks";
        return age is ProcessAge.Cold ? $"for {blocks} after a start" : $"once a process has run for {blocks}";
    }

    /// <summary>Says whether verifiers share the bug, which decides between a halt and an incorrect seal.</summary>
    public string DescribeVerifiers(IReadOnlyList<NodeSpec> nodes)
    {
        NodeSpec[] verifiers = [.. nodes.Where(node => node.Role == Role.Verification)];
        // Verifiers keep no cache, so they are never warm.
        int selected = Spec?.When is ProcessAge.Warm ? 0 : verifiers.Count(MayHaveBug);
        if (selected == 0) return "verifiers do not share it";
        bool isSameForEverySeed = Selector is null or { IsDrawn: false, Region: null };
        return selected == verifiers.Length && isSameForEverySeed ? "verifiers share it"
            : "some verifiers may share it";
    }

    private bool MayHaveBug(NodeSpec node)
    {
        if (Selector is null) return true;
        bool IsNode(YamlScalar name) => Suggestions.IsSame(name.Text, node.Name);
        return (Selector.Role is null || Selector.Role == node.Role)
            && (Selector.Operator is null || Selector.Operator.Text == node.Operator)
            && (Selector.Names is null || Selector.Names.Any(IsNode)) && !Selector.Except.Any(IsNode);
    }
}

/// <summary>The keys that limit a bug to some processes, in an image's <c>bugs</c> and in a study's <c>bug</c>.
/// </summary>
internal static class BugConditionFormat
{
    public const long LongestMemory = 1_000_000;

    private const long Million = 1_000_000, DefaultMemory = 100;

    public static readonly Field<ProcessAge> When = new("when", Applies.Always, Choices.Define("a process's age",
            [("always", ProcessAge.Any), ("cold", ProcessAge.Cold), ("warm", ProcessAge.Warm)]),
        "cold: only within 'memory' blocks of a restart or join, in every role that executes. warm: only in older "
            + "processes, and never in verifiers, which keep no cache. The processes with which a run begins are old.",
        defaultText: "always")
    { Alias = "bug-when", Label = "Bug strikes" };

    public static readonly Field<long> ColdBlocks = new("memory", Applies.Always,
        Scalars.WholeNumberIn(1, LongestMemory),
        "With 'when': the number of blocks for which a process is cold, from the first that it works on.",
        FormattableString.Invariant($"{DefaultMemory}"))
    {
        Label = "Bug's memory [blocks]",
        SliderStops = "1 2 5 10 20 50 100 150 200 500 1000 2000",
        HasSliderOnlyIfWritten = true,
        Range = new("bug-memory", "the bug's memory", Factor: 10, Order: 11, RangeKind.Blocks),
    };

    private static readonly Field<long> Share = new("share", Applies.Always, ShareFormat.Probability,
        "The probability that a process computes the second outcome of an affected chunk, drawn per process and "
            + "chunk.", defaultText: "100%")
    {
        Alias = "bug-share",
        Label = "Chance of the second outcome",
        SliderStops = "1% 2% 5% 10..100/10%",
        HasSliderOnlyIfWritten = true,
    };

    public static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.ShapeReplacedWhole,
        "The nodes that can have the bug, such as those with one platform or flag. A set's selector replaces the "
            + "scenario's, unless it has only 'count' or 'share'.", defaultText: "all nodes");

    public static readonly Field[] Keys = [When, ColdBlocks, Share, Nodes];

    public static WrittenBugConditions Read(SectionReader section)
    {
        if (section.Has(ColdBlocks) && !section.Has(When))
            throw section.Error("'memory' says how long a process is cold; add 'when: cold' or 'when: warm'",
                ColdBlocks);
        ProcessAge when = section.GetOrDefault(When, ProcessAge.Any);
        long? share = section.GetOrDefault(Share, Million) < Million ? section.Get(Share) : null;
        BugConditions spec =
            new(when, when is ProcessAge.Any ? 0 : (ulong)section.GetOrDefault(ColdBlocks, DefaultMemory), share);
        bool hasConditions = when is not ProcessAge.Any || share is not null || section.Has(Nodes);
        return new WrittenBugConditions(hasConditions ? spec : null, section.Has(Nodes) ? section.Get(Nodes)
            : null, section.Only(Keys));
    }
}
