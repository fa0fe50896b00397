using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>The JSON form of a <see cref="RunRecord"/> and its <see cref="Measurement"/>, whose members of the same
/// names explain the values. Member names and order are part of the format, and a suffix such as <c>_ns</c> is the
/// unit. Nested parts are encoded by classes such as <see cref="HealthJson"/>.</summary>
internal sealed class RunJson
{
    public required string Format { get; init; }
    public required string Id { get; init; }
    public required string Build { get; init; }
    public required string Digest { get; init; }
    public required IReadOnlyList<MarkJson> Checkpoints { get; init; }
    public required long EndedAt_ns { get; init; }
    public required ulong HighestView { get; init; }
    public long? HaltedSince_ns { get; init; }
    public long? AwaitedTimeout_ns { get; init; }
    public long? UnsealedSince_ns { get; init; }
    public long? ForkedSince_ns { get; init; }
    public long? FinalizationOutage_ns { get; init; }
    public long? SealingOutage_ns { get; init; }
    public required long Deliveries { get; init; }
    public required long Events { get; init; }

    /// <summary>Metric values by name: a number or, if censored, an object keyed by the kind of bound.</summary>
    public required JsonElement Metrics { get; init; }

    public required FinalityJson Finality { get; init; }
    public required ViewsJson Views { get; init; }
    public JsonElement? Starts { get; init; }
    public JsonElement? Upgrade { get; init; }
    public JsonElement? Divergence { get; init; }
    public IReadOnlyList<int>? Latency_ms { get; init; }
    public JsonElement? Disruptions { get; init; }
    public JsonElement? Gossip { get; init; }
    public long? FinalizedBlocks { get; init; }

    /// <summary>Hashes of the values that users' rules returned, and how often those were clamped.</summary>
    public string? RuleAnswers { get; init; }
    public IReadOnlyList<long>? Clamps { get; init; }

    /// <summary>The time that cruise control spent at its limits.</summary>
    public IReadOnlyList<long>? SaturatedMs { get; init; }

    /// <summary>The time to seal, split into stages.</summary>
    public IReadOnlyList<long>? Budget { get; init; }

    /// <summary>How many nodes missed, refused or lost a live change.</summary>
    public IReadOnlyList<long>? Gaps { get; init; }

    /// <summary>The run's packed timeline.</summary>
    public byte[]? Course { get; init; }

    public JsonElement? Health { get; init; }
    public JsonElement? Change { get; init; }
    public JsonElement? Periods { get; init; }

    public static RunJson Of(string format, RunRecord record)
    {
        Measurement run = record.Measurement;
        return new RunJson
        {
            Format = format,
            Id = record.Id,
            Build = record.Build,
            Digest = record.Digest,
            Checkpoints =
                [.. record.Checkpoints.Select(checkpoint => new MarkJson(checkpoint.View.Value, checkpoint.Digest))],
            EndedAt_ns = record.EndedAtNanoseconds,
            HighestView = record.HighestView,
            HaltedSince_ns = run.Halted?.Since.Nanoseconds,
            AwaitedTimeout_ns = run.Halted?.Timeout?.Nanoseconds,
            UnsealedSince_ns = run.UnsealedSince?.Nanoseconds,
            ForkedSince_ns = run.ForkedSince?.Nanoseconds,
            FinalizationOutage_ns = run.Outages?.Finalization.Nanoseconds,
            SealingOutage_ns = run.Outages?.Sealing.Nanoseconds,
            Deliveries = record.Deliveries,
            Events = record.Events,
            Metrics = ToElement(new JsonObject(run.Values.Select(value =>
                KeyValuePair.Create(value.Name, ConvertMetric(value)))))!.Value,
            Finality = FinalityJson.Of(run.Finality),
            Views = ViewsJson.Of(run.Views),
            Starts = ToElement(UpgradeJson.ToJson(run.Starts)),
            Upgrade = ToElement(UpgradeJson.ToJson(run.Upgrade)),
            Divergence = ToElement(DivergenceJson.ToJson(run.Divergence)),
            Latency_ms = run.LatencyQuantiles.Count == 0 ? null : run.LatencyQuantiles,
            Disruptions = ToElement(DisruptionJson.ToJson(run.Disruptions)),
            Gossip = ToElement(GossipJson.ToJson(run)),
            FinalizedBlocks = run.FinalizedBlocks,
            RuleAnswers = run.RuleAnswers,
            Clamps = run.Clamps?.StoredNumbers,
            SaturatedMs = run.Saturation?.StoredNumbers,
            Budget = run.Budget?.StoredNumbers,
            Gaps = run.ChangeGaps?.Numbers,
            Course = run.PackedTimeline,
            Health = ToElement(HealthJson.ToJson(run.Health)),
            Change = ToElement(ChangeJson.ToJson(run.Change)),
            Periods = ToElement(PeriodJson.ToJson(run.Periods, hasCurves: true)),
        };
    }

    /// <summary>Converts to a record labelled with the caller's key.</summary>
    public RunRecord ToRecord(RunKey key) => new(Id, Build, Digest,
        [.. Checkpoints.Select(checkpoint => new Checkpoint(new View(checkpoint.View), checkpoint.Digest))],
        EndedAt_ns, HighestView, Deliveries, Events,
        new Measurement(key, [.. Metrics.EnumerateObject().Select(ConvertMetric)], Finality.ToHistogram(),
            Views.ToSeries())
        {
            Digest = Digest,
            Halted = HaltSince(HaltedSince_ns, AwaitedTimeout_ns),
            UnsealedSince = Time(UnsealedSince_ns),
            ForkedSince = Time(ForkedSince_ns),
            Outages = OutagesOf(FinalizationOutage_ns, SealingOutage_ns),
            Starts = UpgradeJson.ReadStarts(Starts),
            Upgrade = UpgradeJson.ReadTimeline(Upgrade, new SimTime(EndedAt_ns)),
            Divergence = DivergenceJson.Read(Divergence),
            LatencyQuantiles = Latency_ms ?? [],
            Disruptions = DisruptionJson.Read(Disruptions),
            SplitMesh = GossipJson.ReadSplitMesh(Gossip),
            ExceededUplink = GossipJson.ReadExceededUplink(Gossip),
            Oversized = GossipJson.ReadOversizedMessage(Gossip),
            FinalizedBlocks = FinalizedBlocks,
            RuleAnswers = RuleAnswers,
            Clamps = RuleClamps.Of(Clamps),
            Saturation = Saturation.Of(SaturatedMs),
            Budget = LatencyBudget.Of(Budget),
            ChangeGaps = ChangeGaps.Of(Gaps),
            PackedTimeline = Course,
            Change = ChangeJson.Read(Change),
            Periods = PeriodJson.Read(Periods),
            Health = HealthJson.Read(Health, new SimTime(EndedAt_ns)),
        });

    /// <summary>Maps NaN and infinity, which JSON lacks, to null.</summary>
    public static double? Real(double value) => double.IsFinite(value) ? value : null;

    public static double Real(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? double.NaN : value.GetDouble();

    public static SimTime? Time(long? nanoseconds) => nanoseconds is { } number ? new SimTime(number) : null;

    public static Halt? HaltSince(long? since, long? timeout) =>
        Time(since) is { } start ? new Halt(start, Time(timeout) - SimTime.Zero) : null;

    public static EndedOutages? OutagesOf(long? finalization, long? sealing) =>
        finalization is { } number ? new EndedOutages(new SimDuration(number), new SimDuration(sealing ?? 0)) : null;

    /// <summary>
    /// Converts a JsonNode, which is easier to build, to a JsonElement, which is much faster to read.
    /// </summary>
    private static JsonElement? ToElement(JsonNode? node) =>
        node is null ? null : JsonSerializer.SerializeToElement(node, RecordJson.Default.JsonNode);

    private static JsonNode? ConvertMetric(MetricValue value) => value.Censoring == CensoringKind.None
        ? Real(value.Value)
        : new JsonObject { [JsonNamingPolicy.CamelCase.ConvertName(value.Censoring.ToString())] = Real(value.Value) };

    private static MetricValue ConvertMetric(JsonProperty metric)
    {
        // Interned: with 100,000 runs in memory, metric names would dominate the heap.
        string name = string.Intern(metric.Name);
        if (metric.Value.ValueKind != JsonValueKind.Object) return new MetricValue(name, Real(metric.Value));
        JsonProperty bound = metric.Value.EnumerateObject().Single();
        return new MetricValue(name, Real(bound.Value), Enum.Parse<CensoringKind>(bound.Name, ignoreCase: true));
    }
}

/// <summary>JSON form of a <see cref="Checkpoint"/>.</summary>
internal sealed record MarkJson(ulong View, string Digest);

/// <summary>JSON form of a <see cref="DurationHistogram"/>.</summary>
internal sealed record FinalityJson(long Shortest_ns, long Longest_ns, long Overflow, long[] PerMillisecond)
{
    public static FinalityJson Of(DurationHistogram finality) => new(finality.Shortest.Nanoseconds,
        finality.Longest.Nanoseconds, finality.Overflow,
        [.. Enumerable.Range(0, finality.UsedBins).Select(finality.CountAt)]);

    public DurationHistogram ToHistogram() => DurationHistogram.Of(
        PerMillisecond, Overflow, new SimDuration(Shortest_ns), new SimDuration(Longest_ns));
}

/// <summary>JSON form of a <see cref="ViewSeries"/>, one list per column.</summary>
internal sealed record ViewsJson(
    int Stride, List<ulong> View, List<string> Leader, List<double> Published_s, List<double> Entered_s,
    List<double> Duration_s, List<double> Error_s, List<double> Target_s, List<double> Delay_s,
    List<double> Finality_s, List<int> Finalized)
{
    // Optional columns: omitted if they have no value.
    public List<double>? PTerm_s { get; init; }
    public List<double>? ITerm_s { get; init; }
    public List<double>? DTerm_s { get; init; }
    public List<int?>? Timeouts { get; init; }
    public List<int?>? EndedByTc { get; init; }
    public List<double>? PromptDuration_s { get; init; }
    public List<int?>? Offline { get; init; }
    public List<double>? ClockOffset_s { get; init; }
    public IReadOnlyList<ControllerSetting>? Settings { get; init; }

    public static ViewsJson Of(ViewSeries views)
    {
        return new ViewsJson(views.Stride, Column(row => row.View), Column(row => row.Leader),
            Column(row => row.PublishedSeconds), Column(row => row.EnteredSeconds),
            Column(row => row.DurationSeconds), Column(row => row.ErrorSeconds), Column(row => row.TargetSeconds),
            Column(row => row.DelaySeconds), Column(row => row.FinalitySeconds), Column(row => row.Finalized ? 1 : 0))
        {
            PTerm_s = OptionalReals(row => row.PTermSeconds),
            ITerm_s = OptionalReals(row => row.ITermSeconds),
            DTerm_s = OptionalReals(row => row.DTermSeconds),
            Timeouts = OptionalCounts(row => row.Timeouts),
            EndedByTc = OptionalCounts(row => row.EndedByTc switch { true => 1, false => 0, null => null }),
            PromptDuration_s = OptionalReals(row => row.PromptDurationSeconds),
            Offline = OptionalCounts(row => row.Offline),
            ClockOffset_s = views.Rows.All(row => row.ClockOffsetSeconds == 0) ? null
                : Column(row => row.ClockOffsetSeconds),
            Settings = views.Settings.Count == 0 ? null : views.Settings,
        };

        List<double>? OptionalReals(Func<ViewRow, double> selector) =>
            views.Rows.All(row => double.IsNaN(selector(row))) ? null : Column(selector);

        List<int?>? OptionalCounts(Func<ViewRow, int?> selector) =>
            views.Rows.All(row => selector(row) is null) ? null : Column(selector);

        List<T> Column<T>(Func<ViewRow, T> selector) => [.. views.Rows.Select(selector)];
    }

    public ViewSeries ToSeries()
    {
        var rows = new ViewRow[View.Count];
        for (int i = 0; i < rows.Length; i++)
        {
            rows[i] = new ViewRow(View[i], Leader[i], Published_s[i], Entered_s[i], Duration_s[i], Error_s[i],
                Target_s[i], Delay_s[i], Finality_s[i], Finalized[i] != 0)
            {
                PTermSeconds = PTerm_s?[i] ?? double.NaN,
                ITermSeconds = ITerm_s?[i] ?? double.NaN,
                DTermSeconds = DTerm_s?[i] ?? double.NaN,
                Timeouts = Timeouts?[i],
                EndedByTc = EndedByTc?[i] is { } ended ? ended != 0 : null,
                PromptDurationSeconds = PromptDuration_s?[i] ?? double.NaN,
                Offline = Offline?[i],
                ClockOffsetSeconds = ClockOffset_s?[i] ?? 0,
            };
        }

        return new ViewSeries(Stride, rows) { Settings = Settings ?? [] };
    }
}

/// <summary>Source-generated serializer, needed for ahead-of-time compilation.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true, Converters = [typeof(RealJson)])]
[JsonSerializable(typeof(RunJson))]
[JsonSerializable(typeof(JsonNode))]
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class RecordJson : JsonSerializerContext;

/// <summary>Writes non-finite doubles as null, and reads null as NaN.</summary>
internal sealed class RealJson : JsonConverter<double>
{
    public override bool HandleNull => true;

    public override double Read(ref Utf8JsonReader json, Type type, JsonSerializerOptions options) =>
        json.TokenType == JsonTokenType.Null ? double.NaN : json.GetDouble();

    public override void Write(Utf8JsonWriter json, double value, JsonSerializerOptions options)
    {
        if (RunJson.Real(value) is { } number) json.WriteNumberValue(number);
        else json.WriteNullValue();
    }
}
