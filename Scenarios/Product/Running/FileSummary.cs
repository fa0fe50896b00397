using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Running;

/// <summary>The end of a run of several scenarios: one line for each, failures first.</summary>
internal static class FileSummary
{
    /// <summary>Writes the lines, unless there is only one.</summary>
    public static void Write(TextWriter text, IReadOnlyList<ScenarioResult> results)
    {
        if (results.Count < 2) return;
        int width = results.Max(result => result.Scenario.Length);
        text.Write("\nSummary\n");
        foreach (ScenarioResult result in results)
            text.Write($"{result.Scenario.PadRight(width)}  {ResultText.Summary(result)}\n");
    }
}
