using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The nodes of each role that get the new image before a study's first wave.</summary>
/// <param name="Count">How many; 0 if a share is given.</param>
/// <param name="Share">Their share in millionths; 0 if a count is given.</param>
/// <param name="Soak">How long they run before the first wave; null for the default.</param>
internal sealed record StudyCanary(int Count, long Share, SimDuration? Soak)
{
    /// <summary>The number of canaries among a role's nodes; at least one.</summary>
    public int Among(int nodes)
    {
        long roundedShareOfNodes = (nodes * Share + StudyFormat.Everything / 2) / StudyFormat.Everything;
        return int.Clamp(Count + (int)roundedShareOfNodes, 1, nodes);
    }
}

/// <summary>The key <c>canary</c> of a study's rollout.</summary>
internal static class CanaryFormat
{
    private const string Expected = "a count such as 1, a share such as 10%, { count: 1, soak: 1m }, or 'none'";

    private static readonly ScalarShape<long> Whole = Scalars.Whole(0, 1_000);

    private static readonly Field<long> Count = new("count", Applies.Always, Whole, "This many nodes of each role.",
        usual: "1")
    {
        Synonyms = ["nodes", "canaries"],
    };

    private static readonly Field<long> Share = new("share", Applies.Always, ShareFormat.Share,
        "Instead of 'count': this share of each role's nodes, and at least one.");

    private static readonly Field<SimDuration> Soak = new("soak", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(30 * 86_400)),
        "Soak time: the pause between the canaries' wave and the first other one. It includes the canaries' start-up, "
        + "unless 'wait-for' is caught-up. Default the rollout's 'soak', or else the time for one wave.")
    {
        CompressedAs = "the soak time",
        Synonyms = ["soak-time"],
    };

    private static readonly ScalarShape<StudyCanary?> ShortForm = new(Expected, Parse, () => new JsonObject
    {
        ["anyOf"] = new JsonArray(Whole.Schema(isPartial: false), ShareFormat.Share.Schema(isPartial: false),
            new JsonObject { ["type"] = "boolean" }, new JsonObject { ["const"] = "none" }),
    });

    public static readonly Field<StudyCanary?> Key = new("canary", Applies.WithWaves,
        new EitherShape<StudyCanary?>(Expected, scalar: ShortForm, list: null,
            mapping: new Section<StudyCanary?>("the canaries of a study", [Count, Share, Soak], Build)),
        "Nodes of each role that get the new image in an extra wave before the others. The rollout then has "
            + "'gate: true', unless it names another. "
            + "A count or share alone has the default soak time, also in a set.", usual: "none")
    {
        Alias = "canary",
        Label = "Canaries",
        Stops = "none 1 2 3 4 5",
        Synonyms = ["canaries"],
    };

    private static StudyCanary? Build(SectionReader at)
    {
        if (at.Has(Count) && at.Has(Share))
            throw at.Error("'count' and 'share' are mutually exclusive; keep one, also between a set and its study",
                Share);
        long defaultCount = at.Has(Share) ? 0 : 1;
        return Read(at.Or(Count, defaultCount), at.Or(Share, 0), at.Has(Soak) ? at.Get(Soak) : null);
    }

    private static StudyCanary? Parse(string text)
    {
        if (Suggestions.Same(text, ["none", "false", "no", "off"]) is not null) return null;
        if (Suggestions.Same(text, ["true", "yes", "on"]) is not null) return Read(count: 1, share: 0, soak: null);
        if (!text.Any(char.IsDigit) || char.IsLetter(text[^1]))
            throw new FormatException($"'{text}' is not {Expected}");
        return text.All(char.IsAsciiDigit)
            ? Read(Whole.Parse(text), share: 0, soak: null)
            : Read(count: 0, ShareFormat.Share.Parse(text), soak: null);
    }

    private static StudyCanary? Read(long count, long share, SimDuration? soak) =>
        count + share == 0 ? null : new StudyCanary((int)count, share, soak);
}
