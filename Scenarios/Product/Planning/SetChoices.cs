using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the sets that make the same choices: they differ only in the environment or in node counts, which
/// operators do not choose.</summary>
internal static class SetChoices
{
    /// <summary>Each set's choices as a text, which is equal for such sets; null if no set writes the environment or a
    /// node count.</summary>
    public static Dictionary<string, string>? Describe(IEnumerable<ParameterSet> allSets)
    {
        ParameterSet[] sets = [.. allSets.Where(set => set.Written is not null).DistinctBy(set => set.Name)];
        if (sets.Length < 2) return null;
        string[] paths = [.. sets.SelectMany(ValuesWrittenBy).Select(entry => entry.Path).Distinct()];
        string[] choices = [.. paths.Where(path => !IsEnvironmentOrSize(path))];
        if (choices.Length == paths.Length) return null;
        return sets.ToDictionary(set => set.Name, set => string.Join('\n', choices.Select(path => ValueIn(set, path))));
    }

    private static bool IsEnvironmentOrSize(string path) =>
        InputList.FindByName(path) is { IsEnvironment: true } or { NodeCountKey: not null };

    /// <summary>The effective value, so that a set which repeats the scenario's equals one which omits it.</summary>
    private static string? ValueIn(ParameterSet set, string path)
    {
        if (InputList.FindByName(path) is { WhyNotSweepable: null } input && input.Path == path)
            return input.TextIn(set);
        return ValuesWrittenBy(set).Where(entry => entry.Path == path)
            .Select(entry => FlowText.FormatWithBraces(entry.Value)).FirstOrDefault();
    }

    private static IEnumerable<(string Path, YamlNode Value)> ValuesWrittenBy(ParameterSet set) =>
        set.Written!.Keys.Entries.SelectMany(entry => Leaves(entry.Key.Text, entry.Value));

    private static IEnumerable<(string Path, YamlNode Value)> Leaves(string path, YamlNode value)
    {
        if (value.IsNull) return [];
        if (value is not YamlMapping section || IsEnvironmentOrSize(path)) return [(path, value)];
        return section.Entries.SelectMany(entry => Leaves($"{path}.{entry.Key.Text}", entry.Value));
    }
}
