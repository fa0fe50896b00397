using System.Runtime.CompilerServices;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>The settings for evaluating a run that follow from its scenario's whole plan, such as the divergence
/// window.</summary>
/// <remarks>It never sees a record, so neither the cache nor a command's selection can change it.</remarks>
internal sealed record EvaluationPlan
{
    private static readonly ConditionalWeakTable<Scenario, EvaluationPlan> ByScenario = [];

    private readonly Lazy<DivergenceWindow> window;

    /// <summary>Whether the scenario compares the recovery times from a planned change, so that sets without one are
    /// controls.</summary>
    private readonly Lazy<bool> hasControls;

    private readonly Lazy<Dictionary<string, PlannedRun>> firstRunBySet;

    /// <param name="planRuns">Returns at least one planned run of each set, the first seed first. Planning is slow, so
    /// it is called only when needed.</param>
    public EvaluationPlan(Scenario scenario, Func<IEnumerable<PlannedRun>> planRuns)
    {
        Scenario = scenario;
        bool namesWindowMetric = scenario.NamedMetrics.Any(metric => metric.IsWindowMetric)
            && scenario.Sets.Any(set => (set.Upgrade ?? scenario.Upgrade) is not null);
        HasWindowMetrics = scenario.ReportedArms.Count > 0 || namesWindowMetric
            || scenario.Upgrade?.CountsCriticalChunks == true || scenario.MeasuresLiveness;
        Lazy<PlannedRun[]> runs = new(() => [.. planRuns()]);
        window = new(() => PlannedWindow.Compute(runs.Value));
        hasControls = new(() => scenario.ComparesSets && scenario.NamedMetrics.Contains(Recovery.Time)
            && runs.Value.DistinctBy(run => run.Set.Name).Any(RecoversFromChange));
        firstRunBySet = new(() => runs.Value.DistinctBy(run => run.Set.Name).ToDictionary(run => run.Set.Name));
    }

    public Scenario Scenario { get; }

    /// <summary>Whether runs get the metrics that are measured over the <see cref="Window"/>, such as divergence rates.
    /// Only upgrade studies and scenarios that need one do, as each further metric would change the adjusted p-values
    /// of the others.</summary>
    public bool HasWindowMetrics { get; init; }

    public bool HasUpgrade => firstRunBySet.Value.Values.Any(run => run.Spec.Upgrade is not null);

    /// <summary>The period in which divergence is counted. It is the same for all sets.</summary>
    public DivergenceWindow Window => window.Value;

    /// <summary>The plan for a caller that has only some of a scenario's planned runs.</summary>
    public static EvaluationPlan For(Scenario scenario) =>
        ByScenario.GetValue(scenario, key => new EvaluationPlan(key, () => Plan.OnePerSet(key)));

    /// <summary>Whether a run is the control of another set's change, and so has nothing to recover from.</summary>
    public bool IsControl(PlannedRun run) => hasControls.Value && !PlansChange(run.Spec);

    /// <summary>Whether a set's own value overrides that of the scenario's condition or model variant.</summary>
    public bool OverridesVariant(string set) =>
        Scenario.Variant is not null && Scenario.CancelledOverrides.Any(cancelled => cancelled.Set == set);

    /// <summary>A set's run with the first seed. The seed chooses the faulty nodes, so sets can be told apart only by
    /// runs with the same one.</summary>
    public RunSpec FirstRunOf(string set) => firstRunBySet.Value[set].Spec;

    /// <summary>Converts a run's times to real ones; null without time compression.</summary>
    public RealClock? ClockOf(PlannedRun run)
    {
        if (Scenario.Compression is not { } compression) return null;
        return Scenario.Study?.Clocks?.GetValueOrDefault(run.Set.Name)
            ?? StudyClock.Inferred(compression, run.Spec.Upgrade?.Operators);
    }

    /// <summary>Whether a run's recovery time is that from a planned change of consensus, and not from a temporary
    /// fault.</summary>
    private static bool RecoversFromChange(PlannedRun run)
    {
        if (!PlansChange(run.Spec)) return false;
        bool recoversFromFault = Recovery.StartOf(run.Spec) < run.End;
        return !recoversFromFault;
    }

    /// <summary>Whether a run plans anything that may change consensus, such as a rollout. Scripted recoveries do not
    /// count, as they act only after a halt.</summary>
    private static bool PlansChange(RunSpec spec) => PlannedDisturbances.MayChangeConsensus(
        spec.Upgrade is { } upgrade ? spec with { Upgrade = upgrade with { Recoveries = [] } } : spec);
}
