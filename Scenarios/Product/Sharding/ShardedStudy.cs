using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Sharding;

/// <summary>The runs of a scenario file in parts, each for a machine of its own.</summary>
public sealed class ShardedStudy
{
    /// <summary>A queue takes seconds to begin a part, so that one should last for minutes.</summary>
    private const double SecondsOfPart = 300;

    /// <summary>The numbers that a Slurm array takes if nobody has raised them.</summary>
    private const int UsualMost = 1000;

    /// <summary>Keeps a shard of very short runs well within the memory that the scripts request.</summary>
    private const double RunsOfPart = 20_000;

    private readonly RunOptions options;

    /// <param name="options">What was asked.</param>
    /// <param name="parts">How many parts there are; null for as many as it has on record, or as suit a queue.</param>
    /// <exception cref="ScenarioException">It is on record in several numbers of parts.</exception>
    public ShardedStudy(RunOptions options, int? parts)
    {
        this.options = options;
        if ($"{options.File}{options.Out}".Any(char.IsControl))
            throw new ScenarioException($"{ScenarioException.OneLine(options.File)}: a path with a line break cannot "
                + "be used in a script; rename it");
        Plan = new IndexedPlan(ScenarioFile.Load(options.File, options.Selection), options.Selection, isWatched: true);
        Shard.RefuseSearches(Plan.Sample);
        Parts = parts ?? OnRecord() ?? Usual();
    }

    /// <summary>How many parts there are.</summary>
    public int Parts { get; }

    /// <summary>Whether a Slurm array of that size needs a raised limit.</summary>
    internal bool ExceedsUsualArray => Parts > UsualMost;

    /// <summary>All runs, each once.</summary>
    /// <remarks>This plans the whole study in memory, which no command does.</remarks>
    public IReadOnlyList<PlannedRun> Runs => field ??= [.. Distinct.Select(one => one.Run)];

    /// <summary>Some runs of every set, enough for the notes on the plan.</summary>
    public IReadOnlyList<PlannedRun> Sample => Plan.Sample;

    internal IndexedPlan Plan { get; }

    /// <summary>What scripts start: <c>flowsim</c>, or the program that has the user's rules.</summary>
    internal string Program { get; } = RuleRegistry.Host is { } host ? $"dotnet {Quote.Shell(host)}" : Build.Program;

    /// <summary>All runs, each once, one at a time.</summary>
    internal IEnumerable<(int Index, PlannedRun Run)> Distinct => Plan.All.DistinctBy(one => RunId.Short(one.Run.Id));

    /// <summary>The estimated CPU time of all runs.</summary>
    private double Seconds => LikelyTime.Seconds(Sample.DistinctBy(run => run.Id, StringComparer.Ordinal));

    /// <summary>The parts that some runs belong to, rising. A run in another world belongs to that of its own one.
    /// </summary>
    public IReadOnlyList<int> PartsOf(IEnumerable<PlannedRun> runs)
    {
        HashSet<RunKey> keys = [.. runs.Select(run => run.Key)];
        return [.. Plan.All.Where(one => keys.Contains(one.Run.Key)).Select(one => Shard.NumberOf(one.Index, Parts))
            .Distinct().Order()];
    }

    /// <summary>The study in one line.</summary>
    public string Title => FormattableString.Invariant(
        $"{options.File}: {Plan.Total:N0} runs in {Parts} {(Parts == 1 ? "shard" : "shards")}, for {Build.Name}.")
        + (Seconds / Parts > 2 * SecondsOfPart
            ? FormattableString.Invariant($" Allow about {Math.Ceiling(Seconds / Parts / 60):N0} min per shard.")
            : "");

    /// <summary>What every command on the study has.</summary>
    public string Words => CommandHint.PosixArguments(options);

    /// <summary>The command that makes a part.</summary>
    /// <param name="number">Its number, or what a shell puts there.</param>
    public string Command(string number) => FormattableString.Invariant(
        $"{Program} run {Words} --shard \"{number}/{Parts}\" --workers 1");

    private int? OnRecord()
    {
        int[] counts =
        [
            .. ShardFile.In(Path.Combine(options.Out, RecordStore.Name))
                .Where(file => file.Build.Equals(Build.Hash, StringComparison.Ordinal)).GroupBy(file => file.Count)
                .Where(HasAnyRun).Select(files => files.Key),
        ];
        return counts.Length < 2 ? counts.Cast<int?>().FirstOrDefault() : throw new ScenarioException(
            $"{options.Out} has this study in {string.Join(" and in ", counts)} shards; choose one with --parts");
    }

    private bool HasAnyRun(IEnumerable<ShardFile> files)
    {
        HashSet<UInt128> ids =
            [.. files.SelectMany(file => file.Entries(_ => { })).Select(entry => RunId.Short(entry.Words[0]))];
        return Plan.All.Any(one => ids.Contains(RunId.Short(one.Run.Id)));
    }

    /// <remarks>A run cannot be split, so more shards than runs would be empty.</remarks>
    private int Usual() => (int)Math.Clamp(Math.Ceiling(Math.Max(Seconds / SecondsOfPart, Plan.Total / RunsOfPart)), 1,
        Math.Clamp(Plan.Total, 1, UsualMost));
}
