using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Sharding;

/// <summary>A scenario file's runs, split into shards for separate machines.</summary>
internal sealed class ShardedStudy
{
    /// <summary>The target duration of a shard: minutes, as a scheduler takes seconds to start one.</summary>
    private const double SecondsPerShard = 300;

    /// <summary>Slurm's default limit on array indexes.</summary>
    private const int MaxArrayIndex = 1000;

    /// <summary>
    /// The target limit on runs per shard. It keeps a shard of very short runs well within the requested memory.
    /// </summary>
    private const double RunsPerShard = 20_000;

    private readonly RunOptions options;

    /// <summary>Loads and plans the study.</summary>
    /// <param name="shardCount">The number of shards. If null, uses the shard count of the study's cached shard files,
    /// or else a default that suits a scheduler.</param>
    /// <exception cref="ScenarioException">The cache has this study with several shard counts.</exception>
    public ShardedStudy(RunOptions options, int? shardCount)
    {
        this.options = options;
        if ($"{options.File}{options.Out}".Any(char.IsControl))
            throw new ScenarioException($"{ScenarioException.OneLine(options.File)}: a path with a line break cannot "
                + "be used in a script; rename it");
        Plan = new IndexedPlan(ScenarioFile.Load(options.File, options.Selection),
            options.Selection, checksInvariants: true);
        Shard.RejectSearches(Plan.Sample);
        ShardCount = shardCount ?? FindCachedShardCount() ?? ChooseShardCount();
    }

    public int ShardCount { get; }

    /// <summary>Whether the shard count exceeds Slurm's default array limit.</summary>
    internal bool ExceedsDefaultArray => ShardCount > MaxArrayIndex;

    /// <summary>A sample of every set's runs, enough to print the warnings about the plan.</summary>
    public IReadOnlyList<PlannedRun> Sample => Plan.Sample;

    internal IndexedPlan Plan { get; }

    /// <summary>The memory to request per shard: 1 GiB, unless a long outage may need more.</summary>
    internal string MemoryGibibytes =>
        FormattableString.Invariant($"{Math.Ceiling(Sample.Max(OutageCost.PeakBytes) / (1 << 30))}");

    /// <summary>
    /// The command that job scripts start: <c>flowsim</c>, or the program with the user's custom rules.
    /// </summary>
    internal string Executable { get; } = RuleRegistry.Host is { } host
        ? $"dotnet {Quote.Shell(host)}" : Build.Executable;

    /// <summary>Enumerates the distinct runs lazily.</summary>
    internal IEnumerable<(int Index, PlannedRun Run)> DistinctRuns =>
        Plan.All.DistinctBy(entry => RunId.First128Bits(entry.Run.Id));

    /// <summary>The estimated CPU time of all runs.</summary>
    private double TotalCpuSeconds =>
        LikelyTime.Seconds(Sample.Concat(Controls.Derive(Sample)).DistinctBy(run => run.Id));

    /// <summary>The study in one line.</summary>
    public string Title =>
        $"{options.File}: {Planning.Words.LargeCount(Plan.CountWithVariants, "run")} in "
        + $"{Planning.Words.Count(ShardCount, "shard")}, for {Build.Name}."
        + (TotalCpuSeconds / ShardCount > 2 * SecondsPerShard
            ? FormattableString
                .Invariant($" Allow about {Math.Ceiling(TotalCpuSeconds / ShardCount / 60):N0} min per shard.")
            : "");

    /// <summary>The arguments common to all commands on the study.</summary>
    public string Arguments => CommandHint.PosixArguments(options);

    /// <summary>The command that runs a shard.</summary>
    /// <param name="number">Its number, or a shell expression for it.</param>
    public string ShardCommand(string number) => FormattableString.Invariant(
        $"{Executable} run {Arguments} --shard \"{number}/{ShardCount}\" --workers 1");

    private int? FindCachedShardCount()
    {
        int[] counts =
        [
            .. ShardFile.In(Path.Combine(options.Out, RecordStore.FolderName))
                .Where(file => file.Build == Build.Hash).GroupBy(file => file.ShardCount)
                .Where(HasRunOfStudy).Select(files => files.Key),
        ];
        if (counts.Length > 1)
            throw new ScenarioException(
                $"{options.Out} has this study in {string.Join(" and in ", counts)} shards; choose one with --parts");
        return counts.Length == 1 ? counts[0] : null;
    }

    private bool HasRunOfStudy(IEnumerable<ShardFile> files)
    {
        // The first word of a shard file's entry is the run's ID.
        HashSet<UInt128> ids =
            [.. files.SelectMany(file => file.Entries(_ => { })).Select(entry => RunId.First128Bits(entry.Words[0]))];
        return Plan.All.Any(entry => ids.Contains(RunId.First128Bits(entry.Run.Id)));
    }

    /// <summary>The default shard count. A run cannot be split, so there are never more shards than runs.</summary>
    private int ChooseShardCount()
    {
        double wanted =
            Math.Ceiling(Math.Max(TotalCpuSeconds / SecondsPerShard, Plan.CountWithVariants / RunsPerShard));
        return (int)Math.Clamp(wanted, 1, Math.Clamp(Plan.CountWithVariants, 1, MaxArrayIndex));
    }
}
