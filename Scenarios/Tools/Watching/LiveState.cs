using System.Threading;

namespace FlowSim.Scenarios.Watching;

/// <summary>A control value that failed validation.</summary>
/// <param name="Control">The control that caused the error; null if unknown.</param>
/// <param name="Message">The error message, without its position in the generated YAML.</param>
internal sealed record ControlError(LiveControl? Control, string Message);

/// <summary>An immutable snapshot of the live page's state.</summary>
internal sealed record LiveState
{
    /// <summary>Differs in every process, so that an open page notices a restart.</summary>
    public Guid SessionId { get; init; } = Guid.NewGuid();

    /// <summary>Incremented on every update.</summary>
    public long Revision { get; init; }

    /// <summary>Incremented on every change to the controls or the file.</summary>
    public long Generation { get; init; }

    /// <summary>Cancelled when the next generation begins.</summary>
    public CancellationToken OutdatedToken { get; init; }

    /// <summary>Whether the latest edit is still being parsed and planned.</summary>
    public bool IsPlanning { get; init; } = true;

    /// <summary>The scenarios of the last valid version of the file.</summary>
    public IReadOnlyList<LiveScenario> Scenarios { get; init; } = [];

    public LiveScenario? Scenario { get; init; }

    public LiveEdits Edits { get; init; } = new();

    /// <summary>The last valid draft: the shown scenario with the edits applied.</summary>
    public LiveDraft? Draft { get; init; }

    public ControlError? ControlError { get; init; }

    /// <summary>The errors of the user's file; null if it is valid.</summary>
    public string? FileError { get; init; }

    /// <summary>The error that stopped the current runs; null if there was none.</summary>
    public string? RunError { get; init; }

    public LiveProgress Progress { get; init; } = new(FinishedShare: 0, PendingRunsWithSymptoms: 0);

    /// <summary>The latest result, which may be of an earlier generation.</summary>
    public LiveScreen? Screen { get; init; }

    public long ScreenGeneration { get; init; }

    /// <summary>The revision in which <see cref="Screen"/> was last set.</summary>
    public long ScreenRevision { get; init; }

    /// <summary>Messages since the last action on the page: on damaged session files, and on edits that a change of the
    /// file affected.</summary>
    public IReadOnlyList<string> Notices { get; init; } = [];

    /// <summary>The sessions that can be resumed, newest first.</summary>
    public IReadOnlyList<SavedSession> ResumableSessions { get; init; } = [];

    /// <summary>The session's file; null until there is something to save.</summary>
    public string? SavedAs { get; init; }

    /// <summary>Why the last change was not saved; null if it was.</summary>
    public string? SaveError { get; init; }

    /// <summary>A warning from the whole file's report, such as halts in other scenarios; null if none.</summary>
    public string? FileWarning { get; init; }

    /// <summary>Whether all work, including background reports, has finished.</summary>
    public bool IsIdle { get; init; }

    /// <summary>Whether the draft reflects the current controls and file without errors.</summary>
    public bool IsValid => this is { IsPlanning: false, Draft: not null, ControlError: null, FileError: null };

    public bool HasCurrentResult => IsValid && Screen is not null && ScreenGeneration == Generation;

    /// <summary>Whether the current result has all its seeds.</summary>
    public bool HasFinalResult => HasCurrentResult && Screen!.Seeds == Screen.TotalSeeds;

    /// <summary>A hash of each candidate set whose results the user has seen, including the present one.</summary>
    public IReadOnlyList<string> TriedHashes
    {
        get
        {
            if (!HasCurrentResult) return Edits.TriedHashes;
            LiveControl[] candidateControls = [.. Scenario!.Controls.Where(control => control.ChangesCandidate
                || (Scenario.IsStudy && !control.IsEnvironment && control.Id != EnvironmentControls.SeedsId))];
            if (!candidateControls.Any(Draft!.IsChanged)) return Edits.TriedHashes;
            return [.. Edits.TriedHashes
                .Union([LiveDraft.Hash(candidateControls.Select(control => control.Read(Draft.CurrentValues)))])];
        }
    }
}
