using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>Marks compare.md with its inputs, so that a later run can tell whether it is out of date.</summary>
internal static class ComparedInputs
{
    private const string Lead = "<!-- inputs: ";
    private const string Report = "compare.md";

    /// <summary>The line with the hash of a comparison's inputs, for compare.md; empty for other reports.</summary>
    public static string Mark(ScenarioOutcome outcome) =>
        outcome is { Report: ReportKind.Compare, On: { } on } ? $"{LineOf(on.Scenario)}\n\n" : "";

    /// <summary>Deletes the files of a comparison whose scenario or simulator has changed since.</summary>
    public static void DeleteStale(ScenarioOutcome outcome, ReportFolder reports)
    {
        if (outcome is { Report: not ReportKind.Compare, IsOfVariants: false, On: { } on }
            && File.Exists(reports.PathOf(Report))
            && File.ReadLines(reports.PathOf(Report))
                .FirstOrDefault(line => line.StartsWith(Lead, StringComparison.Ordinal)) is { } mark
            && mark != LineOf(on.Scenario))
            reports.Delete(Report, "compare.csv", "compare.png", "compare.svg");
    }

    private static string LineOf(Scenario scenario) => Lead + Build.ShortOf(PageReport.KeyOf(scenario,
        scenario.Sets.SelectMany(set => scenario.Seeds.Select(Plan.BySeed(scenario, set, isWatched: true))))) + " -->";
}
