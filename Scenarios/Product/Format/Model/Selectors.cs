using FlowSim.Faults;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Lists the node selectors of a scenario to which a set has been applied.</summary>
internal static class Selectors
{
    public static IEnumerable<WrittenSelector> AllIn(Scenario scenario) => OfOperatorSteps(scenario.Upgrade)
        .Concat(OfImages(scenario.Upgrade)).Concat(OutsideUpgrade(scenario));

    /// <summary>The selectors of what operators do in an upgrade.</summary>
    public static IEnumerable<WrittenSelector> OfOperatorSteps(WrittenUpgrade? upgrade) => upgrade is null ? []
        : NonNull(
    [
        .. upgrade.Initial.Select(entry => entry.Nodes),
        .. upgrade.Rollouts.Select(entry => entry.Nodes),
        .. upgrade.Acts.Select(entry => entry.Nodes),
        .. upgrade.Recoveries.SelectMany(entry => entry.Steps).Select(step => step.Nodes),
        upgrade.Late?.Selector?.Selector, upgrade.WrittenOperator.Restores?.Nodes,
        upgrade.WrittenOperator.Restarts?.Nodes,
    ]);

    /// <summary>Whether a selector's nodes may depend on the seed, also through a group that it excludes.</summary>
    public static bool DependsOnSeed(WrittenSelector? selector, Scenario scenario) => selector is not null
        && (selector.IsDrawn || selector.Except.Any(name => IsGroup(name, scenario)));

    private static bool IsGroup(YamlScalar name, Scenario scenario) =>
        AllIn(scenario).Any(selector => selector.Group is { } group && Suggestions.IsSame(group.Text, name.Text));

    private static IEnumerable<WrittenSelector> OfImages(WrittenUpgrade? upgrade) =>
        NonNull((upgrade?.WrittenImages ?? []).SelectMany(image =>
            image.Bugs.Select(bug => bug.Conditions?.Selector).Append(image.StartFailure?.Nodes)));

    private static IEnumerable<WrittenSelector> OutsideUpgrade(Scenario scenario) => NonNull(
    [
        .. scenario.Faults.SelectMany(OfFault),
        .. scenario.Liars.SelectMany(OfByzantine),
        .. scenario.LiveChanges.Select(change => change.Nodes),
        .. scenario.Pipeline?.Behaviours.Select(entry => entry.Nodes) ?? [],
        .. scenario.Pipeline?.NodeSwitches.Select(entry => entry.Nodes) ?? [],
        .. scenario.Protocol?.Members.Select(entry => entry.Selector) ?? [],
        .. scenario.Protocol?.Governance.Select(act => act.Ejects) ?? [],
        scenario.Pipeline?.EmergencySealers, scenario.Outages?.Nodes,
    ]);

    /// <summary>A fault's selectors; null stands for all nodes, or the rest.</summary>
    public static IEnumerable<WrittenSelector?> OfFault(WrittenFault fault) => fault switch
    {
        WrittenFault.Link link => [link.From, link.To],
        WrittenFault.Partition partition => partition.Sides,
        WrittenFault.AtNodes nodeFault => [nodeFault.Selector],
        _ => [],
    };

    /// <summary>The selector of some Byzantine nodes, and any others of their behaviour. Those are found by building
    /// the behaviour with a resolver that records each selector.</summary>
    private static List<WrittenSelector> OfByzantine(WrittenByzantine byzantine)
    {
        List<WrittenSelector> selectors = [byzantine.Selector];
        NodeSet nobody = new(0, []);
        byzantine.Make?.Invoke(nobody, selector =>
        {
            selectors.Add(selector);
            return nobody;
        });
        return selectors;
    }

    private static IEnumerable<WrittenSelector> NonNull(IEnumerable<WrittenSelector?> selectors) =>
        selectors.OfType<WrittenSelector>();
}
