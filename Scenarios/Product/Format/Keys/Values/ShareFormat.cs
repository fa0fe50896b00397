using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Shares in millionths, written as a percentage or as a fraction.</summary>
internal static class ShareFormat
{
    /// <summary>Slider positions for a share of chunks.</summary>
    public const string ChunkSliderStops = "0.01% 0.03% 0.1% 0.3% 0.5% 1% 2% 3% 5% 10% 20% 30% 50% 100%";

    private const long Million = 1_000_000;

    /// <summary>A share. A bare <c>1</c> is rejected, as it could mean 1% or 100%.</summary>
    public static readonly ScalarShape<long> Share =
        new("a share such as 1% or 0.01", text => Parse(text, 0.999999m), () => Schema(0.999999));

    /// <summary>A probability, for which a bare <c>1</c> means certainty.</summary>
    public static readonly ScalarShape<long> Probability =
        new("a probability such as 40% or 0.4", text => Parse(text, 1), () => Schema(1));

    /// <summary>A <see cref="Share"/> whose error for a list advises a sweep.</summary>
    public static readonly ScalarShape<long> OfChunks =
        new(Share.Expected, Share.Parse, () => Share.Schema(isPartial: false))
        {
            Advice = node => node is YamlList { Items.Count: > 1 }
                ? "to compare several shares, write them beside 'upgrade-study', as in "
                    + "'sweep: { chunks-affected: [0.1%, 1%] }'"
                : null,
        };

    private static JsonObject Schema(double maxFraction) => new()
    {
        ["anyOf"] = new JsonArray(Scalars.Percent.Schema(isPartial: false),
            new JsonObject { ["type"] = "number", ["minimum"] = 0, ["maximum"] = maxFraction }),
    };

    /// <summary>Parses a fraction. Anything else goes to the parser of percentages, which also reports the
    /// errors.</summary>
    private static long Parse(string text, decimal maxFraction)
    {
        if (Numeral.Normalize(text) is not { } numeral
            || !decimal.TryParse(numeral, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal fraction)
            || fraction < 0 || (fraction >= 1 && fraction > maxFraction)) return Scalars.Percent.Parse(text);
        return decimal.IsInteger(fraction * Million) ? (long)(fraction * Million)
            : throw new FormatException($"{text} is too precise; the smallest step is 0.0001%, one in a million");
    }
}
