using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A mishap against which a plan is tried. It becomes a scenario, with a condition for each size that the
/// search tries.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="Title">What happens, as a sentence without its size.</param>
/// <param name="Scenario">The scenario's keys. Harm is what a condition adds to this base case.</param>
/// <param name="Sizes">From the mildest to the harshest.</param>
internal sealed record PlanMishap(string Name, string Title, YamlMapping Scenario, IReadOnlyList<MishapSize> Sizes)
{
    /// <summary>The indexes of the sizes with which the <see cref="SizeSearch"/> begins.</summary>
    public IReadOnlyList<int> FirstTries { get; init; } = [];

    /// <summary>The number of nodes that it can affect, if its size is a number of nodes; otherwise null.</summary>
    public int? Total { get; init; }

    /// <summary>Whether its harm depends on which chunks change, so that it needs more seeds.</summary>
    public bool IsRandom { get; init; }

    /// <summary>Whether a small share of changed chunks can hide its harm.</summary>
    public bool DependsOnShare { get; init; }

    /// <summary>Which harms count. The others are the mishap itself, or are not what it tests.</summary>
    public Func<Damage, bool> Counts { get; init; } = _ => true;

    /// <summary>Whether it harms some node whenever it strikes. A size without any harm is then not shown to be borne.
    /// </summary>
    public bool MayNotStrike { get; init; }

    /// <summary>What prevents the harm, given the number of sizes that the plan bears.</summary>
    public Func<int, string> Advice { get; init; } = _ => "";

    /// <summary>The condition in which operators follow the advice; null if the sizes show that it works, or if it
    /// cannot be simulated.</summary>
    public YamlMapping? Remedy { get; init; }

    /// <summary>A milder mishap to try if this one does harm, given the index of the first harmful size.</summary>
    public Func<int, PlanMishap>? Milder { get; init; }

    /// <summary>Reads the size from its runs, if the condition only approximates it; otherwise null.</summary>
    public Func<IReadOnlyList<Measurement>, string?>? MeasureSize { get; init; }

    /// <summary>Why it cannot be tried on this plan, although it applies; otherwise null.</summary>
    public string? Obstacle { get; init; }
}

/// <summary>One size of a mishap.</summary>
/// <param name="Name">The condition's name.</param>
/// <param name="Label">The size in words; empty if the mishap has only one.</param>
/// <param name="Keys">The condition's keys.</param>
internal sealed record MishapSize(string Name, string Label, YamlMapping Keys)
{
    public static MishapSize[] Once(YamlMapping keys) => [new("once", "", keys)];
}
