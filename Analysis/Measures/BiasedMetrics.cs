using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>The names of the metrics that a run cannot measure exactly, because time compression simulates the
/// operators' waits shorter than they are.</summary>
/// <param name="Unmeasured">The run has no value for these.</param>
/// <param name="Understated">Their values are lower bounds.</param>
internal sealed record BiasedMetrics(HashSet<string> Unmeasured, HashSet<string> Understated)
{
    public static readonly BiasedMetrics None = new([], []);

    /// <summary>The metrics for which 0 is exact, but a positive value is a lower bound.</summary>
    public HashSet<string> UnderstatedUnlessZero { get; init; } = [];

    /// <summary>Whether the run has clients, and cannot tell how many of their calls were late or failed.</summary>
    public bool HidesClients { get; init; }

    public bool Understates(string metric, double? value) =>
        Understated.Contains(metric) || (value > 0 && UnderstatedUnlessZero.Contains(metric));

    /// <summary>Marks an uncensored value as a lower bound if it is understated.</summary>
    /// <remarks>The values stored in a run are not marked, as their censoring tells whether a stall outlasted the
    /// run.</remarks>
    public CensoredValue Censor(string metric, CensoredValue value)
    {
        if (value.Censoring is not CensoringKind.None || !Understates(metric, value.Value)) return value;
        return value with { Censoring = CensoringKind.AtLeast };
    }
}
