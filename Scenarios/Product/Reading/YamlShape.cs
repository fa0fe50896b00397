using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>The schema of a YAML node: one declaration for both the parser and the JSON Schema.</summary>
/// <remarks>A shape is a scalar, a list, a section (a mapping with fixed keys), a table (a mapping with the user's
/// keys), or a wrapper or union of other shapes. The first members describe it for documentation and tools, and the
/// rest validate nodes. A node may be only one of several configuration layers, such as a profile and a scenario, which
/// are merged before reading; it is complete if no other layer adds to it.</remarks>
internal abstract class YamlShape
{
    /// <summary>The expected value as messages name it, with an article.</summary>
    public abstract string Expected { get; }

    /// <summary>The expected value with its limits.</summary>
    public virtual string Allowed => Expected;

    /// <summary>What the key reference's tables print for <see cref="Allowed"/>; null for the same.</summary>
    public virtual string? InReference { get; init; }

    /// <summary>The allowed keys; empty unless this shape is a section.</summary>
    public virtual IReadOnlyList<Field> Fields => [];

    /// <summary>The nested shapes, for traversing the whole format.</summary>
    public virtual IReadOnlyList<YamlShape> Inner => [];

    /// <summary>The scalar and section shapes that a node may have, looking through wrappers and unions. Lists and
    /// tables are left out.</summary>
    internal virtual IEnumerable<YamlShape> Forms =>
        Fields.Count > 0 || Inner.Count == 0 ? [this] : Inner.SelectMany(shape => shape.Forms);

    /// <summary>The list shape that a node may have, looking through wrappers and unions; null for none.</summary>
    internal virtual YamlShape? ListForm =>
        Fields.Count > 0 ? null : Inner.Select(shape => shape.ListForm).FirstOrDefault(list => list is not null);

    /// <summary>The section of that list's entries; null without a list, or if it has plain values.</summary>
    internal YamlShape? EntryForm => ListForm?.Inner[0].Forms.FirstOrDefault(itemForm => itemForm.Fields.Count > 0);

    /// <summary>A section's mutually exclusive keys, each with the other keys that may accompany it.</summary>
    internal virtual IEnumerable<(Field Kind, IEnumerable<Field> Beside)> Kinds => [];

    /// <summary>A list's items, however it is written; empty if the node is no such list.</summary>
    internal virtual IReadOnlyList<YamlNode> ItemsOf(YamlNode node) => [];

    /// <summary>Whether an empty value or list reads as an omitted key.</summary>
    public virtual bool TakesNothing => false;

    /// <summary>The equivalent JSON Schema (draft 2020-12).</summary>
    /// <param name="isPartial">Whether sections may leave out what a lower layer gives.</param>
    public abstract JsonObject Schema(bool isPartial);

    /// <summary>Throws if the node does not have this shape.</summary>
    public abstract void Check(YamlNode node);

    /// <summary>Merges two configuration layers: the upper one wins, unless the shape merges key by key.</summary>
    public virtual YamlNode Merge(YamlNode lower, YamlNode upper) => upper;

    /// <summary>
    /// Whether a value may refer to other values in the file. If so, <c>Mistakes</c> checks its shape but does not read
    /// it.
    /// </summary>
    internal virtual bool IsReadLater => false;

    /// <summary>Advice for a node of the wrong kind; null to guess from the node.</summary>
    internal Func<YamlNode, string?>? Advice { get; init; }

    /// <summary>All errors of a node's children or, if the children are valid, the node's own first error.</summary>
    /// <param name="isComplete">Whether no other configuration layer adds to the node.</param>
    internal IEnumerable<ScenarioException> Mistakes(YamlNode node, bool isComplete)
    {
        bool areChildrenValid = true;
        foreach (ScenarioException mistake in MistakesInside(node, isComplete))
        {
            areChildrenValid = false;
            yield return mistake;
        }

        if (areChildrenValid && ErrorOf(() => Examine(node, isComplete && !IsReadLater)) is { } exception)
            yield return exception;
    }

    /// <summary>The errors of a node's children, each checked separately.</summary>
    internal virtual IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) => [];

    /// <summary>Validates a node: by reading it if it is complete, otherwise by checking its shape.</summary>
    internal virtual void Examine(YamlNode node, bool isComplete) => Check(node);

    /// <summary>The error that a check throws; null if it passes.</summary>
    private protected static ScenarioException? ErrorOf(Action check)
    {
        try
        {
            check();
            return null;
        }
        catch (ScenarioException mistake)
        {
            return mistake;
        }
    }

    /// <summary>The error for a node of the wrong kind, with a suggested fix if possible.</summary>
    protected ScenarioException UnexpectedNodeError(YamlNode node)
    {
        string message = $"expected {Expected}, found {node.Found}";
        if (Advice?.Invoke(node) is { } advice) return node.At.Error($"{message}; {advice}");
        // If only some items are valid, suggesting one would mislead: the user may mean a word that covers them all.
        if (node is YamlList { Items: { Count: >= 2 } items } && items.Any(Accepts) && !items.All(Accepts))
            return node.At.Error($"{message}; allowed: {Allowed}");
        string[] corrections =
        [
            .. Guesses(node).Where(Accepts).Select(guess => WithDecimalPoint(guess).InOneLine).OfType<string>()
                .Distinct(),
        ];
        return node.At.Error(message + (corrections.Length == 0 ? "" : $"; write {string.Join(" or ", corrections)}"));
    }

    /// <summary>Replaces decimal commas with points in a suggested correction, as commas separate list items.</summary>
    private YamlNode WithDecimalPoint(YamlNode guess)
    {
        if (guess is not YamlList { Items: [YamlScalar only] } list) return guess;
        string text = Regex.Replace(only.Text, "(?<=[0-9]),(?=[0-9])", ".");
        YamlList corrected = list with { Items = [only with { Text = text }] };
        return Accepts(corrected) ? corrected : guess;
    }

    /// <summary>Possible corrections of a node of the wrong kind; the caller drops invalid ones. By default: a list's
    /// first items, or <c>a=b</c> for <c>{ a: b }</c>.</summary>
    protected virtual IEnumerable<YamlNode> Guesses(YamlNode node) => node switch
    {
        YamlList list => list.Items.Take(2),
        YamlMapping { Entries: [{ Value: YamlScalar value } only] } =>
            [only.Key with { Text = $"{only.Key.Text}={value.Text}" }],
        _ => [],
    };

    /// <summary>Whether a node has this shape.</summary>
    public bool Accepts(YamlNode node) => ErrorOf(() => Check(node)) is null;
}

/// <summary>A shape that reads into a typed value.</summary>
internal abstract class YamlShape<T> : YamlShape
{
    /// <summary>The value of a node.</summary>
    /// <exception cref="ScenarioException">The node has another shape.</exception>
    public abstract T Read(YamlNode node);

    /// <summary>A value as a user writes it.</summary>
    /// <exception cref="NotSupportedException">The shape has no writer, as no setting uses it yet.</exception>
    public virtual string TextOf(T value) => throw new NotSupportedException($"nobody writes {Expected}");

    public override void Check(YamlNode node) => Read(node);

    internal override void Examine(YamlNode node, bool isComplete)
    {
        if (isComplete) Read(node);
        else Check(node);
    }
}

/// <summary>A scalar with a parsing function.</summary>
/// <param name="expected">Its name in messages, with an article.</param>
/// <param name="parse">Throws <see cref="FormatException"/> with a message for the user.</param>
/// <param name="schema">The JSON Schema.</param>
/// <param name="allowed">The expected value with its limits, if it has any.</param>
/// <param name="write">Formats a value; null if unsupported.</param>
internal sealed class ScalarShape<T>(string expected, Func<string, T> parse,
    Func<JsonObject> schema, string? allowed = null, Func<T, string>? write = null)
    : YamlShape<T>
{
    public override string Expected => expected;

    public override string Allowed => allowed ?? expected;

    public override JsonObject Schema(bool isPartial) => schema();

    /// <summary>Parses a text, for a shape that extends this one.</summary>
    /// <exception cref="FormatException">The text is invalid.</exception>
    internal T Parse(string text) => parse(text);

    public override string TextOf(T value) => write?.Invoke(value) ?? base.TextOf(value);

    public override T Read(YamlNode node)
    {
        if (node is not YamlScalar scalar || (scalar.Text.Length == 0 && !scalar.IsQuoted))
            throw UnexpectedNodeError(node);
        try
        {
            return parse(scalar.Text);
        }
        catch (FormatException e)
        {
            bool mayHaveComment = !scalar.IsQuoted && scalar.Text.IndexOf('#') > 0;
            throw node.At.Error(e.Message + (mayHaveComment ? "; if # starts a comment, put a space before it" : ""));
        }
    }
}

/// <summary>A mapping whose keys are the user's own names.</summary>
/// <param name="expected">Its name in messages.</param>
/// <param name="valueShape">The shape of the values.</param>
/// <param name="keyShape">The shape of the keys; null allows any.</param>
/// <param name="mergesKeys">Whether another file adds to the table; otherwise it replaces it.</param>
internal sealed class TableShape<T>(string expected, YamlShape<T> valueShape, ScalarShape<string>? keyShape = null,
    bool mergesKeys = false)
    : YamlShape<IReadOnlyList<(YamlScalar Key, T Value)>>
{
    public override string Expected => expected;

    public override IReadOnlyList<YamlShape> Inner => [valueShape];

    internal override IEnumerable<YamlShape> Forms => [];

    internal override YamlShape? ListForm => null;

    public override JsonObject Schema(bool isPartial)
    {
        JsonObject schema = new()
        {
            ["type"] = "object",
            ["minProperties"] = 1,
            ["additionalProperties"] = valueShape.Schema(isPartial: false),
        };
        if (keyShape is not null) schema["propertyNames"] = keyShape.Schema(isPartial: false);
        return schema;
    }

    public override IReadOnlyList<(YamlScalar Key, T Value)> Read(YamlNode node)
    {
        if (node is not YamlMapping mapping || mapping.Entries.Count == 0) throw UnexpectedNodeError(node);
        mapping.RejectDuplicates();
        List<(YamlScalar, T)> rows = [];
        foreach (YamlEntry entry in mapping.Entries)
        {
            keyShape?.Read(entry.Key);
            rows.Add((entry.Key, valueShape.Read(entry.Value)));
        }

        return rows;
    }

    internal override IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) =>
        ((node as YamlMapping)?.Entries ?? []).SelectMany(entry =>
            (keyShape?.Mistakes(entry.Key, isComplete: true) ?? [])
                .Concat(valueShape.Mistakes(entry.Value, isComplete: true)));

    public override YamlNode Merge(YamlNode lower, YamlNode upper) =>
        mergesKeys && lower is YamlMapping below && upper is YamlMapping above
            ? above with
            {
                Entries = [.. below.Entries.Where(entry => above.Find(entry.Key.Text) is null), .. above.Entries],
            }
            : upper;
}
