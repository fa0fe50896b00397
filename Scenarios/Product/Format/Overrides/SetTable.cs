using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Reads <c>sets: sets.csv</c>: a set in each row, and an input in each column.</summary>
internal sealed class SetTable
{
    private const string Key = "sets";

    /// <summary>How many rows of titles and notes may precede the header.</summary>
    private const int MostTitles = 30;

    private static readonly char[] Brackets = ['(', ')', '[', ']'];

    private readonly IReadOnlyList<YamlScalar> header;
    private readonly IReadOnlyList<YamlScalar>[] rows;
    private readonly SetColumn?[] columns;
    private readonly DecimalSign sign;

    private SetTable(InputFile file)
    {
        var table = TableText.Read(file);
        int start = table.Rows.Take(MostTitles).Index()
            .MaxBy(row => row.Item.Count(cell => SetColumn.Find(cell) is not null)).Index;
        header = table.Rows[start];
        rows = [.. table.Rows.Skip(start + 1).Where((row, i) => !IsNote(row, above: table.Rows[start + i]))];
        columns = ColumnsOf(header);
        if (rows is [var units, ..] && AreUnits(units))
        {
            columns = [.. columns.Select((column, i) => units.ElementAtOrDefault(i) is { Text: not "" } unit
                && column is not null ? column with { Unit = unit.Text.Trim(Brackets) } : column)];
            rows = rows[1..];
        }

        if (rows is []) throw header[0].At.Error("the table has no set; write one in each row below this header");
        if (rows.Length > SetFormat.Most)
            throw header[0].At.Error(FormattableString.Invariant(
                $"the table has {rows.Length} sets; at most {SetFormat.Most} are allowed"));
        sign = TableText.SignIn(rows.SelectMany(row =>
            row.Where((_, i) => columns.ElementAtOrDefault(i) is { IsText: false })));
        if (sign is DecimalSign.Unknown && table.Separator is not ";") sign = DecimalSign.Typed;
    }

    /// <summary>The list under <c>sets</c>. Editors also accept a table, which is read before this shape is.</summary>
    public static Shape<IReadOnlyList<WrittenSet>> Shape { get; } = new ListOrPath(
        new ListShape<WrittenSet>("a list of at least one parameter set", SetFormat.Section, 0, SetFormat.Most));

    /// <summary>A scenario file in which the sets of each table stand in the place of its path.</summary>
    /// <exception cref="ScenarioException">A table has an error.</exception>
    public static YamlNode Applied(YamlNode file, Closure files)
    {
        if (file is not YamlMapping root || root.Find("scenarios") is not { } all
            || all.Each.Count > ScenarioFormat.Most || !all.Each.Any(one => PathIn(one) is not null)) return file;
        return root.With("scenarios", new YamlList(all.At, [.. all.Each.Select(WithRows)]));

        YamlNode WithRows(YamlNode scenario) => PathIn(scenario) is not { } path ? scenario
            : ((YamlMapping)scenario).With(Key, new YamlList(path.At, [.. new SetTable(files.Include(path)).Sets()]));
    }

    /// <summary>The table that a scenario names; null if it lists its sets.</summary>
    public static YamlScalar? PathIn(YamlNode scenario) =>
        (scenario as YamlMapping)?.Find(Key) is YamlScalar path && MatrixName.IsPath(path.Text) ? path : null;

    /// <summary>Whether a row has a unit below some input, and no number.</summary>
    private bool AreUnits(IReadOnlyList<YamlScalar> row) => !row.Any(cell => cell.Text.Any(char.IsAsciiDigit))
        && row.Zip(columns).Any(cell => cell.Second is { IsText: false }
            && InputNumber.Of(Yaml.Word($"1{cell.First.Text.Trim(Brackets)}")) is { Unit: not ("" or "x") });

    private static SetColumn?[] ColumnsOf(IReadOnlyList<YamlScalar> header)
    {
        SetColumn?[] columns = [.. header.Select(cell => cell.Text is "" or "#" ? null : SetColumn.Of(cell))];
        if (columns[0] is null && !columns.Any(one => one?.Name is SetColumn.OfNames))
            columns[0] = SetColumn.Of(header[0] with { Text = SetColumn.OfNames });
        foreach (var same in columns.OfType<SetColumn>().Where(one => one.Name is not SetColumn.OfDescriptions)
            .GroupBy(one => one.Name))
        {
            if (same.ToArray() is [var first, var second, ..])
                throw second.Heading.At.Error(
                    $"the columns '{first.Heading.Text}' and '{second.Heading.Text}' both give {same.Key}; keep one");
        }

        return columns;
    }

    /// <summary>Whether a row is a comment, a Markdown fence, the header again,
    /// or a sentence below an empty line.</summary>
    private bool IsNote(IReadOnlyList<YamlScalar> row, IReadOnlyList<YamlScalar> above)
    {
        if (row[0] is { IsQuoted: false, Text: ['#', ..] and not ['#', >= '0' and <= '9', ..] }) return true;
        if (row.Select(cell => cell.Text).SequenceEqual(header.Select(cell => cell.Text)))
            return true;
        if (row is [{ Text: ['`', ..] }]) return true;
        if (row is not [var only] || header.Count == 1) return false;
        bool isApart = only.At.Line > above[^1].At.Line + 1;
        return isApart && (only.Text.Split(' ').Length > 3 || only.Text.Contains(": "));
    }

    private IEnumerable<YamlMapping> Sets() => rows.Select(SetOf);

    private YamlMapping SetOf(IReadOnlyList<YamlScalar> row, int index)
    {
        YamlScalar unnamed = new(row[0].At, FormattableString.Invariant($"set-{index + 1}"), IsQuoted: false);
        YamlMapping set = new(row[0].At, []);
        if (index > 0 && Nearest.Same(row[0].Text, ["total", "totals", "sum", "average", "mean"]) is not null)
            throw row[0].At.Error($"'{row[0].Text}' seems to sum up the rows above; remove or rename this row");
        foreach ((int place, YamlScalar cell) in row.Index())
        {
            if (Keyboard.Typed(cell.Text) is "" or "-") continue;
            if (columns.ElementAtOrDefault(place) is { } column)
                set = set.With(column.Name, set.Find(column.Name) ?? column.ValueOf(cell, sign));
            // A first column without a heading numbers the rows.
            else if (place > 0)
                throw cell.At.Error(FormattableString.Invariant($"row {cell.At.Line}, column {place + 1}: ")
                    + $"'{cell.Text}' has no heading; add one, or put quotes around a cell that has a comma");
        }

        return Yaml.Mapping((SetColumn.OfNames, unnamed)).With(set) with { At = set.At };
    }

    private sealed class ListOrPath(ListShape<WrittenSet> list) : Shape<IReadOnlyList<WrittenSet>>
    {
        public override string Expected => list.Expected;

        public override IReadOnlyList<Shape> Inner => list.Inner;

        internal override IEnumerable<Shape> Forms => [];

        public override bool TakesNothing => true;

        public override JsonObject Schema(bool isPartial) => new()
        {
            ["anyOf"] = new JsonArray(list.Schema(isPartial),
                new JsonObject { ["type"] = "string", ["pattern"] = MatrixName.PathPattern }),
        };

        public override IReadOnlyList<WrittenSet> Read(YamlNode node) => list.Read(node);

        public override void Check(YamlNode node) => list.Check(node);

        internal override IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) =>
            list.MistakesInside(node, isComplete);
    }
}
