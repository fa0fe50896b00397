using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds the inputs that changed nothing: the sets, sweep levels, conditions and model variants whose runs
/// equal those of their baseline in every seed. A variant may combine several parts, such as a condition and another
/// assumption, and each part is tested on its own.</summary>
internal sealed class UnchangedSearch
{
    private readonly Scenario scenario;

    /// <summary>The simulated sets, the baseline first.</summary>
    private readonly string[] sets;

    /// <summary>Each variant's runs by set, the base case first.</summary>
    private readonly (IReadOnlyList<VariantPart> Parts, Dictionary<string, SameRuns> Sets)[] variantRuns;

    /// <summary>Each set's value of every factor that the scenario varies.</summary>
    private readonly Dictionary<string, FactorLevel[]> levels;

    private UnchangedSearch(ScenarioRuns baseCase)
    {
        scenario = baseCase.Scenario;
        sets = [.. baseCase.Completed.Select(completed => completed.Run.Set.Name).Distinct()];
        variantRuns =
        [
            .. baseCase.Variants.Where(variant => variant.Completed.Count > 0).Prepend(baseCase)
                .Select(variant => (variant.Scenario.Origin.Parts,
                    SameRuns.GroupBySet(variant.Completed).ToDictionary(set => set.Set))),
        ];
        IEnumerable<(string Set, FactorLevel[] Levels)> levelsBySet = scenario.ReportedArms.Count > 0
            ? scenario.ReportedArms.Select(arm => (arm.Set, arm.Factors.ToArray()))
            : RunRows.LevelsIn(scenario);
        levels = levelsBySet.DistinctBy(entry => entry.Set).ToDictionary();
    }

    public static UnchangedRuns Detect(ScenarioRuns baseCase)
    {
        // The cells of 'orderings' are generated, and many of them coincide.
        if (baseCase.Completed.Count == 0 || baseCase.Scenario.HasOrderings) return UnchangedRuns.None;
        UnchangedSearch search = new(baseCase);
        bool hasCells = baseCase.Scenario is { Map: not null } or { Grid: not null, Arms.Count: 0 };
        VariantPart[] parts =
            [.. search.variantRuns.SelectMany(runs => runs.Parts).Except(baseCase.Scenario.Origin.Parts)];
        UnchangedInput[] variants = [.. parts.Select(search.FindUnchangedVariant).OfType<UnchangedInput>()];
        IEnumerable<UnchangedInput> sets = hasCells ? search.FindUnchangedLevels() : search.FindUnchangedSets();
        return new UnchangedRuns([.. sets, .. variants])
        {
            NoSetDiffers = search.sets.Length > 1
                && search.sets.Skip(1).All(set => AreAllEqual(search.PairRuns(set, search.sets[0]))),
            NoVariantDiffers = parts.Length > 0 && variants.Length == parts.Length,
            IdleVariants = [.. baseCase.Variants.Select(variant => variant.Scenario.Origin)
                .Where(name => name.Parts.All(part => variants.Any(input => input.Name == part.Text)))
                .Select(name => name.Variant!)],
        };
    }

    private static bool AreAllEqual((SameRuns Own, SameRuns Reference)[] pairs) =>
        pairs.Length > 0 && pairs.All(pair => pair.Own.HasSameResults(pair.Reference));

    private static UnchangedInput? DescribeIfUnchanged(
        VariedKind kind, string name, string? reference, (SameRuns Own, SameRuns Reference)[] pairs) =>
        !AreAllEqual(pairs) ? null : new UnchangedInput(kind, name, reference, pairs.Min(pair => pair.Own.Seeds))
        {
            CanNeverDiffer = pairs.All(pair => pair.Own.CannotDifferFrom(pair.Reference)),
            Keys = kind is VariedKind.Set ? pairs[0].Own.DifferingKeys(pairs[0].Reference) : [],
        };

    /// <summary>Two sets' runs in every variant that has both.</summary>
    private (SameRuns Own, SameRuns Reference)[] PairRuns(string set, string reference) =>
    [
        .. from variant in variantRuns
           where variant.Sets.ContainsKey(set) && variant.Sets.ContainsKey(reference)
           select (variant.Sets[set], variant.Sets[reference]),
    ];

    /// <summary>The sets whose runs equal the first set's runs. In a sweep, a set is also compared with each earlier
    /// set that differs from it in at most one factor.</summary>
    private IEnumerable<UnchangedInput> FindUnchangedSets()
    {
        Dictionary<string, SameRuns> baseCase = variantRuns[0].Sets;
        ILookup<string, string> setsByDigests = sets.ToLookup(set => baseCase[set].Digests);
        foreach (string set in sets)
        {
            UnchangedInput? unchanged = setsByDigests[baseCase[set].Digests].TakeWhile(other => other != set)
                .Where(other => IsBaselineOf(set, other))
                .Select(other => DescribeIfUnchanged(VariedKind.Set, set, other, PairRuns(set, other)))
                .FirstOrDefault(found => found is not null);
            if (unchanged is not null) yield return unchanged;
        }

        bool IsBaselineOf(string set, string other) =>
            other == sets[0] || (levels[set].Length > 0 && DifferingLevels(set, other).Length <= 1);
    }

    /// <summary>The levels of a map or grid that changed nothing. Single cells often coincide, as at a level of zero,
    /// so a level counts only if all its cells equal those of the factor's first level.</summary>
    private IEnumerable<UnchangedInput> FindUnchangedLevels() =>
        from factor in levels[sets[0]].Index()
        let firstLevelCells = sets.Where(set => levels[set][factor.Index] == factor.Item).ToArray()
        from cells in sets.Except(firstLevelCells).GroupBy(set => levels[set][factor.Index])
        let pairs = cells.SelectMany(cell => firstLevelCells.Where(other => DifferingLevels(cell, other).Length == 1)
            .SelectMany(other => PairRuns(cell, other))).ToArray()
        select DescribeIfUnchanged(VariedKind.Level, $"{cells.Key.Factor} {cells.Key.Text}", factor.Item.Text,
            pairs) into found
        where found is not null
        select found;

    private FactorLevel[] DifferingLevels(string set, string other) => [.. levels[set].Except(levels[other])];

    /// <summary>Compares each case that has a condition or model variant with the same case without it.</summary>
    private UnchangedInput? FindUnchangedVariant(VariantPart part)
    {
        (SameRuns Own, SameRuns Reference)[] pairs =
        [
            .. from variant in variantRuns
               let otherParts = variant.Parts.Where(other => other != part).ToArray()
               where otherParts.Length < variant.Parts.Count
               from variantWithoutPart in variantRuns.Where(other => other.Parts.SequenceEqual(otherParts))
               from set in variant.Sets.Values
               where variantWithoutPart.Sets.ContainsKey(set.Set)
               select (set, variantWithoutPart.Sets[set.Set]),
        ];
        // A variant that every set overrides has a finding of its own.
        if (pairs.All(pair => pair.Own.EscapesVariant)) return null;
        VariedKind kind = IsWrittenByUser(part) ? VariedKind.Variant : VariedKind.BuiltInVariant;
        return DescribeIfUnchanged(kind, part.Text, reference: null, pairs);
    }

    private bool IsWrittenByUser(VariantPart part) =>
        scenario.Conditions.Concat(scenario.Challenge).SelectMany(VariantPart.Decode).Contains(part)
        || scenario.Assumed.Any(assumption => !InputFile.IsBuiltIn(assumption.Name.At.File)
            && part.Name == assumption.Name.Text);
}
