using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Decides what the answer on a scenario is about: what its file asks, or else what its runs can show.
/// </summary>
/// <param name="variants">The scenario under each of its conditions and model variants.</param>
internal sealed class PlannedSubject(Scenario scenario, IReadOnlyList<Scenario> variants)
{
    /// <summary>A run of each set with an upgrade, under each condition and challenge.</summary>
    private RunSpec[] RunsWithUpgrade => field ??=
    [
        .. variants.Where(IsConditionOrChallenge).Prepend(scenario).SelectMany(Plan.OnePerSet).Select(run => run.Spec)
            .Where(run => run.Upgrade is not null),
    ];

    /// <remarks>A study and its expansion get the same subject, as it follows from the metrics and the runs.</remarks>
    public AnswerSubject Decide()
    {
        if (scenario.Map is not null) return AnswerSubject.Map;
        if (scenario.ReportedArms.Count > 0) return DecideForWindowMetrics();
        if (scenario.Grid is not null) return AnswerSubject.Scores;
        if (scenario.Sets.All(set => (set.Upgrade ?? scenario.Upgrade) is null)) return AnswerSubject.Metrics;
        MetricDefinition[] namedMetrics = [.. scenario.Criteria.Decides.Select(MetricCatalogue.Named),
            .. scenario.Limits.Select(written => written.Limit.Metric)];
        if (namedMetrics is []) return DecideForScript();
        return namedMetrics.Any(metric => metric.IsWindowMetric) ? DecideForWindowMetrics() : AnswerSubject.Metrics;
    }

    /// <summary>The subject if metrics of the divergence window decide. The default sets of metrics tell which kind of
    /// study it is.</summary>
    private AnswerSubject DecideForWindowMetrics()
    {
        HashSet<string> primaryMetrics = new(scenario.Criteria.Decides);
        if (primaryMetrics.SetEquals(WindowMetrics.PrimaryForRuleChange)) return AnswerSubject.Rules;
        if (scenario.Limits.Count > 0) return AnswerSubject.Risk;
        if (primaryMetrics.SetEquals(WindowMetrics.PrimaryForLiveness(hasSwitchover: true))
            || primaryMetrics
                .SetEquals(WindowMetrics.PrimaryForLiveness(hasSwitchover: false))) return AnswerSubject.Liveness;
        if (!primaryMetrics.SetEquals(WindowMetrics.Primary) || RunsWithUpgrade.Any(CanDiverge))
            return AnswerSubject.Risk;
        if (scenario.MeasuresLiveness) return AnswerSubject.Liveness;

        // For a single plan that changes execution results, the answer is that it is safe.
        return scenario.Sets.Count == 1 && RunsWithUpgrade.Any(ChangesResults) ? AnswerSubject.Risk
            : AnswerSubject.Price;
    }

    /// <summary>The subject of a scripted upgrade that names no metric.</summary>
    private AnswerSubject DecideForScript()
    {
        if (RunsWithUpgrade.Any(CanDiverge)) return AnswerSubject.Risk;
        if (scenario.MeasuresLiveness) return AnswerSubject.Liveness;
        if (RunsWithUpgrade.Any(ChangesResults) || RunsWithUpgrade.Any(HasOwnTopic)) return AnswerSubject.Risk;

        // With nothing to compare, the question is whether the upgrade activates, and which nodes it stops.
        bool isOneActivation = RunsWithUpgrade is [{ Upgrade.Strategy: not RollingUpgrade }];
        return isOneActivation ? AnswerSubject.Risk : AnswerSubject.Rollout;
    }

    private bool IsConditionOrChallenge(Scenario variant) => scenario.Variant is null
        && scenario.Conditions.Concat(scenario.Challenge).Contains(variant.Variant);

    /// <summary>Whether the release has its own processing times, consensus rules or message formats.</summary>
    private static bool HasOwnTopic(RunSpec run) =>
        run.HasImageCosts || run.AllRules.Skip(1).Any() || run.Upgrade!.Images.Any(image => image.Messages.Count > 0);

    private static bool CanDiverge(RunSpec run) =>
        run.MayDisputeLeaders || ReasonsAgainstDivergence(run).Contains(null);

    private static bool ChangesResults(RunSpec run) =>
        ReasonsAgainstDivergence(run).Any(reason => reason is not StructuralZero.SameRules);

    /// <summary>For each of a run's roles that computes results, why it cannot diverge; null if it can.</summary>
    private static IEnumerable<StructuralZero?> ReasonsAgainstDivergence(RunSpec run) => run.Nodes
        .Select(node => node.Role)
        .Intersect([Role.Execution, Role.Verification])
        .Select(role => StructuralZeros.Find([run], role, kind: null, group: null));
}
