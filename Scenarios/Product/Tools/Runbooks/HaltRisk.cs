using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>How often an HCU halts sealing if operators follow the plan.</summary>
/// <param name="Change">What the release changes; null for nothing.</param>
/// <param name="WithAllNodes">The plan's halt rate on the whole node list.</param>
/// <param name="Compared">The procedure's runs on a reduced network; null without them.</param>
internal sealed record HaltRisk(string? Change, Frequency WithAllNodes, ProcedureComparison? Compared)
{
    /// <summary>An upper bound above this says only that there were few runs.</summary>
    private const double WidestBound = 0.5;

    private const string Harmless = "from the upgrade itself, if the release changes no chunk and has no bug.";

    /// <summary>The answer to "Will the network halt?".</summary>
    public string Text => IsHarmless ? $"Not {Harmless}" : $"{Verdict} {Summary}";

    /// <summary>The risk with its conditions, for the runbook's first page.</summary>
    public string Summary => IsHarmless ? $"None {Harmless}"
        : $"If the release changes {Change ?? "no chunk"} and all operators follow the plan, {Risk()}.{WorstCase()} A "
            + $"bug or a mistake adds to this risk.";

    /// <summary>The estimated probability of a halt on a healthy network.</summary>
    public double Chance => Evidence.Risk.Value;

    private bool IsHarmless => Change is null && WithAllNodes.Events == 0;

    private ProcedureRuns? Healthy => Compared?.RunsWith(Compared.Best)[0];

    private bool HasNoSignOfHalts => WithAllNodes.Events == 0 && Healthy?.Critical == 0;

    private string Verdict => (HasNoSignOfHalts, Chance) switch
    {
        (true, _) => "It did not on a healthy network, even with every chunk changed.",
        (_, 0) => "It did not on a healthy network.",
        _ => "It can.",
    };

    /// <summary>The risk to report, and its source. It is estimated from critical chunks, which are those that would
    /// halt sealing if the release changed them.</summary>
    /// <remarks>If the runs with all nodes halt significantly more often, the reduced network misses a cause, so their
    /// rate is used. Without an estimate, it is the higher of the two halt rates, or on a tie that of more
    /// runs.</remarks>
    private (Estimate Risk, string Source) Evidence
    {
        get
        {
            (Estimate, string) direct = (WithAllNodes.Rate!, $"{Runs(WithAllNodes)} with all nodes");
            if (Healthy is not { } healthy) return direct;
            Estimate risk = healthy.Risk(Compared!.Share);
            string runs = Words.Count(healthy.Runs.Count, "run");
            return healthy.Critical switch
            {
                0 when HasNoSignOfHalts => (risk, $"no chunk in {runs} could have halted sealing"),
                > 0 and var critical when WithAllNodes.Rate!.Low <= risk.High =>
                    (risk, Invariant($"estimated from a mean of {critical:0.##} critical chunks in {runs}")),
                null when (risk.Value, healthy.Runs.Count)
                    .CompareTo((WithAllNodes.Rate!.Value, WithAllNodes.Total)) > 0 =>
                    (risk, Runs(healthy.Halts)),
                _ => direct,
            };
        }
    }

    private string Risk()
    {
        (Estimate risk, string source) = Evidence;
        return risk.Value switch
        {
            0 when HasNoSignOfHalts => $"the estimated risk is 0 %: {source}. {DescribeUpperBound(risk)}",
            0 => $"sealing halted in {source}, which gives no estimate. {DescribeUpperBound(risk)}",
            1 => $"sealing halts in at least {Share(risk.Low)} of upgrades (95 % bound; {source})",
            _ => $"sealing halts in about {Share(risk.Value)} of upgrades (95 % CI: {Share(risk.Low)} to "
                + $"{Share(risk.High)}; {source})",
        };
    }

    private static string DescribeUpperBound(Estimate risk) => risk.High > WidestBound
        ? "So few runs can miss even a frequent halt"
        : $"That many runs rule out only a risk above {Share(risk.High)} (95 % bound)";

    /// <summary>A sentence on the condition with the highest risk; empty if none raises it.</summary>
    private string WorstCase() => Compared?.RunsWith(Compared.Best).MaxBy(cell => cell.Risk(Compared.Share).Value)
        is { Stress: var stress } worst && stress != StressCondition.Healthy
        ? $" If {stress.Heading.ToLowerInvariant()}, sealing halts in "
            + (worst.IsEstimated ? $"about {Share(worst.Risk(Compared.Share).Value)}." : $"{Runs(worst.Halts)}.")
        : "";

    /// <summary>Formats a halt count: <c>3 of 30 runs</c>.</summary>
    public static string Runs(Frequency halts) => Invariant($"{halts.Events} of {Words.Count(halts.Total, "run")}");

    /// <summary>
    /// Formats a percentage, with two significant digits below 10 % so that a small risk does not read as none.
    /// </summary>
    public static string Share(double share) => share is > 0 and < 0.0995
        ? $"{(100 * share).ToString(Invariant($"F{-(int)Math.Floor(Math.Log10(100.5 * share)) + 1}"),
            CultureInfo.InvariantCulture)} %"
        : Invariant($"{100 * share:0} %");
}
