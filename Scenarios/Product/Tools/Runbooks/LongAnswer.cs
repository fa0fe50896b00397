using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Answers whether the network halts, for an upgrade whose window is so long that the simulation compresses
/// time. Restarts overlap more often in such runs, so it adds closed-form estimates.</summary>
/// <param name="planned">The outcome of the planned upgrade in the compressed window.</param>
internal sealed class LongAnswer(RunbookRequest request, RunbookResult planned, Preparations checks)
{
    private const double Rare = 0.01;

    private readonly string window = Words.Time(request.Window);

    /// <summary>The answer to "Will the network halt?", conclusion first.</summary>
    public string Text
    {
        get
        {
            string[] sentences = request.Strategy is BySpork ? [DescribeStop()] : [DescribeHalts(), DescribeEstimate()];
            return string.Join(' ', sentences.Prepend(checks.Fatal ?? "").Where(sentence => sentence.Length > 0));
        }
    }

    private string DescribeStop()
    {
        if (planned.Stuck > 0) return $"{FirstAnswer.Unplanned} It did not in {HaltRisk.Runs(planned.Halts)}.";
        return FirstAnswer.Downtime(planned.Pauses) ?? $"Yes, as planned: no new blocks for more than {window}.";
    }

    private string DescribeHalts() => planned.Stuck == 0 ? "" : "Possibly, and without recovering: that happened in "
        + FormattableString.Invariant($"{planned.Stuck} of {Words.Count(planned.Runs.Count, "run")}.");

    private string DescribeEstimate()
    {
        if (request.Strategy is ByHeight) return DescribeSealingRisk();
        return checks.LimitsConsensus ? $"{No}The limit on offline consensus nodes keeps their quorum."
            : DescribeStallRisk();
    }

    /// <summary>A sentence on the probability that an HCU halts sealing. The runbook uses <see cref="HaltRisk"/>
    /// instead.</summary>
    private string DescribeSealingRisk() => $"The probability that sealing halts in {window} is "
        + $"{Preparations.Percent(checks.SealingHaltChance)}, if the new rules "
        + FormattableString.Invariant($"change 1 chunk in {1 / ByHeight.Sensitivity:N0}.");

    private string DescribeStallRisk() => checks.StallChance < Rare
        ? $"{No}The probability that too many consensus nodes restart at the same time is {Preparations.Percent(0)}, "
            + "if the restarts are spread as planned."
        : "Finalization may stall for some minutes, whenever too many consensus nodes restart at once: the "
            + $"probability is {Preparations.Percent(checks.StallChance)}.";

    /// <summary>
    /// The opening sentence of <c>Text</c>, which calls a halt unlikely; empty if a DKG failure is expected or a run
    /// halted.
    /// </summary>
    private string No => checks.Fatal is null && planned.Stuck == 0 ? "Unlikely, if all goes as planned. " : "";
}
