using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Reports the risks of a study that is stratified by unsafe orderings (event sequences that make a node
/// diverge). A stratum is the operator schedules that are predicted to lose a similar number of execution nodes, and
/// the total risk is the weighted sum over the strata. The conclusion gives the total before any stratum.</summary>
internal sealed class OrderingRiskText(RareCauseResult result)
{
    private readonly OrderingScreening screening = result.Screening!;

    /// <summary>The strategies with a result; the strategy that defined the strata comes first.</summary>
    public string[] Strategies { get; } = [.. result.Risks.Select(risk => risk.Strategy)
        .Distinct()
        .OrderByDescending(name => name == result.Screening!.Strategy)];

    public AnswerContent Describe()
    {
        DivergenceResult first = result.Samples[0].Result;
        int seeds = result.Samples.Sum(sample => sample.Runs.DistinctBy(run => run.Seed).Count());
        string noun = first.ComparesStrategies ? "strategies" : "arms";
        string strategies = Strategies.Length == 1 ? "" : Invariant($"{Strategies.Length} {noun}, ");
        string strata = screening.Strata.Count > 1 ? Invariant($" in {screening.Strata.Count} strata") : "";
        return new AnswerContent
        {
            Verdict = [Answer()],
            Size = $"{NetworkText.Size(first)}, {strategies}{Count(seeds, "seed")}{strata}"
                + CompressionText.SizeSuffix(first),
            Evidence = Strategies.Select(DescribeIncorrectSeals),
            Tables = [.. Strategies.Select(StrataTable)],
            Details = [.. Strategies.SelectMany(DescribeStrata), TruncationNote,
                .. RareCauseText.ExplainNoGain(screening)],
            Drawbacks = [.. Drawbacks(first)],
            Notes = [.. Notes(), .. RareCauseTopic.CommonNotes(result), .. first.Assumptions],
        };
    }

    public StratumRisk Total(string strategy, RiskOutcome outcome) => result.Find(strategy, Stratum.Total, outcome)!;

    /// <summary>The pooled strata in which the outcome never occurred; null for none.</summary>
    public StratumRisk? StrataWithoutOutcome(string strategy, RiskOutcome outcome) =>
        result.Find(strategy, Stratum.WithoutOutcome, outcome);

    /// <summary>All entries for a strategy and an outcome.</summary>
    public StratumRisk[] Parts(string strategy, RiskOutcome outcome) =>
        [.. result.Risks.Where(risk => (risk.Strategy, risk.Outcome) == (strategy, outcome))];

    /// <summary>
    /// Whether to report only an upper bound, because the strata in which no run had the outcome may hide more risk
    /// than was observed.
    /// </summary>
    public bool HasOnlyUpperBound(StratumRisk total) =>
        StrataWithoutOutcome(total.Strategy, total.Outcome)?.Risk.High > total.Risk.Value;

    /// <summary>A total risk as text, such as <c>12%</c> or <c>below 5.1%</c>.</summary>
    public RichText SizeOf(StratumRisk total) => HasOnlyUpperBound(total) ? Below(total) : ValueOf(total).Amount;

    /// <summary>
    /// The number of nodes predicted to diverge or get stuck in the strata that had the outcome, such as
    /// <c>5 or more execution nodes</c>. Null if that number can be 0, or was predicted for another strategy.
    /// </summary>
    public string? DescribeLostNodes(StratumRisk total)
    {
        StratumRisk lastWithEvents = Parts(total.Strategy, total.Outcome).Last(part => part.Events > 0);
        if (lastWithEvents.LostNodes is not { Min: > 0 } lost || total.Strategy != screening.Strategy) return null;
        return Invariant($"{lost.Min}{(lost.Min < lost.Of ? " or more" : "")} execution nodes");
    }

    public static RichText Below(StratumRisk risk) => $"below {ValueOf(risk).UpperEnd}";

    /// <summary>A risk, such as <c>0.022%</c>. Totals and their parts share this unit, for comparison.</summary>
    public static FormattedValue ValueOf(StratumRisk risk) => FormattedValue.Of(risk.Risk, Notation.RareRisk);

    /// <summary>
    /// A risk with its CI, such as <c>0.022% (0.01 to 0.038)</c>; only the upper bound if no event occurred.
    /// </summary>
    public static RichText WithInterval(StratumRisk risk) => risk.Events == 0 ? Below(risk) : ValueOf(risk).Wide;

    /// <summary>The CI of a total risk, as text.</summary>
    public static RichText FormatInterval(StratumRisk total) =>
        total.Events == 0 ? Say($"0 to {ValueOf(total).UpperEnd}") : ValueOf(total).Ends(UnitAt.Both)!;

    private RichText Answer()
    {
        if (Strategies.Length == 0) return "No screened run has a result.";
        string risk = result.IsTruncated ? "halt risk within the window" : "total halt risk";
        StratumRisk[] totals = [.. Strategies.Select(strategy => Total(strategy, RiskOutcome.Halt))];
        StratumRisk worst = totals.MaxBy(total => (total.Risk.Value, total.Risk.High))!;
        string name = RareCauseTopic.NameWithFlowGoMark(result, worst.Strategy);
        RichText text = $"Under {name}, the {risk} per upgrade is {SizeOf(worst)}";
        if (totals.Length > 1)
        {
            return $"The {risk} per upgrade is " + Joined(totals.Select(total =>
                Say($"{SizeOf(total)} under {RareCauseTopic.NameWithFlowGoMark(result, total.Strategy)}")), "and")
                    + ".";
        }

        return worst.Events == 0 ? Say($"{text}; no run halted.") : Say($"{text} (95% CI {FormatInterval(worst)}).");
    }

    /// <summary>The sentence on the risk of an incorrect seal; null if no run had one.</summary>
    private RichText? DescribeIncorrectSeals(string strategy)
    {
        if (Total(strategy, RiskOutcome.IncorrectSeal) is not { Events: > 0 } total) return null;
        RichText size = HasOnlyUpperBound(total) ? FormatInterval(total) : WithInterval(total);
        return $"Under {strategy}, the risk of an incorrect seal is {size}.";
    }

    /// <summary>How much of each total was observed, and how much the other strata may hide.</summary>
    private IEnumerable<RichText> DescribeStrata(string strategy)
    {
        (RiskOutcome, string)[] outcomes =
            [(RiskOutcome.Halt, "a halt"), (RiskOutcome.IncorrectSeal, "an incorrect seal")];
        foreach ((RiskOutcome outcome, string name) in outcomes)
        {
            // Without any event, the total is already stated as an upper bound.
            if (Total(strategy, outcome) is not { Events: > 0 } total) continue;
            if (StrataWithoutOutcome(strategy, outcome) is not { } rest) continue;
            RichText observedRisk = ValueOf(total).Amount;
            string observed =
                DescribeLostNodes(total) is { } lost ? $"upgrades predicted to lose {lost}" : "the affected strata";
            RichText share = HasOnlyUpperBound(total) ? Say($"{observedRisk} to the") : "all the observed";
            yield return Say($"Under {strategy}, {observed} contribute {share} risk of {name}. ")
                + Say($"Strata without {name} ({Notation.Weight.Text(rest.Weight)} of upgrades, "
                    + $"{Count(rest.Runs, "run")}) may add up to {ValueOf(rest).UpperEnd}")
                + (HasOnlyUpperBound(total) ? Say($", so {observedRisk} is not the total risk.") : ".");
        }
    }

    private SummaryTable StrataTable(string strategy)
    {
        RiskOutcome[] outcomes = [RiskOutcome.Halt, RiskOutcome.IncorrectSeal];
        bool hasStrata = screening.Strata.Count > 1;
        IEnumerable<RichText[]> strataRows =
            from stratum in hasStrata ? screening.Strata : []
            let risks = outcomes.Select(outcome =>
                Array.Find(Parts(strategy, outcome), part => part.LostNodes == stratum.LostNodes))
            select (RichText[])
                [stratum.LostNodes.ToString(), Notation.Weight.Text(stratum.Weight), .. risks.Select(Cell)];
        IEnumerable<StratumRisk> totals = outcomes.Select(outcome => Total(strategy, outcome));
        RichText[] totalRow = ["total", "100%", .. totals.Select(total => hasStrata ? TotalCell(total) : Cell(total))];
        return new SummaryTable($"{strategy}: runs with the outcome, and contribution to the risk per upgrade (95% CI)",
            ["predicted lost", "upgrades", "halted", "incorrect seal"], [.. strataRows, totalRow], []);

        static RichText Cell(StratumRisk? risk) =>
            risk is null ? "no run" : Say($"{risk.Events}/{risk.Runs}: {WithInterval(risk)}");
    }

    private RichText TotalCell(StratumRisk total) =>
        total.Events > 0 && HasOnlyUpperBound(total) ? FormatInterval(total) : WithInterval(total);

    private IEnumerable<string> Notes()
    {
        if (screening.Strategy is { } strategy)
        {
            yield return $"Predicted lost: execution nodes whose ordering diverges or gets stuck under {strategy}, if "
                + "every chunk is affected. A wrong prediction widens the intervals, but causes no bias"
                + (Strategies.Length > 1 ? " under any strategy. " : ". ")
                + Invariant($"Shares of upgrades come from {screening.Schedules:N0} operator schedules, and the ")
                + "intervals include their uncertainty.";
            yield return result.Totals!.Max(total => total.OrdinaryRuns) is { } ordinary
                ? $"Runs are allocated by weight. A total's upper limit comes from the {Count(ordinary, "run")} with "
                    + "the file's own seeds; the other runs fill up rare strata."
                : "A total's interval holds for all strata at once, so it is wider than the sum of theirs. To narrow "
                    + "it, write 'rare-cause: { event: unsafe-orderings, allocation: by-weight }'.";
        }

        if (TruncationNote is { } note) yield return note;
    }

    private string? TruncationNote => !result.IsTruncated ? null
        : "The risks leave out what happens outside the window, where nodes can diverge too. Write a "
            + "longer divergence-window to count it.";
}
