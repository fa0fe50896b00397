using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>How the sets and the sweep of an upgrade study differ from its baseline, in sentences.</summary>
internal static class StudyDifferences
{
    /// <summary>Describes the differences; empty for a study with one set and no sweep.</summary>
    public static IEnumerable<string> Of(WrittenScenario text)
    {
        if (text.Sets.Count == 1) yield break;
        WrittenSet first = text.Sets[0];
        IEnumerable<string> sets = text.Sets.Skip(1).Where(set => set.Levels.SequenceEqual(first.Levels))
            .Select(set => $" {StudyArms.SetOf(set)}: {Between(text, first, set)}.");
        string[] factors = [.. text.Sets.SelectMany(set => set.Levels)
            .GroupBy(level => level.Key.Text, level => FlowText.Of(level.Value))
            .Select(factor => $"{factor.Key} ({string.Join(", ", factor.Distinct())})")];
        yield return $"These values are those of set '{first.Name}'."
            + (factors.Length > 0 ? $" The sweep varies {Words.List(factors)}." : "")
            + (sets.Any() ? $" The other sets differ as follows.{string.Concat(sets)}" : "");
        yield return "All arms share one divergence window and one schedule, and meet the same restarts, restores, "
            + "joiners and affected chunks as far as their rates allow.";
    }

    /// <summary>Describes the overrides by conditions and assumption variants, if any.</summary>
    public static IEnumerable<string> OfWorlds(WrittenScenario text)
    {
        string[] each =
            [.. text.StudyOverrides.Select(other => $" {other.Name.Text}: {FlowText.Inner(other.Study!)}.")];
        return each.Length == 0 ? []
            : [$"Conditions and assumptions override the study, within one schedule.{string.Concat(each)}"];
    }

    private static string Between(WrittenScenario text, WrittenSet first, WrittenSet set)
    {
        string[] changes =
        [
            .. Changes(Overrides.Study(text, first), Overrides.Study(text, set), "default"),
            .. Changes(OwnKeys(first), OwnKeys(set), "the scenario's"),
        ];
        return changes.Length == 0 ? "no change" : string.Join(", ", changes);
    }

    private static YamlMapping OwnKeys(WrittenSet set) =>
        set.Parameters.With(set.Sections.With(StudyFormat.InSet.Key, null));

    /// <summary>The keys that differ, with their new values.</summary>
    private static IEnumerable<string> Changes(YamlNode? before, YamlNode? after, string otherwise, string path = "")
    {
        if (before is not null && after is not null
            && FlowText.Inner(before) == FlowText.Inner(after)) return [];
        if (after is null) return [$"{otherwise} {path}"];
        if (after is not YamlMapping keys || (keys.Entries.Count == 0 && before is not YamlMapping))
            return [$"{path} {FlowText.Inner(after)}"];
        var old = before as YamlMapping;
        return keys.Entries.Concat(old?.Entries ?? []).Select(entry => entry.Key.Text).Distinct()
            .SelectMany(key =>
                Changes(old?.Find(key), keys.Find(key), otherwise, path.Length == 0 ? key : $"{path}.{key}"));
    }
}
