using System.Text.RegularExpressions;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>A control value that failed validation.</summary>
/// <param name="Control">The control that caused the error; null if unknown.</param>
/// <param name="Message">The error message, without its position in the generated YAML.</param>
internal sealed record ControlError(LiveControl? Control, string Message);

/// <summary>An immutable snapshot of the live page's state.</summary>
internal sealed record LiveState
{
    /// <summary>Incremented on every update.</summary>
    public long Revision { get; init; }

    /// <summary>Incremented on every change to the controls or the file.</summary>
    public long Generation { get; init; }

    /// <summary>Cancelled when the next generation begins.</summary>
    public CancellationToken Outdated { get; init; }

    /// <summary>Whether the latest edit is still being parsed and planned.</summary>
    public bool IsPlanning { get; init; } = true;

    /// <summary>The scenarios of the last valid version of the file.</summary>
    public IReadOnlyList<LiveScenario> Scenarios { get; init; } = [];

    public LiveScenario? Scenario { get; init; }

    public LiveEdits Edits { get; init; } = new();

    /// <summary>The last valid draft.</summary>
    public LiveDraft? Draft { get; init; }

    public ControlError? Error { get; init; }

    /// <summary>The errors of the user's file; null if it is valid.</summary>
    public string? FileError { get; init; }

    /// <summary>The error that stopped the current runs; null if there was none.</summary>
    public string? RunError { get; init; }

    public LiveProgress Progress { get; init; } = new(0, 0);

    /// <summary>The latest result, which may be of an earlier generation.</summary>
    public LiveScreen? Screen { get; init; }

    public long ScreenGeneration { get; init; }

    /// <summary>The revision in which <see cref="Screen"/> was last set.</summary>
    public long ScreenRevision { get; init; }

    /// <summary>
    /// The number of distinct configurations that the user has tried in this scenario and seen results for.
    /// </summary>
    public int Tried { get; init; }

    /// <summary>How many times the user has repeated this scenario on fresh seeds and seen results.</summary>
    public int Confirmations { get; init; }

    /// <summary>A warning from the whole file's report, such as halts in other scenarios; null if none.</summary>
    public string? Elsewhere { get; init; }

    /// <summary>Whether all work, including background reports, has finished.</summary>
    public bool IsIdle { get; init; }

    /// <summary>Whether the draft reflects the current controls and file without errors.</summary>
    public bool IsValid => this is { IsPlanning: false, Draft: not null, Error: null, FileError: null };

    public bool IsCurrent => IsValid && Screen is not null && ScreenGeneration == Generation;
}

/// <summary>The live page's state, shared by all browsers, and the operations that change it.</summary>
internal sealed class LiveSession : IDisposable
{
    public const int MostPins = 12;

    private const ulong SeedBlock = 1_000;

    /// <summary>Serializes changes; held throughout planning.</summary>
    private readonly Lock changing = new();

    private readonly Lock gate = new();
    private readonly Dictionary<string, LiveEdits> editsByScenario = [];
    private readonly HashSet<(string Scenario, string Values)> tried = [];
    private readonly HashSet<(string Scenario, ulong FirstSeed)> confirmed = [];
    private readonly HashSet<ulong> usedSeeds = [];
    private CancellationTokenSource work = new();
    private TaskCompletionSource updated = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile LiveState state = new();

    public LiveState State => state;

    /// <summary>Waits for a state that meets a condition.</summary>
    public async Task<LiveState> Until(Func<LiveState, bool> isSo, CancellationToken cancel)
    {
        while (true)
        {
            (LiveState now, Task next) = Latest();
            if (isSo(now)) return now;
            await next.WaitAsync(cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Loads the user's file, keeping the edits.</summary>
    /// <param name="selection">The scenarios to offer.</param>
    /// <param name="isWatched">Whether invariants are checked.</param>
    public void Load(Func<ScenarioFile> read, Selection selection, bool isWatched = true) => Change(before =>
    {
        try
        {
            ScenarioFile file = read();
            RunLimits.RefuseReport(file, selection);
            IReadOnlyList<PlannedRun> plan = Plan.Of(file, isWatched);
            LiveScenario[] all = [.. selection.Of(plan).Select(run => run.Scenario).Distinct()
                .Select(scenario => new LiveScenario(file, scenario, plan))];
            usedSeeds.UnionWith(all.SelectMany(scenario => scenario.WrittenSeeds));
            return Showing(before with { Scenarios = all, FileError = null }, before.Scenario?.Name);
        }
        catch (ScenarioException wrong)
        {
            return before with { FileError = wrong.Report() };
        }
    });

    /// <summary>Switches scenario. Each scenario keeps its edits.</summary>
    public void Select(string scenario) => Change(before => Showing(before, scenario),
        now => now.Scenarios.Any(one => one.Name == scenario) ? null : "there is no such scenario");

    /// <summary>Sets an input control on the page; an empty value resets it.</summary>
    public void Set(string control, string value) => Edit(now => now.Edits.With(ControlOf(now, control)!, value.Trim()),
        now => ControlOf(now, control) is null ? "there is no such control" : null);

    /// <summary>Sets the controls to a parameter set's values.</summary>
    public void StartAt(string set) => Edit(now => now.Edits.StartingAt(set) with { FirstFreshSeed = null },
        now => now.Scenario!.SetsOf(now.Edits).Any(one => one.IsCalled(set)) ? null : "there is no such set");

    /// <summary>Resets all controls. Pinned sets stay.</summary>
    public void Reset() => Edit(now => new LiveEdits { Pins = now.Edits.Pins }, _ => null);

    /// <summary>
    /// Keeps the edited parameter set in the comparison, named after its changes. The page's input controls keep their
    /// values.
    /// </summary>
    public void Pin() => Edit(now =>
    {
        LiveDraft draft = now.Draft!;
        LiveControl[] moved = [.. now.Scenario!.Controls.Where(control => control.IsOfSet && draft.IsChanged(control)
            && now.Edits.Values.Any(value => ReferenceEquals(value.Control, control)))];
        string from = now.Scenario.StartOf(now.Edits).Name;
        string wanted = string.Join('+', moved.Select(one => one.IsSwitch && one.Read(draft.Now) is "true"
            ? one.Id.Split('.')[^1]
            : $"{(now.Scenario.IsStudy ? one.Id.Split('.')[^1] : one.Label.Replace(' ', '-'))}={one.Read(draft.Now)}"));
        if (from != now.Scenario.SetsOf(now.Edits).First().Name) wanted = $"{from}+{wanted}";
        string name = now.Scenario.FreeName(
            wanted.Length <= 36 && Scalars.SetName.Takes(Yaml.Word(wanted)) ? Scalars.SetCalled(wanted) : "pinned",
            now.Edits);
        return now.Edits.StartingAt(name) with { Pins = [.. now.Edits.Pins, draft.Candidate! with { Name = name }] };
    }, now => !now.IsValid || now.Draft!.Candidate is null ? "there is no candidate to pin"
        : now.Edits.Pins.Count >= MostPins ? $"at most {MostPins} sets can be pinned; remove one"
        : null);

    /// <summary>Removes a pinned parameter set, and any edited set based on it.</summary>
    public void Unpin(string set) => Edit(now =>
        (now.Edits.From == set ? now.Edits.StartingAt(set) with { From = null } : now.Edits) with
        {
            Pins = [.. now.Edits.Pins.Where(pin => !pin.IsCalled(set))],
            FirstFreshSeed = null,
        }, now => now.Edits.Pins.Any(pin => pin.IsCalled(set)) ? null : "there is no such pinned set");

    /// <summary>Repeats the comparison on the same number of seeds, all unused in this session.</summary>
    public void Confirm() => Edit(
        now => now.Edits with { FirstFreshSeed = FreshSeeds(now.Scenario!.WrittenSeeds.Count) },
        now => now.IsValid ? null : "there is no result to confirm");

    /// <summary>Publishes progress, unless a newer edit has superseded the given generation.</summary>
    public void Show(long generation, LiveProgress progress, LiveScreen? screen) => Update(generation, now =>
        screen is null ? now with { Progress = progress } : Counted(now, isShown: true) with
        {
            Progress = progress,
            Screen = screen,
            ScreenGeneration = generation,
            ScreenRevision = now.Revision + 1,
        });

    /// <summary>Updates the state, unless a newer edit has superseded the given generation.</summary>
    public void Update(long generation, Func<LiveState, LiveState> change) =>
        Update(now => now.Generation == generation ? change(now) : now);

    public void Update(Func<LiveState, LiveState> change)
    {
        lock (gate)
        {
            state = change(state) with { Revision = state.Revision + 1 };
            updated.SetResult();
            updated = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    public void Dispose()
    {
        lock (changing) work.Cancel();
    }

    private (LiveState State, Task Next) Latest()
    {
        lock (gate) return (state, updated.Task);
    }

    private void Edit(Func<LiveState, LiveEdits> edit, Func<LiveState, string?> refusal) =>
        Change(before => Drafted(before with { Edits = edit(before) }),
            now => now.Scenario is null ? "the scenario file is not loaded" : refusal(now));

    /// <summary>Applies a change and cancels the outdated work.</summary>
    /// <exception cref="ScenarioException">The request does not apply to the present state; nothing changed.
    /// </exception>
    private void Change(Func<LiveState, LiveState> change, Func<LiveState, string?>? refusal = null)
    {
        lock (changing)
        {
            LiveState before = state;
            if (refusal?.Invoke(before) is { } why) throw new ScenarioException(why);
            Update(now => now with { Generation = now.Generation + 1, IsPlanning = true, IsIdle = false });
            work.Cancel();
            work = new CancellationTokenSource();
            LiveState after = before with { Error = new ControlError(null, "internal error; see the terminal") };
            try
            {
                after = change(before);
            }
            finally
            {
                Update(now => Counted(now with
                {
                    Outdated = work.Token,
                    IsPlanning = false,
                    Scenarios = after.Scenarios,
                    Scenario = after.Scenario,
                    Edits = after.Edits,
                    Draft = after.Draft,
                    Error = after.Error,
                    FileError = after.FileError,
                    RunError = null,
                    Progress = new LiveProgress(0, 0),
                }, isShown: false));
            }
        }
    }

    private LiveState Showing(LiveState before, string? name)
    {
        LiveScenario scenario = before.Scenarios.FirstOrDefault(one => one.Name == name, before.Scenarios[0]);
        return Drafted(before with
        {
            Scenario = scenario,
            Edits = scenario.Adopted(editsByScenario.GetValueOrDefault(scenario.Name) ?? new LiveEdits()),
            Draft = null,
        });
    }

    private LiveState Drafted(LiveState next)
    {
        (LiveScenario scenario, LiveEdits edits) = (next.Scenario!, next.Edits);
        editsByScenario[scenario.Name] = edits;
        try
        {
            return next with { Draft = scenario.Draft(edits), Error = null };
        }
        catch (ScenarioException wrong)
        {
            // Blame the most recent edit whose removal clears this error.
            ControlValue? cause = edits.Values.Reverse().FirstOrDefault(value =>
                ErrorOf(scenario, edits.With(value.Control, "")) != WithoutPlace(wrong));
            return next with
            {
                Draft = next.Draft ?? scenario.Draft(new LiveEdits()),
                Error = new ControlError(cause?.Control, WithoutPlace(wrong)),
            };
        }
    }

    private static string? ErrorOf(LiveScenario scenario, LiveEdits edits)
    {
        try
        {
            scenario.Draft(edits);
            return null;
        }
        catch (ScenarioException wrong)
        {
            return WithoutPlace(wrong);
        }
    }

    /// <summary>The message without line numbers, which refer to the generated YAML.</summary>
    private static string WithoutPlace(ScenarioException wrong) => wrong.At is null ? wrong.Message
        : Regex.Replace(wrong.Problem, @"the crash in line \d+;.*",
            "another crash in the file; add the offline nodes there, with 'except'");

    /// <summary>
    /// Counts the configurations that the user tried, and the repeats on fresh seeds. Each counts once its first result
    /// is shown.
    /// </summary>
    private LiveState Counted(LiveState now, bool isShown)
    {
        if (now is not { Scenario: { } scenario, Draft: { } draft }) return now;
        LiveControl[] chosen = [.. scenario.Controls.Where(control => control.IsOfSet || scenario.IsStudy)];
        if (isShown && chosen.Any(draft.IsChanged))
            tried.Add((scenario.Name, string.Join('\n', chosen.Select(control => control.Read(draft.Now)))));
        if (isShown && now.Edits.FirstFreshSeed is { } first) confirmed.Add((scenario.Name, first));
        return now with
        {
            Tried = tried.Count(one => one.Scenario == scenario.Name),
            Confirmations = confirmed.Count(one => one.Scenario == scenario.Name),
        };
    }

    /// <summary>
    /// Reserves a range of unused seeds. It lies above the seeds used so far, so a later session on the downloaded
    /// scenario also confirms on fresh seeds.
    /// </summary>
    private ulong FreshSeeds(int count)
    {
        ulong first = (usedSeeds.Where(seed => seed < long.MaxValue / 2).DefaultIfEmpty().Max() / SeedBlock + 1)
            * SeedBlock + 1;
        while (Range().Any(usedSeeds.Contains)) first += SeedBlock;
        usedSeeds.UnionWith(Range());
        return first;

        IEnumerable<ulong> Range() => Enumerable.Range(0, count).Select(i => first + (ulong)i);
    }

    private static LiveControl? ControlOf(LiveState now, string id) =>
        now.Scenario!.Controls.FirstOrDefault(control => control.Id == id);
}
