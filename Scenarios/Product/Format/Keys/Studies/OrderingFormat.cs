using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>orderings</c> key, which makes a study enumerate the orders of one node's events.</summary>
/// <param name="At">Where it is written.</param>
/// <param name="ForgetsBeacons">See <see cref="OrderingArm.ForgetsBeacons"/>.</param>
/// <param name="SwapsVerifiers">See <see cref="OrderingArm.SwapsVerifiers"/>; null for the study's.</param>
internal sealed record WrittenOrderings(SourcePosition At, bool ForgetsBeacons, bool? SwapsVerifiers);

/// <summary>The <c>orderings</c> key of an <c>upgrade-study</c>.</summary>
internal static class OrderingFormat
{
    private const string Expected = "'all', or a mapping such as { verifiers: by-operator }";

    private static readonly Field<bool> Knowledge = new("knowledge", Applies.Always,
        Choices.Define("a source of version beacons", [("snapshot", false), ("memory-only", true)]),
        "Under hcu, which version beacons a joining node knows: the latest (snapshot, as in flow-go), or none "
            + "(memory-only, which is hypothetical).", "snapshot")
    { AppliesToOrderings = true };

    private static readonly Field<bool> Verifiers = new(ProcedureFormat.Verifiers.Key, Applies.Always,
        ProcedureFormat.Ways,
        "Under hcu. like-execution: verification nodes stop at the height. by-operator: as in flow-go they do not "
            + "stop, and their operators swap them while execution pauses. Default the study's 'verifiers'.")
    { AppliesToOrderings = true };

    public static readonly Field<WrittenOrderings> Key = new("orderings", Applies.Always,
            new EitherShape<WrittenOrderings>(Expected,
            new MappedShape<string, WrittenOrderings>(
                Scalars.OneOf("a choice of orderings", ["all"], meant: _ => $"write {Expected}"),
                (_, node) => new WrittenOrderings(node.At, false, null)),
            null, new Section<WrittenOrderings>("the orderings of a study", [Knowledge, Verifiers],
                at => new WrittenOrderings(at.At, at.Or(Knowledge, false),
                    at.Has(Verifiers) ? at.Get(Verifiers) : null))),
        "Instead of sampling, simulates every ordering of one node's upgrade, restart, restore, copy or join on a "
            + "small fixed network, with all chunks affected. Each set and strategy is a column of the limitations "
            + "table.", "none")
    { OnlyInSets = "write one of 'sets' for each value", OnWord = "all", AppliesToOrderings = true };
}
