using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>One outcome of one run, such as <c>sealing stalled for 5 min</c>. Its size shows which run had it
/// worst.</summary>
/// <param name="Kind">Any key that is equal for the same outcome in other runs. It is never printed.</param>
/// <param name="Size">The larger, the worse; comparable only within a kind.</param>
internal sealed record SizedOutcome(object Kind, double Size, string Clause)
{
    /// <summary>A run's outcomes, the gravest first.</summary>
    public static SizedOutcome[] Find(Measurement run) =>
        run.ForkedSince is not null ? [.. ListHarms(run).Take(1)]
        : [.. ListHarms(run), .. Shortfalls(run), .. RunStalls.LongestByStage(run).Select(Of),
            .. ListLossesAndCatchUps(run),
            .. RunDelays.Find(run)];

    public static SizedOutcome Of(RunStall stall) => new((stall.Stage, stall.IsPlanned), stall.Length.Seconds.Value,
        $"{NameOf(stall.Stage)} {(stall.IsPlanned ? "paused" : "stalled")} "
        + $"for {FormattedValue.Duration(stall.Length.Seconds)}");

    /// <summary>The outcomes that other runs had worse than the explained run, each with its worst run.</summary>
    public static IEnumerable<(TRun Run, SizedOutcome Outcome)> FindWorse<TRun>(
        IEnumerable<(TRun Run, SizedOutcome[] Outcomes)> runs, SizedOutcome[] explainedOutcomes) =>
        from same in runs.SelectMany(run => run.Outcomes, (run, outcome) => (run.Run, Outcome: outcome))
            .GroupBy(found => found.Outcome.Kind)
        let worst = same.MaxBy(found => found.Outcome.Size)
        where !explainedOutcomes.Any(outcome =>
            outcome.Kind.Equals(same.Key)
                && (outcome.Size >= worst.Outcome.Size || outcome.Clause == worst.Outcome.Clause))
        select worst;

    /// <summary>What the plan did not achieve, and a surge of blocks. No event marks those, so a story has them in its
    /// headline.</summary>
    public static IEnumerable<SizedOutcome> Shortfalls(Measurement run)
    {
        if (BlockRateSurge.IsUnexplained(run) && run[BlockRateSurge.Peak.Name] is { } peak)
        {
            yield return new(
                BlockRateSurge.Peak, peak, $"the block rate surged to {SampleValues.Multiple(peak)} its target");
        }

        // A halt already explains every shortfall.
        if (RunStalls.HasHalt(run)) yield break;
        if (WindowValues.IsNotActivated(run))
            yield return new(nameof(WindowValues.IsNotActivated), 0, "the upgrade did not complete");
        foreach (HeldRollout held in run.HeldRollouts)
        {
            yield return new((nameof(HeldRollout), held.Image), held.Planned - held.Restarted,
                Invariant($"the rollout of {held.Image} stopped at {held.Restarted} of {Count(held.Planned, "node")}"));
        }

        if (run[WindowMetrics.MissedEpoch.Name] > 0 && run.Health?.FallbackSeconds is null)
            yield return new(WindowMetrics.MissedEpoch, 0, "the next epoch did not start");
    }

    /// <summary>The nodes that ran the wrong rules in a run in which none diverged.</summary>
    public static DivergenceCase[] FindUnaffected(Measurement run) => run.Divergence is { DivergedNodes: 0 } log
        ? [.. log.Cases.Where(found => found.Exposure is not null).OrderBy(found => found.Exposure!.Value.From)
            .DistinctBy(found => found.Node)]
        : [];

    private static IEnumerable<SizedOutcome> ListHarms(Measurement run)
    {
        // Stalls are left out: Find lists them, whether or not they are symptoms.
        foreach (RunSymptom symptom in Symptoms.Alone(run).Where(found => !found.IsConsequence && found.Kind is
            not (>= SymptomKind.FinalizationStall and <= SymptomKind.CollectionStall)))
        {
            // A halt that outlasts its run is no worse in a longer one.
            double size = symptom.Kind is SymptomKind.Halt
                && symptom.Size?.Censoring is Statistics.CensoringKind.AtLeast
                ? double.MaxValue
                : Math.Abs(symptom.Size?.Value ?? symptom.Nodes.Count);
            SharedSymptom alone = new(symptom.Kind, [symptom], 1);
            yield return new(symptom.Kind, size, SymptomText.Clause(alone).Text);
        }

        int diverged = run.Divergence?.DivergedNodes ?? 0, exposed = FindUnaffected(run).Length;
        if (diverged > 0) yield return new(nameof(run.Divergence), diverged, $"{Count(diverged, "node")} diverged");
        if (exposed > 0)
            yield return new(nameof(FindUnaffected), exposed, $"{Count(exposed, "node")} ran the wrong rules");
        if (run.Health?.Keyless is { } keyless)
            yield return new(nameof(KeylessNodes), keyless.Share, $"{Count(keyless.Nodes, "node")} had no beacon key");
    }

    private static IEnumerable<SizedOutcome> ListLossesAndCatchUps(Measurement run)
    {
        // The share is added to the count to break ties, as an Answer quotes the larger share.
        if (AffectedRun.Of(run) is { Losses: { } fates } affected)
            yield return new(nameof(Loss), fates.Failed + fates.FailedShare, LossText.DescribeWorstRun([affected]));
        if (LossDetector.HasFailedScripts(run) && LossDetector.CountFailedScripts(run) is var scripts)
        {
            yield return new(
                nameof(scripts), scripts.Value, $"{LossText.SayScripts(FormattedValue.Count(scripts))} failed");
        }

        foreach (var same in (run.Health?.NodeFates ?? []).GroupBy(fate => (fate.Kind, fate.Ending)))
        {
            double[] seconds = [.. same.Select(fate => fate.CatchUp?.TotalSeconds).OfType<double>()];
            if (same.Key.Ending is FateEnding.Behind)
                yield return new(same.Key, 0, $"{same.First().Node} had not caught up by the end");
            else if (seconds is not [] && run.Clock is null)
                yield return new(same.Key, seconds.Max(),
                    $"a node caught up{FateText.DescribeCatchUp([seconds.Max()])}");
        }
    }
}
