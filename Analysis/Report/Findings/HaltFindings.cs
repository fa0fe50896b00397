using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words losses of liveness. A <em>halt</em> is a stall that counts as a failure, as the run or
/// its observation window ended in it, or operators had to repair it. An <em>outage</em> is any other stall of a minute
/// or more.</summary>
internal static class HaltFindings
{
    public const string FormatChangeClause = "after a change of the message format";

    /// <summary>The suffix of an outage's cause if it outlasted its run, as in <c>sealing-to-the-end</c>.</summary>
    private const string ToTheEndSuffix = "-to-the-end";

    /// <summary>
    /// Detects halts. If a halt is in both the problem list and the divergence result, uses the divergence result,
    /// which has more detail.
    /// </summary>
    public static IEnumerable<Occurrence> DetectHalts(ScenarioResult result)
    {
        Occurrence[] listed = ListedHalts(result);
        if (result.Runs == 0) return listed;

        // Add the halts that only the runs' symptoms show: a result that was evaluated without its scenario lists no
        // problems.
        return listed.Concat(
            from found in SymptomFindings.SamplesWith(result, SymptomKind.Halt)
            where !listed.Any(candidate => Covers(result.ScopeInSamples(candidate.Scope), found.Sample.Scope))
            let kind = KindOf(found.Symptom.Worst.Run)
            where kind is not null
            let occurrence = SymptomFindings.Detect(found.Sample, found.Symptom)
            select occurrence with
            {
                Evidence = occurrence.Evidence with { Cause = NameOf(kind.Value) },
                Detail = RepairedLength(found.Symptom.Runs),
            });
    }

    /// <summary>The length of the halts that operators repaired; null for none.</summary>
    private static RichText? RepairedLength(IEnumerable<Measurement> runs)
    {
        CensoredValue[] lengths = [.. runs.Select(RunStalls.HaltOf).OfType<RunStall>()
            .Where(halt => halt.Ending is StallEnding.Repaired).Select(halt => halt.Length.Seconds)];
        return lengths is [] ? null : Say($"for {FormattedValue.Longest(lengths).WordsWithoutIdleUpTo}");
    }

    /// <summary>Whether a scope includes a sample's runs. A null set or stratum in the scope matches any.</summary>
    private static bool Covers(FindingScope scope, FindingScope sample) => sample == scope with
    {
        Set = scope.Set ?? sample.Set,
        Stratum = scope.Stratum ?? sample.Stratum,
        LostNodes = scope.LostNodes ?? sample.LostNodes,
    } || sample == new FindingScope(scope.Set ?? sample.Set, scope.Condition);

    private static Occurrence[] ListedHalts(ScenarioResult result) =>
    [
        .. from problem in result.Problems
           where !problem.IsInDivergence || result is { Divergence: null, RareCause: null }
           let kind = KindOf(problem.Kind)
           where kind is not null
           let occurrence = ProblemFindings.Detect(problem)
           select occurrence with
           {
               Evidence = occurrence.Evidence with { Cause = NameOf(kind.Value) },
               AffectsRun = run => KindOf(run) == kind,
               Proviso = kind is HaltKind.Sealing ? problem.Detail : null,
               Detail = FindingText.JoinDetails(UnreadableText(problem.UnreadableMessages), occurrence.Detail),
           },
        .. from arm in UpgradeFindings.ListArms(result)
           from halts in arm.Arm.Halts.GroupBy(halt => halt.Kind).OrderBy(same => same.Key)
           select DetectWithLateParts(result, arm.Place, [.. halts], arm.Arm.Recovery),
    ];

    /// <summary>One sentence on the halts of all sets and causes.</summary>
    public static RichText SayHalts(FindingText text)
    {
        string[] openings =
            [.. text.Occurrences.Select(occurrence => SentenceOpeningOf(occurrence.Evidence.Cause!)).Distinct()];
        IEnumerable<Occurrence> byScope = text.Occurrences.GroupBy(occurrence => occurrence.Scope).Select(Merge);
        return text.ForOnly(byScope).SentenceWithRuns(openings is [var only] ? only : "Finalization or sealing halted");

        static Occurrence Merge(IEnumerable<Occurrence> same) => same.First() with
        {
            Evidence = same.First().Evidence with
            {
                Runs = same.Sum(occurrence => occurrence.Evidence.Runs),
                FirstSeconds = same.Min(occurrence => occurrence.Evidence.FirstSeconds),
                LastSeconds = same.Max(occurrence => occurrence.Evidence.LastSeconds),
            },
            Detail = FindingText.JoinDetails(same.Select(occurrence => occurrence.Detail)),
        };
    }

    /// <summary>The clause on permanent halts, such as <c>sealing halted</c>; null if some halt ended, or still
    /// may.</summary>
    public static RichText? HaltClause(Occurrence[] occurrences)
    {
        if (occurrences.Any(occurrence => LabelIfNotPermanent(occurrence) is not null)) return null;
        return ProblemLabels.JoinCauses(occurrences, StageOf) + " halted";

        static string StageOf(Occurrence halt) => halt.Evidence.Cause is "sealing" ? "sealing" : "finalization";
    }

    /// <summary>The label of a halt that ended, or still may; null for any other.</summary>
    public static string? LabelIfNotPermanent(Occurrence occurrence) => occurrence.Evidence.Cause switch
    {
        "finalization-may-resume" => "Finalization stalled until the end",
        "resumed" => "The chain stalled beyond the observed period",
        "recovered" => "The chain halted until repaired",
        _ => null,
    };

    public static IEnumerable<string> Remarks(FindingGroup halts)
    {
        if (halts.Occurrences.Any(occurrence => occurrence.Evidence.OfRuns > 1))
            yield return "A halt can hide later problems.";
        if (halts.Occurrences.Select(occurrence => occurrence.Proviso).Distinct().ToArray() is [{ } shared])
            yield return $"Where sealing halted, {shared}.";
    }

    public static RichText StallClause(Occurrence[] occurrences)
    {
        bool isOpen = occurrences.All(occurrence => occurrence.OutlastsRuns);
        return $"{ProblemLabels.JoinCauses(occurrences, occurrence => NameOf(occurrence.Stage))} stalled "
            + Say($"{(isOpen ? "until the end, " : "")}for "
            + $"{FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))}");
    }

    /// <summary>The longest outage of each stage, in each set and condition. An outage that follows from another
    /// stage's is left out, unless that stage is execution.</summary>
    public static IEnumerable<Occurrence> DetectOutages(ScenarioResult result) =>
        from sample in result.Samples
        from same in sample.Runs.SelectMany(RunStalls.Outages)
            .Where(
                stall =>
                    stall is { ExplainedBy: null or SymptomKind.ExecutionStall, Stage: not StalledStage.Collection })
            .GroupBy(stall => (stall.IsOpen, stall.Stage)).OrderBy(same => same.Key)
        let cause = NameOf(same.Key.Stage) + (same.Key.IsOpen ? ToTheEndSuffix : "")
        select OccurrenceOfStalls(sample, same, cause, same.Key.IsOpen) with { Stage = same.Key.Stage };

    /// <summary>The occurrence of some stalls, with the longest in real seconds as its value.</summary>
    public static Occurrence OccurrenceOfStalls(ScopedRuns sample, IEnumerable<RunStall> stalls, string cause,
        bool isOpen)
    {
        Dictionary<RunKey, RunStall> longestByRun = stalls.OrderByDescending(stall => stall.Length.Seconds.Value)
            .DistinctBy(stall => stall.Run.Key).ToDictionary(stall => stall.Run.Key);
        var longest = FormattedValue.Longest(longestByRun.Values.Select(stall => stall.Length.Seconds));
        return new Occurrence(sample.Scope,
            new(longestByRun.Count, sample.Runs.Count) { Cause = cause, Value = longest.Value })
        {
            AffectsRun = run => longestByRun.ContainsKey(run.Key),
            BlockerIn = run => longestByRun[run.Key].Cause,
            Size = longest,
            OutlastsRuns = isOpen,
        };
    }

    public static RichText SayOutages(FindingText text) => MetricFormatter.Capitalized(RichText.Join("; ",
        from stage in text.Occurrences.GroupBy(occurrence => (occurrence.Stage, occurrence.OutlastsRuns))
        let doSizesDiffer = stage.DistinctBy(occurrence => occurrence.Size!.Cell.Text).Count() > 1
        let longest = FormattedValue.Largest(stage.Select(occurrence => occurrence.Size!))
        select Say($"{NameOf(stage.Key.Stage)} stalled for {longest} ") + text.ForOnly(stage.Select(occurrence =>
            doSizesDiffer ? occurrence with { Detail = occurrence.Size!.WordsWithoutIdleUpTo }
                : occurrence)).ListPlaces()
            + (stage.Key.OutlastsRuns ? ", until the run ended" : ", and then resumed"))) + ".";

    /// <summary>The occurrence of an arm's halts of one kind, with parts for those within the observation window and
    /// after it.</summary>
    private static Occurrence DetectWithLateParts(ScenarioResult result, Occurrence template, RunHalt[] halts,
        ArmRecovery? recovery)
    {
        ILookup<bool, RunHalt> byIsLate = halts.ToLookup(halt => !halt.IsInWindow);
        // The recovery's mean outage covers halts both within and after the window, so a part gets it only if it is the
        // only part.
        ArmRecovery? recoveryOfPart = byIsLate.Count == 1 ? recovery : null;
        return OccurrenceOfHalts(result, template, halts, recovery, byIsLate[true].Count()) with
        {
            Parts = [.. byIsLate.Select(group =>
                OccurrenceOfHalts(result, template with { IsAfterWindow = group.Key }, [.. group], recoveryOfPart))],
        };
    }

    private static Occurrence OccurrenceOfHalts(
        ScenarioResult result, Occurrence template, RunHalt[] halts, ArmRecovery? recovery, int lateRuns = 0)
    {
        HaltKind kind = halts[0].Kind;
        ILookup<ulong, RunStall?> stalls = halts.ToLookup(halt => halt.Seed, halt => halt.Stall);
        return template with
        {
            AffectsRun = run => stalls.Contains(run.Key.Seed),
            BlockerIn = run => stalls[run.Key.Seed].First()?.Cause,
            Evidence = template.Evidence with
            {
                Runs = halts.Length,
                Cause = NameOf(kind),
                Value = kind is HaltKind.Recovered ? recovery?.MeanOutage?.Value : null,
                FirstSeconds = halts.Min(halt => halt.Since).TotalSeconds,
                LastSeconds = halts.Max(halt => halt.Since).TotalSeconds,
            },
            Status = result.Problems.Where(IsProblemOfArm).Select(problem => problem.Status).DefaultIfEmpty().Max(),
            Detail = FindingText.JoinDetails(
                DetailOfKind(result, halts, recovery),
                EndedByItself(halts),
                lateRuns > 0 ? UpgradeFindings.Late(lateRuns) : null,
                UnreadableText(halts.Sum(halt => halt.UnreadableMessages))),
        };

        bool IsProblemOfArm(ResultProblem problem) =>
            problem.IsInDivergence && problem.IsHalt && ProblemFindings.Detect(problem).Scope == template.Scope;
    }

    /// <summary>What a sentence adds about halts of one kind; null for nothing.</summary>
    private static RichText? DetailOfKind(ScenarioResult result, RunHalt[] halts, ArmRecovery? recovery)
    {
        HaltKind kind = halts[0].Kind;
        bool hasCauses = result.Samples.Any(sample => sample.Runs is [{ Disruptions: not null }, ..]);
        if (kind is HaltKind.ExecutionFork && !hasCauses) return $"an execution fork in {Count(halts.Length, "run")}";
        if (kind is HaltKind.SealPoolOverflow) return $"too many candidate seals in {Count(halts.Length, "run")}";
        if (kind is not HaltKind.Recovered) return null;
        return RecoveryText.Outages(recovery) ?? RepairedLength(halts.Select(halt => halt.Stall!.Run));
    }

    /// <summary>A clause on the stalls that count as halts only because the window closed during them, and that later
    /// ended; null for none.</summary>
    private static RichText? EndedByItself(RunHalt[] halts)
    {
        CensoredValue[] lengths = [.. halts.Select(halt => halt.Stall).OfType<RunStall>()
            .Where(stall => stall.Ending is StallEnding.Resumed).Select(stall => stall.Length.Seconds)];
        if (lengths is []) return null;
        var longest = FormattedValue.Longest(lengths);
        return $"{(lengths.Length > 1 ? "the longest stall" : "the stall")} ended by itself after "
            + $"{longest.WithoutUpTo()}";
    }

    private static string? UnreadableText(long? messages) => messages > 0
        ? Invariant($"{FormatChangeClause}: nodes dropped {messages:N0} messages that they cannot decode")
        : null;

    private static HaltKind? KindOf(ProblemKind kind) => kind switch
    {
        ProblemKind.Halt => HaltKind.Finalization,
        ProblemKind.Stall => HaltKind.FinalizationMayResume,
        ProblemKind.SealingStall => HaltKind.Sealing,
        ProblemKind.ResumedHalt => HaltKind.Resumed,
        _ => null,
    };

    private static HaltKind? KindOf(Measurement run)
    {
        if (run.ForkedSince is not null || !RunStalls.HasHalt(run)) return null;
        if (RunStalls.HaltOf(run) is not { } halt) return HaltKind.Resumed;
        return halt.Ending is StallEnding.Repaired ? HaltKind.Recovered : RunHalt.KindOf(halt);
    }

    private static string SentenceOpeningOf(string cause) =>
        Enum.GetValues<HaltKind>().First(kind => NameOf(kind) == cause) switch
        {
            HaltKind.FinalizationMayResume => "Finalization stalled until the end",
            HaltKind.Sealing => "Sealing stopped",
            HaltKind.Resumed => "The chain stalled, and resumed only after the counted period,",
            HaltKind.Recovered => "The network halted until operators repaired it",
            _ => "Finalization stopped",
        };
}
