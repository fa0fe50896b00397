using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>The limits on the number of runs. They are checked by counting, before any run is planned.</summary>
internal static class RunLimits
{
    /// <summary>The maximum runs per file, over all sets, conditions and model variants.</summary>
    public const int MostRuns = 2_000_000;

    /// <summary>The maximum arms (set and strategy combinations) per upgrade study.</summary>
    private const int MostArms = 1_000;

    /// <summary>A lower bound on the memory per planned run, including its id.</summary>
    private const long PlannedBytes = 1_500;

    /// <summary>A lower bound on the memory per run in a report; 7 KB were measured with four nodes.</summary>
    private const long ReportedBytes = 6_000;

    private static long Memory => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The number of runs of a file.</summary>
    /// <exception cref="ScenarioException">It exceeds the limit.</exception>
    public static long Checked(ScenarioFile file)
    {
        long runs = file.Scenarios.Sum(scenario => (long)scenario.Sets.Count * scenario.Seeds.Count);
        RefuseRuns(file.Name, runs);
        return runs;
    }

    public static void RefuseRuns(string file, decimal runs)
    {
        if (runs > MostRuns)
            throw new ScenarioException(
                Invariant($"{file}: the file has {runs:N0} runs, and the limit is {MostRuns:N0}; ")
                + "use fewer seeds, sets or conditions, or split the scenarios into several files");
    }

    /// <summary>
    /// Refuses an upgrade study with too many arms. With <c>orderings</c>, the limit on grid strategies applies.
    /// </summary>
    public static void RefuseArms(long arms, bool hasOrderings, Place study)
    {
        int most = hasOrderings ? GridFormat.MostStrategies : MostArms;
        if (arms > most)
            throw study.Error(Invariant($"sets, strategies and sweep give {arms:N0} arms, and at most {most:N0} are ")
                + $"allowed{(hasOrderings ? " with 'orderings'" : "")}; write fewer");
    }

    /// <summary>Refuses a file whose whole plan does not fit in memory.</summary>
    public static void RefusePlan(ScenarioFile file) => Refuse(file, Checked(file), PlannedBytes, Memory,
        "use a machine with more memory, or fewer seeds");

    /// <summary>Refuses a shard whose runs do not fit in memory.</summary>
    public static void RefuseShard(ScenarioFile file, long runs) =>
        Refuse(file, runs, PlannedBytes, Memory, "use more shards");

    /// <summary>Refuses a selection whose results do not fit in memory.</summary>
    /// <param name="selection">The runs to report.</param>
    /// <param name="memory">Bytes available; null for what this process may use.</param>
    public static void RefuseReport(ScenarioFile file, Selection selection, long? memory = null)
    {
        Checked(file);
        long runs = file.Scenarios.Where(scenario => selection.IsOf(scenario)
                || string.Equals(selection.Scenario, scenario.NameInFile, StringComparison.Ordinal))
            .Sum(scenario => (selection.Set is null ? scenario.Sets.Count : 1L)
                * Math.Min(scenario.Seeds.Count, selection.Seed is null ? selection.FirstSeeds ?? MostRuns : 1));
        Refuse(file, runs, ReportedBytes, memory ?? Memory, "use fewer seeds, or simulate in shards "
            + "('flowsim shards --help') and write the report on a machine with more memory");
    }

    private static void Refuse(ScenarioFile file, long runs, long bytesEach, long memory, string fix)
    {
        if (runs * bytesEach > memory)
            throw new ScenarioException(
                Invariant($"{file.Name}: {runs:N0} runs need at least {runs * bytesEach / 1e9:0.0} GB of memory, ")
                + Invariant($"and {memory / 1e9:0.0} GB are available; {fix}"));
    }
}
