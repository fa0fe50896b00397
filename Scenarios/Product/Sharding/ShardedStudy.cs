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

    private readonly RunOptions options;
    private readonly IReadOnlyList<PlannedRun> chosen;

    /// <param name="options">What was asked.</param>
    /// <param name="parts">How many parts there are; null for as many as it has on record, or as suit a queue.</param>
    /// <exception cref="ScenarioException">It is on record in several numbers of parts.</exception>
    public ShardedStudy(RunOptions options, int? parts)
    {
        this.options = options;
        if ($"{options.File}{options.Out}".Any(char.IsControl))
            throw new ScenarioException($"{ScenarioException.OneLine(options.File)}: a path with a line break does not "
                + "fit into a script; rename it");
        IReadOnlyList<PlannedRun> plan = Plan.Of(ScenarioFile.Load(options.File, options.Selection));
        chosen = options.Selection.Of(plan);
        Shard.RefuseSearches(chosen);
        Runs = [.. chosen.Concat(OtherWorlds.Of(chosen, plan)).DistinctBy(run => run.Id, StringComparer.Ordinal)];
        Parts = parts ?? OnRecord() ?? Usual();
    }

    /// <summary>How many parts there are.</summary>
    public int Parts { get; }

    /// <summary>All runs, each once.</summary>
    public IReadOnlyList<PlannedRun> Runs { get; }

    /// <summary>The parts that some runs belong to, rising. A run in another world belongs to that of its own one.
    /// </summary>
    public IReadOnlyList<int> PartsOf(IEnumerable<PlannedRun> runs)
    {
        Dictionary<RunKey, int> numbers = [];
        for (int i = 0; i < chosen.Count; i++) numbers[chosen[i].Key] = Shard.NumberOf(i, Parts);
        return [.. runs.Select(run => numbers.TryGetValue(run.Key, out int number)
            ? number
            : numbers[run.Key with { Scenario = run.Scenario.NameInFile }]).Distinct().Order()];
    }

    /// <summary>The study in one line.</summary>
    public string Title => FormattableString.Invariant(
        $"The {Runs.Count:N0} runs of {options.File} in {Parts} {(Parts == 1 ? "part" : "parts")}, by {Build.Name}.");

    /// <summary>What every command on the study has.</summary>
    public string Words => string.Join(' ',
    [
        Quote.Shell(options.File), .. Option("--scenario", options.Selection.Scenario),
        .. Option("--set", options.Selection.Set),
        .. Option("--out", options.Out is ResultsFolder.Usual ? null : options.Out),
    ]);

    /// <summary>The command that makes a part.</summary>
    /// <param name="number">Its number, or what a shell puts there.</param>
    public string Command(string number) => FormattableString.Invariant(
        $"flowsim run {Words} --shard \"{number}/{Parts}\" --workers 1");

    private static IEnumerable<string> Option(string name, string? value) =>
        value is null ? [] : [name, Quote.Shell(value)];

    private int? OnRecord()
    {
        int[] counts = [.. ShardFile.With(Path.Combine(options.Out, RecordStore.Name), Runs.Select(run => run.Id))
            .Select(file => file.Count).Distinct()];
        return counts.Length < 2 ? counts.Cast<int?>().FirstOrDefault() : throw new ScenarioException(
            $"{options.Out} has this study in {string.Join(" and in ", counts)} parts; add --parts with one of them");
    }

    private int Usual() => (int)Math.Clamp(Math.Ceiling(LikelyTime.Seconds(Runs) / SecondsOfPart), 1, UsualMost);
}
