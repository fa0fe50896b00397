namespace FlowSim.Scenarios.Reference;

/// <summary>Defines once the columns that several tables of a page have with the same meaning. A line below
/// each table names those that it has.</summary>
/// <param name="heading">The heading of the shared definitions.</param>
/// <param name="minUses">The number of tables from which a definition is shared.</param>
internal sealed class SharedRows(Page page, string heading, int minUses)
{
    private readonly List<(string Name, string Meaning)> allRows = [];

    /// <summary>A name has only one shared meaning: the one that saves the most text.</summary>
    private IEnumerable<(string Name, string Meaning)> Shared => field ??= [.. allRows.CountBy(row => row)
        .Where(row => row.Value >= minUses)
        .GroupBy(row => row.Key.Name)
        .Select(meanings => meanings.MaxBy(row => row.Value * row.Key.Meaning.Length).Key)];

    /// <summary>Appends the section of shared definitions.</summary>
    /// <param name="nameHeading">What a row defines.</param>
    /// <param name="introduction">The paragraph above the table.</param>
    public void AddSharedSection(string nameHeading, string introduction)
    {
        page.Heading(heading);
        page.Paragraph(introduction);
        page.DeferredTable([nameHeading, "meaning"], () => Shared.Select(CellsOf));
    }

    /// <summary>Appends a table of the definitions that are not shared, and the names of the others.</summary>
    /// <param name="nameHeading">What a row defines.</param>
    /// <param name="rows">The names in order, with their meanings.</param>
    public void AddTable(string nameHeading, IEnumerable<(string Name, string Meaning)> rows)
    {
        (string Name, string Meaning)[] entries = [.. rows];
        allRows.AddRange(entries);
        page.DeferredTable([nameHeading, "meaning"], () => entries.Where(row => !IsShared(row)).Select(CellsOf));
        page.DeferredParagraph(() =>
        {
            string[] names = [.. entries.Where(IsShared).Select(row => $"`{row.Name}`")];
            return names.Length == 0 ? null : $"[Shared]({Page.Anchor(heading)}): {string.Join(", ", names)}.";
        });
    }

    private static string[] CellsOf((string Name, string Meaning) row) => [$"`{row.Name}`", row.Meaning];

    /// <summary>Whether a shared row has this row's name and meaning. It may add a special case after a
    /// semicolon.</summary>
    private bool IsShared((string Name, string Meaning) tableRow) => Shared.Any(row => row == tableRow
        || (row.Name == tableRow.Name
            && row.Meaning.StartsWith($"{tableRow.Meaning.TrimEnd('.')};", StringComparison.Ordinal)));
}
