namespace FlowSim.Tests.Generated;

/// <summary>A halt, an incorrect seal or a missed expectation is in the Answer, whichever set has it.</summary>
internal static class GraveProblems
{
    private static readonly KnownHarm[] All =
    [
        KnownHarm.Of("halt")!, KnownHarm.Of("incorrect-seal")!,
        new("missed-expectation", "expectation.*(not met|missed)|missed.* expectation|not as expected"
            + "|scenario fails, as .* (was missed|could not be judged)"),
    ];

    /// <param name="codes">Those of the result's findings.</param>
    public static IEnumerable<string> Violations(IEnumerable<string> codes, IReadOnlyList<string> answer) =>
        from harm in All
        where codes.Contains(harm.Code)
        where !answer.Any(line => Tells(line, harm))
        select $"the Answer lacks its {harm.Code}";

    /// <summary>A denial or a proviso does not tell it.</summary>
    private static bool Tells(string line, KnownHarm harm) =>
        line.Says($"(?<!(no|no run|if) )(?:{harm.Words})(?! in no)");
}
