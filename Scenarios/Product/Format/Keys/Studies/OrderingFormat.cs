using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>orderings</c> key, which makes a study enumerate the orders of one node's events.</summary>
/// <param name="ForgetsBeacons">Under <c>hcu</c>, whether a joining node knows no earlier version beacon.</param>
/// <param name="SwapsVerifiers">Under <c>hcu</c>, whether operators restart the verification nodes; null to follow the
/// study's <c>verifiers</c>.</param>
internal sealed record WrittenOrderings(SourcePosition At, bool ForgetsBeacons, bool? SwapsVerifiers);

/// <summary>The <c>orderings</c> key of an <c>upgrade-study</c>.</summary>
internal static class OrderingFormat
{
    private const string Expected = "'all', or a mapping such as { verifiers: by-operator }";

    private static readonly Field<bool> ForgetsBeacons = new("knowledge", Applies.Always,
        Choices.Define("a source of version beacons", [("snapshot", false), ("memory-only", true)]),
        "Under hcu, which version beacons a joining node knows: the latest (snapshot, as in flow-go), or none "
            + "(memory-only).", defaultText: "snapshot")
    { AppliesToOrderings = true, Gaps = [StrategyFormat.MemoryOnlyGap] };

    private static readonly Field<bool> SwapsVerifiers = new(ProcedureFormat.Verifiers.Key, Applies.Always,
        ProcedureFormat.VerifiersShape,
        "Under hcu. like-execution: verification nodes stop at the height. by-operator: as in flow-go they do not "
        + "stop, and their operators swap them while execution pauses.")
    { DefaultInWords = "the study's 'verifiers'", AppliesToOrderings = true, Gaps = StrategyFormat.Verifiers.Gaps };

    public static readonly Field<WrittenOrderings> Key = new("orderings", Applies.Always,
        new EitherShape<WrittenOrderings>(Expected,
            scalar: new MappedShape<string, WrittenOrderings>(
                Scalars.OneOf("a choice of orderings", ["all"], adviseOn: _ => $"write {Expected}"),
                (_, node) => new WrittenOrderings(node.At, ForgetsBeacons: false, SwapsVerifiers: null)),
            list: null,
            mapping: new Section<WrittenOrderings>("the orderings of a study", [ForgetsBeacons, SwapsVerifiers],
                Build))
        { InReference = "'all', or a mapping" },
        "Instead of sampling, simulates every ordering of one node's upgrade, restart, restore, copy or join on a "
            + "small fixed network, with all chunks affected. Each set and strategy is a column of the limitations "
            + "table.", defaultText: "none")
    { SweepRefusalAdvice = "write one of 'sets' for each value", OnWord = "all", AppliesToOrderings = true };

    private static WrittenOrderings Build(SectionReader section) =>
        new(section.At, section.GetOrDefault(ForgetsBeacons, false), section.Has(SwapsVerifiers)
            ? section.Get(SwapsVerifiers) : null);
}
