using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates the length of a script, a scenario with an <c>upgrade</c> and no study, from its planned steps.
/// All sets, conditions and seeds get the same estimate, and the same earliest end.</summary>
internal static class ScriptLength
{
    /// <summary>Draws the nodes for planning, so that the scenario's seeds cannot change a run's length.</summary>
    private const ulong ReferenceSeed = 1;

    /// <summary>The run lengths that are tried in turn. Planning needs a length that holds all steps, and a longer one
    /// takes more epochs.</summary>
    private static readonly long[] TrialHours = [2, 48, 30 * 24, 366 * 24];

    /// <summary>Time for cruise control to make up the views that restarts cost, and to measure afterwards.</summary>
    private static readonly SimDuration TimeToSettle = SimDuration.FromSeconds(600);

    /// <summary>Gives a script without a <c>duration</c> its default. Any other scenario is unchanged.</summary>
    /// <param name="variant">A model variant that must fit too; null for none.</param>
    /// <param name="resolve">Plans the scenario under a condition or variant.</param>
    public static WrittenScenario WithDefaultLength(
        WrittenScenario written, string? variant, Func<WrittenScenario, string?, Scenario> resolve)
    {
        if (written is not { Study: null, Length: { Epochs: null, Views: null, Time: null } }) return written;
        PlannedRun[] runs = PlanWithTrialLength(written, trial =>
        [
            .. from name in DefaultVariants(written).Union([variant])
               let scenario = resolve(trial, name)
               from run in Plan.OnePerSet(scenario with { DivergenceWindow = null })
               select run,
        ]);
        DivergenceWindow window = PlannedWindow.Compute(runs);
        SimTime lastEvent = SimTime.Max(window.Until, PlannedWindow.WindowEndAfter(runs.SelectMany(OtherEvents).Max()));
        SimDuration delay = runs.Max(run => PlannedWindow.RecoveryTime(run.Spec) + HeightDelay.Estimate(run));
        SimTime end = lastEvent + delay;
        SimTime scheduleJudgedAt = ScheduleJudgedAt(runs, end - DivergenceWindow.FollowUp);
        end = RoundedUp(SimTime.Max(end, written.DivergenceWindow?.ObservedUntil ?? end));
        SimTime settled = end + runs.Max(EstimateSettling);
        SimDuration length = SimTime.Max(settled, RoundedUp(scheduleJudgedAt)) - SimTime.Zero;
        SimDuration timeToJudge = SimTime.Zero + length - end;
        length = SimDuration.Max(length, PeriodRules.FindNeededLength(written));
        RunLength duration = new(Epochs: null, Views: null, length);
        if (!OldPlanning.EndsAtEstimate)
        {
            duration = duration with
            {
                Earliest = runs.All(run => EndsWithSteps(run, end)) ? EarliestEnd(runs, written) : length,
                FollowUp = timeToJudge > DivergenceWindow.FollowUp ? timeToJudge : null,
            };
        }

        return written with { Length = duration, ScriptWindow = window with { Until = end } };
    }

    /// <summary>The base case, as null, and the variants that always run beside it.</summary>
    public static string?[] DefaultVariants(WrittenScenario written) =>
        [null, .. written.Conditions.Select(condition => condition.Name.Text),
            .. written.Challenge.Select(key => key.Text)];

    /// <summary>A scenario's keys with its default length, for commands that change its sets.</summary>
    public static YamlMapping WithDurationKey(YamlMapping keys, Scenario scenario) =>
        scenario.ScriptWindow is null ? keys : keys.With("duration", LengthFormat.ToYaml(scenario.Length));

    /// <summary>The plan's line on a default length, or on a written one that is too short; otherwise null.</summary>
    /// <remarks>This is not a note of <see cref="PlanRules"/>, because a report judges the length from the runs
    /// themselves.</remarks>
    public static string? DescribeLength(IReadOnlyList<PlannedRun> runs)
    {
        PlannedRun[] sets = [.. runs.DistinctBy(run => run.Set)];
        Scenario scenario = sets[0].Scenario;
        if (scenario.Length.Earliest is not null) return OpenEnds.Describe(sets[0].End, scenario);
        return DescribeEarlyEnd(sets) is { } early ? $"note: {early}" : null;
    }

    /// <summary>Says that a script's written length is too short for its steps; null if it is not.</summary>
    /// <param name="sets">A run of each set.</param>
    public static string? DescribeEarlyEnd(PlannedRun[] sets)
    {
        if (sets[0].Scenario is { IsStudy: true } or { Length.Earliest: not null }) return null;
        if (sets.All(run => run.Spec.Upgrade is null)) return null;
        SimTime end = sets.Min(run => run.End);
        SimTime needed = SimTime.Max(PlannedWindow.Compute(sets).Until, sets.Max(PlannedWindow.EndOfRollouts));
        if (end >= needed) return null;
        return $"the runs end at {PlannedLength.Format(end)}, which may be too early to observe all steps of the "
            + $"upgrade; remove 'duration', or write {PeriodText.DurationKey(needed.TotalSeconds)}";
    }

    private static SimTime RoundedUp(SimTime time) => SimTime.FromSeconds((long)Math.Ceiling(time.TotalSeconds));

    /// <summary>When the bounds on the schedule can be judged in all runs; zero if none needs time for that.</summary>
    private static SimTime ScheduleJudgedAt(PlannedRun[] runs, SimTime stepsEnd)
    {
        if (OldPlanning.EndsScriptsEarly) return SimTime.Zero;
        return runs.Where(ScheduleVerdictTime.IsNeeded)
            .Select(run => new ScheduleVerdictTime(run).Estimate(stepsEnd) + HeightDelay.Estimate(run))
            .DefaultIfEmpty(SimTime.Zero).Max();
    }

    /// <summary>How long a run must last after its steps for the recovery from them to be judged.</summary>
    private static SimDuration EstimateSettling(PlannedRun run)
    {
        SimDuration settling = NeedsToSettle(run) ? TimeToSettle : SimDuration.Zero;
        if (OldPlanning.EndsAtEstimate) return settling;
        if (run.Scenario.NamedMetrics.Any(metric => Recovery.IsRecoveryMetric(metric.Name))) settling = TimeToSettle;
        // A run that ends sooner than a cap allows the recovery to take can neither meet nor miss that cap.
        double holdSeconds = Recovery.HoldViews * run.Spec.Epochs[0].TargetViewTimeSeconds;
        return run.Scenario.Bounds.Select(bound => bound.Limit)
            .Where(bound => bound is { Max: not null, Metric.Name: var metric }
                && (metric is RunPeriods.RecoveryLength || metric == Recovery.Time.Name))
            .Select(bound => Math.Min(bound.Max!.Value + holdSeconds, OpenEnd.LongestExtension.TotalSeconds))
            .Select(seconds => SimDuration.FromSeconds((long)Math.Ceiling(seconds)))
            .Append(settling).Max();
    }

    /// <summary>Whether the answer may rest on the recovery from the last step, or on the time after it.</summary>
    private static bool NeedsToSettle(PlannedRun run)
    {
        Criteria criteria = run.Scenario.Criteria;
        if (criteria.Decides.Count == 0 && run.Spec.MayChangeSpeed) return true;
        return run.Scenario.NamedMetrics.Any(metric => criteria.RanksByPeriod(metric.Name)
            || metric.Name is RunPeriods.RecoveryLength
            || PeriodMetrics.Find(metric.Name) is { Period: Period.Recovery or Period.After or Period.Worst }
            || (RequestedPeriods.Contains(metric.Name)
                && MetricPeriod.Of(metric.Name)?.Named is not (null or Period.Before or Period.During)));
    }

    /// <summary>Whether a run in which all went well has nothing more to show after its steps. Otherwise what it shows
    /// depends on its length, which must then be that of the other runs.</summary>
    private static bool EndsWithSteps(PlannedRun run, SimTime estimate) =>
        run.Spec.Upgrade is { } upgrade && OpenEnds.TimedEvents(run.Spec).Any() && !IsJudgedByWholeRun(run.Scenario)
        && !HasLastingRisk(run.Spec, upgrade) && !HasProtocolEventBefore(estimate, run);

    private static bool IsJudgedByWholeRun(Scenario scenario) =>
        (scenario is { Sets.Count: > 1, ComparesSets: true, Criteria.Decides: [] })
        || scenario.NamedMetrics.Any(metric => !metric.IsWindowMetric && metric != HealthObserver.Symptoms);

    /// <summary>Whether any block may do harm, however well the steps went.</summary>
    private static bool HasLastingRisk(RunSpec spec, UpgradeSpec upgrade)
    {
        if (OpenEnds.HasRandomEvents(spec) || spec.MayChangeSpeed) return true;
        if (spec is not { Liars: [], ImageParameters: [], LiveChanges: [] }) return true;
        bool hasLastingChange = spec.NodeFaults.Select(fault => fault.During)
            .Concat(spec.LinkFaults.Select(fault => fault.During))
            .Concat(spec.Pipeline?.Workload.Steps.Select(step => step.During) ?? [])
            .Any(period => period.Until == SimTime.Never);
        if (hasLastingChange || upgrade.Images.Any(image => image.Bugs.Count > 0)) return true;
        // The run itself checks that all nodes have the last image's rules, so these must be the correct ones.
        return upgrade.Images.Any(image => image.Behaviours.Count > 0)
            && (Specification.Of(spec).Changes.LastOrDefault()?.Image != upgrade.Images.Count - 1
                || spec.Pipeline?.Workload.ScriptsPerMillion > 0);
    }

    /// <summary>Whether an epoch changes its phase, or governance does something that takes effect at an unknown time.
    /// </summary>
    private static bool HasProtocolEventBefore(SimTime estimate, PlannedRun run)
    {
        ProtocolSpec? protocol = run.Spec.Protocol;
        if (PlannedLength.TimeOf(protocol?.StakingViewsOf(0) ?? run.Spec.Epochs[0].FinalView.Value, run.Set) < estimate)
            return true;
        return protocol is not null && (protocol.BeginsInFallback || protocol.BeginsCommitted
            || run.Spec.Upgrade!.Strategy is WhenReadyUpgrade || !protocol.Governance.All(HasKnownHeight));

        static bool HasKnownHeight(GovernanceAct act) => !act.AwaitsRollouts && act.Call
            is ContractCall.SetBoundary or ContractCall.DeleteBoundary or ContractCall.SetFreezePeriod
            or ContractCall.Emit { Event: ServiceEvent.Activation };
    }

    /// <summary>A minute after the last step with a fixed time, and after a written warm-up.</summary>
    private static SimDuration EarliestEnd(PlannedRun[] runs, WrittenScenario written) => RoundedUp(runs.Max(run =>
        OpenEnds.TimedEvents(run.Spec).Append(PlannedLength.TimeOf(written.WarmupViews ?? 0, run.Set)).Max()))
        + DivergenceWindow.FollowUp - SimTime.Zero;

    /// <summary>Plans with the first trial length that is valid.</summary>
    private static PlannedRun[] PlanWithTrialLength(WrittenScenario written, Func<WrittenScenario, PlannedRun[]> plan)
    {
        ScenarioException? lastError = null;
        foreach (long hours in TrialHours)
        {
            try
            {
                RunLength length = new(Epochs: null, Views: null, SimDuration.FromSeconds(hours * 3_600));
                return plan(written with { Length = length, Seeds = [ReferenceSeed] });
            }
            catch (ScenarioException error) when (error.Message != lastError?.Message)
            {
                // An error that repeats has nothing to do with the length.
                lastError = error;
            }
        }

        throw lastError!;
    }

    /// <summary>The times of other events that a run must reach, although they do not affect its divergence window.
    /// </summary>
    private static IEnumerable<SimTime> OtherEvents(PlannedRun run)
    {
        RunSpec spec = run.Spec;
        return
        [
            PlannedWindow.EndOfRollouts(run),
            .. run.EffectiveScenario.Faults.Select(fault => fault.During)
                .Concat(spec.Pipeline?.Workload.Steps.Select(step => step.During) ?? [])
                .Select(period => period.Until == SimTime.Never ? period.From : period.Until),
            .. spec.LiveChanges.Select(change => change.At + change.Over),
            .. spec.Protocol?.Governance.Select(act => act.At) ?? [],
            .. spec.Upgrade?.Releases.Select(release => release.At) ?? [],
        ];
    }
}
