using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>Says what a plan achieved: the activation, the end of the rollout, the next epoch and the schedule.
/// </summary>
internal sealed class Achievements(ScenarioResult result)
{
    /// <summary>A shorter recovery does not differ from none.</summary>
    private static readonly double LeastRecovery = Recovery.Time.Criterion.Margin.Width;

    /// <summary>The times of the activation, if the sets clearly differ in them.</summary>
    public TypicalTime[] Activations
    {
        get
        {
            TypicalTime[] times = [.. result.Samples.Where(sample => sample.Runs.All(run => Activates(sample, run)))
                .Select(sample => TypicalTime.Read(sample, "", ActivationTime)!)];
            return TypicalTime.Grouped(times).Count > 1 ? times : [];
        }
    }

    /// <summary>How long it took to return to the schedule, if some set had to.</summary>
    public TypicalTime[] Recoveries
    {
        get
        {
            TypicalTime[] times = [.. result.Samples.Where(sample => sample.Runs.All(KeepsItsClock))
                .Select(sample => TypicalTime.Read(sample, Recovery.Time.Name)).OfType<TypicalTime>()];
            return times.Any(one => one.Median.Bound is Bound.None && one.Median.Value > LeastRecovery) ? times : [];
        }
    }

    /// <summary>How long it took to recover from a stall, unless the return to the schedule tells that.</summary>
    public TypicalTime[] CatchUps => Recoveries is not [] ? [] :
    [
        .. result.Samples.Where(sample => sample.Runs.All(run => KeepsItsClock(run) && HasEndedStall(run)))
            .Select(sample => TypicalTime.Read(sample, PeriodMetrics.RecoveryLength.Name))
            .OfType<TypicalTime>()
            .Where(one => one.Median.Bound is Bound.None && one.Median.Value > RunStalls.ShortestTold.TotalSeconds),
    ];

    /// <summary>The runs that ended before their rollout, although nothing held that up.</summary>
    public Occurrence[] Unfinished => [.. OtherOutcomes.InRuns(result, run =>
        Rollouts(run).Any(rollout => rollout.Until > run.Periods!.End) && !IsHeldUp(run) && !RunStalls.HasHalt(run))];

    public Prose? Recovered(OutcomeSentences where)
    {
        if (Recoveries is [_, ..] times) return $"The return to the epoch's schedule took {Times("", times, where)}.";
        return CatchUps is [_, ..] some ? Say($"After the disturbance, recovery took {Times("", some, where)}.") : null;
    }

    public IEnumerable<Prose> Sentences(OutcomeSentences where)
    {
        if (Activations is [_, ..] activations)
            yield return $"The upgrade activated {Times("at", activations, where)}.";
        (string What, Func<ScopedRuns, Measurement, bool> IsIn)[] goals =
        [
            ("the upgrade activated", (sample, run) => Activations is [] && Activates(sample, run)),
            ("every rollout finished", (sample, run) => FinishesRollouts(run) && !AwaitsNodes(sample)),
            (NextEpochs, (_, run) => Switchovers(run) > 0),
        ];
        List<string> everywhere = [];
        foreach ((string what, Func<ScopedRuns, Measurement, bool> isIn) in goals)
        {
            Dictionary<FindingScope, RunCount> counts = result.Samples.Select(sample => (sample.Scope,
                    Count: new RunCount(sample.Runs.Count(run => isIn(sample, run)), sample.Runs.Count, null)))
                .Where(one => one.Count.Runs > 0).ToDictionary();
            if (counts.Values.Count(count => count.Share == 1) == result.Samples.Count) everywhere.Add(what);
            else if (counts.Count > 0) yield return $"{MetricFormatter.Capitalized(what)}{where.In(counts, false)}.";
        }

        if (everywhere is not []) yield return $"{MetricFormatter.Capitalized(Strings.Listed(everywhere))}.";
        if (Unfinished is not [_, ..] cut) yield break;
        yield return $"The run ended before the rollout did{where.In(ProblemRows.Counts(result, cut), false)}, "
            + "so nodes may yet diverge.";
    }

    private string NextEpochs => result.Samples.SelectMany(sample => sample.Runs).Select(Switchovers)
        .Where(count => count > 0).DefaultIfEmpty().Min() is > 1 and var epochs
        ? FormattableString.Invariant($"the next {epochs} epochs started")
        : "the next epoch started";

    private static Prose Times(string word, TypicalTime[] times, OutcomeSentences where)
    {
        Prose[] values = [.. TypicalTime.Grouped(times).Select(same =>
            TypicalTime.InWords(same) + where.In(same.Select(one => one.Sample)))];
        if (values.Length > Strings.MostNamedSets) return $"between {values[^1]} and {values[0]}";
        return Join(", and ", values.Select(value => word is "" ? value : Say($"{word} {value}")));
    }

    /// <summary>One that precedes a rollout says nothing about the new software.</summary>
    private static int Switchovers(Measurement run) =>
        Rollouts(run).FirstOrDefault() is { } rollout && run.Divergence is { } upgrade
            ? upgrade.Switchovers.Count(time => time > rollout.From)
            : (int)(run[EpochMetrics.Switchovers.Name] ?? 0);

    private static bool HasEndedStall(Measurement run) => RunStalls.Longest(run, isPlanned: false) is { IsOpen: false }
        && run.Periods?.Disturbances is [.., { IsTemporary: true }];

    private static bool KeepsItsClock(Measurement run) => run.Clock is null && !CensoredValues.EndsHalted(run);

    private static IEnumerable<Disturbance> Rollouts(Measurement run) =>
        (run.Periods?.Disturbances ?? []).Where(one => one.Kind is DisturbanceKind.Rollout);

    private static bool IsHeldUp(Measurement run) =>
        run.HeldRollouts is not [] || Harm.CalledOff.IsIn(run);

    private static bool FinishesRollouts(Measurement run) =>
        Rollouts(run).Any() && Rollouts(run).All(rollout => rollout.Until <= run.Periods!.End) && !IsHeldUp(run)
        && run[SkippedActions.Count.Name] is not > 0;

    private static Bounded? ActivationTime(Measurement run) =>
        RunClock.RealTime(run, run.Upgrade!.Changes[^1].PassedAt!.Value).TotalSeconds;

    private bool AwaitsNodes(ScopedRuns sample) => result.Problems.Any(one =>
        one.Kind is ProblemKind.NodesDueBack && (one.Set, one.Condition) == (sample.Scope.Set, sample.Scope.Condition));

    /// <summary>If nodes switch at their own times, the rules change without an activation.</summary>
    private bool Activates(ScopedRuns sample, Measurement run) =>
        run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.PassedAt is not null)
        && PrintedRates.ArmOf(result, sample.Scope.Set!, sample.Scope.Condition ?? result.Conditions[0])
            is { HasNetworkReference: false };
}
