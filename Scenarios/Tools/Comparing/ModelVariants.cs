using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using static System.StringComparison;

namespace FlowSim.Scenarios.Comparing;

/// <summary>The model variants that <c>sensitivity</c> and <c>robustness</c> simulate. Each gives one of a scenario's
/// assumptions an alternative (<c>Instead</c>), or combines several such changes. The static members are the steps that
/// both commands share.</summary>
internal sealed class ModelVariants
{
    private readonly List<(string Name, string Assumption, string Instead)> alternatives = [];
    private readonly List<CombinedVariant> combined = [];

    /// <summary>Varies one assumption at a time, dropping variants whose runs equal the base case's.</summary>
    public ModelVariants(
        ScenarioFile file, Scenario scenario,
        params IEnumerable<(string Name, string Assumption, string Instead)> extraVariants)
    {
        alternatives.AddRange(List(scenario.Assumed).Concat(extraVariants));
        NotApplicable = [.. List(scenario.Assumed.Where(assumption => InputFile.IsBuiltIn(assumption.Name.At.File)))
            .Select(variant => variant.Name).Where(variant => !IsApplicable(file, scenario, variant))];
        alternatives.RemoveAll(variant => NotApplicable.Contains(variant.Name));
        ScenarioFile varied = file.With(scenario, Names);
        ILookup<string, string> runs = Plan.Of(varied).ToLookup(run => run.Scenario.Name, run => run.Id);
        bool HasBaseRuns(string name) =>
            runs[ScenarioVariants.NameIn(scenario.Name, name)].SequenceEqual(runs[scenario.Name]);
        NotVaried = [.. alternatives.GroupBy(variant => variant.Assumption, variant => variant.Name)
            .Where(variants => variants.All(HasBaseRuns)).Select(variants => variants.Key), .. NotApplicable];
        // A variant whose change the parameter sets override needs no runs, but must be reported as not tested.
        alternatives.RemoveAll(variant => HasBaseRuns(variant.Name) && !IsCancelled(variant.Name));

        bool IsCancelled(string name) => varied.Scenarios.Any(candidate => candidate.CancelledOverrides.Count > 0
            && candidate.Name.Equals(ScenarioVariants.NameIn(scenario.Name, name), Ordinal));
    }

    /// <summary>
    /// The model variants for a scenario's assumptions, and for those upgrade-study inputs that need simulation.
    /// </summary>
    public static ModelVariants Of(ScenarioFile file, Scenario scenario, InputSensitivity? inputs)
    {
        if (inputs is null) return new ModelVariants(file, scenario);
        try
        {
            ModelVariants variants = new(file, scenario, inputs.VariantsToSimulate);
            variants.NotVaried = [.. variants.NotVaried, .. inputs.UnusedInputs];
            variants.Inputs = inputs.Result with
            {
                Simulated = [.. inputs.Result.Simulated.Intersect(variants.Names)],
            };
            return variants;
        }
        catch (ScenarioException error) when (inputs.VariantsToSimulate.Count > 0)
        {
            // Varying the inputs can exceed the file's run limit; report them as skipped.
            return new ModelVariants(file, scenario)
            {
                Inputs = inputs.Result with
                {
                    Simulated = [],
                    Skipped = [.. inputs.Result.Skipped,
                        .. inputs.Result.Simulated.Select(name => new SkippedVariant(name, error.Problem))],
                },
            };
        }
    }

    /// <summary>
    /// Whether a built-in profile's variant applies to a scenario and its conditions. A share of a small network may be
    /// less than one node, for example, and the user cannot edit the profile.
    /// </summary>
    private static bool IsApplicable(ScenarioFile file, Scenario scenario, string variant)
    {
        WrittenScenario text = ScenarioFormat.Section.Read(LoneScenario.Read(file.Files.Root, scenario));
        try
        {
            ScenarioResolver resolver = new(file.Files, scenario.Format);
            foreach (string name in text.Conditions.Where(condition => condition.Model.Entries.Count > 0)
                .Select(condition => $"{condition.Name.Text},{variant}").Prepend(variant))
                resolver.Resolve(text with { Seeds = [scenario.Seeds[0]] }, name);
            return true;
        }
        catch (ScenarioException error)
        {
            // An error in the user's own file is reported when the variant is planned.
            return error.At is not var (name, _, _) || !InputFile.IsBuiltIn(name);
        }
    }

    /// <summary>A variant for each alternative of each assumption.</summary>
    public static IEnumerable<(string Name, string Assumption, string Instead)> List(IEnumerable<Assumption> assumed) =>
        from assumption in assumed
        from other in assumption.Instead
        select (ScenarioVariants.NameOf((assumption.Name.Text, other.Name.Text)),
            assumption.Name.Text, other.Name.Text);

    /// <summary>Prints the number and estimated duration of the uncached runs, variants included.</summary>
    public static void PrintCost(PlannedRun[] runs, Batch batch, RunOptions options, TextWriter output)
    {
        RecordStore cache = RecordStore.In(options.Out, _ => { });
        PlannedRun[] missing = [.. runs.Concat(batch.FindVariantRuns(runs)).Where(run => !cache.Has(run.Id))];
        if (missing.Length == 0) return;
        output.Write($"{runs[0].Scenario.Name}: {Words.Count(missing.Length, "run")} to simulate, "
            + $"{LikelyTime.Text(missing, options.Workers)}\n");
    }

    /// <summary>Validates all selected scenarios, then varies each in turn.</summary>
    /// <returns>The most severe exit code.</returns>
    public static int VaryEachScenario(RunOptions options, Action<Scenario> validate,
        Func<ScenarioFile, Scenario, int> vary)
    {
        Selection everything = new(Scenario: null, Set: null, Seed: null) { Seeds = options.Selection.Seeds };
        var file = ScenarioFile.Load(options.File, everything);
        Scenario[] scenarios = [.. options.Selection.Filter(Plan.Of(file)).Select(run => run.Scenario).Distinct()];
        if (Array.Find(scenarios, scenario => !scenario.ComparesSets) is { } withoutComparison)
            throw new ScenarioException(
                $"scenario {withoutComparison.Name} is a {withoutComparison.CellKind}, which has no single answer; "
                + (withoutComparison.Study?.Strata is null ? "choose another with --scenario"
                    : "remove 'rare-cause' to vary its inputs"));
        // Reject sets with different node counts, and sweeps that have a verdict for each level.
        Array.ForEach(scenarios, scenario => CommitteeFormat.RequirePairedRuns("A test of the assumptions", scenario));
        Array.ForEach(scenarios, scenario => SweepRules.RejectIfCurve("a test of the assumptions", scenario));
        Array.ForEach(scenarios, validate);
        int code = ExitCode.Ok;
        foreach (Scenario scenario in scenarios)
        {
            // Higher exit codes are failures of the command itself.
            if (code > ExitCode.ExpectationMissed) break;
            code = Math.Max(code, vary(file, scenario));
        }

        return code;
    }

    public IEnumerable<string> Names => alternatives.Select(variant => variant.Name);

    /// <summary>
    /// The assumptions that could not be varied, for instance because the scenario sets their values itself.
    /// </summary>
    public IReadOnlyList<string> NotVaried { get; private set; }

    /// <summary>The built-in profile's variants that cannot be planned for this network. <see cref="NotVaried"/>
    /// includes them.</summary>
    internal IReadOnlyList<string> NotApplicable { get; }

    /// <summary>How an upgrade study's inputs are varied; null if they are not.</summary>
    public VariedInputs? Inputs { get; private set; }

    /// <summary>
    /// Whether a model variant changes an upgrade-study input that is not listed under the scenario's <c>assumed</c>
    /// key.
    /// </summary>
    public bool VariesStudyInput(string? variant) =>
        VariantPart.Decode(variant).Select(part => part.Text).Intersect(Inputs?.Simulated ?? []).Any();

    /// <summary>
    /// Drops the variants of study inputs not listed under <c>assumed</c>, which must not affect the exit code.
    /// </summary>
    public SensitivityStudy KeepListed(SensitivityStudy study) => study with
    {
        Answers = [.. study.Answers.Select(answer =>
            answer with { Others = [.. answer.Others.Where(other => !VariesStudyInput(other.Name))] })],
    };

    /// <summary>The variants that change several assumptions at once.</summary>
    public IReadOnlyList<CombinedVariant> Combined => combined;

    /// <summary>
    /// For each result, adds a variant that combines all assumption changes that lower it, and another for those that
    /// raise it.
    /// </summary>
    public void AddExtremes(SensitivityStudy study)
    {
        foreach (VariedAnswer answer in study.Answers)
        {
            string suffix = study.Answers.Count == 1 ? "" : $" {answer.Question.Metric.Name} of {answer.Question.Text}";
            foreach ((string extremeName, IReadOnlyList<VariantAnswer> variants) in answer.Extremes)
            {
                string name =
                    ScenarioVariants.NameOf(variants.Select(variant => (variant.Assumption, variant.Alternative)));
                if (Names.Contains(name)) continue;
                alternatives.Add((name, VariedAnswer.AllTogether, extremeName + suffix));
                combined.Add(new CombinedVariant(extremeName + suffix,
                    [.. variants
                        .Select(variant => ScenarioVariants.NameOf((variant.Assumption, variant.Alternative)))]));
            }
        }
    }

    /// <summary>Builds the sensitivity study from the runs of all variants.</summary>
    public SensitivityStudy BuildStudy(ScenarioRuns simulated) => SensitivityStudy.Of(simulated.Comparable,
    [
        .. from variant in alternatives
           from other in simulated.Variants
           where other.Scenario.Variant == variant.Name
           select new OtherRuns(variant.Assumption, variant.Instead, other.Comparable),
    ], simulated.Scenario.Criteria);
}
