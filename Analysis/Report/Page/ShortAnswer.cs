using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A result's answer without its details.</summary>
public static class ShortAnswer
{
    /// <inheritdoc cref="AnswerWriter"/>
    /// <param name="judged">Not used.</param>
    /// <param name="columns">The terminal's width; null if output is redirected.</param>
    public static void Write(
        TextWriter text, ScenarioResult result, Statement statement, JudgedStudy? judged, int? columns) =>
        new AnswerWriter(text, columns).Write((statement with { Source = result }).Parts);
}
