using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The outcomes that are no findings. They have no code in result.json, and change no exit code.</summary>
internal static class OtherOutcomes
{
    public static readonly FindingRule HeldRollout = Rule("A rollout did not finish", HeldRolloutText.Detect) with
    {
        Rank = OutcomeRank.FailedPlan,
        Mention = Mention.Always,
        Clause = HeldRolloutText.Clause,
        Reason = HeldRolloutText.Reason,
    };

    public static readonly FindingRule MissedEpoch =
        Rule("The next epoch did not start", result => InRuns(result, MissesEpoch)) with
        { Rank = OutcomeRank.FailedPlan };

    private static readonly FindingRule LastingFallback = Rule("Epoch fallback mode did not end",
        result => InRuns(result, run => HealthIndicators.StaysInFallback(run) && !RunStalls.HasHalt(run))) with
    { Rank = OutcomeRank.FailedPlan };

    public static readonly FindingRule Stall =
        OfStalls("Longest stall", "stalled", result => DetectLongest(result, isPlanned: false)) with
        { Absence = "nothing stalled" };

    /// <summary>The longest stall would hide those of other stages that have their own cause.</summary>
    private static readonly FindingRule[] OtherStalls = [.. Enum.GetValues<StalledStage>()
        .Select(stage => OfStalls("Longest other stall", "stalled", result => DetectBeside(result, stage)))];

    public static readonly FindingRule Pause =
        OfStalls("Longest planned pause", "paused", result => DetectLongest(result, isPlanned: true)) with
        {
            Reason = some => some[0].Longest!.IsAtBoundary ? ", as planned at the activation" : ", as planned",
            Ending = null,
            CanShow = run => !run.Lacks(NotStored.Causes),
        };

    public static readonly FindingRule FailedScripts = Rule("Scripts failed", DetectFailedScripts) with
    {
        Rank = OutcomeRank.Losses,
        Mention = Mention.IfGravest,
        Size = new OutcomeSize("scripts in the worst run", ""),
        Clause = some => LossText.SayScripts(Figure.Largest(some.Select(one => one.Size!)))
            + (some.Sum(one => one.Evidence.Runs) > 1 ? " per run failed" : " failed"),
        Reason = _ => LossText.WhyScriptsFailed,
        Absence = "no script failed",
        CanShow = run => run[DivergenceMetrics.ScriptsRefused.Name] is not null && run.Clock is null,
    };

    public static readonly IReadOnlyList<FindingRule> All =
        [HeldRollout, LastingFallback, MissedEpoch, Stall, .. OtherStalls, Pause, FailedScripts];

    /// <summary>An occurrence for each set and condition in which some run passes a test.</summary>
    public static IEnumerable<Occurrence> InRuns(ScenarioResult result, Func<Measurement, bool> isIn) =>
        from sample in result.Samples
        let runs = sample.Runs.Where(run => run.ForkedSince is null && isIn(run)).ToArray()
        where runs.Length > 0
        select new Occurrence(sample.Scope, new(runs.Length, sample.Runs.Count)) { Runs = runs };

    public static Prose LargestOf(IEnumerable<Occurrence> some) =>
        Figure.Largest(some.Select(one => one.Size!)).Plainly;

    private static FindingRule Rule(string label, Func<ScenarioResult, IEnumerable<Occurrence>> detect) =>
        new("", label, FindingSeverity.Warning, detect, text => text.InRuns(label), "");

    /// <summary>Fallback mode and halts say so themselves.</summary>
    private static bool MissesEpoch(Measurement run) =>
        run[WindowMetrics.MissedEpoch.Name] > 0 && run.Health?.Fallback is null && !RunStalls.HasHalt(run);

    private static IEnumerable<Occurrence> DetectFailedScripts(ScenarioResult result) =>
        InRuns(result, LossText.HasFailedScripts)
            .Select(one => one with { Size = Figure.Largest(one.Runs.Select(LossText.CountFailedScripts)) });

    private static FindingRule OfStalls(
        string label, string verb, Func<ScenarioResult, IEnumerable<Occurrence>> detect) =>
        Rule(label, detect) with
        {
            Rank = OutcomeRank.Stall,
            Size = new OutcomeSize(null, "for "),
            KindOf = one => NameOf(one.Longest!.Stage),
            Clause = some => Joined(some.Select(one => NameOf(one.Longest!.Stage)).Distinct(), "or")
                + Say($" {verb} for {LargestOf(some)}"),
            Reason = some => CauseText.InGeneral(some[0].Longest!.Cause),
            Ending = EndOfStall,
            CanShow = run => !run.Lacks(NotStored.Causes) && !RealLengths.MayHideBackOff(run),
        };

    private static IEnumerable<Occurrence> DetectLongest(ScenarioResult result, bool isPlanned) =>
        DetectStalls(result, run => RunStalls.Longest(run, isPlanned));

    /// <summary>With a metric, the findings on stalls of a minute or more are enough.</summary>
    private static IEnumerable<Occurrence> DetectBeside(ScenarioResult result, StalledStage stage)
    {
        if (result.NamesMetric) return [];
        IEnumerable<FindingScope> told = DetectLongest(result, isPlanned: false)
            .Where(one => one.Longest!.Stage == stage).Select(one => one.Scope);
        return DetectStalls(result, run => LongestBeside(run, stage)).ExceptBy(told, one => one.Scope);
    }

    private static RunStall? LongestBeside(Measurement run, StalledStage stage)
    {
        RunStall? longest = RunStalls.Longest(run, isPlanned: false);
        return RunStalls.Told(run, isPlanned: false).Where(one => one.Stage == stage)
            .Where(one => longest!.Stage == stage || one.Cause?.Cause != longest.Cause?.Cause)
            .MaxBy(one => one.Length.Seconds.Value);
    }

    /// <summary>That a short stall ended goes without saying.</summary>
    private static string EndOfStall(Occurrence[] some)
    {
        RunStall longest = some[0].Longest!;
        if (longest.IsOpen) return ", and had not resumed at the end";
        // The stage's longest stall goes untold if it only follows from another stage's.
        if (RunStalls.Outages(longest.Run).Any(one => one.Stage == longest.Stage && one.Follows is not null
            && one.Length.Seconds.Value > longest.Length.Seconds.Value))
            return ", and for longer while an earlier stage stalled";
        if (RunStalls.Told(longest.Run, isPlanned: false).Count(one => one.Stage == longest.Stage) > 1)
            return ", and it stalled more than once";
        return longest.IsOutage ? ", and then resumed" : "";
    }

    private static IEnumerable<Occurrence> DetectStalls(ScenarioResult result, Func<Measurement, RunStall?> stallOf) =>
        from one in InRuns(result, run => stallOf(run) is not null)
        let stalls = one.Runs.Select(run => stallOf(run)!).ToArray()
        select one with
        {
            Longest = stalls.MaxBy(stall => stall.Length.Seconds.Value),
            Size = Figure.Longest(stalls.Select(stall => stall.Length.Seconds)),
        };
}
