namespace FlowSim.Analysis.Measures;

/// <summary>The name of a scenario, optionally with a variant that adds conditions or changes assumptions, as in
/// <c>halt@tenth-away,jitter=triple</c>.</summary>
internal sealed record ScenarioName
{
    private const char Separator = '@';

    public ScenarioName(string inFile, string? variant)
    {
        (NameInFile, Variant, Parts) = (inFile, variant, VariantPart.Decode(variant));
        Text = variant is null ? inFile : inFile + Separator + variant;
    }

    public string NameInFile { get; }

    /// <summary>For instance <c>tenth-away,jitter=triple</c>; null for the scenario as written.</summary>
    public string? Variant { get; }

    public IReadOnlyList<VariantPart> Parts { get; }

    /// <summary>The name in commands and stored files.</summary>
    public string Text { get; }

    public IEnumerable<string> Conditions => Parts.Where(part => part.IsCondition).Select(part => part.Text);

    /// <summary>The changed assumptions and inputs, such as <c>jitter=triple</c>.</summary>
    public IEnumerable<string> Alternatives => Parts.Where(part => !part.IsCondition).Select(part => part.Text);

    /// <summary>Reads a name from a command or a stored file.</summary>
    public static ScenarioName Decode(string text) =>
        text.Split(Separator, 2) is [var inFile, var variant] ? new(inFile, variant) : new(text, null);

    public bool Equals(ScenarioName? other) => Text == other?.Text;

    public override int GetHashCode() => Text.GetHashCode();

    public override string ToString() => Text;
}

/// <summary>One part of a variant: a condition such as <c>tenth-away</c>, or another value of an assumption or input,
/// such as <c>jitter=triple</c>.</summary>
/// <param name="Value">Null for a condition.</param>
internal sealed record VariantPart(string Name, string? Value)
{
    public bool IsCondition => Value is null;

    public string Text => IsCondition ? Name : $"{Name}={Value}";

    /// <summary>Reads a variant as users write it; null has no parts.</summary>
    public static VariantPart[] Decode(string? variant) =>
        variant is null ? [] : [.. variant.Split(',').Select(DecodePart)];

    private static VariantPart DecodePart(string text) =>
        text.Split('=', 2) is [var name, var value] ? new(name, value) : new(text, null);
}
