using System.Threading;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;
using static System.StringComparison;

namespace FlowSim.Scenarios.Comparing;

/// <summary>The <c>sensitivity</c> command: ranks model assumptions by their effect on a scenario's result.</summary>
/// <remarks>Varies one assumption at a time, then combines all changes that lower the result, and all that raise it.
/// </remarks>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class SensitivityCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Whether to only estimate divergence from the rollout schedule, without simulating.</summary>
    public bool OnlyEstimates { get; init; }

    /// <summary>Simulates the missing runs and analyses each scenario.</summary>
    /// <returns>An <see cref="ExitCode"/>; an assumption that reverses or may reverse a verdict counts as a missed
    /// expectation.</returns>
    /// <exception cref="ScenarioException">Invalid input; nothing was written.</exception>
    public int Run(CancellationToken cancel) =>
        ModelVariants.VaryEachScenario(options, RejectIfNothingToVary, (file,
            scenario) => Vary(file, scenario, cancel));

    private void RejectIfNothingToVary(Scenario scenario)
    {
        // Assumptions are varied only in the base case, so that must measure the primary metrics.
        QuestionRules.RejectWithoutBaseCase("a sensitivity analysis", scenario);
        if (OnlyEstimates && !HasEstimates(scenario))
            throw new ScenarioException("--estimate: the estimate from the schedule applies to no set of scenario "
                + $"{scenario.Name}; it needs an 'upgrade-study' under hcu with a steady load and without a bug, "
                + "faults, 'max-version', 'early', 'outdated', 'recovery', restarts with 'for' or 'of', or very "
                + "frequent restarts or restores, and backups at most ten times as old as the rollout is long (10m for "
                + "a rollout under an hour); the manual lists all conditions; leave out --estimate to simulate");
        if (scenario.Assumed.Count == 0 && scenario.Study?.Source is null)
            throw new ScenarioException($"scenario {scenario.Name}: neither it nor its profile lists model "
                + "assumptions; add them under 'assumed'");
    }

    private static bool HasEstimates(Scenario scenario) =>
        scenario.Study?.Source is not null && StudyEstimates.Of(scenario).All.Count > 0;

    private int Vary(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        var inputs = InputSensitivity.Of(file, scenario);
        ScenarioResult? estimates = HasEstimates(scenario) ? inputs!.EstimatesAsResult : null;
        if (estimates is not null) new TerminalExporter(output, columns) { IsShort = options.PrintsOnlyAnswer }
            .PrintQuestionAndProblems(estimates);
        ModelVariants? variants = OnlyEstimates ? null : ModelVariants.Of(file, scenario, inputs);
        // The estimates are the whole answer if no variant is to be simulated.
        if (variants is null || (estimates is not null && !variants.Names.Any()))
        {
            options.OnResult?.Invoke(ResultText.WithAnswer(estimates!));
            return ExitCode.Ok;
        }

        if (!variants.Names.Any())
            throw new ScenarioException($"scenario {scenario.Name}: it sets all assumed values itself, so nothing "
                + "varies; add other assumptions under 'assumed'");
        // The first pass varies one assumption at a time. Its results decide which combined variants the second adds.
        int code = SimulateVariants(isSecondPass: false);
        return code > ExitCode.ExpectationMissed ? code : SimulateVariants(isSecondPass: true);

        int SimulateVariants(bool isSecondPass)
        {
            Batch batch = new(file.With(scenario, variants.Names), options, output, error, columns)
            {
                ReportFileNames = ReportFiles.NamesOf(ReportingCommands.Sensitivity),
                IsContinued = isSecondPass,
                PublishesFailures = isSecondPass,
                Variants = [.. variants.Names],
            };
            PlannedRun[] runs = [.. batch.Plan.Where(run => run.Scenario.Name.Equals(scenario.Name, Ordinal))];
            if (!isSecondPass) ModelVariants.PrintCost(runs, batch, options, output);
            foreach (ScenarioRuns simulated in batch.Simulate(runs, cancel))
            {
                if (isSecondPass)
                {
                    batch.Export(
                        Evaluator.Evaluate(simulated, _ => VariantEvaluation.Sensitivity(simulated, variants)));
                    continue;
                }

                // Only the assumptions that the file or its profile lists are combined.
                var oneAtATime = variants.KeepListed(variants.BuildStudy(simulated));
                variants.AddExtremes(oneAtATime);
            }

            return batch.Finish();
        }
    }
}

/// <summary>The <c>robustness</c> command: simulates every set under every combination of condition and varied
/// assumption.</summary>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class RobustnessCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Runs the command.</summary>
    /// <returns>An <see cref="ExitCode"/>; a variant that reverses a verdict counts as a missed expectation.</returns>
    /// <exception cref="ScenarioException">Invalid input; nothing was written.</exception>
    public int Run(CancellationToken cancel) =>
        ModelVariants
            .VaryEachScenario(options, Validate, (file, scenario) => SimulateCombinations(file, scenario, cancel));

    private static void Validate(Scenario scenario)
    {
        IReadOnlyList<string> metrics = scenario.Criteria.WithDefaultPrimary.Decides;
        if (metrics.All(metric => MetricCatalogue.Named(metric).Criterion.IsHigherGood is null))
            throw new ScenarioException($"scenario {scenario.Name}: {metrics[0]} has no preferred direction, so it has "
                + "no worst case; add another metric under 'decides'");
    }

    private int SimulateCombinations(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        ModelVariants varied = new(file, scenario);
        // The empty name stands for no condition, or no varied assumption.
        string[] names =
        [
            .. from condition in scenario.Conditions.Prepend("")
               from assumptionVariant in varied.Names.Prepend("")
               let name = string.Join(',', ((string[])[condition, assumptionVariant]).Where(part => part.Length > 0))
               where name.Length > 0
               select name,
        ];
        if (names.Length == 0)
            throw new ScenarioException($"scenario {scenario.Name} has nothing to vary; add entries under "
                + "'conditions' or 'assumed'");
        Batch batch = new(file.With(scenario, names), options, output, error, columns)
        {
            ReportFileNames = ReportFiles.NamesOf(ReportingCommands.Robustness),
            Variants = names,
            PublishesFailures = true,
        };
        PlannedRun[] runs = [.. batch.Plan.Where(run => run.Scenario.Name.Equals(scenario.Name, Ordinal))];
        ModelVariants.PrintCost(runs, batch, options, output);
        foreach (ScenarioRuns simulated in batch.Simulate(runs, cancel))
            batch.Export(Evaluator.Evaluate(simulated, _ => VariantEvaluation.Robustness(simulated, varied)));
        return batch.Finish();
    }
}
