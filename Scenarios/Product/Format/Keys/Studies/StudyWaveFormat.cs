using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The waves of a study.</summary>
/// <param name="CumulativeShares">The cumulative share of each role after each wave, in millionths.</param>
/// <param name="IsOneByOne">Whether execution nodes have one wave each instead.</param>
internal sealed record WrittenWaves(IReadOnlyList<long> CumulativeShares, bool IsOneByOne = false)
{
    public static readonly WrittenWaves Default = new([250_000, 650_000, StudyFormat.OneInMillionths]);
}

/// <summary>The <c>waves</c> of a study, read as the cumulative share after each wave.</summary>
internal static class StudyWaveFormat
{
    public const string OneByOne = "one-by-one";

    private const int MaxWaves = 100;
    private const long AllNodes = StudyFormat.OneInMillionths;

    private const string Expected = $"a list such as [25%, 40%, rest], a number of waves, or {OneByOne}";

    /// <summary>One wave's share; null for <c>rest</c>.</summary>
    private static readonly ScalarShape<long?> Wave = new("a share such as 25%, or 'rest'", ParseWave,
        () => new JsonObject
        {
            ["anyOf"] = new JsonArray(
                ShareFormat.Share.Schema(isPartial: false), new JsonObject { ["const"] = "rest" }),
        });

    private static readonly MappedShape<IReadOnlyList<long?>, WrittenWaves> WaveList =
        new(new ListShape<long?>(Expected, Wave, 1, MaxWaves), (waves,
            node) => new WrittenWaves(CumulativeShares(waves, node)));

    private static readonly ScalarShape<string> ShortForm = new(Expected, text => text, () => new JsonObject
    {
        ["anyOf"] = new JsonArray(
            Scalars.WholeNumberIn(1, MaxWaves).Schema(isPartial: false), new JsonObject { ["const"] = OneByOne }),
    }.Also(Wave.Schema(isPartial: false)).Also(".+,.+"));

    public static readonly YamlShape<WrittenWaves> Shape = new EitherShape<WrittenWaves>(Expected,
        scalar: new MappedShape<string, WrittenWaves>(ShortForm, ParseShortForm), list: WaveList, mapping: null);

    private static long? ParseWave(string text)
    {
        if (Suggestions.FindSame(text, ["rest"]) is not null) return null;
        return text.Any(char.IsDigit)
            ? ShareFormat.Share.Parse(text)
            : throw new FormatException($"'{text}' is not a wave; write a share such as 25%, or 'rest'");
    }

    /// <summary>Parses <c>one-by-one</c>, a list without brackets, or a number of equal waves.</summary>
    private static WrittenWaves ParseShortForm(string text, YamlNode node)
    {
        if (Suggestions.IsSame(text, OneByOne)) return WrittenWaves.Default with { IsOneByOne = true };
        if (!text.Any(char.IsDigit) && !Suggestions.IsSame(text, "rest"))
            throw node.At.Error($"'{text}' names no waves; write {Expected}");
        bool isNumberOfWaves = Regex.IsMatch(text, @"^[0-9]+\z");
        if (!isNumberOfWaves)
            return WaveList.Read(new YamlList(node.At, [.. text.Split(',', StringSplitOptions.TrimEntries)
                .Select(part => (YamlScalar)node with { Text = part })]));
        int count = (int)Scalars.WholeNumberIn(1, MaxWaves).Read(node);
        return new WrittenWaves([.. Enumerable.Range(1, count).Select(wave => wave * AllNodes / count)]);
    }

    private static IReadOnlyList<long> CumulativeShares(IReadOnlyList<long?> waves, YamlNode node)
    {
        List<long> cumulative = [];
        foreach ((long? share, YamlNode written) in waves.Zip(node.ItemsOrSelf))
        {
            long before = cumulative.LastOrDefault();
            if (before == AllNodes)
                throw written.At.Error("the waves before this one include all nodes; remove it");
            if (share == 0) throw written.At.Error("this wave is empty; remove it");
            cumulative.Add(share is null ? AllNodes : before + share.Value);
            if (cumulative[^1] > AllNodes)
                throw written.At
                    .Error($"with this wave the shares add up to {Scalars.Percent.TextOf(cumulative[^1])}; each "
                    + "wave adds its share to those before, so write less, or 'rest'");
        }

        return cumulative[^1] == AllNodes
            ? cumulative
            : throw node.At
                .Error($"these waves include only {Scalars.Percent.TextOf(cumulative[^1])} of the nodes; end with "
                + "'rest' (for nodes that miss the rollout, write 'never: 5%' beside 'waves')");
    }
}
