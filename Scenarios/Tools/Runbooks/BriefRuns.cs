using System.Threading;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Simulates the files of one <c>brief</c> as <c>run</c> does, with its cache, but without its reports.
/// </summary>
/// <param name="progress">Receives the progress.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
internal sealed class BriefRuns(
    RunOptions options, TextWriter progress, TextWriter error, int? columns, CancellationToken cancel)
{
    /// <summary>The worst <see cref="ExitCode"/> so far.</summary>
    public int Code { get; private set; } = ExitCode.Ok;

    public void Announce(string stage) => progress.Write($"{stage}\n");

    /// <summary>The runs of each scenario; null after an interruption or a failed write.</summary>
    /// <param name="isWanted">Selects runs of the base cases.</param>
    /// <param name="hasConditions">Whether they are repeated under their conditions. Only the files that
    /// <c>brief</c> writes for itself are, so the planner's advice on edits is then left out.</param>
    public IReadOnlyList<ScenarioRuns>? Simulate(ScenarioFile file, Func<PlannedRun, bool> isWanted, bool hasConditions)
    {
        RunOptions forFile = options with
        {
            File = file.Name,
            Selection = new Selection(Scenario: null, Set: null, Seed: null),
            PrintsCost = false,
        };
        Batch batch = new(file, forFile, progress, error, columns)
        {
            Variants = hasConditions ? null : [],
            IsContinued = hasConditions,
        };
        ScenarioRuns[] simulated =
            [.. batch.Simulate([.. batch.Plan.Where(run => run.Scenario.Variant is null && isWanted(run))], cancel)];
        int code = batch.Finish();
        Code = batch.IsStopped ? code : Math.Max(Code, code);
        return batch.IsStopped ? null : simulated;
    }
}
