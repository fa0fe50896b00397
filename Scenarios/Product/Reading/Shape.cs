using System.Text.Json.Nodes;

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

    /// <summary>The error for a node of another kind, with what to write if that can be told.</summary>
    protected ScenarioException Unexpected(YamlNode node)
    {
        string[] meant = [.. Guesses(node).Where(Takes).Select(guess => guess.InOneLine).OfType<string>()];
        return node.At.Error($"{node.Found} stands where {Expected} is expected"
            + (meant.Length == 0 ? "" : $"; write {string.Join(" or ", meant)}"));
    }

    /// <summary>What may be meant by a node of another kind; what this shape does not take is left out.</summary>
    protected virtual IEnumerable<YamlNode> Guesses(YamlNode node) => node switch
    {
        YamlList list => list.Items.Take(2),
        YamlMapping { Entries: [{ Value: YamlScalar value } only] } =>
            [only.Key with { Text = $"{only.Key.Text}={value.Text}" }],
        _ => [],
    };

    /// <summary>Whether a node has this shape.</summary>
    public bool Takes(YamlNode node)
    {
        try
        {
            Check(node);
            return true;
        }
        catch (ScenarioException)
        {
            return false;
        }
    }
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
                ? "; if a comment begins at the #, write a space before it"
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

    public override YamlNode Merge(YamlNode lower, YamlNode upper) =>
        mergesKeys && lower is YamlMapping below && upper is YamlMapping above
            ? above with
            {
                Entries = [.. below.Entries.Where(entry => above.Find(entry.Key.Text) is null), .. above.Entries],
            }
            : upper;
}

/// <summary>A shape whose value is turned into another type, or refused with a message.</summary>
/// <param name="of">The shape.</param>
/// <param name="map">Turns a value.</param>
/// <param name="back">Turns it back, to write it; null if nobody does.</param>
public sealed class MappedShape<TFrom, T>(Shape<TFrom> of, Func<TFrom, YamlNode, T> map, Func<T, TFrom>? back = null)
    : Shape<T>
{
    public override string Expected => of.Expected;

    public override string Allowed => of.Allowed;

    public override IReadOnlyList<Shape> Inner => [of];

    public override bool TakesNothing => of.TakesNothing;

    public override JsonObject Schema(bool isPartial) => of.Schema(isPartial);

    public override T Read(YamlNode node) => map(of.Read(node), node);

    public override string TextOf(T value) => back is null ? base.TextOf(value) : of.TextOf(back(value));

    public override void Check(YamlNode node)
    {
        of.Check(node);
    }

    public override YamlNode Merge(YamlNode lower, YamlNode upper) => of.Merge(lower, upper);
}

/// <summary>A choice told apart by the kind of node: a single value, a list or a mapping.</summary>
public sealed class EitherShape<T>(
    string expected, Shape<T>? scalar, Shape<T>? list, Shape<T>? mapping) : Shape<T>
{
    public override string Expected => expected;

    public override IReadOnlyList<Shape> Inner
    {
        get
        {
            List<Shape> shapes = [];
            if (scalar is not null) shapes.Add(scalar);
            if (list is not null) shapes.Add(list);
            if (mapping is not null) shapes.Add(mapping);
            return shapes;
        }
    }

    public override JsonObject Schema(bool isPartial)
    {
        JsonArray choices = [];
        foreach (Shape shape in Inner) choices.Add((JsonNode)shape.Schema(isPartial));
        return new JsonObject { ["anyOf"] = choices };
    }

    public override T Read(YamlNode node) => Of(node).Read(node);

    public override string TextOf(T value) => scalar?.TextOf(value) ?? base.TextOf(value);

    public override void Check(YamlNode node) => Of(node).Check(node);

    public override YamlNode Merge(YamlNode lower, YamlNode upper) =>
        lower is YamlMapping && upper is YamlMapping && mapping is not null
            ? mapping.Merge(lower, upper)
            : upper;

    private Shape<T> Of(YamlNode node) => node switch
    {
        YamlScalar { Text.Length: > 0 } => scalar,
        YamlList => list,
        YamlMapping => mapping,
        _ => null,
    } ?? throw Unexpected(node);
}

/// <summary>Another shape, checked but not yet read, because layers above it may still override
/// parts.</summary>
public sealed class UnreadShape(Shape of) : Shape<YamlNode>
{
    public override string Expected => of.Expected;

    public override string Allowed => of.Allowed;

    public override IReadOnlyList<Shape> Inner => [of];

    public override bool TakesNothing => true;

    public override JsonObject Schema(bool isPartial) => of.Schema(isPartial: true);

    public override YamlNode Read(YamlNode node)
    {
        of.Check(node);
        return node;
    }

    public override YamlNode Merge(YamlNode lower, YamlNode upper) => of.Merge(lower, upper);
}
