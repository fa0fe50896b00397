using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>
/// Computes risks and problems of a study whose seeds are stratified by a rare event (<c>rare-cause</c>), such as a
/// restore during the upgrade. A stratum has the seeds with the same kind of event and the same range of lost nodes.
/// Strata are never pooled. The seeds are either screened, and then supplemented by ordinary ones, or have the event
/// with a known probability.
/// </summary>
internal static class RareCauseEvaluation
{
    /// <summary>
    /// Adds each stratum's risks and problems to the result, if the scenario has a <c>rare-cause</c>.
    /// </summary>
    public static ScenarioResult AddStrata(ScenarioRuns runs, ScenarioResult result)
    {
        if (runs.Scenario.Study?.Strata is not { Cause: var cause } strata) return result;
        (Stratum? Stratum, NodeRange? Lost, ScenarioRuns Runs)[] byStratum =
        [
            .. strata.All.Select(entry => (entry.Stratum, entry.LostNodes, runs.SelectSeeds(seed =>
                strata.Find(seed) == entry.Stratum && strata.LostNodes.GetValueOrDefault(seed) == entry.LostNodes))),
        ];
        StratumSample[] samples = [.. byStratum.Where(stratum => stratum.Runs.Divergence is not null).Select(stratum =>
            new StratumSample(stratum.Stratum, stratum.Runs.Divergence!,
                [.. stratum.Runs.Completed.Select(run => run.Run.Key)])
            { LostNodes = stratum.Lost })];
        DivergenceResult? ordinaryDivergence =
            strata.UnscreenedSeeds.Count == 0 ? null : runs.SelectSeeds(strata.UnscreenedSeeds.Contains).Divergence;
        RareCauseResult? risks = null;
        if (samples.Length > 0)
        {
            risks = strata.Screening is { } screening
                ? RareCauseResult.Of(screening, samples, ordinaryDivergence)
                : RareCauseResult.Of(cause.Event, cause.Role, strata.Probability, samples);
        }

        return result with
        {
            Problems = [.. byStratum.SelectMany(stratum => ProblemSearch.FindAll(stratum.Runs)
                .Select(problem => problem with { Stratum = stratum.Stratum, LostNodes = stratum.Lost }))
                .OrderBy(problem => problem.Kind)],
            Samples = [.. byStratum.SelectMany(stratum => stratum.Runs.Samples.Select(sample =>
                sample with { Scope = sample.Scope with { Stratum = stratum.Stratum, LostNodes = stratum.Lost } }))],
            RareCause = risks is null ? null : risks with
            {
                IsTruncated = runs.Completed.DistinctBy(run => run.Run.Set.Name)
                    .Any(run => ExceedsWindow(cause, run.Run)),
            },
        };
    }

    /// <summary>
    /// Whether the rare event can cause a divergence outside the window in which divergences count. The risk lasts from
    /// the first image change until activation. If nodes are restored and the event is not a restart, it lasts until no
    /// backup predates activation.
    /// </summary>
    private static bool ExceedsWindow(WrittenRareCause cause, PlannedRun run)
    {
        DivergenceWindow window = run.Scenario.DivergenceWindow!;
        SimDuration riskAfterActivation = cause.Event != CaseKind.Restart
            && run.Spec.Upgrade!.Operators.Restores is { } restores
            ? restores.OldestBackup
            : SimDuration.Zero;
        // Allow one view of slack: the activation is rounded up to a view, but a study's window is not.
        SimDuration viewTime = PlannedLength.TimeOf(1, run.Set) - SimTime.Zero;
        return PlannedWindow.ImageChanges([run])?.From < window.From
            || PlannedWindow.ActivationOf(run) + riskAfterActivation > window.LatestCountedStart + viewTime;
    }
}
