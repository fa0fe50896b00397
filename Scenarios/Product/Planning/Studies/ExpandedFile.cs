using System.Text;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Rewrites a scenario file with every <c>upgrade-study</c> expanded into ordinary keys.</summary>
public static class ExpandedFile
{
    /// <summary>The expanded YAML. It yields the same runs if saved in the original's folder.</summary>
    /// <param name="scenarios">The scenarios to include.</param>
    public static string TextOf(ScenarioFile file, IEnumerable<Scenario> scenarios)
    {
        Scenario[] wanted = [.. scenarios.DistinctBy(scenario => scenario.NameInFile, StringComparer.Ordinal)];
        if (Array.Find(wanted, scenario => scenario.Strata is not null) is { Strata.Cause.At: var cause })
            throw cause.Error("--expand: an ordinary scenario cannot weight screened seeds; remove 'rare-cause' first");
        if (Array.Find(wanted, scenario => scenario.StudyOverrideAt is not null) is { StudyOverrideAt: { } at })
            throw at.Error("--expand: in an ordinary scenario, a condition or an assumption cannot change the upgrade; "
                + "move these keys to a set first");
        StringBuilder text = new();
        foreach (Scenario study in wanted.Where(scenario => scenario.Expansion is not null))
        {
            text.Append($"# {study.NameInFile} is an expanded upgrade study.\n");
            foreach (string sentence in study.StudyAssumptions) text.Append($"# {sentence}\n");
        }

        return text + BlockText.Of(Yaml.Mapping(("format", wanted[0].Format.Number), ("scenarios",
            wanted.Select(scenario => scenario.Expansion ?? LoneScenario.Of(file.Files.Root, scenario.NameInFile)))));
    }
}
