using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Simulates the candidate models among which <c>flowsim fit</c> chooses. Each differs from a base model in
/// one thing: an alternative to one of the profile's assumptions, or another level of an unknown flag or
/// gain.</summary>
/// <remarks>Alternatives run as model variants of one scenario, and levels as the sets of a second. Only consensus
/// nodes are simulated, as no other role affects block intervals. The profile and the scenarios are written to files,
/// so that users can inspect and run them.</remarks>
/// <param name="measured">What the data show without simulation.</param>
/// <param name="seeds">Runs of each model.</param>
/// <param name="options">Run options; their file is the generated scenario.</param>
/// <param name="output">Receives progress.</param>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class CandidateModels(
    KnownNetwork measured, int seeds, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    /// <summary>Block intervals per simulated run.</summary>
    public const int IntervalsPerRun = 1_000;

    private const int WarmupViews = 100;

    /// <summary>
    /// Views per run, with some to spare: the last blocks are not finalized when the run ends, and some views fail.
    /// </summary>
    private const int ViewsPerRun = WarmupViews + IntervalsPerRun + 20;

    /// <summary>Passed instead of the index of the varied assumption or parameter, to get the base model.</summary>
    private const int NoneVaried = -1;

    private const string Heading = "# 'flowsim fit' overwrites this file. Copy it before you edit it.";
    private const string AssumedScenario = "as-assumed";
    private const string VariedScenario = "other-parameters";
    private const string BaseSet = "measured";
    private const string NoOtherRoles = "collection: 0, execution: 0, verification: 0, access: 0";

    /// <summary>Profile sections that do not affect consensus.</summary>
    private static readonly string[] NonConsensusSections = ["pipeline", "protocol"];

    /// <summary>
    /// Varies a base model in one assumption or parameter at a time, and simulates the uncached runs.
    /// </summary>
    /// <param name="parameters">The nodes' parameters.</param>
    /// <param name="baseChoices">The base model: the index of its choice for each assumption, then for each unknown
    /// parameter. Missing entries are 0.</param>
    /// <param name="needsRuns">False if the models' settings suffice, without simulation.</param>
    /// <param name="cancel">Cancels; finished runs are kept.</param>
    /// <returns>
    /// The candidate models of each assumption and then each parameter, and an <see cref="ExitCode"/> that tells
    /// whether runs are missing.
    /// </returns>
    /// <exception cref="ScenarioException">The profile has no assumptions to test.</exception>
    public (IReadOnlyList<UncertainAssumption> Assumptions, int Code) Simulate(YamlMapping profile,
        NodeParameters parameters, IReadOnlyList<int> baseChoices, bool needsRuns, CancellationToken cancel)
    {
        YamlMapping sections = KeepConsensusSections(profile);
        int assumptionCount = (sections.Find("assumed") as YamlList)?.Items.Count ?? 0;
        if (assumptionCount == 0)
            throw new ScenarioException("--profile: this profile has no assumption that these data could test; list "
                + "alternatives for its network or processing times under 'assumed'");
        IReadOnlyList<UnknownParameter> unknown = parameters.Unknown;
        (string, YamlMapping)[] levelSets = needsRuns ? [.. ListLevelSets()] : [];
        ScenarioFile file = WriteAndLoad(options.File, sections,
            (AssumedScenario, [(BaseSet, ParametersWith(NoneVaried, level: 0))]), (VariedScenario, levelSets));

        IReadOnlyList<Assumption> assumed = file.Scenarios[0].Assumed;
        string[][] namesByChoice = [.. assumed.Select((assumption, i) =>
            Enumerable.Range(0, assumption.Instead.Count + 1).Select(choice => NameOf(AssumedScenario, i, choice))
                .ToArray())];
        string baseScenario = NameOf(AssumedScenario, NoneVaried, choice: 0);
        string levelScenario = NameOf(VariedScenario, NoneVaried, choice: 0);
        string[] wanted = [.. namesByChoice.SelectMany(names => names)
            .Concat(levelSets.Length > 0 ? [levelScenario] : []).Distinct()];
        // Load the file again, with the model variants that it does not list.
        file = ScenarioFile
            .Of(file.Files, extraVariants: [.. wanted.Where(name => name is not (AssumedScenario or VariedScenario))]);
        (Dictionary<(string, string), Candidate> candidates, int code) =
            BuildCandidates(file, options, wanted, needsRuns, cancel);
        if (code != ExitCode.Ok) return ([], code);
        return ([.. assumed.Select(FromAssumption), .. needsRuns ? unknown.Select(FromParameter) : []], code);

        int BaseLevelOf(int parameter) => baseChoices.ElementAtOrDefault(assumptionCount + parameter);

        string SetOf(int parameter, int level) => level == BaseLevelOf(parameter)
            ? BaseSet
            : FormattableString.Invariant($"{unknown[parameter].Key.ToLowerInvariant()}-{level}");

        YamlMapping ParametersWith(int varied, int level) => parameters.ForCandidate(
            [.. unknown.Select((parameter, i) => parameter.Levels[i == varied ? level : BaseLevelOf(i)])]);

        IEnumerable<(string Name, YamlMapping Parameters)> ListLevelSets() =>
            from parameter in Enumerable.Range(0, unknown.Count)
            from level in Enumerable.Range(0, unknown[parameter].Levels.Count)
            where level != BaseLevelOf(parameter)
            select (SetOf(parameter, level), ParametersWith(parameter, level));

        // Names a scenario's variant. Choice 0 keeps an assumption as it is, and choice n takes its nth alternative.
        string NameOf(string scenario, int varied, int choice)
        {
            string variant = ScenarioVariants.NameOf(
                from entry in assumed.Index()
                let chosen = entry.Index == varied ? choice : baseChoices.ElementAtOrDefault(entry.Index)
                where chosen > 0
                select (entry.Item.Name.Text, entry.Item.Instead[chosen - 1].Name.Text));
            return ScenarioVariants.NameIn(scenario, variant.Length > 0 ? variant : null);
        }

        UncertainAssumption FromAssumption(Assumption assumption, int i)
        {
            Candidate[] choices = [.. namesByChoice[i].Select((name, choice) => candidates[(name, BaseSet)] with
            {
                Name = choice == 0 ? Candidate.Assumed : assumption.Instead[choice - 1].Name.Text,
            })];
            return new(assumption.Name.Text, assumption.Because, choices, baseChoices.ElementAtOrDefault(i),
                FindVariedProcessingTime(assumption, sections));
        }

        UncertainAssumption FromParameter(UnknownParameter parameter, int i)
        {
            Candidate[] choices = [.. parameter.Levels.Select(
                (_, level) => candidates[(level == BaseLevelOf(i) ? baseScenario : levelScenario, SetOf(i, level))])];
            return new(parameter.Key, "it was not given", choices, BaseLevelOf(i), ProcessingTime: null)
            {
                Parameter = parameter,
            };
        }
    }

    /// <summary>Simulates a fitted profile without varying it.</summary>
    /// <returns>Null and one of <see cref="ExitCode"/> if runs are missing.</returns>
    public (Candidate? Runs, int Code) SimulateFitted(YamlMapping profile, bool needsRuns, CancellationToken cancel)
    {
        string path = CheckPathOf(options.File);
        ScenarioFile file =
            WriteAndLoad(path, KeepConsensusSections(profile), (AssumedScenario, [(BaseSet, Yaml.Mapping())]));
        (Dictionary<(string, string), Candidate> candidates, int code) =
            BuildCandidates(file, options with { File = path }, [AssumedScenario], needsRuns, cancel);
        return (code == ExitCode.Ok ? candidates[(AssumedScenario, BaseSet)] : null, code);
    }

    /// <summary>
    /// Simulates the named scenarios if runs are needed, and returns their candidate models by scenario and set.
    /// </summary>
    private (Dictionary<(string, string), Candidate> Candidates, int Code) BuildCandidates(
        ScenarioFile file, RunOptions runOptions, string[] scenarios, bool needsRuns, CancellationToken cancel)
    {
        // Suppress the notes on the plan: they would be about files that the user did not write.
        Batch batch =
            new(file, runOptions, output, error, columns) { PrintsPage = false, IsContinued = true, Variants = [] };
        PlannedRun[] chosen = [.. batch.Plan.Where(run => scenarios.Contains(run.Scenario.Name))];
        Dictionary<(string, string), Candidate> candidates = [];
        foreach (PlannedRun run in chosen)
            candidates.TryAdd((run.Scenario.Name, run.Set.Name), new Candidate(run.Set.Name, run.Scenario, []));
        if (!needsRuns) return (candidates, ExitCode.Ok);
        foreach (ScenarioRuns runs in batch.Simulate(chosen, cancel))
        {
            foreach (IGrouping<string, Measurement> set in runs.Completed.GroupBy(
                run => run.Run.Set.Name, run => run.Record.Measurement))
                candidates[(runs.Scenario.Name, set.Key)] = new Candidate(set.Key, runs.Scenario, [.. set]);
        }

        return (candidates, batch.Finish());
    }

    /// <summary>The scenario files and profiles that a fit writes.</summary>
    public static string[] FilesOf(string file) =>
        [file, ProfilePathOf(file), CheckPathOf(file), ProfilePathOf(CheckPathOf(file))];

    private static string CheckPathOf(string file) => Path.ChangeExtension(file, null) + "-check.yaml";

    private static string ProfilePathOf(string file) => Path.ChangeExtension(file, null) + "-profile.yaml";

    /// <summary>Writes and loads a scenario file with its profile. Scenarios without sets are left out.</summary>
    private ScenarioFile WriteAndLoad(string path, YamlMapping profile,
        params (string Name, (string Name, YamlMapping Parameters)[] Sets)[] scenarios)
    {
        string profilePath = ProfilePathOf(path);
        long seconds = Math.Max(1, (long)Math.Round(ViewsPerRun * measured.ViewSeconds));
        NewFile.ReplaceText(profilePath, $"{Heading}\n{BlockText.Format(profile)}");
        StringBuilder text = new($"{Heading.TrimEnd('.')}; 'flowsim run' runs it.\nformat: 2\nscenarios:\n");
        foreach ((string name, (string Name, YamlMapping Parameters)[] sets) in scenarios)
        {
            if (sets.Length == 0) continue;
            text.Append(FormattableString.Invariant($$"""
                  - name: {{name}}
                    question: Which block intervals does this model produce?
                    profile: {{Quote.Yaml(Path.GetFileName(profilePath))}}
                    nodes: { consensus: {{measured.Leaders}}, {{NoOtherRoles}} }
                    epoch: { views: {{ViewsPerRun}}, target-duration: {{seconds}}s }
                    seeds: 1..{{seeds}}
                    duration: { epochs: 1 }
                    warmup-views: {{WarmupViews}}
                    sets:

                """));
            foreach ((string set, YamlMapping parameters) in sets)
                text.Append($"      - name: {set}\n{BlockText.Format(parameters)}".TrimEnd()
                    .Replace("\n", "\n        ")).Append('\n');
        }

        NewFile.ReplaceText(path, text.ToString());
        return ScenarioFile.Load(path);
    }

    /// <summary>Seconds between the blocks of a simulated run.</summary>
    public static double[] BlockIntervalsOf(Measurement run) =>
        [.. ViewRow.BlockIntervals(run.Views.Rows.Where(view => view.View > WarmupViews)).Take(IntervalsPerRun)];

    /// <summary>
    /// The processing time that an assumption varies, with its median in each candidate model. Null unless all
    /// alternatives vary that one time and nothing else.
    /// </summary>
    private static UncertainProcessingTime? FindVariedProcessingTime(Assumption assumption, YamlMapping sections)
    {
        YamlEntry?[] variedTimes = [.. assumption.Instead.Select(OnlyProcessingTimeOf)];
        if (variedTimes[0] is not { Key.Text: var key } || variedTimes.Any(cost => !YamlEdit.HasText(cost?.Key, key)))
            return null;
        // The profile sets its own value under `processing`, or in a calibration.
        YamlNode? assumedTime = (sections.Find("processing") as YamlMapping)?.Find(key)
            ?? sections.Find("calibration")?.ItemsOrSelf.OfType<YamlMapping>()
                .FirstOrDefault(mapping => YamlEdit.HasText(mapping.Find("constant"), key))?.Find("cost");
        return assumedTime is null ? null
            : new UncertainProcessingTime([.. variedTimes.Select(cost => cost!.Value).Prepend(assumedTime)
                .Select(MedianOf)]);
    }

    private static YamlEntry? OnlyProcessingTimeOf(ModelVariant variant) =>
        variant.Model.Entries is [{ Key.Text: "processing", Value: YamlMapping { Entries: [var only] } }] ? only : null;

    private static double MedianOf(YamlNode cost) =>
        new SimDuration(Distributions.OfDurations.Read(cost).Body[Quantiles.Bins / 2]).TotalSeconds;

    /// <summary>Removes the sections that do not affect consensus, and the assumptions about them.</summary>
    private static YamlMapping KeepConsensusSections(YamlMapping profile) => profile with
    {
        Entries = [.. profile.Entries.Where(entry => !IsNonConsensus(entry)).Select(entry => entry.Key.Text is "assumed"
            ? entry with { Value = KeepConsensusAssumptions((YamlList)entry.Value) }
            : entry)],
    };

    private static YamlList KeepConsensusAssumptions(YamlList assumed) => assumed with
    {
        Items = [.. assumed.Items.Cast<YamlMapping>().Where(mapping =>
            !((YamlList)mapping.Find("instead")!).Items.Cast<YamlMapping>()
                .Any(alternative => alternative.Entries.Any(IsNonConsensus)))],
    };

    private static bool IsNonConsensus(YamlEntry entry) => NonConsensusSections.Contains(entry.Key.Text);
}

/// <summary>An uncertain assumption, with a candidate model for each alternative.</summary>
/// <param name="Because">Why it is uncertain.</param>
/// <param name="Choices">The assumption itself, then its alternatives.</param>
/// <param name="BaseChoice">The index of the choice in the base model, which is held fixed while other assumptions
/// vary.</param>
/// <param name="ProcessingTime">The only processing time in which the choices differ; otherwise null.</param>
internal sealed record UncertainAssumption(
    string Name, string Because, IReadOnlyList<Candidate> Choices, int BaseChoice,
    UncertainProcessingTime? ProcessingTime)
{
    /// <summary>
    /// The unknown flag or controller gain that the choices vary; null if they vary a profile's assumption.
    /// </summary>
    public UnknownParameter? Parameter { get; init; }
}

/// <summary>A candidate model.</summary>
/// <param name="Scenario">Its scenario.</param>
/// <param name="Runs">The measurements of its simulated runs.</param>
internal sealed record Candidate(string Name, Scenario Scenario, IReadOnlyList<Measurement> Runs)
{
    /// <summary>The name of the candidate that keeps the profile's own assumption.</summary>
    public const string Assumed = "as assumed";
}

/// <summary>An unknown processing time. It may have any value between the simulated ones.</summary>
/// <param name="Medians">Its median in each candidate model, in seconds.</param>
internal sealed record UncertainProcessingTime(IReadOnlyList<double> Medians);
