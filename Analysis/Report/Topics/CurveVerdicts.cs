using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words which set is best at each level of a swept environment. Levels with the same verdict share a
/// sentence.</summary>
internal sealed class CurveVerdicts(ScenarioResult result)
{
    /// <summary>Sentences such as <c>At every level, fast is best.</c> Null if no level ranks any sets.</summary>
    public string? Describe(SweepCurve curve)
    {
        if (curve.Levels is [] || AnswerSubjects.HasNoRisk(result)) return null;
        return string.Join('\n', curve.Levels.OrderBy(Length).GroupBy(Verdicts)
            .Select(same => $"At {Where([.. same], curve)}, {same.Key}."));
    }

    /// <summary>The length of a swept period. Other levels are in order already.</summary>
    private static double? Length(CurveLevel level) =>
        level.Factors is [{ Value: null } first, ..] ? first.ForDisplay.Value : null;

    private static string Where(CurveLevel[] levels, SweepCurve curve)
    {
        if (levels.Length > 1 && levels.Length == curve.Levels.Count) return "every level";
        if (levels.All(level => level.Factors is [_]))
            return SweepLabels.Listed([.. levels.Select(level => level.Factors[0])]);
        return Capped(levels.Select(level => string.Join(" + ",
            level.Factors.Select(SweepLabels.InWords).DefaultIfEmpty("the scenario's own values"))), "and");
    }

    /// <summary>The verdict among all sets and, if it adds something, that among the sets that flow-go has.</summary>
    private string Verdicts(CurveLevel level)
    {
        string ofAll = Verdict(level, level.Decision);
        IEnumerable<string> leaders = level.Decision.Winners.Concat(level.Decision.NotRuledOut);
        bool isSaid = level.Decision.Outcome is DecisionOutcome.Winner && leaders.Any(result.IsInFlowGo);
        if (isSaid || level.BestInFlowGo is not { Ranking.Count: > 1 } best) return ofAll;
        if (best.Outcome is DecisionOutcome.Inconclusive && level.Decision.Outcome == best.Outcome) return ofAll;
        string ofFlowGo = Verdict(level, best);
        return ofFlowGo == ofAll ? ofAll : $"{ofAll}; among the sets that flow-go has, {ofFlowGo}";
    }

    private string Verdict(CurveLevel level, Decision decision)
    {
        if (level.Result.HasUntestedSet) return "no set is ranked, as a condition does not reach them all";
        return decision.Outcome switch
        {
            DecisionOutcome.Winner => DescribeWinners(),
            DecisionOutcome.TradeOff => $"there is a trade-off between {Named(decision.At(SetPlace.Unbeaten))}",
            DecisionOutcome.Equivalent => $"{Named(decision.At(SetPlace.Unbeaten))} are equivalent in "
                + Joined(level.Result.PrimaryMetrics.Select(name => result.Labelled(name).DisplayName), "and"),
            DecisionOutcome.NoneEligible => $"every set halts{(result.Limits is [] ? "" : " or breaks a limit")}",
            DecisionOutcome.Unranked when decision.FalseGains is [var gain, ..] =>
                $"no set wins: {DescribeReason(new(OpenReason.SlowerNetwork, gain))}",
            DecisionOutcome.Unranked => "the sets differ, but the metric has no preferred direction",
            _ => DescribeUndecided(),
        };

        string DescribeUndecided()
        {
            var why = NoVerdict.Find(level.Result, decision);
            BaselineStanding standing = decision.Standing;
            if (!why.IsObstacle && standing.Improvers is [var better, ..] && level.Result.MayBeBest(better))
                return $"{Named([better])} beats {Named([standing.Baseline])}, but is not shown to be best";
            IReadOnlyList<string> beaten = decision.At(SetPlace.Beaten);
            if (beaten is []) return DescribeReason(why);
            return $"{DescribeReason(why)}; {Named(beaten)} {(beaten is [_] ? "is" : "are")} beaten";
        }

        string DescribeReason(NoVerdict why) => new NoVerdictText(level.Result, why, set => Named([set]))
        {
            Rivals = () => decision.At(SetPlace.Unbeaten) is { Count: > 1 } tied && tied.Count < level.Sets.Count
                ? Named(tied)
                : "the sets",
        }.Statement();

        string Named(IEnumerable<string> sets) => Capped(sets.Select(set =>
            CurveLine.NameOf(result, set, factorLevel => factorLevel.Kind is FactorKind.Choice or FactorKind.Series)),
                "and");

        string DescribeWinners()
        {
            string typically = decision.Gains is [var gain, ..] ? ContrastText.InTypicalRuns(gain) : "";
            var periods = decision.Gains.Select(entry => PeriodMetrics.Find(entry.Metric)?.Period).Distinct().ToArray();
            if (periods is [{ } period] && !SamplePeriods.AreWholeRuns(level.Result))
                typically = $" {PeriodMetrics.When(period)}{typically}";
            string[] leaders = [.. decision.Winners.Union(decision.NotRuledOut)];
            if (leaders is not [var only]) return $"{Named(leaders)} share the lead{typically}";
            int outsideLimits =
                decision.Ranking.Count(set => set.Place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed);
            string symptoms = SymptomLabel.Format(level.Result.AvoidableSymptomsOf(only));
            string[] worse = [.. level.Result.Drawbacks
                .Where(drawback => drawback.Contrast.Set == only
                    && drawback.Kind is DrawbackKind.Worse or DrawbackKind.RareHarm)
                .Where(drawback => !DrawbackSummary.IsMechanism(drawback.Contrast.Metric))
                .Select(drawback => result.Labelled(drawback.Contrast.Metric).DisplayName).Distinct()];
            bool isBest = symptoms is "" && !NoVerdict.IsOnlyBound(level.Result, decision, only);
            string despite = symptoms is "" ? "" : $" ({symptoms})";
            if (outsideLimits == decision.Ranking.Count - 1)
            {
                string standing = LimitText.Exemption(result, decision, only) ?? "is shown to meet the limits";
                return $"only {Named(leaders)} {standing}{despite}";
            }

            string verb = isBest ? SymptomText.IsBest(level.Result, only) : "leads";
            string within = outsideLimits > 0 ? " within the limits" : "";
            string caveat = worse is [] ? "" : $", but is worse in {OverrideText.Named(worse)}";
            return $"{Named(leaders)} {verb}{within}{typically}{despite}{caveat}";
        }
    }
}
