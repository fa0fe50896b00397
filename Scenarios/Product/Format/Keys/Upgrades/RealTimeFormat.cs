using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The key <c>real-time</c> of a study, and the key of <c>upgrade</c> that it expands to: the blocks around
/// the upgrade height that time compression leaves in real time.</summary>
internal static class RealTimeFormat
{
    public static readonly Field<bool> InStudy = new("real-time", Applies.WithCompressedRestarts,
        Choices.Define("a period", [("throughout", false), ("around-height", true)]),
        "If operators restart verification nodes. throughout: time is not compressed. around-height: a long rollout is "
            + "compressed, but not these restarts, nor downtimes and swap delays.", defaultText: "around-height")
    { SharedBecause = "it decides the compression factor, which all sets share" };

    private static readonly ScalarShape<long> Blocks = Scalars.WholeNumberIn(0, 1_000_000_000_000);
    private static readonly Field<long> Boundary = new("height", Applies.Always, Blocks, "The upgrade height.",
        isRequired: true);
    private static readonly Field<long> BlocksBefore = new("blocks-before", Applies.Always, Blocks, "Blocks before it.",
        isRequired: true);
    private static readonly Field<long> BlocksAfter = new("blocks-after", Applies.Always, Blocks, "Blocks from it on.",
        isRequired: true);

    public static readonly Field<RealTimeHeights> Key = new("real-time", Applies.Always,
        new Section<RealTimeHeights>("the blocks in real time", [Boundary, BlocksBefore, BlocksAfter], section =>
            new RealTimeHeights(new Height((ulong)section.Get(Boundary)), (ulong)section.Get(BlocksBefore),
                (ulong)section.Get(BlocksAfter))),
        "Written by 'flowsim plan --expand', beside 'compressed'. In these blocks, verification nodes meet the second "
            + "image's real share of affected chunks.")
    { IsGenerated = true };

    /// <summary>The YAML value for <see cref="Key"/>.</summary>
    public static YamlMapping ToYaml(long boundary, long before, long after) =>
        Yaml.Mapping((Boundary.Key, boundary), (BlocksBefore.Key, before), (BlocksAfter.Key, after));

    /// <summary>An upgrade's real-time blocks, with the new image's rules at the real share of affected chunks and at
    /// the share that compression has raised; null without the key.</summary>
    public static RealTimeHeights? Resolve(WrittenUpgrade upgrade)
    {
        if (upgrade.RealTime is not { } heights) return null;
        if (upgrade is not { Strategy: HeightCoordinatedUpgrade, Images: [{ Behaviours.Count: 0 }, var newImage, ..] })
            throw upgrade.At.Error($"'{Key.Key}' needs the strategy hcu, from a first image without 'behaviours' to "
                + "a second one; remove the key");
        Image uncompressed = upgrade.RealImages is [_, var realNewImage, ..] ? realNewImage : newImage;
        return heights with { Real = uncompressed.ForEveryBlock, Raised = newImage.ForEveryBlock };
    }
}
