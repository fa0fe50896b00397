using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Chooses the HCU procedure (when verifiers restart: a <see cref="VerifierTiming"/>) that stays closest to
/// the best under every adverse condition, and explains the choice.</summary>
/// <remarks>Nobody knows how likely each condition is, so the rule is minimax regret. A procedure's regret under a
/// condition is its expected downtime minus that of the best procedure there. Emergency sealing turns halts into
/// unverified seals, which cost little time, so then only the procedures with the fewest failed runs compete.</remarks>
/// <param name="Share">The fraction of chunks that the simulated release changes.</param>
/// <param name="Cells">Every procedure under every condition, with the same seeds.</param>
/// <param name="IsShareKnown">If not, the choice must also hold at every share that the runs can estimate.</param>
internal sealed record ProcedureComparison(double Share, IReadOnlyList<ProcedureRuns> Cells, bool IsShareKnown)
{
    /// <summary>The upper confidence limit of a measured share, at which the choice must hold too.</summary>
    public double MaxShare { get; init; }

    /// <summary>The procedure whose largest regret is the smallest.</summary>
    public VerifierTiming Best => field ??= BestAt(SharesToCover);

    /// <summary>The procedures whose largest regret is not significantly above the best one's.</summary>
    public IEnumerable<VerifierTiming> Rivals =>
        EligibleTimings.Where(timing => timing != Best && !IsSignificantlyWorse(timing));

    /// <summary>The choice, and its risk of a halt on a healthy network and under its worst condition.</summary>
    public string Summary
    {
        get
        {
            ProcedureRuns healthy = RunsWith(Best)[0];
            ProcedureRuns worst = RunsWith(Best).MaxBy(runs => runs.HaltRiskAt(Share).Value)!;
            string choice = Timings.Count() == 1 ? "" : $"'{Best.Name}' loses the least time in its worst case"
                + (Rivals.Any() ? $", but not clearly less than {Words.List([.. Rivals.Select(Quoted)])}. " : ". ");
            return Invariant($"{choice}If {100 * Share:0.####}% of chunks change, its halt risk is {RiskOf(healthy)}")
                + (worst == healthy ? "." : $", and {RiskOf(worst)} {worst.Stress.Clause}.");

            static string Quoted(VerifierTiming timing) => $"'{timing.Name}'";

            string RiskOf(ProcedureRuns runs) => runs.HasRiskEstimate && runs.HaltRiskAt(Share) is var risk
                ? Invariant($"{100 * risk.Value:0.##}% (95% CI: {100 * risk.Low:0.##}% to {100 * risk.High:0.##}%)")
                : Invariant($"{runs.HaltRate.Events} of {Words.Count(runs.Runs.Count, "run")}");
        }
    }

    /// <summary>The shares of changed chunks at which the choice must hold. Only estimates from critical chunks carry
    /// over to a share that was not simulated.</summary>
    private double[] SharesToCover
    {
        get
        {
            if (!Cells.All(cell => cell.HasRiskEstimate)) return [Share];
            if (!IsShareKnown) return HaltRiskResult.ListedShares;
            return MaxShare > Share ? [Share, MaxShare] : [Share];
        }
    }

    private IEnumerable<VerifierTiming> Timings => Cells.Select(cell => cell.Timing).Distinct();

    /// <summary>All procedures or, if any sealed unverified blocks, those with the fewest failed runs. A drain burdens
    /// every operator, so it competes only if each of the others halts more often under some condition.</summary>
    private IEnumerable<VerifierTiming> EligibleTimings
    {
        get
        {
            VerifierTiming[] safest = Cells.All(cell => cell.RunsWithUnverifiedSeals == 0) ? [.. Timings]
                : [.. Timings.GroupBy(timing => RunsWith(timing).Sum(cell => cell.FailedRuns))
                    .MinBy(same => same.Key)!];
            VerifierTiming[] others = [.. safest.Where(timing => !timing.Drains)];
            return others.All(HaltsMoreThanDrain) ? safest : others;

            bool HaltsMoreThanDrain(VerifierTiming timing) => RunsWith(timing).Zip(RunsWith(VerifierTiming.Drain))
                .Any(pair => pair.First.HaltRiskAt(SharesToCover.Max()).Value
                    > pair.Second.HaltRiskAt(SharesToCover.Max()).Value);
        }
    }

    /// <summary>A procedure's runs under each condition, the healthy network first.</summary>
    public ProcedureRuns[] RunsWith(VerifierTiming timing) => [.. Cells.Where(cell => cell.Timing == timing)];

    /// <summary>Whether one of a procedure's regrets is significantly above all of the best procedure's.</summary>
    private bool IsSignificantlyWorse(VerifierTiming timing) => Regrets(timing, SharesToCover).Any(regret =>
        Regrets(Best, SharesToCover)
            .All(regretOfBest => Estimate.OfMean(Subtract(regret, regretOfBest), "s")!.Low > 0));

    private static double[] Subtract(double[] values, double[] sharesWithOtherBest) =>
        [.. values.Zip(sharesWithOtherBest, (a, b) => a - b)];

    private VerifierTiming BestAt(params double[] shares) =>
        EligibleTimings.MinBy(timing => MaxRegret(timing, shares))!;

    private double MaxRegret(VerifierTiming timing, double[] shares) => Regrets(timing, shares).Max(Enumerable.Average);

    /// <summary>A procedure's regret in each run, for each share, length of a halt and condition.</summary>
    private IEnumerable<double[]> Regrets(VerifierTiming timing, double[] shares) =>
        from share in shares
        from outage in (SimDuration[])[ProcedureStudy.AssumedHaltLength, ProcedureStudy.MainnetHaltLength]
        from runs in RunsWith(timing)
        let best = Cells.Where(cell => cell.Stress == runs.Stress).Select(cell => cell.DowntimeSeconds(share, outage))
            .MinBy(Enumerable.Average)!
        select Subtract(runs.DowntimeSeconds(share, outage), best);
}
