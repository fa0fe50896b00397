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
        [.. Notes(result, statement).Append(Drawbacks(result, statement, MostColumns)).OfType<string>()];

    /// <summary>
    /// Notes on the report's conclusion: a legend, excluded sets and, with several seeds, the study input that most
    /// affects the estimated divergence.
    /// </summary>
    private static IEnumerable<string> Notes(ScenarioResult result, Statement statement) =>
        result.Limitations is { } table ? LimitationsText.Legend(table)
        : LimitText.OthersOf(
                new ArmLabels(result).Marked() ?? new ArmLabels(result).Labelled(), statement.Changes is null)
            .Concat(statement.Changes ?? [])
            .Concat(result.Seeds > 1 ? EstimateText.Deciding(new ArmLabels(result).Labelled()) : [])
            .Concat(JoinerText.Lines(result.Joiners?.Where(JoinerText.IsFarOff) ?? []));

    private static string? Drawbacks(ScenarioResult result, Statement statement, int width) =>
        statement.Drawbacks.Count == 0 ? null : DrawbackSummary.Of(new ArmLabels(result).Labelled(), width);
}
