using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Judges every expectation and limit, for all commands and charts: met, missed or unknown.</summary>
/// <remarks>
/// <para>A bound is an expectation or a limit. It is met only if it holds for every value that the runs leave possible.
/// This type has all exceptions to that rule.</para>
/// <para>In a disturbed run, a latency is judged in several periods, and the most severe verdict counts. For each,
/// <see cref="ValueOf"/> reads a run's value or why it is unknown. With <c>than</c>, the value is the change from the
/// reference set's run with the same seed. A set's verdict then follows from every run, or from a
/// <see cref="BoundStatistic"/>.</para>
/// </remarks>
/// <param name="IsExpectation">An expectation judges each run, or the typical paired change. A limit judges a
/// confidence interval.</param>
internal sealed record BoundJudge(bool IsExpectation)
{
    public static readonly BoundJudge ForLimits = new(IsExpectation: false);

    /// <summary>Whether the scenario allows halts. A count of events up to a halt is then exact, as no more
    /// follow.</summary>
    public bool AllowsHalt { get; init; }

    /// <summary>Judges one run, or one pair.</summary>
    /// <param name="run">Null if it violated an invariant.</param>
    /// <param name="reference">The same for the reference set's run, if the bound has <c>than</c>.</param>
    public RunCheck Judge(Bound bound, RunKey key, Measurement? run, Measurement? reference = null)
    {
        Period[] periods = BoundPeriods.Choose(bound.Limit, run is null ? [] : [run],
            reference is null ? [] : [reference]);
        if (periods is []) return JudgeMetricAsNamed(bound, key, run, reference);
        RunCheck mostSevere = periods.Select(JudgeIn)
            .MaxBy(check => bound.Limit.Severity(check.Verdict, check.Observed.Value?.Value))!;
        return mostSevere with { Run = run };

        RunCheck JudgeIn(Period period) =>
            JudgeMetricAsNamed(bound.In(period), key, AddStandIns(run), AddStandIns(reference)) with
            {
                Period = period
            };

        Measurement? AddStandIns(Measurement? given) => given is null ? null : bound.Limit.AddStandIns(given);
    }

    /// <summary>Judges a set.</summary>
    public SetCheck Judge(Bound bound, string set, VariantRuns variant)
    {
        Measurement[] runs = [.. variant.Runs.Where(run => run.Key.Set == set)];
        Measurement[] references = [.. variant.Runs.Where(run => run.Key.Set == bound.ReferenceOf(set))];
        // A statistic needs the same period in all runs. Otherwise each run is judged by its own worst.
        Period[] periods = AppliesToEachRun(bound) ? [] : BoundPeriods.Choose(bound.Limit, runs, references);
        if (periods is []) return JudgeMetricAsNamed(bound, set, variant);
        VariantRuns withStandIns = variant with { Runs = [.. runs.Concat(references).Select(bound.Limit.AddStandIns)] };
        SetCheck mostSevere = periods
            .Select(period => JudgeMetricAsNamed(bound.In(period), set, withStandIns) with { Period = period })
            .MaxBy(check => bound.Limit.Severity(check.Verdict, check.Estimate?.Value))!;
        return mostSevere with { Bound = bound };
    }

    private bool AppliesToEachRun(Bound bound) => IsExpectation && bound.Than is null;

    private RunCheck JudgeMetricAsNamed(Bound bound, RunKey key, Measurement? run, Measurement? reference)
    {
        if (bound.Warnings is not [])
            return new RunCheck(key, run, new BoundValue(Value: null, UnknownCause.Ambiguous), BoundVerdict.Unknown);
        BoundValue value = ValueOf(bound, run);
        if (bound.Than is not null)
        {
            bool isSameRun = run?.Digest is { } digest && digest == reference?.Digest;
            value = BoundStatistic.Change(bound, value, ValueOf(bound, reference), isSameRun);
        }

        RunCheck check = new(key, run, value, bound.Limit.VerdictOn(value.Range.Low, value.Range.High));
        if (!CutRollouts.MayBreak(bound, run, reference)) return check;
        return WithUnfinishedRollout(check, run?.AwaitsLaggingNode is true || reference?.AwaitsLaggingNode is true);
    }

    private SetCheck JudgeMetricAsNamed(Bound bound, string set, VariantRuns variant)
    {
        SetCheck check = new(bound, set, variant.Condition, JudgeEachRun(bound, set, variant));
        if (bound.Warnings is not []) return check with { Cause = UnknownCause.Ambiguous };
        if (check.Runs.Count == 0)
            return check with { Cause = bound.Than is null ? UnknownCause.NotMeasured : UnknownCause.NoReference };

        BoundStatistic statistic = new(check, variant, isAbsolute: !IsExpectation && bound.Limit.IsOnAbsoluteValue);
        if (statistic.IsCancelled) return check with { Cause = UnknownCause.Untested, IsCancelled = true };
        if (AppliesToEachRun(bound)) return WithVerdict(check, VerdictOfEveryRun(check.Runs));
        if (statistic.IsUntested) return check with { Cause = UnknownCause.Untested };
        if (statistic.HasZeroReference) return JudgeAgainstZeroReference(check, variant);
        if (statistic.Measured is not { } estimate) return WithVerdict(check, BoundVerdict.Unknown);

        check = WithVerdict(check, VerdictOfStatistic(check, statistic));
        // If no censored value can move the estimate across the limit, only its interval leaves the verdict open.
        if (check.Cause is UnknownCause.Censored && !IsExpectation && statistic.PointRange is var (low, high)
            && bound.Limit.VerdictOn(low, high) is not BoundVerdict.Unknown)
            check = check with { Cause = CauseOfOpenInterval(check) };
        if (!IsExpectation && HasShortTail(check, estimate))
            check = check with { Verdict = BoundVerdict.Unknown, Cause = UnknownCause.ShortTail };
        // An estimate from the measured runs alone could look as if it settled an unknown verdict, so it is left out.
        bool wouldEstimateMislead = check.Verdict is BoundVerdict.Unknown && statistic.IsPartial;
        return wouldEstimateMislead ? check : check with { Estimate = estimate };
    }

    /// <summary>A run that ended before its rollout keeps its value and a miss, but confirms nothing.</summary>
    private static RunCheck WithUnfinishedRollout(RunCheck check, bool awaitsLaggingNode)
    {
        // A cause that is listed earlier takes precedence.
        if (check.Observed.Cause < UnknownCause.UnfinishedRollout) return check;
        return check with
        {
            Observed = check.Observed with { Cause = UnknownCause.UnfinishedRollout },
            Verdict = check.Verdict is BoundVerdict.Missed ? BoundVerdict.Missed : BoundVerdict.Unknown,
            AwaitsLaggingNode = awaitsLaggingNode,
        };
    }

    /// <summary>Whether longer runs could raise a high quantile above its upper limit, so that no number of seeds could
    /// confirm the limit.</summary>
    private static bool HasShortTail(SetCheck check, Estimate estimate)
    {
        if (check.Verdict is not BoundVerdict.Met && check.Cause is not UnknownCause.WideInterval) return false;
        if (check.Bound is not { Than: null, Limit: { Max: { } max, Metric.Name: var metric } }) return false;
        Measurement[] runs = [.. check.Runs.Select(runCheck => runCheck.Run).OfType<Measurement>()];
        return ShortTail.Of(metric, runs)?.MayExceed(estimate.Value, max) is true;
    }

    /// <summary>Judges a percentage of a reference that is 0 as an absolute bound. Any percentage of 0 is 0, so a
    /// positive maximum allows no rise, and a positive minimum needs any rise at all.</summary>
    private SetCheck JudgeAgainstZeroReference(SetCheck check, VariantRuns variant)
    {
        Limit limit = check.Bound.Limit;
        limit = limit with { Min = limit.Min > 0 ? double.Epsilon : null, Max = limit.Max > 0 ? 0 : limit.Max };
        SetCheck absolute = Judge(check.Bound with { Limit = limit, IsRelative = false }, check.Set, variant);
        return check with { Verdict = absolute.Verdict, Cause = absolute.Cause };
    }

    private RunCheck[] JudgeEachRun(Bound bound, string set, VariantRuns variant)
    {
        if (AppliesToEachRun(bound))
            return [.. variant.RunsOf(set).Select(entry => Judge(bound, entry.Key, entry.Run))];
        if (bound.Than is null)
            return [.. variant.RunsOf(set)
                .Select(entry => JudgeMetricAsNamed(bound, entry.Key, entry.Run, reference: null))];
        var references = variant.RunsOf(bound.ReferenceOf(set)!)
            .ToDictionary(entry => entry.Key.Seed, entry => entry.Run);
        return [.. variant.RunsOf(set).Where(entry => references.ContainsKey(entry.Key.Seed))
            .Select(entry => JudgeMetricAsNamed(bound, entry.Key, entry.Run, references[entry.Key.Seed]))];
    }

    private static BoundVerdict VerdictOfEveryRun(IReadOnlyList<RunCheck> runs)
    {
        // BoundVerdict lists the worst last, so one miss outweighs any unknown runs.
        if (runs.Any(run => run.Fails)) return runs.Max(run => run.Verdict);
        return runs.Any(run => run.Verdict is BoundVerdict.Met) ? BoundVerdict.Met : BoundVerdict.Unknown;
    }

    private BoundVerdict VerdictOfStatistic(SetCheck check, BoundStatistic statistic)
    {
        if (check.Bound.ForbidsSymptoms) return VerdictOfEveryRun(check.Runs);
        if ((IsExpectation ? statistic.PointRange : statistic.Interval) is not var (low, high))
            return BoundVerdict.Unknown;

        BoundVerdict verdict = check.Bound.Limit.VerdictOn(low, high);
        // No interval can confirm a mean of zero, so a limit of no failures is met if no run had one.
        if (verdict is BoundVerdict.Unknown && !IsExpectation && statistic.IsZeroLimitNeverBroken)
            verdict = BoundVerdict.Met;
        bool isUnconfirmed = statistic.OmitsRuns || check.Runs.Any(run =>
            run.Observed.Cause is UnknownCause.Violation or UnknownCause.UnfinishedRollout
                or UnknownCause.UnjudgedSchedule);
        return verdict is BoundVerdict.Met && isUnconfirmed ? BoundVerdict.Unknown : verdict;
    }

    private SetCheck WithVerdict(SetCheck check, BoundVerdict verdict) =>
        check with { Verdict = verdict, Cause = verdict is BoundVerdict.Unknown ? CauseOf(check) : null };

    private UnknownCause CauseOf(SetCheck check)
    {
        // UnknownCause lists the causes by precedence, so Min picks the one to report. NoCase (a run has no event that
        // the rate counts) is the cause only if that holds for every run.
        UnknownCause? cause = check.FailingRuns.Where(run => run.Verdict is BoundVerdict.Unknown)
            .Min(run => run.Observed.Cause);
        bool hasCase = check.Runs.Any(run => run.Observed.Cause is not UnknownCause.NoCase);
        if (cause is { } known && !(known is UnknownCause.NoCase && hasCase)) return known;
        if (check.Runs.Any(run => run.Observed.Cause is UnknownCause.UnfinishedRollout))
            return UnknownCause.UnfinishedRollout;
        if (IsExpectation) return check.Runs.Min(run => run.Observed.Cause) ?? UnknownCause.Censored;
        return CauseOfOpenInterval(check);
    }

    private static UnknownCause CauseOfOpenInterval(SetCheck check) =>
        check.Runs.Count < Median.MinRuns ? UnknownCause.FewSeeds : UnknownCause.WideInterval;

    private static bool HasUnjudgedSchedule(Measurement run) =>
        run.Halted is null && ScheduleDrift.IsStored(run) && run[ScheduleDrift.Drift.Name] is null;

    /// <summary>A run's value of the bound's metric, with the range that it may have and the reason if it is not
    /// exact.</summary>
    private BoundValue ValueOf(Bound bound, Measurement? run)
    {
        if (run is null) return new BoundValue(null, UnknownCause.Violation);
        MetricDefinition metric = bound.Limit.Metric;
        if (run.Biased.Unmeasured.Contains(metric.Name)) return new BoundValue(null, UnknownCause.Compression);
        if (bound.Limit.IsMissedBySchedule(run)) return new BoundValue(1);
        if (ReadValue(bound, run) is not { } value) return Unmeasured(metric, run);
        if (RateMetrics.IsRate(metric.Name) && run.Counts?.GetValueOrDefault(metric.Name).Total is 0)
            return new BoundValue(null, UnknownCause.NoCase);

        CensoredValue orMore = value with { Censoring = CensoringKind.AtLeast };
        if (metric == TransactionHarm.Slow && run.Lacks(NotStored.LongestWaits) && run.Health?.Fates?.Failed > 0)
            return new BoundValue(orMore, UnknownCause.NotStored);
        if (bound.Limit.IsOnSymptoms())
        {
            if (Symptoms.WhyMayHaveMore(run) is { } cause) return new BoundValue(value, cause) { Range = orMore };
            if (HasUnjudgedSchedule(run))
            {
                if (IsExpectation) return new BoundValue(value) { IsUnjudgedZero = true };
                return new BoundValue(value, UnknownCause.UnjudgedSchedule) { Range = orMore };
            }
        }

        if (run.HasOlderBackups && OlderBackups.MayUnderstate(metric, run))
            return new BoundValue(orMore, UnknownCause.OlderBackups);

        bool isExact = value.Censoring is CensoringKind.None
            || (AllowsHalt && run.Halted is not null && CountsEvents(metric));
        if (isExact) return new BoundValue(value.Value);

        if (EndlessQuantiles.InRun(run, metric.Name) is not null)
            return new(value, UnknownCause.LostTransactions)
            {
                Range = EndlessWaitMisses(bound) ? BoundValue.Endless : value
            };
        return new BoundValue(value, WhatHides(metric, run) ?? UnknownCause.Censored);
    }

    /// <summary>Whether a wait that never ends counts as endless. It exceeds every maximum, however young it was when
    /// the run ended. But a lost transaction must not help a run, or a median, to reach a minimum.</summary>
    private bool EndlessWaitMisses(Bound bound) =>
        bound.Limit.Max is not null && (bound.Limit.Min is null || AppliesToEachRun(bound));

    /// <summary>A run's value, marked as a bound if a halt censors it. An expectation on single runs takes an upgrade's
    /// counts as they were observed, unless a halt that it does not allow cut them short. A statistic must allow for
    /// any halt, or a set would gain by halting.</summary>
    private CensoredValue? ReadValue(Bound bound, Measurement run)
    {
        Limit limit = bound.Limit;
        // A halt that the scenario's own steps repair is what it studies, and cuts nothing short.
        bool isCutShort = !AllowsHalt && CensoredValues.IsHalted(run)
            && (Harm.EndsHalted(run) || run.Health?.Repairs is null or []);
        if (AppliesToEachRun(bound) && !isCutShort) return limit.ValueOf(run);
        return CensoredValues.Find(limit.WithJudgedValue(run), limit.Metric.Name);
    }

    private BoundValue Unmeasured(MetricDefinition metric, Measurement run)
    {
        // A cap on off-schedule judges the symptom, which needs a schedule.
        if (run.HasNoSchedule && metric == ScheduleDrift.OffSchedule)
            return new BoundValue(0) { IsUnjudgedZero = true };
        // A healthy run that is merely short must not fail a job. The strict bound is schedule-drift.
        if (IsExpectation && metric == ScheduleDrift.OffSchedule && HasUnjudgedSchedule(run))
            return new BoundValue(0) { IsUnjudgedZero = true };
        return new BoundValue(null, WhyAbsent(metric, run));
    }

    private static UnknownCause WhyAbsent(MetricDefinition metric, Measurement run)
    {
        bool isOfSchedule = ScheduleDrift.IsDriftMetric(metric.Name);
        if (isOfSchedule && run.HasNoSchedule) return UnknownCause.NoSchedule;
        if (isOfSchedule && HasUnjudgedSchedule(run)) return UnknownCause.UnjudgedSchedule;
        if (metric == HealthObserver.Symptoms && !Symptoms.AreStored(run)) return UnknownCause.NotStored;
        if (metric == LossMetrics.Lost && run.Lacks(NotStored.TransactionFates)) return UnknownCause.NotStored;
        if (!RunPeriods.IsMetricByPeriod(metric.Name)) return WhatHides(metric, run) ?? UnknownCause.NotMeasured;
        if (run.Lacks(NotStored.Periods)) return UnknownCause.NotStored;
        bool endsTooSoon =
            run.Periods?.Settling is Settling.TooShort && !RequestedPeriods.IgnoresDisturbances(metric.Name);
        return WhatHides(metric, run) ?? (endsTooSoon ? UnknownCause.Censored : UnknownCause.NotMeasured);
    }

    /// <summary>What hides a value, other than the end of its run; null for nothing.</summary>
    private static UnknownCause? WhatHides(MetricDefinition metric, Measurement run)
    {
        if (run.ForkedSince is not null) return UnknownCause.Fork;
        if (Harm.EndsHalted(run) || CensoredValues.IsHalted(run)) return UnknownCause.Halt;
        if (UplinkOverload.Understates(run, metric.Name)) return UnknownCause.ExceededUplink;
        if (run.Lacks(NotStored.WorstPeriod) && PeriodMetrics.IsWorstPeriod(metric.Name)) return UnknownCause.NotStored;
        if (Recovery.NeverEnds(metric.Name, run)) return UnknownCause.NeverSettles;
        bool isStall = metric == WindowMetrics.FinalizationStall && run.Clock is not null;
        return isStall || run.IsBiased(metric.Name) ? UnknownCause.Compression : null;
    }

    private static bool CountsEvents(MetricDefinition metric) => metric.CensoringPolicy == CensoringPolicy.Nothing
        && (metric.CountsFailures || ReferenceEquals(metric.Criterion, Criterion.HowOften));
}
