using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>One quantile of the wait in one set and condition.</summary>
/// <param name="Worst">That of the worst period, or of the whole run if nothing disturbs it.</param>
/// <param name="Before">Null without a disturbance, or if stalls or losses precede the first.</param>
/// <param name="After">That after the recovery, if it clearly differs from the one before.</param>
internal sealed record Wait(TypicalTime Worst, TypicalTime? Before, TypicalTime? After);

/// <summary>One quantile of how long clients waited, in each set and condition that measured it.</summary>
internal sealed record WaitQuantile(MetricDefinition Latency, IReadOnlyList<Wait> Each)
{
    /// <summary>From the wait that is closest to a client. Without clients, it begins at a random moment.</summary>
    private static readonly string[] Kinds = ["tx-seal", "wait-to-seal", "wait-to-finality"];

    /// <summary>The median and the p99; none with compression, which makes pauses shorter and more frequent.</summary>
    public static WaitQuantile[] Find(ScenarioResult result)
    {
        string? kind = Array.Find(Kinds, one =>
            result.Samples.Any(sample => sample.Runs.Any(run => run[$"{one}-p50"] is not null)));
        if (kind is null || result.TimeCompression is not null) return [];
        return [Measured(result, $"{kind}-p50"), Measured(result, $"{kind}-p99")];
    }

    /// <summary>The p99 of finality, if a disturbance has no outcome but the wait. It shows the part of consensus,
    /// which the wait for a seal hides.</summary>
    public static WaitQuantile[] OfFinality(Outcomes outcomes)
    {
        if (outcomes.Told is not [] || !outcomes.Result.IsDisturbed) return [];
        WaitQuantile finality = Measured(outcomes.Result, $"{Kinds[^1]}-p99");
        return Find(outcomes.Result) is [_, var tail] && tail.Latency != finality.Latency ? [finality] : [];
    }

    /// <summary>Those that no halt explains.</summary>
    public IEnumerable<Wait> Told => Each.Where(wait => !wait.Worst.Sample.Runs.Any(CensoredValues.EndsHalted));

    /// <summary>The longest wait, if some set under the same condition has a clearly shorter one.</summary>
    public TypicalTime? Contrasted => Told.Select(wait => wait.Worst).GroupBy(one => one.Sample.Scope.Condition)
        .Select(TypicalTime.Grouped).FirstOrDefault(groups => groups.Count > 1)?[0][0];

    /// <summary>A sentence on the worst period, and one on any lasting change.</summary>
    public IEnumerable<Prose> Sentences(OutcomeSentences where)
    {
        if (!Told.Any()) yield break;
        yield return $"The {Latency.Called} {Clauses(wait => wait.Worst)}.";
        if (Told.Any(wait => wait.After is { } after && !after.IsNear(wait.Worst)))
            yield return $"After the recovery, the {Latency.Called} {Clauses(wait => wait.After, hasBefore: false)}.";

        Prose Clauses(Func<Wait, TypicalTime?> timeOf, bool hasBefore = true)
        {
            List<List<TypicalTime>> groups = TypicalTime.Grouped(Told.Select(timeOf).OfType<TypicalTime>());
            if (groups.Count > Strings.MostNamedSets) return $"ranged from {Placed(groups[^1])} to {Placed(groups[0])}";
            Verb[] verbs =
                [.. groups.Select(same => hasBefore ? Change(same) : new Verb("was ", "", TypicalTime.InWords(same)))];
            return Join(", and ", verbs.Select((verb, i) =>
                (i > 0 && verbs[i - 1].Words.Equals(verb.Words) ? verb.Again : verb.Words) + verb.Value
                + In(groups[i])));
        }

        Prose Placed(List<TypicalTime> same) => TypicalTime.InWords(same) + In(same);

        string In(List<TypicalTime> same) => where.In(same.Select(one => one.Sample));
    }

    private Verb Change(List<TypicalTime> same)
    {
        Wait[] waits = [.. Each.Where(wait => same.Contains(wait.Worst))];
        Prose value = TypicalTime.InWords(same);
        if (waits.Any(wait => wait.Before is null))
            return new Verb(same.Any(one => RunPeriods.Has(one.Metric)) ? "reached " : "was ", "", value);
        if (waits.All(wait => wait.Worst.Median.Bound is Bound.None && wait.Worst.IsNear(wait.Before!)))
            return new Verb("stayed near ", "near ", TypicalTime.InWords(same, ifNear: ""));
        Prose before = TypicalTime.InWords(waits.Select(wait => wait.Before!));
        string verb = waits.All(wait => wait.Worst.Exceeds(wait.Before!)) ? "rose" : "went";
        return new Verb($"{verb} from {before} to ", "to ", value);
    }

    private static WaitQuantile Measured(ScenarioResult result, string latency) => new(MetricCatalogue.Named(latency),
        [.. result.Samples.Select(sample => InSample(sample, latency)).OfType<Wait>()]);

    private static Wait? InSample(ScopedRuns sample, string latency)
    {
        if (sample.Runs.Any(run => run.ForkedSince is not null)) return null;
        if (!sample.Runs.Any(run => run.IsDisturbed))
            return TypicalTime.Read(sample, latency) is { } whole ? new Wait(whole, null, null) : null;
        TypicalTime?[] periods = [.. RunPeriods.Parts
            .Select(period => TypicalTime.Read(sample, PeriodMetrics.In(latency, period).Name))];
        TypicalTime? before = periods[(int)Period.Before];
        // A period with stalls or endless waits of its own is no reference, but may be the worst one.
        if (before?.Median.Never is not null || sample.Runs.Any(StallsBeforeDisturbance)) before = null;
        TypicalTime? after = periods[(int)Period.After];
        bool hasChanged = before is not null && after is not null && (after.Exceeds(before) || before.Exceeds(after))
            && !IsTailOfFewWaits(before, after);
        TypicalTime? worst = periods.OfType<TypicalTime>().Where(one => !ReferenceEquals(one, before))
            .MaxBy(one => (one.Median.Never is not null, one.Median.Value));
        return worst is null ? null : new Wait(worst, before, hasChanged ? after : null);
    }

    /// <summary>A short period understates a p99, so only a large change of it can be told.</summary>
    private static bool IsTailOfFewWaits(TypicalTime before, TypicalTime after) =>
        PeriodMetrics.Find(after.Metric)!.Level > 0.5
        && after.Median.Value / before.Median.Value is > 1 / 1.5 and < 1.5;

    /// <summary>A stall dates from the last progress, which may just precede the disturbance that causes it.</summary>
    private static bool StallsBeforeDisturbance(Measurement run) => run.IsDisturbed && RunStalls.Of(run)
        .Any(stall => stall.Simulated.From + RunStalls.ShortestTold < run.Periods!.Disturbances[0].From);

    /// <param name="Again">What stands for the words if the previous clause has them too.</param>
    private sealed record Verb(Prose Words, string Again, Prose Value);
}
