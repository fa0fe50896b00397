using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Briefing.BriefingText;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Converts between YAML trees and the YAML text fragments of release 0.2.0's API for <c>brief</c>.</summary>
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

/// <remarks>The YAML string properties remain for compatibility. They wrap <see cref="Upgrade"/>, except that
/// <see cref="Processing"/> wraps <see cref="Costs"/>.</remarks>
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
    /// <summary>Replaced by <see cref="RepairSteps"/>.</summary>
    protected const string ThenCheck = "Then they re-verify (see below).", ThenClean = "Then clean up (see below).";

    /// <summary>Replaced by <c>recovery: runbook</c>.</summary>
    protected const string CleaningUp =
        "{ act: roll-back }, { act: verify-again, after: 5m }, { act: clear-fork-evidence, after: 10m }";

    /// <summary>
    /// The remedy as the YAML steps of a scripted recovery. Replaced by <c>recovery: runbook</c>, because a script may
    /// leave the upgrade unfinished.
    /// </summary>
    public virtual string? Steps(BriefOrder order, Measurement run)
    {
        (IReadOnlyList<ProcessStart> guilty, SemanticVersion to) = (Guilty(run), order.Inventory.To);
        return Diagnosis switch
        {
            IncidentCause.WrongVersion =>
                $"{Install(order.Plan.Previous, guilty)}, {CleaningUp}, {Install(to, guilty, "10m")}",
            IncidentCause.FaultyRelease when order.Playbook.IsOldSound =>
                $"{{ act: install, image: {Rehearsal.ImageOf(order.Plan.Previous)} }}, {CleaningUp}",
            IncidentCause.RefusingVerifiers => Install(order.Inventory.Newer.Select(one => one.Version).Append(to)
                    .Select(Rehearsal.ImageOf).Contains(guilty[0].Image)
                    ? order.Plan.Previous
                    : to, guilty) + $", {{ act: verify-again, of: {Named(guilty)} }}",
            IncidentCause.OfflineNodes => Install(to, guilty),
            _ => null,
        };
    }

    /// <summary>A scripted step that installs a version on the given nodes.</summary>
    protected static string Install(SemanticVersion version, IEnumerable<ProcessStart> at, string after = "0s") =>
        $"{{ act: install, image: {Rehearsal.ImageOf(version)}, after: {after}, of: {Named(at)} }}";

    /// <summary>A YAML selector for the nodes of the given processes.</summary>
    protected static string Named(IEnumerable<ProcessStart> starts) =>
        Flow(UpgradePlan.Named(starts.Select(start => start.Node).Distinct()))!;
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
