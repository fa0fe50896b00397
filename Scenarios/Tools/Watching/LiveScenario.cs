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

    private const int MaxPinNameLength = 60;

    private readonly ScenarioFile file;
    private readonly Scenario scenario;
    private readonly YamlMapping scenarioYaml;
    private readonly IReadOnlyList<PlannedRun> plan;
    private readonly ILookup<ulong, PlannedRun> planBySeed;
    private readonly LiveSets sets;
    private readonly Lazy<LiveControl[]> controls;

    public LiveScenario(ScenarioFile file, Scenario scenario, IReadOnlyList<PlannedRun> filePlan)
    {
        (this.file, this.scenario) = (file, scenario);
        scenarioYaml = SeedChoice.WithSeedsWritten(file,
            (YamlMapping)ReplayLog.ApplyLogs(LoneScenario.Read(file.Files.Root, scenario), file.Files));
        plan = RunsOf(scenario, filePlan);
        planBySeed = plan.ToLookup(run => run.Spec.Seed);
        YamlMapping keys = (scenario.WithFlagKeys ?? scenarioYaml).With("seeds", scenarioYaml.Find("seeds"));
        WrittenScenario text = ScenarioFormat.Section.Read(keys);
        WrittenSeeds = text.Seeds;
        sets = new LiveSets(scenario, keys);
        AddsSets = text.Study is { } study ? study.RareCause is null
            : scenario.Grid is null && (scenario.Map is null || sets.MapAxis is not null);
        controls = new(() => [.. new InputControls(keys, scenario, sets.OfFile, AddsSets).All
            .Select(control => control with { SetsWithOwnValue = FindSetsWithOwnValue(control) })]);
    }

    public string Name => scenario.Name;

    public int SeedCount => scenario.Seeds.Count;

    /// <summary>
    /// The seeds listed in the file. A <c>rare-cause</c> study simulates other seeds, derived from these.
    /// </summary>
    public IReadOnlyList<ulong> WrittenSeeds { get; }

    /// <summary>A hash of the runs that the file plans for its first seed.</summary>
    public string RunsHash => field ??=
        LiveDraft.Hash(planBySeed[plan[0].Spec.Seed].Select(run => run.InputHash).Order(StringComparer.Ordinal));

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

    /// <summary>The parameter sets from which the user can start editing.</summary>
    public IEnumerable<NamedSet> SetsOf(LiveEdits edits) =>
        sets.OfFile.Where(set => sets.Find(scenario, set.Name) is not null).Concat(edits.ValidPins);

    /// <summary>The parameter set from which the user started editing.</summary>
    public NamedSet BaseOf(LiveEdits edits) =>
        SetsOf(edits).FirstOrDefault(set => set.HasName(edits.BaseName)) ?? SetsOf(edits).First();

    /// <summary>The name of the parameter set shown in the page's input controls.</summary>
    public string ShownSetName(LiveDraft draft) =>
        IsStudy ? draft.CurrentValues.ShownSet.Name : draft.CurrentValues.Set.Name;

    /// <summary>The name of the file's set that the shown one is an edited copy of; null if it is no such copy.
    /// </summary>
    public string? UneditedSetName(LiveDraft draft)
    {
        NamedSet shown = draft.CurrentValues.ShownSet, origin = sets.OriginOf(shown);
        if (!AddsSets || origin == shown) return null;
        return IsStudy ? origin.Name : sets.Find(draft.Scenario, origin.Name)?.Name;
    }

    /// <summary>Whether the user's file plans a run with the same id.</summary>
    public bool IsPlannedByFile(PlannedRun run) => planBySeed[run.Spec.Seed].Any(planned => planned.Id == run.Id);

    /// <summary>An unused set name.</summary>
    public string UnusedSetName(string wanted, LiveEdits edits) => Enumerable.Range(1, int.MaxValue)
        .Select(i => i == 1 ? wanted : FormattableString.Invariant($"{wanted}-{i}"))
        .First(name => !sets.OfFile.Concat(edits.Pins).Any(set => set.HasName(name)));

    /// <summary>A name for a new pin: how it differs from the file's set that it descends from, such as "KI=0.06". If
    /// that makes no short and valid name, it is "pin-1" and so on.</summary>
    public string NameCandidate(LiveEdits edits, LiveDraft draft)
    {
        NamedSet candidate = draft.Candidate!, origin = sets.OriginOf(candidate);
        string[] changes =
        [
            .. from control in Controls
               where control.ChangesCandidate && IsEntered(control)
               let value = control.Read(draft.CurrentValues)
               where value != control.Read(SourceOf(origin))
               let key = control.Id.Split('.')[^1]
               select control.IsSwitch && value is "true" ? key
                   : $"{(IsStudy ? key : control.Label.Replace(' ', '-'))}={value.Replace(", ", "-")}",
        ];
        bool namesOrigin = changes is [] || origin.Name != SetsOf(edits).First().Name;
        string name = string.Join('+', namesOrigin ? changes.Prepend(origin.Name) : changes);
        bool isUsable = name.Length <= MaxPinNameLength && Scalars.SetName.Accepts(Yaml.Word(name));
        string numbered = FormattableString.Invariant($"pin-{edits.Pins.Count + 1}");
        return UnusedSetName(isUsable ? Scalars.CanonicalSetName(name) : numbered, edits);

        // A value that merely follows another, as a relative duration does, is left out.
        bool IsEntered(LiveControl control) => edits.Values.Any(value => value.Control == control)
            || WrittenIn(candidate, control) != WrittenIn(origin, control);

        static string WrittenIn(NamedSet set, LiveControl control) =>
            FlowText.FormatWithBraces(Yaml.List(InputList.FindByName(control.Id)?.FixedIn(set.Keys)));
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
        string[] inputs = edits.Confirmations is [] ? [] : SessionMigration.InputsHashesOf(draft);
        return edits.Confirmations.LastOrDefault(confirmation => inputs.Contains(confirmation.InputsHash)) is { } last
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
                Notes = scenario.Notes.AmbiguityWarnings,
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

        // A control of the environment that is back at its initial value still replaces the values of other sets. Only
        // if no set has one does the edit change nothing.
        if (edits.Values.FirstOrDefault(value => value.Control.IsEnvironment && !draft.IsChanged(value.Control)
                && !FindSetsChangedBy(value, WithSets(edits, draft.Candidate)).Any()) is { } idleValue)
            return Draft(edits.With(idleValue.Control, ""), seeds);

        // Drop the edited parameter set if none of its values has changed.
        return draft.Candidate is not null
            && !Controls.Any(control => control.ChangesCandidate && draft.IsChanged(control))
            ? Draft(edits.WithBase(BaseOf(edits).Name), seeds)
            : draft;
    }

    /// <summary>The file's values, with a set's. The first set stands in for the planned values of a pin.</summary>
    private ControlSource SourceOf(NamedSet set) =>
        new(scenarioYaml, scenario, sets.Find(scenario, set.Name) ?? scenario.Sets[0], set);

    /// <summary>The file's sets in which a control of the environment has another value than it shows.</summary>
    private string[] FindSetsWithOwnValue(LiveControl control)
    {
        ControlSource start = SourceOf(sets.OfFile[0]);
        if (!control.IsEnvironment || control.WhyDisabled(start) is not null) return [];
        try
        {
            return [.. FindSetsChangedBy(new ControlValue(control, control.Read(start)), scenarioYaml)];
        }
        catch (ScenarioException)
        {
            // A set cannot follow, which the error says once the control is moved.
            return [];
        }
    }

    private static IEnumerable<string> FindSetsChangedBy(ControlValue value, YamlMapping keys) =>
        LiveSets.ChangedBetween(keys, ApplyValues(keys, [value]));

    /// <summary>The scenario with the pins and the candidate, but without edits that apply to all sets.</summary>
    private YamlMapping WithSets(LiveEdits edits, NamedSet? candidate)
    {
        YamlMapping keys = scenarioYaml.With(TuneFormat.Tune.Key, null);
        if (AddsSets) return sets.Append(keys, candidate is null ? edits.ValidPins : [.. edits.ValidPins, candidate]);
        return candidate is null ? keys : LiveSets.Replace(keys, candidate);
    }

    private LiveDraft BuildDraft(LiveEdits edits, string? seeds)
    {
        NamedSet baseSet = BaseOf(edits), origin = sets.OriginOf(baseSet);
        ControlValue[] setValues = [.. edits.Values.Where(EditsSet)];
        ControlValue[] scenarioValues = [.. edits.Values.Where(value => !EditsSet(value))];
        NamedSet? candidate = setValues.Length == 0 ? null
            : new NamedSet(AddsSets ? UnusedSetName("candidate", edits) : baseSet.Name,
                ApplyValues(baseSet.Keys, setValues))
            { Origin = new(origin.Name, origin.KeysText) };
        // Edit the environment after adding the sets, so that it applies to all. Add and remove faults last and in the
        // order of the controls, so that the other controls find their faults where the file has them.
        YamlMapping edited =
            ApplyValues(WithSets(edits, candidate), scenarioValues.Where(value => !value.Control.AddsFault));
        YamlMapping keys = ApplyValues(edited, Controls.Where(control => control.AddsFault)
            .SelectMany(control => scenarioValues.Where(value => value.Control == control)));
        if (QuestionAfter(edits, baseSet, keys) is { } question) keys = keys.With("question", Yaml.Quoted(question));
        if (seeds is not null) keys = keys.With("seeds", seeds);

        string text = BlockText.Format(Yaml.Mapping(("format", scenario.Format), ("scenarios", Yaml.List(keys))));
        // Reuse the included files that were read with the user's file.
        var parsed = ScenarioFile.Of(
            SourceFiles.Unpack(new PackedFiles(FileName, Encoding.UTF8.GetBytes(text), file.Files.Pack().Included)),
            extraVariants: file.ExtraVariants);
        Scenario current = parsed.Scenarios.First(other => other.Name == Name);
        IReadOnlyList<PlannedRun> runs = RunsOf(current, Plan.Of(parsed, plan[0].ChecksInvariants));
        ParameterSet start = sets.Find(scenario, baseSet.Name) ?? sets.Find(current, baseSet.Name)!;
        HashSet<string> fileNotes =
            [.. PlanNotes.Describe(plan.Where(run => run.Scenario == scenario)).Select(WithoutPositions)];
        string[] includes = ListIncludes(parsed);
        ParameterSet subject =
            candidate is null ? sets.Find(current, baseSet.Name) ?? start : sets.Find(current, candidate.Name)!;
        return new LiveDraft(text
            + IncludesComment(includes), parsed, runs, new ControlSource(scenarioYaml, scenario, start, baseSet),
            new ControlSource(edited, current, subject, candidate ?? baseSet) { FinalYaml = keys })
        {
            Candidate = AddsSets ? candidate : null,
            ReferencedFiles = includes,
            Notes =
            [
                .. MovesBaseline(edits, current) ? [BaselineMovedNote] : (string[])[],
                .. scenario.Notes.AmbiguityWarnings,
                .. PlanNotes.Describe(runs.Where(run => run.Scenario == current))
                    .Where(note => !fileNotes.Contains(WithoutPositions(note))),
            ],
        };

        bool EditsSet(ControlValue value) => value.Control.ChangesCandidate && (AddsSets || !IsStudy);
    }

    /// <summary>The file's question, followed by the edits that affect the whole scenario and so may contradict it, as
    /// in "(Changed: A instead of B.)"; null without such edits.</summary>
    private string? QuestionAfter(LiveEdits edits, NamedSet set, YamlMapping edited)
    {
        ControlSource start = SourceOf(set);
        string[] changes =
        [
            .. from value in edits.Values
               where (!value.Control.ChangesCandidate || !AddsSets) && value.Control.Id != EnvironmentControls.SeedsId
               let initial = value.Control.Read(start)
               // A number of offline nodes may have become a share.
               let text = value.Control.AddsFault ? value.Control.Read(start with { FinalYaml = edited }) : value.Text
               where initial != text || value.Control.IsEnvironment
               select $"{value.Control.Label} {text} {(initial == text ? "in all sets" : $"instead of {initial}")}",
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

    private static YamlMapping ApplyValues(YamlMapping keys, IEnumerable<ControlValue> values) =>
        values.Aggregate(keys, (before, value) => value.Control.Write(before, value.Text));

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
