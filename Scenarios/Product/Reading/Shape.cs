using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>What a piece of a file may look like: one declaration for the reader and for the JSON
/// Schema.</summary>
public abstract class Shape
{
    /// <summary>How a message names what is expected, with its article.</summary>
    public abstract string Expected { get; }

    /// <summary>The same with its limits, for the reference.</summary>
    public virtual string Allowed => Expected;

    /// <summary>The keys that may stand here; none unless it is a section.</summary>
    public virtual IReadOnlyList<Field> Fields => [];

    /// <summary>The shapes inside this one, for walks over the whole format.</summary>
    public virtual IReadOnlyList<Shape> Inner => [];

    /// <summary>Whether a key with nothing under it, or an empty list, is as good as no key.</summary>
    public virtual bool TakesNothing => false;

    /// <summary>JSON Schema (draft 2020-12) of the same set of texts.</summary>
    /// <param name="isPartial">Whether sections may leave out what a lower layer gives.</param>
    public abstract JsonObject Schema(bool isPartial);

    /// <summary>Refuses what has not this shape.</summary>
    public abstract void Check(YamlNode node);

    /// <summary>What holds when one file overrides another: the upper one, unless a shape merges key by
    /// key.</summary>
    public virtual YamlNode Merge(YamlNode lower, YamlNode upper) => upper;

    /// <summary>Whether a value may refer to others, so that it can be checked where it stands but not read.</summary>
    internal virtual bool IsReadLater => false;

    /// <summary>What to write instead of a node of another kind; null to guess from the node.</summary>
    internal Func<YamlNode, string?>? Advice { get; init; }

    /// <summary>All errors of a node: those of its parts, or, if they have none, the first of the whole.</summary>
    /// <param name="node">What is written.</param>
    /// <param name="isComplete">Whether no other layer adds to it.</param>
    internal IEnumerable<ScenarioException> Mistakes(YamlNode node, bool isComplete)
    {
        bool arePartsRight = true;
        foreach (ScenarioException mistake in MistakesInside(node, isComplete))
        {
            arePartsRight = false;
            yield return mistake;
        }

        if (arePartsRight && MistakeOf(() => Examine(node, isComplete && !IsReadLater)) is { } own) yield return own;
    }

    /// <summary>The errors of a node's parts, each looked at alone.</summary>
    internal virtual IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) => [];

    /// <summary>Reads a complete node, and checks any other.</summary>
    internal virtual void Examine(YamlNode node, bool isComplete) => Check(node);

    /// <summary>What a check refuses; null if it passes.</summary>
    private protected static ScenarioException? MistakeOf(Action check)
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

    /// <summary>The error for a node of another kind, with what to write if that can be told.</summary>
    protected ScenarioException Unexpected(YamlNode node)
    {
        string said = $"expected {Expected}, found {node.Found}";
        if (Advice?.Invoke(node) is { } advice) return node.At.Error($"{said}; {advice}");
        string[] meant =
        [
            .. Guesses(node).Where(Takes).Select(guess => Pointed(guess).InOneLine).OfType<string>()
                .Distinct(StringComparer.Ordinal),
        ];
        return node.At.Error(said + (meant.Length == 0 ? "" : $"; write {string.Join(" or ", meant)}"));
    }

    /// <summary>A guess with decimal points, as a decimal comma would separate two values between brackets.</summary>
    private YamlNode Pointed(YamlNode guess) => guess is YamlList { Items: [YamlScalar only] } list
        && list with { Items = [only with { Text = Regex.Replace(only.Text, "(?<=[0-9]),(?=[0-9])", ".") }] }
            is var pointed && Takes(pointed) ? pointed : guess;

    /// <summary>What may be meant by a node of another kind; what this shape does not take is left out.</summary>
    protected virtual IEnumerable<YamlNode> Guesses(YamlNode node) => node switch
    {
        YamlList list => list.Items.Take(2),
        YamlMapping { Entries: [{ Value: YamlScalar value } only] } =>
            [only.Key with { Text = $"{only.Key.Text}={value.Text}" }],
        _ => [],
    };

    /// <summary>Whether a node has this shape.</summary>
    public bool Takes(YamlNode node) => MistakeOf(() => Check(node)) is null;
}

/// <summary>A shape whose texts mean values of a type.</summary>
public abstract class Shape<T> : Shape
{
    /// <summary>The value of a node.</summary>
    /// <exception cref="ScenarioException">The node has another shape.</exception>
    public abstract T Read(YamlNode node);

    /// <summary>A value as a user writes it.</summary>
    /// <exception cref="NotSupportedException">No setting has this shape so far.</exception>
    public virtual string TextOf(T value) => throw new NotSupportedException($"nobody writes {Expected}");

    public override void Check(YamlNode node) => Read(node);

    internal override void Examine(YamlNode node, bool isComplete)
    {
        if (isComplete) Read(node);
        else Check(node);
    }
}

/// <summary>A single value read by a function of its text.</summary>
/// <param name="expected">How a message names it, with an article.</param>
/// <param name="parse">Throws <see cref="FormatException"/> with a message for the user.</param>
/// <param name="schema">The JSON Schema.</param>
/// <param name="allowed">The same as <paramref name="expected"/> with its limits, if it has any.</param>
/// <param name="write">Writes a value; null if nobody does.</param>
public sealed class ScalarShape<T>(string expected, Func<string, T> parse,
    Func<JsonObject> schema, string? allowed = null, Func<T, string>? write = null)
    : Shape<T>
{
    public override string Expected => expected;

    public override string Allowed => allowed ?? expected;

    public override JsonObject Schema(bool isPartial) => schema();

    /// <summary>The value of a text, for a shape that extends this one.</summary>
    /// <exception cref="FormatException">It has none.</exception>
    internal T Parse(string text) => parse(text);

    public override string TextOf(T value) => write?.Invoke(value) ?? base.TextOf(value);

    public override T Read(YamlNode node)
    {
        if (node is not YamlScalar scalar || (scalar.Text.Length == 0 && !scalar.IsQuoted))
            throw Unexpected(node);
        try
        {
            return parse(scalar.Text);
        }
        catch (FormatException e)
        {
            throw node.At.Error(e.Message + (!scalar.IsQuoted && scalar.Text.IndexOf('#', StringComparison.Ordinal) > 0
                ? "; if # starts a comment, put a space before it"
                : ""));
        }
    }
}

/// <summary>A list of things of one shape.</summary>
public sealed class ListShape<T>(string expected, Shape<T> item, int least, int most = int.MaxValue)
    : Shape<IReadOnlyList<T>>
{
    public override string Expected => expected;

    public override IReadOnlyList<Shape> Inner => [item];

    public override bool TakesNothing => least == 0;

    public override JsonObject Schema(bool isPartial)
    {
        JsonObject schema = new()
        {
            ["type"] = "array",
            ["items"] = item.Schema(isPartial: false),
            ["minItems"] = least,
        };
        if (most != int.MaxValue) schema["maxItems"] = most;
        return schema;
    }

    public override IReadOnlyList<T> Read(YamlNode node)
    {
        List<T> values = [];
        foreach (YamlNode inner in Items(node)) values.Add(item.Read(inner));
        return values;
    }

    /// <remarks>A wrong entry is told before that there are too few.</remarks>
    public override void Check(YamlNode node)
    {
        if (node.Each.Count <= most && node is YamlList)
        {
            foreach (YamlNode inner in node.Each) item.Check(inner);
        }

        Items(node);
    }

    /// <remarks>Layers replace lists, so an entry is always complete.</remarks>
    internal override IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) =>
        node is YamlList list && list.Items.Count <= most
            ? list.Items.SelectMany(inner => item.Mistakes(inner, isComplete: true))
            : [];

    /// <summary>A value without its brackets, or several with commas between them.</summary>
    protected override IEnumerable<YamlNode> Guesses(YamlNode node) => node switch
    {
        YamlList or YamlScalar { SaysNothing: true } => [],
        YamlScalar { Text: var text } scalar when text.Contains(',', StringComparison.Ordinal) =>
        [
            new YamlList(node.At, [node]),
            new YamlList(node.At, [.. text.Split(',', StringSplitOptions.TrimEntries)
                .Select(part => scalar with { Text = part })]),
        ],
        YamlMapping { Entries: { Count: > 0 } entries }
            when entries.All(entry => entry.Value is YamlMapping or YamlScalar { SaysNothing: true }) =>
            [new YamlList(node.At, [.. entries.Select(Named)]), new YamlList(node.At, [node])],
        _ => [new YamlList(node.At, [node])],
    };

    /// <summary>What stands under a name, with the name as a key of its own.</summary>
    private static YamlMapping Named(YamlEntry entry) => new(entry.Key.At,
        [new YamlEntry(entry.Key with { Text = "name" }, entry.Key), .. (entry.Value as YamlMapping)?.Entries ?? []]);

    /// <remarks>One entry may stand without its brackets, and so may several words with commas between them.</remarks>
    private IReadOnlyList<YamlNode> Items(YamlNode node)
    {
        IReadOnlyList<YamlNode> items = node.Each;
        if (node is not YamlList)
        {
            YamlNode[] guesses = [.. Guesses(node)];
            YamlNode[] meant = [.. guesses.Where(guess => guess.Each.Count >= least && guess.Each.All(item.Takes))];
            // One entry with a mistake in it: that is what its author wants to know.
            if (meant.Length == 0 && node is YamlMapping && guesses.Length == 1) item.Check(node);
            items = meant is [var only] ? only.Each : throw Unexpected(node);
        }

        if (items.Count < least) throw Unexpected(node);
        return items.Count <= most
            ? items
            : throw node.At.Error(FormattableString.Invariant(
                $"this list has {items.Count} entries; at most {most} are allowed"));
    }
}

/// <summary>A mapping whose keys are the user's own names.</summary>
/// <param name="expected">How a message names it.</param>
/// <param name="value">What stands under a key.</param>
/// <param name="key">What a key may be; anything without it.</param>
/// <param name="mergesKeys">Whether another file adds to the table; otherwise it replaces it.</param>
public sealed class TableShape<T>(string expected, Shape<T> value, ScalarShape<string>? key = null,
    bool mergesKeys = false)
    : Shape<IReadOnlyList<(YamlScalar Key, T Value)>>
{
    public override string Expected => expected;

    public override IReadOnlyList<Shape> Inner => [value];

    public override JsonObject Schema(bool isPartial)
    {
        JsonObject schema = new()
        {
            ["type"] = "object",
            ["minProperties"] = 1,
            ["additionalProperties"] = value.Schema(isPartial: false),
        };
        if (key is not null) schema["propertyNames"] = key.Schema(isPartial: false);
        return schema;
    }

    public override IReadOnlyList<(YamlScalar Key, T Value)> Read(YamlNode node)
    {
        if (node is not YamlMapping mapping || mapping.Entries.Count == 0) throw Unexpected(node);
        mapping.RefuseDuplicates();
        List<(YamlScalar, T)> rows = [];
        foreach (YamlEntry entry in mapping.Entries)
        {
            key?.Read(entry.Key);
            rows.Add((entry.Key, value.Read(entry.Value)));
        }

        return rows;
    }

    internal override IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) =>
        ((node as YamlMapping)?.Entries ?? []).SelectMany(entry =>
            (key?.Mistakes(entry.Key, isComplete: true) ?? []).Concat(value.Mistakes(entry.Value, isComplete: true)));

    public override YamlNode Merge(YamlNode lower, YamlNode upper) =>
        mergesKeys && lower is YamlMapping below && upper is YamlMapping above
            ? above with
            {
                Entries = [.. below.Entries.Where(entry => above.Find(entry.Key.Text) is null), .. above.Entries],
            }
            : upper;
}
