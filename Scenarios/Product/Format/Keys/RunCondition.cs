using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>Something that a planned run must have for a scenario key to take effect. Planning warns about a key whose
/// need no run meets.</summary>
/// <param name="Reason">How a run misses it: "broadcasts are direct".</param>
/// <param name="Remedy">What the user can do: "write 'broadcast: gossip' under 'network'".</param>
/// <param name="Holds">False only if the key cannot change the run, whatever the seed.</param>
internal sealed record KeyNeed(string Reason, string Remedy, Func<KeyUse, bool> Holds)
{
    /// <summary>Whether the key draws the warning even with its default value, because writing it shows that the user
    /// expects it to apply.</summary>
    public bool CoversDefault { get; init; }
}

/// <summary>The requirements that must all hold for a key to take effect.</summary>
internal sealed class RunCondition(IReadOnlyList<KeyNeed> needs) : KeyCondition
{
    public RunCondition(string reason, string remedy, Func<KeyUse, bool> holds)
        : this([new KeyNeed(reason, remedy, holds)])
    {
    }

    public IReadOnlyList<KeyNeed> Needs => needs;

    /// <summary>Whether the key is a table whose rows are judged one by one.</summary>
    public bool IsPerRow { get; init; }

    public RunCondition And(RunCondition other) => new([.. needs, .. other.Needs]);

    /// <summary>This condition, except where the key has an effect merely by being written.</summary>
    public RunCondition Unless(Func<KeyUse, bool> isExempt) =>
        new([.. needs.Select(need => need with { Holds = use => isExempt(use) || need.Holds(use) })]);
}

/// <summary>
/// A key that the user wrote, with one of the planned runs that it reaches. Conditions are tested on this.
/// </summary>
internal sealed record KeyUse(PlannedFacts Run, Field Field, YamlNode Value)
{
    /// <summary>The index of the image that has the key; null outside images and a study's <c>change</c>.</summary>
    public int? Image { get; init; }

    /// <summary>The name of the table's row; null unless the condition is per row.</summary>
    public string? Row { get; init; }

    /// <summary>Whether the key is a study's own, and not one of the scenario that it expands to.</summary>
    public bool BelongsToStudy { get; init; }

    /// <summary>Whether a set, sweep or variant writes the key.</summary>
    public bool IsCompared { get; init; }

    /// <summary>The values that the profile and the run's other layers have for the key.</summary>
    public IEnumerable<YamlNode> OtherValues { get; init; } = [];

    public RunSpec Spec => Run.Spec;

    /// <summary>Whether the key's value, or one that it may replace, meets a test.</summary>
    public bool AnyValue<T>(Func<T, bool> test) => OtherValues.Prepend(Value).Select(((Field<T>)Field).Read).Any(test);
}
