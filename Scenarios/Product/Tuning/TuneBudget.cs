using System.Diagnostics;
using System.Threading;
using FlowSim.Analysis.Metrics;
using FlowSim.Oracles;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Tuning;

/// <summary>What becomes of the runs that a search may take.</summary>
/// <param name="Scenario">The scenario.</param>
public sealed record TuneBudget(Scenario Scenario)
{
    /// <summary>So many sets are proposed at most.</summary>
    public const int Found = 4;

    /// <summary>At most so many sets are run under varied assumptions: today's and one for each track.</summary>
    public const int Closer = 3;

    /// <summary>Seeds on which a set meets its neighbours.</summary>
    public const int StepSeeds = 4;

    /// <summary>Seeds of a world in which an assumption is otherwise.</summary>
    public const int WorldSeeds = 10;

    /// <summary>Calm and the conditions.</summary>
    public int Worlds => 1 + Scenario.Conditions.Count;

    /// <summary>Runs that confirm the proposals on fresh seeds.</summary>
    public int Fresh => Confirmed * (Worlds + Scenario.Challenge.Count);

    /// <summary>Runs that test the recommendations with one step in a parameter, and under varied assumptions.
    /// </summary>
    public int Doubts => Tracks.Sum(varied => 2 * varied + 1) * StepSeeds * Worlds
        + Math.Min(Closer, Tracks.Count + Scenario.Sets.Count)
            * Scenario.Assumed.Sum(one => one.Instead.Count) * Math.Min(WorldSeeds, Scenario.Seeds.Count);

    /// <summary>Trials of the search and of pruning: a set under a seed, in calm and under all conditions.</summary>
    public int Trials => Math.Max(FewestTrials, (Scenario.Tune!.Runs - Fresh - Doubts) / Worlds);

    /// <summary>The smallest budget that is accepted. It leaves out the runs of <c>challenge</c>, which released
    /// versions did not count.</summary>
    public int Fewest => (Math.Max(Search.Fewest, Tracks.Count * Search.Smallest + PrunedSets * StepSeeds) + Confirmed)
        * Worlds + Doubts;

    /// <summary>For instance <c>up to 3,000 runs: 1,662 to search, 600 to confirm on 40 fresh seeds, …</c>.</summary>
    public string Text => FormattableString.Invariant(
            $"up to {Math.Max(Scenario.Tune!.Runs, Trials * Worlds + Fresh + Doubts):N0} runs: ")
        + FormattableString.Invariant($"{Trials * Worlds:N0} to search, {Fresh:N0} to confirm on ")
        + FormattableString.Invariant($"{Scenario.Seeds.Count} fresh seeds, {Doubts:N0} for robustness");

    /// <summary>How many parameters each search varies: the flags, then all if there is a constant among them.
    /// </summary>
    internal IReadOnlyList<int> Tracks => [.. ((int[])[Scenario.Tune!.Ranges.Count(range => range.IsFlag),
        Scenario.Tune.Ranges.Count]).Where(varied => varied > 0).Distinct()];

    /// <summary>Sets beside today's that limits refer to. They are run on every seed of the search.</summary>
    internal int References => Scenario.Limits.Select(limit => limit.Than?.Text).OfType<string>()
        .Except([Scenario.Sets[0].Name], StringComparer.Ordinal).Count();

    /// <summary>Trials of the smallest generation, with those of the references.</summary>
    internal int Generation => Search.Smallest + References * Search.Block;

    /// <summary>Trials that the searches leave for pruning: for two candidates of each track, if there is room.
    /// </summary>
    internal int Pruning => Math.Clamp(Math.Min(Trials / 4, 2 * PrunedSets * Search.Block), PrunedSets * StepSeeds,
        Trials - Tracks.Count * Generation);

    private int Confirmed => (Scenario.Sets.Count + Found) * Scenario.Seeds.Count;

    /// <summary>Sets that are tried to prune the best candidate of each track.</summary>
    private int PrunedSets => Tracks.Sum(varied => varied + 1);

    private int FewestTrials => Tracks.Count * Generation + PrunedSets * StepSeeds;

    /// <summary>The part of some trials that is left for candidates.</summary>
    internal int WithoutReferences(int trials) => (int)((long)trials * Search.Smallest / Generation);

    /// <summary>How long that takes here, and how many runs fit into other times.</summary>
    /// <param name="plan">The plan of the file; the first set is run once in every world, to measure it.</param>
    /// <param name="workers">How many runs are made at a time.</param>
    public string Time(IReadOnlyList<PlannedRun> plan, int workers)
    {
        PlannedRun[] each = [.. plan.Where(run => run.Set.Name.Equals(Scenario.Sets[0].Name, StringComparison.Ordinal)
            && run.Scenario.NameInFile.Equals(Scenario.Name, StringComparison.Ordinal)
            && run.Spec.Seed == Scenario.Seeds[0])];
        Make(each[0]);
        long begun = Stopwatch.GetTimestamp();
        foreach (PlannedRun run in each) Make(run);
        double seconds = Stopwatch.GetElapsedTime(begun).TotalSeconds / each.Length / workers;
        string fits = string.Join(", ", new[] { 5, 20, 60 }.Select(minutes =>
            FormattableString.Invariant($"{minutes} min 'runs: {Round(60 * minutes / seconds)}'")));
        return FormattableString.Invariant($"about {Math.Ceiling(Scenario.Tune!.Runs * seconds / 60)} min with ")
            + FormattableString.Invariant($"{workers} workers (timed on {each.Length} runs); other budgets: {fits}");

        static void Make(PlannedRun run) => RecordText.Write(RunWork.Simulate(
            run, OracleCatalogue.All(run.Spec), Seams.Default, CancellationToken.None));
    }

    /// <summary>A number with two digits that count, no larger.</summary>
    private static long Round(double number)
    {
        long ten = 1;
        while (number / ten >= 100) ten *= 10;
        return (long)(number / ten) * ten;
    }

    /// <summary>Refuses a search that has too few runs, or no aim.</summary>
    /// <exception cref="ScenarioException">It has.</exception>
    public void Refuse()
    {
        foreach (YamlScalar aim in Scenario.Decides)
        {
            if (MetricCatalogue.Named(aim.Text).Criterion.IsHigherGood is null)
                throw aim.At.Error($"{aim.Text} has no preferred direction, so a search cannot optimize it; name "
                    + "another metric under 'decides'");
        }

        if (Scenario.Tune!.Runs < Fewest)
            throw Scenario.Tune.At.Error(FormattableString.Invariant($"{Scenario.Tune.Runs:N0} runs are too few for ")
                + FormattableString.Invariant($"a search with {Scenario.Seeds.Count} seeds and ")
                + FormattableString.Invariant($"{Scenario.Conditions.Count} conditions; write ")
                + FormattableString.Invariant($"'runs: {(Fewest + 99) / 100 * 100}' or more"));
    }
}
