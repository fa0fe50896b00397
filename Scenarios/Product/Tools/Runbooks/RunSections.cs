using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's sections on the disruption, on diverged nodes and on the plan's variants.</summary>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first.</param>
internal sealed class RunSections(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes)
{
    /// <summary>Whether time is compressed. Only stalls then have a real length, and delays do not.</summary>
    private readonly bool isCompressed = request.Factor > 1;

    public SheetPart[] All => isCompressed ? [Wrong(), Hangs()] : [Pause(), Wrong(), Hangs()];

    /// <summary>What a rolling plan did under each simulated bug; empty for other strategies.</summary>
    public string UnderBugs => request.Strategy is not NodeByNode ? "" : string.Join(' ', outcomes
        .Where(result => result.Scenario.Name.EndsWith(NodeByNode.Bug, StringComparison.Ordinal)).Select(UnderBug));

    private RunbookResult Planned => outcomes[0];

    private string UnderBug(RunbookResult outcome)
    {
        int harmed = outcome.Runs.Count(run => RunbookResult.HasHalted(run) || Harm.IncorrectSeal.IsIn(run));
        string stopped = NodeByNode.TimesOf(request) is null ? ""
            : $" Operators stopped the rollout in {OfRuns(outcome.Stopped, outcome)}.";
        return $"{outcome.Scenario.If}, the network halted or sealed an incorrect result in "
            + $"{OfRuns(harmed, outcome)}.{stopped}";
    }

    private static string OfRuns(int count, RunbookResult outcome) =>
        FormattableString.Invariant($"{count} of {Words.Count(outcome.Runs.Count, "run")}");

    private SheetPart WrongBeforeDowngrade()
    {
        IEnumerable<string> endings = outcomes
            .Where(result => result.Scenario.Name is RollingDowngrade.Repaired or RollingDowngrade.Reinstalled)
            .Select(result =>
                $" {result.Scenario.If}, it recovers in {OfRuns(result.Runs.Count - result.EndDiverged, result)}.");
        return new SheetPart("Does a node diverge?", $"Any execution node that ran {request.Plan.Abandoned} may have "
            + $"diverged already, or may before its restart.{string.Concat(endings)}")
        { IsSimulated = true };
    }

    private SheetPart Pause()
    {
        RunbookResult[] choices =
            [.. outcomes.Where(outcome => outcome == Planned || outcome.Scenario.Choice.Length > 0)];
        int n = Planned.Runs.Count;
        return new SheetPart("How long is the disruption?", string.Join(" ", choices.Select(Back))
            + (choices.Any(choice => choice.Stuck > 0 && Normal(choice).IsOver)
                ? " These are medians; a halt lasts far longer." : ""))
        {
            Table =
            [
                ["As planned, delayed for", .. n == 1 ? (string[])["In the one run"] :
                [
                    FormattableString.Invariant($"Median of {n} runs"), n < 10 ? "Maximum" : "90th percentile",
                ]],
                .. ((ReadOnlySpan<(string, MetricDefinition)>)
                [
                    ("Finalization", DivergenceMetrics.FinalityNormalAfter),
                    ("Execution", DivergenceMetrics.ExecutionNormalAfter),
                    ("Sealing", DivergenceMetrics.SealingNormalAfter),
                ]).ToArray().Select(IReadOnlyList<string> (layer) => n == 1
                    ? [layer.Item1, Planned.HalfText(layer.Item2)]
                    : [layer.Item1, Planned.HalfText(layer.Item2), Planned.MostText(layer.Item2)]),
            ],
            IsSimulated = true,
        };
    }

    /// <summary>A sentence on how long execution is delayed and when the network is back to normal.</summary>
    private static string Back(RunbookResult outcome)
    {
        string condition = outcome.Scenario.Choice.Length > 0 ? $"{outcome.Scenario.Choice}, execution" : "Execution";
        return $"{condition} is delayed for {outcome.HalfText(DivergenceMetrics.ExecutionNormalAfter)}, and the "
            + (Normal(outcome).IsOver
                ? $"network is back to normal after {BackAfter(outcome)}."
                : "network is not back to normal when the runs end.");
    }

    /// <summary>
    /// The runbook's section on diverged nodes. It describes the planned upgrade or, if no node diverged there, the
    /// first variant in which one did.
    /// </summary>
    private SheetPart Wrong()
    {
        if (request.IsRollingDowngrade) return WrongBeforeDowngrade();
        RunbookResult? where = outcomes.FirstOrDefault(outcome => outcome.Wrong.Count > 0);
        string runs = Words.Count(Planned.Runs.Count, "run");
        string answer = where == Planned
            ? "Yes, even if all goes as planned: execution nodes diverged in "
                + FormattableString.Invariant(
                    $"{Planned.Runs.Count(run => RunbookResult.WrongOf(run).Any())} of {runs}.")
            : Planned.Misjudged == 0 ? "No, if all goes as planned."
            : FormattableString.Invariant($"No execution node, if all goes as planned. In {Planned.Misjudged} of ")
                + $"{runs} a verification node checked a chunk under the other version's rules and got an incorrect "
                + "result. Sealing halts if that happens to all three verifiers of a chunk.";
        return new SheetPart("Does a node diverge?", answer)
        {
            Points = where is null || isCompressed ? []
                : [(where == Planned ? "As planned" : where.Scenario.If, Story(where))],
            IsSimulated = true,
        };
    }

    /// <summary>Describes which nodes diverged, for how many blocks, and what detected it.</summary>
    private static string Story(RunbookResult outcome)
    {
        string[] nodes = [.. outcome.Wrong.Select(start => start.Node).Distinct().Order(StringComparer.Ordinal)];
        // A diverged node that restarts with its diverged state counts only once.
        ProcessStart[][] each = [.. outcome.Runs.SelectMany(run => RunbookResult.WrongOf(run)
            .GroupBy(start => start.Node).Select(node => node.ToArray()))];
        double blocks = Median.Compute([.. each.Select(starts => starts.SelectMany(start => start.Wrong)
            .Sum(wrong => wrong.Last - wrong.First + 1.0))], "")!.Value;
        string story = nodes.Length == 1
            ? FormattableString.Invariant($"{nodes[0]} executes {blocks:0} blocks incorrectly. ")
            : Words.Nodes(nodes)
                + FormattableString.Invariant($" each execute {blocks:0} blocks incorrectly (median). ");
        ProcessStart[] found = [.. outcome.Wrong.Where(start => start.By != Detector.Nobody)];
        if (found.Length == 0) return story + "It is not detected.";
        string who = string.Join(" or ", found.Select(start => NameOf(start.By)).Distinct());
        double[] delays = [.. each.Where(starts => starts.Any(start => start.By != Detector.Nobody)).Select(starts =>
            starts.Where(start => start.By != Detector.Nobody).Min(start => start.DetectedAtSeconds)
                - starts.Min(start => start.ManifestAtSeconds))];
        return $"{story}First detected after {Words.Time(Median.Compute(delays, "s")!.Value)}, by {who}.";
    }

    private static string NameOf(Detector by) => by switch
    {
        Detector.Nobody => "nobody",
        Detector.Checker or Detector.StateMismatch => "the node itself (it exits)",
        Detector.ChunkFault => "verification nodes (in their logs only)",
        Detector.Suppressor => "consensus nodes (they exit)",
        _ => throw new InvalidOperationException($"{by} has no words"),
    };

    /// <summary>Tabulates the simulated variants of the plan, and names those with the largest impact.</summary>
    private SheetPart Hangs()
    {
        RunbookResult[] others = [.. outcomes.Skip(1)];
        RunbookResult[] stuck = [.. others.Where(other => Share(other) > Share(Planned))];
        RunbookResult late = others.MaxBy(other => (!Normal(other).IsOver, Normal(other).Seconds))!;
        List<string> turns = [.. stuck.Select(result => $"{result.Scenario.If}, "
            + (result.Runs.Where(RunbookResult.IsStuck).All(run => Cause.Of(run) is OutdatedNodes)
                ? "the network still waits for stopped nodes at the end of "
                : "finalization or sealing halts in ") + $"{HaltRisk.Runs(result.Halts)}.")];
        turns.AddRange(VariantSymptoms());
        if (request.Strategy is NodeByNode && !isCompressed) turns.AddRange(Overruns());
        if (!isCompressed && !stuck.Contains(late) && IsLonger(Normal(late), Normal(Planned)))
            turns.Add($"{late.Scenario.If}, " + (Normal(late).IsOver
                ? $"the network is back to normal after {BackAfter(late)} instead of {BackAfter(Planned)}."
                : "the network is not back to normal when the runs end."));
        return new SheetPart("What would change these answers?",
            turns.Count == 0 ? "None of the simulated variants." : string.Join(" ", turns))
        {
            Table =
            [
                ["Variant", "Runs that halted", .. DelayHeadings,
                    "Execution nodes that diverged in any run", "Runs with an incorrect seal",
                    .. IfActivating("Runs that activated")],
                .. outcomes.Select(IReadOnlyList<string> (outcome) =>
                [
                    outcome == Planned ? "As planned" : outcome.Scenario.If,
                    FormattableString.Invariant(
                        $"{outcome.Runs.Count(RunbookResult.HasHalted)} of {outcome.Runs.Count}"),
                    .. Delays(outcome),
                    FormattableString.Invariant($"{outcome.Wrong.Select(start => start.Node)
                        .Distinct().Count()}"),
                    FormattableString.Invariant(
                        $"{outcome.Runs.Count(Harm.IncorrectSeal.IsIn)} of {outcome.Runs.Count}"),
                    .. IfActivating(FormattableString.Invariant($"{outcome.Activated} of {outcome.Runs.Count}")),
                ]),
            ],
            IsSimulated = true,
        };
    }

    /// <summary>A sentence for each variant that has a kind of symptom that the plan lacks.</summary>
    private IEnumerable<string> VariantSymptoms() => outcomes
        .Where(variant =>
            variant.OtherSymptoms.ExceptBy(Planned.OtherSymptoms.Select(symptom => symptom.Kind),
                symptom => symptom.Kind).Any())
        .Select(variant => SymptomSentences.Under(variant.Scenario.If, variant.OtherSymptoms));

    /// <summary>A sentence for each variant whose rollout exceeds the schedule by a quarter.</summary>
    private IEnumerable<string> Overruns()
    {
        SimDuration planned = request.Plan.End;
        foreach (RunbookResult variant in outcomes.Skip(1))
        {
            if (variant.LongestRollout is not { } longest || longest.Value <= 1.25 * planned.TotalSeconds) continue;
            yield return $"{variant.Scenario.If}, the rollout can take {Words.Pause(longest.Value, longest.Censoring)} "
                + $"instead of {RollingText.Exact(planned)}.";
        }
    }

    private string[] IfActivating(string cell) => request.Strategy is ByProtocolVersion ? [cell] : [];

    private string[] DelayHeadings => isCompressed ? ["Longest stall of sealing"]
        : ["Execution delayed for (median)", "Back to normal after (median)"];

    private string[] Delays(RunbookResult outcome) => isCompressed ? [outcome.LongestSealingStall]
        : [outcome.HalfText(DivergenceMetrics.ExecutionNormalAfter), BackAfter(outcome)];

    private static string BackAfter(RunbookResult outcome) =>
        outcome.Normal is { } half ? Words.Pause(half.Value, half.Censoring) : "";

    private static double Share(RunbookResult outcome) => outcome.Stuck / (double)outcome.Runs.Count;

    /// <summary>The median time until the network is back to normal. A censored value ranks as the longest.</summary>
    private static (bool IsOver, double Seconds) Normal(RunbookResult outcome) =>
        outcome.Normal is { } half ? (half.Censoring == CensoringKind.None, half.Value) : (true, 0);

    private static bool IsLonger((bool IsOver, double Seconds) entry, (bool IsOver, double Seconds) other) =>
        entry.IsOver == other.IsOver
            ? entry.Seconds > other.Seconds + StageProgress.Tolerance.TotalSeconds : other.IsOver;
}
