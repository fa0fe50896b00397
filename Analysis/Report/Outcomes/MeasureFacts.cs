using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>The facts that are no harm of their own: how long clients waited, and what the plan achieved.</summary>
/// <param name="harms">The facts on harms, which make some measures a repetition.</param>
internal sealed class MeasureFacts(ScenarioResult result, Fact[] harms)
{
    /// <summary>Any restart loses a few views.</summary>
    private const double LeastLostViews = 0.03;

    /// <summary>Views that fail are few, so their share varies much by chance.</summary>
    private const double LostViewsFactor = 1.5;

    /// <summary>An epoch that ends within so many seconds of its target is on time.</summary>
    private const double OnTime = 5;

    private readonly ClientWaits waits = new(result);
    private readonly Milestones milestones = new(result);

    /// <summary>In the order in which an Answer would open with them.</summary>
    public IEnumerable<Fact> ListMeasures() =>
    [
        .. ListScheduleRecoveries().Where(fact => !fact.IsMinor), .. ListWaits(), .. ListLostViews(),
        .. ListScheduleRecoveries().Where(fact => fact.IsMinor),
        .. TypicalTime.ToFacts(milestones.BurstRecoveries.Where(time => time.Median.Value > 0),
            "the backlog of the burst", " lasted longest", time => Say($"the backlog outlasted the burst by {time}")),
    ];

    public IEnumerable<Fact> ListAchievements() =>
    [
        .. TypicalTime.ToFacts(milestones.Activations, "the upgrade activated", " latest",
            time => Say($"the upgrade activated at {time}")),
        .. TypicalTime.ToFacts(milestones.RolloutLengths, "the rollout", " took longest",
            time => Say($"the rollout took {time}")),
        .. ListSwitchovers(),
    ];

    /// <summary>With clients, their wait matters more than the schedule.</summary>
    private IEnumerable<Fact> ListScheduleRecoveries() => TypicalTime.ToFacts(milestones.ScheduleRecoveries,
            "the return to schedule", " took longest", time => Say($"the return to schedule took {time}"))
        .Select(fact => fact with { IsMinor = waits.Finality is not null });

    /// <summary>The median and the tail share a clause if all sets have the same. Otherwise each is told where it says
    /// something that the other, or a stall, does not.</summary>
    private IEnumerable<Fact> ListWaits()
    {
        if (waits.Median is not { Called: var called } median) return [];
        Fact[] usual = ListMedians(median), tails = ListTails(), changes = [.. ListLastingChanges(called)];
        Fact[] finality = HasStalls ? [] : ListMedians(waits.Finality);
        if (!Differ(finality)) finality = [];
        bool isTailShared = !Differ(tails) && tails.Length == result.Samples.Count;

        // A set's own stall already says how long its clients waited, but not how long they would have without it.
        if (!isTailShared && result.Control is null) tails = Array.FindAll(tails, tail => !HasStall(tail.Scope));
        changes = Array.FindAll(changes, change => result.Samples.Count == 1 || !HasStall(change.Scope));
        if (changes is not []) return [.. changes, .. tails];
        if (Differ(usual) && !HasStalls) return [.. usual, .. finality, .. result.IsDisturbed ? tails : []];
        if (!isTailShared) return [.. tails is [] && !HasStalls ? usual : tails, .. finality];
        if (Differ(usual) || usual is []) return tails;
        return [.. finality, .. tails.Select(tail =>
            tail with { Say = alike => Say($"{tail.Say(alike)} (median: {Fact.Typical(usual)})") })];
    }

    private bool HasStalls => harms.Any(harm => harm.Rank is OutcomeRank.Stall or OutcomeRank.Halt);

    private bool HasStall(FindingScope scope) =>
        harms.Any(harm => harm.Scope == scope && harm.Rank is OutcomeRank.Stall);

    private static bool Differ(Fact[] facts) => facts.Any(fact => fact.Grade > 0);

    private Fact[] ListMedians(MetricDefinition? latency) => TypicalTime.ToFacts(
        result.Samples.Select(sample => ClientWaits.ReadUsual(sample, latency)).OfType<TypicalTime>(),
        latency?.Called ?? "", " was longest", time => Say($"{latency!.Called} was {time}"));

    private Fact[] ListTails() => [.. Fact.Graded(
        from sample in result.Samples
        let size = waits.ReadTail(sample)
        where size is not null
        let topic = waits.Tail!.Called
        select new Fact(sample.Scope, topic, alike => Say($"{topic} reached {Fact.Peak(alike)}"))
        { Most = " was longest", Size = size, Metric = waits.Tail.Name },
        HarmFindings.SizeFactor)];

    private IEnumerable<Fact> ListLastingChanges(string called)
    {
        var changes = result.Samples.Select(waits.ReadLastingChange).OfType<(TypicalTime Before, TypicalTime After)>()
            .ToDictionary(change => change.After.Sample.Scope);
        return TypicalTime.ToFacts(changes.Values.Select(change => change.After), $"{called} changed for good",
                " most", time => Say($"{called} became {time}"))
            .Select(fact => fact with { Sequel = $" (before: {changes[fact.Scope].Before.Median})" });
    }

    private IEnumerable<Fact> ListLostViews() => Fact.Graded(
        from sample in result.Samples
        let share = ReadLostViews(sample)
        where share?.Value >= LeastLostViews
        select new Fact(sample.Scope, "views failed", alike => Say($"{Fact.Typical(alike)} of views failed"))
        { Size = share, Metric = FinalizedChain.LostViews.Name },
        LostViewsFactor);

    /// <summary>The median share of views without a finalized block. Compression makes restarts more frequent, and a
    /// halt leaves only the time before.</summary>
    public static Figure? ReadLostViews(ScopedRuns sample) =>
        !sample.Runs.Any(run => run.Clock is not null || ClientWaits.HasStopped(run))
        && TypicalTime.Read(sample, FinalizedChain.LostViews.Name) is { Median: var perThousand }
            ? new Figure(perThousand.Value / 1000, Notation.WholePercent, perThousand.Bound)
            : null;

    private IEnumerable<Fact> ListSwitchovers()
    {
        TypicalTime[] ends = milestones.EpochEnds;
        foreach (ScopedRuns sample in result.Samples)
        {
            int[] counts = [.. sample.Runs.Select(Milestones.CountSwitchovers).Where(count => count > 0)];
            if (counts is []) continue;
            string label = counts.Min() > 1 ? Say($"the next {counts.Min()} epochs started").Text : "the next epoch started";
            double error = Array.Find(ends, end => end.Sample == sample)?.Median.Value ?? 0;

            // The finding on the schedule has the size of a larger error.
            bool isTold = Math.Abs(error) > OnTime && !harms.Any(harm =>
                harm.Scope == sample.Scope && harm.Finding?.Rule.Symptom is Comparison.SymptomKind.OffSchedule);
            yield return new Fact(sample.Scope, "the next epoch started", _ => label)
            {
                Label = label,
                Runs = counts.Length < sample.Runs.Count ? Say($" in {counts.Length} of {sample.Runs.Count} runs").Text : "",
                Sequel = isTold ? $" {Figure.Duration(Math.Abs(error))} {(error > 0 ? "late" : "early")}" : "",
            };
        }
    }
}
