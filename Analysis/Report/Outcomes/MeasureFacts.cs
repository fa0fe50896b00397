using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Result.OutcomeValue;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the outcomes that are not harms: client latencies, lost views, and the steps that the plan
/// achieved.</summary>
/// <param name="harms">The facts on harms, which make some measures a repetition.</param>
internal sealed class MeasureFacts(ScenarioResult result, Fact[] harms)
{
    /// <summary>Counts within this factor are treated as alike, because such small numbers vary much by
    /// chance.</summary>
    private const double CountFactor = 1.5;

    /// <summary>Small healthy networks time out in about such a share of their views.</summary>
    private const double TypicalTimeoutShare = 0.2;

    /// <summary>The seconds that one unlucky view adds to a run's longest wait.</summary>
    private const double OneTimeoutSeconds = 2;

    /// <summary>An epoch that ends within so many seconds of its target is on time.</summary>
    private const double OnTimeSeconds = 5;

    private const string MissedEndClause = "the epoch missed its target end";

    private readonly SampleWaits waits = new(result);

    /// <summary>The latencies and other measures, in the order of their priority for the Answer's opening.</summary>
    public IEnumerable<Fact> ListMeasures() =>
    [
        .. ListScheduleRecoveries(), .. ListWaits(), .. ListLostViews(), .. ListTimeouts(),
        .. TypicalTime.ToFacts(Times(OutcomeValue.BurstRecovery).Where(time => time.Median.Value > 0),
            "the backlog of the burst",
            time => Say($"the backlog outlasted the burst by {time}")),
    ];

    public IEnumerable<Fact> ListSteps()
    {
        Fact[] rollouts =
            TypicalTime.ToFacts(Times(RolloutLength), "the rollout ended", time => Say($"the rollout took {time}"));

        // The rollouts of different plans always differ a little.
        bool isMinor = DifferInSize(rollouts) && rollouts[0].Size!.Value < 2 * rollouts[^1].Size!.Value;
        Fact[] steps =
        [
            .. ListMoments(Activation, "the upgrade activated"),
            .. rollouts.Select(fact => fact with { IsMinor = isMinor }),
            .. ListMoments(FallbackEnd, "epoch fallback mode ended"),
            .. ListSwitchovers(),
        ];
        return steps.Select(step => step with { IsStep = true });

        Fact[] ListMoments(OutcomeValue name, string topic) =>
            TypicalTime.ToFacts(Times(name), topic, time => Say($"{topic} at {time}"));
    }

    private IEnumerable<TypicalTime> Times(OutcomeValue name) => TypicalTime.List(result, name);

    /// <summary>The times to return to the epoch's schedule, unless a stall explains them. One that ended is minor if
    /// it was short, or if client latencies were measured.</summary>
    private IEnumerable<Fact> ListScheduleRecoveries() => TypicalTime.ToFacts(
            PlanSteps.HasScheduleRecovery(result) ? Times(ScheduleRecovery) : [],
            "the return to schedule",
            time => Say($"the return to schedule took {time}"))
        .Where(fact => !harms.Any(harm => harm.Scope == fact.Scope && harm.Rank is OutcomeRank.Stall))
        .Select(fact => fact.Size!.Censoring is not Statistics.CensoringKind.None ? MarkAsUnfinished(fact) : fact with
        {
            IsMinor = fact.Size.Value <= PlanSteps.MinRecoverySeconds || waits.Finality is not null,
        });

    /// <summary>Turns a time that only says how soon the runs ended into a harm.</summary>
    private Fact MarkAsUnfinished(Fact recovery)
    {
        const string Clause = "the epoch's schedule had not recovered by the end";
        SampleValue times = result.OutcomesOf(recovery.Scope)![ScheduleRecovery]!;
        int runs = times.ByRun.Count(run => run.Value.Censoring is not Statistics.CensoringKind.None),
            ofRuns = times.ByRun.Count();
        return new(recovery.Scope, Clause, Clause)
        {
            Rank = OutcomeRank.Losses,
            Count = new RunCount(runs, ofRuns, null),
            RunsPhrase = ofRuns == 1 ? "" : Say($" in {runs} of {ofRuns} runs").Text,
            Metric = recovery.Metric,
        };
    }

    /// <summary>The facts on client latency: lasting changes, the medians and the tails (the longest waits).</summary>
    private IEnumerable<Fact> ListWaits()
    {
        if (waits.Median is not { DisplayName: var latencyName } median) return [];
        Fact[] lastingChanges = [.. ListLastingChanges(latencyName)], tails = ListTails();

        // A stall already says how long clients waited, but not how long they would have without the faults.
        if (HasStalls) return [.. lastingChanges, .. result.Control is null ? [] : tails];
        Fact[] medians = ListMedians(MedianLatency, median), finality = ListMedians(MedianFinality, waits.Finality);
        if (!DifferInSize(finality)) finality = [];
        if (harms is not [] && !DifferInSize(medians)) medians = [];

        // How far a temporary fault moves the median depends on the run's length, so the tails come first.
        return result.IsDisturbed || !DifferInSize(medians)
            ? [.. lastingChanges, .. tails, .. medians, .. finality] : [.. medians, .. finality, .. tails];
    }

    private bool HasStalls => harms.Any(harm => harm.Rank is OutcomeRank.Stall or OutcomeRank.Halt);

    private static bool DifferInSize(Fact[] facts) => facts.Any(fact => fact.Grade > 0);

    private Fact[] ListMedians(OutcomeValue name, MetricDefinition? latency) => TypicalTime.ToFacts(Times(name),
        latency?.DisplayName ?? "", time => Say($"{latency!.DisplayName} was {time}"));

    private Fact[] ListTails() => [.. Fact.AssignGrades(
        from sample in result.Outcomes
        let size = (sample[LongestTimeToSeal] ?? sample[HighestP99Latency])?.Format()
        where size is not null
        let topic = waits.HasLongestWait ? NameLongestWait() : waits.Tail!.DisplayName
        let isTypical = IsTypical(sample, size)
        let verb = isTypical ? "stayed within" : "reached"
        select new Fact(sample.Scope, topic, Say($"{topic} {verb} {size.WithoutUpTo()}"))
        {
            Size = size,
            Metric = NameMetric(size),
            IsMinor = isTypical && harms is not [],
            Cause = isTypical ? "" : ExplainTail(sample),
        },
        HarmFindings.DistinctSizeRatio, slack: waits.HasLongestWait ? OneTimeoutSeconds : 0)];

    /// <summary>What the longest waits are of. Beside a transaction that is never sealed, none has the longest time to
    /// seal.</summary>
    private string NameLongestWait() => result.Outcomes.Any(sample => sample[LongestTimeToSeal]?.Never is not null)
        ? "time to seal of the sealed transactions"
        : "time to seal";

    /// <summary>Why the longest wait occurred; empty if a stall may explain it, or the cause is unknown.</summary>
    private string ExplainTail(SampleOutcomes sample)
    {
        if (HasStalls || sample[LongestTimeToSeal] is not { WorstRun: var worst }) return "";
        return CauseText.BecauseInGeneral(sample.WaitCauses.FirstOrDefault(cause => cause.Example == worst)?.Blocker)
            ?? "";
    }

    /// <summary>A tail that is close to a short median is healthy, and must not sound like a harm.</summary>
    private bool IsTypical(SampleOutcomes sample, FormattedValue tail) =>
        tail.Censoring is Statistics.CensoringKind.None && tail.Value < TransactionTimes.Horizon.TotalSeconds
        && tail.Value < RunWaits.TypicalTailFactor * sample[MedianLatency]?.Value;

    /// <summary>The metric that would judge a tail: the count of slow transactions if there are any, else the
    /// p99.</summary>
    private string NameMetric(FormattedValue tail) =>
        waits.HasLongestWait && tail.Value > TransactionTimes.Horizon.TotalSeconds
            ? TransactionHarm.Slow.Name
            : waits.Tail!.Name;

    private IEnumerable<Fact> ListLastingChanges(string latencyName) =>
        from fact in TypicalTime.ToFacts(
            from sample in result.Outcomes
            let after = TypicalTime.FindLastingChange(sample)
            where after is not null
            select new TypicalTime(sample.Scope, after),
            $"{latencyName} changed for good", time => Say($"{latencyName} became {time}"))
        let before = result.OutcomesOf(fact.Scope)![MedianLatencyBefore]!
        select fact with { Sequel = Sequel.Aside($"before: {before.Format()}") };

    private IEnumerable<Fact> ListLostViews() => Fact.AssignGrades(
        from sample in result.Outcomes
        let share = sample[LostViews]?.Format()
        where share?.Value >= RunWaits.MinLostViewShare
        select new Fact(sample.Scope, "views were lost", Say($"{share} of views were lost"))
        { Size = share, Metric = FinalizedChain.LostViews.Name },
        CountFactor);

    /// <summary>The shares of views with a local timeout, if they differ. A timeout need not fail its view, but shows
    /// how little slack is left.</summary>
    private Fact[] ListTimeouts()
    {
        Fact[] timeouts = [.. Fact.AssignGrades(
            from sample in result.Outcomes
            let share = sample[LocalTimeouts]?.Format()
            where share is not null
            select new Fact(sample.Scope, "nodes timed out",
                Say($"nodes timed out in {share} of views"))
            { Size = share, Metric = SampleWaits.TimeoutsMetric, IsMinor = true },
            factor: 2, slack: TypicalTimeoutShare)];
        return DifferInSize(timeouts) ? timeouts : [];
    }

    /// <summary>Says for each sample that the next epoch started, and how far an epoch's end missed its
    /// target.</summary>
    private IEnumerable<Fact> ListSwitchovers()
    {
        foreach (SampleOutcomes sample in result.Outcomes)
        {
            int[] switchoverCounts =
                [.. (sample[Switchovers]?.ByRun ?? []).Select(run => (int)run.Value.Value).Where(count => count > 0)];
            double endErrorSeconds = sample[EpochEndError]?.Value ?? 0;

            // The finding on the schedule has the size of a larger error.
            bool reportsError = Math.Abs(endErrorSeconds) > OnTimeSeconds && !harms.Any(harm =>
                harm.Scope == sample.Scope && harm.Finding?.Rule.Symptom is SymptomKind.OffSchedule);
            string offset =
                $"{FormattedValue.Duration(Math.Abs(endErrorSeconds))} {(endErrorSeconds > 0 ? "late" : "early")}";
            if (switchoverCounts is [])
            {
                if (reportsError)
                    yield return new Fact(sample.Scope, MissedEndClause,
                        MissedEndClause)
                    { Sequel = Sequel.Aside(offset) };
                continue;
            }

            string label =
                $"the next "
                + $"{(switchoverCounts.Min() > 1 ? Strings.Count(switchoverCounts.Min(), "epoch") : "epoch")} started";
            yield return new Fact(sample.Scope, "the next epoch started", label)
            {
                Label = label,
                RunsPhrase = switchoverCounts.Length == sample.Runs ? ""
                    : Say($" in {switchoverCounts.Length} of {sample.Runs} runs").Text,
                Sequel = reportsError ? new Sequel(SequelKind.Adverb, offset) : null,
            };
        }
    }
}
