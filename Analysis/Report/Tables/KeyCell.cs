namespace FlowSim.Analysis.Report;

/// <summary>An estimate in each form that the table, the details and the Answer give it.</summary>
internal sealed record KeyCell(RichText Content, Tone Tone = Tone.Plain)
{
    /// <summary>A narrow cell with a figure and its interval.</summary>
    public KeyCell(FormattedValue value)
        : this(value.Compact) => Value = value;

    /// <summary>The estimate that the text gives; null for a label or a count.</summary>
    public FormattedValue? Value { get; init; }

    /// <summary>The value as a sentence gives it, without its interval.</summary>
    public RichText Words { get => field ?? Value?.Words ?? Content; init; }

    /// <summary>The value as the table gives it: with the mark of a bound, but without its interval.</summary>
    public RichText Amount { get => field ?? Value?.Narrow ?? Content; init; }

    public string Text => Content.Text;

    /// <summary>Whether the value is 0 because the scenario's schedule allows nothing else.</summary>
    public bool IsZeroByConstruction { get; init; }

    public KeyCell FollowedBy(string words) => this with { Content = Content + words, Amount = Amount + words };
}
