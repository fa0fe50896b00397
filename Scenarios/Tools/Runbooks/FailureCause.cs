using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A cause of failure, with the runs in which it halted the network or made a node diverge.</summary>
/// <param name="Affected">The affected runs, each with its scenario.</param>
internal sealed record FailureCause(Cause Cause, IReadOnlyList<(RunbookScenario Rehearsal, Measurement Run)> Affected)
{
    /// <summary>
    /// The diagnosis time when recovery is simulated. It is long enough that any halt caused by a diverged node occurs
    /// before operators act.
    /// </summary>
    public static readonly SimDuration DiagnosisTime = SimDuration.FromSeconds(600);

    /// <summary>
    /// The causes that can occur under the upgrade strategy or did occur in simulation, the easiest to repair first.
    /// </summary>
    public static IReadOnlyList<FailureCause> FindAll(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes)
    {
        ILookup<Cause?, (RunbookScenario, Measurement)> byCause = outcomes
            .SelectMany(outcome => outcome.Runs, (outcome, run) => (outcome.Scenario, Run: run))
            .ToLookup(entry => CauseOf(entry.Run, request));
        return
        [
            .. Cause.All.Reverse().Where(cause => cause.IsListedIn(request) || byCause.Contains(cause))
                .Select(cause => new FailureCause(cause, [.. byCause[cause]])),
        ];
    }

    /// <summary>The number of halted runs that match no known cause.</summary>
    public static int CountUnexplained(IReadOnlyList<RunbookResult> outcomes) => outcomes.Sum(outcome =>
        outcome.Runs.Count(run => RunbookResult.IsStuck(run) && Cause.Of(run) is null));

    /// <summary>A scenario that repeats the first affected run, with operators following the runbook; null if there is
    /// none.</summary>
    public RunbookScenario? RecoveryTrial(RunbookRequest request)
    {
        if (FindScenarioToRepeat(request) is not { } scenario) return null;
        string opening = scenario.Condition.Length == 0 ? "If" : $"{scenario.Condition}, and";
        YamlMapping recovery = Yaml.Mapping(("diagnosis", RunbookScenario.FormatSeconds(DiagnosisTime)),
            ("fix-after", "0s"),
            ("seal-without-approvals", Cause is RefusingVerifiers && RepairSteps.OffersEmergencySealing(request)));
        return scenario.Variant(Cause.Name, $"{opening} operators follow the recovery steps",
            scenario.Upgrade.With(RunbookFormat.Key, recovery));
    }

    /// <summary>A table row: the symptom, and what the simulation showed of it and its remedy.</summary>
    /// <param name="trial">The outcome of the recovery trial; null if there was none.</param>
    public IReadOnlyList<string> Row(RunbookRequest request, RunbookResult? trial) =>
        [Cause.DescribeSymptom(request), $"{DescribeOccurrences()} {DescribeTrial(request, trial)}".Trim()];

    /// <summary>What operators have to repair after a run; null for nothing, or for an unknown cause.</summary>
    private static Cause? CauseOf(Measurement run, RunbookRequest request)
    {
        // A rolling plan stops a bug before it halts the network, but leaves a diverged node.
        if (RunbookResult.IsStuck(run)
            || (request.Strategy is NodeByNode && RunbookResult.DivergedExecutorsIn(run).Any()))
            return Cause.Of(run);
        return DivergedNode.Instance.FindResponsible(run).Count > 0 ? DivergedNode.Instance : null;
    }

    /// <summary>The scenario and seed of the first affected run.</summary>
    /// <remarks>Users select <c>faulty-version</c> by name, so a rolling plan has it even if its bug never
    /// struck.</remarks>
    private RunbookScenario? FindScenarioToRepeat(RunbookRequest request)
    {
        if (Affected is [var (scenario, run), ..]) return scenario with { Seed = run.Key.Seed };
        if (Cause is not FaultyVersion || request.Strategy is not NodeByNode) return null;
        RunbookScenario withBug =
            request.Strategy.Rehearsals(request).First(candidate => candidate.Name is NodeByNode.BugScenario);
        return withBug with { Seed = 1 };
    }

    /// <summary>Describes the runs in which this cause occurred.</summary>
    private string DescribeOccurrences()
    {
        if (Affected.Count == 0) return "In no run.";
        string[] occurrences = [.. Affected.GroupBy(entry => entry.Rehearsal.Condition).Select(group =>
            $"{Words.Count(group.Count(), "run")} "
                + (group.Key.Length == 0 ? "as planned" : $"{char.ToLowerInvariant(group.Key[0])}{group.Key[1..]}"))];
        return $"In {string.Join("; in ", occurrences)}. Nodes involved in the first: "
            + $"{Words.Nodes(Cause.FindResponsible(Affected[0].Run).Select(start => start.Node))}.";
    }

    private static string DescribeDowntime(RunbookResult trial) => trial.Scenario.Compression is null
        ? trial.MedianText(DivergenceMetrics.SealingDowntime)
        : trial.LongestSealingStall;

    private string DescribeTrial(RunbookRequest request, RunbookResult? trial)
    {
        if (trial is not { Runs: [var trialRun] }) return "";
        string harm = Harm.IncorrectSeal.IsIn(trialRun) ? " An incorrect result was sealed." : "";
        bool wasRepaired = trialRun[RecoveryMetrics.Outages.Name] + trialRun[RecoveryMetrics.RepairedNodes.Name] != 0;
        if (wasRepaired || RunbookResult.IsStuck(trialRun))
        {
            string fixClause = Cause is FaultyVersion ? " and no wait for the fix" : "";
            return $"With the repair after a diagnosis of {Words.Time(DiagnosisTime)}{fixClause}, "
                + $"{DescribeEnding(trial)}"
                + DescribeReload(request, trialRun) + harm;
        }

        // Simulated operators always replace an outdated image, and that counts as no recovery.
        if (Cause is OutdatedNodes)
            return $"In a longer run, the network resumed once operators had started these nodes.{harm}";
        return Affected is [var (_, run), ..] && RunbookResult.IsStuck(run)
            ? $"In a longer run, the network resumed without the repair.{harm}"
            : $"No alert led to the repair.{harm}";
    }

    private static string DescribeEnding(RunbookResult trial)
    {
        Measurement run = trial.Runs[0];
        if (RunbookResult.IsStuck(run)) return "the network did not recover.";
        if (run[RecoveryMetrics.Sporks.Name] > 0) return "the network needed a spork.";
        if (run[RecoveryMetrics.Outages.Name] > 0)
        {
            int unverified = EmergencyCases.MaxUnverifiedSeals(trial);
            return $"sealing was down for {DescribeDowntime(trial)}"
                + (unverified > 0 ? $", and {Words.Count(unverified, "block")} went unverified." : ".");
        }

        if (run[DivergenceMetrics.UnrecoveredExecutors.Name] > 0) return "a node did not recover.";
        return "all nodes recovered without a halt.";
    }

    private static string DescribeReload(RunbookRequest request, Measurement trialRun)
    {
        if (trialRun[RecoveryMetrics.RepairedNodes.Name] is not > 0) return "";
        SimDuration time = request.StateLoadTime ?? StudyClock.Median(request.Processing.LoadState);
        return $" Each rolled-back node loaded its state for {Words.Time(time)}.";
    }
}
