using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>From screened runs to risks and problems. Strata are evaluated apart and never pooled.</summary>
internal static class RareCauseEvaluation
{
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
