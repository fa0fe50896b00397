using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Words a value that may differ between sets, and names the sets if that is short.</summary>
/// <param name="items">The sets, or a study's variants of them. A swept set has one item per level.</param>
/// <param name="setOf">The name of an item's set, without the levels of a sweep.</param>
internal sealed class PerSet<T>(IReadOnlyList<T> items, Func<T, string> setOf)
{
    private const int MaxValues = 3, MaxNamedSets = 2;

    public PerSet<T> Where(Func<T, bool> applies) => new([.. items.Where(applies)], setOf);

    /// <summary>Words a text value, as in <c>5 min (in guide) or 10 s (in the other sets)</c>; null if no item has
    /// one.</summary>
    public string? Text(Func<T, string?> valueOf)
    {
        string?[] values = [.. items.Select(valueOf)];
        return Phrase(values, Alternatives.Format(values.OfType<string>()));
    }

    /// <summary>Words a number like <see cref="Text"/>. Many different numbers give a range.</summary>
    public string? Number(Func<T, long?> valueOf, Func<long, string> format)
    {
        long?[] values = [.. items.Select(valueOf)];
        return Phrase([.. values.Select(candidate => candidate is { } number ? format(number) : null)],
            Alternatives.Format(values.OfType<long>().Order(), format));
    }

    public string? Number(Func<T, long?> valueOf) =>
        Number(valueOf, number => number.ToString(CultureInfo.InvariantCulture));

    /// <summary>The words, with their sets unless they hold in all; null if they hold in none.</summary>
    public string? Clause(Func<T, bool> holds, string words) => Text(item => holds(item) ? words : null);

    public string? Time(Func<T, SimDuration?> valueOf) =>
        Number(item => valueOf(item)?.Nanoseconds, time => StudyText.Interval(new SimDuration(time)));

    /// <summary>Words the values with their sets, or as <paramref name="withoutSetNames"/> if naming the sets would be
    /// too long.</summary>
    private string? Phrase(string?[] values, string withoutSetNames)
    {
        if (values.All(value => value is null)) return null;
        // Each value with its sets. Values with too many sets to name come last.
        (string? Value, string[] Sets)[] groups = [.. items.Zip(values, (item, value) => (Set: setOf(item), value))
            .Distinct().GroupBy(entry => entry.value, entry => entry.Set)
            .Select(sameValue => (sameValue.Key, Sets: sameValue.ToArray()))
            .OrderBy(sameValue => sameValue.Sets.Length > MaxNamedSets)];
        if (groups.Length == 1) return withoutSetNames;

        var withValue = Array.FindAll(groups, group => group.Value is not null);
        bool isInAll = withValue.Length == groups.Length;
        bool variesWithinSet = groups.Sum(group => group.Sets.Length) > items.DistinctBy(setOf).Count();
        // If every set has a value, the last value's sets can be called "the other sets".
        bool isShort = withValue.Length <= MaxValues
            && withValue.SkipLast(isInAll ? 1 : 0).All(entry => entry.Sets.Length <= MaxNamedSets);
        if (!variesWithinSet && !isShort
            && groups is [{ Value: null, Sets: { Length: <= MaxNamedSets } setsWithoutValue }, _])
            return $"{withoutSetNames} (not in {Words.List(setsWithoutValue)})";
        if (variesWithinSet || !isShort) return isInAll ? withoutSetNames : $"{withoutSetNames} (in some sets)";
        return Strings.Joined(withValue.Select(entry =>
            $"{entry.Value} (in {(entry.Sets.Length > MaxNamedSets ? "the other sets" : Words.List(entry.Sets))})"),
            "or");
    }
}
