using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>What to write for a key that users carry over from another section, where moving it would not help.
/// </summary>
internal static class KeyHints
{
    private const string CrashEvery = "crash-every";

    /// <summary>For a section without a value, all of whose keys have defaults.</summary>
    public static string? Empty(YamlNode node) => node.SaysNothing ? "write {} for the defaults" : null;

    public static string? InStudy(YamlEntry entry) => entry.Key.Text is CrashEvery
        ? $"write 'restarts: {{ every: {IntervalOf(entry)} }}' directly under 'upgrade-study'"
        : null;

    public static string? InOperators(YamlEntry entry) => entry.Key.Text is "restarts"
        ? $"for random restarts write '{CrashEvery}: {IntervalOf(entry)}'"
        : null;

    public static string? InUpgrade(YamlEntry entry) => entry.Key.Text switch
    {
        "restarts" => $"{InOperators(entry)} under 'operators'",
        "restores" => "write it under 'operators'",
        _ => null,
    };

    /// <summary>A set has its flags and <c>constants</c> as keys of its own.</summary>
    public static string? InSet(YamlEntry entry)
    {
        if (entry.Key.Text is "nodes") return "a set can vary only the committee size, as in 'consensus-nodes: 50'";
        if (entry is not { Key.Text: "parameters", Value: YamlMapping { Entries.Count: > 0 } written }) return null;
        ILookup<bool, YamlEntry> isConstant = written.Entries.ToLookup(one =>
            ParameterFormat.ConstantSettings.Any(setting => Nearest.IsSame(setting.Field.Key, one.Key.Text)));
        YamlMapping meant = written with { Entries = [.. isConstant[false]] };
        if (isConstant[true].Any())
            meant = meant.With(ParameterFormat.Constants.Key, written with { Entries = [.. isConstant[true]] });
        return "a set lists its flags and 'constants' directly, next to 'name'"
            + (meant.InOneLine is ['\'', '{', ' ', .. var keys, ' ', '}', '\''] ? $"; write '{keys}'" : "");
    }

    private static string IntervalOf(YamlEntry entry) =>
        ((entry.Value as YamlMapping)?.Find("every") ?? entry.Value) is YamlScalar every
            && RestoreFormat.Interval.Takes(every) ? every.Text : "30m";
}
