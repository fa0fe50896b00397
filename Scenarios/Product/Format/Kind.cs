using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A kind of entry in a list: <c>crash</c> in <c>faults</c>, <c>late-leader</c> in <c>liars</c>.</summary>
/// <param name="Field">The key that says so, with what stands under it and what it means.</param>
/// <param name="Make">Reads an entry of this kind.</param>
/// <param name="Own">The keys that mean something to it.</param>
public sealed record Kind<T>(Field Field, Func<Values, T> Make, params IReadOnlyList<Field> Own)
{
    /// <summary>One of its own keys that must stand, and what that key says; null if all may be left out.</summary>
    public (Field Field, string Says)? Needs { get; init; }

    /// <summary>An entry of one of several kinds.</summary>
    /// <param name="expected">How a message names it, with its article.</param>
    /// <param name="kinds">The kinds.</param>
    /// <param name="common">The keys that mean something to all of them.</param>
    public static Section<T> SectionOf(
        string expected, IReadOnlyList<Kind<T>> kinds, params IReadOnlyList<Field> common)
    {
        Field[] keys = [.. kinds.Select(kind => kind.Field)];
        Field[] own = [.. kinds.SelectMany(kind => kind.Own).Distinct()];
        return new Section<T>(expected, [.. keys, .. common, .. own], at =>
        {
            Kind<T> kind = kinds.Single(kind => at.Has(kind.Field));
            foreach (Field field in own.Except(kind.Own))
            {
                if (at.Has(field))
                    throw at.Error($"'{field.Key}' does not apply to '{kind.Field.Key}'; remove it", field);
            }

            return kind.Needs is not { } needs || at.Has(needs.Field)
                ? kind.Make(at)
                : throw at.Error(
                    $"'{kind.Field.Key}' lacks the key '{needs.Field.Key}', which selects {needs.Says}", kind.Field);
        }, keys);
    }
}

/// <summary>Words of the format that stand for values.</summary>
public static class Choices
{
    /// <summary>One word out of several.</summary>
    /// <param name="what">What it is a choice of, as "a role".</param>
    /// <param name="named">The words and their values.</param>
    /// <param name="former">Words that files of an older format have.</param>
    public static MappedShape<string, T> Of<T>(
        string what, IReadOnlyList<(string Name, T Value)> named, IReadOnlyList<string>? former = null)
    {
        List<string> names = [];
        foreach ((string name, _) in named) names.Add(name);
        return new MappedShape<string, T>(Scalars.OneOf(what, names, former), (text, _) => ValueOf(named, text),
            value => named.First(word => EqualityComparer<T>.Default.Equals(word.Value, value)).Name);
    }

    private static T ValueOf<T>(IReadOnlyList<(string Name, T Value)> named, string text)
    {
        foreach ((string name, T value) in named)
        {
            if (string.Equals(name, text, StringComparison.Ordinal)) return value;
        }

        throw new ArgumentOutOfRangeException(nameof(text));
    }
}
