using System.Text;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Picks block headers, Prometheus series and error responses out of JSON tokens, at any depth.</summary>
/// <remarks>A stack of frames holds the known keys of each open object. When an object closes, those decide what it
/// was: a header has a height and a time, and a series is <c>{ "metric": { LABELS }, "values": [[TIME, "VALUE"], …]
/// }</c>, or has a single <c>value</c>.</remarks>
/// <param name="use">Records the error responses.</param>
internal sealed class JsonRecords(string file, HeaderList headers, MetricSamples metrics, DataUse use)
{
    private const int MaxKeyLength = 32;

    /// <summary>The keys that are read, in lower case and without punctuation.</summary>
    private static readonly string[] Keys =
    [
        .. HeaderList.FieldNames.SelectMany(names => names),
        "nanos", "metric", "values", "value", "result", "resulttype", "code", "message", "error", "warnings",
    ];

    private static readonly Dictionary<string, int>.AlternateLookup<ReadOnlySpan<char>> KeyIndexes = Keys.Index()
        .ToDictionary(key => key.Item, key => key.Index)
        .GetAlternateLookup<ReadOnlySpan<char>>();

    private static readonly int[][] KeysOfField =
        [.. HeaderList.FieldNames.Select(names => names.Select(name => KeyIndexes[name]).ToArray())];

    /// <summary>The stack of open objects and arrays. Frames from <see cref="depth"/> on are kept for reuse.</summary>
    private readonly List<Frame> frames = [];
    private int depth;
    /// <summary>The index in <c>Keys</c> of the next value's key; -1 if that key is not read.</summary>
    private int key = -1;

    /// <summary>The next value's key if that is the name of a Prometheus label; otherwise null.</summary>
    private string? label;

    /// <summary>The number of headers, series and error responses found so far.</summary>
    public int Count { get; private set; }

    /// <summary>Whether the next token's position is needed.</summary>
    public bool NeedsPosition => key >= 0;

    /// <summary>Discards the open objects after truncated JSON.</summary>
    public void Abandon() => (depth, key, label) = (0, -1, null);

    /// <summary>Takes the reader's current token.</summary>
    /// <exception cref="ScenarioException">A header has a value that is not a number or not a time.</exception>
    public void Take(ref Utf8JsonReader reader, SourcePosition at)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.PropertyName:
                label = frames[depth - 1].Name is "metric" ? ReadText(ref reader) : null;
                key = label is null ? KeyIndexOf(reader.ValueSpan) : -1;
                return;
            case JsonTokenType.StartObject or JsonTokenType.StartArray:
                if (depth == frames.Count) frames.Add(new Frame());
                frames[depth++].Reset(key, at, Count);
                break;
            case JsonTokenType.EndObject:
                CloseObject(frames[--depth]);
                break;
            case JsonTokenType.EndArray:
                CloseArray(frames[--depth]);
                break;
            case JsonTokenType.String or JsonTokenType.Number:
                TakeValue(ref reader, at, frames[depth - 1]);
                break;
        }

        (key, label) = (-1, null);
    }

    /// <summary>Takes a string or number: a label's value, a known key's value, a Prometheus warning, or a sample's
    /// time or value. Other values are ignored.</summary>
    private void TakeValue(ref Utf8JsonReader reader, SourcePosition at, Frame frame)
    {
        if (label is not null) (frame.Labels ??= new(StringComparer.Ordinal))[label] = ReadText(ref reader);
        else if (key >= 0) frame.Values[key] = new YamlScalar(at, ReadText(ref reader).Trim(), IsQuoted: true);
        else if (frame.Name is "warnings")
            use.Ignore(IgnoredAs.FailedRequest, file + " warnings",
                $"{frame.At}: the response may be incomplete: {DataUse.Excerpt(ReadText(ref reader))}");
        else if (SeriesDepth(depth - 1) >= 0 && frame.PairCount < frame.TimeAndValue.Length)
            frame.TimeAndValue[frame.PairCount++] = NumberOrNaN(reader.ValueSpan);
    }

    private static double NumberOrNaN(ReadOnlySpan<byte> text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
            ? number
            : double.NaN;

    /// <summary>
    /// The nesting depth of the Prometheus series that owns a sample array; -1 if the array is not a sample.
    /// </summary>
    /// <param name="array">The array's nesting depth.</param>
    private int SeriesDepth(int array)
    {
        if (array >= 1 && frames[array].Name is "value") return array - 1;
        return array >= 2 && frames[array - 1].Name is "values" ? array - 2 : -1;
    }

    /// <summary>Notes a query's empty <c>result</c>, or adds a sample <c>[TIME, "VALUE"]</c> to its series.</summary>
    private void CloseArray(Frame array)
    {
        if (array.Name is "result" && !HasRecords(array) && depth > 0) frames[depth - 1].IsEmptyResult = true;
        bool hasTimeAndValue = array.PairCount >= array.TimeAndValue.Length;
        int seriesDepth = hasTimeAndValue ? SeriesDepth(depth) : -1;
        if (seriesDepth < 0) return;
        Frame series = frames[seriesDepth];
        if (series.Labels is { } labels && !MetricSamples.IsNeeded(labels)) return;
        metrics.CountSample(file);
        (series.Samples ??= []).Add(new MetricSample(array.TimeAndValue[0], array.TimeAndValue[1]));
    }

    /// <summary>Takes the object as the first of these that it can be: a series' labels, a series, a header, a header's
    /// protobuf timestamp, or a failed response.</summary>
    private void CloseObject(Frame frame)
    {
        Frame? outer = depth > 0 ? frames[depth - 1] : null;
        if (frame.Name is "metric" && outer is not null) outer.Labels = frame.Labels ?? new(StringComparer.Ordinal);
        else if (frame.Labels is { } labels) AddSeries(frame, labels);
        else if (frame[HeaderField.Height] is { } height && frame[HeaderField.Time] is { } time)
            AddHeader(frame, height, time);
        else if (outer is not null && frame.HasTimeKey && frame["seconds"] is { } wholeSeconds)
            outer.Values[frame.Key] = ReadProtobufTimestamp(wholeSeconds, frame["nanos"]);
        else if (!HasRecords(frame)) ReportFailedResponse(frame);
    }

    /// <summary>Whether a header, series or error response was found inside an object or array.</summary>
    private bool HasRecords(Frame frame) => Count > frame.CountBefore;

    private void AddSeries(Frame frame, SortedDictionary<string, string> labels)
    {
        MetricSeries? series = metrics.SeriesOf(file, labels);
        foreach (MetricSample sample in frame.Samples ?? []) series?.Add(sample.Seconds, sample.Value);
        Count++;
    }

    /// <summary>Joins the two fields of a protobuf timestamp into one value, in seconds.</summary>
    private static YamlScalar ReadProtobufTimestamp(YamlScalar wholeSeconds, YamlScalar? nanos)
    {
        double seconds = Timestamps.ParseSeconds(wholeSeconds)
            + (nanos is null ? 0 : Timestamps.ParseSeconds(nanos) / 1e9);
        return wholeSeconds with { Text = seconds.ToString("R", CultureInfo.InvariantCulture) };
    }

    /// <summary>Reports an object without records if it is an error message or an empty query result.</summary>
    private void ReportFailedResponse(Frame response)
    {
        if ((response["error"] ?? response["message"]) is { Text.Length: > 0 } error
            && (depth == 0 || response.Name is "error" || response["code"] is not null))
            use.Ignore(IgnoredAs.FailedRequest, file + " errors", $"{error.At}: a request failed: "
                + DataUse.Excerpt(response["code"] is { } code ? $"error {code.Text}, {error.Text}" : error.Text));
        else if (response.IsEmptyResult && response["resulttype"] is { } type)
            use.Ignore(IgnoredAs.EmptyResult, file,
                $"{type.At}: the query returned no series; check the metric name and the time range");
        else return;
        Count++;
    }

    private void AddHeader(Frame frame, YamlScalar height, YamlScalar time)
    {
        Header header = headers.Parse(height, time, frame[HeaderField.View], frame[HeaderField.Proposer]);
        // A full gRPC block repeats the height and time of the header within it.
        if (HasRecords(frame) && headers.Current is [.., var inner])
        {
            if (inner.Height == header.Height)
                headers.Current[^1] =
                    inner with { View = inner.View ?? header.View, Proposer = inner.Proposer ?? header.Proposer };
            return;
        }

        headers.Add(header, frame[HeaderField.Chain]?.Text);
        Count++;
    }

    /// <summary>A key's index in <c>Keys</c>, ignoring case and punctuation; -1 if it is not read.</summary>
    private static int KeyIndexOf(ReadOnlySpan<byte> name)
    {
        if (name.Length > MaxKeyLength) return -1;
        Span<char> letters = stackalloc char[MaxKeyLength];
        int length = 0;
        foreach (byte character in name)
        {
            // Setting this bit puts an ASCII letter in lower case, and leaves a digit as it is.
            if (char.IsAsciiLetterOrDigit((char)character)) letters[length++] = (char)(character | 0x20);
        }

        return KeyIndexes.TryGetValue(letters[..length], out int index) ? index : -1;
    }

    private static string ReadText(ref Utf8JsonReader reader)
    {
        try
        {
            return reader.ValueIsEscaped ? reader.GetString()! : Encoding.UTF8.GetString(reader.ValueSpan);
        }
        catch (InvalidOperationException invalid)
        {
            throw new JsonException("a string is not Unicode", invalid);
        }
    }

    /// <summary>An open object or array, with the values read so far.</summary>
    private sealed class Frame
    {
        public YamlScalar?[] Values { get; } = new YamlScalar?[Keys.Length];

        /// <summary>The time and value of a Prometheus sample.</summary>
        public double[] TimeAndValue { get; } = new double[2];

        /// <summary>How many entries of <see cref="TimeAndValue"/> have been read.</summary>
        public int PairCount { get; set; }

        /// <summary>The index in <c>Keys</c> of this object's or array's key; -1 if that key is not read.</summary>
        public int Key { get; private set; }

        public string? Name => Key < 0 ? null : Keys[Key];

        /// <summary>Whether this object is the value of a header's time field.</summary>
        public bool HasTimeKey => KeysOfField[(int)HeaderField.Time].Contains(Key);

        public SourcePosition At { get; private set; }

        /// <summary>The number of records that had been found when it opened.</summary>
        public int CountBefore { get; private set; }

        public bool IsEmptyResult { get; set; }

        public SortedDictionary<string, string>? Labels { get; set; }

        public List<MetricSample>? Samples { get; set; }

        public YamlScalar? this[string name] => Values[KeyIndexes[name]];

        public YamlScalar? this[HeaderField field]
        {
            get
            {
                foreach (int index in KeysOfField[(int)field])
                {
                    if (Values[index] is { } value) return value;
                }

                return null;
            }
        }

        public void Reset(int key, SourcePosition at, int count)
        {
            Array.Clear(Values);
            (Key, At, CountBefore, PairCount, IsEmptyResult, Labels, Samples) = (key, at, count, 0, false, null, null);
        }
    }
}
