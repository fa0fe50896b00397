using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Briefing.BriefingText;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Converts between YAML trees and the fragments of YAML text in which release 0.2.0 planned a brief.
/// </summary>
internal static class BriefingText
{
    public static string? Flow(YamlNode? node) => node is null ? null : BlockText.InLine(node);

    /// <summary>The entries of a list or a mapping, without its brackets.</summary>
    public static string? Inside(YamlNode? node) => Flow(node)?[1..^1].Trim();

    public static YamlNode? Parse(string? text, string open = "", string close = "") =>
        text is null ? null : YamlText.Parse(new InputFile("brief", [], open + text + close));

    public static YamlMapping? Keys(string? text) => (YamlMapping?)Parse(text?.TrimStart(' ', ','), "{ ", " }");

    public static YamlList? Items(string? text) => (YamlList?)Parse(text, "[ ", " ]");
}

/// <remarks>Its YAML fragments are replaced by <see cref="Upgrade"/>, and <see cref="Processing"/> by
/// <see cref="Costs"/>. They read and write these.</remarks>
public sealed partial record Rehearsal
{
    public string Governance
    {
        get => Inside(Yaml.List(Upgrade.Governance))!;
        init => Upgrade = Upgrade with { Governance = Items(value)!.Items };
    }

    public string Old { get => Following(Upgrade.Old); init => Upgrade = Upgrade with { Old = Keys(value)! }; }

    public string New { get => Following(Upgrade.New); init => Upgrade = Upgrade with { New = Keys(value)! }; }

    public string Strategy { get => Inside(Part("strategy"))!; init => Upgrade = With("strategy", Keys(value)); }

    public IReadOnlyList<string> Rollouts
    {
        get => [.. Part("rollouts")?.Each.Select(rollout => Flow(rollout)!) ?? []];
        init => Upgrade = With("rollouts", value.Select(rollout => Parse(rollout))) with { Rollouts = [] };
    }

    public string? Operators { get => Flow(Part("operators")); init => Upgrade = With("operators", Parse(value)); }

    public string? Mistakes { get => Inside(Part("mistakes")); init => Upgrade = With("mistakes", Items(value)); }

    public string? Processing { get => Flow(Costs); init => Costs = Parse(value); }

    public string? Recovery
    {
        get => Inside((Part("recovery")?.Each[0] as YamlMapping)?.Find("steps"));
        init => Upgrade = With("recovery", Parse(value, "[ { when: no-seal, diagnosis: 1s, steps: [ ", " ] } ]"));
    }

    /// <summary>Replaced by <see cref="Quote.Yaml"/>.</summary>
    public static string Quoted(string text) => Quote.Yaml(text);

    /// <summary>Replaced by <see cref="UpgradePlan.Named"/>.</summary>
    public static string Named(IEnumerable<NodeSpec> nodes) => Flow(UpgradePlan.Named(nodes.Select(one => one.Name)))!;

    private static string Following(YamlMapping keys) => keys.Entries.Count == 0 ? "" : $", {Inside(keys)}";

    private UpgradePlan With(string key, object? value) => Upgrade.With(key, value);

    private YamlNode? Part(string key) => Upgrade.Written([], "", Text).Find(key);
}

public abstract partial class Playbook
{
    /// <summary>Replaced by <see cref="FleetSchedule.Rollouts"/>.</summary>
    protected IReadOnlyList<string> Rollouts(BriefOrder order, SimDuration moment, params NodeSpec[] without) =>
        [.. PlanFor(order).Rollouts(moment, without).Select(rollout => Flow(rollout.Written(Rehearsal.Text))!)];
}

public abstract partial class Cause
{
    /// <summary>Replaced by <see cref="CleanUpSteps"/>.</summary>
    protected const string CleaningUp =
        "{ act: roll-back }, { act: verify-again, after: 5m }, { act: clear-fork-evidence, after: 10m }";

    /// <summary>Replaced by <see cref="Recovery"/>.</summary>
    public virtual string? Steps(BriefOrder order, Measurement run) =>
        Recovery(order, run) is { } steps ? Inside(Yaml.List(steps)) : null;

    /// <summary>Replaced by <see cref="Installs"/>.</summary>
    protected static string Install(SemanticVersion version, IEnumerable<ProcessStart> at, string after = "0s") =>
        Flow(Installs(version, at, after))!;

    /// <summary>Replaced by <see cref="NodesOf"/>.</summary>
    protected static string Named(IEnumerable<ProcessStart> starts) => Flow(NodesOf(starts))!;
}

public sealed partial record BriefOrder
{
    /// <summary>Replaced by <see cref="InNetwork"/>.</summary>
    public string? Network { get => Inside(OwnNetwork); init => OwnNetwork = Keys(value); }

    /// <summary>Replaced by <see cref="FirstState"/>.</summary>
    public string? StateFor(SimDuration length) => Flow(FirstState(length));
}

public sealed partial record EpochAhead
{
    /// <summary>Replaced by <see cref="FirstState"/>.</summary>
    public string? StateAt(DateTime begin, SimDuration length, EpochLengths lengths) =>
        Flow(FirstState(begin, length, lengths));
}
