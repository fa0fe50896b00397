namespace FlowSim.Scenarios.Reference;

/// <summary>Defines once the options or columns that several tables of a page have with the same meaning. Each table
/// still names them, in their order.</summary>
/// <param name="page">The page.</param>
/// <param name="heading">The heading of the shared definitions.</param>
/// <param name="minUses">The number of tables from which a definition is shared.</param>
internal sealed class SharedRows(Page page, string heading, int minUses)
{
    private readonly List<(string Name, string Meaning)> all = [];

    /// <summary>A name has only one shared meaning: the one that saves the most text.</summary>
    private IEnumerable<(string Name, string Meaning)> Shared => field ??= [.. all.CountBy(row => row)
        .Where(row => row.Value >= minUses)
        .GroupBy(row => row.Key.Name)
        .Select(meanings => meanings.MaxBy(row => row.Value * row.Key.Meaning.Length).Key)];

    /// <summary>Appends the section of shared definitions.</summary>
    /// <param name="head">What a row defines.</param>
    /// <param name="introduction">The paragraph above the table.</param>
    public void Section(string head, string introduction)
    {
        page.Heading(heading);
        page.Line(introduction);
        page.DeferredTable([head, "meaning"], () => Shared.Select(string[] (row) => [$"`{row.Name}`", row.Meaning]));
    }

    /// <summary>Appends a table, in which consecutive shared names have one row.</summary>
    /// <param name="head">What a row defines.</param>
    /// <param name="rows">The names in order, with their meanings.</param>
    public void Table(string head, IEnumerable<(string Name, string Meaning)> rows)
    {
        (string Name, string Meaning)[] entries = [.. rows];
        all.AddRange(entries);
        page.DeferredTable([head, "meaning"], () => Merged(entries));
    }

    private List<string[]> Merged((string Name, string Meaning)[] rows)
    {
        string link = $"[Shared]({Page.Anchor(heading)})";
        List<string[]> merged = [];
        foreach ((string name, string meaning) in rows)
        {
            if (!IsShared(name, meaning)) merged.Add([$"`{name}`", meaning]);
            else if (merged is [.., var last] && last[1] == link) last[0] += $", `{name}`";
            else merged.Add([$"`{name}`", link]);
        }

        return merged;
    }

    /// <summary>The shared meaning may add a special case after a semicolon.</summary>
    private bool IsShared(string name, string meaning) => Shared.Any(row => row.Name == name
        && (row.Meaning == meaning || row.Meaning.StartsWith($"{meaning.TrimEnd('.')};", StringComparison.Ordinal)));
}
