using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks the random node selectors, such as <c>{ role: execution, count: 2 }</c>, of an upgrade that is
/// written step by step.</summary>
internal static class SelectorRules
{
    /// <summary>Warns if an upgrade step and another entry have equal random selectors without a <c>group</c>. Each
    /// then draws its own nodes, though the author probably means the same ones.</summary>
    public static IEnumerable<Note> Repeated(PlannedRun run)
    {
        // An upgrade study generates its own steps.
        if (run.EffectiveScenario is not { IsArmStudy: false, Upgrade: { } upgrade } scenario) return [];
        return from selector in Selectors.In(scenario)
               where selector is { HasSize: true, Group: null }
               group selector by selector.Content into same
               let isRepeated = same.Skip(1).Any()
               where isRepeated && Selectors.OfSteps(upgrade).Intersect(same).Any() && HasChoice(same.First(), scenario)
               select NoteOn([.. same]);
    }

    private static bool HasChoice(WrittenSelector selector, Scenario scenario)
    {
        var resolved = ResolvedScenario.OfAnySeed(scenario);
        NodeSelection selection =
            new(resolved.Nodes, scenario.Network.Regions, random: null) { Groups = resolved.Groups };
        return !selection.Ranked(selector, purpose: "").IsFixed;
    }

    private static Note NoteOn(WrittenSelector[] same)
    {
        string nodes = SelectorPhrase.Describe(same[0]);
        int firstLine = same.Min(selector => selector.At.Line);
        return new Note($"repeated {nodes}",
            FormattableString.Invariant($"{same.Length} steps each draw their own {nodes} ")
            + FormattableString.Invariant($"(first in line {firstLine}), ")
            + "so they may get different nodes; add 'group: NAME' to each selector, with one name for the same nodes");
    }
}
