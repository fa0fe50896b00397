using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>The verb <c>audit</c>: how far figures and verdicts of small studies hold in a file's worlds.</summary>
/// <param name="options">What to run, and where it is kept.</param>
/// <param name="studies">How many studies to draw of each world.</param>
/// <param name="mostSeeds">How long each goes on.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class AuditCommand(
    RunOptions options, int studies, int mostSeeds, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Makes the runs that are missing, and audits scenario by scenario.</summary>
    /// <returns>One of <see cref="ExitCode"/>: a promise that is not kept is a missed expectation.</returns>
    /// <exception cref="ScenarioException">A mistake in the input; nothing was written.</exception>
    public int Run(CancellationToken cancel)
    {
        Batch batch = new(ScenarioFile.Load(options.File, options.Selection), options, output, error, columns);
        List<string> broken = [];
        foreach (OnRecord on in batch.Simulate(options.Selection.Of(batch.Plan), cancel))
        {
            if (on.Scenario is not { ComparesSets: true, Sets.Count: > 1 })
                throw new ScenarioException(
                    $"scenario {on.Scenario.Name} has no sets to compare; choose another with --scenario");
            CommitteeFormat.RefuseFor("An audit", on.Scenario);
            batch.Attempt(() =>
            {
                var audit = Audit.Of(on.Comparable, on.Scenario.Criteria, studies, mostSeeds, cancel);
                SummaryTable table = AuditTable.Of(audit);
                batch.Terminal.Show(table);
                output.Write($"\n{batch.Folder.Write(options.File, on.Scenario.Name, table)}\n\n");
                broken.AddRange(AuditTable.Broken(audit));
            });
        }

        return batch.Finish(broken);
    }
}
