using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The key <c>difference</c> of behaviours and bugs: which part of an affected chunk's result
/// differs.</summary>
internal static class DifferenceFormat
{
    /// <summary>The values of <c>difference</c>; the first is the default.</summary>
    public static readonly IReadOnlyList<(string Name, Difference Value)> Kinds =
        [("state", Difference.State), ("events", Difference.Events), ("register", Difference.Register)];

    internal static readonly Field<Difference> Key = new("difference", Applies.WithChangedResults,
        Choices.Define("a kind of difference", Kinds),
        "How an affected chunk differs. state: another end state. events: other events and the same end state, which "
        + "is no execution fork. register: another end state, and a verifier with other rules touches a register that "
        + "the chunk data lacks, so it approves.", defaultText: "state")
    {
        AppliesToOrderings = true,
        Synonyms = ["differs", "differs-in", "divergence"],
    };

    /// <summary>Reads a bug's <c>difference</c>, which must be the default if the bug's effect is a crash.</summary>
    internal static Difference ReadForBug(SectionReader bug, bool crashes)
    {
        Difference difference = bug.GetOrDefault(Key, Difference.State);
        if (crashes && difference != Difference.State)
            throw bug.Error("a crash produces no result that could differ; remove 'difference', or choose another "
                + "'effect'", Key);
        return difference;
    }

    /// <summary>The YAML entry for a kind of difference; its value is null for the default.</summary>
    internal static (string, object?) Entry(Difference difference) =>
        (Key.Key, difference == Difference.State ? null : Kinds.First(kind => kind.Value == difference).Name);

    /// <summary>Describes a kind of difference, to follow "of chunks" in a sentence; empty for the default.</summary>
    internal static string SentenceSuffix(Difference difference) => difference switch
    {
        Difference.State => "",
        Difference.Events => " (events only, same state)",
        Difference.Register => " (other registers, so verifiers approve either result)",
        _ => throw new ArgumentOutOfRangeException(nameof(difference)),
    };
}
