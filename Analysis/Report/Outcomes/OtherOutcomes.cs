using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The rules for outcomes that the Answer and "What happened" report like findings, but that have no code in
/// result.json and change no exit code.</summary>
internal static class OtherOutcomes
{
    public static readonly FindingRule HeldRollout = MakeRule("A rollout did not finish", HeldRolloutText.Detect) with
    {
        Rank = OutcomeRank.FailedPlan,
        Mention = Mention.Always,
        ClauseWithSize = HeldRolloutText.Clause,
        Reason = HeldRolloutText.Reason,
    };

    public static readonly FindingRule MissedEpoch =
        MakeRule("The next epoch did not start", result => FindOccurrences(result, MissesEpoch)) with
        { Rank = OutcomeRank.FailedPlan };

    private static readonly FindingRule LastingFallback = MakeRule("Epoch fallback mode did not end",
        result => FindOccurrences(result, run => HealthIndicators.StaysInFallback(run) && !RunStalls.HasHalt(run))) with
    { Rank = OutcomeRank.FailedPlan };

    private static readonly FindingRule UnfinishedRollout =
        MakeRule("The run ended before the rollout did",
            result => FindOccurrences(result, PlanProgress.EndsInRollout)) with
        { Rank = OutcomeRank.FailedPlan };

    public static readonly FindingRule FailedScripts = MakeRule("Scripts failed", DetectFailedScripts) with
    {
        Rank = OutcomeRank.Losses,
        Mention = Mention.IfGravest,
        Size = new OutcomeSize("scripts in the worst run"),
        ClauseWithSize = occurrences => LossText.SayScripts(
            FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!)))
            + (occurrences.Sum(occurrence => occurrence.Evidence.Runs) > 1 ? " per run failed" : " failed"),
        Reason = _ => LossText.WhyScriptsFailed,
        AbsenceClause = "no script failed",
        CanRecordShow = run => run[DivergenceMetrics.ScriptsRefused.Name] is not null && run.Clock is null,
    };

    public static readonly IReadOnlyList<FindingRule> All =
        [HeldRollout, LastingFallback, MissedEpoch, UnfinishedRollout, FailedScripts];

    /// <summary>An occurrence for each set and condition in which some run passes a test.</summary>
    public static IEnumerable<Occurrence> FindOccurrences(ScenarioResult result, Func<Measurement, bool> hasOutcome) =>
        from sample in result.Samples
        let runs = sample.Runs.Where(run => run.ForkedSince is null && hasOutcome(run)).ToArray()
        where runs.Length > 0
        select new Occurrence(sample.Scope, new(runs.Length, sample.Runs.Count)) { Runs = runs };

    private static FindingRule MakeRule(string label, Func<ScenarioResult, IEnumerable<Occurrence>> detect) =>
        new(code: "", label, FindingSeverity.Warning, detect, text => text.SentenceWithRuns(label), "");

    /// <summary>Whether the next epoch did not start. Epoch fallback mode and halts are excluded, as findings report
    /// them.</summary>
    private static bool MissesEpoch(Measurement run) =>
        run[WindowMetrics.MissedEpoch.Name] > 0 && run.Health?.FallbackSeconds is null && !RunStalls.HasHalt(run);

    private static IEnumerable<Occurrence> DetectFailedScripts(ScenarioResult result) =>
        FindOccurrences(result, LossText.HasFailedScripts)
            .Select(occurrence =>
                occurrence with { Size = FormattedValue.Largest(occurrence.Runs.Select(LossText.CountFailedScripts)) });
}
