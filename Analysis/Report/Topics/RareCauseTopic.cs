using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Text.RareCauseText;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of a study that samples seeds with and without a rare event separately. Each of these two
/// groups is a stratum, and every count names the one that it is of.</summary>
internal static class RareCauseTopic
{
    /// <summary>
    /// The number of events that puts the ends of a 95% CI within about a factor of two of each other.
    /// </summary>
    private const int EventsForPreciseInterval = 35;

    /// <summary>A probability range with both ends in the same notation.</summary>
    public static RichText Range(IntervalEstimate risk) =>
        FormattedValue.Of(risk, risk is { Low: < 0.01, High: < 0.1 } ? Notation.OneIn : Notation.RareRisk)
            .Ends(UnitAt.Both)!;

    public static AnswerContent Describe(RareCauseResult result)
    {
        if (result.Screening is not null) return new OrderingRiskText(result).Describe();
        DivergenceResult first = result.Samples[0].Result;
        string[] strategies = [.. result.Risks.Select(risk => risk.Strategy).Distinct()];
        string strategyCount = strategies.Length > 1 ? Invariant($"{strategies.Length} strategies, ") : "";
        IEnumerable<string> seedCounts = result.Samples.Select(sample =>
            $"{Count(sample.Runs.DistinctBy(run => run.Seed).Count(), "seed")} {NameStratum(result, sample.Stratum)}");
        return new AnswerContent
        {
            Verdict = [Answer(result, strategies)],
            Size = $"{NetworkText.Size(first)}, {strategyCount}{Joined(seedCounts, "and")}"
                + CompressionText.SizeSuffix(first),
            Details = [.. DescribePrecision(result), .. DescribeDivergenceWithoutCause(result, strategies)],
            Evidence = [.. DescribeOtherCauses(result)],
            Tables = [.. Enum.GetValues<Stratum>().Where(stratum => result.Risks.Any(risk => risk.Stratum == stratum))
                .Select(stratum => Table(result, stratum, strategies))],
            Drawbacks = [.. Drawbacks(first)],
            Notes = [.. Notes(result), .. first.Assumptions],
        };
    }

    /// <summary>
    /// States the risk per upgrade. Also mentions divergence that occurs without the rare event, so that a small risk
    /// does not read as safety.
    /// </summary>
    private static RichText Answer(RareCauseResult result, string[] strategies)
    {
        StratumRisk[] risks = [.. result.Risks.Where(risk =>
            risk is { Stratum: Stratum.WithCause, Outcome: RiskOutcome.Divergence })];
        if (risks.Length == 0) return $"No screened run {NameStratum(result, Stratum.WithCause)} has a result.";
        string[] divergingAnyway =
            [.. strategies.Where(strategy => FindRiskWithoutCause(result, strategy) is not null)];
        risks = [.. risks.Where(risk => !divergingAnyway.Contains(risk.Strategy))];
        if (risks.Length == 0)
            return $"Nodes diverge even {NameStratum(result, Stratum.WithoutCause)}, "
                + $"under {Joined(divergingAnyway, "and")}.";
        string what = $"Risk per upgrade that {DescribeEvent(result.Event, result.Role)} and a node diverges: ";
        RichText riskList = RichText.Join("; ",
            risks.Select(risk => Say($"{NameWithFlowGoMark(result, risk.Strategy)} {SizeOf(result, risk)}")));
        string verb = divergingAnyway.Length == 1 ? "diverges" : "diverge";
        string others = divergingAnyway.Length == 0 ? "" : $"; {Joined(divergingAnyway, "and")} {verb} anyway";
        return $"{what}{riskList}{others}.";
    }

    /// <summary>A strategy's name, marked if flow-go lacks it.</summary>
    public static string NameWithFlowGoMark(RareCauseResult result, string strategy) => result.Samples
        .SelectMany(sample => sample.Result.Arms).Where(arm => arm.Name == strategy)
        .Select(ArmLabels.NameWithFlowGoMark).FirstOrDefault(strategy);

    /// <summary>A risk in words. Without any event it is an upper confidence limit, or unknown if events may have been
    /// missed.</summary>
    public static RichText SizeOf(RareCauseResult result, StratumRisk risk)
    {
        bool mayMissEvents = result.IsTruncated || risk.UnfinishedRuns > 0;
        if (risk.Events > 0) return (mayMissEvents ? "at least " : "") + Likelihood(risk.Risk.Value);
        if (mayMissEvents) return "unknown";
        if (risk.Risk.High is >= 0.01 and <= 0.995) return OrderingRiskText.Below(risk);
        return $"below {Likelihood(risk.Risk.High!.Value)}";
    }

    /// <summary>The denominator in which a stratum's risks are given, as in "per 1,000 upgrades".</summary>
    public static double RiskDenominator(RareCauseResult result, Stratum stratum)
    {
        double denominator = 100;
        while (denominator * result.WeightOf(stratum) < 10 && stratum == Stratum.WithCause) denominator *= 10;
        return denominator;
    }

    /// <summary>A strategy's risk of divergence without the rare event; null if no node diverged there.</summary>
    public static StratumRisk? FindRiskWithoutCause(RareCauseResult result, string strategy) =>
        result.Find(strategy, Stratum.WithoutCause, RiskOutcome.Divergence) is { Events: > 0 } risk ? risk : null;

    private static IEnumerable<RichText> DescribePrecision(RareCauseResult result)
    {
        foreach (StratumRisk risk in result.Risks.Where(risk => FindRiskWithoutCause(result, risk.Strategy) is null
            && risk is { Stratum: Stratum.WithCause, Outcome: RiskOutcome.Divergence, Events: > 0 }))
        {
            yield return Say($"95% CI under {risk.Strategy}: {Range(risk.Risk)}, ")
                + Invariant($"from {risk.Events} of {Count(risk.Runs, "run")}.")
                + (risk.Risk.High > 4 * risk.Risk.Low
                    ? Invariant($" About {EventsForPreciseInterval * risk.Runs / risk.Events} seeds would ")
                        + "narrow it to a factor "
                        + "of two."
                    : "");
        }
    }

    private static IEnumerable<RichText> DescribeDivergenceWithoutCause(RareCauseResult result, string[] strategies)
    {
        string without = NameStratum(result, Stratum.WithoutCause);
        foreach (StratumRisk risk in strategies.Select(strategy => FindRiskWithoutCause(result, strategy))
            .OfType<StratumRisk>())
        {
            yield return Invariant($"Under {risk.Strategy}, nodes diverged in {risk.Events} of ")
                + $"{Count(risk.Runs, "run")} {without}: the {Strings.NameOf(result.Event)} is not its only risk.";
        }
    }

    private static IEnumerable<RichText> DescribeOtherCauses(RareCauseResult result)
    {
        string without = NameStratum(result, Stratum.WithoutCause);
        StratumRisk[] clean = [.. result.Risks.Where(risk =>
            risk is { Stratum: Stratum.WithoutCause, Outcome: RiskOutcome.Divergence, Events: 0, UnfinishedRuns: 0 })];
        if (clean.MaxBy(risk => risk.Risk.High) is { } widest)
        {
            yield return $"Under {Joined(clean.Select(risk => risk.Strategy), "and")}, no node diverged in "
                + $"{Count(widest.Runs, "run")} {without}. The risk from other causes may still be up to "
                + $"{OrderingRiskText.ValueOf(widest).UpperEnd} (95% CI).";
        }
        else if (result.Risks.All(risk => risk.Stratum == Stratum.WithCause))
        {
            yield return $"No run {without} has a result, so nodes may also diverge anyway.";
        }
    }

    private static SummaryTable Table(RareCauseResult result, Stratum stratum, string[] strategies)
    {
        bool isWithCause = stratum == Stratum.WithCause;
        double denominator = RiskDenominator(result, stratum);
        List<(RiskOutcome Outcome, string Label)> rows = [(RiskOutcome.Divergence, "any divergence")];
        if (isWithCause) rows.Add((RiskOutcome.AttributedDivergence, $"from the {Strings.NameOf(result.Event)}"));
        rows.AddRange([(RiskOutcome.IncorrectSeal, "incorrect seal"), (RiskOutcome.Halt, "halted")]);
        return new SummaryTable(
            Invariant($"Runs {NameStratum(result, stratum)}, and risk per {denominator:N0} upgrades (95% CI)"),
            ["", .. strategies.Select(strategy => NameWithFlowGoMark(result, strategy))],
            [
                .. rows.Select(row => (RichText[])
                    [row.Label, .. strategies.Select(strategy => Cell(result.Find(strategy, stratum, row.Outcome)))]),
            ], []);

        RichText Cell(StratumRisk? risk) => risk is not { Risk: { Low: not null, High: not null } } ? "-"
            : Say($"{risk.Events}/{risk.Runs}: ")
                + Say($"{FormattedValue.Of(risk.Risk, Notation.TwoDigits("", denominator)).Compact}");
    }

    private static IEnumerable<string> Notes(RareCauseResult result)
    {
        string name = Strings.NameOf(result.Event);
        DivergenceWindow window = result.Samples[0].Result.Window;
        yield return $"Seeds are screened: {Occurrence(result.Event, result.Role, result.Probability)}, from "
            + CompressionText.Range(window.From, window.LatestCountedStart) + " of a run. A risk is the share of runs "
            + $"times the probability of having, or not having, that {name}.";
        yield return $"\"Any divergence\" includes nodes that would have diverged anyway; \"from the {name}\" counts "
            + $"only divergences that belong to a {name} in that role.";
        int lacking = result.CountSeedsWithoutRareEvent();
        if (lacking > 0)
        {
            yield return $"In {Count(lacking, "seed")} the {name} is not a counted case, for example because the node "
                + "was already offline. These seeds stay in the sample, which keeps the risk unbiased.";
        }

        if (result.IsTruncated)
        {
            yield return $"The risks are lower bounds, because {name}s outside the window could cause a divergence "
                + "too. Write a longer divergence-window to count them.";
        }

        foreach (string note in CommonNotes(result)) yield return note;
    }

    public static IEnumerable<string> CommonNotes(RareCauseResult result)
    {
        if (result.Samples.Any(sample => sample.Result.HasImpact))
            yield return "The impact of the slower release is reported only without 'rare-cause'.";

        if (result.Samples.Any(sample => sample.Stratum is null))
            yield return "Seeds that were not screened count in no risk.";
    }
}
