using System.Text.Json;

namespace FlowSim.Tests.Generated;

/// <summary>A halt, an incorrect seal or a missed expectation is in the Answer, whichever set has it.</summary>
internal static class GraveProblems
{
    private static readonly KnownHarm[] All =
    [
        KnownHarm.Of("halt")!, KnownHarm.Of("incorrect-seal")!,
        new("missed-expectation", "expectation.*(not met|missed)|missed.* expectation|not as expected"),
    ];

    /// <param name="result">The scenario in result.json.</param>
    public static IEnumerable<string> Violations(JsonElement result, IReadOnlyList<string> answer) =>
        from harm in All
        where result.Items("findings").Any(json => TextSearch.Same(json.Text("code"), harm.Code))
        where !answer.Any(line => Tells(line, harm))
        select $"the Answer lacks its {harm.Code}";

    /// <summary>A denial or a proviso does not tell it.</summary>
    private static bool Tells(string line, KnownHarm harm) =>
        line.Says($"(?<!(no|no run|if) )(?:{harm.Words})(?! in no)");
}
