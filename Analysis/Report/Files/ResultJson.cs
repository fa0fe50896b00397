using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>A result as JSON: the properties of its records in camelCase, enumerated values in kebab-case.</summary>
public static partial class ResultJson
{
    private static readonly JsonSerializerOptions Options = new(Records.Default.Options)
    {
        // The JSON is never embedded in HTML, and should stay readable.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters =
        {
            new Names(), new NullableEnumConverter<VerdictKind>(), new NullableEnumConverter<Stratum>(),
            new NullableEnumConverter<StructuralZero>(),
            new NullableEnumConverter<SetPlace>(), new NullableEnumConverter<UnknownCause>(),
            new NullableEnumConverter<PairedDirection>(),
            new NullableEnumConverter<Period>(), new NullableEnumConverter<DecisionReason>(),
        },
    };

    /// <summary>Serializes a result, with a trailing line break.</summary>
    public static string Of(FileResult result) => JsonSerializer.Serialize(
        result with { Scenarios = [.. result.Scenarios.Select(ResultText.WithAnswer)] },
        (JsonTypeInfo<FileResult>)Options.GetTypeInfo(typeof(FileResult))) + "\n";

    /// <summary>Writes any enum in kebab-case. A converter factory would need reflection in the native build.</summary>
    private sealed class Names : JsonConverter<Enum>
    {
        public override bool CanConvert(Type typeToConvert) => typeToConvert.IsEnum;

        public override Enum Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException("Results are only written.");

        public override void Write(Utf8JsonWriter writer, Enum value, JsonSerializerOptions options) =>
            writer.WriteStringValue(JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString()));
    }

    /// <summary>Writes a nullable enum, as the generated converter cannot wrap <see cref="Names"/>.</summary>
    private sealed class NullableEnumConverter<T> : JsonConverter<T?>
        where T : struct, Enum
    {
        public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException("Results are only written.");

        public override void Write(Utf8JsonWriter writer, T? value, JsonSerializerOptions options)
        {
            if (value is { } known) new Names().Write(writer, known, options);
            else writer.WriteNullValue();
        }
    }

    [JsonSourceGenerationOptions(JsonSerializerDefaults.Web, WriteIndented = true, NewLine = "\n",
        GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(FileResult))]
    private sealed partial class Records : JsonSerializerContext;
}
