namespace FlowSim.Analysis.Text;

/// <summary>How a <see cref="Sequel"/> is attached to its clause.</summary>
internal enum SequelKind : byte
{
    /// <summary>A parenthesis, such as the nodes concerned.</summary>
    Aside,

    /// <summary>Completes the verb, as in <c>started 3 s late</c>.</summary>
    Adverb,

    /// <summary>Follows a comma, as in <c>paused, as planned</c>.</summary>
    Remark,

    /// <summary>A second predicate, as in <c>stalled, and did not resume</c>.</summary>
    Ending,
}

/// <summary>What a fact adds to its clause: the nodes concerned, or how it ended.</summary>
internal sealed record Sequel(SequelKind Kind, string Words)
{
    /// <summary>Whether it comes before the places and the cause, rather than at the end.</summary>
    public bool IsInline => Kind is SequelKind.Aside or SequelKind.Adverb;

    public string Text => Kind switch
    {
        SequelKind.Aside => $" ({Words})",
        SequelKind.Adverb => $" {Words}",
        SequelKind.Remark => $", {Words}",
        _ => $", and {Words}",
    };

    public static Sequel Aside(string words) => new(SequelKind.Aside, words);

    public static Sequel Ending(string words) => new(SequelKind.Ending, words);
}
