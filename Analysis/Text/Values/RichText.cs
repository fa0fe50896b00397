using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace FlowSim.Analysis.Text;

/// <summary>Text that keeps the measured values in it as <see cref="FormattedValue"/>s until <see cref="Text"/> prints
/// them. Two instances are equal if they print alike.</summary>
/// <remarks>An interpolated string that is assigned to it keeps its values. As an operand of <c>+</c>, <c>?:</c> or
/// <c>switch</c>, or as the result of a lambda, C# would make it a string first: wrap it in <see cref="Say"/> there. A
/// mark is a shared instance that serves as a separator. It is found by identity, so equal words in users' text are no
/// mark.</remarks>
[InterpolatedStringHandler]
internal sealed class RichText : IEquatable<RichText>
{
    private readonly List<Piece> pieces;

    /// <summary>The compiler calls this and the <c>Append</c> methods for an interpolated string.</summary>
    public RichText(int literalLength, int formattedCount) =>
        pieces = new(Math.Sign(literalLength) + 2 * formattedCount);

    /// <summary>Text that consists of one number: a value, or an end of its interval.</summary>
    public RichText(FormattedValue value, ValuePart part) => pieces = [new("", value, part)];

    private RichText(IEnumerable<Piece> pieces) => this.pieces = [.. pieces];

    public string Text =>
        field ??= string.Concat(pieces.Select(piece => piece.Value?.Print(piece.Part) ?? piece.Words));

    /// <summary>The measured values in the text, in order.</summary>
    public IEnumerable<FormattedValue> Values =>
        pieces.Select(piece => piece.Value).OfType<FormattedValue>().Distinct();

    [return: NotNullIfNotNull(nameof(words))]
    public static implicit operator RichText?(string? words) => words is null ? null : new([new Piece(words)]);

    public static RichText operator +(RichText? first, RichText? second) => Concat([first, second]);

    /// <summary>Makes the compiler build an interpolated string as a <see cref="RichText"/>.</summary>
    public static RichText Say(RichText interpolated) => interpolated;

    public static RichText Concat(IEnumerable<RichText?> parts) => new(parts.SelectMany(part => part?.pieces ?? []));

    public static RichText Join(string separator, IEnumerable<RichText?> parts) =>
        Concat(parts.Select((part, i) => i == 0 ? part : separator + part));

    /// <summary>A copy in which the words before the first number are changed.</summary>
    public RichText WithOpening(Func<string, string> change)
    {
        Piece[] opening = [.. pieces.TakeWhile(piece => piece.Value is null)];
        return change(new RichText(opening).Text) + new RichText(pieces.Skip(opening.Length));
    }

    /// <summary>Splits the text at each occurrence of a mark.</summary>
    public string[] SplitAt(RichText mark)
    {
        int markIndex = pieces.FindIndex(piece => ReferenceEquals(piece, mark.pieces[0]));
        return markIndex < 0 ? [Text]
            : [new RichText(pieces[..markIndex]).Text, .. new RichText(pieces[(markIndex + 1)..]).SplitAt(mark)];
    }

    /// <summary>The part of the text between two positions, neither of which is inside a number.</summary>
    public RichText Slice(int start, int end)
    {
        List<Piece> slice = [];
        int position = 0;
        foreach (Piece piece in pieces)
        {
            int length = (piece.Value?.Print(piece.Part) ?? piece.Words).Length;
            (int from, int to) = (Math.Max(start - position, 0), Math.Min(end - position, length));
            if (from < to) slice.Add(piece.Value is null ? new Piece(piece.Words[from..to]) : piece);
            position += length;
        }

        return new RichText(slice);
    }

    public bool ContainsMark(RichText mark) => SplitAt(mark) is not [_];

    public void AppendLiteral(string words) => pieces.Add(new Piece(words));

    public void AppendFormatted(object? value, string? format = null) => pieces.AddRange(value switch
    {
        RichText text => text.pieces,
        FormattedValue formatted => formatted.Words.pieces,
        IFormattable count => [new Piece(count.ToString(format, CultureInfo.InvariantCulture))],
        _ => [new Piece(value?.ToString() ?? "")],
    });

    public bool Equals(RichText? other) => Text == other?.Text;

    public override bool Equals(object? obj) => Equals(obj as RichText);

    public override int GetHashCode() => Text.GetHashCode();

    public override string ToString() => Text;

    private sealed record Piece(string Words, FormattedValue? Value = null, ValuePart Part = ValuePart.Value);
}
