using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The evidence page's sections with simulation results: how long the upgrade disrupts the network, whether
/// nodes diverge, and how the plan's variants differ. A recovery "is over" if the network was back to normal before the
/// runs ended.</summary>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first.</param>
internal sealed class RunSections(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes)
{
    /// <summary>Whether time is compressed. Only stalls then have a real length, and delays do not.</summary>
    private readonly bool isCompressed = request.CompressionFactor > 1;

    public SheetPart[] All => isCompressed ? [BuildDivergencePart(), BuildVariantsPart()]
        : [BuildDisruptionPart(), BuildDivergencePart(), BuildVariantsPart()];

    /// <summary>What a rolling plan did under each simulated bug; empty for other strategies.</summary>
    public string BugSummary =>
        string.Join(' ', outcomes.Where(result => result.Scenario.RehearsesBug).Select(DescribeBugOutcome));

    private RunbookResult Planned => outcomes[0];

    private string DescribeBugOutcome(RunbookResult outcome)
    {
        int harmed = outcome.Runs.Count(run => RunbookResult.HasHalted(run) || Harm.IncorrectSeal.IsIn(run));
        string stopped = NodeByNode.RollingTimesOf(request) is null ? ""
            : $" Operators stopped the rollout in {FormatRuns(outcome.StoppedRolloutCount, outcome)}.";
        return $"{outcome.Scenario.Condition}, the network halted or sealed an incorrect result in "
            + $"{FormatRuns(harmed, outcome)}.{stopped}";
    }

    private static string FormatRuns(int count, RunbookResult outcome) =>
        FormattableString.Invariant($"{count} of {Words.Count(outcome.Runs.Count, "run")}");

    private SheetPart BuildDowngradePart()
    {
        IEnumerable<string> endings = outcomes
            .Where(result => result.Scenario.Name is RollingDowngrade.RolledBackScenario
                or RollingDowngrade.ReinstalledScenario)
            .Select(result =>
                $" {result.Scenario.Condition}, it recovers in "
                + $"{FormatRuns(result.Runs.Count - result.RunsEndingDiverged, result)}.");
        return new SheetPart("Does a node diverge?",
            $"Any execution node that ran {request.Plan.AbandonedVersions} may have "
            + $"diverged already, or may before its restart.{string.Concat(endings)}")
        { IsSimulated = true };
    }

    private SheetPart BuildDisruptionPart()
    {
        RunbookResult[] choices =
            [.. outcomes.Where(outcome => outcome == Planned || outcome.Scenario.OperatorChoice.Length > 0)];
        int runCount = Planned.Runs.Count;
        string answer = string.Join(" ", choices.Select(DescribeRecovery));
        if (choices.Any(choice => choice.StuckRunCount > 0 && RecoveryOf(choice).IsOver))
            answer += " These are medians; a halt lasts far longer.";
        string tailHeading = runCount < 10 ? "Maximum" : "90th percentile";
        string[] headings = runCount == 1 ? ["In the one run"]
            : [FormattableString.Invariant($"Median of {runCount} runs"), tailHeading];
        return new SheetPart("How long is the disruption?", answer)
        {
            Table =
            [
                ["As planned, delayed for", .. headings], Row("Finalization", DivergenceMetrics.FinalityRecoveryTime),
                Row("Execution", DivergenceMetrics.ExecutionRecoveryTime),
                Row("Sealing", DivergenceMetrics.SealingRecoveryTime),
            ],
            IsSimulated = true,
        };

        string[] Row(string stage, MetricDefinition delay) => runCount == 1
            ? [stage, Planned.MedianText(delay)]
            : [stage, Planned.MedianText(delay), Planned.TailText(delay)];
    }

    /// <summary>A sentence on how long execution is delayed and when the network is back to normal.</summary>
    private static string DescribeRecovery(RunbookResult outcome)
    {
        string condition =
            outcome.Scenario.OperatorChoice.Length > 0 ? $"{outcome.Scenario.OperatorChoice}, execution" : "Execution";
        return $"{condition} is delayed for {outcome.MedianText(DivergenceMetrics.ExecutionRecoveryTime)}, and the "
            + (RecoveryOf(outcome).IsOver
                ? $"network is back to normal after {FormatRecovery(outcome)}."
                : "network is not back to normal when the runs end.");
    }

    /// <summary>
    /// The runbook's section on diverged nodes. It describes the planned upgrade or, if no node diverged there, the
    /// first variant in which one did.
    /// </summary>
    private SheetPart BuildDivergencePart()
    {
        if (request.IsRollingDowngrade) return BuildDowngradePart();
        RunbookResult? diverged = outcomes.FirstOrDefault(outcome => outcome.DivergedExecutors.Count > 0);
        string runs = Words.Count(Planned.Runs.Count, "run");
        string answer = "No, if all goes as planned.";
        if (diverged == Planned)
        {
            int divergedRuns = Planned.Runs.Count(run => RunbookResult.DivergedExecutorsIn(run).Any());
            answer = FormattableString.Invariant(
                $"Yes, even if all goes as planned: execution nodes diverged in {divergedRuns} of {runs}.");
        }
        else if (Planned.RunsWithWrongVerifier > 0)
        {
            answer = "No execution node, if all goes as planned. "
                + FormattableString.Invariant($"In {Planned.RunsWithWrongVerifier} of ")
                + $"{runs} a verification node checked a chunk under the other version's rules and got an incorrect "
                + "result. " + (request.RequiresApprovals
                    ? "Sealing halts if that happens to all three verifiers of a chunk."
                    : "Sealing does not wait for its approval.");
        }

        return new SheetPart("Does a node diverge?", answer)
        {
            Points = diverged is null || isCompressed ? []
                : [(diverged == Planned ? "As planned" : diverged.Scenario.Condition, DescribeDivergence(diverged))],
            IsSimulated = true,
        };
    }

    /// <summary>Describes which nodes diverged, for how many blocks, and what detected it.</summary>
    private static string DescribeDivergence(RunbookResult outcome)
    {
        string[] nodes =
            [.. outcome.DivergedExecutors.Select(start => start.Node).Distinct().Order(StringComparer.Ordinal)];
        // A diverged node that restarts with its diverged state counts only once.
        ProcessStart[][] startsByNode = [.. outcome.Runs.SelectMany(run => RunbookResult.DivergedExecutorsIn(run)
            .GroupBy(start => start.Node).Select(node => node.ToArray()))];
        double blocks = Median
            .Compute([.. startsByNode.Select(starts => starts.SelectMany(start => start.IncorrectBlocks)
            .Sum(wrong => wrong.Last - wrong.First + 1.0))], "")!.Value;
        string story = nodes.Length == 1
            ? FormattableString.Invariant($"{nodes[0]} executes {blocks:0} blocks incorrectly. ")
            : Words.Nodes(nodes)
                + FormattableString.Invariant($" each execute {blocks:0} blocks incorrectly (median). ");
        ProcessStart[] detected = [.. outcome.DivergedExecutors.Where(start => start.DetectedBy != Detector.Nobody)];
        if (detected.Length == 0) return story + "It is not detected.";
        string detectors = string.Join(" or ", detected.Select(start => NameOf(start.DetectedBy)).Distinct());
        double[] delays = [.. startsByNode.Where(starts => starts.Any(start => start.DetectedBy != Detector.Nobody))
            .Select(starts => starts.Where(start => start.DetectedBy != Detector.Nobody)
                .Min(start => start.DetectedAtSeconds)
                - starts.Min(start => start.DivergedAtSeconds))];
        return $"{story}First detected after {Words.Time(Median.Compute(delays, "s")!.Value)}, by {detectors}.";
    }

    private static string NameOf(Detector detector) => detector switch
    {
        Detector.Nobody => "nobody",
        Detector.Checker or Detector.StateMismatch => "the node itself (it exits)",
        Detector.ChunkFault => "verification nodes (in their logs only)",
        Detector.Suppressor => "consensus nodes (they exit)",
        _ => throw new InvalidOperationException($"{detector} has no words"),
    };

    /// <summary>Tabulates the simulated variants of the plan, and names those with the largest impact.</summary>
    private SheetPart BuildVariantsPart()
    {
        RunbookResult[] variants = [.. outcomes.Skip(1)];
        RunbookResult[] haltingVariants = [.. variants.Where(other => HaltShare(other) > HaltShare(Planned))];
        RunbookResult slowest = variants.MaxBy(other => (!RecoveryOf(other).IsOver, RecoveryOf(other).Seconds))!;
        List<string> sentences = [.. haltingVariants.Select(DescribeHalts)];
        sentences.AddRange(VariantSymptoms());
        if (request.Strategy is NodeByNode && !isCompressed) sentences.AddRange(DescribeOverruns());
        // A halting variant already has its sentence.
        if (!isCompressed && !haltingVariants.Contains(slowest) && IsLonger(RecoveryOf(slowest), RecoveryOf(Planned)))
            sentences.Add($"{slowest.Scenario.Condition}, " + (RecoveryOf(slowest).IsOver
                ? $"the network is back to normal after {FormatRecovery(slowest)} instead of {FormatRecovery(Planned)}."
                : "the network is not back to normal when the runs end."));
        return new SheetPart("What would change these answers?",
            sentences.Count == 0 ? "None of the simulated variants." : string.Join(" ", sentences))
        {
            Table =
            [
                ["Variant", "Runs that halted", .. DelayHeadings,
                    "Execution nodes that diverged in any run", "Runs with an incorrect seal",
                    .. IfActivating("Runs that activated")],
                .. outcomes.Select(VariantRow),
            ],
            IsSimulated = true,
        };
    }

    private static string DescribeHalts(RunbookResult variant)
    {
        bool onlyWaits = variant.Runs.Where(RunbookResult.IsStuck).All(run => Cause.Of(run) is OutdatedNodes);
        string effect = onlyWaits ? "the network still waits for stopped nodes at the end of"
            : "finalization or sealing halts in";
        return $"{variant.Scenario.Condition}, {effect} {HaltRisk.FormatRuns(variant.StuckRate)}.";
    }

    private string[] VariantRow(RunbookResult outcome)
    {
        int divergedNodes = outcome.DivergedExecutors.Select(start => start.Node).Distinct().Count();
        return
        [
            outcome == Planned ? "As planned"
                : outcome.Scenario.Condition, OfAll(outcome.Runs.Count(RunbookResult.HasHalted)),
            .. DelayCells(outcome), FormattableString.Invariant($"{divergedNodes}"),
            OfAll(outcome.Runs.Count(Harm.IncorrectSeal.IsIn)), .. IfActivating(OfAll(outcome.ActivatedRunCount)),
        ];

        string OfAll(int runs) => FormattableString.Invariant($"{runs} of {outcome.Runs.Count}");
    }

    /// <summary>A sentence for each variant that has a kind of symptom that the plan lacks.</summary>
    private IEnumerable<string> VariantSymptoms() => outcomes
        .Where(variant =>
            variant.OtherSymptoms.ExceptBy(Planned.OtherSymptoms.Select(symptom => symptom.Kind),
                symptom => symptom.Kind).Any())
        .Select(variant => SymptomSentences.DescribeUnder(variant.Scenario.Condition, variant.OtherSymptoms));

    /// <summary>A sentence for each variant whose rollout exceeds the schedule by a quarter.</summary>
    private IEnumerable<string> DescribeOverruns()
    {
        SimDuration planned = request.Plan.End;
        foreach (RunbookResult variant in outcomes.Skip(1))
        {
            if (variant.LongestRollout is not { } longest || longest.Value <= 1.25 * planned.TotalSeconds) continue;
            yield return $"{variant.Scenario.Condition}, the rollout can take "
                + $"{Words.Pause(longest.Value, longest.Censoring)} instead of {RollingText.FormatDuration(planned)}.";
        }
    }

    private string[] IfActivating(string cell) => request.Strategy is ByProtocolVersion ? [cell] : [];

    private string[] DelayHeadings => isCompressed ? ["Longest stall of sealing"]
        : ["Execution delayed for (median)", "Back to normal after (median)"];

    private string[] DelayCells(RunbookResult outcome) => isCompressed ? [outcome.LongestSealingStall]
        : [outcome.MedianText(DivergenceMetrics.ExecutionRecoveryTime), FormatRecovery(outcome)];

    private static string FormatRecovery(RunbookResult outcome) =>
        outcome.MedianTimeToNormal is { } median ? Words.Pause(median.Value, median.Censoring) : "";

    private static double HaltShare(RunbookResult outcome) => outcome.StuckRunCount / (double)outcome.Runs.Count;

    /// <summary>The median time until the network is back to normal. A censored value ranks as the longest.</summary>
    private static (bool IsOver, double Seconds) RecoveryOf(RunbookResult outcome) =>
        outcome.MedianTimeToNormal is { } median ? (median.Censoring == CensoringKind.None, median.Value) : (true, 0);

    private static bool IsLonger((bool IsOver, double Seconds) recovery, (bool IsOver, double Seconds) other) =>
        recovery.IsOver == other.IsOver
            ? recovery.Seconds > other.Seconds + StageGaps.Tolerance.TotalSeconds : other.IsOver;
}
