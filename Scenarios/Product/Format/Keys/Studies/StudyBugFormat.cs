using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A bug in a study's release.</summary>
/// <param name="ChunksAffected">The share of chunks that trigger the bug, in millionths.</param>
/// <param name="Effect">A value of <c>effect</c> in an image's <c>bugs</c>.</param>
/// <param name="Difference">How an affected chunk differs.</param>
internal sealed record StudyBug(
    long ChunksAffected, string Effect, Difference Difference, WrittenBugConditions Conditions)
{
    /// <summary>Whether the old image has the bug too.</summary>
    public bool IsInBothImages { get; init; }

    /// <summary>The first affected height in real time, and where it is written; null for the first block.</summary>
    public (long Height, SourcePosition At)? FromHeight { get; init; }

    /// <summary>Which processes the bug strikes: cold ones (recently started), warm ones, or any.</summary>
    public ProcessAge When => Conditions.Spec?.When ?? ProcessAge.Any;

    /// <summary>The number of blocks for which a process is cold; 0 if its age does not matter.</summary>
    public long ColdBlocks => (long)(Conditions.Spec?.Memory ?? 0);
}

/// <summary>The section <c>bug</c> of a study's <c>change</c>.</summary>
internal static class StudyBugFormat
{
    private static readonly Field<long> ChunksAffected = new("chunks-affected", Applies.Always, ShareFormat.OfChunks,
        "Share of chunks that trigger the bug, before and after activation.", isRequired: true)
    {
        Label = "Buggy chunks",
        SliderStops = $"none {ShareFormat.ChunkSliderStops}",
        Range = new("bug", "the bug's share of chunks", Factor: 10, Order: 10),
        Synonyms = ["chance", "sensitivity"],
        Example = "0.3%",
    };

    private static readonly Field<string> Effect = new("effect", Applies.Always,
        Scalars.OneOf("an effect", BugFormat.EffectNames),
        "wrong-result: the same incorrect result at all nodes that deviate. random-result: a different one at each "
            + "node. crash: the process exits.", defaultText: "wrong-result");

    private static readonly Field<bool> InBothImages = new("in", Applies.Always,
        Choices.Define("the images", [("new", false), ("both", true)]),
        "The images that have the bug. both: the old image has it too, and the window begins with the run.",
        defaultText: "new")
    { Alias = "bug-in", Label = "Images with the bug" };

    private static readonly Field<long> FromHeight = new("from-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000_000),
        "The first affected height, counted in real time.", defaultText: "all blocks")
    { Label = "Bug's first height" };

    public static readonly Section<StudyBug?> Section = new("a bug in the release",
        [ChunksAffected, Effect, DifferenceFormat.Key, .. BugConditionFormat.Keys, InBothImages, FromHeight], Build);

    private static StudyBug Build(SectionReader section)
    {
        long chunksAffected = section.Get(ChunksAffected);
        string effect = section.GetOrDefault(Effect, Effect.Default!);
        Difference difference = DifferenceFormat.ReadForBug(section, crashes: effect is "crash");
        return new StudyBug(chunksAffected, effect, difference, BugConditionFormat.Read(section))
        {
            IsInBothImages = section.GetOrDefault(InBothImages, false),
            FromHeight = section.Node(FromHeight) is { } from ? (section.Get(FromHeight), from.At) : null,
        };
    }
}
