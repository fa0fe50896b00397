namespace FlowSim.Analysis.Text;

/// <summary>The table of the values in which sets differ, in a plan and in a report.</summary>
internal static class SetDifferenceTable
{
    /// <summary>More sets than this are the rows of a table.</summary>
    private const int MaxColumns = 4;

    /// <summary>Many sets become the rows, and a few the columns. There is no table without a value.</summary>
    /// <param name="valuesBySet">The values by set and key.</param>
    public static IEnumerable<SummaryTable> Of(
        IEnumerable<string> names, IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? valuesBySet)
    {
        const string Title = "Values in which the sets differ";
        if (valuesBySet is null) yield break;
        string[] sets = [.. names.Where(valuesBySet.ContainsKey)], keys = [.. valuesBySet.Values.First().Keys];
        if (sets.Length == 0) yield break;
        yield return sets.Length > MaxColumns && sets.Length > keys.Length
            ? Table(sets, keys, (set, key) => valuesBySet[set][key])
            : Table(keys, sets, (key, set) => valuesBySet[set][key]);

        static SummaryTable Table(string[] rows, string[] columns, Func<string, string, string> cell) => new(Title,
            ["", .. columns], [.. rows.Select(row => (string[])[row, .. columns.Select(column => cell(row, column))])],
            []);
    }
}
