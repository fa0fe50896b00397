using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Records;

/// <summary>Serializes a record as one JSON object, a <see cref="RunJson"/>.</summary>
/// <remarks>The last member is a checksum of all preceding bytes.</remarks>
public static class RecordText
{
    private const string Family = "flowsim-run/";
    internal const string Format = Family + "3";

    /// <summary>The first release's format.</summary>
    private const string FirstFormat = Family + "1";

    private static readonly byte[] CheckKey = Encoding.ASCII.GetBytes(",\"check\":\"");

    public static byte[] Write(RunRecord record)
    {
        ReadOnlySpan<byte> open = JsonSerializer.SerializeToUtf8Bytes(
            RunJson.Of(Format, record), RecordJson.Default.RunJson).AsSpan()[..^1];
        return [.. open, .. EndOf(open)];
    }

    /// <summary>Parses a record file.</summary>
    /// <param name="key">The caller's scenario, set and seed. Only records of the first release store their
    /// own.</param>
    /// <exception cref="InvalidDataException">The bytes are damaged or of another format.</exception>
    public static RunRecord Read(byte[] bytes, RunKey key)
    {
        if (!IsWhole(bytes)) throw new InvalidDataException("the check value does not match");
        try
        {
            return FormatOf(bytes) switch
            {
                Format => JsonSerializer.Deserialize(bytes, RecordJson.Default.RunJson)!.Record(key),
                FirstFormat => FirstRecord.Read(JsonNode.Parse(bytes)!.AsObject()),
                _ => throw new InvalidDataException("a record of another format"),
            };
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or OverflowException or ArgumentException or IndexOutOfRangeException)
        {
            throw new InvalidDataException("a record of another format", e);
        }
    }

    /// <summary>Whether the bytes are a record in a later FlowSim version's format.</summary>
    public static bool IsOfAnotherVersion(byte[] bytes)
    {
        try
        {
            return FormatOf(bytes) is { } format && format.StartsWith(Family, StringComparison.Ordinal)
                && format is not (Format or FirstFormat);
        }
        catch (Exception damaged) when (damaged is JsonException or InvalidOperationException)
        {
            return false;
        }
    }

    /// <summary>Verifies the checksum without parsing the record.</summary>
    public static bool IsWhole(byte[] bytes)
    {
        int end = bytes.AsSpan().LastIndexOf(CheckKey);
        return end >= 0 && bytes.AsSpan(end).SequenceEqual(EndOf(bytes.AsSpan(0, end)));
    }

    /// <summary>Reads the delivery count of an intact record without parsing the rest.</summary>
    public static long DeliveriesIn(byte[] bytes)
    {
        var json = new Utf8JsonReader(bytes);
        while (json.TokenType is not JsonTokenType.PropertyName || !json.ValueTextEquals("deliveries")) json.Read();
        json.Read();
        return json.GetInt64();
    }

    /// <summary>The <c>format</c> member, if it comes first; otherwise null.</summary>
    private static string? FormatOf(byte[] bytes)
    {
        var json = new Utf8JsonReader(bytes);
        return json.Read() && json.Read() && json.ValueTextEquals("format") && json.Read() ? json.GetString() : null;
    }

    /// <summary>The record's trailer: checksum and closing brace.</summary>
    private static byte[] EndOf(ReadOnlySpan<byte> open) =>
        [.. CheckKey, .. Encoding.ASCII.GetBytes(Convert.ToHexStringLower(SHA256.HashData(open)) + "\"}\n")];
}

/// <summary>
/// Reads first-release records, which have coded metric names, numbered nodes and images, and their own run key.
/// </summary>
internal static class FirstRecord
{
    public static RunRecord Read(JsonObject run)
    {
        RunKey key = new((string)In(run, "scenario")!, (string)In(run, "set")!, (ulong)In(run, "seed"));
        run["metrics"] = new JsonObject(In(run, "metrics").AsObject().Select(metric =>
            KeyValuePair.Create(FirstNames.MetricNow(metric.Key) ?? metric.Key, metric.Value?.DeepClone())));
        JsonNode views = In(run, "views");
        views["leader"] = new JsonArray([.. In(views, "leader").AsArray().Select(Name)]);
        if (run["starts"] is JsonArray starts) run["starts"] = new JsonArray([.. starts.Select(Start)]);
        return run.Deserialize(RecordJson.Default.RunJson)!.Record(key) with { IsNamed = true };
    }

    /// <summary>
    /// Converts a process start to the current row layout. The old layout held at most two detections of a divergence:
    /// one by any detector, and one by the node itself.
    /// </summary>
    private static JsonArray Start(JsonNode? start)
    {
        JsonNode?[] row = [.. start!.AsArray().Select(cell => cell?.DeepClone())];
        JsonNode?[] found = row[14] is null ? [] : ["", row[15], row[14]];
        JsonNode?[] itself = row[16] is null || (double?)row[16] == (double?)row[14] ? []
            : ["", (int)Detector.Checker, row[16]];
        return new JsonArray([Name(row[1]), Name(row[3]), row[0], row[2], .. row[4..8], null, null, null, .. row[8..14],
            row[17], new JsonArray(), new JsonArray([.. found, .. itself])]);
    }

    private static JsonNode Name(JsonNode? number) => $"{number}";

    private static JsonNode In(JsonNode of, string name) => of[name] ?? throw new KeyNotFoundException(name);
}
