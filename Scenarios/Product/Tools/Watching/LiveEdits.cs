namespace FlowSim.Scenarios.Watching;

/// <summary>The value that a user entered in a control, not yet validated.</summary>
internal sealed record ControlValue(LiveControl Control, string Text)
{
    public override string ToString() => $"{Control.Label} {Text}";
}

/// <summary>A repetition of a comparison on fresh seeds.</summary>
/// <param name="Inputs">The <see cref="LiveDraft.Inputs"/> that it confirms.</param>
internal sealed record SeedConfirmation(ulong FirstSeed, int Count, string Inputs)
{
    public ulong LastSeed => FirstSeed + (ulong)Count - 1;

    public string Seeds => FormattableString.Invariant($"{FirstSeed}..{LastSeed}");
}

/// <summary>An undo point: the edits before an action that discarded some, and what it discarded, in words.</summary>
internal sealed record DiscardedEdits(string What, LiveEdits Edits);

/// <summary>All edits made to one scenario on the live page. The controls turn one parameter set, the base, into a new
/// one, the candidate. Pinning a candidate keeps it in the comparison.</summary>
internal sealed record LiveEdits
{
    private const int MaxUndos = 20;

    /// <summary>A hash of the scenario, by which these edits follow it if it is renamed
    /// (<see cref="ScenarioRenaming.Contents"/>).</summary>
    public string? Content { get; init; }

    /// <summary>The changed controls, most recent last.</summary>
    public IReadOnlyList<ControlValue> Values { get; init; } = [];

    /// <summary>The name of the candidate's base; null for the first set.</summary>
    public string? From { get; init; }

    /// <summary>The base's keys, by which it is found after a renaming.</summary>
    public string? FromKeys { get; init; }

    /// <summary>The last valid candidate: the base with the entered values; null for none.</summary>
    public NamedSet? Candidate { get; init; }

    /// <summary>Former candidates that stay in the comparison.</summary>
    public IReadOnlyList<NamedSet> Pins { get; init; } = [];

    /// <summary>The pins that are valid in the present file.</summary>
    public NamedSet[] ValidPins => [.. Pins.Where(pin => pin.Problem is null)];

    /// <summary>All confirmations so far. The last one of the present inputs is shown.</summary>
    public IReadOnlyList<SeedConfirmation> Confirmations { get; init; } = [];

    /// <summary>A hash of each candidate whose results the user has seen.</summary>
    public IReadOnlyList<string> Tried { get; init; } = [];

    /// <summary>What can be undone, most recent last.</summary>
    public IReadOnlyList<DiscardedEdits> Discarded { get; init; } = [];

    public bool HasWork => Values.Count + Pins.Count + Confirmations.Count > 0;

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
    public LiveEdits StartingAt(string? set) => this with
    {
        From = set,
        FromKeys = null,
        Candidate = null,
        Values = [.. Values.Where(value => !value.Control.ChangesCandidate)],
    };

    /// <summary>A copy in which the candidate is a pin, and the base of the next.</summary>
    public LiveEdits Pinning(string name) =>
        StartingAt(name) with { Pins = [.. Pins, Candidate! with { Name = name }] };

    /// <summary>A copy that can return to the present edits.</summary>
    /// <param name="what">What is about to be discarded; empty for nothing.</param>
    public LiveEdits Remembering(string what) => what is "" ? this
        : this with { Discarded = [.. Discarded.TakeLast(MaxUndos - 1), new(what, this with { Discarded = [] })] };

    /// <summary>Returns to earlier edits. Newer pins and confirmations stay, and newer values can be restored.
    /// </summary>
    public LiveEdits Restoring(LiveEdits earlier)
    {
        string newer = string.Join(", ", Values.Select(value => $"{value}")
            .Except(earlier.Values.Select(value => $"{value}")));
        return earlier with
        {
            Content = Content ?? earlier.Content,
            Pins = [.. earlier.Pins, .. Pins.ExceptBy(earlier.Pins.Select(pin => pin.KeysText), pin => pin.KeysText)],
            Confirmations = [.. earlier.Confirmations.Union(Confirmations)],
            Tried = [.. earlier.Tried.Union(Tried)],
            Discarded = newer is "" ? Discarded : [new(newer, this with { Discarded = [] }), .. Discarded],
        };
    }
}
