using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>The limits on sets and runs. They are checked by counting, before any run is planned.</summary>
internal static class RunLimits
{
    /// <summary>The maximum runs per file, over all sets, conditions and model variants.</summary>
    public const int MaxRuns = 2_000_000;

    /// <summary>The maximum listed and swept sets per file, each counted once per condition and model variant.
    /// </summary>
    public const int MaxSets = 500_000;

    /// <summary>The maximum arms (set and strategy combinations) per upgrade study.</summary>
    private const int MaxArms = 1_000;

    /// <summary>A lower bound on the memory per listed or swept set under one condition.</summary>
    private const long BytesPerSet = 3_000;

    /// <summary>A lower bound on the memory per comparison of two sets in one primary metric. Committees of
    /// different sizes are not paired, and take half.</summary>
    private const long BytesPerComparison = 450;

    /// <summary>A lower bound on the memory per planned run, including its id.</summary>
    private const long BytesPerPlannedRun = 1_500;

    /// <summary>A lower bound on the memory per run in a report; 7 KB were measured with four nodes.</summary>
    private const long BytesPerReportedRun = 6_000;

    private const string PlanFix = "use a machine with more memory, or fewer seeds";

    private const string ReportFix = "use fewer seeds, or simulate in shards ('flowsim shards --help') and write the "
        + "report on a machine with more memory";

    private static long AvailableMemory => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The number of runs of a file.</summary>
    /// <exception cref="ScenarioException">It exceeds the limit.</exception>
    public static long CountAndValidateRuns(ScenarioFile file)
    {
        long runs = file.Scenarios.Sum(scenario => (long)scenario.Sets.Count * scenario.Seeds.Count);
        ValidateRuns(file.Name, runs);
        return runs;
    }

    public static void ValidateRuns(string file, decimal runs)
    {
        if (runs > MaxRuns)
            throw new ScenarioException(
                Invariant($"{file}: the file has {runs:N0} runs, and the limit is {MaxRuns:N0}; ")
                + "use fewer seeds, sets or conditions, or split the scenarios into several files");
    }

    /// <summary>Refuses a file with more sets than are allowed, or than fit in memory.</summary>
    /// <param name="memory">Bytes available; null for what this process may use.</param>
    public static void ValidateSets(string file, decimal sets, long? memory = null)
    {
        const string Fix = "sweep fewer values, write fewer conditions, or split the scenarios into several files";
        if (sets > MaxSets)
            throw new ScenarioException(Invariant($"{file}: the file has {sets:N0} sets over all its scenarios, ")
                + Invariant($"conditions and variants, and the limit is {MaxSets:N0}; {Fix}"));
        RejectIfTooLarge(file, (long)sets, "sets", BytesPerSet, memory ?? AvailableMemory, Fix);
    }

    /// <summary>Refuses, for a command that plans them all, runs that do not fit in memory.</summary>
    /// <param name="reported">The runs that the command reports.</param>
    /// <param name="memory">Bytes available; null for what this process may use.</param>
    public static void ValidateWhole(string file, long runs, Selection reported, long? memory = null)
    {
        bool reportsAllRuns = reported is { HasAllScenarios: true, Set: null, Seed: null, FirstSeeds: null };
        if (reportsAllRuns)
            RejectIfTooLarge(file, runs, "runs", BytesPerReportedRun, memory ?? AvailableMemory, ReportFix);
        RejectIfTooLarge(file, runs, "runs", BytesPerPlannedRun, memory ?? AvailableMemory, PlanFix);
    }

    /// <summary>Refuses runs whose verdicts do not fit in memory. A ranking compares every two sets.</summary>
    /// <param name="runs">The runs to evaluate, without their variants.</param>
    /// <param name="memory">Bytes available; null for what this process may use.</param>
    public static void ValidateRanking(IEnumerable<PlannedRun> runs, long? memory = null)
    {
        foreach (IGrouping<Scenario, PlannedRun> group in runs.GroupBy(run => run.Scenario))
        {
            // Maps and grids are evaluated by their outcomes, and have no ranking.
            if (group.Key is not { Map: null, Grid: null } scenario) continue;
            long sets = group.DistinctBy(run => run.Set.Name).Count();
            int rankedMetrics = scenario.Criteria.WithDefaultPrimary.Decides.Count;
            // There is one ranking per metric in the base case, and again under each condition.
            long baseRankings = scenario.Limits.Count > 0 ? rankedMetrics : scenario.Criteria.Decides.Count;
            long conditionRankings = scenario.Variant is null ? (long)rankedMetrics * scenario.Conditions.Count : 0;
            long rankings = baseRankings + conditionRankings;
            RejectIfTooLarge(scenario.Name, rankings * sets * (sets - 1) / 2,
                Invariant($"comparisons of its {sets:N0} sets"),
                scenario.Criteria.VariesNodeCounts ? BytesPerComparison / 2 : BytesPerComparison, memory
                    ?? AvailableMemory,
                "'decides', 'limits' and 'conditions' compare every two sets, so sweep fewer values or leave them out");
        }
    }

    /// <summary>
    /// Refuses an upgrade study with too many arms. With <c>orderings</c>, the limit on grid strategies applies.
    /// </summary>
    public static void ValidateArms(long arms, bool hasOrderings, SourcePosition study)
    {
        int max = hasOrderings ? GridFormat.MaxStrategies : MaxArms;
        if (arms > max)
            throw study.Error(Invariant($"sets, strategies and sweep give {arms:N0} arms, and at most {max:N0} are ")
                + $"allowed{(hasOrderings ? " with 'orderings'" : "")}; write fewer");
    }

    /// <summary>Refuses a file whose whole plan does not fit in memory.</summary>
    public static void ValidatePlan(ScenarioFile file) =>
        RejectIfTooLarge(file.Name, CountAndValidateRuns(file), "runs", BytesPerPlannedRun, AvailableMemory, PlanFix);

    /// <summary>Refuses a shard whose runs do not fit in memory.</summary>
    public static void ValidateShard(ScenarioFile file, long runs) =>
        RejectIfTooLarge(file.Name, runs, "runs", BytesPerPlannedRun, AvailableMemory, "use more shards");

    /// <summary>Refuses a selection whose results do not fit in memory.</summary>
    /// <param name="selection">The runs to report.</param>
    /// <param name="memory">Bytes available; null for what this process may use.</param>
    public static void ValidateReport(ScenarioFile file, Selection selection, long? memory = null)
    {
        CountAndValidateRuns(file);
        int maxSeeds = selection.Seed is null ? selection.FirstSeeds ?? MaxRuns : 1;
        long runs = file.Scenarios
            .Where(scenario => selection.MayMatch(scenario) || selection.Scenario == scenario.NameInFile)
            .Sum(scenario =>
                (selection.Set is null ? scenario.Sets.Count : 1L) * Math.Min(scenario.Seeds.Count, maxSeeds));
        RejectIfTooLarge(file.Name, runs, "runs", BytesPerReportedRun, memory ?? AvailableMemory, ReportFix);
    }

    private static void RejectIfTooLarge(string subject, long count, string what, long bytesEach, long memory,
        string fix)
    {
        double bytes = (double)count * bytesEach;
        if (bytes > memory)
            throw new ScenarioException(
                Invariant($"{subject}: {count:N0} {what} need at least {bytes / 1e9:0.0} GB of memory, ")
                + Invariant($"and {memory / 1e9:0.0} GB are available; {fix}"));
    }
}
