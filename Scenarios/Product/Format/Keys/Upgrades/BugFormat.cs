using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed image bug.</summary>
/// <param name="VersionAt">The source position of <c>protocol-version</c>, if set.</param>
/// <param name="FromAt">The source position of <c>from-height</c>, if set.</param>
internal sealed record WrittenBug(Bug Value, YamlScalar Name, SourcePosition? VersionAt, SourcePosition? FromAt)
{
    internal WrittenBugConditions? Conditions { get; init; }
}

/// <summary>An entry of an image's <c>bugs</c>: an unintended deviation from its behaviours.</summary>
internal static class BugFormat
{
    private const double Billion = 1_000_000_000;

    private static readonly Field<string> Name = new("name", Applies.Always, Scalars.Name,
        "Bugs with the same name affect the same chunks.", isRequired: true);

    private static readonly Field<double> Chance = new("chance", Applies.Always, Scalars.Real(0, 1),
        "Probability that a chunk triggers the bug: 0.002 is one chunk in 500.", isRequired: true)
    { Synonyms = ["chunks-affected", "sensitivity"] };

    private static readonly IReadOnlyList<(string Name, Func<ulong, long, Bug> Make)> Effects =
    [
        ("wrong-result", (key, chance) => new Bug.WrongResult(key, chance)),
        ("random-result", (key, chance) => new Bug.RandomResult(key, chance)),
        ("crash", (key, chance) => new Bug.Crash(key, chance)),
    ];

    /// <summary>The values of <c>effect</c>; the first is its default.</summary>
    internal static readonly IReadOnlyList<string> EffectNames = [.. Effects.Select(effect => effect.Name)];

    /// <summary>What a bug with one of <see cref="EffectNames"/> does, as a verb phrase.</summary>
    internal static string EffectText(string name) =>
        EffectText(Effects.First(effect => effect.Name == name).Make(0, 0));

    internal static string EffectText(Bug bug) => bug switch
    {
        Bug.Crash => "crashes nodes",
        Bug.RandomResult => "gives random results",
        _ => "gives incorrect results",
    };

    private static readonly Field<Func<ulong, long, Bug>> Effect = new("effect", Applies.Always,
        Choices.Define("an effect", Effects),
        "The effect on such a chunk. wrong-result: the same incorrect result at all nodes that deviate. "
        + "random-result: a different result at each node. crash: the process crashes, and again after each restart "
        + "with the image.")
    { DefaultInWords = "wrong-result" };

    private static readonly Field<long> Version = new("protocol-version", Applies.Always, Scalars.Version(1_000_000),
        "Affects only blocks with this protocol state version.", defaultText: "all blocks");

    private static readonly Field<long> From = new("from-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000_000),
        "The first affected height.")
    { DefaultInWords = "the first block" };

    private static readonly Field<long> Below = new("below-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000_000),
        "The first height that is no longer affected.", defaultText: "none");

    public static readonly Section<WrittenBug> Section = new("an image bug",
        [Name, Chance, Effect, DifferenceFormat.Key, Version, From, Below, .. BugConditionFormat.Keys], Build);

    private static WrittenBug Build(SectionReader at)
    {
        if (at.Has(Below) && at.Get(Below) <= at.GetOrDefault(From, 1))
            throw at.Error("the height range is empty; 'below-height' must be greater than 'from-height'", Below);
        Func<ulong, long, Bug> createBug = at.GetOrDefault(Effect, (key, chance) => new Bug.WrongResult(key, chance));
        // The "bug" prefix keeps a bug's random chunks independent of those of a behaviour with the same name.
        ulong key = Mix64.OfText($"bug {at.Get(Name)}");
        Bug bug = createBug(key, (long)Math.Round(at.Get(Chance) * Billion));
        WrittenBugConditions conditions = BugConditionFormat.Read(at);
        bug = bug with
        {
            Conditions = conditions.Spec,
            Difference = DifferenceFormat.ReadForBug(at, crashes: bug is Bug.Crash),
            ProtocolVersion = at.Has(Version) ? (ulong)at.Get(Version) : null,
            From = new Height((ulong)at.GetOrDefault(From, 0)),
            Below = at.Has(Below) ? new Height((ulong)at.Get(Below)) : null,
        };
        return new(bug, at.GetWithPosition(Name), at.Node(Version)?.At, at.Node(From)?.At) { Conditions = conditions };
    }
}
