using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Output;

/// <summary>The files of a report folder that the terminal's closing line, "Results: …", names.</summary>
/// <param name="Data">The CSV files of all runs and of the estimates.</param>
/// <param name="Figures">The PNG files, beginning with the one that is closest to the answer.</param>
internal sealed record NamedFiles(string Folder, string[] Data, string[] Figures)
{
    private static readonly string[] MainFigures = ["map.png", "sweep.png", "decides.png", "divergence.png"];

    public static NamedFiles FindIn(string folder, ScenarioOutcome outcome)
    {
        string[] fileNames = !Directory.Exists(folder) ? []
            : [.. new DirectoryInfo(folder).EnumerateFiles().Select(file => file.Name).Order(StringComparer.Ordinal)];
        string[] leadingFigures = outcome.Story is null ? MainFigures : ["run.png"];
        IEnumerable<string> figures = leadingFigures.Concat(
            fileNames.Where(name => Path.GetExtension(name) is ".png" && !KeptFiles.IsKept(name)));
        // Only 'sensitivity' and 'robustness' have variants. They draw nothing, so another command wrote any plots
        // here.
        return new NamedFiles(folder, [AllRunsCsv.File, .. Existing([EstimatesCsv.File])],
            outcome.HasVariants ? [] : Existing(figures));

        string[] Existing(IEnumerable<string> names) => [.. names.Intersect(fileNames)];
    }

    /// <summary>The files of several scenarios, as seen from the folder above theirs.</summary>
    public static NamedFiles Combine(
        IReadOnlyList<NamedFiles> scenarios) => new(Path.GetDirectoryName(scenarios[^1].Folder)!,
        [.. scenarios.SelectMany(files => files.Data, (_, name) => $"*/{name}").Distinct()],
        [.. scenarios.SelectMany(files => files.Figures, (files, name) => $"{Path.GetFileName(files.Folder)}/{name}")]);

    /// <summary>For instance <c>all-runs.csv, estimates.csv; figures: decides.png and 7 more</c>.</summary>
    public string Text => string.Join(", ", Data) + Figures switch
    {
        [] => "",
        [var only] => $"; figures: {only}",
        _ => FormattableString.Invariant($"; figures: {Figures[0]} and {Figures.Length - 1} more"),
    };
}
