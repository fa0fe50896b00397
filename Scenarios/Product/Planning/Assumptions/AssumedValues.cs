using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Reads from planned runs the values of the keys that declare a <see cref="DecisiveDefault"/>.</summary>
internal static class AssumedValues
{
    private static readonly string StudyPrefix = $"{StudyFormat.Key.Key}.";

    /// <summary>The keys of each declaration, the most decisive first.</summary>
    public static IReadOnlyList<IGrouping<DecisiveDefault, (string Path, Field Field)>> Keys { get; } =
        [.. FindKeys().GroupBy(key => (DecisiveDefault)key.Field.Assumption!).OrderBy(keys => keys.Key.Rank)];

    /// <summary>The values that bear on some of the runs, the most decisive first. A key that only some sets or
    /// conditions write has two entries: its default, and the written values.</summary>
    /// <param name="runs">Runs of a scenario and of its conditions.</param>
    public static IReadOnlyList<AssumedValue> In(IEnumerable<PlannedRun> runs)
    {
        PlannedFacts[][] sets = [.. runs.GroupBy(run => run.Scenario.Name).SelectMany(BySet)];
        return sets is [] ? [] : [.. Keys.SelectMany(keys => Describe(keys, sets))];
    }

    /// <summary>The defaults in one sentence, and the written values in another.</summary>
    public static IEnumerable<string> Sentences(IEnumerable<PlannedRun> runs) =>
        from values in In(runs).GroupBy(value => value.IsWritten)
        orderby values.Key
        select $"{(values.Key ? "As written" : "Assumed")}: {string.Join("; ", values.Select(value => value.Clause))}.";

    private static IEnumerable<PlannedFacts[]> BySet(IEnumerable<PlannedRun> runsOfVariant)
    {
        Scenario scenario = runsOfVariant.First().Scenario;
        if (scenario.Inputs is not { } inputs) return [];
        ILookup<string, PlannedRun> runsBySet = runsOfVariant.ToLookup(run => run.Set.Name);
        return LayeredRun.AllOf(scenario, KeyLayer.Of(inputs.Text)).Where(set => runsBySet.Contains(set.Set))
            .Select(set => runsBySet[set.Set].Select(run => set.FactsOf(run.Spec)).ToArray());
    }

    private static IEnumerable<AssumedValue> Describe(IGrouping<DecisiveDefault, (string Path, Field Field)> keys,
        PlannedFacts[][] sets)
    {
        Scenario scenario = sets[0][0].Scenario;
        (string path, Field field) = keys.MaxBy(key => IsOfStudy(key.Path) == scenario.IsStudy);
        KeyNeed[] needs = [.. (field.Condition as RunCondition)?.Needs ?? []];
        ILookup<bool, string> valuesByIsWritten = (
            from runs in sets
            let value = runs.Select(ValueIn).FirstOrDefault(candidate => candidate is not null)
            where value is not null
            select (IsWritten: IsWrittenIn(runs), Value: value)).ToLookup(own => own.IsWritten, own => own.Value);

        // Orderings fix their network and its times, and refuse the keys that would change them.
        if (scenario.HasOrderings) path = StudyPrefix + OrderingFormat.Key.Key;
        if (valuesByIsWritten.Contains(false))
        {
            string exception = sets.Any(IsWrittenIn) ? " unless varied" : "";
            yield return new(path, keys.Key.Describe(valuesByIsWritten[false]) + exception, IsWritten: false);
        }

        if (valuesByIsWritten.Contains(true))
            yield return new(path, keys.Key.Describe(valuesByIsWritten[true]), IsWritten: true);

        bool IsWrittenIn(PlannedFacts[] set) => !keys.Key.IsLeftOpen
            && (keys.Any(key => set[0].IsWritten(key.Path)) || keys.Key.IsSetOtherwise(set[0]));

        string? ValueIn(PlannedFacts run)
        {
            if (keys.Key.ValueIn(run) is not { } value) return null;
            KeyUse use = new(run, field, Yaml.Mapping()) { BelongsToStudy = IsOfStudy(path) };
            return Array.TrueForAll(needs, need => need.Holds(use)) ? value : null;
        }
    }

    private static bool IsOfStudy(string path) => path.StartsWith(StudyPrefix, StringComparison.Ordinal);

    /// <summary>The declared keys at their shortest paths. At a longer one, a key holds only for some nodes or sets.
    /// </summary>
    private static IEnumerable<(string Path, Field Field)> FindKeys()
    {
        HashSet<Field> seen = [];
        (string Path, Field Field)[] level = [.. ScenarioFormat.Section.Fields.Select(field => (field.Key, field))];
        while (level.Length > 0)
        {
            foreach (var key in level.Where(key => key.Field.Assumption is not null)) yield return key;
            seen.UnionWith(level.Select(key => key.Field));
            level =
            [
                .. from key in level
                   from inner in KeyPath.FieldsIn(key.Field.Shape).Distinct()
                   where !seen.Contains(inner)
                   select ($"{key.Path}.{inner.Key}", inner),
            ];
        }
    }
}
