using System.Text.Json;
using CsvHelper;

namespace FlowSim.Tests.Generated;

/// <summary>A CSV file, to compare with the values that it should have.</summary>
internal sealed class CsvTable
{
    private readonly string name;
    private readonly List<string[]> lines = [];

    public CsvTable(string name, string text)
    {
        this.name = name;
        using CsvParser parser = new(new StringReader(text), CultureInfo.InvariantCulture);
        while (parser.Read()) lines.Add(parser.Record!);
    }

    public bool IsRectangular => lines.Count > 0 && lines.All(line => line.Length == lines[0].Length);

    /// <summary>The cells of each row, by their heading without its unit.</summary>
    public IReadOnlyList<Dictionary<string, string>> Rows => field ??=
    [
        .. lines.Skip(1).Select(line => lines[0].Zip(line)
            .ToDictionary(cell => cell.First.Split(" [")[0], cell => cell.Second)),
    ];

    /// <summary>The value of a cell; null for an empty or censored one.</summary>
    public static double? Number(string cell) =>
        double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out double value) ? value : null;

    /// <summary>Some files round to ten digits.</summary>
    public static bool IsClose(double value, double other) =>
        Math.Abs(value - other) <= 1e-9 * Math.Max(Math.Abs(value), Math.Abs(other)) + 1e-15;

    /// <summary>The rows that have these cells.</summary>
    public Dictionary<string, string>[] Where(params (string Column, object? Value)[] cells) =>
        [.. Rows.Where(row => cells.All(cell => IsSame(row[cell.Column], cell.Value)))];

    /// <summary>How the file differs from one that has exactly one row with this key, and these values in it.</summary>
    public IEnumerable<string> Differences(
        (string Column, object? Value)[] key, params (string Column, object? Value)[] values)
    {
        string place = $"{name} at {string.Join(", ", key)}";
        return Where(key) is [var row]
            ? values.Where(cell => !IsSame(row[cell.Column], cell.Value))
                .Select(cell => $"{place}: {cell.Column} is '{row[cell.Column]}' instead of '{cell.Value}'")
            : [$"{place}: not exactly one row"];
    }

    private static bool IsSame(string cell, object? value) => value switch
    {
        // JSON has null for the open end of an interval.
        null or JsonElement { ValueKind: JsonValueKind.Null } => cell is "" or "inf" or "open",
        JsonElement { ValueKind: JsonValueKind.Number } json => IsSame(cell, json.GetDouble()),
        JsonElement { ValueKind: JsonValueKind.String } json => IsSame(cell, json.GetString()),
        JsonElement json => IsSame(cell, json.GetBoolean() ? 1 : 0),
        int whole => IsSame(cell, (double)whole),
        double number => Number(cell.TrimStart('>', '<', '=')) is { } written && IsClose(written, number),
        _ => cell == (string)value,
    };
}
