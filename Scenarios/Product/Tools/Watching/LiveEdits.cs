namespace FlowSim.Scenarios.Watching;

/// <summary>The value that a user entered in a control, not yet validated.</summary>
internal sealed record ControlValue(LiveControl Control, string Text)
{
    public override string ToString() => $"{Control.Label} {Text}";
}

/// <summary>A repetition of a comparison on fresh seeds.</summary>
/// <param name="InputsHash">The <see cref="LiveDraft.InputsHash"/> that it confirms.</param>
internal sealed record SeedConfirmation(ulong FirstSeed, int Count, string InputsHash)
{
    public ulong LastSeed => FirstSeed + (ulong)Count - 1;

    public string SeedRange => FormattableString.Invariant($"{FirstSeed}..{LastSeed}");
}

/// <summary>An undo point: the edits before an action that discarded some, and what it discarded, in words.</summary>
internal sealed record DiscardedEdits(string Description, LiveEdits Edits);

/// <summary>All edits made to one scenario on the live page. The controls turn one parameter set, the base, into a new
/// one, the candidate. Pinning a candidate keeps it in the comparison.</summary>
internal sealed record LiveEdits
{
    private const int MaxUndos = 20;

    /// <summary>A hash of the scenario, by which these edits follow it if it is renamed
    /// (<see cref="ScenarioRenaming.ContentHashes"/>).</summary>
    public string? ScenarioHash { get; init; }

    /// <summary>The changed controls, most recent last.</summary>
    public IReadOnlyList<ControlValue> Values { get; init; } = [];

    /// <summary>The name of the candidate's base; null for the first set.</summary>
    public string? BaseName { get; init; }

    /// <summary>The base's keys, by which it is found after a renaming.</summary>
    public string? BaseKeys { get; init; }

    /// <summary>The last valid candidate: the base with the entered values; null for none.</summary>
    public NamedSet? Candidate { get; init; }

    /// <summary>Former candidates that stay in the comparison.</summary>
    public IReadOnlyList<NamedSet> Pins { get; init; } = [];

    /// <summary>The pins that are valid in the present file.</summary>
    public NamedSet[] ValidPins => [.. Pins.Where(pin => pin.Problem is null)];

    /// <summary>All confirmations so far. The last one of the present inputs is shown.</summary>
    public IReadOnlyList<SeedConfirmation> Confirmations { get; init; } = [];

    /// <summary>A hash of each candidate whose results the user has seen.</summary>
    public IReadOnlyList<string> TriedHashes { get; init; } = [];

    /// <summary>What can be undone, most recent last.</summary>
    public IReadOnlyList<DiscardedEdits> UndoStack { get; init; } = [];

    public bool HasEdits => Values.Count + Pins.Count + Confirmations.Count > 0;

    /// <summary>The values that make the candidate, as text; empty for none.</summary>
    public string CandidateText => string.Join(", ", Values.Where(value => value.Control.ChangesCandidate));

    /// <summary>A copy with one control set; empty text resets the control.</summary>
    public LiveEdits With(LiveControl control, string text) => this with
    {
        Values =
        [
            .. Values.Where(value => !ReferenceEquals(value.Control, control)),
            .. text.Length > 0 ? [new ControlValue(control, text)] : (ControlValue[])[],
        ],
    };

    /// <summary>A copy without a candidate, whose controls show the given set, or for null the first.</summary>
    public LiveEdits WithBase(string? set) => this with
    {
        BaseName = set,
        BaseKeys = null,
        Candidate = null,
        Values = [.. Values.Where(value => !value.Control.ChangesCandidate)],
    };

    /// <summary>A copy in which the candidate is a pin, and the base of the next.</summary>
    public LiveEdits WithCandidatePinned(string name) =>
        WithBase(name) with { Pins = [.. Pins, Candidate! with { Name = name }] };

    /// <summary>A copy that can return to the present edits.</summary>
    /// <param name="description">What is about to be discarded; empty for nothing.</param>
    public LiveEdits WithUndoPoint(string description) => description is "" ? this
        : this with
        {
            UndoStack = [.. UndoStack.TakeLast(MaxUndos - 1), new(description, this with { UndoStack = [] })],
        };

    /// <summary>Returns to earlier edits. Newer pins and confirmations stay, and newer values can be restored.
    /// </summary>
    public LiveEdits RestoredTo(LiveEdits earlier)
    {
        string newerValues = string.Join(", ", Values.Select(value => $"{value}")
            .Except(earlier.Values.Select(value => $"{value}")));
        return earlier with
        {
            ScenarioHash = ScenarioHash ?? earlier.ScenarioHash,
            Pins = [.. earlier.Pins, .. Pins.ExceptBy(earlier.Pins.Select(pin => pin.KeysText), pin => pin.KeysText)],
            Confirmations = [.. earlier.Confirmations.Union(Confirmations)],
            TriedHashes = [.. earlier.TriedHashes.Union(TriedHashes)],
            UndoStack = newerValues is "" ? UndoStack : [new(newerValues, this with { UndoStack = [] }), .. UndoStack],
        };
    }
}
