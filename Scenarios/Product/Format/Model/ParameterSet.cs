using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A complete set of parameters with its schedule.</summary>
/// <param name="Name">Unique within the scenario.</param>
/// <param name="Parameters">Flags and constants.</param>
/// <param name="Epoch">The epoch schedule, which a set may override.</param>
/// <param name="Timeline">The epochs and stop condition of the set's runs.</param>
internal sealed record ParameterSet(
    string Name, SourcePosition At, Parameters Parameters, EpochPlan Epoch, Timeline Timeline)
{
    /// <summary>Additional faults of this set, such as those of a map cell.</summary>
    public IReadOnlyList<WrittenFault> Faults { get; init; } = [];

    /// <summary>Additional Byzantine nodes of this set.</summary>
    public IReadOnlyList<WrittenByzantine> Liars { get; init; } = [];

    /// <summary>All live changes of this set, including the scenario's and the model variant's.</summary>
    internal IReadOnlyList<WrittenLiveChange> LiveChanges { get; init; } = [];

    internal IEnumerable<LiveValue> LiveValues => LiveChanges.SelectMany(change => change.Values);

    /// <summary>This set's processing times; null for the scenario's.</summary>
    public ProcessingSpec? Processing { get; init; }

    /// <summary>The protocol in this set; null for the scenario's.</summary>
    public WrittenProtocol? Protocol { get; init; }

    /// <summary>This set's upgrade; null for the scenario's.</summary>
    public WrittenUpgrade? Upgrade { get; init; }

    /// <summary>This set's pipeline; null for the scenario's.</summary>
    internal WrittenPipeline? Pipeline { get; init; }

    /// <summary>This set's nodes and links if any set overrides a node count or the network; otherwise null.</summary>
    internal SetPopulation? Population { get; init; }

    /// <summary>This set's value of each swept parameter; empty outside a sweep.</summary>
    internal IReadOnlyList<YamlEntry> SweptLevels => Written?.Levels ?? [];

    /// <summary>This set's faults, Byzantine nodes and outages; null for the scenario's.</summary>
    internal InjectedFaults? InjectedFaults { get; init; }

    /// <summary>The lists inside sections whose entries this set or its variant edits, whole and as the keys of a
    /// set.</summary>
    internal YamlMapping? EditedLists { get; init; }

    /// <summary>The set's own keys; null if the set was created in code.</summary>
    internal WrittenSet? Written { get; init; }

    /// <summary>The values that the set inherits from its scenario and profile, as the keys of a set.</summary>
    internal YamlMapping Inherited { get; init; } = Yaml.Mapping();

    /// <summary>Its strategy, case and sensitivity; empty outside a grid.</summary>
    internal IReadOnlyList<string> Cell { get; init; } = [];
}

/// <summary>The nodes of one set, and the network between their regions.</summary>
/// <param name="Written">The node counts that the set itself gives.</param>
/// <param name="RegionsAt">Where the table of round-trip times first names each region.</param>
internal sealed record SetPopulation(
    IReadOnlyList<NodeSpec> Nodes, NetworkSpec Network, YamlMapping Written, IReadOnlyList<SourcePosition> RegionsAt);
