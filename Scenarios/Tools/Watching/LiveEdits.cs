namespace FlowSim.Scenarios.Watching;

/// <summary>The value that a user entered in a control, not yet validated.</summary>
internal sealed record ControlValue(LiveControl Control, string Text)
{
    /// <summary>Whether both values are of one control, even if they were entered for two versions of the file.
    /// </summary>
    public bool HasControlOf(ControlValue other) => Control.Anchor == other.Control.Anchor;

    public override string ToString() => $"{Control.Label} {Text}";
}

/// <summary>A repetition of a comparison on fresh seeds.</summary>
/// <param name="InputsHash">The <see cref="LiveDraft.InputsHash"/> that it confirms.</param>
internal sealed record SeedConfirmation(ulong FirstSeed, int Count, string InputsHash)
{
    public ulong LastSeed => FirstSeed + (ulong)Count - 1;

    public string SeedRange => FormattableString.Invariant($"{FirstSeed}..{LastSeed}");
}

/// <summary>All edits made to one scenario on the live page. The controls turn one parameter set, the base, into a new
/// one, the candidate. Pinning a candidate keeps it in the comparison.</summary>
internal sealed record LiveEdits
{
    private const int MaxUndos = 20;

    /// <summary>A hash of the scenario, by which these edits follow it if it is renamed
    /// (<see cref="ScenarioRenaming.ContentHashes"/>).</summary>
    public string? ScenarioHash { get; init; }

    /// <summary>The <see cref="LiveScenario.RunsHash"/> when the scenario was last on the page; null if unknown.
    /// </summary>
    public string? RunsHash { get; init; }

    /// <summary>The moved controls, most recent last.</summary>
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

    public bool HasEdits => Values.Count + Pins.Count + Confirmations.Count + UndoStack.Count > 0;

    /// <summary>The values that make the candidate.</summary>
    public IEnumerable<ControlValue> CandidateValues => Values.Where(value => value.Control.ChangesCandidate);

    /// <summary>Whether any value was entered for the candidate, even an invalid one.</summary>
    public bool HasCandidate => CandidateValues.Any();

    /// <summary>Whether the user has neither chosen a base nor edited it.</summary>
    public bool ShowsFirstSet => BaseName is null && !HasCandidate;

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

    /// <summary>A copy whose candidate starts from the same set as that of other edits.</summary>
    public LiveEdits WithBaseOf(LiveEdits other) =>
        this with { BaseName = other.BaseName, BaseKeys = other.BaseKeys, Candidate = other.Candidate };

    /// <summary>Like <see cref="WithBase"/>, but the candidate can be restored.</summary>
    public LiveEdits StartedAt(string? set) => WithUndoPoint(DiscardedEdits.Of(this, CandidateValues)).WithBase(set);

    /// <summary>A copy with all controls reset, whose values can be restored.</summary>
    public LiveEdits WithoutValues() =>
        WithUndoPoint(DiscardedEdits.Of(this, Values)).WithBase(null) with { Values = [] };

    /// <summary>A copy without a pin and any candidate that is based on it. Both can be restored.</summary>
    public LiveEdits WithoutPin(string name)
    {
        (int index, NamedSet pin) = Pins.Index().First(entry => entry.Item.HasName(name));
        bool isBase = BaseName == name;
        LiveEdits discarded = isBase ? DiscardedEdits.Of(this, CandidateValues).Edits : new();
        return (isBase ? WithBase(null) : this).WithUndoPoint(new(discarded with { Pins = [pin] }, index)) with
        {
            Pins = [.. Pins.Where(other => !other.HasName(name))],
        };
    }

    /// <summary>A copy with the last undo point restored.</summary>
    public LiveEdits Undone() => UndoStack[^1].RestoreIn(this with { UndoStack = [.. UndoStack.SkipLast(1)] });

    /// <summary>Continues a saved session's edits. The present pins and confirmations stay, and the present values can
    /// be restored.</summary>
    public LiveEdits ResumedFrom(LiveEdits saved) => (saved with
    {
        ScenarioHash = ScenarioHash ?? saved.ScenarioHash,
        Pins = [.. saved.Pins, .. Pins.ExceptBy(saved.Pins.Select(pin => pin.KeysText), pin => pin.KeysText)],
        Confirmations = [.. saved.Confirmations.Union(Confirmations)],
        TriedHashes = [.. saved.TriedHashes.Union(TriedHashes)],
        UndoStack = [.. saved.UndoStack, .. UndoStack],
    }).WithUndoPoint(DiscardedEdits.Of(this, Values));

    private LiveEdits WithUndoPoint(DiscardedEdits point) =>
        point.IsEmpty ? this : this with { UndoStack = [.. UndoStack.TakeLast(MaxUndos - 1), point] };
}
