using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Output;

/// <summary>Writes a scenario's report files, prints their location and passes the result to the caller.</summary>
internal sealed class FolderExporter(ResultsFolder folder, ScenarioFile file, RunOptions options, TextWriter output)
    : IExporter
{
    private readonly List<NamedFiles> filesByScenario = [];

    /// <summary>The report folder that was written last.</summary>
    public string LastFolder { get; private set; } = "";

    /// <summary>Whether each outcome ends with the commands that explain its runs.</summary>
    public bool PrintsExplainHints { get; init; } = true;

    /// <summary>The line that names the files of all scenarios, to print after short answers; empty with
    /// <c>--details</c>.</summary>
    public string ClosingLine { get; private set; } = "";

    public void Export(ScenarioOutcome outcome)
    {
        LastFolder = folder.Write(options.File, outcome, file);
        options.OnResult?.Invoke(outcome.WithAnswer());
        // Print nothing without runs, or for a tune search, which prints the user's report folder itself.
        if (outcome.Runs.Count == 0 || outcome.Result.IsSearch) return;
        var files = NamedFiles.FindIn(LastFolder, outcome);
        if (options.PrintsOnlyAnswer)
        {
            filesByScenario.Add(files);
            NamedFiles allFiles = filesByScenario.Count == 1 ? files : NamedFiles.Combine(filesByScenario);
            ClosingLine = $"Results: {allFiles.Folder} (data: {allFiles.Text}; --details prints more)\n";
            return;
        }

        // Only sensitivity and robustness have variants. They write a CSV file of their own, and draw no plots.
        string reports = outcome switch
        {
            { HasVariants: true, ReportFile: var name } => $"{name}, {Path.ChangeExtension(name, "csv")}",
            { DivergenceReport.Result: not null } => "divergence.md",
            _ => outcome.ReportFile,
        };
        bool couldDraw = files.Figures is [] && !options.HasFigures && !outcome.HasVariants;
        string hint = couldDraw ? "; --figures adds plots" : "";
        output.Write($"Results: {LastFolder} ({reports}, result.json, {files.Text}{hint})\n");
        if (!PrintsExplainHints) return;
        output.Write(CommandHint.ExplainHints(
            options, ResultText.Of(outcome.Result).Findings, outcome.HasVariants ? null : outcome.Example));
    }
}
