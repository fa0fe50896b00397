using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>The kinds of fault and mishap that a control leaves out. result.json has the names, and reports print them
/// as words.</summary>
internal enum Mishap : byte
{
    Faults,
    Outages,
    ByzantineNodes,
    DeviatingNodes,
    LoadSteps,
    LateOperators,
    Mistakes,
    Restarts,
    Restores,
    Bugs,
    EarlyNodes,
    OutdatedNodes,
    JoiningNodes,
}

/// <summary>The control of a scenario with only one parameter set: the same seeds, run without the set's faults and
/// mishaps. Its public properties are the fields of <c>control</c> in result.json.</summary>
/// <param name="Without">What the control's runs leave out.</param>
/// <param name="RunsWithMishap">The set's runs in which any of that can have happened.</param>
internal sealed record ControlResult(IReadOnlyList<Mishap> Without, int RunsWithMishap)
{
    public SampleHealth Health => SampleHealth.Of(Sample);

    public SampleOutcomes Outcomes => Result.Outcomes[0];

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DivergenceRates? DivergenceRates => Result.DivergenceRates;

    /// <summary>Its estimates of the metrics that the set has. Like <see cref="Findings"/>, they are filled in once the
    /// result is complete.</summary>
    public IReadOnlyList<MetricEstimate> Estimates { get; private init; } = [];

    /// <summary>What happened in its runs. None of it affects the exit code.</summary>
    public IReadOnlyList<ResultFinding> Findings { get; init; } = [];

    /// <summary>The control's runs, evaluated like a scenario's. They have the same set name and run keys as the runs
    /// that they are compared with.</summary>
    internal ScenarioResult Result { get; init; } = null!;

    /// <summary>The control's only sample: it has one set, and no conditions.</summary>
    internal ScopedRuns Sample => Result.Samples[0];

    /// <summary>Adds the counterpart of each of the set's estimates.</summary>
    internal ControlResult WithEstimatesLike(IEnumerable<MetricEstimate> ofSet)
    {
        SetSample runs = new(Sample.Scope.Set!, Sample.Runs);
        return this with
        {
            Estimates =
            [
                .. from estimate in ofSet
                   let metric = MetricCatalogue.Named(estimate.Metric)
                   select MetricEstimate.Of(SetEstimate.Of(runs, metric), metric, estimate.Condition),
            ],
        };
    }
}
