using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>The value that a user gave a control, not yet validated.</summary>
internal sealed record ControlValue(LiveControl Control, string Text);

/// <summary>A parameter set's keys without its name, with <c>flags</c> written as keys.</summary>
internal sealed record NamedSet(string Name, YamlMapping Keys)
{
    public YamlMapping Written => Keys with { Entries = [new(Yaml.Word("name"), Yaml.Word(Name)), .. Keys.Entries] };

    public bool IsCalled(string? name) => string.Equals(Name, name, StringComparison.Ordinal);
}

/// <summary>All that the page has changed of one scenario.</summary>
internal sealed record LiveEdits
{
    /// <summary>The controls that were moved, the latest last.</summary>
    public IReadOnlyList<ControlValue> Values { get; init; } = [];

    /// <summary>The set that the candidate starts from; null for the first.</summary>
    public string? From { get; init; }

    /// <summary>Earlier candidates that stay in the comparison.</summary>
    public IReadOnlyList<NamedSet> Pins { get; init; } = [];

    /// <summary>The first seed of a confirmation; null for the file's seeds.</summary>
    public ulong? FirstFreshSeed { get; init; }

    /// <summary>The same with a control at a value, or at its start for an empty text.</summary>
    public LiveEdits With(LiveControl control, string text) => this with
    {
        Values =
        [
            .. Values.Where(value => !ReferenceEquals(value.Control, control)),
            .. text.Length > 0 ? [new ControlValue(control, text)] : (ControlValue[])[],
        ],
        FirstFreshSeed = null,
    };

    /// <summary>The same without a candidate, and with the controls at the values of a set.</summary>
    public LiveEdits StartingAt(string set) =>
        this with { From = set, Values = [.. Values.Where(value => !value.Control.IsOfSet)] };
}

/// <summary>What the screen shows: a scenario file's text, and the ordinary reader's and planner's view of it.
/// </summary>
/// <param name="Text">The text, which is also the download.</param>
/// <param name="File">The text as read.</param>
/// <param name="Plan">The runs of the scenario, under its conditions too.</param>
/// <param name="Start">The values that the controls start at.</param>
/// <param name="Now">The values that they have.</param>
internal sealed record LiveDraft(
    string Text, ScenarioFile File, IReadOnlyList<PlannedRun> Plan, ControlSource Start, ControlSource Now)
{
    public Scenario Scenario => Now.Scenario;

    /// <summary>The set that the controls add; null if they add none.</summary>
    public NamedSet? Candidate { get; init; }

    /// <summary>Whether its runs are those of the user's file.</summary>
    public bool IsOriginal { get; init; }

    /// <summary>The files that the text names, relative to itself.</summary>
    public IReadOnlyList<string> Needs { get; init; } = [];

    /// <summary>The planner's notes that the user's file does not have.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether a control's effective value differs from its start.</summary>
    public bool IsChanged(LiveControl control) =>
        !control.Read(Start).Equals(control.Read(Now), StringComparison.Ordinal);
}
