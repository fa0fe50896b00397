using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Says how the network copes with a burst of load: its backlog, its recovery and the transactions
/// lost.</summary>
internal static class LoadText
{
    private static readonly Notation CountNotation = new("", count => FormattableString.Invariant($"{count:0.#}"));

    /// <summary>Whether the load is the question: the file has steps of load, and names no metric.</summary>
    public static bool IsRequested(ScenarioResult result) =>
        result is { Subject: AnswerSubject.Metrics, PrimaryMetrics: [], Conditions.Count: <= 1 }
        && !result.VariesNodeCounts
        && result.Outcomes.Any(sample => sample.HasLoadSteps);

    /// <summary>A sentence on the peak lag, the recovery and the losses; null if no lag was measured.</summary>
    public static RichText? DescribeBurst(Func<MetricDefinition, CensoredValue?> valueOf)
    {
        if (valueOf(PipelineMetrics.SealingLagMax) is not { } lag) return null;
        List<RichText> parts =
            [Say($"The sealing lag reaches {new FormattedValue(lag.Value, CountNotation, lag.Censoring)} blocks")];
        if (valueOf(LoadObserver.RecoveryTime) is { } time) parts.Add(DescribeRecovery(time));
        if (valueOf(LossMetrics.Expired) is { Value: > 0 } lost)
        {
            string verb = lost.Value == 1 ? "transaction expires" : "transactions expire";
            parts.Add(Say($"{new FormattedValue(lost.Value, CountNotation, lost.Censoring)} {verb}"));
        }

        if (valueOf(LossMetrics.Dropped) is { Value: > 0 } dropped)
        {
            string noun = dropped.Value == 1 ? "transaction" : "transactions";
            parts.Add(
                Say($"full pools drop {new FormattedValue(dropped.Value, CountNotation, dropped.Censoring)} {noun}"));
        }

        return parts.Count == 1 ? parts[0] + "." : Join(", ", parts.SkipLast(1)) + ", and " + parts[^1] + ".";
    }

    public static RichText DescribeRecovery(CensoredValue seconds) => seconds switch
    {
        { Censoring: not CensoringKind.None } => Say($"the run ends before a recovery is seen"),
        { Value: 0 } => Say($"no backlog outlasts the burst"),
        _ => Say($"recovery from the burst takes {Notation.Seconds.Text(seconds.Value)}"),
    };
}
