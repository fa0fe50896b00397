using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds the sets, levels, conditions and model variants that have the runs of their baseline in every seed.
/// </summary>
internal sealed class UnchangedSearch
{
    private readonly Scenario scenario;

    /// <summary>The simulated sets, the baseline first.</summary>
    private readonly string[] sets;

    /// <summary>Each variant's runs by set, the base case first.</summary>
    private readonly (IReadOnlyList<VariantPart> Parts, Dictionary<string, SameRuns> Sets)[] variantRuns;

    private readonly Dictionary<string, FactorLevel[]> levels;

    private UnchangedSearch(ScenarioRuns on)
    {
        scenario = on.Scenario;
        sets = [.. on.Completed.Select(completed => completed.Run.Set.Name).Distinct()];
        variantRuns =
        [
            .. on.Others.Where(variant => variant.Completed.Count > 0).Prepend(on)
                .Select(variant => (variant.Scenario.Origin.Parts,
                    SameRuns.FindAll(variant.Completed).ToDictionary(set => set.Set))),
        ];
        levels = (scenario.ReportedArms.Count > 0
            ? scenario.ReportedArms.Select(arm => (arm.Set, arm.Factors.ToArray()))
            : RunRows.LevelsIn(scenario)).DistinctBy(set => set.Item1)
            .ToDictionary();
    }

    public static UnchangedRuns Detect(ScenarioRuns on)
    {
        // The cells of 'orderings' are generated, and many of them coincide.
        if (on.Completed.Count == 0 || on.Scenario.OrderingArms.Count > 0) return UnchangedRuns.None;
        UnchangedSearch search = new(on);
        bool isOfCells = on.Scenario is { Map: not null } or { Grid: not null, Arms.Count: 0 };
        VariantPart[] parts = [.. search.variantRuns.SelectMany(runs => runs.Parts).Except(on.Scenario.Origin.Parts)];
        UnchangedInput[] variants = [.. parts.Select(search.Variant).OfType<UnchangedInput>()];
        return new UnchangedRuns([.. isOfCells ? search.Levels() : search.Sets(), .. variants])
        {
            NoSetDiffers = search.sets.Length > 1
                && search.sets.Skip(1).All(set => Repeat(search.Pairs(set, search.sets[0]))),
            NoVariantDiffers = parts.Length > 0 && variants.Length == parts.Length,
            IdleVariants = [.. on.Others.Select(variant => variant.Scenario.Origin)
                .Where(name => name.Parts.All(part => variants.Any(input => input.Name == part.Text)))
                .Select(name => name.Variant!)],
        };
    }

    private static bool Repeat((SameRuns Own, SameRuns Reference)[] pairs) =>
        pairs.Length > 0 && pairs.All(pair => pair.Own.Repeats(pair.Reference));

    private static UnchangedInput? Found(
        VariedKind kind, string name, string? reference, (SameRuns Own, SameRuns Reference)[] pairs) =>
        !Repeat(pairs) ? null : new UnchangedInput(kind, name, reference, pairs.Min(pair => pair.Own.Seeds))
        {
            CannotApply = pairs.All(pair => pair.Own.MustRepeat(pair.Reference)),
            Keys = kind is VariedKind.Set ? pairs[0].Own.KeysVersus(pairs[0].Reference) : [],
        };

    /// <summary>Two sets' runs in every variant that has both.</summary>
    private (SameRuns Own, SameRuns Reference)[] Pairs(string set, string reference) =>
    [
        .. from variant in variantRuns
           where variant.Sets.ContainsKey(set) && variant.Sets.ContainsKey(reference)
           select (variant.Sets[set], variant.Sets[reference]),
    ];

    /// <summary>A set's baseline is the first set, or in a sweep also an earlier one that differs in one factor.
    /// </summary>
    private IEnumerable<UnchangedInput> Sets()
    {
        ILookup<string, string> alike = sets.ToLookup(set => variantRuns[0].Sets[set].Digests);
        return sets.Select(set => alike[variantRuns[0].Sets[set].Digests].TakeWhile(other => other != set)
            .Where(other => other == sets[0] || (levels[set].Length > 0 && Differing(set, other).Length <= 1))
            .Select(other => Found(VariedKind.Set, set, other, Pairs(set, other)))
            .FirstOrDefault(found => found is not null)).OfType<UnchangedInput>();
    }

    /// <summary>Single cells often coincide, as at a level of zero. So a level counts only if all its cells equal
    /// those of the factor's first level.</summary>
    private IEnumerable<UnchangedInput> Levels() =>
        from factor in levels[sets[0]].Index()
        let first = sets.Where(set => levels[set][factor.Index] == factor.Item).ToArray()
        from cells in sets.Except(first).GroupBy(set => levels[set][factor.Index])
        let pairs = cells.SelectMany(cell => first.Where(other => Differing(cell, other).Length == 1)
            .SelectMany(other => Pairs(cell, other))).ToArray()
        select Found(VariedKind.Level, $"{cells.Key.Factor} {cells.Key.Text}", factor.Item.Text, pairs) into found
        where found is not null
        select found;

    private FactorLevel[] Differing(string set, string other) => [.. levels[set].Except(levels[other])];

    /// <summary>Compares each case that has a condition or model variant with the same case without it.</summary>
    private UnchangedInput? Variant(VariantPart part)
    {
        (SameRuns Own, SameRuns Reference)[] pairs =
        [
            .. from variant in variantRuns
               let rest = variant.Parts.Where(other => other != part).ToArray()
               where rest.Length < variant.Parts.Count
               from without in variantRuns.Where(other => other.Parts.SequenceEqual(rest))
               from set in variant.Sets.Values
               where without.Sets.ContainsKey(set.Set)
               select (set, without.Sets[set.Set]),
        ];
        // A variant that every set overrides has a finding of its own.
        if (pairs.All(pair => pair.Own.EscapesVariant)) return null;
        return Found(IsWritten(part) ? VariedKind.Variant : VariedKind.BuiltInVariant, part.Text, null, pairs);
    }

    private bool IsWritten(VariantPart part) =>
        scenario.Conditions.Concat(scenario.Challenge).SelectMany(VariantPart.Decode).Contains(part)
        || scenario.Assumed.Any(assumption => !InputFile.IsBuiltIn(assumption.Name.At.File)
            && part.Name == assumption.Name.Text);
}
