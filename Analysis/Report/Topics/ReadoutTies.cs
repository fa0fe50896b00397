using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says which sets the leaders do not beat, with one sentence for each reason.</summary>
internal sealed class ReadoutTies(ScenarioResult result, MetricLead[] leads, ReadoutNames names)
{
    /// <summary>With more groups of sets, a sentence only names the metrics.</summary>
    private const int MostGroups = 2;

    private enum Reason : byte
    {
        Mixed,
        Stalls,
        Undirected,
        Censored,
        Seeds,
        Close,
        Equivalent,
        Identical,
        CannotDiffer,
    }

    /// <summary>Whether more seeds could settle something that the sentences leave open.</summary>
    public bool NeedSeeds => Ties.Any(one => ReasonOf(one.Contrast) is Reason.Seeds or Reason.Close);

    private Tie[] Ties => field ??= [.. leads.SelectMany(lead => lead.Ties, (lead, one) => new Tie(lead, one))
        .Where(one => !IsSettledOtherwise(one.Contrast) && !LacksPeriod(one.Contrast))];

    public IEnumerable<string> Sentences() => Ties.GroupBy(one => ReasonOf(one.Contrast)).OrderBy(same => same.Key)
        .Select(same => Sentence(same.Key, [.. same])).Concat(Impossible());

    private static Reason ReasonOf(Contrast tie) => tie switch
    {
        { IsMixed: true } => Reason.Mixed,
        { IsSignificant: true } => tie.IsHigherBetter is null ? Reason.Undirected : Reason.Stalls,
        { CannotDiffer: true, AreTwins: false } => Reason.CannotDiffer,
        { IsEqual: true } => tie.Verdict is Claim.Equivalent ? Reason.Equivalent : Reason.Identical,
        { Verdict: Claim.Incomplete } => Reason.Censored,
        { IsOpenAndCensored: true, Compared.Set.Censoring: not Bound.None } => Reason.Censored,
        { IsOpenOffZero: true, Margin: > 0, Size: <= 1 } => Reason.Close,
        _ => Reason.Seeds,
    };

    private string Sentence(Reason reason, Tie[] ties)
    {
        Contrast first = ties[0].Contrast.MedianGain < 0 ? ties[0].Contrast.Reversed : ties[0].Contrast;
        return reason switch
        {
            Reason.Mixed => $"{Ahead()} in typical runs, but rare runs make it worse on average.",
            Reason.Stalls => $"{Ahead()}, but stalls for longer.",
            Reason.Undirected => $"The difference{Scope(ties, "and")} is significant, but has no preferred direction.",
            Reason.Censored => $"The runs cannot separate {Groups(ties)}, because "
                + $"{InconclusiveText.WhyIncomplete(result, first)}.",
            Reason.Seeds => $"{Count(result.Seeds, "seed")} cannot separate {Everyone() ?? Groups(ties)}.",
            Reason.Close => Alike(ties, "so far differ by less than the equivalence margin"),
            Reason.Equivalent => Alike(ties, "are equivalent"),
            Reason.Identical => Alike(ties, "are identical"),
            _ => Alike(ties, "cannot differ"),
        };

        string Ahead() => $"{names.Set(first.Set)} is ahead of {names.Set(first.Reference)}{Scope(ties[..1], "and")}";
    }

    /// <summary>The words for all sets, if nothing at all is decided among them; otherwise null.</summary>
    private string? Everyone()
    {
        if (leads.Any(lead => lead.Rivals.Any(one => one.IsSignificant || one.Prevails || IsByConstruction(one))))
            return null;
        return leads.All(lead => lead.RuledOut is []) ? "the sets" : "the eligible sets";
    }

    private string Groups(Tie[] ties)
    {
        Tie[][] groups = Grouped(ties);
        if (groups.Length > MostGroups) return $"the leading sets{Scope(ties, "or")}";
        return string.Join(", or ", groups.Select(same => Sets(same) + Scope(same, "or")));

        string Sets(Tie[] same) => Rivals(same).Count() == result.Sets.Count - 1 ? "the sets"
            : $"{names.Set(same[0].Lead.Set)} from {names.Sets(Rivals(same))}";
    }

    private string Alike(Tie[] ties, string predicate) => string.Join(' ',
        from same in Grouped(ties).Take(MostGroups)
        let all = result.Decides is [var only] ? names.Metric(only) : "all deciding metrics"
        let scope = Scope(same, "and") is [_, ..] some ? some : $" in {all}"
        select $"{names.Sets(Rivals(same).Append(same[0].Lead.Set))} {predicate}{scope}.");

    private static IEnumerable<string> Rivals(Tie[] same) =>
        same.Where(one => one.Lead == same[0].Lead).Select(one => one.Contrast.Reference);

    /// <summary>The ties of leads that concern the same sets.</summary>
    private static Tie[][] Grouped(Tie[] ties)
    {
        return [.. ties.GroupBy(one => one.Lead).GroupBy(SetsOf, (_, same) => same.SelectMany(own => own).ToArray())];

        static string SetsOf(IGrouping<MetricLead, Tie> own) => string.Join('\n',
            own.Select(one => one.Contrast.Reference).Append(own.Key.Set).Order(StringComparer.Ordinal));
    }

    /// <summary>The metrics and conditions of some ties; empty where that is all of them.</summary>
    private string Scope(Tie[] ties, string conjunction)
    {
        MetricLead[] some = [.. ties.Select(one => one.Lead).Distinct()];
        if (some.Length == leads.Length) return "";
        ILookup<string, MetricLead> all = leads.ToLookup(Subject);
        return " " + Joined(some.GroupBy(Subject).Select(same =>
            ((all.Count > 1 ? $"in {NameOf(same.First())}" : "")
                + (same.Count() < all[same.Key].Count() ? names.Where([.. same]) : "")).TrimStart())
            .Select(text => text is "" ? $"in {names.Metric(some[0].Metric)}" : text), conjunction);

        string Subject(MetricLead lead) =>
            ReadoutLeads.IsOfDivergence(lead.Metric) ? "divergence" : result.RankedAs(lead.Metric);

        string NameOf(MetricLead lead) =>
            Subject(lead) is "divergence" && all["divergence"].All(some.Contains) ? "divergence"
                : names.Metric(lead.Metric);
    }

    /// <summary>Counts of harm go together, so one verdict on a pair suffices unless another count speaks against it.
    /// The diverged runs always get their own.</summary>
    private bool IsSettledOtherwise(Contrast tie)
    {
        if (!IsHarm(tie.Metric)) return false;
        if (IsByConstruction(tie) || AreBothSafe(tie)) return true;
        if (tie.Metric == Tally.DivergedRuns.Metric) return false;
        return leads.Where(lead => IsHarm(lead.Metric)).SelectMany(lead => lead.Wins).Any(win =>
            (win.Set, win.Reference) == (tie.Set, tie.Reference)
            || ((win.Reference, win.Set) == (tie.Set, tie.Reference) && tie.MeanGain <= 0));
    }

    private static bool IsHarm(string metric) => ReadoutLeads.IsOfDivergence(metric) || Tally.Of(metric) is not null;

    /// <summary>Against a set in which no execution node can diverge, one that did needs no test.</summary>
    private bool IsByConstruction(Contrast tie) =>
        tie.SetValue == 0 && IsSafe(tie.Set, tie.Condition) && HasDiverged(tie.Reference, tie.Condition);

    /// <summary>Two such sets without an event need no sentence beside the counts of those that diverged.</summary>
    private bool AreBothSafe(Contrast tie) => (tie.SetValue, tie.ReferenceValue) is (0, 0)
        && IsSafe(tie.Set, tie.Condition) && IsSafe(tie.Reference, tie.Condition)
        && result.Sets.Any(set => HasDiverged(set, tie.Condition));

    private bool IsSafe(string set, string condition) =>
        ReadoutLeads.CountsRuns(result) && PrintedRates.ArmOf(result, set, condition)?.Exposure is { IsZero: true };

    private bool HasDiverged(string set, string condition) =>
        PrintedRates.ArmOf(result, set, condition)?.Exposure is { Diverged.Value: > 0 };

    private IEnumerable<string> Impossible() => leads
        .Where(lead => lead.Metric == Tally.DivergedRuns.Metric && lead.Ties.Any(IsByConstruction))
        .GroupBy(lead => lead.Set)
        .Select(same => $"With {names.Set(same.Key)}{names.Where([.. same])}, "
            + "only a bug could make an execution node diverge.");

    /// <summary>Another sentence names the sets whose runs end too early.</summary>
    private bool LacksPeriod(Contrast tie) => tie.Verdict is Claim.Incomplete && ShortRuns.Of(result) is not []
        && ((string[])[tie.Set, tie.Reference])
            .Any(set => SamplePeriods.Of(result, set, tie.Condition)?.TooShortRuns > 0);

    private sealed record Tie(MetricLead Lead, Contrast Contrast);
}
