using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>A share of runs or of starts, which answers give as a count, such as <c>15 of 16 rejoins</c>.</summary>
/// <param name="Event">What is counted, as a clause.</param>
/// <param name="Noun">What one of the total is.</param>
/// <param name="Verb">What a set does in the counted cases.</param>
internal sealed record Tally(string Metric, string Event, string Noun, string Verb)
{
    public static readonly Tally DivergedRuns = new(RateMetrics.DivergedRun.Name, "nodes diverged", "run", "diverges");

    private static readonly Tally[] OfRuns =
    [
        DivergedRuns,
        new(WindowMetrics.Halted.Name, "the chain halted", "run", "halts") { Code = "halt" },
        new(WindowMetrics.IncorrectSeal.Name, "an incorrect result was sealed", "run", "seals an incorrect result")
        { Code = "incorrect-seal" },
        new(RateMetrics.FallbackRun.Name, "the network entered epoch fallback mode", "run", "falls back")
        { Code = "epoch-fallback" },
    ];

    /// <summary>The code of the finding that counts the same runs; null for divergence.</summary>
    public string? Code { get; private init; }

    public RatePerCase? Rate => RateMetrics.Find(Metric);

    /// <summary>Null if the metric is no such share.</summary>
    public static Tally? Of(string metric)
    {
        if (RateMetrics.Find(metric) is not { } rate) return Array.Find(OfRuns, one => one.Metric == metric);
        string among = rate.Group is { } some ? $" ({some.Label})" : "";
        return new Tally(metric, $"{NodesOf(rate.Role)}{among} diverged", rate.Noun, DivergedRuns.Verb);
    }

    /// <summary>Null if the arm has no such case. One that cannot diverge is not censored.</summary>
    public Frequency? In(DivergenceArm arm)
    {
        if (PrintedRates.CountOf(arm, Metric) is not { Total: > 0 } count) return null;
        return IsZeroByConstruction(arm) ? count with { Censored = 0 } : count;
    }

    public bool IsZeroByConstruction(DivergenceArm arm) => Rate is { } rate && arm.Of(rate)?.ByConstruction is not null;

    /// <summary>The noun that follows a total.</summary>
    public string NounFor(int total) => (total, Noun) switch
    {
        (1, _) => Noun,
        (_, [.. var stem, 'y']) => $"{stem}ies",
        _ => $"{Noun}s",
    };
}
