using System.Threading;
using System.Threading.Tasks;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>The live page's state, shared by all browsers, and the operations that change it.</summary>
/// <remarks>Each public operation is a new state and a check, which gives the reason if the request does not apply.
/// <see cref="Change"/> runs them: it starts a new generation, cancels the simulation of the old one, plans the draft
/// and saves the session. A pin is a candidate set that the user keeps for comparison.</remarks>
/// <param name="files">Saves each change; null to save none.</param>
internal sealed class LiveSession(SessionFiles? files = null) : IDisposable
{
    public const int MaxPins = 12;

    private const string NotLoaded = "the scenario file is not loaded";

    private const ulong SeedBlockSize = 1_000;

    /// <summary>Serializes changes; held throughout planning.</summary>
    private readonly Lock changeLock = new();

    private readonly Lock stateLock = new();
    private readonly OrderedDictionary<string, LiveEdits> editsByScenario = [];
    private readonly HashSet<ulong> usedSeeds = [];
    private ScenarioRenaming? renaming;
    private CancellationTokenSource currentWork = new();
    private TaskCompletionSource nextUpdate = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile LiveState state = InitialState(files);

    public LiveState State => state;

    /// <summary>Waits for a state that meets a condition.</summary>
    public async Task<LiveState> WaitFor(Func<LiveState, bool> predicate, CancellationToken cancel)
    {
        while (true)
        {
            (LiveState now, Task next) = Latest();
            if (predicate(now)) return now;
            await next.WaitAsync(cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Loads the user's file, keeping the edits.</summary>
    public void Load(Func<ScenarioFile> read, Selection selection, bool checksInvariants = true) => Change(before =>
    {
        try
        {
            ScenarioFile file = read();
            RunLimits.ValidateReport(file, selection);
            IReadOnlyList<PlannedRun> plan = Plan.Of(file, checksInvariants);
            LiveScenario[] scenarios = [.. selection.Filter(plan).Select(run => run.Scenario).Distinct()
                .Select(scenario => new LiveScenario(file, scenario, plan))];
            usedSeeds.UnionWith(scenarios.SelectMany(scenario => scenario.WrittenSeeds));
            string[] alreadyMissing = [.. editsByScenario.Keys.Except(renaming?.ContentHashes.Keys ?? [])];
            renaming = new ScenarioRenaming(file);
            List<string> notices = [.. before.Notices];
            string? shownScenario =
                renaming.FollowRenames(editsByScenario, before.Scenario?.Name, notices, alreadyMissing);
            return WithScenario(before with { Scenarios = scenarios, FileError = null, Notices = notices },
                shownScenario);
        }
        catch (ScenarioException invalid)
        {
            return before with { FileError = invalid.Report() };
        }
    });

    /// <summary>Switches scenario. Each scenario keeps its edits.</summary>
    public void Select(string scenario) => Change(before => WithScenario(before with { Notices = [] }, scenario),
        now => now.Scenarios.Any(liveScenario => liveScenario.Name == scenario) ? null : "there is no such scenario");

    /// <summary>Sets an input control on the page; an empty value resets it.</summary>
    public void Set(string control, string value) => Edit(now => now.Edits.With(ControlOf(now, control)!, value.Trim()),
        now => ControlOf(now, control) is null ? "there is no such control" : null);

    /// <summary>Sets the controls to a parameter set's values.</summary>
    public void StartAt(string set) => Edit(now => now.Edits.StartedAt(set),
        now => now.Scenario!.SetsOf(now.Edits).Any(other => other.HasName(set)) ? null : "there is no such set");

    /// <summary>Resets all controls. Pinned sets stay.</summary>
    public void Reset() => Edit(now => now.Edits.WithoutValues(), _ => null);

    /// <summary>Keeps the candidate in the comparison. The controls keep their values.</summary>
    public void Pin() => Edit(now => now.Edits.WithCandidatePinned(now.Scenario!.NameCandidate(now.Edits, now.Draft!)),
        now =>
    {
        if (!now.IsValid || now.Draft!.Candidate is null) return "there is no candidate to pin";
        return now.Edits.Pins.Count >= MaxPins ? $"at most {MaxPins} sets can be pinned; remove one" : null;
    });

    /// <summary>Removes a pin, and a candidate that is based on it.</summary>
    public void Unpin(string set) => Edit(now => now.Edits.WithoutPin(set),
        now => now.Edits.Pins.Any(pin => pin.HasName(set)) ? null : "there is no such pinned set");

    /// <summary>Restores what was last discarded.</summary>
    public void Undo() => Change(before =>
    {
        editsByScenario[before.Scenario!.Name] = before.Edits.Undone();
        return WithScenario(before with { Notices = [] }, before.Scenario.Name);
    }, now => now.Edits.UndoStack is [] ? "there is nothing to undo" : null);

    /// <summary>Continues a saved session. Its file stays as it is, as another process may still be writing it.
    /// </summary>
    public void Resume(string name) => Change(before =>
    {
        List<string> notices = [];
        SavedSession saved = files!.ReadAgain(before.ResumableSessions.First(offer => offer.Name == name), notices);
        string[] rewritten = [.. renaming!.FindRewritten(saved.Edits)];
        string? shownScenario = renaming.FollowRenames(saved.Edits, saved.ShownScenario, notices);
        foreach ((string scenario, LiveEdits edits) in saved.Edits.Where(pair => pair.Value.HasEdits))
        {
            LiveScenario? present = before.Scenarios.FirstOrDefault(other => other.Name == scenario);
            editsByScenario[scenario] = editsByScenario.GetValueOrDefault(scenario, new())
                .ResumedFrom(SessionMigration.Migrate(edits, saved.Format, present));
            // The runs also change with a table or profile that the scenario refers to.
            bool hasOtherRuns = edits.RunsHash is not null && present is not null && present.RunsHash != edits.RunsHash;
            if (!hasOtherRuns && !rewritten.Contains(scenario)) continue;
            notices.Add($"The scenario {scenario} has changed since the session was saved, so its results may differ. "
                + "The pins and values now apply to the present version.");
        }

        return WithScenario(before with { ResumableSessions = [], Notices = notices }, shownScenario);
    }, now =>
    {
        if (now.FileError is not null) return "the scenario file has an error; fix it, and resume then";
        if (now.Scenario is null) return NotLoaded;
        return now.ResumableSessions.Any(offer => offer.Name == name) ? null : "there is no such session";
    });

    /// <summary>Repeats the comparison on the same number of seeds, all unused in this session.</summary>
    public void Confirm() => Edit(now =>
    {
        LiveDraft draft = now.Draft!;
        int count = (int)SeedsFormat.Count(draft.CurrentValues.Yaml.Find("seeds"));
        SeedConfirmation next =
            new(ReserveFreshSeeds(count), count, draft.Confirmation?.InputsHash ?? draft.InputsHash);
        return now.Edits with { Confirmations = [.. now.Edits.Confirmations, next] };
    }, now => now.IsValid ? null : "there is no result to confirm");

    /// <summary>Publishes progress, unless a newer edit has superseded the given generation.</summary>
    public void ShowProgress(long generation, LiveProgress progress, LiveScreen? screen) => Update(generation, now =>
        screen is null ? now with { Progress = progress } : now with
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
        lock (stateLock)
        {
            state = change(state) with { Revision = state.Revision + 1 };
            nextUpdate.SetResult();
            nextUpdate = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    public void Dispose()
    {
        lock (changeLock) currentWork.Cancel();
    }

    private static LiveState InitialState(SessionFiles? files)
    {
        List<string> problems = [];
        return new LiveState { ResumableSessions = files?.Find(problems) ?? [], Notices = problems };
    }

    private (LiveState State, Task Next) Latest()
    {
        lock (stateLock) return (state, nextUpdate.Task);
    }

    private void Edit(Func<LiveState, LiveEdits> edit, Func<LiveState, string?> whyRefused) =>
        Change(before => WithDraft(before with { Edits = edit(before), Notices = [] }),
            now => now.Scenario is null ? NotLoaded : whyRefused(now));

    /// <summary>Applies a change and cancels the outdated work.</summary>
    /// <exception cref="ScenarioException">The request does not apply to the present state; nothing changed.
    /// </exception>
    private void Change(Func<LiveState, LiveState> change, Func<LiveState, string?>? whyRefused = null)
    {
        lock (changeLock)
        {
            LiveState before = state;
            if (whyRefused?.Invoke(before) is { } why) throw new ScenarioException(why);
            before = before with { Edits = before.Edits with { TriedHashes = before.TriedHashes } };
            if (before.Scenario is not null) editsByScenario[before.Scenario.Name] = before.Edits;
            Update(now => now with { Generation = now.Generation + 1, IsPlanning = true, IsIdle = false });
            currentWork.Cancel();
            currentWork = new CancellationTokenSource();
            // This state is published if the change throws.
            LiveState after = before with { ControlError = new ControlError(null, "internal error; see the terminal") };
            try
            {
                after = Save(change(before));
            }
            finally
            {
                Update(now => now with
                {
                    OutdatedToken = currentWork.Token,
                    IsPlanning = false,
                    Scenarios = after.Scenarios,
                    Scenario = after.Scenario,
                    Edits = after.Edits,
                    Draft = after.Draft,
                    ControlError = after.ControlError,
                    FileError = after.FileError,
                    Notices = after.Notices,
                    ResumableSessions = after.ResumableSessions,
                    SavedAs = after.SavedAs,
                    SaveError = after.SaveError,
                    RunError = null,
                    Progress = new LiveProgress(FinishedShare: 0, PendingRunsWithSymptoms: 0),
                });
            }
        }
    }

    /// <summary>Saves a state before the page learns of it, so that no acknowledged change can be lost.</summary>
    private LiveState Save(LiveState next)
    {
        if (files is null || next.Draft is null) return next;
        try
        {
            files.Save(next.Draft, editsByScenario);
            return next with { SavedAs = files.CurrentPath, SaveError = null };
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException or ScenarioException)
        {
            return next with { SaveError = $"The last change was not saved: {InputFile.OneLine(failed.Message)}." };
        }
    }

    private LiveState WithScenario(LiveState before, string? name)
    {
        LiveScenario scenario = before.Scenarios.FirstOrDefault(other => other.Name == name, before.Scenarios[0]);
        List<string> notices = [.. before.Notices];
        LiveEdits edits = new EditAdoption(scenario, notices).Adopt(editsByScenario[scenario.Name]);
        return WithDraft(before with { Scenario = scenario, Edits = edits, Draft = null, Notices = notices });
    }

    private LiveState WithDraft(LiveState next)
    {
        LiveScenario scenario = next.Scenario!;
        LiveEdits edits = next.Edits with { RunsHash = scenario.RunsHash };
        if (!edits.ShowsFirstSet)
            edits = edits with { BaseName = scenario.BaseOf(edits).Name, BaseKeys = scenario.BaseOf(edits).KeysText };
        try
        {
            LiveDraft draft = scenario.Draft(edits);
            usedSeeds.UnionWith(SeedsFormat.Shape.Read(draft.CurrentValues.Yaml.Find("seeds")!));
            next = next with { Edits = edits with { Candidate = draft.Candidate }, Draft = draft, ControlError = null };
        }
        catch (ScenarioException invalid)
        {
            next = next with
            {
                Edits = edits,
                Draft = next.Draft ?? DraftValidPart(scenario, edits),
                ControlError = Blame(scenario, edits, LiveScenario.ErrorOf(invalid)),
            };
        }

        editsByScenario[scenario.Name] = next.Edits;
        return next;
    }

    /// <summary>Blames the most recent edit whose removal clears an error.</summary>
    private static ControlError Blame(LiveScenario scenario, LiveEdits edits, string message) => new(
        edits.Values.Select(value => value.Control).Reverse()
            .FirstOrDefault(control => scenario.ErrorOf(edits.With(control, "")) != message), message);

    /// <summary>Drafts the edits without their invalid values, so that the saved scenario keeps the rest.</summary>
    private static LiveDraft DraftValidPart(LiveScenario scenario, LiveEdits edits)
    {
        while (edits.HasEdits && scenario.ErrorOf(edits) is { } message)
        {
            edits = edits.Values is [.., var last]
                ? edits.With(Blame(scenario, edits, message).Control ?? last.Control, "")
                : new LiveEdits();
        }

        return scenario.Draft(edits);
    }

    /// <summary>
    /// Reserves a range of unused seeds. It lies above the seeds used so far, so a later session on the downloaded
    /// scenario also confirms on fresh seeds.
    /// </summary>
    private ulong ReserveFreshSeeds(int count)
    {
        usedSeeds.UnionWith(editsByScenario.Values.SelectMany(edits => edits.Confirmations)
            .Select(confirmation => confirmation.LastSeed));
        // Ignore huge seeds, above which there would be no room.
        ulong highestUsed = usedSeeds.Where(seed => seed < long.MaxValue / 2).DefaultIfEmpty().Max();
        ulong first = (highestUsed / SeedBlockSize + 1) * SeedBlockSize + 1;
        while (Range().Any(usedSeeds.Contains)) first += SeedBlockSize;
        usedSeeds.UnionWith(Range());
        return first;

        IEnumerable<ulong> Range() => Enumerable.Range(0, count).Select(i => first + (ulong)i);
    }

    private static LiveControl? ControlOf(LiveState now, string id) =>
        now.Scenario!.Controls.FirstOrDefault(control => control.Id == id);
}
