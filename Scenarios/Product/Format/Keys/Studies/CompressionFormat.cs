using System.Text.Json.Nodes;
using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The key <c>time-compression</c> of a study, and the scenario key <c>compressed</c> that it expands to.
/// Compression divides operators' long intervals by a factor, so that a rollout of days simulates in minutes.</summary>
internal static class CompressionFormat
{
    public const int LargestFactor = 10_000;
    public const string Auto = "auto";

    private const long Billion = 1_000_000_000;

    private static readonly ScalarShape<long> FactorShape = Scalars.WholeNumberIn(1, LargestFactor);

    /// <summary>The compression factor; null means <c>auto</c>.</summary>
    public static readonly Field<long?> InStudy = new("time-compression", Applies.Always,
        new ScalarShape<long?>("'auto', or a whole factor such as 20", ParseFactor, () => new JsonObject
        {
            ["anyOf"] = new JsonArray(FactorShape.Schema(isPartial: false), new JsonObject { ["const"] = Auto }),
        }.Also($"{Spellings.Number}[kKM]? *[xX×]+")),
        "The factor by which operator time is compressed; 1 simulates every second.")
    {
        DefaultInWords = "auto: the largest factor that keeps downtime and detection short against the compressed "
            + "intervals, and 1 unless the rollout, a time offline or a backup's age reaches an hour",
        SharedBecause = "a difference in their rates could then come from the factor",
        Synonyms = ["compression", "compress", "factor", "speedup", "time-scale"],
    };

    private static readonly Field<long> FactorKey = new("by", Applies.Always, Scalars.WholeNumberIn(2, LargestFactor),
        "The factor by which the scenario's operator times have been divided.", isRequired: true);

    private static readonly Field<bool> Downtimes = new("downtimes", Applies.Always, Scalars.Truth,
        "Whether downtimes or swap delays have been shortened too; stalls are then not reported.")
    { DefaultInWords = "false" };

    private static readonly Field<bool> BeyondRule = new("beyond-rule", Applies.Always, Scalars.Truth,
        "Whether the factor is larger than the study's rule allows; reports then warn.")
    { DefaultInWords = "false" };

    private static readonly Field<SimDuration> RealDowntime = new("real-downtime", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(86_400)),
        "The real median of the operators' downtime, if that has been shortened and the swap delay has not. Stalls "
            + "then get their real length.");

    public static readonly Field<TimeCompression> Key = new("compressed", Applies.Always,
        new Section<TimeCompression>("a time compression", [FactorKey, Downtimes, BeyondRule, RealDowntime],
            section => new TimeCompression((int)section.Get(FactorKey))
            {
                ShortensDowntimes = section.GetOrDefault(Downtimes, false),
                ExceedsRule = section.GetOrDefault(BeyondRule, false),
                RealDowntime = section.Node(RealDowntime) is null ? null : section.Get(RealDowntime),
            }),
        "Written by 'flowsim plan --expand' for a compressed 'upgrade-study', and by 'flowsim brief'. It declares that "
            + "the scenario's times are already compressed: FlowSim raises the images' shares of chunks to match, and "
            + "reports divergence in real time.")
    { IsGenerated = true };

    /// <summary>The YAML value for <see cref="Key"/>.</summary>
    public static YamlMapping ToYaml(TimeCompression compression) => Yaml.Mapping((FactorKey.Key, compression.Factor),
        (Downtimes.Key, compression.ShortensDowntimes), (BeyondRule.Key, compression.ExceedsRule),
        (RealDowntime.Key, compression.RealDowntime));

    /// <summary>An upgrade with higher shares of affected chunks, since a time-compressed chunk stands for several real
    /// ones. Its restores also get the factor, which shortens the loading of their state.</summary>
    public static WrittenUpgrade? ScaledForCompression(WrittenUpgrade? upgrade, TimeCompression? compression)
    {
        if (upgrade is null || compression is not { Factor: var factor }) return upgrade;
        WrittenUpgrade scaled = upgrade with
        {
            RealImages = upgrade.Images,
            Images = [.. upgrade.Images.Select(image => WithRaisedShares(image, factor))],
        };
        if (upgrade.WrittenOperator is not { Restores: { } restores } operators || OldPlanning.RestoresWithoutLoading)
            return scaled;
        restores = restores with { Rate = restores.Rate with { Compression = factor } };
        return scaled with { WrittenOperator = operators with { Restores = restores } };
    }

    /// <summary>
    /// Returns 1 - (1 - s)^k for a share s and a factor k: the chance that any of the k real chunks behind a simulated
    /// one is affected. Uses integer arithmetic with 18 decimals, so that every platform gets the same run.
    /// </summary>
    public static long ScaledForCompression(long sharePerBillion, int factor)
    {
        Int128 one = Billion * Billion;
        Int128 unaffected = one;
        // Exponentiation by squaring.
        for (Int128 power = (Billion - sharePerBillion) * Billion; factor > 0; factor /= 2, power = power * power / one)
        {
            if (factor % 2 == 1) unaffected = unaffected * power / one;
        }

        return (long)((one - unaffected + Billion / 2) / Billion);
    }

    private static Image WithRaisedShares(Image image, int factor) => image with
    {
        Behaviours = [.. image.Behaviours.Select(entry => entry with
        {
            Behaviour = entry.Behaviour with
            {
                SensitivityPerBillion = ScaledForCompression(entry.Behaviour.SensitivityPerBillion, factor),
            },
        })],
        // A cold bug strikes for some blocks after a start. Neither those blocks nor the starts are compressed, so it
        // keeps its share.
        Bugs = [.. image.Bugs.Select(bug => bug.Conditions?.When is ProcessAge.Cold ? bug
            : bug with { ChancePerBillion = ScaledForCompression(bug.ChancePerBillion, factor) })],
    };

    private static long? ParseFactor(string text)
    {
        if (Suggestions.FindSame(text, [Auto]) is not null) return null;
        if (!text.Any(char.IsDigit))
            throw new FormatException($"'{text}' is not a factor; write 'auto', a number such as 20, or 1 for none");
        return FactorShape.Parse(text.TrimEnd('x', 'X', '×', ' '));
    }
}
