using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>How often an HCU halts sealing if operators follow the plan. There are two sources: the halts in the plan's
/// own runs, and a more precise estimate from runs of a reduced network. That one counts critical chunks, which would
/// halt sealing if the release changed them.</summary>
/// <param name="Change">What the release changes, such as "1 % of chunks"; null for nothing.</param>
/// <param name="WithAllNodes">The plan's halt rate on the whole node list.</param>
/// <param name="Comparison">The runs of the reduced network; null without them.</param>
internal sealed record HaltRisk(string? Change, Frequency WithAllNodes, ProcedureComparison? Comparison)
{
    /// <summary>An upper bound above this says only that there were few runs.</summary>
    private const double MaxInformativeBound = 0.5;

    private const string HarmlessClause = "from the upgrade itself, if the release changes no chunk and has no bug.";

    /// <summary>The answer to "Will the network halt?".</summary>
    public string Text => IsHarmless ? $"Not {HarmlessClause}" : $"{Verdict} {Summary}";

    /// <summary>The risk with its conditions, for the runbook's first page.</summary>
    public string Summary => IsHarmless ? $"None {HarmlessClause}"
        : $"If the release changes {Change ?? "no chunk"} and all operators follow the plan, "
            + $"{DescribeRisk()}.{DescribeWorstCase()} A bug or a mistake adds to this risk.";

    /// <summary>The estimated probability of a halt on a healthy network.</summary>
    public double Chance => Evidence.Risk.Value;

    private bool IsHarmless => Change is null && WithAllNodes.Events == 0;

    /// <summary>The best procedure's runs on a healthy network, which is the first condition.</summary>
    private ProcedureRuns? HealthyRuns => Comparison?.RunsWith(Comparison.Best)[0];

    private bool HasNoSignOfHalts => WithAllNodes.Events == 0 && HealthyRuns?.MeanCriticalChunks == 0;

    private string Verdict => (HasNoSignOfHalts, Chance) switch
    {
        (true, _) => "It did not on a healthy network, even with every chunk changed.",
        (_, 0) => "It did not on a healthy network.",
        _ => "It can.",
    };

    /// <summary>The risk to report, and its source in words.</summary>
    /// <remarks>If the runs with all nodes halt significantly more often, the reduced network misses a cause, so the
    /// halt rate with all nodes is used. Without an estimate from critical chunks, the risk is the higher of the two
    /// networks' halt rates, or on a tie the rate from more runs.</remarks>
    private (Estimate Risk, string Source) Evidence
    {
        get
        {
            (Estimate, string) direct = (WithAllNodes.Rate!, $"{FormatRuns(WithAllNodes)} with all nodes");
            if (HealthyRuns is not { } healthy) return direct;
            Estimate risk = healthy.HaltRiskAt(Comparison!.Share);
            string runs = Words.Count(healthy.Runs.Count, "run");
            if (HasNoSignOfHalts) return (risk, $"no chunk in {runs} could have halted sealing");
            if (healthy.MeanCriticalChunks is { } critical)
            {
                bool isConsistent = critical > 0 && WithAllNodes.Rate!.Low <= risk.High;
                return isConsistent
                    ? (risk, Invariant($"estimated from a mean of {critical:0.##} critical chunks in {runs}"))
                    : direct;
            }

            double directRate = WithAllNodes.Rate!.Value;
            bool prefersReduced =
                risk.Value > directRate || (risk.Value == directRate && healthy.Runs.Count > WithAllNodes.Total);
            return prefersReduced ? (risk, FormatRuns(healthy.HaltRate)) : direct;
        }
    }

    private string DescribeRisk()
    {
        (Estimate risk, string source) = Evidence;
        return risk.Value switch
        {
            0 when HasNoSignOfHalts => $"the estimated risk is 0 %: {source}. {DescribeUpperBound(risk)}",
            0 => $"sealing halted in {source}, which gives no estimate. {DescribeUpperBound(risk)}",
            1 => $"sealing halts in at least {FormatShare(risk.Low)} of upgrades (95 % bound; {source})",
            _ => $"sealing halts in about {FormatShare(risk.Value)} of upgrades (95 % CI: {FormatShare(risk.Low)} to "
                + $"{FormatShare(risk.High)}; {source})",
        };
    }

    private static string DescribeUpperBound(Estimate risk) => risk.High > MaxInformativeBound
        ? "So few runs can miss even a frequent halt"
        : $"That many runs rule out only a risk above {FormatShare(risk.High)} (95 % bound)";

    /// <summary>A sentence on the condition with the highest risk; empty if none raises it.</summary>
    private string DescribeWorstCase()
    {
        if (Comparison is null) return "";
        ProcedureRuns? worst =
            Comparison.RunsWith(Comparison.Best).MaxBy(runs => runs.HaltRiskAt(Comparison.Share).Value);
        if (worst is null || worst.Stress == StressCondition.Healthy) return "";
        string rate = worst.HasRiskEstimate ? $"about {FormatShare(worst.HaltRiskAt(Comparison.Share).Value)}"
            : FormatRuns(worst.HaltRate);
        return $" If {worst.Stress.Heading.ToLowerInvariant()}, sealing halts in {rate}.";
    }

    /// <summary>Formats a halt count: <c>3 of 30 runs</c>.</summary>
    public static string FormatRuns(Frequency halts) =>
        Invariant($"{halts.Events} of {Words.Count(halts.Total, "run")}");

    /// <summary>
    /// Formats a percentage, with two significant digits below 10 % so that a small risk does not read as none.
    /// </summary>
    public static string FormatShare(double share)
    {
        if (share is not (> 0 and < 0.0995)) return Invariant($"{100 * share:0} %");
        // 100.5 instead of 100 allows for a share that rounds up to the next power of ten.
        int decimals = 1 - (int)Math.Floor(Math.Log10(100.5 * share));
        return $"{(100 * share).ToString(Invariant($"F{decimals}"), CultureInfo.InvariantCulture)} %";
    }
}
