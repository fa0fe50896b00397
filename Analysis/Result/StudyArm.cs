namespace FlowSim.Analysis.Result;

/// <summary>An arm of an upgrade study: one strategy, under one set, at one point of a sweep.</summary>
/// <param name="Set">The arm's parameter set in commands and CSV files.</param>
/// <param name="Label">The arm's name in reports; <c>--set</c> accepts it too.</param>
public sealed record StudyArm(string Set, string Label, string Strategy)
{
    /// <summary>The label without the sweep factors; it names the arm's line in a sweep plot.</summary>
    public string Series { get; init; } = Label;

    /// <summary>The arm's level of each sweep factor, in file order; empty without a sweep.</summary>
    public IReadOnlyList<FactorLevel> Factors { get; init; } = [];

    /// <summary>Whether flow-go has the arm's strategy and safeguards.</summary>
    public bool IsInFlowGo { get; init; } = true;

    /// <summary>The parts of its name, each level with its factor; empty if the name was shortened.</summary>
    internal IReadOnlyList<string> NameParts { get; init; } = [];

    /// <summary>
    /// Groups arms that differ only in the first sweep factor, keeping their order; empty without a sweep.
    /// </summary>
    internal static IEnumerable<StudyArm[]> GroupIntoSweepLines(IEnumerable<StudyArm> arms) => arms
        .Where(arm => arm.Factors.Count > 0).GroupBy(arm => (arm.Series, arm.Panel)).Select(line => line.ToArray());

    /// <summary>The levels of all factors but the first, as in <c>chunks-affected 1%</c>; empty for none.</summary>
    internal string Panel => string.Join(", ", Factors.Skip(1).Select(level => $"{level.Factor} {level.Text}"));
}

/// <summary>One value of a factor of a sweep.</summary>
/// <param name="Factor">The key under <c>sweep</c>.</param>
/// <param name="Text">The value as written, for instance <c>30s</c>.</param>
/// <param name="Value">The numeric value: real seconds for a duration, 0 to 1 for a share; null if not numeric.</param>
public sealed record FactorLevel(string Factor, string Text, double? Value)
{
    internal const string OfflineShareLabel = "Offline share";

    /// <summary>The factor's name on axes and sliders.</summary>
    internal string Label { get; init; } = Factor;

    internal FactorKind Kind { get; init; }

    /// <summary>Whether it is a share that was given in percent.</summary>
    internal bool IsPercent { get; init; }

    internal bool IsDuration { get; init; }

    /// <summary>Like <see cref="Value"/>, but also set for the inputs whose levels data files give only as
    /// text.</summary>
    internal double? Number { get; init; }

    /// <summary>The level's position on a numeric axis; null if it is a word.</summary>
    internal double? Position => ForDisplay.Value ?? Number;

    internal bool IsNumber => Position is not null;

    /// <summary>Whether the factor is a key of the network, the faults, the Byzantine nodes or the outages.</summary>
    internal bool IsExternal { get; init; }

    /// <summary>Whether a higher value is easier on the network.</summary>
    internal bool IsHigherMilder { get; init; }

    /// <summary>A sort key that grows as a level gets harder on the network. Null for a word such as <c>none</c> or
    /// <c>unlimited</c>, which so comes first.</summary>
    internal double? Harshness => ForDisplay.Value is { } value ? Math.Abs(value) * (IsHigherMilder ? -1 : 1) : null;

    /// <summary>The only conditions whose runs the factor changes; null if it changes the base case too.</summary>
    internal IReadOnlyList<string>? OnlyIn { get; init; }

    /// <summary>The level as it was simulated, if that says more than the written value: a share rounded to whole
    /// nodes, or a period as its length. Otherwise null.</summary>
    internal FactorLevel? Simulated { get; init; }

    /// <summary>The level as answers and axes give it. Set names and data files keep the written one.</summary>
    internal FactorLevel ForDisplay => Simulated ?? this;

    /// <summary>The nodes behind a <see cref="Simulated"/> share; otherwise null.</summary>
    internal NodeShare? Nodes { get; init; }

    /// <summary>A listed set as a level of a factor of its own.</summary>
    internal static FactorLevel OfSeries(string set) =>
        new("series", set, Value: null) { Label = "Set", Kind = FactorKind.Series };
}

/// <summary>What a factor's levels are to each other.</summary>
internal enum FactorKind : byte
{
    /// <summary>Values among which the user chooses.</summary>
    Choice,

    /// <summary>The listed sets, each of which runs at every level of the other factors.</summary>
    Series,

    /// <summary>Circumstances that nobody chooses: links, faults, load and processing times.</summary>
    Environment,

    /// <summary>Node counts, whose runs are not paired.</summary>
    Size,
}
