using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Report;

/// <summary>A divergence result as a statement: size, failures, answer, table, drawbacks, limits.</summary>
public static class DivergenceAnswer
{
    /// <summary>The statement.</summary>
    /// <param name="result">The result.</param>
    /// <param name="isShort">Whether to name only the first few arms that have a kind of failure.</param>
    public static Statement Of(DivergenceResult result, bool isShort) => new(DivergenceText.Answer(result))
    {
        Size = DivergenceText.Size(result),
        Failures = DivergenceText.Failures(result, isShort),
        Tables = [DivergenceTable.Of(result)],
        Drawbacks = [.. DivergenceText.Drawbacks(result)],
        Notes = [.. DivergenceText.Limits(result)],
    };
}
