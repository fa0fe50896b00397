using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Report;

/// <summary>Summarizes a divergence result: study size, failures, conclusion, table, drawbacks and caveats.</summary>
public static class DivergenceAnswer
{
    /// <summary>Builds the summary with errors and warnings.</summary>
    /// <param name="isShort">Whether to name only the first few arms that have a kind of failure.</param>
    public static Statement Of(DivergenceResult result, bool isShort) =>
        Of(result) with { Diagnostics = DiagnosticsOf(result, isShort) };

    /// <summary>
    /// The findings of a standalone divergence result, except those that the report's conclusion already states.
    /// </summary>
    internal static Diagnostic[] DiagnosticsOf(DivergenceResult result, bool isShort) =>
    [
        .. FindingCatalogue.Of(ResultText.Frame([.. result.Arms.Select(arm => arm.Name)]) with { Divergence = result },
            isShort).Where(one => !one.IsInAnswer),
    ];

    /// <summary>Builds the summary without errors and warnings.</summary>
    internal static Statement Of(DivergenceResult result) =>
        new(RecoveryText.Answer(result) ?? DivergenceText.Answer(result))
        {
            Details = RecoveryText.Answer(result) is null ? [] : [DivergenceText.Answer(result)],
            Size = DivergenceText.Size(result),
            Tables = [DivergenceTable.Of(result)],
            Drawbacks = [.. DivergenceText.Drawbacks(result)],
            Caveats = [.. DivergenceText.Gaps(result)],
            Notes = [.. DivergenceText.Limits(result)],
        };
}
