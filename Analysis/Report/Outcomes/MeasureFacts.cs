using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>The facts that are no harm of their own: how long clients waited, and what the plan achieved.</summary>
/// <param name="harms">The facts on harms, which make some measures a repetition.</param>
internal sealed class MeasureFacts(ScenarioResult result, Fact[] harms)
{
    /// <summary>Lost views and slow transactions are few, so their numbers vary much by chance.</summary>
    private const double CountFactor = 1.5;

    /// <summary>Small healthy networks time out in about such a share of their views.</summary>
    private const double TypicalTimeouts = 0.2;

    /// <summary>The seconds that one unlucky view adds to a run's longest wait.</summary>
    private const double OneTimeout = 2;

    /// <summary>An epoch that ends within so many seconds of its target is on time.</summary>
    private const double OnTime = 5;

    private const string MissedEnd = "the epoch missed its target end";

    public const string Timeouts = "local-timeouts";

    private readonly ClientWaits waits = new(result);
    private readonly PlanProgress progress = new(result);

    /// <summary>In the order in which an Answer would open with them.</summary>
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
        bool isMinor = Differ(rollouts) && rollouts[0].Size!.Value < 2 * rollouts[^1].Size!.Value;
        return [.. activations, .. rollouts.Select(fact => fact with { IsMinor = isMinor }), .. ListSwitchovers()];
    }

    /// <summary>With clients, their wait matters more than the schedule.</summary>
    private IEnumerable<Fact> ListScheduleRecoveries() => TypicalTime.ToFacts(progress.ScheduleRecoveries,
            "the return to schedule", " took longest", time => Say($"the return to schedule took {time}"))
        .Select(MarkIfUnfinished).Select(fact => fact with { IsMinor = waits.Finality is not null });

    /// <summary>If no run returned, the time only says how soon the runs ended, and so sets no two apart.</summary>
    private Fact MarkIfUnfinished(Fact recovery) => result.Samples.First(sample => sample.Scope == recovery.Scope).Runs
        .All(run => run.Find(Recovery.Time.Name) is { Censoring: Statistics.CensoringKind.AtLeast })
            ? recovery with { Grade = 0, Say = _ => "the return to schedule outlasted the run" }
            : recovery with { Grade = recovery.Grade + 1 };

    /// <summary>The median and the tail share a clause if all sets have the same. Otherwise each is told where it says
    /// something that the other, or a stall, does not.</summary>
    private IEnumerable<Fact> ListWaits()
    {
        if (waits.Median is not { DisplayName: var called } median) return [];
        Fact[] usual = ListMedians(median), tails = ListTails(), changes = [.. ListLastingChanges(called)];
        Fact[] finality = HasStalls ? [] : ListMedians(waits.Finality);
        if (!Differ(finality)) finality = [];
        bool isTailShared = !Differ(tails) && tails.Length == result.Samples.Count;

        // A set's own stall already says how long its clients waited, but not how long they would have without it.
        if (!isTailShared && result.Control is null) tails = Array.FindAll(tails, tail => !HasStall(tail.Scope));
        changes = Array.FindAll(changes, change => result.Samples.Count == 1 || !HasStall(change.Scope));
        if (changes is not []) return [.. changes, .. tails];
        if (Differ(usual) && !result.IsDisturbed)
            return [.. usual.Select(fact => fact with { IsSteady = true }), .. finality];

        // A temporary mishap moves the median only as much as the run is short.
        if (result.Control is not null && Differ(tails)) return tails;
        if (Differ(usual) && !HasStalls) return [.. usual, .. finality, .. tails.Where(tail => !tail.IsTypical)];
        if (!isTailShared) return [.. tails is [] && !HasStalls ? usual : tails, .. finality];
        if (Differ(usual) || usual is []) return tails;
        return [.. finality, .. ListSlow(), .. tails.Select(tail =>
            tail with { Say = alike => Say($"{tail.Say(alike)} (median: {Fact.Typical(usual)})") })];
    }

    private bool HasStalls => harms.Any(harm => harm.Rank is OutcomeRank.Stall or OutcomeRank.Halt);

    private bool HasStall(FindingScope scope) =>
        harms.Any(harm => harm.Scope == scope && harm.Rank is OutcomeRank.Stall);

    private static bool Differ(Fact[] facts) => facts.Any(fact => fact.Grade > 0);

    private Fact[] ListMedians(MetricDefinition? latency) => TypicalTime.ToFacts(
        result.Samples.Select(sample => ClientWaits.ReadTypical(sample, latency)).OfType<TypicalTime>(),
        latency?.DisplayName ?? "", " was longest", time => Say($"{latency!.DisplayName} was {time}"));

    private Fact[] ListTails() => [.. Fact.Graded(
        from sample in result.Samples
        let size = waits.ReadTail(sample)
        where size is not null
        let topic = waits.TailName
        let isUsual = IsTypical(sample, size)
        select new Fact(sample.Scope, topic, alike => isUsual
            ? Say($"{topic} stayed within {alike.MaxBy(fact => fact.Size!.Value)!.Size!.Alone()}")
            : Say($"{topic} reached {Fact.Peak(alike)}"))
        {
            Most = " was longest",
            Size = size,
            Metric = NameMetric(size),
            IsTypical = isUsual,
            Cause = isUsual || HasStall(sample.Scope) || !waits.HasLongest ? ""
                : CauseText.InGeneral(waits.FindBlocker(sample)) ?? "",
        },
        HarmFindings.SizeFactor, slack: waits.HasLongest ? OneTimeout : 0)];

    /// <summary>A tail that is close to a short median is healthy, and must not sound like a harm.</summary>
    private bool IsTypical(ScopedRuns sample, FormattedValue tail) =>
        tail.Censoring is Statistics.CensoringKind.None && tail.Value < TransactionTimes.Horizon.TotalSeconds
        && tail.Value < RunDelays.TypicalTail * ClientWaits.ReadTypical(sample, waits.Median)?.Median.Value;

    private string NameMetric(FormattedValue tail) => waits.HasLongest
        && tail.Value > TransactionTimes.Horizon.TotalSeconds
        ? TransactionHarm.Slow.Name
        : waits.Tail!.Name;

    /// <summary>Of two sets whose longest waits are alike, one may still keep more clients waiting.</summary>
    private Fact[] ListSlow()
    {
        Fact[] slow = [.. Fact.Graded(
            from sample in result.Samples
            let count = ClientWaits.ReadSlow(sample)
            where count is not null
            select new Fact(sample.Scope, "transactions were slow",
                alike => Say($"{Fact.Largest(alike)} transactions took over 30 s to seal"))
            { Size = count, Metric = TransactionHarm.Slow.Name },
            CountFactor, slack: TransactionHarm.Slow.Criterion.Margin.Width)];
        return Differ(slow) ? slow : [];
    }

    private IEnumerable<Fact> ListLastingChanges(string called)
    {
        var changes = result.Samples.Select(waits.ReadLastingChange).OfType<(TypicalTime Before, TypicalTime After)>()
            .ToDictionary(change => change.After.Sample.Scope);
        return TypicalTime.ToFacts(changes.Values.Select(change => change.After), $"{called} changed for good",
                " most", time => Say($"{called} became {time}"))
            .Select(fact => fact with { Sequel = Sequel.Aside($"before: {changes[fact.Scope].Before.Median}") });
    }

    private IEnumerable<Fact> ListLostViews() => Fact.Graded(
        from sample in result.Samples
        let share = ReadShareOfViews(sample, FinalizedChain.LostViews.Name)
        where share?.Value >= RunDelays.MinLostViews
        select new Fact(sample.Scope, "views were lost", alike => Say($"{Fact.Typical(alike)} of views were lost"))
        { Size = share, Metric = FinalizedChain.LostViews.Name },
        CountFactor);

    /// <summary>A node's timeout need not fail its view, but shows how little slack is left.</summary>
    private Fact[] ListTimeouts()
    {
        Fact[] timeouts = [.. Fact.Graded(
            from sample in result.Samples
            let share = ReadShareOfViews(sample, Timeouts)
            where share is not null
            select new Fact(sample.Scope, "nodes timed out",
                alike => Say($"nodes timed out in {Fact.Typical(alike)} of views"))
            { Size = share, Metric = Timeouts, IsMinor = true },
            factor: 2, slack: TypicalTimeouts)];
        return Differ(timeouts) ? timeouts : [];
    }

    /// <summary>The median of a metric per 1000 views, as a share. Compression makes restarts more frequent, and a
    /// halt leaves only the time before.</summary>
    public static FormattedValue? ReadShareOfViews(ScopedRuns sample, string metric) =>
        !sample.Runs.Any(run => run.Clock is not null || ClientWaits.HasStopped(run))
        && TypicalTime.Read(sample, metric) is { Median: var perThousand }
            ? new FormattedValue(perThousand.Value / 1000, Notation.WholePercent, perThousand.Censoring)
            : null;

    private IEnumerable<Fact> ListSwitchovers()
    {
        TypicalTime[] ends = progress.EpochEnds;
        foreach (ScopedRuns sample in result.Samples)
        {
            int[] counts = [.. sample.Runs.Select(PlanProgress.CountSwitchovers).Where(count => count > 0)];
            double error = Array.Find(ends, end => end.Sample == sample)?.Median.Value ?? 0;

            // The finding on the schedule has the size of a larger error.
            bool isReported = Math.Abs(error) > OnTime && !harms.Any(harm =>
                harm.Scope == sample.Scope && harm.Finding?.Rule.Symptom is Comparison.SymptomKind.OffSchedule);
            string offset = $"{FormattedValue.Duration(Math.Abs(error))} {(error > 0 ? "late" : "early")}";
            if (counts is [])
            {
                if (isReported)
                    yield return new Fact(sample.Scope, MissedEnd, _ => MissedEnd) { Sequel = Sequel.Aside(offset) };
                continue;
            }

            string label = $"the next {(counts.Min() > 1 ? Strings.Count(counts.Min(), "epoch") : "epoch")} started";
            yield return new Fact(sample.Scope, "the next epoch started", _ => label)
            {
                Label = label,
                Runs = counts.Length == sample.Runs.Count ? ""
                    : Say($" in {counts.Length} of {sample.Runs.Count} runs").Text,
                Sequel = isReported ? new Sequel(SequelKind.Adverb, offset) : null,
            };
        }
    }
}
