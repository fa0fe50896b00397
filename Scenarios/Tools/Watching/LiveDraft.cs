using System.Security.Cryptography;
using System.Text;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>The file's set from which a pin or candidate descends, as it was then.</summary>
internal sealed record SetOrigin(string Name, string KeysText);

/// <summary>A parameter set's keys without its name, with <c>flags</c> written as keys.</summary>
internal sealed record NamedSet(string Name, YamlMapping Keys)
{
    public YamlMapping YamlWithName =>
        Keys with { Entries = [new(Yaml.Word("name"), Yaml.Word(Name)), .. Keys.Entries] };

    public string KeysText => FlowText.FormatWithBraces(Keys);

    /// <summary>Each value with its input's label, as in <c>KP 1, KD 2</c>.</summary>
    public string ValuesText => string.Join(", ",
        Values.Select(value => $"{InputList.FindByName(value.Path)?.Label ?? value.Path} {value.Text}"));

    /// <summary>Null for a set of the file, or if it is unknown.</summary>
    public SetOrigin? Origin { get; init; }

    /// <summary>For a pin (a set that the user keeps for comparison), why it is invalid in the present file; null if it
    /// is valid.</summary>
    public string? Problem { get; init; }

    private IEnumerable<(string Path, string Text)> Values =>
        Keys.Entries.SelectMany(entry => ValuesIn(entry.Key.Text, entry.Value));

    public bool HasName(string? name) => Name == name;

    /// <summary>The number of inputs that two sets write differently.</summary>
    public int CountDifferences(NamedSet other) =>
        Values.Except(other.Values).Concat(other.Values.Except(Values)).DistinctBy(value => value.Path).Count();

    private static IEnumerable<(string, string)> ValuesIn(string path, YamlNode value) => value is YamlMapping section
        ? section.Entries.SelectMany(entry => ValuesIn($"{path}.{entry.Key.Text}", entry.Value))
        : [(path, FlowText.FormatWithBraces(value))];
}

/// <summary>A draft: the scenario as edited on the live page. Its YAML is parsed and planned like any file.</summary>
/// <param name="Text">The YAML, also offered for download.</param>
/// <param name="File">The parsed text.</param>
/// <param name="Plan">The scenario's runs, including those under its conditions.</param>
/// <param name="InitialValues">The controls' initial values.</param>
/// <param name="CurrentValues">The controls' current values.</param>
internal sealed record LiveDraft(
    string Text, ScenarioFile File, IReadOnlyList<PlannedRun> Plan, ControlSource InitialValues,
    ControlSource CurrentValues)
{
    public Scenario Scenario => CurrentValues.Scenario;

    /// <summary>The parameter set that the user's edits add to the scenario; null if they add none.</summary>
    public NamedSet? Candidate { get; init; }

    /// <summary>Whether the draft is the user's file itself: unedited, and without <c>tune</c>.</summary>
    public bool IsOriginal { get; init; }

    /// <summary>The files that the text references, as relative paths.</summary>
    public IReadOnlyList<string> ReferencedFiles { get; init; } = [];

    /// <summary>Notes to show on the page, except the planner's notes that the unedited file also produces.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The repetition on fresh seeds that this draft shows; null if it has the seeds of the file or of the
    /// control.</summary>
    public SeedConfirmation? Confirmation { get; init; }

    /// <summary>A hash of what decides the verdict: the runs, whatever their sets are called, and the criteria.
    /// It is the same in every build, as sessions store it.</summary>
    public string InputsHash => HashInputs(run => run.InputHash);

    /// <summary>Like <see cref="InputsHash"/>, with another hash of each run.</summary>
    public string HashInputs(Func<PlannedRun, string> hashRun) => Hash(
    [
        .. Plan.Select(hashRun).Distinct().Order(StringComparer.Ordinal), .. Scenario.Criteria.Decides,
        .. Scenario.Limits.Select(limit => limit.Text),
        .. Scenario.Criteria.Margins.Select(margin => FormattableString.Invariant($"{margin.Key} {margin.Value}")),
    ]);

    public static string Hash(IEnumerable<string> lines) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))))[..16];

    /// <summary>Whether a control's effective value differs from its initial value.</summary>
    public bool IsChanged(LiveControl control) => control.Read(InitialValues) != control.Read(CurrentValues);
}
