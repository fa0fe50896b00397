using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the CSV columns of a sweep's factors, with numbers in base units.</summary>
internal static class FactorColumns
{
    /// <summary>A column for each factor. If only some of its levels are numbers, a second column, ending in
    /// <c>-text</c>, has all levels as written.</summary>
    /// <param name="otherHeadings">The other headings. A factor that has the name of one gets the prefix
    /// <c>factor-</c>.
    /// </param>
    public static IEnumerable<Column<TRow>> List<TRow>(
        IEnumerable<TRow> rows, Func<TRow, IEnumerable<FactorLevel>> levelsOf, IEnumerable<string> otherHeadings)
    {
        HashSet<string> usedNames = new([.. otherHeadings, "file", "program"]);
        foreach (var factor in rows.SelectMany(levelsOf).GroupBy(level => level.Factor))
        {
            string name = factor.Key;
            while (!usedNames.Add(name)) name = $"factor-{name}";
            bool hasNumbers = factor.Any(level => level.Value is not null);
            if (hasNumbers) yield return new(name, "", row => LevelOf(row)?.Value);
            if (factor.Any(level => level.Value is null))
                yield return new(hasNumbers ? $"{name}-text" : name, "", row => LevelOf(row)?.Text);

            FactorLevel? LevelOf(TRow row) => levelsOf(row).FirstOrDefault(level => level.Factor == factor.Key);
        }
    }
}
