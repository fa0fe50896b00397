using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>What is known of some halts of one kind, beyond their runs and onsets.</summary>
internal sealed record HaltDetails(HaltKind Kind)
{
    /// <summary>The lengths of the halts that operators repaired.</summary>
    public IReadOnlyList<CensoredValue> RepairedSeconds { get; init; } = [];

    /// <summary>The runbook's recoveries from these halts; null without a runbook.</summary>
    public ArmRecovery? Recovery { get; init; }

    public long UnreadableMessages { get; init; }
}

/// <summary>Detects losses of liveness: the stalls that <see cref="RunStalls"/> classifies as halts or outages.
/// </summary>
internal static class HaltDetector
{
    /// <summary>The suffix of an outage's cause if it outlasted its run, as in <c>sealing-to-the-end</c>.</summary>
    private const string ToTheEndSuffix = "-to-the-end";

    /// <summary>Detects halts. If a halt is in both the problem list and the divergence result, uses the divergence
    /// result, which has more detail.</summary>
    public static IEnumerable<Finding> DetectHalts(ScenarioResult result)
    {
        Finding[] listed = ListedHalts(result);
        if (result.Runs == 0) return listed;

        // Add the halts that only the runs' symptoms show: a result that was evaluated without its scenario lists no
        // problems.
        return listed.Concat(
            from found in SymptomDetector.SamplesWith(result, SymptomKind.Halt)
            where !listed.Any(candidate => Covers(result.ScopeInSamples(candidate.Scope), found.Sample.Scope))
            let kind = KindOf(found.Symptom.Worst.Run)
            where kind is not null
            let finding = SymptomDetector.Detect(found.Sample, found.Symptom)
            select finding with
            {
                Evidence = finding.Evidence with { Cause = JsonName.Of(kind.Value) },
                Runs = [.. found.Symptom.Runs.Select(WithCauseOfHalt)],
                Halts = new(kind.Value) { RepairedSeconds = RepairedLengths(found.Symptom.Runs) },
            });
    }

    /// <summary>The longest outage of each stage, in each set and condition. An outage that follows from another
    /// stage's is left out, unless that stage is execution.</summary>
    public static IEnumerable<Finding> DetectOutages(ScenarioResult result) =>
        from sample in result.Samples
        from same in sample.Runs.SelectMany(RunStalls.Outages)
            .Where(stall =>
                stall is { ExplainedBy: null or SymptomKind.ExecutionStall, Stage: not StalledStage.Collection })
            .GroupBy(stall => (stall.IsOpen, stall.Stage)).OrderBy(same => same.Key)
        let cause = JsonName.Of(same.Key.Stage) + (same.Key.IsOpen ? ToTheEndSuffix : "")
        select OfStalls(sample, same, cause, same.Key.IsOpen) with { Stage = same.Key.Stage };

    public static IEnumerable<Finding> DetectCollectionOutages(ScenarioResult result) =>
        from sample in result.Samples
        let stalls = sample.Runs.SelectMany(RunStalls.CollectionOutages).ToArray()
        where stalls.Length > 0
        let isOpen = stalls.Any(stall => stall.IsOpen)
        let found = OfStalls(sample, stalls, isOpen ? "to-the-end" : "resumed", isOpen)
        let starts = stalls.GroupBy(stall => stall.Run.Key).Select(run => run.Min(stall => stall.Start?.TotalSeconds))
        select found with
        {
            Evidence = found.Evidence with
            {
                Metric = CollectionWatch.LongestOutage.Name,
                FirstSeconds = starts.Min(),
                LastSeconds = starts.Max(),
            },
        };

    /// <summary>The finding of some stalls, with the longest in real seconds as its value.</summary>
    private static Finding OfStalls(ScopedRuns sample, IEnumerable<RunStall> stalls, string cause, bool isOpen)
    {
        AffectedRun[] runs =
        [
            .. from ofRun in stalls.GroupBy(stall => stall.Run.Key)
               let longest = ofRun.MaxBy(stall => stall.Length.Seconds.Value)!
               select AffectedRun.Of(longest.Run).BlockedBy(longest.Cause) with { Size = longest.Length.Seconds },
        ];
        FindingEvidence evidence = new() { Cause = cause, Value = runs.Max(run => run.Size?.Value) };
        return FindingRuns.Of(sample, runs, evidence) with { OutlastsRuns = isOpen };
    }

    private static AffectedRun WithCauseOfHalt(Measurement run) =>
        AffectedRun.Of(run).BlockedBy(RunStalls.HaltOf(run)?.Cause);

    private static CensoredValue[] RepairedLengths(IEnumerable<Measurement> runs) =>
        [.. runs.Select(RunStalls.HaltOf).Where(halt => halt?.Ending is StallEnding.Repaired)
            .Select(halt => halt!.Length.Seconds)];

    /// <summary>Whether a scope includes a sample's runs. A null set or stratum in the scope matches any.</summary>
    private static bool Covers(FindingScope scope, FindingScope sample) => sample == scope with
    {
        Set = scope.Set ?? sample.Set,
        Stratum = scope.Stratum ?? sample.Stratum,
        LostNodes = scope.LostNodes ?? sample.LostNodes,
    } || sample == new FindingScope(scope.Set ?? sample.Set, scope.Condition);

    private static Finding[] ListedHalts(ScenarioResult result) =>
    [
        .. from problem in result.Problems
           where !problem.IsInDivergence || result is { Divergence: null, RareCause: null }
           let kind = KindOf(problem.Kind)
           where kind is not null
           let found = ProblemDetector.Detect(result, problem)
           select found.WithRuns(result, run => KindOf(run) == kind, WithCauseOfHalt) with
           {
               Evidence = found.Evidence with { Cause = JsonName.Of(kind.Value) },
               Halts = new(kind.Value) { UnreadableMessages = problem.UnreadableMessages ?? 0 },
           },
        .. from arm in UpgradeDetector.ListArms(result)
           from halts in arm.Arm.Halts.GroupBy(halt => halt.Kind).OrderBy(same => same.Key)
           select DetectWithLateParts(result, arm.Place, [.. halts], arm.Arm.Recovery),
    ];

    /// <summary>An arm's halts of one kind, with parts for those within the observation window and after it.</summary>
    private static Finding DetectWithLateParts(ScenarioResult result, Finding place, RunHalt[] halts,
        ArmRecovery? recovery)
    {
        ILookup<bool, RunHalt> byIsLate = halts.ToLookup(halt => !halt.IsInWindow);
        // The recovery's mean outage covers halts both within and after the window, so a part gets it only if it is the
        // only part.
        ArmRecovery? recoveryOfPart = byIsLate.Count == 1 ? recovery : null;
        return OfHalts(result, place, halts, recovery) with
        {
            LateRuns = byIsLate[true].Count(),
            Parts = [.. byIsLate.Select(group =>
                OfHalts(result, place with { IsAfterWindow = group.Key }, [.. group], recoveryOfPart))],
        };
    }

    private static Finding OfHalts(ScenarioResult result, Finding place, RunHalt[] halts, ArmRecovery? recovery)
    {
        HaltKind kind = halts[0].Kind;
        bool isRepaired = kind is HaltKind.Recovered;
        ILookup<ulong, RunStall?> stalls = halts.ToLookup(halt => halt.Seed, halt => halt.Stall);
        return place.WithRuns(result, run => stalls.Contains(run.Key.Seed),
            run => AffectedRun.Of(run).BlockedBy(stalls[run.Key.Seed].First()?.Cause)) with
        {
            Evidence = place.Evidence with
            {
                Runs = halts.Length,
                Cause = JsonName.Of(kind),
                Value = isRepaired ? recovery?.MeanOutage?.Value : null,
                FirstSeconds = halts.Min(halt => halt.Since).TotalSeconds,
                LastSeconds = halts.Max(halt => halt.Since).TotalSeconds,
            },
            Status = result.Problems.Where(IsProblemOfArm).Select(problem => problem.Status).DefaultIfEmpty().Max(),
            Halts = new(kind)
            {
                Recovery = isRepaired ? recovery : null,
                RepairedSeconds = isRepaired ? RepairedLengths(halts.Select(halt => halt.Stall!.Run)) : [],
                UnreadableMessages = halts.Sum(halt => halt.UnreadableMessages),
            },
        };

        bool IsProblemOfArm(ResultProblem problem) =>
            problem.IsInDivergence && problem.IsHalt && ProblemDetector.ScopeOf(problem) == place.Scope;
    }

    private static HaltKind? KindOf(ProblemKind kind) => kind switch
    {
        ProblemKind.Halt => HaltKind.Finalization,
        ProblemKind.Stall => HaltKind.FinalizationMayResume,
        ProblemKind.SealingStall => HaltKind.Sealing,
        ProblemKind.ResumedHalt => HaltKind.Recovered,
        _ => null,
    };

    private static HaltKind? KindOf(Measurement run)
    {
        if (run.ForkedSince is not null || !RunStalls.HasHalt(run)) return null;
        return RunStalls.HaltOf(run) is { } halt ? RunHalt.KindOf(halt) : HaltKind.Recovered;
    }
}
