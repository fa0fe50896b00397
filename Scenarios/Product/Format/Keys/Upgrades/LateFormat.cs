using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The selector of the late operators' nodes.</summary>
internal sealed record LateSelector(WrittenSelector Selector, YamlNode Written);

/// <summary>The late operators of a study.</summary>
/// <param name="Share">Their share, in millionths, unless <paramref name="Selector"/> selects their nodes.</param>
/// <param name="Delay">How long after the activation they act.</param>
internal sealed record StudyLate(SourcePosition At, long Share, SimDuration Delay, LateSelector? Selector = null);

/// <summary>The late operators of an <c>upgrade</c>, before a seed has chosen them.</summary>
/// <param name="Share">Their share, in millionths, unless <paramref name="Selector"/> selects their nodes.</param>
/// <param name="Roles">The roles whose nodes are concerned.</param>
/// <param name="Plan">The remaining settings, with an empty node set.</param>
internal sealed record WrittenLate(
    SourcePosition At, long Share, IReadOnlyList<Role> Roles, Lateness Plan, LateSelector? Selector = null);

/// <summary>The key <c>late</c> of a study's rollout, and the key of <c>upgrade</c> that it expands to: operators who
/// do nothing until some time after the activation.</summary>
internal static class LateFormat
{
    private const string Name = "late";

    private const string WhatLateMeans =
        "They install, restart, restore and repair nothing, and a node that exits stays "
        + "offline; one that crashes still restarts. On their return, they take their steps of the rollouts at once, "
        + "within 'max-offline'.";

    private static readonly ScalarShape<SimDuration> Time =
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(30 * 86_400));

    private static readonly Field<long> Share = new("share", Applies.Always, ShareFormat.Share,
        "Share of the operators, rounded down and chosen by the seed. Without operators in the node list, it is that "
        + "share of each role.", defaultText: "25%")
    { Alias = Name, Label = "Late operators", SliderStops = "none 5..50/5%" };

    private static readonly Field<LateSelector> Nodes = new("of", Applies.Always,
        new MappedShape<WrittenSelector, LateSelector>(
            SelectorFormat.ShapeReplacedWhole, (selector, node) => new LateSelector(selector, node)),
        "Instead of 'share': the nodes whose operators are late, such as { operator: big }. Only these nodes wait.");

    private static readonly Field<SimDuration> Delay = new("by", Applies.Always, Time, "How late they are.",
        defaultText: "24h")
    {
        Alias = "late-by",
        Label = "Late by",
        SliderStops = "1m 5m 10m 30m 1h 2h 4h 8h 24h 48h",
        HasSliderOnlyIfWritten = true,
        CompressedIntervalName = "the late operators' delay",
        Synonyms = ["delay"],
    };

    public static readonly Field<StudyLate?> InStudy = new(Name, Applies.Always,
        StudyFormat.OrNone("{ share: 25%, by: 1d }",
            new Section<StudyLate?>("the late operators of a study", [Share, Nodes, Delay], BuildInStudy,
                exactlyOne: [Share, Nodes])
            { IsChoiceOptional = true }, AdviceOnBareValue),
        "Operators who do nothing until some time after the activation; under rolling and when-ready, after the "
        + $"rollout's end. {WhatLateMeans}", defaultText: Field.None)
    { NoEstimateIf = late => late is not null };

    private static readonly Field<IReadOnlyList<Role>> Roles = new("roles", Applies.Always, RolesFormat.RoleList,
        "Only nodes of these roles, and their operators. Nodes that join later are never late.",
        defaultText: "all roles");

    private static readonly Field<SimDuration> After = new("after", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "The time from which 'by' counts.", defaultText: "0s");

    private static readonly Field<long> AfterHeight = new("after-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000),
        "Instead of 'after': 'by' counts from the finalization of this height.");

    private static readonly Field<long> AfterView = new("after-view", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000),
        "Instead of 'after': 'by' counts from the finalization of this view, or from a node's exit as outdated if "
        + "that comes first.");

    public static readonly Field<WrittenLate?> Key = new(Name, Applies.Always,
        StudyFormat.OrNone("{ share: 25%, by: 10m }",
            new Section<WrittenLate?>("the late operators", [Share, Nodes, Roles, Delay, After, AfterHeight, AfterView],
                Build, exactlyOne: [Share, Nodes])
            { IsChoiceOptional = true }, AdviceOnBareValue),
        $"Operators who do nothing until 'by' has passed. {WhatLateMeans} Entries of 'mistakes' still take place.",
        defaultText: Field.None);

    /// <summary>The value of <see cref="Key"/> for a study's late operators.</summary>
    /// <param name="roles">The roles that get the release.</param>
    /// <param name="rolloutEnd">When the last wave ends.</param>
    public static YamlMapping ToYaml(
        StudyLate late, Role[] roles, StrategySetup strategy, PlannedChange change, SimDuration rolloutEnd)
    {
        (Field startKey, object start) = strategy.ActivatesAt switch
        {
            ActivationPoint.Height => (AfterHeight, change.Activation),
            ActivationPoint.View => (AfterView, change.Activation),
            ActivationPoint.Time => (After, change.Time),
            _ => ((Field)After, (object)rolloutEnd),
        };
        return Yaml.Mapping((Share.Key, late.Selector is null ? Scalars.Percent.TextOf(late.Share) : null),
            (Nodes.Key, late.Selector?.Written),
            (Roles.Key, roles.Length < NodesFormat.Roles.Count ? Yaml.List(roles.Select(NodesFormat.NameOf)) : null),
            (Delay.Key, late.Delay), (startKey.Key, start));
    }

    /// <summary>Advice for a bare share or delay.</summary>
    private static string? AdviceOnBareValue(string text)
    {
        if (Time.Accepts(Yaml.Word(text))) return $"write '{Name}: {{ share: 25%, by: {text} }}'";
        return Share.Shape.Accepts(Yaml.Word(text)) ? $"write '{Name}: {{ share: {text}, by: 1d }}'" : null;
    }

    private static long ReadShare(SectionReader section) =>
        section.GetOrDefault(Share, StudyFormat.OneInMillionths / 4);

    private static SimDuration ReadDelay(SectionReader section) =>
        section.GetOrDefault(Delay, SimDuration.FromSeconds(86_400));

    private static StudyLate? BuildInStudy(SectionReader section) =>
        ReadShare(section) > 0 ? new StudyLate(section.At, ReadShare(section), ReadDelay(section),
            section.GetOrDefault(Nodes, null!)) : null;

    private static WrittenLate? Build(SectionReader section)
    {
        if (Array.FindAll<Field>([After, AfterHeight, AfterView], section.Has) is [var field, var other, ..])
            throw section.Error($"'{field.Key}' and '{other.Key}' are mutually exclusive; keep one", other);
        if (ReadShare(section) == 0) return null;
        IReadOnlyList<Role> roles = section.GetOrDefault(Roles, RolesFormat.All);
        Lateness plan = new(new NodeSet(0, []), ReadDelay(section))
        {
            After = SimTime.Zero + section.GetOrDefault(After, SimDuration.Zero),
            AfterHeight = section.Has(AfterHeight) ? new Height((ulong)section.Get(AfterHeight)) : null,
            AfterView = section.Has(AfterView) ? new View((ulong)section.Get(AfterView)) : null,
        };
        return new WrittenLate(section.At, ReadShare(section), roles, plan, section.GetOrDefault(Nodes, null!));
    }
}
