using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that the steps of a scripted upgrade get the nodes that their author means.</summary>
internal static class SelectorRules
{
    /// <summary>Warns if a step repeats an unnamed random selector, which then draws again.</summary>
    public static IEnumerable<Note> Repeated(PlannedRun run)
    {
        if (run.EffectiveScenario is not { IsArmStudy: false, Upgrade: { } upgrade } scenario) return [];
        return from selector in Selectors.In(scenario)
               where selector is { HasSize: true, Group: null }
               group selector by selector.Content into same
               where same.Skip(1).Any() && Selectors.OfSteps(upgrade).Intersect(same).Any()
                   && HasChoice(same.First(), scenario)
               select NoteOn([.. same]);
    }

    private static bool HasChoice(WrittenSelector selector, Scenario scenario)
    {
        var resolved = ResolvedScenario.OfAnySeed(scenario);
        NodeSelection selection = new(resolved.Nodes, scenario.Network.Regions, null) { Groups = resolved.Groups };
        return !selection.Ranked(selector, "").IsFixed;
    }

    private static Note NoteOn(WrittenSelector[] same)
    {
        string nodes = SelectorPhrase.Describe(same[0]);
        return new Note($"repeated {nodes}", FormattableString.Invariant(
                $"{same.Length} steps each draw their own {nodes} (first in line ")
                    + FormattableString.Invariant($"{same.Min(selector => selector.At.Line)}), ")
            + "so they may get different nodes; add 'group: NAME' to each selector, with one name for the same nodes");
    }
}
