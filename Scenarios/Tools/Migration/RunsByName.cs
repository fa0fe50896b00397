using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Storage;
using FlowSim.Specs;

namespace FlowSim.Scenarios;

/// <summary>Finds the planned runs of the first two releases by scenario, set and seed, as their ids are unknown.
/// </summary>
internal static class RunsByName
{
    /// <summary>The ids of a scenario's runs. Empty if a record shows that the file was edited, or if several records
    /// could be the same planned run.</summary>
    public static IEnumerable<(UInt128 Id, RunKey Key)> Match(StoredBuild build, OlderNames names, PlannedRun[] plan)
    {
        if (!OldPlanning.HasUnknownRunIds) return [];
        ILookup<RunKey, RunRecord> recordsByKey = build.Records.SelectMany(names.KeysOf, (record, key) => (record, key))
            .ToLookup(entry => entry.key, entry => entry.record);
        List<(UInt128, RunKey)> found = [];
        foreach (PlannedRun run in plan.Where(run => recordsByKey.Contains(run.Key)))
        {
            RunRecord[] fitting =
                [.. recordsByKey[run.Key].Where(record => MatchesPlan(record, run))
                    .DistinctBy(record => record.Digest)];
            if (fitting is not [var only]) return [];
            found.Add((RunId.First128Bits(only.Id), run.Key));
        }

        return found;
    }

    private static bool MatchesPlan(RunRecord record, PlannedRun planned)
    {
        (Measurement run, RunSpec spec) = (record.Measurement, planned.Spec);
        bool recordHasUpgrade = run.Starts.Count > 0;
        bool recordHasPipeline = run[PipelineMetrics.ChunkFaults.Name] is not null;
        return recordHasUpgrade == (spec.Upgrade is not null) && recordHasPipeline == (spec.Pipeline is not null)
            && HasPlannedLength(record, spec.Stop) && HasPlannedLeaders(run, spec);
    }

    /// <summary>Whether a run ended at its planned view or time, or earlier after a halt.</summary>
    private static bool HasPlannedLength(RunRecord record, StopCondition stop)
    {
        if (record.Measurement.Halted is not null) return record.HighestView < stop.View.Value;
        return record.EndedAtNanoseconds == stop.Time.Nanoseconds ? record.HighestView <= stop.View.Value
            : record.HighestView == stop.View.Value && record.EndedAtNanoseconds < stop.Time.Nanoseconds;
    }

    /// <summary>Whether a run's leaders are those that follow from the planned seed, nodes, weights and epochs. The
    /// first release stored their indexes instead of names, and neither stored one for a view without a
    /// proposal.</summary>
    private static bool HasPlannedLeaders(Measurement run, RunSpec spec)
    {
        // A leader rule chooses during the run, so the plan cannot predict its leaders.
        if (spec.ChoosesLeaders) return false;
        NodeDirectory nodes = new(spec);
        return run.Views.Rows.Where(row => double.IsFinite(row.PublishedSeconds)).All(row =>
            nodes.LeaderOf(new View(row.View)) is not { } leader || row.Leader == nodes.NameOf(leader)
            || row.Leader == leader.Index.ToString(CultureInfo.InvariantCulture));
    }
}
