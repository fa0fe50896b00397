namespace FlowSim.Analysis.Result;

/// <summary>The kinds of thing that a scenario can vary.</summary>
internal enum VariedKind : byte
{
    Set,

    /// <summary>A level of a factor of a map or grid, in all its cells.</summary>
    Level,

    /// <summary>A condition, or a model variant that the scenario names.</summary>
    Variant,

    /// <summary>A model variant that a profile or a command supplies, and that the user therefore cannot fix.
    /// </summary>
    BuiltInVariant,

    /// <summary>The parameters of a <c>tune</c> search, with all values that it tried.</summary>
    Search,
}

/// <summary>An input that a scenario varies without any effect: in every seed, the run is the same with and without the
/// change.</summary>
/// <param name="Reference">The set or level that has the same runs; null for a variant or a search.</param>
internal sealed record UnchangedInput(VariedKind Kind, string Name, string? Reference, int Seeds)
{
    /// <summary>Whether no seed can make it differ. If false, the situation in which it matters just did not arise in
    /// these runs.</summary>
    public bool CanNeverDiffer { get; init; }

    /// <summary>The keys in which a set differs from its reference, as far as they are known.</summary>
    public IReadOnlyList<string> Keys { get; init; } = [];
}

/// <summary>The sets, levels and variants of a result that changed no run, so that comparing them shows
/// nothing.</summary>
internal sealed record UnchangedRuns(IReadOnlyList<UnchangedInput> Inputs)
{
    public static readonly UnchangedRuns None = new([]);

    /// <summary>Whether several sets were simulated, and all have the same runs.</summary>
    public bool NoSetDiffers { get; init; }

    /// <summary>Whether conditions or model variants were simulated, and none changed a run.</summary>
    public bool NoVariantDiffers { get; init; }

    /// <summary>The simulated variants, also combined ones, of which no part changed a run.</summary>
    public IReadOnlyList<string> IdleVariants { get; init; } = [];

    /// <summary>Whether no seed can make any set differ.</summary>
    public bool NoSetCanDiffer => NoSetDiffers
        && Inputs.All(input => input.CanNeverDiffer || input.Kind is VariedKind.Variant or VariedKind.BuiltInVariant);

    /// <summary>The names of the conditions and model variants that changed no run.</summary>
    public IEnumerable<string> UnchangedVariants =>
        Inputs.Where(input => input.Kind is VariedKind.Variant or VariedKind.BuiltInVariant)
            .Select(input => input.Name);
}
