namespace FlowSim.Analysis.Text;

/// <summary>Cuts and arranges a table so that it fits some lines of a terminal.</summary>
/// <remarks>The missed bounds, the first row that was asked for and the gravest harm always stay. Then it keeps the
/// columns that miss a bound, every set, the rows that were asked for, further conditions, the intervals, and further
/// rows. Harmless columns give way if that shows more harms.</remarks>
internal sealed class TableFit
{
    /// <summary>So many columns fit side by side, and so never give way to a row.</summary>
    private const int FewColumns = 6;

    /// <summary>A longer word in a name may be shortened to its two ends.</summary>
    private const int MaxWordLength = 32, HeadLength = 7, TailLength = 10;

    private readonly Table whole;
    private readonly int lines, requiredRows, askedRows;

    /// <summary>How many of the first columns do not give way to a row that was asked for. The others only add
    /// conditions.</summary>
    private readonly int mainColumns;

    /// <summary>How many of the first columns do not give way to a harm's row.</summary>
    private readonly int neededColumns;

    /// <summary>The rows and the places of the columns, the last of which is cut first.</summary>
    private readonly Row[] rows;

    private readonly int[] columns;

    private TableFit(Table whole, Row[] wanted, int lines)
    {
        (this.whole, this.lines) = (whole, lines);
        Row[] asked = Array.FindAll(wanted, row => row is { Kind: RowKind.Asked, SidePeriod: null });
        Row?[] firsts =
            [asked.FirstOrDefault(), wanted.Where(row => row.Gravity is not null).MinBy(row => row.Gravity)];
        Row[] required = [.. wanted.Where(row => row.Kind is RowKind.MissedBound).Union(firsts.OfType<Row>())];
        rows = [.. required.Union(wanted.OrderBy(row => (row.SidePeriod is null ? row.Kind : RowKind.Harm,
            row.SidePeriod)))];
        requiredRows = Math.Max(1, required.Length);
        askedRows = rows.Take(requiredRows).Union(asked).Count();
        (columns, mainColumns) = OrderColumns(required);
        int[] references = [.. FindReferences(columns)];

        // The harmless levels of a sweep or map show where harm begins.
        int last = Array.FindLastIndex(columns, i => references.Contains(i) || whole.Columns[i].Levels.Count > 0
            || HasHarm(i));
        neededColumns = Math.Max(last + 1, Math.Min(FewColumns, columns.Length));
    }

    /// <summary>The table for the screen; null if only the details have rows.</summary>
    public static Table? Fit(Table whole, int lines)
    {
        Row[] wanted = [.. whole.Rows.Where(row => row.Kind is not RowKind.Detail)];
        if (wanted is []) return null;
        Table fitted = new TableFit(whole, wanted, lines).Choose();
        return fitted.CutColumns > 0 && ShortenNames(whole) is { } shortened
            ? new TableFit(shortened, wanted, lines).Choose() : fitted;
    }

    /// <summary>The table without the middle of long names; null if there are none, or two would read alike.</summary>
    private static Table? ShortenNames(Table table)
    {
        string[] names = [.. table.Columns.Select(column => column.Heading)
            .Union(table.Columns.Select(column => column.Group))];
        if (names.All(name => Shorten(name) == name) || names.DistinctBy(Shorten).Count() < names.Length) return null;
        return table with
        {
            Columns = [.. table.Columns.Select(column =>
                column with { Heading = Shorten(column.Heading), Group = Shorten(column.Group) })],
            Baseline = Shorten(table.Baseline),
        };

        static string Shorten(string name) => string.Join(" ", name.Split(' ').Select(word =>
            word.Length > MaxWordLength ? $"{word[..HeadLength]}...{word[^TailLength..]}" : word));
    }

    /// <summary>The main columns are the worst of each required row, those that miss a bound, the baseline and the
    /// leader, and every set under the first condition. The gravest of the others follow, and then whole conditions.
    /// </summary>
    private (int[] Order, int Main) OrderColumns(Row[] required)
    {
        IEnumerable<int> all = Enumerable.Range(0, whole.Columns.Count);
        IOrderedEnumerable<int> byHarm = all.OrderBy(_ => 0);
        foreach (Row row in rows.Where(row => row.Kind is RowKind.MissedBound || row.Gravity is not null)
            .OrderBy(row => row.Gravity ?? int.MinValue))
        {
            // Small differences in harm must not push the best sets of a ranking out.
            byHarm = byHarm.ThenByDescending(
                i => whole.Columns[i].Place is null ? row.Cells[i].Severity : Math.Sign(row.Cells[i].Severity));
        }

        int[] gravest = [.. byHarm.ThenBy(i => whole.Columns[i].Place)];
        IEnumerable<int> worst = required.Where(row => row.Cells.Any(cell => cell.Severity > 0))
            .Select(row => gravest.MaxBy(i => row.Cells[i].Severity));
        int[] main = [.. worst.Union(gravest.Where(MissesBound)).Union(FindReferences(gravest))
            .Union(gravest.Where(i => whole.Columns[i].Condition == whole.Columns[0].Condition))];
        IEnumerable<int> byCondition = gravest.GroupBy(i => whole.Columns[i].Condition).SelectMany(same => same);
        return ([.. main.Union(gravest.Where(HasHarm)).Union(byCondition)], main.Length);
    }

    private IEnumerable<int> FindReferences(int[] places) => places.Where(i => whole.Columns[i].IsBaseline).Take(1)
        .Concat(places.Where(i => whole.Columns[i].Place is 0).Take(1));

    private bool MissesBound(int column) => rows.Any(row => row.Cells[column].MissesBound);

    private bool HasHarm(int column) => rows.Any(row => row.Cells[column].Severity > 0);

    private Table Choose()
    {
        Table widest = Arrange(columns.Length);
        bool hasAllHarms = CountHarms(widest) == rows.Count(row => row.Kind is RowKind.Harm);
        if (hasAllHarms || neededColumns == columns.Length) return widest;
        int harms = CountHarms(Arrange(neededColumns));
        if (harms <= CountHarms(widest)) return widest;
        return Arrange(FindMost(neededColumns, columns.Length, count => CountHarms(Arrange(count)) >= harms));

        static int CountHarms(Table table) => table.Rows.Count(row => row.Kind is RowKind.Harm);
    }

    /// <summary>The best form for so many of the first columns.</summary>
    private Table Arrange(int columnLimit)
    {
        HashSet<Column> needed = [.. columns.Take(neededColumns).Select(i => whole.Columns[i])];
        HashSet<Column> allowed = [.. columns.Take(columnLimit).Select(i => whole.Columns[i])];
        HashSet<Column> main = [.. columns.Take(mainColumns).Select(i => whole.Columns[i])];
        int essential = rows.Count(row => row.Kind <= RowKind.Harm);
        bool isGrid = whole.Columns.DistinctBy(column => column.Group).Count() > 1
            && whole.Columns.DistinctBy(column => (column.Group, column.Heading)).Count() == whole.Columns.Count;
        IEnumerable<Table?> candidates =
            from arrangement in Enum.GetValues<Arrangement>()
            where isGrid || arrangement < Arrangement.GroupsAcross
            from notes in (TableNotes[])[TableNotes.Remarks, TableNotes.Intervals, TableNotes.None]
            select Fill(whole with { Arrangement = arrangement, Notes = notes }, columnLimit);
        return candidates.OfType<Table>().MaxBy(Worth) ?? Cut(whole with { Notes = TableNotes.None }, requiredRows, 1);

        // Stacked notes are harder to read across, so they must buy more than a row.
        ((int, (int, int), int, (int, int)), bool, bool, int, bool, int) Worth(Table table) => (
            (-table.CutMisses, CountColumns([.. table.Columns.Where(main.Contains)]),
                Math.Min(table.Rows.Count, askedRows), CountColumns(table.Columns)),
            table.Notes > TableNotes.None, table.Arrangement is not Arrangement.RowsAcrossStacked,
            Math.Min(table.Rows.Count, essential),
            table.Arrangement is Arrangement.ColumnsAcross, table.Rows.Count);

        (int, int) CountColumns(IReadOnlyList<Column> shown) =>
            (shown.Count(needed.Contains), shown.Count(allowed.Contains));
    }

    /// <summary>The most that fits in a form; null if even the required rows of one column do not.</summary>
    private Table? Fill(Table form, int columnLimit)
    {
        int rowCount = requiredRows, columnCount = 0;
        AddColumns(Math.Min(mainColumns, columnLimit));
        if (columnCount == 0) return null;
        if (columnCount == mainColumns && mainColumns < columnLimit)
        {
            AddRows(askedRows);
            AddColumns(columnLimit);
        }

        AddRows(rows.Length);
        return Cut(form, rowCount, columnCount);

        void AddRows(int limit) => rowCount = FindMost(rowCount, limit, count => Fits(Cut(form, count, columnCount)));

        void AddColumns(int limit) =>
            columnCount = FindMost(columnCount, limit, count => Fits(Cut(form, rowCount, count)));
    }

    /// <summary>The largest count that fits, or else the lowest.</summary>
    private static int FindMost(int low, int high, Func<int, bool> fits)
    {
        if (low == high || fits(high)) return high;
        while (high - low > 1)
        {
            int middle = (low + high) / 2;
            (low, high) = fits(middle) ? (middle, high) : (low, middle);
        }

        return low;
    }

    private bool Fits(Table table) => TableLayout.Of(table) is { Lines.Count: > 0 } layout
        && layout.Lines.Count < lines && TableWriter.HeightOf(layout, TerminalLines.MaxColumns) <= lines;

    private Table Cut(Table form, int rowCount, int columnCount)
    {
        int[] kept = [.. columns.Take(columnCount).Order()];
        if (form.Arrangement >= Arrangement.GroupsAcross)
        {
            // A grid has no holes.
            HashSet<string> groups = [.. kept.Select(i => whole.Columns[i].Group)];
            HashSet<string> headings = [.. kept.Select(i => whole.Columns[i].Heading)];
            kept = [.. columns.Where(i => groups.Contains(whole.Columns[i].Group))
                .Where(i => headings.Contains(whole.Columns[i].Heading)).Order()];
        }

        return form with
        {
            Columns = [.. kept.Select(i => whole.Columns[i])],
            Rows = [.. whole.Rows.Intersect(rows.Take(rowCount))
                .Select(row => row with { Cells = [.. kept.Select(i => row.Cells[i])] })],
            CutRows = rows.Length - rowCount,
            CutColumns = columns.Length - kept.Length,
            CutMisses = columns.Except(kept).Count(MissesBound),
        };
    }
}
