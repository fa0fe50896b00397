using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Timeline;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds halts, forks, failed runs, early ends, overloads and missed expectations in a scenario's runs.
/// </summary>
/// <remarks>All cached runs are searched, but only those that the command asked for affect its exit code: a problem
/// that only other runs have is marked <c>IsUnselected</c>. A failed run whose failure <c>IsResult</c> violated an
/// invariant because more nodes were faulty than the protocol tolerates; any other is a lost worker or a bug. An arm is
/// one set's part of a divergence result.</remarks>
internal static class ProblemSearch
{
    /// <summary>The problems in the base case and all model variants, most severe kind first.</summary>
    public static IReadOnlyList<ResultProblem> FindAll(ScenarioRuns runs, BoundEvaluation? bounds = null)
    {
        IEnumerable<ResultProblem> inRuns =
            from variant in runs.Variants.Prepend(runs)
            from problem in FindInVariant(variant, runs.Divergence)
            select ReferenceEquals(variant, runs) ? problem : problem with { Condition = variant.Scenario.Variant };
        bounds ??= new BoundEvaluation(runs);
        return [.. inRuns.Concat(bounds.FindProblems()).OrderBy(problem => problem.Kind)];
    }

    /// <summary>Finds violations, forks, halts and incorrect seals per set. A map or grid pools its sets.</summary>
    /// <param name="runs">The scenario's runs that have a result.</param>
    /// <param name="violatingRuns">The set and message of each run that violated an invariant.</param>
    /// <param name="requested">The runs that affect the exit code.</param>
    public static IEnumerable<ResultProblem> FindChainFailures(Scenario scenario, IReadOnlyList<Measurement> runs,
        IReadOnlyList<(string Set, string What)> violatingRuns, IReadOnlyList<Measurement> requested)
    {
        HashSet<RunKey> requestedKeys = [.. requested.Select(run => run.Key)];
        var bySet = runs.ToLookup(run => GroupKeyOf(scenario, run.Key.Set));
        foreach (string? set in scenario.Sets.Select(set => GroupKeyOf(scenario, set.Name)).Distinct())
        {
            string[] violations =
                [.. violatingRuns.Where(run => GroupKeyOf(scenario, run.Set) == set).Select(run => run.What)];
            int runCount = bySet[set].Count() + violations.Length;
            if (violations.Length > 0)
            {
                yield return new ResultProblem(ProblemKind.ProtocolViolation, violations.Length, runCount)
                {
                    Set = set,
                    Status = ResultStatus.CheckFailed,
                    Detail = violations[0],
                };
            }

            foreach (var kind in bySet[set].SelectMany(FindHalts).GroupBy(halt => halt.Kind).OrderBy(same => same.Key))
            {
                Measurement[] halted = [.. kind.Select(halt => halt.Run)];
                yield return CreateTimedProblem(kind.Key, [.. kind.Select(halt => halt.Since)], runCount) with
                {
                    Set = set,
                    Status = StatusOf(BrokenChains.AnyFailsByHalt(scenario, halted)),
                    IsOutsideSelection =
                        !BrokenChains
                            .AnyFailsByHalt(scenario, [.. halted.Where(run => requestedKeys.Contains(run.Key))]),
                    Detail = DescribeHalt(scenario, kind.Key, halted),
                    UnreadableMessages = kind.Key is ProblemKind.Fork ? null
                        : NullIfZero(halted.Sum(RunHalt.UnreadableIn)),
                };
            }

            RunKey[] incorrect =
                [.. bySet[set].Where(run => BrokenChains.FailsBySeal(scenario, run)).Select(run => run.Key)];
            if (incorrect is []) continue;
            yield return new ResultProblem(ProblemKind.IncorrectSeal, incorrect.Length, runCount)
            {
                Set = set,
                Status = ResultStatus.CheckFailed,
                IsOutsideSelection = !incorrect.Any(requestedKeys.Contains),
            };
        }
    }

    /// <summary>Forks and halts by set, of runs whose scenario is unknown.</summary>
    public static IEnumerable<ResultProblem> FindInUnplannedRuns(IReadOnlyList<Measurement> runs) =>
        from set in runs.GroupBy(run => run.Key.Set)
        from kind in set.SelectMany(FindHalts).GroupBy(halt => halt.Kind)
        orderby kind.Key
        select CreateTimedProblem(kind.Key, [.. kind.Select(halt => halt.Since)], set.Count()) with { Set = set.Key };

    /// <summary>Runs that exhausted their epochs or ended before a scheduled fault.</summary>
    public static IEnumerable<ResultProblem> FindEarlyEndProblems(ScenarioRuns runs)
    {
        IEnumerable<ResultProblem> found = FindEarlyEnds(ProblemKind.EpochsUsedUp, _ => true, CutShort.RanOutOfEpochs);
        // A map repeats one fault in several cells, so deduplicate by its position in the file.
        foreach (WrittenFault fault in runs.Completed.SelectMany(run => CutShort.MissedFaults(run.Run, run.Record))
            .DistinctBy(fault => fault.At))
        {
            string detail =
                $"the {fault.Name} is planned for {PlannedLength.Format(fault.During.From)}, after their end";
            found = found.Concat(FindEarlyEnds(ProblemKind.FaultNotReached,
                    run => run.EffectiveScenario.Faults.Any(IsThisFault),
                    (run, record) => CutShort.MissedFaults(run, record).Any(IsThisFault))
                .Select(problem =>
                    problem with { Detail = detail, NeededSeconds = FaultRules.NeededEnd(fault).TotalSeconds }));

            bool IsThisFault(WrittenFault other) => other.At == fault.At;
        }

        return found;

        IEnumerable<ResultProblem> FindEarlyEnds(
            ProblemKind kind, Predicate<PlannedRun> applies, Func<PlannedRun, RunRecord, bool> endsEarly) =>
            from set in runs.Completed.Where(run => applies(run.Run))
                .GroupBy(run => GroupKeyOf(runs.Scenario, run.Run.Set.Name))
            let early = set.Where(run => endsEarly(run.Run, run.Record)).ToArray()
            where early.Length > 0
            select new ResultProblem(kind, early.Length, set.Count())
            {
                Set = set.Key,
                Example = early[0].Run.Key,
                AffectedRuns = [.. early.Select(run => run.Run.Key)],
                Status = ResultStatus.CheckFailed,
                IsOutsideSelection = !early.Any(run => IsRequested(runs, run.Run.Key)),
            };
    }

    private static IEnumerable<ResultProblem> FindInVariant(ScenarioRuns runs, DivergenceResult? divergence)
    {
        ILookup<string?, RunKey> violatingKeysBySet = runs.Failures.Where(failed => failed.Failure!.IsResult)
            .Select(failed => failed.Run.Key).ToLookup(run => GroupKeyOf(runs.Scenario, run.Set));
        (string, string)[] violations = [.. runs.Failures.Where(failed => failed.Failure!.IsResult)
            .Select(failed => (failed.Run.Set.Name, failed.Failure!.Line))];
        ResultProblem[] chainFailures =
            [.. FindChainFailures(runs.Scenario, runs.Measured, violations, runs.OnlyRequested.Measured)
                .Select(AddViolatingRuns)];
        DivergenceArm[] arms = [.. divergence?.Arms.Where(arm => arm.Scenario == runs.Scenario.Name) ?? []];
        return
        [
            .. FindFailedRuns(runs), .. FindEarlyEndProblems(runs),
            .. arms.SelectMany(arm => FindHaltsOfArm(runs, arm)),
            .. FindGossipProblems(runs), .. FindDivergedExecution(runs),
            .. new UnfinishedSearch(runs, divergence).FindProblems(),
            .. OverloadSearch.FindAll(runs, arms), .. LiveChangeSearch.FindAll(runs),
            .. chainFailures.Where(problem => !IsHaltOfArm(problem)),
        ];

        // An arm reports its set's halts itself. It knows which of them are within the window.
        bool IsHaltOfArm(ResultProblem problem) =>
            problem.Kind is not (ProblemKind.ProtocolViolation or ProblemKind.Fork or ProblemKind.IncorrectSeal)
            && arms.Any(arm => problem.Set is null || arm.Set == problem.Set);

        ResultProblem AddViolatingRuns(ResultProblem problem) =>
            problem.Kind is not ProblemKind.ProtocolViolation ? problem : problem with
            {
                Example = violatingKeysBySet[problem.Set].First(),
                AffectedRuns = [.. violatingKeysBySet[problem.Set]],
                IsOutsideSelection = !violatingKeysBySet[problem.Set].Any(run => IsRequested(runs, run)),
            };
    }

    /// <summary>Oversized messages and split gossip meshes. These explain a result but do not affect the exit code.
    /// </summary>
    private static IEnumerable<ResultProblem> FindGossipProblems(ScenarioRuns runs)
    {
        Scenario scenario = runs.Scenario;
        return
        [
            .. FindAll(ProblemKind.MessageTooLarge, run => run.Oversized?.Since,
                run => $"nodes {OversizedText.Describe(run.Oversized!.Kind, run.Oversized.Bytes)}"),
            .. FindAll(ProblemKind.MeshSplit, run => run.SplitMesh?.Since, run =>
                $"the mesh of {run.SplitMesh!.Topic} formed while nodes were cut off from each other. GossipSub does "
                + "not rejoin it, so messages cross only by announcements at heartbeats, and latencies stay higher"),
        ];

        IEnumerable<ResultProblem> FindAll(
            ProblemKind kind, Func<Measurement, SimTime?> since, Func<Measurement, string> detail) =>
            from set in runs.Measured.GroupBy(run => GroupKeyOf(scenario, run.Key.Set))
            let times = set.Where(run => since(run) is not null)
                .Select(run => RunClock.RealTime(run, since(run)!.Value)).ToArray()
            where times.Length > 0
            select CreateTimedProblem(kind, times, set.Count()) with
            {
                Set = set.Key,
                Detail = detail(set.First(run => since(run) is not null)),
            };
    }

    /// <summary>
    /// Finds diverged execution in runs without an upgrade. Runs with an upgrade report divergence rates instead.
    /// </summary>
    private static IEnumerable<ResultProblem> FindDivergedExecution(ScenarioRuns runs) =>
        from set in runs.Completed.Where(run => run.Run.Spec.Upgrade is null).Select(run => run.Record.Measurement)
            .GroupBy(run => GroupKeyOf(runs.Scenario, run.Key.Set))
        let diverged = set.Where(run =>
            run[PipelineMetrics.DivergedExecutors.Name] > 0 || run[PipelineMetrics.ChunkFaults.Name] > 0).ToArray()
        where diverged.Length > 0
        select new ResultProblem(ProblemKind.Divergence, diverged.Length, set.Count())
        {
            Set = set.Key,
            Example = diverged[0].Key,
            AffectedRuns = [.. diverged.Select(run => run.Key)],
        };

    private static IEnumerable<ResultProblem> FindHaltsOfArm(ScenarioRuns runs, DivergenceArm arm) =>
        from halts in arm.Halts.GroupBy(halt => KindOf(halt.Kind))
        let failing = runs.Measured.Where(run => run.Key.Set == arm.Set
            && halts.Any(halt => halt.Seed == run.Key.Seed) && BrokenChains.AnyFailsByHalt(runs.Scenario, [run]))
            .ToArray()
        select CreateTimedProblem(halts.Key, [.. halts.Select(halt => halt.Since)], arm.Runs) with
        {
            Set = arm.Set,
            Status = StatusOf(failing.Length > 0),
            IsOutsideSelection = !failing.Any(run => IsRequested(runs, run.Key)),
            UnreadableMessages = NullIfZero(halts.Sum(halt => halt.UnreadableMessages)),
            IsInDivergence = true,
        };

    private static long? NullIfZero(long count) => count > 0 ? count : null;

    private static ProblemKind KindOf(HaltKind kind) => kind switch
    {
        HaltKind.ExecutionFork or HaltKind.SealPoolOverflow or HaltKind.Finalization => ProblemKind.Halt,
        HaltKind.FinalizationMayResume => ProblemKind.Stall,
        HaltKind.Sealing => ProblemKind.SealingStall,
        HaltKind.Recovered => ProblemKind.ResumedHalt,
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    private static IEnumerable<ResultProblem> FindFailedRuns(ScenarioRuns runs) =>
        from alike in runs.Failures.Where(failed => !failed.Failure!.IsResult).GroupBy(failed => failed.Failure!.IsLost)
        let isLost = alike.Key
        select new ResultProblem(isLost ? ProblemKind.RunLost : ProblemKind.InternalError, alike.Count(), runs.Planned)
        {
            Status = isLost ? ResultStatus.Incomplete : ResultStatus.InternalError,
            IsOutsideSelection = alike.All(failed => failed.IsReused && !IsRequested(runs, failed.Run.Key)),
            Detail = alike.First().Failure!.Line,
        };

    /// <summary>A run's fork, or else the halt that censors its metrics, with its real time.</summary>
    private static IEnumerable<(ProblemKind Kind, SimTime Since, Measurement Run)> FindHalts(Measurement run)
    {
        if (run.ForkedSince is { } forked) return [(ProblemKind.Fork, RunClock.RealTime(run, forked), run)];
        return RunStalls.FindAll(run).Where(stall => stall.EndsRun)
            .Select(halt => (KindOf(RunHalt.KindOf(halt)), halt.Start!.Value, run));
    }

    private static string? DescribeHalt(Scenario scenario, ProblemKind kind, Measurement[] runs)
    {
        if (kind is ProblemKind.Halt && runs.Any(run => run[PipelineMetrics.SealPoolCrashes.Name] > 0))
            return "consensus nodes crashed because the sealing stall filled their pools of candidate seals";
        if (kind is ProblemKind.SealingStall)
        {
            Scenario scenarioOfSet = scenario.WithSet(scenario.Sets.First(set => set.Name == runs[0].Key.Set));
            return "emergency sealing was "
                + PipelineSwitches.EmergencyText(scenarioOfSet.Pipeline!, scenarioOfSet.Upgrade);
        }

        if (kind is not ProblemKind.Stall) return null;
        SimTime[] timeouts = [.. runs.Select(run => SimTime.Zero + run.Halted!.Value.Timeout!.Value)];
        return timeouts.Max().TotalSeconds < 1 ? "it may resume once the timeout has grown"
            : $"it may resume after a timeout of {TimeRange.Text(timeouts)}";
    }

    private static ResultProblem CreateTimedProblem(ProblemKind kind, SimTime[] times, int runs) =>
        new(kind, times.Length, runs)
        {
            FirstSeconds = times.Min().TotalSeconds,
            LastSeconds = times.Max().TotalSeconds,
        };

    /// <summary>
    /// The key by which problems are grouped: the set's name, or null in a map or grid, which has too many cells.
    /// </summary>
    public static string? GroupKeyOf(Scenario scenario, string set) =>
        scenario is { Map: null, Grid: null } ? set : null;

    private static bool IsRequested(ScenarioRuns runs, RunKey run) =>
        runs.Requested is null || runs.Requested.Contains(run);

    private static ResultStatus StatusOf(bool fails) => fails ? ResultStatus.CheckFailed : ResultStatus.Ok;
}
