using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using static System.StringComparison;

namespace FlowSim.Scenarios.Running;

/// <summary>The verb <c>sensitivity</c>: which assumption about a world moves a scenario's answer most.</summary>
/// <remarks>Assumptions are set otherwise one at a time. Then all that lower the answer are at once, and all that raise
/// it.</remarks>
/// <param name="options">What to run, and where it is kept.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class SensitivityCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Whether to end after the estimates from the schedule, without simulating.</summary>
    public bool OnlyEstimates { get; init; }

    /// <summary>Makes the runs that are missing, and varies the world scenario by scenario.</summary>
    /// <returns>One of <see cref="ExitCode"/>: an assumption that turns an answer, or may, is a missed expectation.
    /// </returns>
    /// <exception cref="ScenarioException">A mistake in the input; nothing was written.</exception>
    public int Run(CancellationToken cancel) =>
        VariedWorlds.ForEach(options, RefuseFixed, (file, scenario) => Vary(file, scenario, cancel));

    private void RefuseFixed(Scenario scenario)
    {
        if (OnlyEstimates && !HasEstimates(scenario))
            throw new ScenarioException("--estimate: the estimate from the schedule applies to no set of scenario "
                + $"{scenario.Name}; it needs an 'upgrade-study' under hcu with a steady load and without a bug, "
                + "faults, 'max-version', 'early', 'outdated', 'recovery' or very frequent restarts or restores; "
                + "leave out --estimate to simulate");
        if (scenario is { Assumed.Count: 0, StudySource: null })
            throw new ScenarioException($"scenario {scenario.Name}: neither it nor its profile lists model "
                + "assumptions; add them under 'assumed'");
    }

    private static bool HasEstimates(Scenario scenario) =>
        scenario.StudySource is not null && StudyEstimates.Of(scenario).All.Count > 0;

    private int Vary(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        var inputs = InputSensitivity.Of(file, scenario);
        ScenarioResult? estimates = HasEstimates(scenario) ? inputs!.WithoutRuns : null;
        if (estimates is not null) StatementWriter.WriteTerminal(output, ResultText.Of(estimates), columns);
        VariedWorlds? worlds = OnlyEstimates ? null : VariedWorlds.Of(file, scenario, inputs);
        if (worlds is null || (estimates is not null && !worlds.Names.Any()))
        {
            options.OnResult?.Invoke(ResultText.WithAnswer(estimates!));
            return ExitCode.Ok;
        }

        if (!worlds.Names.Any())
            throw new ScenarioException($"scenario {scenario.Name}: it sets all assumed values itself, so nothing "
                + "varies; add other assumptions under 'assumed'");
        int code = Make(isLast: false);
        return code > ExitCode.ExpectationMissed ? code : Make(isLast: true);

        int Make(bool isLast)
        {
            Batch batch = new(file.With(scenario, worlds.Names), options, output, error, columns)
            {
                IsContinued = isLast,
                PublishesFailures = isLast,
                Worlds = [.. worlds.Names],
            };
            PlannedRun[] runs = [.. batch.Plan.Where(run => run.Scenario.Name.Equals(scenario.Name, Ordinal))];
            if (!isLast) VariedWorlds.TellCost(runs, batch, options, output);
            foreach (OnRecord on in batch.Simulate(runs, cancel))
            {
                if (isLast) batch.Export(Evaluation.Of(on, _ => VariantEvaluation.Sensitivity(on, worlds)));
                else worlds.AddExtremes(worlds.Listed(worlds.StudyOf(on)));
            }

            return batch.Finish();
        }
    }
}

/// <summary>The verb <c>robustness</c>: every set under every condition with every assumption otherwise.</summary>
/// <param name="options">What to run, and where it is kept.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class RobustnessCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Makes the runs that are missing, scenario by scenario.</summary>
    /// <returns>One of <see cref="ExitCode"/>: a world that turns an answer is a missed expectation.</returns>
    /// <exception cref="ScenarioException">A mistake in the input; nothing was written.</exception>
    public int Run(CancellationToken cancel) =>
        VariedWorlds.ForEach(options, Refuse, (file, scenario) => Try(file, scenario, cancel));

    private static void Refuse(Scenario scenario)
    {
        IReadOnlyList<string> metrics = scenario.Criteria.Deciding.Decides;
        if (metrics.All(metric => MetricCatalogue.Named(metric).Criterion.IsHigherGood is null))
            throw new ScenarioException($"scenario {scenario.Name}: {metrics[0]} has no preferred direction, so it has "
                + "no worst case; add another metric under 'decides'");
    }

    private int Try(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        VariedWorlds varied = new(file, scenario);
        string[] worlds =
        [
            .. from condition in scenario.Conditions.Prepend("")
               from instead in varied.Names.Prepend("")
               let world = string.Join(',', ((string[])[condition, instead]).Where(part => part.Length > 0))
               where world.Length > 0
               select world,
        ];
        if (worlds.Length == 0)
            throw new ScenarioException($"scenario {scenario.Name} has nothing to vary; add entries under "
                + "'conditions' or 'assumed'");
        Batch batch = new(file.With(scenario, worlds), options, output, error, columns)
        {
            Worlds = worlds,
            PublishesFailures = true,
        };
        PlannedRun[] runs = [.. batch.Plan.Where(run => run.Scenario.Name.Equals(scenario.Name, Ordinal))];
        VariedWorlds.TellCost(runs, batch, options, output);
        foreach (OnRecord on in batch.Simulate(runs, cancel))
            batch.Export(Evaluation.Of(on, _ => VariantEvaluation.Robustness(on, varied)));
        return batch.Finish();
    }
}

/// <summary>The worlds in which assumptions of a scenario are otherwise.</summary>
internal sealed class VariedWorlds
{
    private readonly List<(string Name, string Assumption, string Instead)> worlds = [];
    private readonly List<CombinedVariant> combined = [];

    /// <summary>Sets one assumption otherwise at a time.</summary>
    public VariedWorlds(
        ScenarioFile file, Scenario scenario, params IEnumerable<(string Name, string Assumption, string Instead)> more)
    {
        worlds.AddRange(Of(scenario.Assumed).Concat(more));
        ILookup<string, string> runs = Plan.Of(file.With(scenario, Names))
            .ToLookup(run => run.Scenario.Name, run => run.Id, StringComparer.Ordinal);
        bool IsSame(string world) =>
            runs[OtherWorlds.NameIn(scenario.Name, world)].SequenceEqual(runs[scenario.Name], StringComparer.Ordinal);
        NotVaried = [.. worlds.Where(world => IsSame(world.Name)).Select(world => world.Assumption)
            .Distinct(StringComparer.Ordinal)];
        worlds.RemoveAll(world => IsSame(world.Name));
    }

    /// <summary>The variants of the assumptions, and those of a study's inputs that need runs.</summary>
    public static VariedWorlds Of(ScenarioFile file, Scenario scenario, InputSensitivity? inputs)
    {
        if (inputs is null) return new VariedWorlds(file, scenario);
        try
        {
            VariedWorlds all = new(file, scenario, inputs.Simulated);
            all.NotVaried = [.. all.NotVaried, .. inputs.Unused];
            all.Inputs = inputs.Result with
            {
                Simulated = [.. inputs.Result.Simulated.Intersect(all.Names, StringComparer.Ordinal)],
            };
            return all;
        }
        catch (ScenarioException wrong) when (inputs.Simulated.Count > 0)
        {
            // The inputs can take a file beyond the limit on runs.
            return new VariedWorlds(file, scenario)
            {
                Inputs = inputs.Result with
                {
                    Simulated = [],
                    Skipped = [.. inputs.Result.Skipped,
                        .. inputs.Result.Simulated.Select(name => new SkippedVariant(name, wrong.Problem))],
                },
            };
        }
    }

    /// <summary>A variant for each alternative of each assumption.</summary>
    public static IEnumerable<(string Name, string Assumption, string Instead)> Of(IEnumerable<Assumption> assumed) =>
        from one in assumed
        from other in one.Instead
        select (OtherWorlds.NameOf((one.Name.Text, other.Name.Text)), one.Name.Text, other.Name.Text);

    /// <summary>Says how many runs of a scenario and of a batch's variants are not cached, and their likely time.
    /// </summary>
    public static void TellCost(PlannedRun[] runs, Batch batch, RunOptions options, TextWriter output)
    {
        RecordStore known = RecordStore.In(options.Out, _ => { });
        PlannedRun[] missing = [.. runs.Concat(batch.Elsewhere(runs)).Where(run => !known.Has(run.Id))];
        if (missing.Length == 0) return;
        output.Write(FormattableString.Invariant($"{runs[0].Scenario.Name}: {missing.Length} runs in ")
            + FormattableString.Invariant($"{batch.Worlds!.Count + 1} cases, ")
            + $"{LikelyTime.Text(missing, options.Workers)}\n");
    }

    /// <summary>Checks all selected scenarios, and then varies one after the other.</summary>
    /// <returns>The gravest exit code.</returns>
    public static int ForEach(RunOptions options, Action<Scenario> check, Func<ScenarioFile, Scenario, int> vary)
    {
        var file = ScenarioFile.Load(options.File);
        Scenario[] scenarios = [.. options.Selection.Of(Plan.Of(file)).Select(run => run.Scenario).Distinct()];
        if (Array.Find(scenarios, one => !one.ComparesSets) is { } cells)
            throw new ScenarioException($"scenario {cells.Name} is a {cells.CellKind}, which has no single answer; "
                + "choose another with --scenario");
        Array.ForEach(scenarios, scenario => CommitteeFormat.RefuseFor("A test of the assumptions", scenario));
        Array.ForEach(scenarios, check);
        return scenarios.Aggregate(ExitCode.Ok, (code, scenario) =>
            code > ExitCode.ExpectationMissed ? code : Math.Max(code, vary(file, scenario)));
    }

    /// <summary>What the worlds are called.</summary>
    public IEnumerable<string> Names => worlds.Select(world => world.Name);

    /// <summary>Assumptions whose values the scenario sets itself.</summary>
    public IReadOnlyList<string> NotVaried { get; private set; }

    /// <summary>How a study's own inputs are varied; null if they are not.</summary>
    public VariedInputs? Inputs { get; private set; }

    /// <summary>Whether a variant, under any condition, is of an input that <c>assumed</c> does not list.</summary>
    public bool IsOfInput(string? world) =>
        world?.Split(',').Intersect(Inputs?.Simulated ?? [], StringComparer.Ordinal).Any() == true;

    /// <summary>The answers without those variants, as they decide the exit code.</summary>
    public SensitivityStudy Listed(SensitivityStudy study) => study with
    {
        Answers = [.. study.Answers.Select(answer =>
            answer with { Others = [.. answer.Others.Where(other => !IsOfInput(other.Name))] })],
    };

    /// <summary>The variants that change several assumptions at once.</summary>
    public IReadOnlyList<CombinedVariant> Combined => combined;

    /// <summary>Adds the worlds in which all assumptions lower an answer, or raise it.</summary>
    public void AddExtremes(SensitivityStudy study)
    {
        foreach (VariedAnswer answer in study.Answers)
        {
            string of = study.Answers.Count == 1 ? "" : $" {answer.Question.Metric.Name} of {answer.Question.Text}";
            foreach ((string end, IReadOnlyList<AnswerThere> otherwise) in answer.Extremes)
            {
                string name = OtherWorlds.NameOf(otherwise.Select(world => (world.Assumption, world.Instead)));
                if (Names.Contains(name, StringComparer.Ordinal)) continue;
                worlds.Add((name, VariedAnswer.Together, end + of));
                combined.Add(new CombinedVariant(end + of, name.Split(',')));
            }
        }
    }

    /// <summary>What the runs in all worlds say.</summary>
    public SensitivityStudy StudyOf(OnRecord made) => SensitivityStudy.Of(made.Comparable,
    [
        .. from world in worlds
           from other in made.Others
           where string.Equals(other.Scenario.World, world.Name, StringComparison.Ordinal)
           select new OtherRuns(world.Assumption, world.Instead, other.Comparable),
    ], made.Scenario.Criteria);
}
