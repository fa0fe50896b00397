using System.Runtime.InteropServices;
using FlowSim.Access;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates the share of execution nodes that diverge under <c>hcu</c>, from operator schedules.</summary>
/// <remarks>A schedule is the restarts, restores, joins and upgrades that a seed gives the nodes. If a node starts the
/// new image on a state from before the activation, it executes every block from that state to the activation height
/// under the new rules, and diverges if any of their chunks is affected. Schedules are sampled; the divergence
/// probability per schedule is computed analytically.</remarks>
internal sealed class ScheduleEstimator
{
    private const int BatchSize = 4_096;

    /// <summary>Sampling stops at this relative standard error or this number of node starts.</summary>
    private const double Precision = 0.01, MaxStarts = 5e5;

    /// <summary>
    /// The first sampled seed. It is larger than any run's seed, so the estimate is independent of the runs.
    /// </summary>
    private const ulong FirstSeed = 1UL << 62;

    private readonly string setName;
    private readonly ExpectedStarts starts;
    private readonly Predicate<ExpectedStart> isUnsafe;

    /// <summary>The probability that t seconds of the chain have no affected chunk is exp(-hazard t).</summary>
    private readonly double hazard;

    /// <summary>A buffer that is reused for each seed.</summary>
    private readonly List<ExpectedStart> unsafeStarts = [];

    private ScheduleEstimator(PlannedRun run)
    {
        (setName, starts) = (run.Set.Name, new ExpectedStarts(run, isForEstimate: true));
        isUnsafe = starts.MemoizeByOrdering(IsUnsafe);
        Upgrades.Image newImage = run.Spec.Upgrade!.Images[1];
        double affectedShare = newImage.Behaviours.Sum(entry => entry.Behaviour.SensitivityPerBillion) / 1e9;
        // Blocks per second, each with a system chunk. Offline leaders make the height lag behind the view.
        double blocksPerSecond = PlannedLength.ViewAt(run.Scenario.Study!.Activation, run.Set)
            / starts.Activation.TotalSeconds;
        hazard = -DeterministicMath.Log(Math.Max(1 - affectedShare, 1e-9)) * (blocksPerSecond
            + CollectionsPerSecond(run.Spec.Pipeline!));
    }

    /// <summary>Whether divergence under this strategy and study depends only on the operator schedule.</summary>
    /// <param name="variant">The study in one set, in simulated time.</param>
    public static bool CanEstimate(StudyVariant variant, StrategySetup strategy, StudyClock clock)
    {
        if (strategy != StrategySetup.Hcu) return false;
        WrittenStudy study = variant.Study;
        // Each key of a study declares which of its values the estimate cannot model.
        if (InputList.InStudies.Any(input =>
            input.WrittenIn(study.ScenarioKeys) is { IsEmpty: false } value && input.Field.PreventsEstimate(value)))
            return false;
        // The estimate has one loading time and one rate of collections.
        if (variant.Network.HasNodeSwitches) return false;
        // The observation window would miss the restores of older backups.
        if (variant.Real.Study.RestoreRate?.OldestBackup > clock.RestoreTail) return false;
        SimDuration shortest = ShortestInterval(variant.Network);
        bool stopsTooOften = study.RestartsEvery < shortest || study.RestoreRate?.MeanBetween < shortest;
        return !stopsTooOften;
    }

    /// <summary>
    /// The shortest mean time between restarts or restores for which the estimate is valid. The estimate ignores that
    /// an offline node misses events.
    /// </summary>
    public static SimDuration ShortestInterval(StudyNetwork network) =>
        (network.Downtime + network.LoadRestoredTime).Times(StudyClock.Separation);

    /// <summary>
    /// Whether an execution node diverges under <c>hcu</c> in this ordering of events if every chunk is affected. A
    /// test checks this shortcut against simulation, which takes seconds.
    /// </summary>
    public static bool IsUnsafe(Ordering ordering) =>
        ordering is { Event: not OrderingEvent.None, IsImageNew: true, State: not UpgradePeriod.AfterActivation };

    /// <summary>The divergence estimate for a study arm; null where it does not apply.</summary>
    /// <param name="arm">The index of the arm's set.</param>
    /// <param name="schedules">The sample size; null to sample until the precision is reached.</param>
    public static ScheduleEstimate? Estimate(Scenario scenario, int arm, int? schedules = null)
    {
        if (scenario.Study is not { Strata: null } study || !study.EstimatedArms.Contains(arm)) return null;
        PlannedRun run =
            Plan.CreatePlannerForSet(scenario, scenario.Sets[arm], checksInvariants: false)(scenario.Seeds[0]);
        return IsSteady(run) ? new ScheduleEstimator(run).Sample(schedules) : null;
    }

    /// <summary>Whether blocks and transactions come at their planned rates.</summary>
    private static bool IsSteady(PlannedRun run) =>
        run.EffectiveScenario is { Faults: [], Liars: [], Outages: null, LiveChanges: [] }
        && run.Set.Epoch.TargetView < run.Set.Parameters.Pacemaker.MinTimeout
        && run.Spec.Pipeline!.Workload is { Shape: ArrivalShape.Poisson, Steps: [] } load
        && load.From == SimTime.Zero && load.Until == SimTime.Never;

    /// <summary>Collections per second. Each non-empty cluster block yields one collection and thus one chunk.
    /// </summary>
    public static double CollectionsPerSecond(PipelineSpec pipeline)
    {
        double transactionsPerSecond = pipeline.Workload.CallsPerThousandSeconds / 1e3
            * (1 - pipeline.Workload.ScriptsPerMillion / 1e6);
        if (pipeline.Clusters.ProposalDelay == SimDuration.Zero) return transactionsPerSecond;
        double proposalsPerSecond = pipeline.Clusters.Count / pipeline.Clusters.ProposalDelay.TotalSeconds;
        return proposalsPerSecond * (1 - ProbabilityOfNone(transactionsPerSecond / proposalsPerSecond));
    }

    /// <summary>The Poisson probability of zero events.</summary>
    private static double ProbabilityOfNone(double mean) => mean < 100 ? DeterministicMath.Exp(-mean) : 0;

    private ScheduleEstimate Sample(int? schedules)
    {
        double[] byCause = new double[Enum.GetValues<CaseKind>().Length];
        (double sum, double sumOfSquares, int count) = (0, 0, 0);
        do
        {
            for (int end = count + BatchSize; count < end; count++)
            {
                double share = CountDiverged(FirstSeed + (ulong)count, byCause) / starts.ExecutionNodeCount;
                (sum, sumOfSquares) = (sum + share, sumOfSquares + share * share);
            }
        }
        while (NeedsMoreSamples());

        return new ScheduleEstimate(setName, sum / count, StandardError(), count,
        [
            .. Enum.GetValues<CaseKind>()
                .Select(kind => new CauseShare(kind, byCause[(int)kind] / starts.ExecutionNodeCount / count))
                .Where(causeShare => causeShare.Share > 0).OrderByDescending(causeShare => causeShare.Share),
        ]);

        bool NeedsMoreSamples() => schedules is { } wanted
            ? count < wanted
            : StandardError() >= Precision * sum / count && count * starts.MeanStartsPerSeed < MaxStarts;

        double StandardError() => Math.Sqrt(Math.Max(0, sumOfSquares - sum * sum / count)) / count;
    }

    /// <summary>The expected number of diverged nodes for a seed. Also adds it to the totals by cause.</summary>
    private double CountDiverged(ulong seed, double[] byCause)
    {
        unsafeStarts.Clear();
        foreach (ref readonly ExpectedStart start in CollectionsMarshal.AsSpan(starts.Predict(seed)))
            if (isUnsafe(start)) unsafeStarts.Add(start);

        // Order by node, and each node's starts by time.
        unsafeStarts.Sort(
            (start, other) => (start.Node, start.At, start.Kind).CompareTo((other.Node, other.At, other.Kind)));
        (double total, double chanceCorrect, int node) = (0, 1, -1);
        foreach (ExpectedStart start in unsafeStarts)
        {
            if (start.Node != node) (node, chanceCorrect) = (start.Node, 1);
            // A node's later start adds risk only if it goes back to older blocks than the node has already executed
            // under the new rules.
            double chanceStillCorrect =
                Math.Min(chanceCorrect, ProbabilityOfNone(hazard * (starts.Activation - start.State).TotalSeconds));
            byCause[(int)start.Kind] += chanceCorrect - chanceStillCorrect;
            (total, chanceCorrect) = (total + chanceCorrect - chanceStillCorrect, chanceStillCorrect);
        }

        return total;
    }
}
