using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>The names of the metrics that time compression keeps a run from measuring exactly.</summary>
/// <param name="Unmeasured">The run has no value for these.</param>
/// <param name="Understated">Their values are lower bounds.</param>
internal sealed record BiasedMetrics(HashSet<string> Unmeasured, HashSet<string> Understated)
{
    public static readonly BiasedMetrics None = new([], []);

    /// <summary>The metrics whose values are lower bounds once the run has what they count.</summary>
    public HashSet<string> UnderstatedUnlessZero { get; init; } = [];

    public bool Understates(string metric, double? value) =>
        Understated.Contains(metric) || (value > 0 && UnderstatedUnlessZero.Contains(metric));

    /// <summary>A value as a lower bound, if it is understated.</summary>
    /// <remarks>A run's own values stay exact, as their censoring also tells whether a stall outlasted it.</remarks>
    public CensoredValue Censor(string metric, CensoredValue value) =>
        value.Censoring is CensoringKind.None && Understates(metric, value.Value)
            ? value with { Censoring = CensoringKind.AtLeast } : value;
}
