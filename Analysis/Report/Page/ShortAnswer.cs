using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A result's answer without its details.</summary>
public static class ShortAnswer
{
    private const int MostColumns = 120;

    /// <inheritdoc cref="AnswerWriter"/>
    /// <param name="judged">Not used.</param>
    /// <param name="columns">The terminal's width; null if output is redirected.</param>
    public static void Write(
        TextWriter text, ScenarioResult result, Statement statement, JudgedStudy? judged, int? columns) =>
        new AnswerWriter(text, columns).Write(result, statement);

    /// <summary>The notes below the report's conclusion in the HTML report's overview.</summary>
    internal static string[] Remarks(ScenarioResult result, Statement statement) =>
    [
        .. result.Limitations is { } table ? LimitationsText.Legend(table) : statement.At(ClaimRank.Detail),
        .. LimitText.OthersOf(new ArmLabels(result).Marked() ?? new ArmLabels(result).Labelled(),
            namesRivals: !ArmText.RanksFlowGo(result)),
        .. result.Seeds > 1 ? EstimateText.Deciding(new ArmLabels(result).Labelled()) : [],
        .. statement.Drawbacks.Count > 0
            && DrawbackSummary.Of(new ArmLabels(result).Labelled(), MostColumns) is { } line ? [line] : (string[])[],
    ];
}
