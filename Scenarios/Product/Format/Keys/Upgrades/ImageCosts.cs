using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The <c>processing</c> key of a node image, which replaces or multiplies the scenario's processing times.
/// </summary>
internal sealed class ImageCosts
{
    private const long LargestFactor = 1_000;

    /// <summary>The largest value of any distribution that a scenario can specify, in nanoseconds.</summary>
    private const long MaxNanoseconds = 1_200_000_000_000_000_000;

    private const string Expected =
        "a factor such as 1.5x, a duration such as 5ms, or one of {uniform}, {exponential}, {lognormal}";

    /// <summary>A distribution, read as a change that ignores the scenario's time.</summary>
    private static readonly YamlShape<Func<Quantiles, Quantiles>> Replacement =
        new MappedShape<Quantiles, Func<Quantiles, Quantiles>>(Distributions.OfDurations,
            (quantiles, _) => _ => quantiles);

    /// <summary>An image's cost, read as a function from the scenario's time to the image's.</summary>
    internal static readonly YamlShape<Func<Quantiles, Quantiles>> FactorOrReplacement =
        new EitherShape<Func<Quantiles, Quantiles>>(
            Expected,
            scalar: new MappedShape<string, Func<Quantiles, Quantiles>>(
                new ScalarShape<string>("a factor such as 1.5x, or a duration such as 5ms", text => text, ScalarSchema),
                ParseChange),
            list: null, mapping: Replacement)
        {
            Advice = node => node is YamlList ? Distributions.OfDurations.Advice?.Invoke(node) : null
        };

    private static readonly Field<Func<Quantiles, Quantiles>>[] Fields =
    [
        .. ProcessingFormat.Costs.Select(cost => new Field<Func<Quantiles, Quantiles>>(cost.Field.Key,
            Applies.InImage(cost), FactorOrReplacement, $"Replaces or multiplies the scenario's '{cost.Field.Key}'.")),
    ];

    public static readonly Section<ImageCosts> Section = new("the processing of an image", Fields,
        section => new ImageCosts(section))
    {
        KeyAdvice = entry => entry.Key.Text is "cores"
            ? "cores belong to the machine, not to the image; write them under the scenario's 'processing'"
            : null,
    };

    /// <summary>Caches the results of <see cref="ApplyTo"/>, as hashing a distribution for every run is slow.</summary>
    private readonly ConditionalWeakTable<ProcessingSpec, ProcessingSpec> cache = [];

    private readonly (Setting<ProcessingSpec, Quantiles> Cost, Func<Quantiles, Quantiles> Change)[] changes;

    private ImageCosts(SectionReader section)
    {
        changes = [.. ProcessingFormat.Costs.Zip(Fields, (cost, field) => (cost, field))
            .Where(entry => section.Has(entry.field)).Select(entry => (entry.cost, section.Get(entry.field)))];
        Written = section.Only(Fields);
    }

    public YamlMapping Written { get; }

    /// <summary>Describes the overrides, as in <c>validate 2x, execute-block 300ms</c>.</summary>
    public string Text =>
        string
            .Join(", ", Written.Entries.Select(entry => $"{entry.Key.Text} {FlowText.FormatWithBraces(entry.Value)}"));

    /// <summary>The costs per image; null if no image overrides them.</summary>
    public static IReadOnlyList<ProcessingSpec>? PerImage(WrittenUpgrade? upgrade, ProcessingSpec setCosts) =>
        upgrade?.WrittenImages.Any(image => image.Costs is not null) == true
            ? [.. upgrade.WrittenImages.Select(image => image.Costs?.ApplyTo(setCosts) ?? setCosts)]
            : null;

    /// <summary>Applies the image's overrides to the scenario's processing times.</summary>
    public ProcessingSpec ApplyTo(ProcessingSpec original) => cache.GetValue(original, spec =>
    {
        foreach ((Setting<ProcessingSpec, Quantiles> cost, Func<Quantiles, Quantiles> change) in changes)
            spec = cost.With(spec, change(cost.ValueIn(spec)));
        return spec;
    });

    /// <summary>Whether a value multiplies a time instead of replacing it.</summary>
    public static bool IsFactor(YamlNode value) => value is YamlScalar word && FactorIn(word.Text) is not null;

    private static Func<Quantiles, Quantiles> ParseChange(string text, YamlNode node)
    {
        if (FactorIn(text) is { } number)
        {
            long factor = Scalars.Millionths(LargestFactor).Read((YamlScalar)node with { Text = number });
            return original => original.Times(factor, MaxNanoseconds);
        }

        bool isBareNumberOrPercentage = Regex.IsMatch(text, @"^[+-]?[0-9.,]+ *%?\z");
        if (isBareNumberOrPercentage && !Replacement.Accepts(node))
            throw node.At.Error($"'{text}' is neither a factor nor a duration; write for instance 1.5x for 50% more "
                + "time than the scenario's 'processing' has, or 5ms");
        return Replacement.Read(node);
    }

    /// <summary>The number in <c>1.5x</c> or <c>x1.5</c>; null if the text is no factor.</summary>
    private static string? FactorIn(string text) =>
        Regex.Match(text, @"^(?:(?<n>-?[0-9.,]+) *[xX×]|[xX×] *(?<n>[0-9.,]+))\z") is { Success: true } factor
            ? factor.Groups["n"].Value
            : null;

    private static JsonObject ScalarSchema() => new JsonObject
    {
        ["anyOf"] = new JsonArray(new JsonObject { ["type"] = "string", ["pattern"] = @"^[0-9]+(\.[0-9]+)?x$" },
            Scalars.Duration(SimDuration.Zero, SimDuration.Zero).Schema(isPartial: false)),
    }.Also("[0-9.,]+ *[xX×]|[xX×] *[0-9.,]+");
}
