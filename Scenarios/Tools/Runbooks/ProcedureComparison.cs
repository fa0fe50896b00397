using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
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
    /// <summary>The result of <see cref="ProcedureStudy.BuildPrecautionsStudy"/>; null until the best timing is
    /// known.</summary>
    public ScenarioResult? Precautions { get; init; }

    /// <summary>The upper confidence limit of a measured share, at which the choice must hold too.</summary>
    public double MaxShare { get; init; }

    /// <summary>The procedure whose largest regret is the smallest.</summary>
    public VerifierTiming Best => field ??= BestAt(SharesToCover);

    /// <summary>The procedures whose largest regret is not significantly above the best one's.</summary>
    public IEnumerable<VerifierTiming> Rivals =>
        EligibleTimings.Where(timing => timing != Best && !IsSignificantlyWorse(timing));

    /// <summary>The runbook's section that compares the procedures.</summary>
    public SheetPart Section => new("Why this procedure?",
        string.Join(' ', Best.Drains ? VerdictSentences().Append($"The trade-off: {Headlines.DrainTradeOff}")
            : VerdictSentences()))
    {
        Table =
        [
            [
                $"Expected downtime, and halt risk, {(Share < 1 ? "for this release" : "if every chunk changes")}",
                .. StressCondition.All.Select(stress => stress.Heading),
            ],
            .. Timings.Select(IReadOnlyList<string> (timing) =>
            [
                $"{timing.Name}{(timing == Best ? " (this plan)" : "")}: verifiers restart {timing.Text}",
                .. RunsWith(timing).Select(DescribeCell),
            ]),
        ],
        Points = Precautions is not { } stressTest ? [] :
        [
            ("Staging, restores and joins",
                $"In a stress test, {DescribeImpact(stressTest, ProcedureStudy.CarefulSet)} with this "
                + $"plan. With the version staged {Words.Time(ProcedureStudy.StagedFor)} before the height, "
                + $"{DescribeImpact(stressTest, ProcedureStudy.StagedSet)}. With restores and joins, "
                + $"{DescribeImpact(stressTest, ProcedureStudy.RestoringSet)}. "
                + "At least 1 % of chunks changed, and each node "
                + $"restarted, and in the last case was restored, every {Words.Time(ProcedureStudy.StressInterval)} on "
                + "average. Real rates are far lower."),
        ],
        IsSimulated = true,
    };

    /// <summary>How the comparison's values were found, for the runbook's small print.</summary>
    public string Assumptions => (Timings.Count() == 1
            ? "The risk is simulated with the list's numbers of execution and verification nodes, and few other nodes. "
            : "Procedures are compared with the list's numbers of execution and verification nodes, and few other "
                + "nodes. The table assumes that a halt lasts "
                + $"{Words.Time(ProcedureStudy.AssumedHaltLength)}; the choice also "
                + $"allows for {Words.Time(ProcedureStudy.MainnetHaltLength)}, like mainnet's one outage in an HCU. ")
        + (Cells.Any(cell => cell.HasRiskEstimate)
            ? "Risks in % are estimates from critical chunks, those that would halt sealing if they changed. They "
                + "assume that chunks change independently, and that only chunks near the restarts can be critical."
            : $"Risks are from direct runs{(Share < 1 ? "" : " in which every chunk changes")}, as the estimate from "
                + "critical chunks does not cover this case.");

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

    /// <summary>All procedures or, if any sealed unverified blocks, those with the fewest failed runs.</summary>
    private IEnumerable<VerifierTiming> EligibleTimings => Cells.All(cell => cell.RunsWithUnverifiedSeals == 0)
        ? Timings
        : Timings.GroupBy(timing => RunsWith(timing).Sum(cell => cell.FailedRuns)).MinBy(same => same.Key)!;

    /// <summary>Formats a share in millionths as a percentage: <c>0.01 %</c>.</summary>
    public static string FormatMillionths(long share) => Invariant($"{share / 10_000m:0.####} %");

    /// <summary>A procedure's runs under each condition, the healthy network first.</summary>
    public ProcedureRuns[] RunsWith(VerifierTiming timing) => [.. Cells.Where(cell => cell.Timing == timing)];

    /// <summary>Whether the best procedure's runs give its halt risk at a share of changed chunks. They do at the
    /// simulated share, and at any smaller share if the simulated risk is zero.</summary>
    public bool Covers(double share) => Share == share
        || (Share > share && RunsWith(Best).All(cell => cell.HaltRiskAt(Share).Value == 0));

    /// <summary>Whether one of a procedure's regrets is significantly above all of the best procedure's.</summary>
    private bool IsSignificantlyWorse(VerifierTiming timing) => Regrets(timing, SharesToCover).Any(regret =>
        Regrets(Best, SharesToCover)
            .All(regretOfBest => Estimate.OfMean(Subtract(regret, regretOfBest), "s")!.Low > 0));

    /// <summary>A table cell: the expected downtime, the halt risk, and any other symptoms.</summary>
    private string DescribeCell(ProcedureRuns cell)
    {
        string downtime = Words.Time(cell.DowntimeSeconds(Share, ProcedureStudy.AssumedHaltLength).Average());
        string risk = cell.HasRiskEstimate ? HaltRisk.FormatShare(cell.HaltRiskAt(Share).Value)
            : HaltRisk.FormatRuns(cell.HaltRate);
        IEnumerable<string> symptoms = cell.Symptoms
            .Where(symptom => symptom is { IsConsequence: false, Kind: not SymptomKind.Halt })
            .Select(symptom => Invariant($"; {symptom.Kind.Row().Noun} in {symptom.ByRun.Count}"));
        return $"{downtime}; {risk}{string.Concat(symptoms)}";
    }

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

    private string DescribeChoice()
    {
        double regret = MaxRegret(Best, SharesToCover);
        if (Timings.Except(EligibleTimings).Any())
        {
            return $"No procedure halts or seals unverified blocks in fewer runs than '{Best.Name}'."
                + (regret < 1 ? "" : $" It loses at most {Words.Time(regret)} more than the fastest.");
        }

        return regret < 1 ? $"'{Best.Name}' loses the least time under each of the four conditions."
            : $"Under each of four conditions, '{Best.Name}' loses at most {Words.Time(regret)} more than the fastest "
                + "procedure there, and no other stays as close.";
    }

    /// <summary>
    /// A sentence for each kind of symptom of the chosen procedure, under the condition where it is most frequent. A
    /// condition under which a rival avoids the symptom takes precedence.
    /// </summary>
    private IEnumerable<string> SymptomsOfBest() =>
        from cell in RunsWith(Best)
        from symptom in cell.Symptoms
        where !symptom.IsConsequence
        let unaffected = Cells.Where(rival => rival.Stress == cell.Stress && !rival.HasSymptom(symptom.Kind))
            .Select(rival => $"'{rival.Timing.Name}'").ToArray()
        group (cell.Stress, Symptom: symptom, Spared: unaffected) by symptom.Kind into same
        orderby same.Key
        let worst =
            same.MaxBy(entry => (entry.Spared.Length > 0, entry.Symptom.ByRun.Count, entry.Symptom.Worst.Size?.Value))
        select $"With '{Best.Name}', {SymptomSentences.Clause(worst.Symptom)} {worst.Stress.Clause}"
            + (worst.Spared.Length > 0 ? $", unlike with {Words.List(worst.Spared)}." : ", as with every procedure.");

    private IEnumerable<string> VerdictSentences()
    {
        yield return DescribeChoice();
        foreach (string sentence in SymptomsOfBest()) yield return sentence;
        if (Rivals.Select(timing => $"'{timing.Name}'").ToArray() is [_, ..] rivals)
            yield return $"{Words.Count(Cells[0].Runs.Count, "seed")} do not separate it from {Words.List(rivals)}.";
        if (SharesToCover.Length > 1)
        {
            yield return (IsShareKnown ? "That holds up to the upper confidence limit of the measured share."
                    : "That holds for any share of changed chunks, as the release's is only assumed.")
                + (BestAt(Share) == Best ? "" : $" If that share is exact, '{BestAt(Share).Name}' loses less time.");
        }

        if (SharesToCover.Length > 1 || !Cells.All(cell => cell.HasRiskEstimate)) yield break;
        // Name the nearest smaller and larger share at which another procedure would be chosen.
        double[] sharesWithOtherBest = [.. HaltRiskResult.ListedShares.Where(share => BestAt(share) != Best)];
        foreach (double share in sharesWithOtherBest.Where(value => value < Share).TakeLast(1)
            .Concat(sharesWithOtherBest.Where(value => value > Share).Take(1)))
        {
            yield return $"At {FormatMillionths((long)Math.Round(share * StudyFormat.OneInMillionths))} of chunks, the "
                + $"choice would be '{BestAt(share).Name}'.";
        }
    }

    private static string DescribeImpact(ScenarioResult result, string set) =>
        $"{FormatCount(ArmOf(result, set).Find(Role.Execution)!.Nodes)} execution nodes diverged and "
            + $"{HaltRisk.FormatRuns(ArmOf(result, set).RunsHalted)} halted";

    private static string FormatCount(Frequency frequency) => Invariant($"{frequency.Events} of {frequency.Total}");

    private static DivergenceArm ArmOf(ScenarioResult result, string set) =>
        result.Divergence!.Arms.First(arm => arm.Set == set);
}
