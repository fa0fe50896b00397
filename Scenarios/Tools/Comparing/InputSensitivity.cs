using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Comparing;

/// <summary>The analytic part of the <c>sensitivity</c> command. It gives each input of an upgrade study a lower and a
/// higher value. Where possible, it estimates the share of diverged nodes for each arm (a strategy under one set) from
/// the rollout schedule alone, and notes where that reverses a verdict. It lists the other variants for
/// simulation.</summary>
internal sealed class InputSensitivity
{
    private readonly Scenario scenario;

    private InputSensitivity(ScenarioFile file, Scenario scenario, StudySource source)
    {
        this.scenario = scenario;
        SourceFiles files = SourceFiles.Unpack(source.Files);
        IReadOnlyList<Assumption> inputs = StudyInputs.Select(source.Text, source.Profile, files);
        UnusedInputs = [.. inputs.Where(input => input.Instead.Count == 0).Select(input => input.Name.Text)];
        double[]? baseShares = CanEstimateVerdict ? EstimateShares(scenario) : null;
        (List<string> estimated, List<EstimatedReversal> reversals, List<SkippedVariant> skipped) = ([], [], []);
        List<(string Name, string Assumption, string Instead)> simulated = [];
        foreach ((string name, string input, string instead) in ModelVariants.List(inputs))
        {
            try
            {
                // Plan the variant, also under each condition with a chance, only to see whether that throws.
                Scenario[] varied = [.. scenario.Chances.VariantsUnder(name).Prepend(name).Select(ResolveVariant)];
                Plan.Of(file with { Scenarios = varied });
                if (baseShares is null || EstimateShares(varied[0]) is not { } variedShares)
                {
                    simulated.Add((name, input, instead));
                    continue;
                }

                estimated.Add(name);
                reversals.AddRange(FindReversals(name, baseShares, variedShares));
            }
            catch (ScenarioException error)
            {
                skipped.Add(new SkippedVariant(name, error.Problem));
            }
        }

        // Variants under 'assumed' are always simulated. Estimate their divergence too, so that the list of estimated
        // verdict reversals is complete.
        IEnumerable<Assumption> changingStudy = source.Text.Assumed.Select(assumption =>
            assumption with { Instead = [.. assumption.Instead.Where(alternative => alternative.Study is not null)] });
        foreach ((string name, _, _) in ModelVariants.List(changingStudy))
        {
            // Without an estimate for the base case, there is no verdict to reverse.
            if (baseShares is null) continue;
            Scenario varied = ResolveVariant(name);
            if (EstimateShares(varied) is not { } variedShares) continue;
            // Leave out the sets that override the assumption.
            reversals.AddRange(FindReversals(name, baseShares, variedShares)
                .Where(reversal => !varied.CancelledOverrides
                .Any(cancelled => cancelled.Set == reversal.Set || cancelled.Set == reversal.Reference)));
        }

        VariantsToSimulate = simulated;
        Result = new VariedInputs([.. simulated.Select(entry => entry.Name)], estimated, reversals, skipped);

        Scenario ResolveVariant(string variant) => new ScenarioResolver(files, scenario.Format)
            .Resolve(source.Text with { Seeds = [scenario.Seeds[0]] }, variant);
    }

    /// <summary>The variants that need simulation.</summary>
    public IReadOnlyList<(string Name, string Assumption, string Instead)> VariantsToSimulate { get; }

    /// <summary>The names of inputs that do not apply to this study, and so are not varied.</summary>
    public IReadOnlyList<string> UnusedInputs { get; }

    public VariedInputs Result { get; }

    /// <summary>The estimates alone, as a result without runs.</summary>
    public ScenarioResult EstimatesAsResult => new()
    {
        Scenario = scenario.Name,
        Question = scenario.Question,
        AssumedValues = AssumedValues.In(Plan.OnePerSet(scenario)),
        Nodes = scenario.Nodes.Count,
        Seeds = 0,
        Runs = 0,
        PlannedRuns = 0,
        Sets = [.. scenario.Sets.Select(set => set.Name)],
        Arms = [.. scenario.Arms.Select((arm, i) =>
            arm with { IsInFlowGo = FlowGoRules.FindGaps(scenario, scenario.Sets[i]) is [] })],
        ScheduleEstimates = StudyEstimates.Of(scenario).WithInputEffects(),
        Joiners = scenario.Study?.Joiners is [_, ..] joiners ? joiners : null,
        Sensitivity = new SensitivityResult([]) { Inputs = Result, NotVaried = UnusedInputs },
    };

    /// <summary>
    /// Whether the estimate from the rollout schedule can replace simulation. The estimate ignores halts, so
    /// <c>decides</c> must name nothing but divergence. Also, operators must not restart verification nodes, as that
    /// can halt sealing without a diverged execution node.
    /// </summary>
    private bool CanEstimateVerdict => StudyEstimates.Of(scenario).All.Count > 0
        && scenario.Decides.All(metric => metric.Text == WindowMetrics.DivergedExecutionShare.Name)
        && !scenario.HasRunbook && !scenario.Study!.ArmMechanisms.Any(arm => arm.SwapsVerifiers);

    /// <summary>The analysis for an upgrade study; null for other scenarios.</summary>
    public static InputSensitivity? Of(ScenarioFile file, Scenario scenario) =>
        scenario.Study?.Source is { } source ? new InputSensitivity(file, scenario, source) : null;

    private static PlannedRun FirstRun(Scenario study, int arm) =>
        Plan.CreatePlannerForSet(study, study.Sets[arm], checksInvariants: false)(study.Seeds[0]);

    /// <summary>
    /// The estimated fraction of execution nodes that diverge, per parameter set; null if any set needs simulation.
    /// </summary>
    private double[]? EstimateShares(Scenario study)
    {
        IReadOnlyList<ScheduleEstimate> baseEstimates = StudyEstimates.Of(scenario).All;
        double?[] shares = [.. scenario.Sets.Select(EstimateShare)];
        return shares.Contains(null) ? null : [.. shares.OfType<double>()];

        double? EstimateShare(ParameterSet set, int arm)
        {
            if (baseEstimates.FirstOrDefault(estimate => estimate.Set == set.Name) is { } baseEstimate)
                return ScheduleEstimator.Estimate(study, arm, baseEstimate.Schedules)?.Share;
            return WindowValues.RulesOutDivergence(FirstRun(study, arm).Spec) ? 0 : null;
        }
    }

    /// <summary>The arms whose verdict against the first one differs between the base case and a variant.</summary>
    private IEnumerable<EstimatedReversal> FindReversals(string variant, double[] baseShares, double[] variedShares) =>
        from arm in Enumerable.Range(1, baseShares.Length - 1)
        let reversal = new EstimatedReversal(variant, scenario.Sets[arm].Name, scenario.Sets[0].Name,
            JudgeArm(baseShares, arm), JudgeArm(variedShares, arm))
        where reversal.Verdict != reversal.Assumed
        select reversal;

    private VerdictKind JudgeArm(double[] shares, int arm)
    {
        double baseline = shares[0];
        if (Math.Abs(shares[arm] - baseline) <= scenario.Criteria.Get(WindowMetrics.DivergedExecutionShare).Margin
            .InUnit(baseline))
            return VerdictKind.Equivalent;
        return shares[arm] < baseline ? VerdictKind.Better : VerdictKind.Worse;
    }
}
