using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Sentences and cells on whether parameter sets meet the limits.</summary>
internal static class LimitText
{
    /// <summary>The note that explains when a limit counts as met or broken.</summary>
    public static string Rule(ScenarioResult result)
    {
        bool usesMeans = result.JudgedBounds.Breaches.Select(limit => MetricCatalogue.Named(limit.Metric))
            .Any(metric => metric.CountsFailures || metric.IsWindowMetric);
        return "A limit is met if the median's 90% CI is within it, and broken if the CI is beyond it."
            + (usesMeans ? " Failure counts and upgrade metrics use the mean's 95% CI." : "");
    }

    /// <summary>Names the sets that meet the limits; null if none does, which the decision reports.</summary>
    public static RichText? Answer(ScenarioResult result, Decision decision)
    {
        string[] met = [.. decision.Ranking.Where(set => set.IsEligible).Select(set => set.Set)];
        if (met.Length == 0) return null;
        string limits = met.Any(set => RarelyBroken(result, set).Any()) ? "the limits in typical runs" : "the limits";
        string start = $"{Strings.Capped(met, "and")} {(met.Length == 1 ? "meets" : "meet")} {limits}";
        return start + ListOthers(SetPlace.BreaksLimit, "breaks one", "break one")
                + ListOthers(SetPlace.LimitUnconfirmed, "may break one", "may break one")
                + ListOthers(SetPlace.Halts, "halts", "halt")
                + ListOthers(SetPlace.SealsIncorrectly, "seals incorrect results", "seal incorrect results")
                + ListOthers(SetPlace.MissingRuns, "lacks runs", "lack runs") + ".";

        string ListOthers(SetPlace place, string singular,
            string plural) => decision.SetsAt(place) is { Count: > 0 } sets
            ? $"; {Strings.Capped(sets, "and")} {(sets.Count == 1 ? singular : plural)}"
            : "";
    }

    /// <summary>Sentences on the sets that are disqualified, or may break a limit.</summary>
    public static IEnumerable<RichText> Exclusions(ScenarioResult result, IReadOnlyList<PlacedSet> sets)
    {
        string[] names = [.. sets.Where(set => set.Place is SetPlace.SealsIncorrectly).Select(set => set.Set)];
        if (names is not [])
            yield return $"Ruled out by significantly more incorrect seals: {Strings.Capped(names, "and")}.";
        foreach (BoundResult limit in WorstLimits(SetPlace.LimitUnconfirmed))
            yield return $"Not confirmed: {Sentence(result, limit)}";
        foreach (BoundResult limit in WorstLimits(SetPlace.BreaksLimit))
            yield return $"Ruled out: {Sentence(result, limit)}";

        IEnumerable<BoundResult> WorstLimits(SetPlace place) => sets.Where(set => set.Place == place)
            .Select(set => result.JudgedBounds.BreachesOf(set.Set).FirstOrDefault()).OfType<BoundResult>();
    }

    /// <summary>
    /// The limits that a set meets in the median although single runs break them, the most often broken first.
    /// </summary>
    public static IEnumerable<BoundResult> RarelyBroken(ScenarioResult result, string set) =>
        result.JudgedBounds.BreachesOf(set).Where(limit => limit.Verdict is BoundVerdict.Met);

    /// <summary>A metric's bounds as a clause, such as <c>epoch end error is within 1 s</c>.</summary>
    public static string DescribeBounds(string name, double? minimum, double? maximum)
    {
        MetricDefinition metric = MetricCatalogue.Named(name);
        string unit = metric.Unit is "share" ? "" : $" {metric.Unit}";
        return $"{MetricFormatter.SubjectOf(metric)} " + (minimum, maximum) switch
        {
            ({ } min, { } max) when min == max => Invariant($"{max}{unit}"),
            ({ } min, { } max) when min == -max => Invariant($"within {max}{unit}"),
            ({ } min, { } max) => Invariant($"{min} to {max}{unit}"),
            ({ } min, null) => Invariant($"at least {min}{unit}"),
            _ => Invariant($"at most {maximum}{unit}"),
        };
    }

    /// <summary>Advice on how to confirm the limits.</summary>
    public static string Advice(ScenarioResult result) =>
        NoVerdict.FindOpenLimit(result) is { } open ? BoundText.Remedy(open) : "add seeds, or lengthen the runs";

    /// <summary>
    /// Describes a limit breach: <c>400ms breaks |epoch-end-error| ≤ 1 s under slow: 3.2 s (90% CI 2.9 to 3.5).</c>
    /// </summary>
    public static RichText Sentence(ScenarioResult result, BoundResult limit)
    {
        IntervalEstimate? estimate = limit.UnmetEstimate;
        MetricFormatter format =
            new(limit.Source.Quantity, [estimate is { Value: 0 } ? estimate.High : estimate?.Value]);
        return $"{limit.Set} {(limit.Verdict is BoundVerdict.Missed ? "breaks" : "may break")} {limit.Bound}"
            + $"{PeriodAndCondition(result, limit)}: " + DescribeEvidence() + ".";

        RichText DescribeEvidence()
        {
            if (limit is { RareBreach: not null, Symptoms.Count: > 0 }) return SymptomText.Clauses(limit.Symptoms);
            if (limit is { Verdict: BoundVerdict.Missed, Estimate: null })
                return BoundText.Reason(UnknownCause.ZeroReference);
            if (limit.Warnings is [var warning, ..]) return warning.Reason;
            if (estimate is not { } value) return "not measured";
            if (format.Interval(value) is { } interval) return format.Text(value) + Say($" ({interval})");
            return format.Text(value) + (value.Censoring is CensoringKind.None ? "" : " (runs halted or ended first)");
        }
    }

    /// <summary>The period and the condition of a limit's value.</summary>
    private static string PeriodAndCondition(ScenarioResult result, BoundResult limit) => limit.Period is null
        ? MetricFormatter.Under(limit.Condition, result, limit.Metric)
        : BoundText.NamePeriod(limit) + MetricFormatter.Under(limit.Condition, result);

    /// <summary>Whether a set meets the limits, as cell text.</summary>
    /// <param name="limits">The set's breaches, most severe first.</param>
    /// <param name="isShort">Whether to name only the first breach.</param>
    public static string Cell(IReadOnlyList<BoundResult> limits, bool isShort)
    {
        if (limits is not [var first, ..]) return "met";
        if (first is { Verdict: BoundVerdict.Met, RareBreach: { } rare })
        {
            return Invariant($"met in {rare.Total - rare.Runs} of {Strings.Count(rare.Total, "run")}")
                + (isShort ? "" : $": {first.Bound}{NameCondition(first)}");
        }

        RichText[] reported =
            [.. limits.Where(limit => limit.Verdict == first.Verdict)
                .Select(limit => NameBreach(limit) + NameCondition(limit))];
        string list = isShort && reported.Length > 1
            ? Invariant($"{reported[0]}, and {reported.Length - 1} more")
            : string.Join(", ", reported);
        return (first.Verdict is BoundVerdict.Missed ? "broken: " : "not confirmed: ") + list;

        static RichText NameBreach(BoundResult limit)
        {
            if (limit is { RareBreach: not null, Symptoms: [var mostSevere, ..] }) return mostSevere.Kind.Row().Noun;
            MetricFormatter format = new(limit.Source.Quantity, [limit.Estimate?.Value]);
            return $"{limit.Metric} {format.Cell(limit.Estimate)}";
        }

        static string NameCondition(BoundResult limit) =>
            limit.Condition is VariantComparison.BaseCase ? "" : $" under {limit.Condition}";
    }

    /// <summary>A predicate such as <c>remains, but no limit applies to it</c>, for a last remaining set that is exempt
    /// from a limit which rules out a rival. Null if every such limit applies to the set, or uses the set as its
    /// reference.</summary>
    public static string? Exemption(ScenarioResult result, Decision decision, string set)
    {
        BoundResult[] limits = [.. result.Bounds.Where(bound => bound.Key is BoundKey.Limits)];
        int[] ownEntries = [.. limits.Where(limit => limit.Set == set).Select(limit => limit.Entry)];
        BoundResult? inapplicable = Array.Find(limits, limit => limit.Verdict is not BoundVerdict.Met
            && !ownEntries.Contains(limit.Entry) && limit.Source.ReferenceOf(limit.Set) != set
            && decision.Ranking.Any(rival => rival.Set == limit.Set));
        if (inapplicable is null) return null;
        return ownEntries is [] ? "remains, but no limit applies to it"
            : $"remains, but the limit on "
                + $"{result.LabelledMetric(inapplicable.Metric).DisplayName} does not apply to it";
    }
}
