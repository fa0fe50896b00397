using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Reads <c>sets: sets.csv</c>, a table with a set in each row or in each column, into the YAML list of its
/// sets. <see cref="SetGrid"/> finds the layout, and a <see cref="SetColumn"/> reads the cells under one
/// heading.</summary>
internal sealed class SetTable
{
    public const int MaxColumns = 1_000;

    private const string Key = "sets";

    private readonly SetGrid grid;

    /// <summary>What each heading means; null for one that is empty or "#".</summary>
    private readonly SetColumn?[] columns;

    private readonly DecimalSign decimalSign;

    private SetTable(InputFile file)
    {
        var table = TableText.Read(file, hasComments: true, MaxColumns);
        grid = SetGrid.Of(table);
        columns = [.. ReadHeadings().Select(WithUnit)];
        SourcePosition header = grid.Headings[0].At;
        if (grid.Sets is []) throw header.Error("the table has no set; write one in each row below this header");
        if (grid.Sets.Count > SetFormat.MaxSets)
            throw header.Error(FormattableString.Invariant(
                $"the table has {grid.Sets.Count} sets; at most {SetFormat.MaxSets} are allowed"));
        decimalSign = TableText.DecimalSeparatorIn(grid.Sets.SelectMany(set =>
            set.Where((_, i) => columns.ElementAtOrDefault(i) is { IsText: false })));
        // Unless semicolons separate the cells, read ambiguous numbers as in a scenario file.
        if (decimalSign is DecimalSign.Unknown && table.Separator is not ";") decimalSign = DecimalSign.Typed;
    }

    /// <summary>The list under <c>sets</c>. Editors also accept a table, which is read before this shape is.</summary>
    public static YamlShape<IReadOnlyList<WrittenSet>> Shape { get; } = new ListOrPath(
        new ListShape<WrittenSet>("a list of at least one parameter set", SetFormat.Section, 0, SetFormat.MaxSets));

    /// <summary>Replaces each path under <c>sets</c> in a scenario file by the sets of that table.</summary>
    /// <exception cref="ScenarioException">A table has an error.</exception>
    public static YamlNode ReplaceTablePaths(YamlNode file, SourceFiles files)
    {
        if (file is not YamlMapping root || root.Find("scenarios") is not { } scenarios
            || scenarios.ItemsOrSelf.Count > ScenarioFormat.MaxScenarios
            || !scenarios.ItemsOrSelf.Any(node => PathIn(node) is not null)) return file;
        return root.With("scenarios", new YamlList(scenarios.At, [.. scenarios.ItemsOrSelf.Select(WithTableSets)]));

        YamlNode WithTableSets(YamlNode scenario) => PathIn(scenario) is not { } path ? scenario
            : ((YamlMapping)scenario).With(Key, new SetTable(files.Include(path)).ReadSets(path.At));
    }

    /// <summary>The table that a scenario names; null if it lists its sets.</summary>
    public static YamlScalar? PathIn(YamlNode scenario) =>
        (scenario as YamlMapping)?.Find(Key) is YamlScalar path && MatrixName.IsPath(path.Text) ? path : null;

    /// <summary>The notes on the table from which a scenario has its sets.</summary>
    public static IReadOnlyList<string> Notes(YamlMapping scenario) => (scenario.Find(Key) as YamlList)?.Notes ?? [];

    public static string NoHeadingMessage(YamlScalar cell) =>
        $"'{cell.Text}' has no heading; add one, or put quotes around a cell that has a comma";

    private SetColumn?[] ReadHeadings()
    {
        IReadOnlyList<YamlScalar> header = grid.Headings;
        SetColumn?[] found =
            [.. header.Select(cell => cell.Text is "" or "#" ? null : SetColumn.Of(cell, grid.InputLineWord))];
        // Without a column of names, a first column without a heading names the sets.
        if (found[0] is null && !found.Any(column => column?.Name is SetColumn.NameKey))
            found[0] = SetColumn.Find(header[0] with { Text = SetColumn.NameKey });
        foreach (var sameInput in found.OfType<SetColumn>().Where(column => column.Name is not SetColumn.DescriptionKey)
            .GroupBy(column => column.Name))
        {
            if (sameInput.ToArray() is not [var first, var second, ..]) continue;
            throw second.Heading.At.Error($"the {grid.InputLineWord}s '{first.Heading.Text}' and "
                + $"'{second.Heading.Text}' both give {sameInput.Key}; keep one");
        }

        return found;
    }

    private SetColumn? WithUnit(SetColumn? column, int position)
    {
        if (column is null || grid.Units.ElementAtOrDefault(position) is not { } unit) return column;
        return SetGrid.IsEmpty(unit) ? column : column with { Unit = SetColumn.UnitIn(unit) };
    }

    private YamlList ReadSets(SourcePosition position) =>
        new(position,
            [.. grid.Sets.Select(ReadSet)])
        { Notes = [.. grid.Notes, .. MissingBaselineNote(), .. EmptyCellNote()] };

    private YamlMapping ReadSet(IReadOnlyList<YamlScalar> cells, int index)
    {
        YamlScalar first = cells[0];
        YamlScalar defaultName = new(first.At, FormattableString.Invariant($"set-{index + 1}"), IsQuoted: false);
        YamlMapping set = new(first.At, []);
        if (index > 0 && Suggestions.FindSame(first.Text, ["total", "totals", "sum", "average", "mean"]) is not null)
        {
            string before = grid.Columns is null ? "rows above" : "columns before it";
            throw first.At
                .Error($"'{first.Text}' seems to sum up the {before}; remove or rename this {grid.SetLineWord}");
        }

        foreach ((int position, YamlScalar cell) in cells.Index().Where(cell => !SetGrid.IsEmpty(cell.Item)))
        {
            string cellLocation = grid.DescribeCell(index, position);
            if (columns.ElementAtOrDefault(position) is { } column)
                set = set.With(column.Name, set.Find(column.Name) ?? column.ValueOf(cell, decimalSign, cellLocation));
            // A first column without a heading numbers the rows.
            else if (position > 0) throw cell.At.Error($"{cellLocation}: {NoHeadingMessage(cell)}");
        }

        return Yaml.Mapping((SetColumn.NameKey, defaultName)).With(set) with { At = set.At };
    }

    /// <summary>The note on an empty row or column that may be meant as the scenario's own values.</summary>
    private IEnumerable<string> MissingBaselineNote()
    {
        int nameColumn = Array.FindIndex(columns, column => column?.Name is SetColumn.NameKey);
        bool hasNames = grid.Sets.Any(set => set.ElementAtOrDefault(nameColumn) is { } name && !SetGrid.IsEmpty(name));
        if (hasNames || grid.EmptyLineBeforeSets is not var (position, gap)) yield break;
        yield return $"{position}: {gap} is empty, so it is no set, and the baseline is the first {grid.SetLineWord} "
            + $"with values; to compare with the scenario's values, add a {grid.InputLineWord} 'name' and name the "
            + $"empty {grid.SetLineWord}";
    }

    /// <summary>The note on an empty cell beside a current value, which people read as "unchanged".</summary>
    private IEnumerable<string> EmptyCellNote()
    {
        if (grid.Columns is null) yield break;
        (int Set, int Place)[] emptyCells =
        [
            .. from position in Enumerable.Range(0, columns.Length)
               where SetColumn.IsInput(grid.Headings[position]) && !SetGrid.IsEmpty(grid.Sets[0][position])
               from set in Enumerable.Range(0, grid.Sets.Count)
               where SetGrid.IsEmpty(grid.Sets[set][position])
               select (set, position),
        ];
        if (emptyCells is not [var (first, row), ..]) yield break;
        string others = emptyCells.Length == 1 ? "" : FormattableString.Invariant($" ({emptyCells.Length} such cells)");
        yield return $"{grid.Sets[first][row].At}: {grid.DescribeCell(first, row)} is empty{others}, so it has the "
            + $"scenario's value, and not the {grid.Sets[0][row].Text} of {grid.DescribeColumn(0)}; "
            + "write the value it needs";
    }

    private sealed class ListOrPath(ListShape<WrittenSet> list) : YamlShape<IReadOnlyList<WrittenSet>>
    {
        public override string Expected => list.Expected;

        public override IReadOnlyList<YamlShape> Inner => list.Inner;

        internal override IEnumerable<YamlShape> Forms => [];

        public override bool TakesNothing => true;

        public override JsonObject Schema(bool isPartial) => new()
        {
            ["anyOf"] = new JsonArray(list.Schema(isPartial), MatrixName.PathSchema()),
        };

        public override IReadOnlyList<WrittenSet> Read(YamlNode node) => list.Read(node);

        public override void Check(YamlNode node) => list.Check(node);

        internal override IEnumerable<ScenarioException> MistakesInside(YamlNode node, bool isComplete) =>
            list.MistakesInside(node, isComplete);
    }
}
