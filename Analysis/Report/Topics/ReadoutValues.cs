using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The sentences that give the leader's and the baseline's cells in a deciding metric.</summary>
internal sealed class ReadoutValues(ScenarioResult result, ReadoutNames names)
{
    private readonly ResultCells cells = new(result);
    private string? lastLeader;

    /// <summary>The cells that these sentences read out.</summary>
    public static IEnumerable<(string Metric, string Set, string Condition)> Quoted(ScenarioResult result) =>
        from same in ReadoutLeads.Of(result, result.Decision)
            .GroupBy(lead => PeriodMetrics.Plain(lead.Metric))
        from lead in Told(result, [.. same]).Select(alike => alike[0])
        from set in References(result, lead).Select(one => one.Reference).Append(lead.Set)
        select (lead.Metric, set, lead.Condition);

    /// <summary>A sentence for each leader of one metric.</summary>
    /// <param name="leads">One for each condition and ranking period.</param>
    public IEnumerable<Prose> Of(MetricLead[] leads) =>
        Told(result, leads).Select(alike => alike[0].Wins.Any() ? WithVerdict(alike) : WithoutVerdict(alike[0]));

    /// <summary>The values of a leader's rivals, where its own is known to be 0.</summary>
    public Prose OfRivals(MetricLead lead)
    {
        lastLeader = null;
        IEnumerable<Contrast> worst = lead.All.OrderByDescending(one => one.ReferenceValue).Take(1);
        return $"{Subject(lead)} {Values(worst.Union(References(result, lead)))}.";
    }

    /// <summary>Conditions share a sentence if their verdicts agree. Those without one follow if they suggest a loss
    /// for a leader. If there is no verdict at all, the largest difference stands for them. A likely difference during
    /// the disturbance is told too, unless that period has a sentence.</summary>
    private static IEnumerable<MetricLead[]> Told(ScenarioResult result, MetricLead[] leads)
    {
        ILookup<bool, MetricLead> hasWin = leads.ToLookup(lead => lead.Wins.Any());
        IEnumerable<MetricLead> open = hasWin[false]
            .OrderBy(lead => (IsDuring(lead), -lead.All.Max(one => one.Size)))
            .Where(lead => !hasWin[true].Any() || lead.Ties.Any(IsDoubt)).Take(1);
        if (!hasWin[true].Concat(open).Any(IsDuring))
            open = open.Concat(hasWin[false].Where(lead => IsDuring(lead) && IsLikely(lead)).Take(1));

        return hasWin[true]
            .GroupBy(lead => (result.RankedAs(lead.Metric), lead.Set,
                lead.IsBest ? null : References(result, lead)[0].Reference), (_, same) => same.ToArray())
            .Concat(open.Select(lead => (MetricLead[])[lead]));

        bool IsDoubt(Contrast tie) => tie.Reversed.IsSuspect && hasWin[true].Any(won => won.Set == tie.Reference);

        static bool IsDuring(MetricLead lead) => PeriodMetrics.Find(lead.Metric)?.Period is Period.During;

        static bool IsLikely(MetricLead lead) => lead.Ties.Any(tie => tie.Reversed.IsSuspect);
    }

    /// <summary>The baseline. If the leader does not beat that, a set that differs from the leader comes first.
    /// </summary>
    private static Contrast[] References(ScenarioResult result, MetricLead lead)
    {
        Contrast[] baseline = [.. lead.All.Where(one => one.Reference == result.Sets[0])];
        if (lead.Wins.Intersect(baseline).Any()) return baseline;
        if (lead.Wins.Any()) return [lead.Wins.First(), .. baseline];
        return [.. lead.All.OrderByDescending(one => one.Size).Take(1).Union(baseline)];
    }

    private Prose WithVerdict(MetricLead[] alike)
    {
        MetricLead lead = alike[0];
        Contrast[] references = References(result, lead);
        string proviso = Proviso(alike, references[0]);
        string subject = proviso is "" && lastLeader == lead.Set ? "It also" : proviso + names.Set(lead.Set);
        lastLeader = lead.Set;
        (string comparative, string superlative) = Adjectives(references[0]);
        string metric = names.Metric(alike.Select(one => one.Metric).FirstOrDefault(RunPeriods.Has, lead.Metric));
        string verdict = lead.IsBest ? $"the {superlative} {metric}"
            : $"{comparative} {metric} than {names.Set(references[0].Reference)}";
        string where = Digits.Under(lead.Condition, result, lead.Metric);
        Prose others = lead.IsBest || references.Length > 1 ? Values(references)
            : cells.Words(lead.Metric, references[0].Reference, lead.Condition);
        Prose own = cells.Words(lead.Metric, lead.Set, lead.Condition);
        if (alike.Length == 1) return $"{subject} has {verdict}{where}: {own}, vs {others}.";
        return $"{subject} has {verdict}{names.Where(alike)}: {own}{where}, vs {others}.";
    }

    private Prose WithoutVerdict(MetricLead lead)
    {
        lastLeader = null;
        Prose own = cells.Words(lead.Metric, lead.Set, lead.Condition), start = $"{Subject(lead)} {own}";
        if (result.Sets.All(set => cells.Words(lead.Metric, set, lead.Condition).Equals(own)))
            return $"{start} with every set.";
        ILookup<bool, Contrast> isSame = References(result, lead).Where(one => one.ReferenceValue is not null)
            .ToLookup(one => cells.Words(one.Metric, one.Reference, one.Condition).Equals(own));
        start += $" with {names.Sets(isSame[true].Select(one => one.Reference).Append(lead.Set))}";
        if (!isSame[false].Any()) return start + ".";
        bool isUnanimous =
            isSame[false].All(one => one.Reversed.IsSuspect && Math.Max(one.Higher, one.Lower) == result.Seeds);
        return $"{start}, vs {Values(isSame[false])}{(isUnanimous ? ", and every seed gives this order" : "")}.";
    }

    private string Subject(MetricLead lead)
    {
        bool isPlural = Digits.IsPlural(MetricCatalogue.Named(ExposureFigures.Shown(result, lead.Metric)));
        return Digits.Capitalized(names.Metric(lead.Metric)) + Digits.Under(lead.Condition, result, lead.Metric)
            + (isPlural ? " are" : " is");
    }

    private Prose Values(IEnumerable<Contrast> references) => Joined(references.Select(one =>
        Say($"{cells.Words(one.Metric, one.Reference, one.Condition)} with {names.Set(one.Reference)}")
        + (IsEligible(one.Set) && !IsEligible(one.Reference) ? " (not eligible)" : "")), "and");

    private bool IsEligible(string set) => result.Decision?.PlaceOf(set).IsEligible is not false;

    /// <summary>The words without which a verdict would say too much; empty for none.</summary>
    private string Proviso(MetricLead[] alike, Contrast win)
    {
        if (win.Verdict is not Claim.Better) return "If halted runs count at their worst, ";
        bool areValuesReversed = (win.Compared.Set?.Value - win.Compared.Reference?.Value) * win.MeanDifference < 0;
        if (areValuesReversed) return "Compared seed by seed, and not by these medians, ";
        bool isTypical = win.IsOfMostRuns && (win.IsMeanUnknown || OutageText.AreRare(result));
        bool isAmongEligible = alike.Any(lead => lead.IsBest && lead.RuledOut.Except(lead.Wins).Any());
        string sets = IsEligible(win.Set) ? "the eligible sets" : "the sets that are not ruled out";
        return (isTypical, isAmongEligible) switch
        {
            (true, true) => $"In typical runs of {sets}, ",
            (true, false) => "In typical runs, ",
            (false, true) => $"Of {sets}, ",
            _ => "",
        };
    }

    private (string Comparative, string Superlative) Adjectives(Contrast win)
    {
        MetricDefinition metric = MetricCatalogue.Named(PeriodMetrics.Plain(ExposureFigures.Shown(result, win.Metric)));
        if (Digits.IsPlural(metric)) return win.IsHigherBetter is true ? ("more", "most") : ("fewer", "fewest");
        if (win.IsHigherBetter is true) return ("a higher", "highest");
        bool isLength = metric.Unit is "s" && metric.Called.Split(' ').Any(word => word is "time" or "length");
        return isLength ? ("a shorter", "shortest") : ("a lower", "lowest");
    }
}
