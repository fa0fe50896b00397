using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Evaluates experimental consensus rules, which flow-go does not implement.</summary>
internal static class RuleEvaluation
{
    /// <summary>Whether any set of the scenario has experimental consensus rules.</summary>
    public static bool HasExperimentalRules(Scenario scenario) =>
        scenario.Sets.Any(set => set.Parameters.Rules is not null);

    /// <summary>The extra metrics that a comparison of consensus rules always shows.</summary>
    /// <remarks>Finality latency ends when the first node finalizes. That favours <c>finalize-on-qc</c> if only the
    /// next leader has the QC, so the latency over all nodes is shown too.</remarks>
    public static string[] ListExtraMetrics(ScenarioRuns runs)
    {
        if (!HasExperimentalRules(runs.Scenario) || runs.IsStudy) return [];
        List<string> metrics = [PipelineMetrics.MessagesPerBlock.Name];
        bool hasLeaderRule = runs.Scenario.Sets.Any(set => set.Parameters.Rules is { ChoosesLeaders: true });
        if (hasLeaderRule
            && runs.Completed.Any(run => run.Record.Measurement[BlockShares.LowestShare.Name] is not null))
            metrics.Add(BlockShares.LowestShare.Name);
        if (FindSetsWithLeaderOnlyFinality(runs.Scenario).Length > 0) metrics.Add(FinalityTimes.P50.Name);
        return [.. metrics];
    }

    /// <summary>The sets that finalize on a QC without broadcasting it, so that only the next leader gains.</summary>
    public static string[] FindSetsWithLeaderOnlyFinality(Scenario scenario) =>
    [
        .. scenario.Sets.Where(set => set.Parameters.Rules is { FinalizesOnQc: true, BroadcastsQc: false })
            .Select(set => set.Name),
    ];

    /// <summary>The sets whose software images differ in their consensus rules; null for none.</summary>
    /// <remarks>Seeds screened for a rare cause are not a random sample, so their runs are excluded. A spork changes
    /// all nodes at once, so it is not a rollout.</remarks>
    public static RuleRollout[]? FindRollouts(ScenarioRuns scenarioRuns)
    {
        bool hasScreenedSeeds = scenarioRuns.Scenario.Study?.Strata is not null;
        if (hasScreenedSeeds) return null;
        RuleRollout[] rollouts =
        [
            .. from set in scenarioRuns.Completed.GroupBy(completed => completed.Run.Set.Name)
               let spec = set.First().Run.Spec
               let hasSeveralRules = spec.AllRules.Skip(1).Any()
               where hasSeveralRules && spec.Upgrade!.Strategy.Spork is null
               let runs = set.Select(run => run.Record.Measurement).Where(run => !StaysInactive(spec, run)).ToArray()
               where runs.Any(run => ChangesRules(spec, run))
               select new RuleRollout(set.Key, spec.AllRules.All(rules => rules.Activation is null),
                   spec.MayDisputeLeaders, runs.Length, runs.Count(run => run[LeaderDispute.Kind.Name] > 0),
                   runs.Count(Harm.Halt.IsIn))
               {
                   AddsMessage = spec.ImageParameters[0].Rules is not { BroadcastsQc: true }
                       && spec.AllRules.Any(rules => rules.BroadcastsQc),
                   RunsWithDivergence = runs.Count(run => run[DivergenceMetrics.DivergedNodes.Name] > 0),
                   RunsWithStall = runs.Count(run =>
                       run[DivergenceMetrics.FinalityDowntime.Name] > 0
                           || run[DivergenceMetrics.SealingDowntime.Name] > 0),
               },
        ];
        return rollouts.Length == 0 ? null : rollouts;
    }

    /// <summary>
    /// Whether consensus nodes ran images with different rules, or an image whose rules change at an activation.
    /// Otherwise the run says nothing about a rollout.
    /// </summary>
    private static bool ChangesRules(RunSpec spec, Measurement run)
    {
        ConsensusRules?[] usedRules = [.. spec.Upgrade!.Images.Zip(spec.ImageParameters)
            .Where(image => RanOnConsensusNode(image.First.Name)).Select(image => image.Second.Rules).Distinct()];
        var afterActivation = usedRules.Select(rules => (rules ?? ConsensusRules.FlowGo) with { Activation = null });
        var beforeActivation = usedRules.Select(rules => rules?.Activation?.Before).OfType<ConsensusRules>();
        return afterActivation.Union(beforeActivation).Count() > 1;

        bool RanOnConsensusNode(string image) =>
            run.Starts.Any(start => start.Role is Role.Consensus && start.Image == image);
    }

    /// <summary>
    /// Whether new consensus rules wait for an activation that never came, although the network stayed live.
    /// </summary>
    private static bool StaysInactive(RunSpec spec, Measurement run) =>
        spec.AllRules.Any(rules => rules.Activation is not null) && !Harm.Halt.IsIn(run)
        && run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.ActivatedAt is null);
}
