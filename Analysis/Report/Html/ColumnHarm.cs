namespace FlowSim.Analysis.Report.Html;

/// <summary>A harm that a table shows in a column's runs.</summary>
/// <param name="Name">As a part of a sentence, such as <c>finalization halted</c>.</param>
/// <param name="Count">Its cell's text.</param>
internal sealed record ColumnHarm(string Code, string Name, string Count)
{
    public string Text => $"{Name}: {Count}";

    /// <summary>The harms of a column, the gravest first.</summary>
    public static IEnumerable<ColumnHarm> List(Table table, Column column)
    {
        int index = table.Columns.TakeWhile(other => !ReferenceEquals(other, column)).Count();
        return from row in table.Rows
               where row.Gravity is not null && row.Cells[index].Tone is Tone.Bad
               orderby row.Gravity
               select new ColumnHarm(row.Code, NameOf(row), row.Cells[index].Text);

        // Every column has a longest gap, but only some have a stall.
        static string NameOf(Row row) =>
            row.Code.Split(':') is ["gap", var stage] ? $"{stage} stalled" : MetricFormatter.InLowerCase(row.Label);
    }

    /// <summary>The gravest harm that tells a column apart from the others of its chart; empty for none.</summary>
    public static string DescribeOwn(Table table, Column column, IReadOnlyList<Column> all) => List(table, column)
        .FirstOrDefault(harm => all.Count == 1 || !all.All(other => List(table, other).Contains(harm)))?.Text ?? "";
}
