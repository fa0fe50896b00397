using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Comparing;

/// <summary>The <c>audit</c> command: checks FlowSim's own statistics. It evaluates many small subsamples of a
/// scenario's runs, with the full sample as the reference, and measures how often their confidence intervals and
/// verdicts are wrong.</summary>
/// <param name="subsamples">Subsamples to draw per scenario.</param>
/// <param name="maxSeeds">Maximum seeds per subsample.</param>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class AuditCommand(
    RunOptions options, int subsamples, int maxSeeds, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Simulates the missing runs and audits each scenario.</summary>
    /// <returns>An <see cref="ExitCode"/>; the audit fails if a nominal coverage or error rate is not met.</returns>
    /// <exception cref="ScenarioException">Invalid input; nothing was written.</exception>
    public int Run(CancellationToken cancel)
    {
        var file = ScenarioFile.Load(options.File, options.Selection);
        Batch batch = new(file, options, output, error, columns)
        {
            ReportFileNames = [ResultsFolder.AuditFile],
        };
        List<string> unmetGuarantees = [];
        foreach (ScenarioRuns runs in batch.Simulate(options.Selection.Filter(batch.Plan), cancel))
        {
            if (runs.Scenario is not { ComparesSets: true, Sets.Count: > 1 })
                throw new ScenarioException(
                    $"scenario {runs.Scenario.Name} has no sets to compare; choose another with --scenario");
            // Rejects sets that differ in their numbers of nodes.
            CommitteeFormat.RequirePairedRuns("An audit", runs.Scenario);
            // An interruption or a failed write in this step stops the batch.
            batch.TryStep(() =>
            {
                var audit = Audit.Of(runs.Comparable, runs.Scenario.Criteria, subsamples, maxSeeds, cancel);
                SummaryTable table = AuditTable.Build(audit);
                batch.Terminal.PrintTable(table);
                output.Write($"\n{batch.Folder.Write(options.File, file, runs.Scenario.Name, table)}\n\n");
                unmetGuarantees.AddRange(AuditTable.ListViolations(audit));
            });
        }

        return batch.Finish(unmetGuarantees);
    }
}
