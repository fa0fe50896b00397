using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The nodes of each role that get the new image before a study's first wave.</summary>
/// <param name="Count">How many; 0 if a share is given.</param>
/// <param name="SharePerMillion">Their share in millionths; 0 if a count is given.</param>
/// <param name="Soak">How long they run before the first wave; null for the default.</param>
internal sealed record StudyCanary(int Count, long SharePerMillion, SimDuration? Soak)
{
    /// <summary>The number of canaries among a role's nodes; at least one.</summary>
    public int CountAmong(int nodeCount)
    {
        long roundedShareOfNodes =
            (nodeCount * SharePerMillion + StudyFormat.OneInMillionths / 2) / StudyFormat.OneInMillionths;
        return int.Clamp(Count + (int)roundedShareOfNodes, 1, nodeCount);
    }
}

/// <summary>The key <c>canary</c> of a study's rollout.</summary>
internal static class CanaryFormat
{
    private const string Expected = "a count such as 1, a share such as 10%, { count: 1, soak: 1m }, or 'none'";

    private static readonly ScalarShape<long> NodeCount = Scalars.WholeNumberIn(0, 1_000);

    private static readonly Field<long> Count = new("count", Applies.Always, NodeCount, "This many nodes of each role.",
        defaultText: "1")
    {
        Synonyms = ["nodes", "canaries"],
    };

    private static readonly Field<long> Share = new("share", Applies.Always, ShareFormat.Share,
        "Instead of 'count': this share of each role's nodes, and at least one.");

    private static readonly Field<SimDuration> Soak = new("soak", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(30 * 86_400)),
        "Soak time: the pause between the canaries' wave and the first other one. It includes the canaries' "
        + "start-up, unless 'wait-for' is caught-up.")
    {
        DefaultInWords = "the rollout's 'soak', or else the time for one wave",
        CompressedIntervalName = "the soak time",
        Synonyms = ["soak-time"],
    };

    private static readonly ScalarShape<StudyCanary?> ShortForm = new(Expected, Parse, () => new JsonObject
    {
        ["anyOf"] = new JsonArray(NodeCount.Schema(isPartial: false), ShareFormat.Share.Schema(isPartial: false),
            new JsonObject { ["type"] = "boolean" }, new JsonObject { ["const"] = "none" }),
    });

    public static readonly Field<StudyCanary?> Key = new("canary", Applies.WithWaves,
        new EitherShape<StudyCanary?>(Expected, scalar: ShortForm, list: null,
            mapping: new Section<StudyCanary?>("the canaries of a study", [Count, Share, Soak], Build)),
        "Nodes of each role that get the new image in an extra wave before the others. The rollout then has "
            + "'gate: true', unless it names another. "
            + "A count or share alone has the default soak time, also in a set.", defaultText: "none")
    {
        Alias = "canary",
        Label = "Canaries",
        SliderStops = "none 1 2 3 4 5",
        Synonyms = ["canaries"],
    };

    private static StudyCanary? Build(SectionReader section)
    {
        if (section.Has(Count) && section.Has(Share))
            throw section
                .Error("'count' and 'share' are mutually exclusive; keep one, also between a set and its study",
                Share);
        long defaultCount = section.Has(Share) ? 0 : 1;
        return CanaryOrNone(section.GetOrDefault(Count, defaultCount), section.GetOrDefault(Share, 0), section.Has(Soak)
            ? section.Get(Soak) : null);
    }

    private static StudyCanary? Parse(string text)
    {
        if (Suggestions.FindSame(text, ["none", "false", "no", "off"]) is not null) return null;
        if (Suggestions.FindSame(text, ["true", "yes", "on"]) is not null)
            return CanaryOrNone(count: 1, share: 0, soak: null);
        if (!text.Any(char.IsDigit) || char.IsLetter(text[^1]))
            throw new FormatException($"'{text}' is not {Expected}");
        return text.All(char.IsAsciiDigit)
            ? CanaryOrNone(NodeCount.Parse(text), share: 0, soak: null)
            : CanaryOrNone(count: 0, ShareFormat.Share.Parse(text), soak: null);
    }

    private static StudyCanary? CanaryOrNone(long count, long share, SimDuration? soak) =>
        count + share == 0 ? null : new StudyCanary((int)count, share, soak);
}
