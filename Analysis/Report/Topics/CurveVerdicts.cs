using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words which set is best at each level of a swept environment. Levels with the same verdict share a
/// sentence.</summary>
internal sealed class CurveVerdicts(ScenarioResult result)
{
    /// <summary>Sentences such as <c>At every level, fast is best.</c> Null if no level ranks any sets.</summary>
    public string? Describe(SweepCurve curve)
    {
        if (curve.Levels is [] || AnswerSubjects.HasNoRisk(result)) return null;
        return string.Join('\n', curve.Levels.OrderBy(PeriodLength).GroupBy(DescribeLevel)
            .Select(same => $"At {NameLevels([.. same], curve)}, {same.Key}."));
    }

    /// <summary>The length of a swept period. Other levels are in order already.</summary>
    private static double? PeriodLength(CurveLevel level) =>
        level.Factors is [{ Value: null } first, ..] ? first.ForDisplay.Value : null;

    private static string NameLevels(CurveLevel[] levels, SweepCurve curve)
    {
        if (levels.Length > 1 && levels.Length == curve.Levels.Count) return "every level";
        if (levels.All(level => level.Factors is [_]))
            return SweepLabels.ListLevels([.. levels.Select(level => level.Factors[0])]);
        return Capped(levels.Select(level => string.Join(" + ",
            level.Factors.Select(SweepLabels.InWords).DefaultIfEmpty("the scenario's own values"))), "and");
    }

    /// <summary>The verdict among all sets and, if it adds something, that among the sets that flow-go has.</summary>
    private string DescribeLevel(CurveLevel level)
    {
        string amongAllSets = Verdict(level, level.Decision);
        IEnumerable<string> leaders = level.Decision.Frontrunners.Concat(level.Decision.NotRuledOut);
        bool hasWinnerInFlowGo = level.Decision.HasFrontrunner && leaders.Any(result.IsInFlowGo);
        if (hasWinnerInFlowGo || level.BestInFlowGo is not { Ranking.Count: > 1 } best) return amongAllSets;
        if (best.Outcome is DecisionOutcome.Inconclusive && level.Decision.Outcome == best.Outcome) return amongAllSets;
        string amongFlowGoSets = Verdict(level, best);
        return amongFlowGoSets == amongAllSets ? amongAllSets
            : $"{amongAllSets}; among the sets that flow-go has, {amongFlowGoSets}";
    }

    private string Verdict(CurveLevel level, Decision decision)
    {
        if (level.Result.HasUntestedSet) return "no set is ranked, as a condition does not reach them all";
        return decision.Outcome switch
        {
            DecisionOutcome.Winner or DecisionOutcome.Leads => DescribeWinners(),
            DecisionOutcome.TradeOff => $"there is a trade-off between {NameSets(decision.SetsAt(SetPlace.Unbeaten))}",
            DecisionOutcome.Equivalent => $"{NameSets(decision.SetsAt(SetPlace.Unbeaten))} are equivalent in "
                + Joined(level.Result.PrimaryMetrics.Select(name => result.LabelledMetric(name).DisplayName), "and"),
            DecisionOutcome.NoneEligible =>
                $"every set halts{(result.JudgedBounds.Breaches is [] ? "" : " or breaks a limit")}",
            DecisionOutcome.Unranked when decision.GainsFromSlowness is [var gain, ..] =>
                $"no set wins: {DescribeReason(new(OpenReason.SlowerNetwork, gain))}",
            DecisionOutcome.Unranked => "the sets differ, but the metric has no preferred direction",
            _ => DescribeUndecided(),
        };

        string DescribeUndecided()
        {
            var why = NoVerdict.Find(level.Result, decision);
            BaselineStanding standing = decision.Standing;
            if (!why.IsObstacle && standing.Improvers is [var better, ..] && level.Result.MayBeBest(better))
                return $"{NameSets([better])} beats {NameSets([standing.Baseline])}, but is not shown to be best";
            IReadOnlyList<string> beaten = decision.SetsAt(SetPlace.Beaten);
            if (beaten is []) return DescribeReason(why);
            return $"{DescribeReason(why)}; {NameSets(beaten)} {(beaten is [_] ? "is" : "are")} beaten";
        }

        string DescribeReason(NoVerdict why) => new NoVerdictText(level.Result, why, set => NameSets([set]))
        {
            Rivals = () => decision.SetsAt(SetPlace.Unbeaten) is { Count: > 1 } tied && tied.Count < level.Sets.Count
                ? NameSets(tied)
                : "the sets",
        }.Statement();

        string NameSets(IEnumerable<string> sets) => Capped(sets.Select(set =>
            CurveLine.NameOf(result, set, factorLevel => factorLevel.Kind is FactorKind.Choice or FactorKind.Series)),
                "and");

        string DescribeWinners()
        {
            string qualifier = decision.Gains is [var gain, ..] ? ContrastText.InTypicalRuns(gain) : "";
            var periods = decision.Gains.Select(entry => PeriodMetrics.Find(entry.Metric)?.Period).Distinct().ToArray();
            if (periods is [{ } period] && !SamplePeriods.AreWholeRuns(level.Result))
                qualifier = $" {PeriodMetrics.PeriodPhrase(period)}{qualifier}";
            string[] leaders = [.. decision.Frontrunners.Union(decision.NotRuledOut)];
            if (leaders is not [var only])
            {
                string reason = decision.Gains is [] && decision.Ranking.Any(set => set.IsRuledOut)
                    ? " among the sets that qualify" : "";
                return $"{NameSets(leaders)} share the lead{reason}{qualifier}";
            }

            int outsideLimits =
                decision.Ranking.Count(set => set.Place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed);
            string symptoms = SymptomLabel.Format(level.Result.AvoidableSymptomsOf(only));
            string[] worseMetrics = [.. level.Result.Drawbacks
                .Where(drawback => drawback.Contrast.Set == only
                    && drawback.Kind is DrawbackKind.Worse or DrawbackKind.RareHarm)
                .Where(drawback => !DrawbackSummary.IsMechanism(drawback.Contrast.Metric))
                .Select(drawback => result.LabelledMetric(drawback.Contrast.Metric).DisplayName).Distinct()];
            string symptomNote = symptoms is "" ? "" : $" ({symptoms})";
            if (outsideLimits == decision.Ranking.Count - 1)
            {
                string standing = LimitText.Exemption(result, decision, only) ?? "is shown to meet the limits";
                return $"only {NameSets(leaders)} {standing}{symptomNote}";
            }

            if (decision.Ranking.Count > 1 && decision.Ranking.Count(set => set.IsEligible) == 1)
                return $"only {NameSets(leaders)} qualifies{symptomNote}, as {DescribeExclusions(decision)}";
            if (decision.Reason is DecisionReason.RivalsFail) qualifier = DecisionLine.AtWorst;
            if (symptoms is "" && NoVerdict.FindFlawOfWinner(level.Result, decision, only) is { } flaw)
                symptomNote = $" (but {new NoVerdictText(level.Result, flaw, set => NameSets([set])).Objection})";
            string verb = decision.Best.Contains(only) ? "is best" : "leads";
            string within = outsideLimits > 0 ? " within the limits" : "";
            string caveat = worseMetrics is [] ? "" : $", but is worse in {OverrideText.JoinAtMostFour(worseMetrics)}";
            return $"{NameSets(leaders)} {verb}{within}{qualifier}{symptomNote}{caveat}";
        }
    }

    /// <summary>Why the rivals of the only eligible set do not qualify.</summary>
    private static string DescribeExclusions(Decision decision)
    {
        bool isOne = decision.Ranking.Count == 2;
        IEnumerable<string> failures = decision.Ranking.Skip(1).Select(rival => rival.Place switch
        {
            SetPlace.Halts => isOne ? "halts" : "halt",
            SetPlace.SealsIncorrectly => isOne ? "seals incorrect results" : "seal incorrect results",
            _ => isOne ? "is not shown to meet the limits" : "are not shown to meet the limits",
        });
        return $"the other {(isOne ? "set" : "sets")} {Joined(failures.Distinct(), "or")}";
    }
}
