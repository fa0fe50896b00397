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
    public bool IsInBoth { get; init; }

    /// <summary>The first affected height in real time, and where it is written; null for the first block.</summary>
    public (long Height, SourcePosition At)? From { get; init; }

    /// <summary>Which processes the bug strikes: cold ones (recently started), warm ones, or any.</summary>
    public ProcessAge When => Conditions.Spec?.When ?? ProcessAge.Any;

    /// <summary>The number of blocks for which a process is cold; 0 if its age does not matter.</summary>
    public long Memory => (long)(Conditions.Spec?.Memory ?? 0);
}

/// <summary>The section <c>bug</c> of a study's <c>change</c>.</summary>
internal static class StudyBugFormat
{
    private static readonly Field<long> Triggered = new("chunks-affected", Applies.Always, ShareFormat.OfChunks,
        "Share of chunks that trigger the bug, before and after activation.", isRequired: true)
    {
        Label = "Buggy chunks",
        Stops = $"none {ShareFormat.Stops}",
        Range = new("bug", "the bug's share of chunks", Factor: 10, Order: 10),
        Synonyms = ["chance", "sensitivity"],
        Example = "0.3%",
    };

    private static readonly Field<string> Effect = new("effect", Applies.Always,
        Scalars.OneOf("an effect", BugFormat.EffectNames),
        "wrong-result: the same incorrect result at all nodes that deviate. random-result: a different one at each "
            + "node. crash: the process exits.", usual: "wrong-result");

    private static readonly Field<bool> In = new("in", Applies.Always,
        Choices.Define("the images", [("new", false), ("both", true)]),
        "The images that have the bug. both: the old image has it too, and the window begins with the run.",
        usual: "new")
    { Alias = "bug-in", Label = "Images with the bug" };

    private static readonly Field<long> From = new("from-height", Applies.Always, Scalars.Whole(1, 1_000_000_000_000),
        "The first affected height, counted in real time.", usual: "all blocks")
    { Label = "Bug's first height" };

    public static readonly Section<StudyBug?> Section = new("a bug in the release",
        [Triggered, Effect, DifferenceFormat.Key, .. BugConditionFormat.Keys, In, From], Build);

    private static StudyBug Build(SectionReader at)
    {
        long chunksAffected = at.Get(Triggered);
        string effect = at.Or(Effect, Effect.Default!);
        Difference difference = DifferenceFormat.OfBug(at, crashes: effect is "crash");
        return new StudyBug(chunksAffected, effect, difference, BugConditionFormat.Read(at))
        {
            IsInBoth = at.Or(In, false),
            From = at.Node(From) is { } from ? (at.Get(From), from.At) : null,
        };
    }
}
