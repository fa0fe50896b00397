using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed <c>map</c>: the probability of an outcome over two factors.</summary>
/// <param name="X">The horizontal factor.</param>
/// <param name="Y">The vertical factor.</param>
/// <param name="Outcome">The outcome whose probability each cell estimates.</param>
/// <param name="OutcomeAt">The outcome's source position.</param>
internal sealed record WrittenMap(SourcePosition At, WrittenAxis X, WrittenAxis Y,
    Limit Outcome, SourcePosition OutcomeAt)
{
    internal bool VariesInput => (X.Input ?? Y.Input) is not null;

    /// <summary>A set for each cell, with the values of the axes that vary an input.</summary>
    internal IEnumerable<WrittenSet> Cells(IReadOnlyList<WrittenSet> sets) =>
        from y in Y.Levels
        from x in X.Levels
        let setName = x.Set ?? y.Set
        let basis = sets.First(set => setName is null || setName.Text == set.Name)
        let inputValues = SweepFormat.SetOf([.. X.InputAssignmentAt(x), .. Y.InputAssignmentAt(y)], At)
        let cell = SweepFactors.SetAtCell(basis, inputValues, "map")
        select cell with { Name = ScenarioMap.CellName(x, y), Levels = [], Series = null };

    /// <summary>Rejects axes that do not fit the scenario's sets, or whose inputs overlap.</summary>
    public void Check(IReadOnlyList<WrittenSet> sets)
    {
        if (X.IsSets && Y.IsSets) throw At.Error("both axes are 'sets'; only one can be");
        if (!X.IsSets && !Y.IsSets && sets.Count > 1)
            throw At.Error(
                "the scenario has several sets, but neither axis is 'sets'; add such an axis, or keep one set");
        List<string> names = [.. sets.Select(set => set.Name)];
        foreach (WrittenLevel level in (IReadOnlyList<WrittenLevel>)[.. X.Levels, .. Y.Levels])
        {
            if (level.Set is { } set && !names.Contains(set.Text))
                throw set.At.Error($"there is no set '{set.Text}'; {Suggestions.ListAllowed(set.Text, names)}");
        }

        SweepFormat.RejectOverlaps([.. ((YamlScalar?[])[X.Input, Y.Input]).OfType<YamlScalar>()]);
        if (VariesInput) StudyConflicts.ValidateOverrides(Cells(sets));
    }

    public IEnumerable<WrittenFault> Faults()
    {
        foreach (WrittenLevel level in (IReadOnlyList<WrittenLevel>)[.. X.Levels, .. Y.Levels])
        {
            if (level.Fault is { } fault) yield return fault;
        }
    }
}

/// <summary>The <c>map</c> section: the probability of an outcome over two factors.</summary>
internal static class MapFormat
{
    private static readonly Field<WrittenAxis> X = new("x", Applies.Always, AxisFormat.Section,
        "The factor on the horizontal axis.", isRequired: true);

    private static readonly Field<WrittenAxis> Y = new("y", Applies.Always, AxisFormat.Section,
        "The factor on the vertical axis.", isRequired: true);

    private static readonly Field<Limit> OutcomeField = new("outcome", Applies.Always,
        new Section<Limit>("an outcome", LimitFormat.Fields, LimitFormat.Read),
        "A condition on a metric; a run in which the metric is not measured does not meet it.", isRequired: true);

    public static readonly Section<WrittenMap> Section = new("a map", [X, Y, OutcomeField], section =>
        new WrittenMap(section.At, section.Get(X), section.Get(Y), section.Get(OutcomeField),
            section.Node(OutcomeField)!.At));
}

/// <summary>Expands a two-factor <c>map</c> into one parameter set per pair of levels.</summary>
internal sealed record ScenarioMap(WrittenMap Map)
{
    /// <summary>The set name for a pair of levels.</summary>
    public static string CellName(WrittenLevel x, WrittenLevel y) => $"{y.Name}+{x.Name}";

    /// <summary>One set per cell, ordered by Y level, then X level. Has no side effects.</summary>
    /// <param name="sets">The scenario's sets; if an axis varies an input, one for each cell.</param>
    public IReadOnlyList<ParameterSet> Cells(IReadOnlyList<ParameterSet> sets)
    {
        List<ParameterSet> cells = [];
        foreach (WrittenLevel y in Map.Y.Levels)
        {
            foreach (WrittenLevel x in Map.X.Levels)
            {
                ParameterSet basis =
                    Map.VariesInput ? sets[cells.Count] : NamedOrFirstSet(x.Set?.Text ?? y.Set?.Text, sets);
                cells.Add(basis with
                {
                    Name = CellName(x, y),
                    Faults = NonNull(x.Fault, y.Fault),
                    Liars = NonNull(x.Liar, y.Liar),
                });
            }
        }

        return cells;
    }

    private static ParameterSet NamedOrFirstSet(string? name, IReadOnlyList<ParameterSet> sets) =>
        sets.First(set => name is null || set.Name == name);

    private static IReadOnlyList<T> NonNull<T>(T? first, T? second)
        where T : class
    {
        List<T> present = [];
        if (first is not null) present.Add(first);
        if (second is not null) present.Add(second);
        return present;
    }
}

/// <summary>One level of a map factor.</summary>
/// <param name="Label">Its name in reports.</param>
/// <param name="Name">Its part of cell names.</param>
/// <param name="Set">The parameter set, on a <c>sets</c> axis.</param>
/// <param name="Fault">The fault it adds, if any.</param>
/// <param name="Liar">The Byzantine nodes it adds, if any.</param>
internal sealed record WrittenLevel(string Label, string Name, YamlScalar? Set,
    WrittenFault? Fault, WrittenByzantine? Liar)
{
    /// <summary>The value of the axis's input; null on other axes.</summary>
    internal YamlScalar? Value { get; init; }

    /// <summary>The level as a percentage, such as <c>10%</c>; null if it is none.</summary>
    internal string? Percent { get; init; }
}

/// <summary>A parsed map factor.</summary>
/// <param name="Title">Its name with its unit.</param>
/// <param name="IsSets">Whether its levels are parameter sets.</param>
internal sealed record WrittenAxis(string Title, bool IsSets, IReadOnlyList<WrittenLevel> Levels)
{
    /// <summary>The factor's name without its unit.</summary>
    internal string Name { get; init; } = Title;

    /// <summary>The name of the input that it varies; null for sets and shares.</summary>
    internal YamlScalar? Input { get; init; }

    /// <summary>The axis's input with its value at a level; empty if the axis varies no input.</summary>
    internal (YamlScalar Key, YamlScalar Value)[] InputAssignmentAt(WrittenLevel level) =>
        Input is null ? [] : [(Input, level.Value!)];
}
