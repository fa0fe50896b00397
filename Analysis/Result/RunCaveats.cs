using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>What a result's runs leave out or understate, and so what limits its conclusion.</summary>
internal static class RunCaveats
{
    extension(ScenarioResult result)
    {
        /// <summary>Whether time compression makes a metric's values lower bounds.</summary>
        public bool MayUnderstate(string metric) => RunsOf(result).Any(run =>
            run.Biased.Understates(metric, run[metric])
            || (metric == WindowMetrics.FinalizationStall.Name && LivenessValues.MayHideStalls(run)));

        /// <summary>Whether the runs lack a metric because they are compressed.</summary>
        public bool LeavesUnmeasured(string metric) =>
            RunsOf(result).Any(run => run.Biased.Unmeasured.Contains(PeriodMetrics.WithoutRunSuffix(metric)));

        /// <summary>Whether nothing but consensus was simulated. Only such a run stores its finalized blocks.</summary>
        public bool IsConsensusOnly =>
            result.Samples.Count > 0 && RunsOf(result).All(run => run.FinalizedBlocks is not null);

        /// <summary>Whether the runs have a pipeline, but no transaction was measured.</summary>
        public bool HasNoTransactions => result.Samples.Count > 0 && RunsOf(result).All(run =>
            run is { FinalizedBlocks: null, Health.UnsealedShare: null }
            && Symptoms.CanShow(run, SymptomKind.UnsealedTransactions) && !LossDetector.HasLoss(run));

        /// <summary>Whether an outcome rests on the assumed processing times.</summary>
        public bool DependsOnCapacity => RunsOf(result).Any(run => run.Health is { } health
            && (health.Load is not null || health.PoolDrops is not null || health.Overloads.Any(
                overload => overload.Cause is StallCause.SlowExecution or StallCause.SlowVerification)));

        public bool LacksSchedule => RunsOf(result).Any(run => run.HasNoSchedule);

        /// <summary>The sets with runs that end too soon to judge the schedule, and whether all of their runs
        /// do.</summary>
        public (string[] Sets, bool InAllRuns) UnjudgedSchedules
        {
            get
            {
                string[] sets = [.. result.Samples.Where(sample => sample.Runs.Any(ScheduleDrift.IsUnjudged))
                    .Select(sample => sample.Scope.Set!).Distinct()];
                return (sets, sets.SelectMany(result.SamplesOf)
                    .All(sample => sample.Runs.All(ScheduleDrift.IsUnjudged)));
            }
        }

        /// <summary>The length of the outage that the intervals of expected downtime allow for, and whether it is the
        /// mean of those seen.</summary>
        public (double Seconds, bool WasSeen) AssumedOutage
        {
            get
            {
                Measurement[] runs = [.. result.Samples.Where(sample => sample.Scope.Condition is null)
                    .SelectMany(sample => sample.Runs)];
                return (OutageLength.Unseen(runs), OutageLength.Seen(runs) is not null);
            }
        }

        /// <summary>The run that most needs to be repeated without time compression; null if that shortens or hides no
        /// stall. A run that only waits for a late quorum comes last, as that wait has its real length.</summary>
        public RunKey? RunWithUnderstatedStall => ListUnderstated(result)
            .OrderBy(run => run.Health is not null && LivenessValues.AwaitsLateQuorum(run)).FirstOrDefault()?.Key;
    }

    private static IEnumerable<Measurement> ListUnderstated(ScenarioResult result)
    {
        RunSymptom[] symptoms =
            [.. result.Samples.SelectMany(sample => sample.Symptoms).SelectMany(symptom => symptom.ByRun)];
        return
        [
            .. symptoms.Where(symptom => symptom.IsUnderstated).Select(symptom => symptom.Run)
                .OrderByDescending(run => run[WindowMetrics.FinalizationStall.Name]),
            .. LivenessRow.List(result).SelectMany(row => row.Runs).Where(LivenessRow.MayHaveUnseenStall)
                .OrderByDescending(run => run[WindowMetrics.LateWeight.Name]),
            .. symptoms.Where(symptom => symptom.Kind.Row().Stage is not null).Select(symptom => symptom.Run)
                .Where(RealLengths.MayHideBackOff),
        ];
    }

    private static IEnumerable<Measurement> RunsOf(ScenarioResult result) =>
        result.Samples.SelectMany(sample => sample.Runs);
}
