namespace FlowSim.Scenarios.Reading;

/// <summary>Converts JSON to consecutive tables: one per list of objects, with their keys as the header.</summary>
/// <remarks>A nested list becomes its own table, whose rows begin with its parents' scalar fields. For an object of
/// objects, as in <c>{ "frankfurt": { "tokyo": 226 } }</c>, the keys are the first two cells.</remarks>
/// <param name="rows">Receives the rows.</param>
internal sealed class JsonRows(TableRows rows)
{
    private static readonly string[] PairHeader = ["from", "to", "ms"];

    // JSON is parsed as YAML, which forbids tabs in indentation.
    public void Read(InputFile file) =>
        AddTablesIn(YamlText.Parse(file with { Text = file.Text.Replace('\t', ' ') }), []);

    private void AddTablesIn(YamlNode node, IReadOnlyList<YamlEntry> parentFields)
    {
        YamlMapping[] records = [.. (node as YamlList)?.Items.OfType<YamlMapping>().Select(UnwrapCadence) ?? []];
        if (records.Length > 0) AddTable(records, parentFields);
        foreach (YamlMapping record in records)
        {
            YamlEntry[] inheritedFields =
                [.. parentFields, .. record.Entries.Where(entry => entry.Value is YamlScalar)];
            foreach (YamlEntry inner in record.Entries.Where(entry => entry.Value is not YamlScalar))
            {
                bool isListOfObjects = inner.Value is YamlList { Items: [YamlMapping, ..] };
                AddTablesIn(inner.Value, isListOfObjects ? inheritedFields : []);
            }
        }

        if (node is not YamlMapping mapping) return;
        YamlEntry[] objects = [.. mapping.Entries.Where(entry => entry.Value is YamlMapping)];
        bool isMatrix = objects.Length > 0 && objects.Length == mapping.Entries.Count
            && objects.All(entry => ((YamlMapping)entry.Value).Entries.All(cell => cell.Value is YamlScalar));
        if (isMatrix)
        {
            rows.Add([.. PairHeader.Select(word => new YamlScalar(mapping.At, word, IsQuoted: false))]);
            foreach (YamlEntry from in objects)
            {
                foreach (YamlEntry to in ((YamlMapping)from.Value).Entries)
                    rows.Add([from.Key, to.Key, (YamlScalar)to.Value]);
            }
        }
        else
        {
            foreach (YamlEntry entry in mapping.Entries) AddTablesIn(entry.Value, parentFields: []);
        }
    }

    private void AddTable(YamlMapping[] records, IReadOnlyList<YamlEntry> parentFields)
    {
        Dictionary<string, int> columns = [];
        List<YamlScalar> header = [];
        List<(List<YamlScalar> Row, SourcePosition At)> table = [];
        foreach (YamlMapping record in records)
        {
            List<YamlScalar> row = [];
            foreach (YamlEntry entry in parentFields.Concat(record.Entries).Where(entry => entry.Value is YamlScalar))
            {
                if (columns.TryAdd(entry.Key.Text, header.Count)) header.Add(entry.Key);
                rows.RejectIfTooWide(header);
                while (row.Count < header.Count) row.Add(new YamlScalar(record.At, "", IsQuoted: true));
                row[columns[entry.Key.Text]] = (YamlScalar)entry.Value;
            }

            table.Add((row, record.At));
        }

        if (header.Count == 0) return;
        rows.Add(header);
        foreach ((List<YamlScalar> row, SourcePosition at) in table)
        {
            if (row.Count > 0) rows.Add(row);
            else rows.AddGap(at);
        }
    }

    /// <summary>Converts a JSON-Cadence struct, <c>{ value: { fields: [ { name, value: { value } } ] } }</c>, to a
    /// plain object of its fields. Other objects are unchanged.</summary>
    private static YamlMapping UnwrapCadence(YamlMapping record)
    {
        if ((record.Find("value") as YamlMapping)?.Find("fields") is not YamlList fields) return record;
        return new YamlMapping(record.At, [.. fields.Items.OfType<YamlMapping>().Select(ToEntry)]);

        // A field without a value gets a list as a placeholder, as only scalars become cells.
        YamlEntry ToEntry(YamlMapping field) =>
            new((YamlScalar)field.Find("name")!, (field.Find("value") as YamlMapping)?.Find("value") ?? fields);
    }
}
