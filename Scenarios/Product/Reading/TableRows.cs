namespace FlowSim.Scenarios.Reading;

/// <summary>Collects the rows of a <see cref="TableText"/>, and refuses one that is too wide as soon as it is read.
/// </summary>
internal sealed class TableRows(int maxColumns)
{
    public List<IReadOnlyList<YamlScalar>> Rows { get; } = [];

    /// <summary>The empty rows, each with the index of the row that follows it.</summary>
    public List<(int Before, SourcePosition At)> Gaps { get; } = [];

    public void Add(List<YamlScalar> row)
    {
        RejectIfTooWide(row);
        Rows.Add(row);
    }

    /// <summary>Records an empty row, unless it follows another.</summary>
    public void AddGap(SourcePosition at)
    {
        bool followsGap = Gaps.Count > 0 && Gaps[^1].Before >= Rows.Count;
        if (!followsGap) Gaps.Add((Rows.Count, at));
    }

    /// <exception cref="ScenarioException">The row has too many cells.</exception>
    public void RejectIfTooWide(List<YamlScalar> row)
    {
        if (row.Count <= maxColumns) return;
        throw row[maxColumns].At.Error(FormattableString.Invariant(
            $"the table has more than {maxColumns:N0} columns, which is the limit; remove some, or split the table"));
    }
}
