using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>A scenario of the watched file, and the drafts (edited copies) made from it on the live page.</summary>
/// <remarks>The controls turn one parameter set, the base, into a candidate, which a draft adds to the file's sets,
/// together with the pins (earlier candidates). Every draft is written as YAML and parsed again, so the download always
/// matches the screen.</remarks>
internal sealed class LiveScenario
{
    public const string BaselineMovedNote = "This changes the schedule or window that all sets share. They are all "
        + "simulated again, so their numbers may differ from the saved file's.";

    private const string SetsKey = "sets";

    private readonly ScenarioFile file;
    private readonly Scenario scenario;
    private readonly YamlMapping scenarioYaml;
    private readonly IReadOnlyList<PlannedRun> plan;
    private readonly ILookup<ulong, PlannedRun> planBySeed;
    private readonly NamedSet[] sets;
    private readonly Lazy<LiveControl[]> controls;

    public LiveScenario(ScenarioFile file, Scenario scenario, IReadOnlyList<PlannedRun> filePlan)
    {
        (this.file, this.scenario) = (file, scenario);
        scenarioYaml = SeedChoice.WithSeedsWritten(file,
            (YamlMapping)ReplayLog.ApplyLogs(LoneScenario.Read(file.Files.Root, scenario), file.Files));
        plan = RunsOf(scenario, filePlan);
        planBySeed = plan.ToLookup(run => run.Spec.Seed);
        YamlMapping keys = (scenario.WithFlagKeys ?? scenarioYaml).With("seeds", scenarioYaml.Find("seeds"));
        // If the sweep applies to every set, do not offer the swept values as starting sets.
        WrittenScenario text =
            ScenarioFormat.Section.Read(IsSweepCrossed ? keys.With(SweepFormat.Sweep.Key, null) : keys);
        WrittenSeeds = text.Seeds;
        AddsSets = text.Study is { } study ? study.RareCause is null
            : scenario.Grid is null && (scenario.Map is null || AxisOfSets is not null);
        sets = [.. text.Sets.Select(set =>
            new NamedSet(set.Name, set.Parameters.With(set.Sections).With("flags", null)))];
        controls = new(() => [.. new InputControls(keys, scenario, sets, AddsSets).All]);
    }

    public string Name => scenario.Name;

    public int SeedCount => scenario.Seeds.Count;

    /// <summary>
    /// The seeds listed in the file. A <c>rare-cause</c> study simulates other seeds, derived from these.
    /// </summary>
    public IReadOnlyList<ulong> WrittenSeeds { get; }

    /// <summary>The name of the download.</summary>
    public string FileName => $"{Path.GetFileNameWithoutExtension(file.Name)}-live.yaml";

    public bool IsStudy => scenarioYaml.Find(StudyFormat.Key.Key) is not null;

    public IReadOnlyList<LiveControl> Controls => controls.Value;

    /// <summary>
    /// Whether edits on the page add a parameter set for comparison. False if the scenario has only one set: a
    /// <c>grid</c>, or a <c>map</c> without a sets axis. Also false for <c>rare-cause</c>, whose stratified seeds
    /// allow no paired comparison.
    /// </summary>
    public bool AddsSets { get; }

    /// <summary>A note for the live page on how the controls apply, or null.</summary>
    public string? Remark
    {
        get
        {
            if (AddsSets) return scenario.Tune is null ? null : "The search does not run here; use 'flowsim run'.";
            if (IsStudy)
                return "'rare-cause' allows no paired verdict. The controls change the study itself, so there is "
                    + "nothing to pin.";
            return $"This {(scenario.Grid is null ? "map" : "grid")} has one parameter set. The controls change it, "
                + "so there is nothing to pin.";
        }
    }

    /// <summary>Whether the sweep applies to every set, instead of adding sets.</summary>
    private bool IsSweepCrossed => SweepFactors.AreCrossed(scenarioYaml);

    /// <summary>The axis of the scenario's map that lists parameter sets; null for none.</summary>
    private string? AxisOfSets => scenario.Map?.Map switch
    {
        { X.IsSets: true } => "x",
        { Y.IsSets: true } => "y",
        _ => null,
    };

    /// <summary>The parameter sets from which the user can start editing.</summary>
    public IEnumerable<NamedSet> SetsOf(LiveEdits edits) =>
        sets.Where(set => Find(scenario, set.Name) is not null).Concat(edits.ValidPins);

    /// <summary>The parameter set from which the user started editing.</summary>
    public NamedSet BaseOf(LiveEdits edits) =>
        SetsOf(edits).FirstOrDefault(set => set.HasName(edits.BaseName)) ?? SetsOf(edits).First();

    /// <summary>The name of the parameter set shown in the page's input controls.</summary>
    public string ShownSetName(LiveDraft draft) =>
        IsStudy ? draft.CurrentValues.ShownSet.Name : draft.CurrentValues.Set.Name;

    /// <summary>Whether the user's file plans a run with the same id.</summary>
    public bool IsPlannedByFile(PlannedRun run) => planBySeed[run.Spec.Seed].Any(planned => planned.Id == run.Id);

    /// <summary>An unused set name.</summary>
    public string UnusedSetName(string wanted, LiveEdits edits) => Enumerable.Range(1, int.MaxValue)
        .Select(i => i == 1 ? wanted : FormattableString.Invariant($"{wanted}-{i}"))
        .First(name => !sets.Concat(edits.Pins).Any(set => set.HasName(name)));

    /// <summary>A name for a new pin: its changes, such as "KI=0.06", if they make a short and valid name; otherwise
    /// "pin-1" and so on.</summary>
    public string NameCandidate(LiveEdits edits, LiveDraft draft)
    {
        IEnumerable<string> changes =
            from control in Controls.Intersect(edits.Values.Select(value => value.Control))
            where control.ChangesCandidate && draft.IsChanged(control)
            let key = control.Id.Split('.')[^1]
            let value = control.Read(draft.CurrentValues)
            select control.IsSwitch && value is "true" ? key
                : $"{(IsStudy ? key : control.Label.Replace(' ', '-'))}={value}";
        string baseSet = BaseOf(edits).Name;
        string name = string.Join('+', baseSet == SetsOf(edits).First().Name ? changes : changes.Prepend(baseSet));
        bool isUsable = name.Length <= 36 && Scalars.SetName.Accepts(Yaml.Word(name));
        string numbered = FormattableString.Invariant($"pin-{edits.Pins.Count + 1}");
        return UnusedSetName(isUsable ? Scalars.CanonicalSetName(name) : numbered, edits);
    }

    /// <summary>Why edits are invalid; null if they are valid.</summary>
    public string? ErrorOf(LiveEdits edits)
    {
        try
        {
            Draft(edits);
            return null;
        }
        catch (ScenarioException error)
        {
            return ErrorOf(error);
        }
    }

    /// <summary>The message without line numbers, which refer to the generated YAML.</summary>
    public static string ErrorOf(ScenarioException error) => error.ProblemWithoutLineNumbers ?? error.Problem;

    /// <summary>Applies edits to the scenario, with the seeds of the last confirmation of the same inputs.</summary>
    /// <exception cref="ScenarioException">A value is invalid.</exception>
    public LiveDraft Draft(LiveEdits edits)
    {
        LiveDraft draft = Draft(edits, seeds: null);
        string? inputs = edits.Confirmations is [] ? null : draft.InputsHash;
        return edits.Confirmations.LastOrDefault(confirmation => confirmation.InputsHash == inputs) is { } last
            ? Draft(edits, last.SeedRange) with { Confirmation = last }
            : draft;
    }

    /// <param name="seeds">A range that replaces the scenario's seeds; null for none.</param>
    /// <exception cref="ScenarioException">A value is invalid.</exception>
    public LiveDraft Draft(LiveEdits edits, string? seeds)
    {
        // A scenario with `tune` is rewritten even without edits, or `flowsim run` would start a parameter search on
        // the download.
        if (edits is { Values: [], ValidPins: [] } && seeds is null && scenario.Tune is null)
        {
            ControlSource start = SourceOf(BaseOf(edits));
            string[] includes = ListIncludes(file);
            return new LiveDraft(file.Files.Root.Text + IncludesComment(includes), file, plan, start, start)
            {
                IsOriginal = true,
                Notes = scenario.AmbiguityWarnings,
                ReferencedFiles = includes,
            };
        }

        ControlSource fileValues = SourceOf(BaseOf(edits));
        foreach (LiveControl control in edits.Values.Select(value => value.Control))
        {
            if (!control.ChangesCandidate && control.WhyDisabled(fileValues) is { } why)
                throw new ScenarioException(why);
        }

        LiveDraft draft = BuildDraft(edits, seeds);
        foreach (LiveControl control in edits.Values.Select(value => value.Control))
        {
            if (control.WhyDisabled(draft.InitialValues) is { } why) throw new ScenarioException(why);
            if (control.Maximum is { } maximum && draft.IsChanged(control)
                && LiveControl.NumberOf(control.Read(draft.CurrentValues)) > LiveControl.NumberOf(maximum))
                throw new ScenarioException($"this control accepts at most {maximum}; write larger values in the file");
        }

        // If a control of the environment is back at its initial value, drop the edit, so that the sets' overrides
        // return.
        if (edits.Values.FirstOrDefault(value => value.Control.IsEnvironment && !draft.IsChanged(value.Control))
            is { } revertedValue) return Draft(edits.With(revertedValue.Control, ""), seeds);

        // Drop the edited parameter set if none of its values has changed.
        return draft.Candidate is not null
            && !Controls.Any(control => control.ChangesCandidate && draft.IsChanged(control))
            ? Draft(edits.WithBase(BaseOf(edits).Name), seeds)
            : draft;
    }

    /// <summary>The file's values, with a set's. The first set stands in for the planned values of a pin.</summary>
    private ControlSource SourceOf(NamedSet set) =>
        new(scenarioYaml, scenario, Find(scenario, set.Name) ?? scenario.Sets[0], set);

    private LiveDraft BuildDraft(LiveEdits edits, string? seeds)
    {
        NamedSet baseSet = BaseOf(edits);
        ControlValue[] setValues = [.. edits.Values.Where(EditsSet)];
        ControlValue[] scenarioValues = [.. edits.Values.Where(value => !EditsSet(value))];
        NamedSet? candidate = setValues.Length == 0 ? null
            : new NamedSet(AddsSets ? UnusedSetName("candidate", edits)
                : baseSet.Name, ApplyValues(baseSet.Keys, setValues));
        YamlMapping edited = scenarioYaml.With(TuneFormat.Tune.Key, null);
        if (AddsSets)
            edited = AppendSets(edited, candidate is null ? edits.ValidPins : [.. edits.ValidPins, candidate]);
        else if (candidate is not null)
            edited = edited.With(SweepFormat.Sweep.Key, null).With(SetsKey, SetsYaml([candidate]));
        // Edit the environment after adding the sets, so that it applies to all. Add and remove faults last and in the
        // order of the controls, so that the other controls find their faults where the file has them.
        edited = ApplyValues(edited, scenarioValues.Where(value => !value.Control.AddsFault));
        YamlMapping keys = ApplyValues(edited, Controls.Where(control => control.AddsFault)
            .SelectMany(control => scenarioValues.Where(value => value.Control == control)));
        if (QuestionAfter(edits, baseSet) is { } question) keys = keys.With("question", Yaml.Quoted(question));
        if (seeds is not null) keys = keys.With("seeds", seeds);

        string text = BlockText.Format(Yaml.Mapping(("format", scenario.Format), ("scenarios", Yaml.List(keys))));
        // Reuse the included files that were read with the user's file.
        var parsed = ScenarioFile.Of(
            SourceFiles.Unpack(new PackedFiles(FileName, Encoding.UTF8.GetBytes(text), file.Files.Pack().Included)),
            extraVariants: file.ExtraVariants);
        Scenario current = parsed.Scenarios.First(other => other.Name == Name);
        IReadOnlyList<PlannedRun> runs = RunsOf(current, Plan.Of(parsed, plan[0].ChecksInvariants));
        ParameterSet start = Find(scenario, baseSet.Name) ?? Find(current, baseSet.Name)!;
        HashSet<string> fileNotes =
            [.. PlanNotes.Describe(plan.Where(run => run.Scenario == scenario)).Select(WithoutPositions)];
        string[] includes = ListIncludes(parsed);
        ParameterSet subject =
            candidate is null ? Find(current, baseSet.Name) ?? start : Find(current, candidate.Name)!;
        return new LiveDraft(text
            + IncludesComment(includes), parsed, runs, new ControlSource(scenarioYaml, scenario, start, baseSet),
            new ControlSource(edited, current, subject, candidate ?? baseSet) { FinalYaml = keys })
        {
            Candidate = AddsSets ? candidate : null,
            ReferencedFiles = includes,
            Notes =
            [
                .. MovesBaseline(edits, current) ? [BaselineMovedNote] : (string[])[], .. scenario.AmbiguityWarnings,
                .. PlanNotes.Describe(runs.Where(run => run.Scenario == current))
                    .Where(note => !fileNotes.Contains(WithoutPositions(note))),
            ],
        };

        bool EditsSet(ControlValue value) => value.Control.ChangesCandidate && (AddsSets || !IsStudy);
    }

    /// <summary>The file's question, followed by the edits that affect the whole scenario and so may contradict it, as
    /// in "(Changed: A instead of B.)"; null without such edits.</summary>
    private string? QuestionAfter(LiveEdits edits, NamedSet set)
    {
        ControlSource start = SourceOf(set);
        string[] changes =
        [
            .. from value in edits.Values
               where (!value.Control.ChangesCandidate || !AddsSets) && value.Control != EnvironmentControls.Seeds
               let initial = value.Control.Read(start)
               where initial != value.Text
               select $"{value} instead of {initial}",
        ];
        return changes.Length == 0 ? null : $"{scenario.Question} (Changed: {string.Join("; ", changes)}.)";
    }

    /// <summary>
    /// Whether the edits also change the inputs of an upgrade study's baseline runs, apart from the seeds.
    /// </summary>
    private bool MovesBaseline(LiveEdits edits, Scenario current)
    {
        // The environment is meant to move the baseline.
        if (!IsStudy || !AddsSets || edits.Values.Any(value => value.Control.IsEnvironment)) return false;
        int sharedArm = current.Arms.ToList()
            .FindIndex(arm => scenario.Arms.Any(studyArm => studyArm.Strategy == arm.Strategy));
        return sharedArm >= 0 && !IsPlannedByFile(Plan.CreatePlannerForSet(current, current.Sets[sharedArm],
            plan[0].ChecksInvariants)(scenario.Seeds[0]));
    }

    /// <summary>Appends sets to the scenario. The baseline stays first.</summary>
    private YamlMapping AppendSets(YamlMapping keys, IReadOnlyList<NamedSet> added)
    {
        if (added.Count == 0) return keys;
        if (AxisOfSets is { } axis)
        {
            YamlNode? levels = ((YamlMapping)((YamlMapping)keys.Find("map")!).Find(axis)!).Find(SetsKey);
            keys = keys.Put(
                Yaml.List([.. LiveControl.Entries(levels), .. added.Select(set => Yaml.Word(set.Name))]),
                "map", axis, SetsKey);
        }

        if (LiveControl.Entries(keys.Find(SetsKey)) is { Count: > 0 } listed)
            return keys.With(SetsKey, Yaml.List([.. listed, .. added.Select(set => set.YamlWithName)]));
        // Unless they are crossed, sets from `sweep` come after those under `sets`. So list the swept sets under
        // `sets`, to keep them ahead of the added ones.
        return (IsSweepCrossed ? keys.MapScalars(QualifyWithFirstSet) : keys.With(SweepFormat.Sweep.Key, null))
            .With(SetsKey, SetsYaml([.. sets, .. added]));
    }

    /// <summary>
    /// Prefixes the first parameter set's name to the name of a study arm (compared alternative) under <c>expect</c> or
    /// <c>limits</c>. An upgrade study requires this form once it has <c>sets</c>.
    /// </summary>
    private string QualifyWithFirstSet(string path, string word)
    {
        if (path.Split('/') is not [_, "expect" or "expect[]" or "limits" or "limits[]", "set" or "than"]) return word;
        if (!IsStudy) return scenario.SweptInputs.Any() ? $"{sets[0].Name}+{word}" : word;
        string set = StudyArms.FindSet(word, scenario.Arms);
        if (scenario.Arms is [{ Factors: [] }]) return sets[0].Name;
        if (scenario.Arms.FirstOrDefault(arm => arm.Set == set) is { } named)
            return $"{sets[0].Name}+{named.Label}";

        // The word names a line of the sweep, which has its strategy only if there are several.
        return SweepLines.Of(scenario.Arms).Names.Skip(1).Any() ? $"{sets[0].Name}+{word}" : sets[0].Name;
    }

    /// <summary>The sets as a <c>sets</c> list. Swept sets whose names are invalid there are renamed.</summary>
    private static YamlList SetsYaml(IReadOnlyList<NamedSet> filePlan) => Yaml.List([.. filePlan.Select((set, i) =>
        (Scalars.SetName.Accepts(Yaml.Word(set.Name)) ? set
            : set with { Name = FormattableString.Invariant($"swept-{i + 1}") }).YamlWithName)]);

    private static YamlMapping ApplyValues(YamlMapping keys, IEnumerable<ControlValue> values) =>
        values.Aggregate(keys, (before, value) => value.Control.Write(before, value.Text));

    /// <summary>
    /// Finds a set by name. With <c>map</c> or <c>grid</c>, returns its first cell (combination of factors); in an
    /// upgrade study, the first arm (compared alternative).
    /// </summary>
    private static ParameterSet? Find(Scenario scenario, string set)
    {
        if (scenario.Grid is not null || scenario.IsArmStudy) return scenario.Sets[0];
        if (scenario.Map?.Map is { } map)
        {
            if (LevelOf(map.X) is not { } x || LevelOf(map.Y) is not { } y) return null;
            set = ScenarioMap.CellName(x, y);
        }
        else if (scenario.SweptInputs.Any() && SweepFactors.AreCrossed(scenario.Inputs!.Text.Source!))
        {
            return scenario.Sets.FirstOrDefault(
                parameterSet => set == (parameterSet.Written!.Series ?? SetFormat.DefaultName));
        }

        return scenario.Sets.FirstOrDefault(parameterSet => parameterSet.Name == set);

        WrittenLevel? LevelOf(WrittenAxis axis) =>
            axis.Levels.FirstOrDefault(level => level.Set?.Text.Equals(set) ?? true);
    }

    private static PlannedRun[] RunsOf(Scenario scenario, IReadOnlyList<PlannedRun> filePlan)
    {
        PlannedRun[] runs = [.. filePlan.Where(run => run.Scenario == scenario)];
        return [.. runs, .. ScenarioVariants.FindRepeatsUnderVariants(runs, filePlan)];
    }

    private static string[] ListIncludes(ScenarioFile file) =>
        [.. file.Files.Pack().Included.Keys.Order(StringComparer.Ordinal)];

    private static string IncludesComment(string[] includes) => includes.Length == 0 ? ""
        : $"\n# Needs these files, relative to this one: {ScenarioException.OneLine(string.Join(", ", includes))}\n";

    /// <summary>Strips line numbers and the grid cell name from a note, since edits change both.</summary>
    private string WithoutPositions(string note)
    {
        // Remove "CELL: " at the start, and " (also OTHER CELLS)" at the end.
        if (scenario.Grid is not null || IsStudy) note = Regex.Replace(note, @"^\S+: | \(also .*\)\z", "");
        return Regex.Replace(note, @"line \d+|\S+:\d+:\d+", "");
    }
}
