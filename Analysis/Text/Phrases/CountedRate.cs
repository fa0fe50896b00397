using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>A share of runs or of starts, which answers give as a count, such as <c>15 of 16 rejoins</c>.</summary>
/// <param name="Event">What is counted, as a clause.</param>
/// <param name="Noun">What the total counts, in the singular, such as <c>run</c> or <c>rejoin</c>.</param>
internal sealed record CountedRate(string Metric, string Event, string Noun)
{
    public static readonly CountedRate DivergedRuns = new(RateMetrics.DivergedRun.Name, "nodes diverged", "run");

    public static readonly CountedRate Halts = new(WindowMetrics.Halted.Name, "the chain halted", "run")
    { Code = "halt" };

    public static readonly CountedRate IncorrectSeals =
        new(WindowMetrics.IncorrectSeal.Name, "an incorrect result was sealed", "run") { Code = "incorrect-seal" };

    public static readonly CountedRate Fallbacks =
        new(RateMetrics.FallbackRun.Name, "the network entered epoch fallback mode", "run") { Code = "epoch-fallback" };

    private static readonly CountedRate[] SharesOfRuns = [DivergedRuns, Halts, IncorrectSeals, Fallbacks];

    /// <summary>The code of the finding that counts the same runs; null for divergence.</summary>
    public string? Code { get; private init; }

    /// <summary>The definition of a share of node starts; null for a share of runs.</summary>
    public RatePerCase? Rate => RateMetrics.Find(Metric);

    /// <summary>Null if the metric is no such share.</summary>
    public static CountedRate? Of(string metric)
    {
        if (RateMetrics.Find(metric) is not { } rate)
            return Array.Find(SharesOfRuns, candidate => candidate.Metric == metric);
        string groupSuffix = rate.Group is { } group ? $" ({group.Label})" : "";
        return new CountedRate(metric, $"{NodesOf(rate.Role)}{groupSuffix} diverged", rate.Noun);
    }

    /// <summary>An arm's events and total; null if the total is 0. If the arm cannot diverge, nothing counts as
    /// censored.</summary>
    public Frequency? CountIn(DivergenceArm arm)
    {
        if (PrintedRates.CountOf(arm, Metric) is not { Total: > 0 } count) return null;
        return IsZeroByConstruction(arm) ? count with { Censored = 0 } : count;
    }

    public bool IsZeroByConstruction(DivergenceArm arm) =>
        Rate is { } rate && arm.Find(rate)?.ByConstruction is not null;

    /// <summary>Whether an arm may have had events that were not counted.</summary>
    public bool MayHideEvents(DivergenceArm arm) =>
        CountIn(arm)?.Censored > 0 || (this == DivergedRuns && arm.UnobservedNodes + arm.NodesOutsideWindow > 0);

    /// <summary>For instance <c>at least 20 of 92 node upgrades</c>.</summary>
    public string Words(DivergenceArm arm) => $"{Fraction(arm)} {NameCases(CountIn(arm)!.Total)}";

    /// <summary>For instance <c>at least 20 of 92</c> or <c>none of 16</c>.</summary>
    public string Fraction(DivergenceArm arm) => CountIn(arm)! switch
    {
        { Events: 0 } count when MayHideEvents(arm) => Invariant($"an unknown number of {count.Total}"),
        { Events: 0 } count => Invariant($"none of {count.Total}"),
        { Censored: > 0 } count => Invariant($"at least {count.Events} of {count.Total}"),
        var count => Invariant($"{count.Events} of {count.Total}"),
    };

    /// <summary>The noun with its role and group, unless it covers all such starts of execution nodes.</summary>
    public string NameCases(int total) => NounFor(total) + Rate?.Qualifier;

    /// <summary>The noun that follows a total.</summary>
    public string NounFor(int total) => (total, Noun) switch
    {
        (1, _) => Noun,
        (_, [.. var stem, 'y']) => $"{stem}ies",
        _ => $"{Noun}s",
    };
}
