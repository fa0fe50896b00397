using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks the switches that <c>node-switches</c> or an image sets for only some nodes. A switch is a setting
/// of the node software, and one role reads it.</summary>
internal static class SwitchRules
{
    /// <summary>Warns of switches and flags that reach no node of the role that reads them, or are not simulated.
    /// </summary>
    public static IEnumerable<Note> WarnOfUnreadSwitches(PlannedRun run)
    {
        Scenario scenario = run.Scenario.WithSet(run.Set);
        return FindInNodeSwitches(scenario).Concat(FindInImages(run, scenario)).Distinct();
    }

    private static IEnumerable<Note> FindInNodeSwitches(Scenario scenario)
    {
        if (scenario.Pipeline is not { NodeSwitches: [_, ..] entries }) return [];
        var resolved = ResolvedScenario.OfAnySeed(scenario);
        IReadOnlyList<NodeSpec> nodes = resolved.Nodes;
        NodeSelection candidates = new(nodes, scenario.Network.Regions, random: null) { Groups = resolved.Groups };
        bool Includes(NodeSet selected, Role role) =>
            selected.Members.ToArray().Any(node => nodes[node].Role == role);
        return from entry in entries
               from switchEntry in entry.Switches.Entries
               where !Includes(candidates.Resolve(entry.Nodes, purpose: ""), OwnSwitchesFormat.ReaderOf(switchEntry))
               select NoteNoEffect(switchEntry, "node-switches",
                   $"only {ReadingRoleName(switchEntry)} nodes read it, and 'of' selects none");
    }

    private static IEnumerable<Note> FindInImages(PlannedRun run, Scenario scenario)
    {
        if (!run.Spec.HasImageSwitches) yield break;
        PlannedFacts facts = new(scenario, Plan.CreateSpecForAnySeed(run.Scenario, run.Set), study: null);
        foreach ((int imageIndex, WrittenImage image) in scenario.Upgrade!.WrittenImages.Index())
        {
            string place = $"image '{image.Image.Name}'";
            foreach (string note in image.FlagNotes) yield return new Note($"flags of {place}", $"in {place}, {note}");
            foreach (YamlEntry entry in image.Switches?.Entries ?? [])
            {
                // Unlike consensus parameters, the other settings need a pipeline.
                bool isConsensusParameter = image.WrittenParameters?.Find(entry.Key.Text) is not null;
                if (!isConsensusParameter && scenario.Pipeline is null)
                    yield return NoteNoEffect(entry, place, "the scenario has no transactions");
                else if (!facts.Operations.MayRun(OwnSwitchesFormat.ReaderOf(entry), imageIndex))
                    yield return NoteNoEffect(entry, place,
                        $"it applies to {ReadingRoleName(entry)} nodes, and none gets that image");
            }
        }
    }

    private static string ReadingRoleName(YamlEntry entry) => NodesFormat.NameOf(OwnSwitchesFormat.ReaderOf(entry));

    private static Note NoteNoEffect(YamlEntry entry, string place, string why) =>
        new($"{entry.Key.Text} in {place}", $"'{entry.Key.Text}' in {place} has no effect: {why}");
}
