using CsvHelper;

namespace FlowSim.Tests.Exporting;

/// <summary>A row of a CSV file that a report wrote.</summary>
internal sealed class CsvRow(Dictionary<string, string> cells)
{
    public IEnumerable<string> Headings => cells.Keys;

    public string this[string heading] => cells[heading];

    /// <summary>Reads a file. Two columns of one name are an error.</summary>
    public static CsvRow[] Read(string folder, string name)
    {
        using CsvParser csv = new(File.OpenText(Path.Combine(folder, name)), CultureInfo.InvariantCulture);
        csv.Read();
        string[] headings = csv.Record!;
        List<CsvRow> rows = [];
        while (csv.Read()) rows.Add(new CsvRow(headings.Zip(csv.Record!).ToDictionary()));
        return [.. rows];
    }

    public double Number(string heading) => double.Parse(cells[heading], CultureInfo.InvariantCulture);

    /// <summary>A cell; null if it is empty, or the file lacks its column.</summary>
    public string? Find(string heading) => cells.GetValueOrDefault(heading) is { Length: > 0 } text ? text : null;

    public double? FindNumber(string heading) => Find(heading) is null ? null : Number(heading);

    public bool Has(string heading, string text) => cells[heading] == text;
}
