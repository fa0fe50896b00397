using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Comparing;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Tuning;

/// <summary>
/// Evaluates the runs on fresh seeds that confirm the parameter sets proposed by <c>tune</c>. It also tests whether the
/// chosen sets are robust to a one-step change of each parameter, and to other model assumptions.
/// </summary>
/// <param name="proposals">The scenario with the proposals as sets.</param>
/// <param name="proposedPoints">The proposals' names, and their points in the search space.</param>
/// <param name="source">Supplies the runs of the robustness tests.</param>
/// <param name="checksInvariants">Whether invariant checks are on.</param>
internal sealed class SearchEvaluation(TunedScenario tuned, ScenarioFile proposals,
    IReadOnlyList<(string Name, Point Set)> proposedPoints, IRunSource source, bool checksInvariants,
    CancellationToken cancel)
{
    /// <summary>The runs so far, to which the evaluation adds its own.</summary>
    public SearchLog Log { get; init; } = new(tuned);

    /// <summary>Runs a parameter search and evaluates its proposals, without file access.</summary>
    /// <exception cref="ScenarioException">The search cannot be run as written.</exception>
    public static ScenarioOutcome InMemory(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        new TuneBudget(scenario).Validate();
        TunedScenario tuned = new(file, scenario);
        MemoryRuns source = new();
        SearchLog log = new(tuned);
        TrialRuns trials = new(tuned, source, checksInvariants: true, cancel) { OnRun = log.AddTrial };
        IReadOnlyList<(string Name, Point Set)> proposedPoints = new Proposer(tuned, trials).Find();
        ScenarioFile proposals = tuned.WithProposals(proposedPoints);
        var confirmation = ScenarioRuns.Simulate(proposals, proposals.Scenarios[0], source, cancel);
        if (confirmation.Completed.Count > 0)
        {
            SearchEvaluation evaluation =
                new(tuned, proposals, proposedPoints, source, checksInvariants: true, cancel) { Log = log };
            return evaluation.Evaluate(confirmation);
        }

        ScenarioOutcome failed = Evaluator.CreateCommonOutcome(confirmation);
        return failed with { Result = failed.Result with { PlannedSubject = AnswerSubject.Tune } };
    }

    /// <summary>
    /// Evaluates the confirmation runs. A verdict that a model variant reverses is not treated as a failure.
    /// </summary>
    public ScenarioOutcome Evaluate(ScenarioRuns confirmation)
    {
        StudyComparison comparison = confirmation.Comparison;
        ScenarioOutcome outcome = Evaluator.EvaluateSets(confirmation, comparison.WithDefaultMetric());
        Log.Add("confirmation", confirmation);
        return outcome with
        {
            Result = Evaluate(confirmation, comparison, outcome.Result),
            Rows = Log.Rows,
            Comparison = comparison,
            FailureMessages = new BoundEvaluation(confirmation).FailureMessages,
        };
    }

    private ScenarioResult Evaluate(ScenarioRuns confirmation, StudyComparison comparison, ScenarioResult result)
    {
        bool hasDefaultMetric = comparison.RankingCount == 0;
        comparison = comparison.WithDefaultMetric();
        ParameterSet baseline = confirmation.Scenario.Sets[0];
        // Without a run of the baseline set there is nothing to compare with; the result's problems give the reason.
        if (comparison.Study.Sets[0] != baseline.Name) return result with { PlannedSubject = AnswerSubject.Tune };
        TuneResult tune = TuneEvaluation.Evaluate(comparison,
            [.. confirmation.Scenario.Sets.Skip(1).Select(set => Describe(set, baseline))],
            searchedFlags: tuned.FlagIndexes.Count > 0);
        string[] chosen = [.. tune.Chosen.Select(proposedSet => proposedSet.Set)];
        ScenarioRuns? variantRuns = chosen.Length == 0 ? null : SimulateVariants([baseline.Name, .. chosen]);
        if (variantRuns is not null) Log.Add("robustness", variantRuns);
        IReadOnlyList<VariantComparison> variants = variantRuns?.Robustness.Variants ?? [];
        tune = tune with
        {
            SearchedConstants = tuned.Scenario.Tune!.Ranges.Any(range => range.NeedsRelease),
            Proposals = [.. tune.Proposals.Select(proposal =>
                chosen.Contains(proposal.Set) ? WithRobustness(proposal) : proposal)],
        };
        return TuneEvaluation.AddTo(Evaluator.Tolerate(result, ProblemKind.VerdictReversed), comparison, tune) with
        {
            HasDefaultMetric = hasDefaultMetric,
            IneffectiveKeys = tuned.Scenario.Notes.IdleKeys?.Value ?? [],
            Unchanged = WithUnchangedSearch(result.Unchanged, confirmation.Scenario),
            OverriddenConditions = [.. result.OverriddenConditions.Union(variantRuns?.OverriddenConditions ?? [])],
        };

        ProposedSet WithRobustness(ProposedSet proposal) => proposal with
        {
            WorstStep = PointOf(proposal.Set) is { } point ? FindWorstStep(point, comparison) : null,
            Variants = variants.Count < 2 ? null
                : RobustnessResult.Of(variants, [proposal.Set], [baseline.Name, proposal.Set]),
        };
    }

    /// <summary>If no candidate of the search changed any run, reports that instead of the single proposals that
    /// changed none.</summary>
    private UnchangedRuns WithUnchangedSearch(UnchangedRuns confirmed, Scenario scenario)
    {
        if (Log.UnchangedSeeds is not { } seeds) return confirmed;
        string[] keys = [.. tuned.Scenario.Tune!.Ranges
            .Select(range => range.Input.Setting is null ? range.Input.Path : range.Name)];
        IReadOnlyList<IneffectiveKey> idleKeys = tuned.Scenario.Notes.IdleKeys?.Value ?? [];
        UnchangedInput search = new(VariedKind.Search, "the values that the search tried", null, seeds)
        {
            Keys = keys,
            CanNeverDiffer = keys.All(key => idleKeys.Any(candidate => candidate.Covers(key))),
        };
        return confirmed with
        {
            Inputs = [search, .. confirmed.Inputs.Where(input => PointOf(input.Name) is null)],
            NoSetDiffers = confirmed.NoSetDiffers || scenario.Sets.Count == 1,
        };
    }

    private ProposedSet Describe(ParameterSet set, ParameterSet baseline) => new(set.Name,
    [
        .. ChangedSettings(ParameterFormat.FlagSettings, set, baseline),
        .. ChangedSettings(ParameterFormat.ConstantSettings, set, baseline),
        .. ChangedSettings(RulesFormat.All, set, baseline), .. OtherChanges(set, baseline),
    ])
    {
        HasOtherChanges = tuned.ChangesMoreThanParameters(set.Name),
        LowHeadroom = FindLowHeadroom(set.Parameters),
        AtRangeEnd = PointOf(set.Name) is { } point ? tuned.NamesAtRangeEnds(point) : [],
    };

    /// <summary>The time by which the shortest timeout exceeds the longest view, if that is too short for a proposal to
    /// arrive; otherwise null.</summary>
    private static TimeoutHeadroom? FindLowHeadroom(Parameters parameters)
    {
        if (parameters.CruiseControl is not { Enabled: true } cruise) return null;
        SimDuration headroom = parameters.Pacemaker.MinTimeout - cruise.MaxViewDuration;
        return headroom < ParameterRules.RoomToArrive
            ? new TimeoutHeadroom(headroom.TotalSeconds, ParameterRules.RoomToArrive.TotalSeconds)
            : null;
    }

    /// <summary>The changes in the searched inputs that are no consensus parameters.</summary>
    private IEnumerable<ChangedParameter> OtherChanges(ParameterSet set, ParameterSet baseline) =>
        from range in tuned.Scenario.Tune!.Ranges
        where range.Input.Setting is null && range.ValueIn(set) != range.ValueIn(baseline)
        select new ChangedParameter(range.Input.Flag ?? range.Name, range.ValueIn(set), range.ValueIn(baseline),
            range.NeedsRelease)
        { IsFlag = range.IsFlag };

    private static IEnumerable<ChangedParameter> ChangedSettings(
        IReadOnlyList<Setting<Parameters>> settings, ParameterSet set, ParameterSet baseline) =>
        from setting in settings
        let change = new ChangedParameter(setting.Field.Key, setting.TextIn(set.Parameters),
            setting.TextIn(baseline.Parameters), !ParameterFormat.FlagSettings.Contains(setting))
        where change.Value != change.Today
        select change;

    /// <summary>The search-space point of a proposed set; null for a set that the user listed.</summary>
    private Point? PointOf(string set) => proposedPoints.FirstOrDefault(entry => entry.Name == set).Set;

    /// <summary>
    /// Simulates parameter sets in the base case and under each model variant. The scenario's <c>conditions</c> are
    /// left out.
    /// </summary>
    private ScenarioRuns? SimulateVariants(string[] sets)
    {
        Scenario scenario = proposals.Scenarios[0];
        string[] variants = [.. new ModelVariants(proposals, scenario).Names];
        if (variants.Length == 0) return null;
        ScenarioFile file = proposals.With(scenario, variants);
        PlannedRun[] runs = [.. Plan.Of(file, checksInvariants).Where(run =>
            (run.Scenario.Variant is not { } variant || variants.Contains(variant))
            && sets.Contains(run.Set.Name)
            && scenario.Seeds.Take(TuneBudget.VariantSeeds).Contains(run.Spec.Seed))];
        FinishedRun[] violations = TrialRuns.RequireResultsOrViolations(source.Simulate(file, runs, cancel));
        Scenario[] scenarios = [.. runs.Select(run => run.Scenario).Distinct()];
        ScenarioRuns loaded = ScenarioRuns.LoadWithVariants(scenarios[0], scenarios[1..],
            runs, source.Find, violations, requested: null);
        return loaded.Completed.Count == 0 ? null : loaded;
    }

    /// <summary>
    /// The one-step change of a parameter that harms a set most. A step back to the baseline set is skipped as
    /// uninformative.
    /// </summary>
    private ParameterStep? FindWorstStep(Point set, StudyComparison comparison)
    {
        (string Parameter, string Value, Point Set)[] steps =
            [.. tuned.Neighbours(set).Where(step => !step.Set.Equals(tuned.Space.Reference))];
        if (steps.Length == 0) return null;
        const int Seeds = TuneBudget.StepSeeds;
        TrialRuns runs = new(tuned, source, checksInvariants, cancel)
        { OnRun = (run, record) => Log.Add("step", run, record) };
        Trial[][] trialsBySet = [.. runs.RunTrials([.. steps.Select(step => step.Set).Prepend(set)
            .SelectMany(point => Enumerable.Range(0, Seeds).Select(seed => (point, seed)))]).Chunk(Seeds)];
        Trial[] ownTrials = trialsBySet[0];
        return (
            from i in Enumerable.Range(0, steps.Length)
            let trials = trialsBySet[i + 1]
            let disqualifies = IsMostlyDisqualified(trials) && !IsMostlyDisqualified(ownTrials)
            from objective in tuned.Scenario.Criteria.WithDefaultPrimary.Decides.Index()
            let lossInMargins = trials.Zip(ownTrials,
                (trial, own) => trial.Objectives[objective.Index] - own.Objectives[objective.Index]).Average()
            orderby disqualifies descending, lossInMargins descending
            let margin = comparison.Metrics.First(compared => compared.Metric.Name == objective.Item).Margin
            let isMeasured = trials.Concat(ownTrials).All(trial => trial.IsMeasured)
            let loss = lossInMargins * (margin > 0 ? margin : 1)
            select new ParameterStep(steps[i].Parameter, steps[i].Value, objective.Item, isMeasured ? loss : null,
                Seeds, lossInMargins <= 1, disqualifies)).First();

        static bool IsMostlyDisqualified(Trial[] trials) => 2 * trials.Count(trial => trial.IsDisqualified) > Seeds;
    }
}
