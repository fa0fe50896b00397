using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Answers whether the network halts, for an upgrade whose window is so long that the simulation compresses
/// time. Restarts overlap more often in such runs, so it adds closed-form estimates. An HCU has its
/// <see cref="HaltRisk"/> instead.</summary>
/// <param name="planned">The outcome of the planned upgrade in the compressed window.</param>
internal sealed class CompressedHaltAnswer(RunbookRequest request, RunbookResult planned, Preparations estimates)
{
    private const double NegligibleChance = 0.01;

    private readonly string window = Words.Time(request.Window);

    /// <summary>The answer to "Will the network halt?", conclusion first.</summary>
    public string Text
    {
        get
        {
            string[] sentences =
                request.Strategy is BySpork ? [DescribeSpork()] : [DescribeHalts(), DescribeEstimate()];
            return string.Join(' ', sentences.Prepend(estimates.DkgFailureWarning ?? "")
                .Where(sentence => sentence.Length > 0));
        }
    }

    private string DescribeSpork()
    {
        if (planned.StuckRunCount > 0)
            return $"{HaltAnswer.NoRecoveryAnswer} It did not in {HaltRisk.FormatRuns(planned.StuckRate)}.";
        return HaltAnswer.DescribePlannedStop(planned.FinalizationStallSeconds)
            ?? $"Yes, as planned: no new blocks for more than {window}.";
    }

    private string DescribeHalts() => planned.StuckRunCount == 0 ? ""
        : "Possibly, and without recovering: that happened in "
        + FormattableString.Invariant($"{planned.StuckRunCount} of {Words.Count(planned.Runs.Count, "run")}.");

    private string DescribeEstimate() => estimates.KeepsConsensusQuorum
        ? $"{UnlikelyOpening}The limit on offline consensus nodes keeps their quorum."
        : DescribeStallRisk();

    private string DescribeStallRisk() => estimates.StallChance < NegligibleChance
        ? $"{UnlikelyOpening}The probability that too many consensus nodes restart at the same time is "
            + $"{Preparations.Percent(0)}, if the restarts are spread as planned."
        : "Finalization may stall for some minutes, whenever too many consensus nodes restart at once: the "
            + $"probability is {Preparations.Percent(estimates.StallChance)}.";

    /// <summary>
    /// The opening sentence of <c>Text</c>, which calls a halt unlikely; empty if a DKG failure is expected or a run
    /// halted.
    /// </summary>
    private string UnlikelyOpening =>
        estimates.DkgFailureWarning is null && planned.StuckRunCount == 0 ? "Unlikely, if all goes as planned. " : "";
}
