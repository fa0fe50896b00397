using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Sharding;

/// <summary>The <c>missing</c> and <c>verify</c> actions of the <c>shards</c> command.</summary>
/// <param name="output">Receives the output for the scheduler.</param>
/// <param name="error">Receives messages and errors.</param>
internal sealed class ShardsCommand(RunOptions options, ShardedStudy study, TextWriter output, TextWriter error)
{
    /// <summary>Prints the incomplete shards, in Slurm's array syntax.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int PrintMissing()
    {
        var store = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        (int runs, int missing, int violations) = (0, 0, 0);
        SortedSet<int> incompleteShards = [];
        foreach ((int index, PlannedRun run) in study.DistinctRuns)
        {
            runs++;
            if (store.Has(run.Id) && Controls.Derive([run]).All(control => store.Has(control.Id))) continue;
            if (store.HasViolation(run.Id))
            {
                violations++;
                continue;
            }

            missing++;
            incompleteShards.Add(Shard.NumberOf(index, study.ShardCount));
        }

        if (missing == 0)
        {
            error.Write((runs == 1 ? "the run is" : $"all {Words.LargeCount(runs, "run")} are")
                + $" cached in {options.Out}"
                + (violations > 0 ? $"; {violations} of them violated an invariant\n" : "\n"));
            return ExitCode.Ok;
        }

        error.Write(FormattableString.Invariant(
            $"{missing:N0} of {Words.LargeCount(runs, "run")} {(runs == 1 ? "is" : "are")} missing, ")
            + FormattableString
                .Invariant($"in {incompleteShards.Count} of {Words.Count(study.ShardCount, "shard")}\n"));
        output.Write(FormatRanges([.. incompleteShards]) + "\n");
        return ExitCode.ExpectationMissed;
    }

    /// <summary>Re-simulates a sample of the shards' runs and compares the results.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Verify(int sampleSize, CancellationToken cancel)
    {
        // Run ids are hashes, so the lowest ids are a random sample. Take only runs that are stored in shard files
        // alone (packed): those verified earlier have their own record files.
        var store = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        PlannedRun[] runs =
        [
            .. study.DistinctRuns.Where(entry => store.IsPacked(entry.Run.Id))
                .Select(entry => (Id: RunId.First128Bits(entry.Run.Id), entry.Index)).OrderBy(entry => entry.Id)
                .Take(sampleSize)
                .Select(entry => study.Plan.RunsAt(entry.Index).First(run => RunId.First128Bits(run.Id) == entry.Id)),
        ];
        if (runs.Length == 0)
            throw new ScenarioException($"{options.Out} has no unverified shard runs of {options.File}; "
                + "simulate the shards first");
        Batch batch = new(ScenarioFile.Load(options.File, options.Selection), options with { IsFresh = true }, output,
            error, columns: null)
        { Plan = runs, Variants = [], IsReported = false, IsContinued = true };
        batch.Simulate(runs, cancel);
        int code = batch.Finish();
        if (code == ExitCode.Ok)
            output.Write(FormattableString.Invariant($"{runs.Length:N0} repeated runs match their cached results\n"));
        return code;
    }

    /// <summary>Formats numbers as ranges: <c>1-3,7</c>.</summary>
    private static string FormatRanges(IReadOnlyList<int> ascending)
    {
        List<string> ranges = [];
        for (int i = 0; i < ascending.Count; i++)
        {
            int first = i;
            while (i + 1 < ascending.Count && ascending[i + 1] == ascending[i] + 1) i++;
            ranges.Add(i == first ? FormattableString.Invariant($"{ascending[i]}")
                : FormattableString.Invariant($"{ascending[first]}-{ascending[i]}"));
        }

        return string.Join(',', ranges);
    }
}
