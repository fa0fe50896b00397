using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks the random node selectors, such as <c>{ role: execution, count: 2 }</c>, of an upgrade that is
/// written step by step.</summary>
internal static class SelectorRules
{
    /// <summary>Warns if an upgrade step and another entry have equal random selectors without a <c>group</c>. Each
    /// then draws its own nodes, though the author probably means the same ones.</summary>
    public static IEnumerable<Note> WarnOfRepeatedDraws(PlannedRun run)
    {
        // An upgrade study generates its own steps.
        if (run.EffectiveScenario is not { IsArmStudy: false, Upgrade: { } upgrade } scenario) return [];
        return from selector in Selectors.AllIn(scenario)
               where selector is { HasSize: true, Group: null }
               group selector by selector.Content into equalSelectors
               let isRepeated = equalSelectors.Skip(1).Any()
               where isRepeated && Selectors.OfOperatorSteps(upgrade).Intersect(equalSelectors).Any()
                   && HasMoreCandidatesThanNeeded(equalSelectors.First(), scenario)
               select NoteOn([.. equalSelectors]);
    }

    private static bool HasMoreCandidatesThanNeeded(WrittenSelector selector, Scenario scenario)
    {
        var resolved = ResolvedScenario.OfAnySeed(scenario);
        NodeSelection selection =
            new(resolved.Nodes, scenario.Network.Regions, random: null) { Groups = resolved.Groups };
        return !selection.RankCandidates(selector, purpose: "").IsFixed;
    }

    private static Note NoteOn(WrittenSelector[] equalSelectors)
    {
        string nodes = SelectorPhrase.Describe(equalSelectors[0]);
        int firstLine = equalSelectors.Min(selector => selector.At.Line);
        return new Note($"repeated {nodes}",
            FormattableString.Invariant($"{equalSelectors.Length} steps each draw their own {nodes} ")
            + FormattableString.Invariant($"(first in line {firstLine}), ")
            + "so they may get different nodes; add 'group: NAME' to each selector, with one name for the same nodes");
    }
}
