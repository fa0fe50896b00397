using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>waves</c>: the nodes that one stage of a rollout upgrades.</summary>
internal static class WaveFormat
{
    private const long Million = 1_000_000;

    private static readonly Field<SimDuration> Soak = new("soak", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "Soak time: the pause after the wave's last restart.")
    { DefaultInWords = "0s" };

    public static readonly IReadOnlyList<WaveKind> Kinds =
    [
        WaveKind.Of("canaries", Scalars.WholeNumberIn(1, 10_000), "This many nodes of each role.",
            (count, soak) => new Wave.Canaries((int)count, soak)),
        WaveKind.Of("share", Scalars.Percent, "This share of each role's nodes, in addition to earlier waves.",
            (share, soak) => new Wave.Share(share, soak)),
        WaveKind.Of("role", Choices.Define("a role", NodesFormat.Roles),
            "All nodes of this role that were in no earlier wave.",
            (role, soak) => new Wave.OfRole(role, soak)),
        WaveKind.Of("rest", RestShape, "All nodes that were in no earlier wave.", (_, soak) => new Wave.Rest(soak)),
    ];

    private static MappedShape<bool, bool> RestShape => new(Scalars.Truth, (isTrue, node) => isTrue
        ? true
        : throw node.At.Error("'rest: false' selects no nodes; remove this wave"));

    public static YamlShape<IReadOnlyList<Wave>> ShapeOf(IReadOnlyList<WaveKind> kinds)
    {
        Field[] keys = [.. kinds.Select(kind => kind.Key)];
        Wave ReadWave(SectionReader wave) =>
            kinds.First(kind => wave.Has(kind.Key)).Read(wave, wave.GetOrDefault(Soak, SimDuration.Zero));
        Section<Wave> section = new("a wave", [.. keys, Soak], ReadWave, exactlyOne: keys) { Advice = Advise };
        return new MappedShape<IReadOnlyList<Wave>, IReadOnlyList<Wave>>(
            new ListShape<Wave>("a list of waves", section, 1, 10_000) { Advice = Advise }, RejectSharesOver100Percent);

        static string? Advise(YamlNode node) =>
            node is YamlScalar { Text: "one-by-one" } ? KeyHints.OneByOneInScript : null;
    }

    public static IReadOnlyList<SourcePosition> PositionsOf(YamlNode? waves) =>
        waves is null ? [] : [.. waves.ItemsOrSelf.Select(item => item.At)];

    private static IReadOnlyList<Wave> RejectSharesOver100Percent(IReadOnlyList<Wave> waves, YamlNode node)
    {
        long totalPerMillion = 0;
        for (int i = 0; i < waves.Count; i++)
        {
            totalPerMillion += waves[i].RaisePerMillion;
            if (totalPerMillion > Million)
                throw node.ItemsOrSelf[i].At.Error("with this wave the shares add up to "
                    + System.FormattableString
                        .Invariant($"{totalPerMillion / 10_000m:0.####}% of the nodes; at most 100%"));
        }

        return waves;
    }
}
