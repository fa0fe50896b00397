using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using Line = System.Collections.Generic.IReadOnlyList<FlowSim.Scenarios.Reading.YamlScalar>;

namespace FlowSim.Scenarios.Format;

/// <summary>Reads a table with an input in each row and a set in each column: <c>Parameter | Current | Proposed</c>.
/// <see cref="Find"/> locates the column of inputs and the header row. <see cref="ToGrid"/> then sorts the other
/// columns into units, remarks and sets.</summary>
internal sealed class SetsInColumns
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>The inputs may follow a few columns, such as a number and a group.</summary>
    private const int MaxLeadingColumns = 8;

    /// <summary>How many rows decide the layout.</summary>
    private const int SampledRows = 2 * SetGrid.MaxTitleRows;

    private static readonly Regex InputsHeading = new(
        @"^(# *)?(\w+ )?(param(eter)?s?|inputs?|settings?|keys?|flag|variables?|config)([ _-]names?)?:?\z", AnyCase);

    private static readonly Regex UnitsHeading = new(@"^units?\z", AnyCase);

    /// <summary>Headings of columns that are about an input, and give no set a value.</summary>
    private static readonly Regex RemarksHeading = new(
        @"^(#|no\.?|nr\.?|(description|note|comment|remark|reason|source|type|group|section|component)s?"
        + @"|meaning|purpose|explanation|rationale|why|category)\z", AnyCase);

    /// <summary>Two values at the end of a cell, in a row that lacks the table's separator.</summary>
    private static readonly Regex ValuesRunTogether = new(@"([ ,;|][-+]?\.?[0-9][0-9.]*[a-zµ%]*){2}\z", AnyCase);

    private readonly TableText table;

    /// <summary>The column that names the inputs.</summary>
    private readonly int inputColumn;

    /// <summary>The row that names the sets; -1 for none.</summary>
    private readonly int headerRow;

    private SetsInColumns(TableText table, int inputColumn)
    {
        (this.table, this.inputColumn) = (table, inputColumn);
        headerRow = FindHeaderRow();
    }

    private bool HasHeader => headerRow >= 0;

    /// <summary>Whether the header says that its column has the inputs.</summary>
    private bool HeaderNamesInputColumn => HasHeader && IsInputsHeading(table.Rows[headerRow][inputColumn]);

    /// <summary>The sets' names. In aligned text, an empty first cell leaves only an indent.</summary>
    private Line Header => field ??= HasHeader ? ReadHeader() : [];

    /// <summary>This layout of a table; null if no column names inputs.</summary>
    public static SetsInColumns? Find(TableText table)
    {
        Line[] rows = [.. table.Rows.Take(SampledRows)];
        int CountInputs(int column) =>
            rows.Count(row => column < row.Count && !IsTitle(row) && SetColumn.IsInput(row[column]));
        bool HasInputsHeading(int column) => rows.Any(row => column < row.Count && IsInputsHeading(row[column]));
        // Take the column that names the most inputs. A heading such as "Parameter" breaks a tie.
        int inputColumn =
            Enumerable.Range(0, MaxLeadingColumns).MaxBy(column => (CountInputs(column), HasInputsHeading(column)));
        SetsInColumns layout = new(table, inputColumn);
        return layout.HeaderNamesInputColumn || layout.HasMostlyInputs() ? layout : null;
    }

    /// <exception cref="ScenarioException">A cell belongs to no set, or a column seems to be none.</exception>
    public SetGrid ToGrid()
    {
        RejectValuesAsNames();
        RejectRunTogether();
        (Line[] rows, IReadOnlyList<string> notes) = AlignedRows.Of(table, Header, [.. Body()]);
        if (rows.Length > SetTable.MaxColumns)
        {
            throw rows[0][0].At.Error(
                Invariant($"the table has {rows.Length} rows of inputs; at most {SetTable.MaxColumns} are allowed"));
        }

        int[] otherColumns =
            [.. Enumerable.Range(0, rows.Append(Header).Max(row => row.Count)).Except([inputColumn])];
        int[] unitColumns = [.. otherColumns.Where(column => AreUnits(column, rows)).Take(1)];
        int[] valueColumns = [.. otherColumns.Except(unitColumns).Where(column => !IsRemarksColumn(column, rows))];
        int[] setColumns = [.. valueColumns.Where(column => IsSetColumn(column, rows))];
        // A row without values heads a section, or leaves an input as it is.
        rows = [.. rows.Where(row => setColumns.Any(column => !SetGrid.IsEmpty(Cell(row, column))))];
        foreach (Line row in rows) RejectRowWithoutInput(row, setColumns);
        Line[] lines = HasHeader ? [Header, .. rows] : rows;
        if (rows is [] || setColumns is []) throw NoValuesError();
        YamlScalar[] headings = [.. lines.Select(row => row[inputColumn])];
        if (HasHeader) headings[0] = headings[0] with { Text = SetColumn.NameKey };
        return new SetGrid(headings, [.. setColumns.Select(column => Column(lines, column))])
        {
            Columns = [.. setColumns.Select(column => column + 1)],
            Notes = notes,
            Units = unitColumns is [var unit] ? Column(lines, unit) : [],
            EmptyLineBeforeSets = valueColumns[0] < setColumns[0]
                ? (Cell(rows[0], valueColumns[0]).At, Invariant($"column {valueColumns[0] + 1}"))
                : null,
        };
    }

    private static bool IsInputsHeading(YamlScalar cell) => cell.Text.Length < 100 && InputsHeading.IsMatch(cell.Text)
        && SetColumn.Find(cell) is null;

    /// <summary>Whether a row gives no values, even if it is named like an input, as "## Timeouts" is.</summary>
    private static bool IsTitle(Line row) => row.Count == 1 || SetGrid.IsComment(row);

    private static YamlScalar Cell(Line row, int column) =>
        column < row.Count ? row[column] : row[^1] with { Text = "" };

    private static Line Column(Line[] rows, int column) => [.. rows.Select(row => Cell(row, column))];

    private string HeadingOf(int column) => Header.ElementAtOrDefault(column)?.Text ?? "";

    private Line ReadHeader()
    {
        Line row = table.Rows[headerRow];
        return IsIndented(headerRow) ? [row[0] with { Text = "" }, .. row] : row;
    }

    /// <summary>Whether a row of aligned text begins to the right of the next input's name.</summary>
    private bool IsIndented(int row)
    {
        if (!table.IsAligned || inputColumn != 0) return false;
        Line? next = table.Rows.Skip(row + 1).FirstOrDefault(below => !IsTitle(below) && SetColumn.IsInput(below[0]));
        return next is [var input, ..] && table.Rows[row][0].At.Column > input.At.Column + input.Text.Length;
    }

    /// <summary>
    /// Finds the header among the rows above the first input: one that says "Parameter" or "name", or else the first of
    /// the widest. Every row below it must name an input, so that a misspelt one is never dropped.
    /// </summary>
    private int FindHeaderRow()
    {
        int firstInputRow = table.Rows.Take(SampledRows).TakeWhile(row => inputColumn >= row.Count || IsTitle(row)
            || SetColumn.Find(row[inputColumn]) is null or { Name: SetColumn.NameKey }).Count();
        int[] candidates =
            [.. Enumerable.Range(0, firstInputRow).Where(i => IsIndented(i) || MayBeHeader(table.Rows[i]))];
        if (candidates is []) return -1;
        return candidates.MaxBy(i => (IsIndented(i) || IsNamed(table.Rows[i]), table.Rows[i].Count));

        bool MayBeHeader(Line row)
        {
            if (row.Count < 2 || row.Count <= inputColumn) return false;
            if (IsInputsHeading(row[inputColumn])) return true;
            return row.Count > inputColumn + 1 && (row[0].Text is "#" || !SetGrid.IsComment(row));
        }

        bool IsNamed(Line row) => IsInputsHeading(row[inputColumn]) || SetColumn.Find(row[inputColumn]) is not null;
    }

    /// <summary>The rows below the header, without notes.</summary>
    private IEnumerable<Line> Body()
    {
        Line header = HasHeader ? table.Rows[headerRow] : [];
        foreach (int i in Enumerable.Range(headerRow + 1, table.Rows.Count - headerRow - 1))
        {
            (Line row, Line above) = (table.Rows[i], table.Rows[Math.Max(0, i - 1)]);
            if (SetGrid.IsNote(row, above, header)) continue;
            if (!IsSentence(row, above)) yield return row;
        }
    }

    /// <summary>Whether a row is a remark that was split into cells at its commas. It must have no digits.</summary>
    private bool IsSentence(Line row, Line above) => SetGrid.IsRemark(row[0], above)
        && !SetColumn.IsInput(Cell(row, inputColumn)) && row.Count < (HasHeader ? Header : above).Count
        && row.Skip(1).All(cell => cell.Text.Contains(' ') && !cell.Text.Any(char.IsAsciiDigit));

    /// <summary>Whether most rows with values begin with an input. Below a header, half of them suffice.</summary>
    private bool HasMostlyInputs()
    {
        Line[] rows = AlignedRows.Of(table, Header, [.. Body().Take(SampledRows)]).Rows;
        YamlScalar[] names = [.. rows.Where(row => row.Count > inputColumn + 1).Select(row => row[inputColumn])];
        int inputs = names.Count(SetColumn.IsInput), knownNames = names.Count(name => SetColumn.Find(name) is not null);
        return inputs > 0 && 2 * knownNames >= names.Length + (HasHeader ? 0 : 1);
    }

    private bool AreUnits(int column, Line[] rows) => UnitsHeading.IsMatch(HeadingOf(column))
        || (HeadingOf(column) is "" && SetGrid.AreUnits(Column(rows, column), Column(rows, inputColumn)));

    private bool IsRemarksColumn(int column, Line[] rows)
    {
        string heading = HeadingOf(column);
        if (RemarksHeading.IsMatch(heading) || (column < inputColumn && heading is "")) return true;
        // An input may have a second name, such as its flag beside its label.
        return heading is not "" && IsInputsHeading(Header[column]) && Column(rows, column).Any(SetColumn.IsInput);
    }

    private bool IsSetColumn(int column, Line[] rows)
    {
        string heading = HeadingOf(column);
        if (heading is not "")
        {
            DerivedHeadings.Validate(Header[column], Header);
            return true;
        }

        if (Column(rows, column).FirstOrDefault(cell => !SetGrid.IsEmpty(cell)) is not { } value) return false;
        if (!HasHeader) return true;
        throw value.At.Error(Invariant($"row {value.At.Line}, column {column + 1}: ")
            + SetTable.NoHeadingMessage(value));
    }

    /// <summary>Rejects a supposed header that is more likely a first row of values, whose input is misspelt.</summary>
    private void RejectValuesAsNames()
    {
        if (!HasHeader || HeaderNamesInputColumn) return;
        YamlScalar corner = Header[inputColumn];
        if (corner.Text is "" || SetColumn.Find(corner) is not null) return;
        bool hasValue = Header.Skip(inputColumn + 1).Any(cell => cell.Text is [>= '0' and <= '9' or '.' or '-', ..]);
        if (!hasValue && Suggestions.FindClosest(corner.Text, [.. InputList.Names]) is null) return;
        throw corner.At.Error($"'{corner.Text}' is not an input; write 'parameter' here if this row names "
            + $"the sets, or else the input's name; {InputList.Advice(corner.Text)}");
    }

    private void RejectRunTogether()
    {
        foreach (Line row in table.Rows.Skip(headerRow + 1))
        {
            if (row is not [var only] || SetGrid.IsComment(row) || !ValuesRunTogether.IsMatch(only.Text)) continue;
            throw only.At.Error($"'{only.Text}' is a single cell that seems to have values; separate them as in the "
                + "other rows, or begin a remark with #");
        }
    }

    private void RejectRowWithoutInput(Line row, int[] setColumns)
    {
        if (Cell(row, inputColumn).Text is not "") return;
        YamlScalar value = setColumns.Select(column => Cell(row, column)).First(cell => !SetGrid.IsEmpty(cell));
        throw value.At.Error(
            Invariant($"row {value.At.Line}: '{value.Text}' has no input; name one in column {inputColumn + 1}"));
    }

    private ScenarioException NoValuesError() => table.Rows[Math.Max(0, headerRow)][0].At.Error(
        "the table has no values; write an input in each row, and its values in a column for each set");
}
