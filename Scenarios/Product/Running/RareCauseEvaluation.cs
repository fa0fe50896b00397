using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>From screened runs to risks and problems. Strata are evaluated apart and never pooled.</summary>
internal static class RareCauseEvaluation
{
    /// <summary>Reports of plain seeds, which must not stay beside those of screened seeds.</summary>
    private static readonly string[] Unweighted =
    [
        "grid.md", "grid.csv", "scoreboard.csv", "divergence.csv", "divergence-rates.csv", "divergence.png",
        "divergence.svg", "rollout-impact.csv", DivergenceRatesCsv.GroupsFile,
    ];

    /// <summary>The result with the risks and problems by stratum; the same result without a rare cause.</summary>
    public static ScenarioResult Over(OnRecord on, ScenarioResult frame)
    {
        if (on.Scenario.Strata is not { Cause: var cause } strata) return frame;
        (Stratum? Stratum, OnRecord Runs)[] parts =
        [
            .. ((Stratum?[])[Stratum.WithCause, Stratum.WithoutCause, null])
                .Select(stratum => (stratum, on.OfSeeds(seed => strata.Of(seed) == stratum))),
        ];
        StratumSample[] samples = [.. parts.Where(part => part.Runs.Divergence is not null).Select(part =>
            new StratumSample(part.Stratum, part.Runs.Divergence!, [.. part.Runs.Runs.Select(run => run.Run.Key)]))];
        return frame with
        {
            Problems = [.. parts.SelectMany(part => ProblemSearch.Of(part.Runs)
                .Select(problem => problem with { Stratum = part.Stratum })).OrderBy(problem => problem.Kind)],
            RareCause = samples.Length == 0 ? null
                : RareCauseResult.Of(cause.Event, cause.Role, strata.Probability, samples) with
                {
                    IsTruncated = ExceedsWindow(cause.Event, on.Runs[0].Run),
                },
        };
    }

    /// <summary>Writes the reports besides runs.csv and result.json.</summary>
    public static void Write(ReportFolder reports, ScenarioResult result)
    {
        RareCauseResult risks = result.RareCause!;
        reports.Text("divergence.md", text =>
        {
            text.Write(StatementWriter.Markdown(ResultText.Of(result, isShort: false)).TrimEnd() + "\n");
            text.Sign(result.Scenario);
        });
        reports.Text(RareCauseCsv.RisksFile, text => RareCauseCsv.WriteRisks(text, risks));
        reports.Text(RareCauseCsv.RunsFile, text => RareCauseCsv.WriteRuns(text, risks));
        reports.Text("divergence-cases.csv", text => RareCauseCsv.WriteCases(text, risks));
        foreach (string name in Unweighted) File.Delete(reports.PathOf(name));
    }

    /// <summary>Deletes the risks and weights of an earlier study with a rare cause.</summary>
    public static void DeleteReports(ReportFolder reports)
    {
        File.Delete(reports.PathOf(RareCauseCsv.RisksFile));
        File.Delete(reports.PathOf(RareCauseCsv.RunsFile));
    }

    /// <summary>Whether the event is dangerous outside the period too. It is so from the first change of an image
    /// until activation, and a restore until no backup predates activation.</summary>
    private static bool ExceedsWindow(CaseKind cause, PlannedRun run)
    {
        DivergenceWindow window = run.Scenario.DivergenceWindow!;
        SimDuration tail =
            cause == CaseKind.Restore ? run.Spec.Upgrade!.Operators.Restores!.OldestBackup : SimDuration.Zero;
        return PlannedWindow.ImageChanges([run])?.From < window.From
            || PlannedWindow.ActivationOf(run) + tail > window.LastEntry;
    }
}
