using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>
/// The scenario and parameter set from which an input control (such as a slider) on the <c>watch</c> page reads its
/// value.
/// </summary>
/// <param name="Yaml">The scenario's YAML keys.</param>
/// <param name="Scenario">The scenario as parsed.</param>
/// <param name="Set">One of its parameter sets; in an upgrade study, the first arm (compared alternative).</param>
/// <param name="ShownSet">The name and keys of the set that the controls show.</param>
internal sealed record ControlSource(YamlMapping Yaml, Scenario Scenario, ParameterSet Set, NamedSet ShownSet)
{
    /// <summary>The YAML that is simulated. Unlike <see cref="Yaml"/>, it includes the faults that controls added or
    /// removed, so a fault's position in it may differ from that in the file.</summary>
    public YamlMapping FinalYaml { get; init; } = Yaml;
}

/// <summary>A slider, field or group of check boxes: one value of a scenario file.</summary>
/// <param name="Id">Its name in requests.</param>
/// <param name="Label">Its name on the page.</param>
/// <param name="Read">The effective value, as a user writes it.</param>
/// <param name="Write">Writes a value into the scenario's or set's keys. Validation happens later.</param>
internal sealed record LiveControl(
    string Id, string Label, Func<ControlSource, string> Read, Func<YamlMapping, string, YamlMapping> Write)
{
    /// <summary>
    /// Whether the control changes the candidate (the parameter set being edited) rather than the whole scenario.
    /// </summary>
    public bool ChangesCandidate { get; init; }

    /// <summary>Whether it changes the environment of every set.</summary>
    public bool IsEnvironment { get; init; }

    /// <summary>For a control of the environment, the file's sets that have a value of their own until it is moved.
    /// </summary>
    public IReadOnlyList<string> SetsWithOwnValue { get; init; } = [];

    /// <summary>What the control's input means.</summary>
    public string Meaning { get; init; } = "";

    /// <summary>Whether the page folds it away, as a key of an upgrade study that the file does not write.</summary>
    public bool IsFolded { get; init; }

    /// <summary>Whether it may add or remove an entry of <c>faults</c>.</summary>
    public bool AddsFault { get; init; }

    /// <summary>Identifies the control across versions of the file. For a fault's value, it describes the fault,
    /// whereas the ID has the fault's position.</summary>
    public string Anchor { get; init; } = Id;

    /// <summary>Slider positions in ascending order; empty for no slider.</summary>
    public Func<ControlSource, IEnumerable<string>> Stops { get; init; } = _ => [];

    /// <summary>The options of a group of check boxes, whose value is a comma-separated list.</summary>
    public IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>Whether the control is a single check box with the value <c>true</c> or <c>false</c>.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Why the control is disabled; null if enabled.</summary>
    public Func<ControlSource, string?> WhyDisabled { get; init; } = _ => null;

    /// <summary>A hint on what limits the control's effect, or null.</summary>
    public Func<ControlSource, string?> Hint { get; init; } = _ => null;

    /// <summary>
    /// The control's maximum, where the scenario format's own limit would allow excessively long runs.
    /// </summary>
    public string? Maximum { get; init; }

    /// <summary>The slider positions, including the initial value.</summary>
    public IReadOnlyList<string> StopsFrom(ControlSource start)
    {
        List<string> stops = [.. Stops(start)];
        string initial = Read(start);
        // A range such as 1..3 is placed at its middle.
        if (stops.Count == 0 || initial.Split("..").Average(NumberOf) is not { } value) return stops;
        if (NumberOf(initial) is not null && stops.Exists(stop => NumberOf(stop) == value)) return stops;
        int firstAbove = stops.FindIndex(stop => NumberOf(stop) > value);
        stops.Insert(firstAbove >= 0 ? firstAbove : stops.FindLastIndex(stop => NumberOf(stop) is not null)
            + 1, initial);
        return stops;
    }

    /// <summary>The index of the slider position that is nearest to a value.</summary>
    public static int PositionOf(string value, IReadOnlyList<string> stops)
    {
        if (NumberOf(value) is not { } number) return Math.Max(0, stops.ToList().IndexOf(value));
        return stops.Index().Where(stop => NumberOf(stop.Item) is not null)
            .OrderBy(stop => Math.Abs(NumberOf(stop.Item)!.Value - number)).FirstOrDefault().Index;
    }

    /// <summary>Parses a control's value as a number; null if it is not numeric.</summary>
    public static decimal? NumberOf(string value) => TuneFormat.NumberOf(value.TrimEnd('%'));

    /// <summary>A key's declared slider positions, in which "10..30/10ms" stands for 10ms, 20ms and 30ms.</summary>
    public static string[] StopsOf(Field key) => [.. key.SliderStops!.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .SelectMany(stop => Regex.Split(stop, @"\.\.|/([0-9.]+)") is [var first, var last, var step, var unit]
            ? EvenStops(NumberOf(first)!.Value, NumberOf(last)!.Value, NumberOf(step)!.Value, unit)
            : [stop])];

    /// <summary>Evenly spaced slider positions, both ends included.</summary>
    public static IEnumerable<string> EvenStops(decimal first, decimal last, decimal step, string unit = "") =>
        Enumerable.Range(0, (int)((last - first) / step) + 1)
            .Select(i => string.Create(CultureInfo.InvariantCulture, $"{first + i * step:0.####}{unit}"));

    /// <summary>The entries of an optional list; a single value counts as one entry.</summary>
    public static IReadOnlyList<YamlNode> Entries(YamlNode? list) => list is { IsEmpty: false } ? list.ItemsOrSelf : [];

    /// <summary>Whether a key occurs at any depth.</summary>
    public static bool Mentions(YamlNode? node, string key) => node switch
    {
        YamlMapping mapping => mapping.Entries.Any(entry => entry.Key.Text == key || Mentions(entry.Value, key)),
        YamlList list => list.Items.Any(item => Mentions(item, key)),
        _ => false,
    };
}
