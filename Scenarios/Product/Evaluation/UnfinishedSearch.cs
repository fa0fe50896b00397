using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds what a scenario's runs ended too early to observe: the return of offline nodes, and the effect of
/// late actions. None of these problems affects the exit code. A node's <c>Absence</c> lasts from <c>Since</c>, when it
/// stopped, until <c>Start</c>, when it is due to start again.</summary>
/// <param name="divergence">The divergence result that covers the runs; null for none.</param>
internal sealed class UnfinishedSearch(ScenarioRuns scenarioRuns, DivergenceResult? divergence)
{
    /// <summary>The draw that gives a distribution's 99th percentile.</summary>
    private const ulong P99Draw = ulong.MaxValue / 100 * 99;

    private static readonly SimDuration Minute = SimDuration.FromSeconds(60);

    private Scenario Scenario => scenarioRuns.Scenario;

    /// <summary>The divergence window in simulated time.</summary>
    private DivergenceWindow Window => field ??= Scenario.DivergenceWindow
        ?? (divergence is { Compression: null } ? divergence.Window
            : PlannedWindow.Compute([.. scenarioRuns.Completed.Select(run => run.Run)]));

    public IEnumerable<ResultProblem> FindProblems() => scenarioRuns.Completed
        .GroupBy(run => ProblemSearch.GroupKeyOf(Scenario, run.Run.Set.Name))
        .SelectMany(set => FindNodesDueBack([.. set]).Concat(FindLateActions([.. set])),
            (set, problem) => problem with { Set = set.Key });

    private IEnumerable<ResultProblem> FindNodesDueBack(CompletedRun[] runs)
    {
        (PlannedRun Run, UnobservedNode Node)[] unobserved =
            [.. runs.SelectMany(FindUnobservedNodes, (run, node) => (run.Run, node))];
        if (unobserved.Length == 0) yield break;
        SimDuration neededDuration =
            ToWrittenDuration(unobserved.Max(entry => EstimateReturn(entry.Run.Spec, entry.Node)));
        var byRun = unobserved.ToLookup(entry => entry.Run.Key, entry => entry.Node.Spec.Role);
        string[] roles = [.. byRun.MaxBy(run => run.Count())!.CountBy(role => role).OrderBy(role => role.Key)
            .Select(role => Words.Count(role.Value, $"{NodesFormat.NameOf(role.Key)} node"))];
        yield return new ResultProblem(ProblemKind.NodesDueBack, byRun.Count, runs.Length)
        {
            Example = unobserved.MaxBy(entry => entry.Node.MayDiverge).Run.Key,
            AffectedRuns = [.. byRun.Select(run => run.Key)],
            NodesDueBack = unobserved.Length,
            MayHideDivergence = unobserved.Any(entry => entry.Node.MayDiverge),
            Value = neededDuration.TotalSeconds,
            Detail = Words.List(roles) + (byRun.Count > 1 ? " in the worst run" : ""),
        };
    }

    private IEnumerable<UnobservedNode> FindUnobservedNodes(CompletedRun completed)
    {
        (RunSpec spec, SimTime end) = (completed.Run.Spec, new SimTime(completed.Record.EndedAtNanoseconds));
        if (spec.Upgrade is not null) return UnobservedNode.FindAll(completed.Record.Measurement, spec, end, Window);
        return UnobservedNode.FindAll(completed.Record.Measurement, spec, end, window: null).Where(IsNotable);

        // A fault that ends with the run is meant to be permanent. Random outages occur however long a run is, so they
        // matter only if they typically last over half of it.
        bool IsNotable(UnobservedNode node) => node.Absence.Cause is StopCause.Fault
            ? node.Absence.Start != end
            : TimeOffline(spec, node, Distributions.MedianDraw).Times(2) > end - SimTime.Zero;
    }

    /// <summary>When a node will have returned and caught up, which takes up to a quarter of its time offline.
    /// </summary>
    private SimTime EstimateReturn(RunSpec spec, UnobservedNode node)
    {
        SimDuration timeOffline = TimeOffline(spec, node, P99Draw);
        bool isRandom = node.Absence.Cause is StopCause.Crash or StopCause.Outage;
        if (spec.Upgrade is not { } upgrade)
            return isRandom ? SimTime.Zero + timeOffline.Times(2) + Minute : node.Absence.Since + timeOffline + Minute;

        // In another run, a node may go offline just before the window closes.
        SimTime since = isRandom ? SimTime.Max(Window.LatestCountedStart, node.Absence.Since) : node.Absence.Since;
        bool awaitsSwap = upgrade.Releases.Count > 0 && node.Case?.Group is not { IsImageNew: true };
        SimDuration swapTime = !awaitsSwap ? SimDuration.Zero
            : new SimDuration(upgrade.Operators.SwapDelay.Value(P99Draw)) + StartUpTime(spec, node.Spec.Role, P99Draw);
        return SimTime.Max(Window.ObservedUntil, since + timeOffline.Times(5, 4) + swapTime
            + DivergenceWindow.FollowUp);
    }

    /// <summary>The time from a node's stop until it can process blocks again.</summary>
    private static SimDuration TimeOffline(RunSpec spec, UnobservedNode node, ulong draw) =>
        node.Absence.Start - node.Absence.Since + StartUpTime(spec, node.Spec.Role, draw,
            spec.MayGetNewDisk(node.Absence.Node) ? StateReload.NewDisk : StateReload.None);

    private static SimDuration StartUpTime(RunSpec spec, Role role, ulong draw, StateReload reload = StateReload.None)
    {
        SimDuration launch = spec.Upgrade?.StartUpAt(draw) ?? SimDuration.Zero;
        return role is Role.Execution && spec.Pipeline is not null ? launch + spec.LongestLoadTime(draw, reload)
            : launch;
    }

    /// <summary>Reports each run's first late action. Runs with the same one share a problem.</summary>
    private IEnumerable<ResultProblem> FindLateActions(CompletedRun[] runs) =>
        from run in runs
        from late in FindUnsealedActions(run.Run, run.Record).Concat(FindUncountedFaults(run.Run, run.Record)).Take(1)
        group run.Run.Key by late into keys
        select new ResultProblem(ProblemKind.ActionTooLate, keys.Count(), runs.Length)
        {
            Example = keys.First(),
            AffectedRuns = [.. keys],
            Detail = keys.Key.Text,
            NeededSeconds = keys.Key.Needed,
        };

    /// <summary>A governance transaction that was still unsealed at the end, with the run length that it needs.
    /// </summary>
    private IEnumerable<(string Text, double? Needed)> FindUnsealedActions(PlannedRun run, RunRecord record)
    {
        if (record.Measurement.Health?.UnsealedActions is not [_, ..] times) yield break;
        int[] lines = [.. (run.EffectiveScenario.Protocol?.Governance ?? []).Where(act => times.Contains(act.Time))
            .Select(act => act.Written.At.Line).Distinct()];
        string place = lines.Length == 0 ? "" : $" in line {Words.List([.. lines.Select(FormatNumber)])}";
        yield return ($"governance's transaction{place}, sent at {PlannedLength.Format(times.Max())}, was not yet "
            + "sealed", ToWrittenDuration(times.Max() + Minute).TotalSeconds);
    }

    /// <summary>The faults that begin after a study's window has closed.</summary>
    private IEnumerable<(string Text, double? Needed)> FindUncountedFaults(PlannedRun run, RunRecord record)
    {
        if (!Scenario.IsArmStudy) yield break;
        WrittenFault[] late =
            [.. run.EffectiveScenario.Faults.Where(fault =>
                fault.During.From > Window.Until && CutShort.WasReached(fault, record))];
        if (late.Length == 0) yield break;
        SimTime last = late.Max(fault => fault.During.From);
        yield return ($"the {late[0].Name} begins after the divergence window, so no rate counts it; write an earlier "
            + $"fault, or 'divergence-window: {StudyText.Format(ToRealTime(Window.From - SimTime.Zero))}.."
            + $"{StudyText.Format(ToWrittenDuration(last + SimDuration.FromSeconds(1)))}'", null);
    }

    /// <summary>A simulated time as the scenario would write it, rounded up to minutes.</summary>
    private SimDuration ToWrittenDuration(SimTime at) =>
        Minute.Times((ToRealTime(at - SimTime.Zero).Nanoseconds + Minute.Nanoseconds - 1) / Minute.Nanoseconds);

    /// <summary>Undoes a study's time compression, as its file gives the duration and window in real time.</summary>
    private SimDuration ToRealTime(SimDuration simulated) =>
        simulated.Times(scenarioRuns.IsStudy ? Scenario.Compression?.Factor ?? 1 : 1);

    private static string FormatNumber(int line) => line.ToString(CultureInfo.InvariantCulture);
}
