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

/// <summary>Divides a parameter search's budget of runs among its stages: the search, pruning (reverting unnecessary
/// changes), confirmation on fresh seeds, and robustness tests. The search has up to two tracks, one for flags only and
/// one for all parameters.</summary>
internal sealed record TuneBudget(Scenario Scenario)
{
    /// <summary>The maximum number of parameter sets that the search proposes.</summary>
    public const int MaxProposals = 4;

    /// <summary>
    /// The maximum number of parameter sets that run under model variants: the baseline set, one proposal that changes
    /// only command-line flags, and one that may change constants too.
    /// </summary>
    public const int MaxVariantSets = 3;

    /// <summary>Seeds for comparing a parameter set with those one step away in one parameter.</summary>
    public const int StepSeeds = 4;

    /// <summary>Seeds per model variant.</summary>
    public const int VariantSeeds = 10;

    private const string ApprovalsAssumption = "approvals";

    /// <summary>The number of conditions, including the base case.</summary>
    public int ConditionCount => 1 + Scenario.Conditions.Count;

    /// <summary>The number of runs that confirm the proposed sets on fresh seeds.</summary>
    public int ConfirmationRuns => ConfirmationTrials * (ConditionCount + Scenario.Challenge.Count);

    /// <summary>
    /// The number of runs that test robustness to a one-step change of each parameter, and to the model variants.
    /// </summary>
    public int RobustnessRuns => ParametersPerTrack.Sum(parameters => 2 * parameters + 1) * StepSeeds * ConditionCount
        + RunsOf(ReservedAssumptions);

    /// <summary>The trials available for finding candidates and for reverting their unnecessary changes. A trial is one
    /// set with one seed, in the base case and all conditions.</summary>
    public int SearchTrials =>
        Math.Max(MinTrials, (Scenario.Tune!.Runs - ConfirmationRuns - RobustnessRuns) / ConditionCount);

    /// <summary>
    /// The smallest accepted budget, in runs. Runs for the scenario's <c>challenge</c> key, and for assumptions that
    /// profiles gained after 0.5.0, are not counted, so that budgets accepted by earlier releases stay valid.
    /// </summary>
    public int MinRuns
    {
        get
        {
            int searchTrials = Math.Max(Search.MinTrials, ParametersPerTrack.Count * Search.SmallestGenerationTrials
                + PrunedSets * StepSeeds);
            int uncountedRuns =
                RunsOf(ReservedAssumptions.Where(assumption => assumption.Name.Text is "build-collection"
                    or ApprovalsAssumption));
            return (searchTrials + ConfirmationTrials) * ConditionCount + RobustnessRuns - uncountedRuns;
        }
    }

    /// <summary>
    /// The budget in words: <c>up to 3,000 runs: 1,662 to search, 600 to confirm on 40 fresh seeds, …</c>.
    /// </summary>
    public string Text => FormattableString.Invariant(
            $"up to {Math.Max(Scenario.Tune!.Runs,
                SearchTrials * ConditionCount + ConfirmationRuns + RobustnessRuns):N0} runs: ")
        + FormattableString
            .Invariant($"{SearchTrials * ConditionCount:N0} to search, {ConfirmationRuns:N0} to confirm on ")
        + FormattableString.Invariant($"{Scenario.Seeds.Count} fresh seeds, {RobustnessRuns:N0} for robustness");

    /// <summary>
    /// The number of parameters varied in each track (separate search). One track varies the command-line flags; if
    /// there are constants, another varies all parameters.
    /// </summary>
    internal IReadOnlyList<int> ParametersPerTrack => [.. ((int[])[Scenario.Tune!.Ranges.Count(range => range.IsFlag),
        Scenario.Tune.Ranges.Count]).Where(parameters => parameters > 0).Distinct()];

    /// <summary>
    /// The number of parameter sets, besides the baseline, that the scenario's <c>limits</c> name as references. They
    /// run with every seed of the search.
    /// </summary>
    internal int ReferenceSetCount => Scenario.Limits.Select(limit => limit.Than).OfType<string>()
        .Except([Scenario.Sets[0].Name]).Count();

    /// <summary>
    /// The number of trials in the search's smallest generation, including those of the reference sets named in the
    /// scenario's <c>limits</c>.
    /// </summary>
    internal int MinGenerationTrials => Search.SmallestGenerationTrials + ReferenceSetCount * Search.SeedsPerGeneration;

    /// <summary>
    /// The number of trials reserved for reverting unnecessary parameter changes in the sets found: enough for two sets
    /// per search, if the budget allows.
    /// </summary>
    internal int PruningTrials => Math.Clamp(Math.Min(SearchTrials / 4, 2 * PrunedSets * Search.SeedsPerGeneration),
        PrunedSets * StepSeeds,
        SearchTrials - ParametersPerTrack.Count * MinGenerationTrials);

    /// <summary>
    /// The assumptions for which runs are reserved. Approvals cannot matter without a pipeline, and a larger reserve
    /// would change the sets that a stored search tries.
    /// </summary>
    private IEnumerable<Assumption> ReservedAssumptions => Scenario.Assumed.Where(assumption =>
        Scenario.Pipeline is not null || assumption.Name.Text is not ApprovalsAssumption
            || !InputFile.IsBuiltIn(assumption.Name.At.File));

    private int ConfirmationTrials => (Scenario.Sets.Count + MaxProposals) * Scenario.Seeds.Count;

    /// <summary>
    /// The number of parameter sets simulated while reverting unnecessary changes in each search's best set.
    /// </summary>
    private int PrunedSets => ParametersPerTrack.Sum(parameters => parameters + 1);

    private int MinTrials => ParametersPerTrack.Count * MinGenerationTrials + PrunedSets * StepSeeds;

    /// <summary>
    /// How many of the given trials remain for the search after deducting the trials of the reference sets named in the
    /// scenario's <c>limits</c>.
    /// </summary>
    internal int WithoutReferences(int trials) =>
        (int)((long)trials * Search.SmallestGenerationTrials / MinGenerationTrials);

    /// <summary>Estimates the search's duration on this machine, and the budgets that fit other durations.</summary>
    /// <param name="plan">The file's plan; its first set is timed once in each condition and variant.</param>
    public string EstimateDuration(IReadOnlyList<PlannedRun> plan, int workers)
    {
        PlannedRun[] timed = [.. plan.Where(run => run.Set.Name == Scenario.Sets[0].Name
            && run.Scenario.NameInFile == Scenario.Name
            && run.Spec.Seed == Scenario.Seeds[0])];
        // Warm up before the timing starts.
        SimulateOnce(timed[0]);
        long startTimestamp = Stopwatch.GetTimestamp();
        foreach (PlannedRun run in timed) SimulateOnce(run);
        double secondsPerRun = Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds / timed.Length / workers;
        string otherBudgets = string.Join(", ", new[] { 5, 20, 60 }.Select(minutes =>
            FormattableString.Invariant($"{minutes} min 'runs: {RoundDown(60 * minutes / secondsPerRun)}'")));
        return FormattableString.Invariant($"about {Math.Ceiling(Scenario.Tune!.Runs * secondsPerRun / 60)} min with ")
            + FormattableString
                .Invariant($"{workers} workers (timed on {timed.Length} runs); other budgets: {otherBudgets}");

        static void SimulateOnce(PlannedRun run) => RecordText.Write(RunWork.Simulate(
            run, OracleCatalogue.All(run.Spec), TestHooks.Default, CancellationToken.None));
    }

    private int RunsOf(IEnumerable<Assumption> assumptions) =>
        Math.Min(MaxVariantSets, ParametersPerTrack.Count + Scenario.Sets.Count)
        * assumptions.Sum(assumption => assumption.Instead.Count) * Math.Min(VariantSeeds, Scenario.Seeds.Count);

    /// <summary>Rounds down to two significant digits.</summary>
    private static long RoundDown(double number)
    {
        long power = 1;
        while (number / power >= 100) power *= 10;
        return (long)(number / power) * power;
    }

    /// <summary>Validates the search.</summary>
    /// <exception cref="ScenarioException">The budget is too small, or an objective has no preferred direction.
    /// </exception>
    public void Validate()
    {
        foreach (YamlScalar objective in Scenario.Decides)
        {
            if (MetricCatalogue.Named(objective.Text).Criterion.IsHigherGood is null)
                throw objective.At
                    .Error($"{objective.Text} has no preferred direction, so a search cannot optimize it; name "
                    + "another metric under 'decides'");
        }

        if (Scenario.Tune!.Runs < MinRuns)
            throw Scenario.Tune.At.Error(FormattableString.Invariant($"{Scenario.Tune.Runs:N0} runs are too few for ")
                + FormattableString.Invariant($"a search with {Scenario.Seeds.Count} seeds and ")
                + FormattableString.Invariant($"{Scenario.Conditions.Count} conditions; write ")
                + FormattableString.Invariant($"'runs: {(MinRuns + 99) / 100 * 100}' or more"));
    }
}
