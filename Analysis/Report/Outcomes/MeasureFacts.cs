using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;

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

    public const string TimeoutsMetric = "local-timeouts";

    private readonly ClientWaits waits = new(result);
    private readonly PlanProgress progress = new(result);

    /// <summary>The latencies and other measures, in the order of their priority for the Answer's opening.</summary>
    public IEnumerable<Fact> ListMeasures() =>
    [
        .. ListScheduleRecoveries(), .. ListWaits(), .. ListLostViews(), .. ListTimeouts(),
        .. TypicalTime.ToFacts(progress.BurstRecoveries.Where(time => time.Median.Value > 0),
            "the backlog of the burst", " lasted longest", time => Say($"the backlog outlasted the burst by {time}")),
    ];

    public IEnumerable<Fact> ListSteps()
    {
        Fact[] activations = TypicalTime.ToFacts(progress.Activations, "the upgrade activated", " latest",
            time => Say($"the upgrade activated at {time}"));
        Fact[] rollouts = TypicalTime.ToFacts(progress.RolloutLengths, "the rollout", " took longest",
            time => Say($"the rollout took {time}"));

        // The rollouts of different plans always differ a little.
        bool isMinor = DifferInSize(rollouts) && rollouts[0].Size!.Value < 2 * rollouts[^1].Size!.Value;
        return [.. activations, .. rollouts.Select(fact => fact with { IsMinor = isMinor }), .. ListSwitchovers()];
    }

    /// <summary>The times to return to the epoch's schedule. One that ended is minor if it was short, or if client
    /// latencies were measured.</summary>
    private IEnumerable<Fact> ListScheduleRecoveries() => TypicalTime.ToFacts(progress.ScheduleRecoveries,
            "the return to schedule", " took longest", time => Say($"the return to schedule took {time}"))
        .Select(fact => fact.Size!.Censoring is not Statistics.CensoringKind.None ? MarkAsUnfinished(fact) : fact with
        {
            Grade = fact.Grade + 1,
            IsMinor = fact.Size.Value <= PlanProgress.MinRecoverySeconds || waits.Finality is not null,
        });

    /// <summary>Gives the sets that did not return to schedule one clause and the worst grade. Their times only say how
    /// soon the runs ended.</summary>
    private Fact MarkAsUnfinished(Fact recovery)
    {
        IReadOnlyList<Measurement> runs = result.Samples.First(sample => sample.Scope == recovery.Scope).Runs;
        return recovery with
        {
            Grade = 0,
            IsLasting = true,
            Say = _ => "the epoch's schedule had not recovered by the end",
            RunsPhrase = runs.All(run => run[Recovery.Unrecovered.Name] > 0) ? "" : " in some runs",
        };
    }

    /// <summary>Chooses the facts on client latency from the medians, the tails (the longest waits) and any lasting
    /// changes. The median and the tail share a clause if all sets are alike. Otherwise each is reported only where it
    /// adds something to the other, or to a stall.</summary>
    private IEnumerable<Fact> ListWaits()
    {
        if (waits.Median is not { DisplayName: var latencyName } median) return [];
        Fact[] medians = ListMedians(median), tails = ListTails(), lastingChanges =
            [.. ListLastingChanges(latencyName)];
        Fact[] finality = HasStalls ? [] : ListMedians(waits.Finality);
        if (!DifferInSize(finality)) finality = [];
        bool isTailShared = !DifferInSize(tails) && tails.Length == result.Samples.Count;

        // A set's own stall already says how long its clients waited, but not how long they would have without it.
        if (!isTailShared && result.Control is null) tails = Array.FindAll(tails, tail => !HasStall(tail.Scope));
        lastingChanges = Array.FindAll(lastingChanges, change => result.Samples.Count == 1 || !HasStall(change.Scope));
        if (lastingChanges is not []) return [.. lastingChanges, .. tails];
        if (DifferInSize(medians) && !result.IsDisturbed)
            return [.. medians.Select(fact => fact with { IsLasting = true }), .. finality];

        // How far a temporary fault moves the median depends on the run's length, so only the tails are reported.
        if (result.Control is not null && DifferInSize(tails)) return tails;
        if (DifferInSize(medians) && !HasStalls)
            return [.. medians, .. finality, .. tails.Where(tail => !tail.IsTypical)];
        if (!isTailShared) return [.. tails is [] && !HasStalls ? medians : tails, .. finality];
        if (DifferInSize(medians) || medians is [] || !waits.HasMedianOfTail) return tails;

        // All sets are alike in both the median and the tail.
        return [.. finality, .. ListSlowCounts(), .. tails.Select(tail =>
            tail with { Say = alike => Say($"{tail.Say(alike)} (median: {Fact.SayTypical(medians)})") })];
    }

    private bool HasStalls => harms.Any(harm => harm.Rank is OutcomeRank.Stall or OutcomeRank.Halt);

    private bool HasStall(FindingScope scope) =>
        harms.Any(harm => harm.Scope == scope && harm.Rank is OutcomeRank.Stall);

    private static bool DifferInSize(Fact[] facts) => facts.Any(fact => fact.Grade > 0);

    private Fact[] ListMedians(MetricDefinition? latency) => TypicalTime.ToFacts(
        result.Samples.Select(sample => ClientWaits.ReadTypical(sample, latency)).OfType<TypicalTime>(),
        latency?.DisplayName ?? "", " was longest", time => Say($"{latency!.DisplayName} was {time}"));

    private Fact[] ListTails() => [.. Fact.AssignGrades(
        from sample in result.Samples
        let size = waits.ReadTail(sample)
        where size is not null
        let topic = waits.TailName
        let isTypical = IsTypical(sample, size)
        select new Fact(sample.Scope, topic, alike => isTypical
            ? Say($"{topic} stayed within {alike.MaxBy(fact => fact.Size!.Value)!.Size!.WithoutUpTo()}")
            : Say($"{topic} reached {Fact.SayPeak(alike)}"))
        {
            Superlative = " was longest",
            Size = size,
            Metric = NameMetric(size),
            IsTypical = isTypical,
            Cause = isTypical ? "" : ExplainTail(sample),
        },
        HarmFindings.DistinctSizeRatio, slack: waits.HasLongestWait ? OneTimeoutSeconds : 0)];

    /// <summary>Why a long wait occurred; empty if a stall already explains it, or the cause is unknown.</summary>
    private string ExplainTail(ScopedRuns sample) =>
        HasStall(sample.Scope) || !waits.HasLongestWait ? "" : CauseText.BecauseInGeneral(waits.FindBlocker(sample))
            ?? "";

    /// <summary>A tail that is close to a short median is healthy, and must not sound like a harm.</summary>
    private bool IsTypical(ScopedRuns sample, FormattedValue tail) =>
        tail.Censoring is Statistics.CensoringKind.None && tail.Value < TransactionTimes.Horizon.TotalSeconds
        && tail.Value < RunDelays.TypicalTailFactor * ClientWaits.ReadTypical(sample, waits.Median)?.Median.Value;

    /// <summary>The metric that would judge a tail: the count of slow transactions if there are any, else the
    /// p99.</summary>
    private string NameMetric(FormattedValue tail) =>
        waits.HasLongestWait && tail.Value > TransactionTimes.Horizon.TotalSeconds
            ? TransactionHarm.Slow.Name
            : waits.Tail!.Name;

    /// <summary>The counts of slow transactions, if they differ. They may, even if the longest waits are
    /// alike.</summary>
    private Fact[] ListSlowCounts()
    {
        Fact[] slow = [.. Fact.AssignGrades(
            from sample in result.Samples
            let count = ClientWaits.ReadSlowCount(sample)
            where count is not null
            select new Fact(sample.Scope, "transactions were slow",
                alike => Say($"{Fact.SayLargest(alike)} transactions took over 30 s to seal"))
            { Size = count, Metric = TransactionHarm.Slow.Name },
            CountFactor, slack: TransactionHarm.Slow.Criterion.Margin.Width)];
        return DifferInSize(slow) ? slow : [];
    }

    private IEnumerable<Fact> ListLastingChanges(string latencyName)
    {
        var changes = result.Samples.Select(waits.ReadLastingChange).OfType<(TypicalTime Before, TypicalTime After)>()
            .ToDictionary(change => change.After.Sample.Scope);
        return TypicalTime.ToFacts(changes.Values.Select(change => change.After), $"{latencyName} changed for good",
                superlative: null, time => Say($"{latencyName} became {time}"))
            .Select(fact => fact with { Sequel = Sequel.Aside($"before: {changes[fact.Scope].Before.Median}") });
    }

    private IEnumerable<Fact> ListLostViews() => Fact.AssignGrades(
        from sample in result.Samples
        let share = ReadShareOfViews(sample, FinalizedChain.LostViews.Name)
        where share?.Value >= RunDelays.MinLostViewShare
        select new Fact(sample.Scope, "views were lost", alike => Say($"{Fact.SayTypical(alike)} of views were lost"))
        { Size = share, Metric = FinalizedChain.LostViews.Name },
        CountFactor);

    /// <summary>The shares of views with a local timeout, if they differ. A timeout need not fail its view, but shows
    /// how little slack is left.</summary>
    private Fact[] ListTimeouts()
    {
        Fact[] timeouts = [.. Fact.AssignGrades(
            from sample in result.Samples
            let share = ReadShareOfViews(sample, TimeoutsMetric)
            where share is not null
            select new Fact(sample.Scope, "nodes timed out",
                alike => Say($"nodes timed out in {Fact.SayTypical(alike)} of views"))
            { Size = share, Metric = TimeoutsMetric, IsMinor = true },
            factor: 2, slack: TypicalTimeoutShare)];
        return DifferInSize(timeouts) ? timeouts : [];
    }

    /// <summary>Converts the median of a metric per 1000 views to a share. Null under time compression, which makes
    /// restarts more frequent, and after a halt, which leaves only the time before it.</summary>
    public static FormattedValue? ReadShareOfViews(ScopedRuns sample, string metric) =>
        sample.Runs.All(RunDelays.HasRealTimes)
        && TypicalTime.Read(sample, metric) is { Median: var perThousand }
            ? new FormattedValue(perThousand.Value / 1000, Notation.WholePercent, perThousand.Censoring)
            : null;

    /// <summary>Says for each sample that the next epoch started, and how far an epoch's end missed its
    /// target.</summary>
    private IEnumerable<Fact> ListSwitchovers()
    {
        TypicalTime[] ends = progress.EpochEnds;
        foreach (ScopedRuns sample in result.Samples)
        {
            int[] switchoverCounts = [.. sample.Runs.Select(PlanProgress.CountSwitchovers).Where(count => count > 0)];
            double endErrorSeconds = Array.Find(ends, end => end.Sample == sample)?.Median.Value ?? 0;

            // The finding on the schedule has the size of a larger error.
            bool reportsError = Math.Abs(endErrorSeconds) > OnTimeSeconds && !harms.Any(harm =>
                harm.Scope == sample.Scope && harm.Finding?.Rule.Symptom is Comparison.SymptomKind.OffSchedule);
            string offset =
                $"{FormattedValue.Duration(Math.Abs(endErrorSeconds))} {(endErrorSeconds > 0 ? "late" : "early")}";
            if (switchoverCounts is [])
            {
                if (reportsError)
                    yield return new Fact(sample.Scope, MissedEndClause,
                        _ => MissedEndClause)
                    { Sequel = Sequel.Aside(offset) };
                continue;
            }

            string label =
                $"the next "
                + $"{(switchoverCounts.Min() > 1 ? Strings.Count(switchoverCounts.Min(), "epoch") : "epoch")} started";
            yield return new Fact(sample.Scope, "the next epoch started", _ => label)
            {
                Label = label,
                RunsPhrase = switchoverCounts.Length == sample.Runs.Count ? ""
                    : Say($" in {switchoverCounts.Length} of {sample.Runs.Count} runs").Text,
                Sequel = reportsError ? new Sequel(SequelKind.Adverb, offset) : null,
            };
        }
    }
}
