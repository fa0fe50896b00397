using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.MetricFormatter;

namespace FlowSim.Analysis.Report;

/// <summary>Writes the Answer's section on outcomes: what differs, set by set, then what all sets have, and what none
/// had. If the Answer gives a verdict, it has only each set's most severe problem.</summary>
/// <param name="recommendedSets">The sets that the verdict speaks well of.</param>
/// <param name="countedCodes">The codes of the findings whose runs the verdict has counted.</param>
internal sealed class OutcomeAnswer(Outcomes outcomes, IReadOnlyList<string> recommendedSets,
    IReadOnlyList<string> countedCodes)
{
    private readonly ScenarioResult result = outcomes.Result;

    public AnswerContent Write() =>
        new() { Outcomes = result.AsksVerdict ? [.. DescribeProblems()] : [.. DescribeAll()] };

    private IEnumerable<RichText?> DescribeAll()
    {
        DisplayNames names = new(result) { MustNameFactor = true };
        OutcomeComparison comparison = new(outcomes);
        AbsentHarms absences = new(outcomes);
        Places places = new(result, names);
        SetLines lines = new(comparison, places, absences);
        bool mayDiffer = comparison.Scopes.Length > 1 && !result.Unchanged.NoSetDiffers;
        IEnumerable<RichText?> sentences = result.Control is not null
            ? new ControlLines(outcomes.WithControl(), lines).Write()
            : [lines.Write() ?? (mayDiffer ? "No outcome differs clearly." : null),
                .. DescribeCommon(comparison, lines, places)];
        foreach (RichText? sentence in sentences) yield return sentence;
        if (comparison.QuickReturns is [_, ..] returns)
        {
            double longest = returns.Max(fate => fate.Size!.Value);
            // With a range from 0, the text says "within".
            yield return $"Returning nodes caught up{FateText.DescribeCatchUp([0, longest])}.";
        }

        foreach (RichText? risk in new RankingCounts(result, names).DescribeCalculatedRisks()) yield return risk;
        if (absences.ListDenials(lines.HasReportedStall).ToArray() is [_, ..] absent)
            yield return $"{Capitalized(Strings.Listed(absent))}.";
        yield return names.DescribeUnmarkedSets();

        // A slower network can show a lower latency. Only medians get that caveat: the effect is too small for tails.
        Fact[] latencies = Array.FindAll(comparison.Differing,
            fact => fact.Metric == ArrivalObserver.FinalP50.Name && result.LoweredBySlowness.Contains(fact.Metric));
        if (latencies.Any(high => latencies.Any(low => IsLowerOnSlower(high, low))))
            yield return NetworkText.SlowerIsNoGain;
    }

    /// <summary>Whether a latency is clearly lower with a set that may be the slower network. In a sweep of the
    /// environment, that is a set at a harder level of the same line.</summary>
    private bool IsLowerOnSlower(Fact high, Fact low)
    {
        bool isClearlyLower = low.Topic == high.Topic && low.Grade > high.Grade;
        if (!isClearlyLower) return false;
        return result.Curve is null || CurveLine.ListAll(result).Any(line =>
            line.Points.Select(point => point.Set).SkipWhile(set => set != high.Scope.Set).Contains(low.Scope.Set));
    }

    private IEnumerable<RichText?> DescribeProblems()
    {
        Fact[] problems = [.. new HarmFacts(outcomes).List().Where(IsProblem)];

        // A topic that is reported for one set is reported for all, or it would seem specific to that set.
        HashSet<string> topics = [.. problems.DistinctBy(fact => fact.Scope.Set)
            .Concat(problems.Where(IsAlwaysReported)).Select(fact => fact.Topic)];
        Fact[] mentioned = [.. problems.Where(fact => topics.Contains(fact.Topic) && !IsCountedByVerdict(fact))];
        OutcomeComparison comparison = new(outcomes, mentioned);
        Places places = new(result, new DisplayNames(result, marksNotInFlowGo: false));
        SetLines lines = new(comparison, places, absences: null)
        {
            // A map's verdict and table already go cell by cell.
            MaxLines = result.Map is null ? Strings.MaxNamedSets : 0,
            Recommended = result.Map is null ? recommendedSets : [],
        };
        return [lines.Write(), .. DescribeCommon(comparison, lines, places)];
    }

    /// <summary>Several sets share one sentence. A lone set gets one for each fact.</summary>
    private static IEnumerable<RichText> DescribeCommon(OutcomeComparison comparison, SetLines lines, Places places)
    {
        if (comparison.Common is []) return [];
        if (comparison.Scopes.Length > 1)
        {
            string allScopes = Capitalized(places.Locate(comparison.Scopes).TrimStart());
            return [$"{allScopes}, "
                + $"{RichText.Join("; ", comparison.Common.Select(alike => lines.DescribeFacts(alike)))}."];
        }

        return comparison.Common.Select(alike => Capitalized(lines.DescribeFacts(alike)) + ".");
    }

    /// <summary>Whether the verdict's counts already tell a fact. They omit what happened after the counted period, and
    /// that halts ended.</summary>
    private bool IsCountedByVerdict(Fact fact) => fact.Finding is { IsLate: false } finding
        && countedCodes.Contains(finding.Code)
        && !finding.Occurrences.Any(found => HaltFindings.LabelIfNotPermanent(found) is not null);

    private bool IsProblem(Fact fact) => fact.Finding switch
    {
        // A fact without a finding is a stall. If a stall is a symptom in any set, all stalls of over half a minute are
        // reported too.
        null => fact.Size!.Value > Stall.OutageSeconds / 2
            && outcomes.All.Any(finding => finding.Rule.Rank is OutcomeRank.Stall),
        { Code: LossFindings.Code } => result.RareCause is null && result.Sets.Any(BearsOnVerdict),
        var finding => finding.Rule.Mention is not Mention.Never,
    };

    private static bool IsAlwaysReported(Fact fact) =>
        fact.Finding is { Rule.Mention: Mention.Always } or { Code: LossFindings.Code };

    /// <summary>Whether a set's refused and lost transactions could change how the verdict is read.</summary>
    private bool BearsOnVerdict(string set)
    {
        if (!outcomes.All.Where(finding => finding.Code is LossFindings.Code).SelectMany(finding => finding.Occurrences)
            .Any(loss => loss.Scope.Set == set)) return false;
        if (recommendedSets.Contains(set) && result.MayLoseMore(set)) return true;

        // A study of one kind of loss must not hide the other.
        if (result.PrimaryMetrics.Select(MetricCatalogue.Named).Any(LossMetrics.CountsFailures)) return true;
        return result.Sets.Count == 1 || result.LosesMore(set) || result.Estimates.Any(estimate =>
            estimate is { Estimate.Never: not null } && estimate.Set == set
            && ReportedMetrics.Deciding(result).Contains(PeriodMetrics.WithoutPeriod(estimate.Metric)));
    }
}
