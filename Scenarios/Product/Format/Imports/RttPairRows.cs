using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Format.RttTable;

namespace FlowSim.Scenarios.Format;

/// <summary>Recognizes a table of round-trip times with one pair of regions per row, such as
/// <c>frankfurt,tokyo,230</c>, by its rows alone, whatever its headings. <see cref="RttPairs.FindByHeadings"/> reads
/// those whose headings say "from" and "to".</summary>
/// <param name="rows">The rows of a whole file.</param>
/// <param name="firstColumn">The column of the first region's name.</param>
/// <param name="second">The column of the second region's name.</param>
internal sealed class RttPairRows(IReadOnlyList<IReadOnlyList<YamlScalar>> rows, int firstColumn, int second)
{
    /// <summary>The file's one table of pairs; null if it has a matrix, or headings that name both ends.</summary>
    public static RttPairs? Find(IReadOnlyList<IReadOnlyList<YamlScalar>> rows)
    {
        if (rows.Any(RttPairs.NamesBothEnds)) return null;
        (int, int)?[] layouts = [.. rows.Where(row => row.Any(IsNumber) && !IsNumbering(row)).Select(NameColumns)];
        if (layouts.Length == 0) return null;
        IGrouping<(int, int)?, (int, int)?> commonestLayout =
            layouts.GroupBy(layout => layout).MaxBy(alike => alike.Count())!;
        // Most rows must have their names in the same two columns. A matrix can have a few such rows too: a title, or a
        // row with a word on the diagonal.
        if (commonestLayout.Key is not var (firstColumn, second) || 2 * commonestLayout.Count() <= layouts.Length)
            return null;
        return new RttPairRows(rows, firstColumn, second).ReadLayout();
    }

    private RttPairs? ReadLayout()
    {
        if (HasMatrixHeader()) return null;
        int header = FindHeader();
        int[] numericColumns = NumericColumns(header);
        if (numericColumns.Length == 0 || rows.Skip(header + 1).Any(HasNumberForName)) return null;
        if (header < 0) return new(header, firstColumn, second, numericColumns is [var only] ? only
            : throw AmbiguousColumnError(row: 0));

        IReadOnlyList<YamlScalar> names = rows[header];
        // Data frames number their rows under an empty heading. A cell beyond the header is reported with its row.
        int[] candidates = [.. RttPairs.WithoutOtherQuantities(
            numericColumns.Where(column => column < names.Count && (column > 0 || names[0].Text.Length > 0)), names)];
        int timeColumn = candidates is [var sole] ? sole : RttPairs.FindTypicalRtt(candidates, names)
            ?? throw AmbiguousColumnError(header);
        return RttPairs.AreReversed(names[firstColumn], names[second])
            ? new(header, second, firstColumn, timeColumn)
            : new(header, firstColumn, second, timeColumn);
    }

    private ScenarioException AmbiguousColumnError(int row) => rows[row][0].At.Error(
        "cannot tell which column has the round-trip times; give it the heading 'ms', as in 'from,to,ms'");

    /// <summary>The columns of a row's first two names; null if it has fewer.</summary>
    private static (int, int)? NameColumns(IReadOnlyList<YamlScalar> row) =>
        Enumerable.Range(0, row.Count).Where(column => IsName(row[column])).Take(2).ToArray() is [var left, var right]
            ? (left, right)
            : null;

    /// <summary>Whether a row is the header 0,1,2 of a data frame without column names, after any index.</summary>
    private static bool IsNumbering(IReadOnlyList<YamlScalar> row) =>
        row.Select(cell => cell.Text).SkipWhile(text => text.Length == 0).ToArray() is { Length: > 2 } texts
        && texts.Index().All(text => text.Item == text.Index.ToString(CultureInfo.InvariantCulture));

    private static bool IsName(YamlScalar cell) => !IsNumber(cell) && !IsPlaceholder(cell);

    /// <summary>Whether a row has both names, and a number or a placeholder for one.</summary>
    private bool IsPair(IReadOnlyList<YamlScalar> row) => row.Count > second && IsName(row[firstColumn])
        && IsName(row[second]) && row.Any(cell => cell.Text.Length > 0 && !IsName(cell));

    /// <summary>The first row of headings directly above a pair; -1 for none.</summary>
    private int FindHeader()
    {
        HashSet<string> places =
            [.. rows.Where(IsPair).SelectMany(row => (string[])[KeyOf(row[firstColumn]), KeyOf(row[second])])];
        bool followsPair = false;
        for (int row = 0; row + 1 < rows.Count; row++)
        {
            IReadOnlyList<YamlScalar> cells = rows[row];
            followsPair |= IsPair(cells);
            // A header is directly above a pair.
            if (!IsPair(rows[row + 1]) || !MayBeHeader(cells)) continue;
            // A row such as 'lisbon,osaka,timeout' among the pairs is a mistake. Taking it for the header would hide
            // the rows above it.
            if (!followsPair || !places.Contains(KeyOf(cells[firstColumn]))) return row;
        }

        return -1;
    }

    private bool MayBeHeader(IReadOnlyList<YamlScalar> row)
    {
        if (row.Count <= second) return false;
        if (IsNumbering(row)) return true;
        return !row.Any(IsNumber) && row.Where((_, column) => column != firstColumn && column != second).Any(IsName);
    }

    private int[] NumericColumns(int header) =>
        [.. rows.Skip(header + 1).Where(IsPair)
            .SelectMany(row => Enumerable.Range(0, row.Count).Where(column => IsNumber(row[column])))
            .Distinct().Order()];

    private bool HasNumberForName(IReadOnlyList<YamlScalar> row) =>
        row.Count > second && (IsNumber(row[firstColumn]) || IsNumber(row[second])) && !IsNumbering(row);

    /// <summary>
    /// Whether the table is a matrix with two labels per row, such as continent and city. A matrix's headings also
    /// occur in other columns, as row labels, while those of a table of pairs do not.
    /// </summary>
    private bool HasMatrixHeader()
    {
        ILookup<string, int> columnsOf = rows.SelectMany(row => row.Index()).Where(cell => IsName(cell.Item))
            .ToLookup(cell => KeyOf(cell.Item), cell => cell.Index);
        return rows.Where(row => !IsPair(row)).SelectMany(row => row.Index())
            .Where(cell => cell.Index != firstColumn && cell.Index != second && IsName(cell.Item))
            .Any(heading => columnsOf[KeyOf(heading.Item)].Any(column => column != heading.Index));
    }
}
