using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>The value that a user entered in an input control of the <c>watch</c> page, not yet validated.</summary>
internal sealed record ControlValue(LiveControl Control, string Text);

/// <summary>A parameter set's keys without its name, with <c>flags</c> written as keys.</summary>
internal sealed record NamedSet(string Name, YamlMapping Keys)
{
    public YamlMapping Written => Keys with { Entries = [new(Yaml.Word("name"), Yaml.Word(Name)), .. Keys.Entries] };

    public bool IsCalled(string? name) => Name == name;
}

/// <summary>All edits made to one scenario on the live page.</summary>
internal sealed record LiveEdits
{
    /// <summary>The changed controls, most recent last.</summary>
    public IReadOnlyList<ControlValue> Values { get; init; } = [];

    /// <summary>
    /// The name of the set that the candidate (the set being edited) is based on; null for the first set.
    /// </summary>
    public string? From { get; init; }

    /// <summary>Previously edited parameter sets that the user pinned to keep them in the comparison.</summary>
    public IReadOnlyList<NamedSet> Pins { get; init; } = [];

    /// <summary>The first seed when a result is being confirmed on fresh seeds; null to use the file's seeds.</summary>
    public ulong? FirstFreshSeed { get; init; }

    /// <summary>A copy with one control set; empty text resets the control.</summary>
    public LiveEdits With(LiveControl control, string text) => this with
    {
        Values =
        [
            .. Values.Where(value => !ReferenceEquals(value.Control, control)),
            .. text.Length > 0 ? [new ControlValue(control, text)] : (ControlValue[])[],
        ],
        FirstFreshSeed = null,
    };

    /// <summary>
    /// A copy that discards the parameter set being edited and starts again from the named set's values.
    /// </summary>
    public LiveEdits StartingAt(string set) =>
        this with { From = set, Values = [.. Values.Where(value => !value.Control.IsOfSet)] };
}

/// <summary>A draft: the scenario as edited on the live page. Its YAML is parsed and planned like any file.</summary>
/// <param name="Text">The YAML, also offered for download.</param>
/// <param name="File">The parsed text.</param>
/// <param name="Plan">The scenario's runs, including those under its conditions.</param>
/// <param name="Start">The controls' initial values.</param>
/// <param name="Now">The controls' current values.</param>
internal sealed record LiveDraft(
    string Text, ScenarioFile File, IReadOnlyList<PlannedRun> Plan, ControlSource Start, ControlSource Now)
{
    public Scenario Scenario => Now.Scenario;

    /// <summary>The parameter set that the user's edits add to the scenario; null if they add none.</summary>
    public NamedSet? Candidate { get; init; }

    /// <summary>Whether the draft is the user's file itself: unedited, and without <c>tune</c>.</summary>
    public bool IsOriginal { get; init; }

    /// <summary>The files that the text references, as relative paths.</summary>
    public IReadOnlyList<string> Needs { get; init; } = [];

    /// <summary>Notes to show on the page, except the planner's notes that the unedited file also produces.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether a control's effective value differs from its initial value.</summary>
    public bool IsChanged(LiveControl control) => control.Read(Start) != control.Read(Now);
}
