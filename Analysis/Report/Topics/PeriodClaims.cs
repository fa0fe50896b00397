using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>What an answer says of the periods that do not rank the sets, and of those that runs lack.</summary>
internal static class PeriodClaims
{
    /// <summary>A shorter recovery has too few waits to compare their quantiles.</summary>
    private const int ShortestRecovery = 10;

    public static Claims Of(ScenarioResult result)
    {
        Claims claims = new(Topic.Impact) { MayLead = false, Caveats = [("schedule", UnjudgedSchedule(result))] };
        if (SamplePeriods.All(result) is not [_, ..] samples) return claims;
        if (!ShortRuns.Matter(result))
            return claims with { Tables = result.Subject.IsOfUpgrade() ? PeriodTable.Of(result, samples) : [] };
        return claims with
        {
            Details = result.Subject is AnswerSubject.Impact ? [] : [.. Costs(result, samples), Recovering(result)],
            Qualifiers = [ShortRuns.Sentence(result)],
            Caveats = samples.GroupBy(one => one.Condition)
                .Select(same => ("period", (Prose?)(Times(result, [.. same]) + Lengths([.. same])))),
        };
    }

    /// <summary>The latencies of a single run, if they are its subject.</summary>
    public static IEnumerable<Prose> OfOneRun(ScenarioResult result) =>
        from sample in LatencySubject.IsOf(result) ? SamplePeriods.All(result) : []
        from latency in LatencySubject.Latencies(result)
        from row in Course(sample, latency)
        select row;

    /// <summary>A latency in all its periods, as a row of Results; none if it was not measured.</summary>
    public static Prose[] Course(SamplePeriods sample, string latency, string where = "")
    {
        Prose[] values = [.. Enum.GetValues<Period>().Where(period => sample.In(latency, period) is not null)
            .Select(period => Say($"{Value(latency, sample.In(latency, period)!)} {PeriodMetrics.When(period)}"))];
        string name = Digits.Capitalized(MetricCatalogue.Named(latency).Called);
        return values is [] ? [] : [Say($"{name}{where}: {Joined(values, "and")}.")];
    }

    public static Prose Value(string metric, IntervalEstimate value) => new Digits(metric, [value.Value]).Text(value);

    /// <summary>The latency during a disturbance that the baseline does not share. Of several, it gives the leader's
    /// and the largest.</summary>
    private static IEnumerable<Prose> Costs(ScenarioResult result, SamplePeriods[] samples)
    {
        // A curve tells the ends of that period itself.
        if (result.Curve is not null) return [];
        MetricEstimate[] during = [.. Estimates(result, Period.During)];
        if (result.Sets.Count == 1)
        {
            return during.Where(one => samples.Any(sample => sample.Condition == one.Condition))
                .OrderByDescending(one => one.Estimate!.Value).Take(1).Select(one => Say(
                    $"{Opening(one)}, {Subject(one.Metric)} {Value(result, one)}."));
        }

        IEnumerable<MetricEstimate> costs = during.Where(one => one.VersusBaseline is { IsCostOfChange: true })
            .Where(one => Sides(result, one).Any(side => side.HasDuring));
        return Telling(result, costs)
            .Select(all => Say($"{Opening(all[0])}, {Subject(all[0].Metric)} {Values(result, all)}."));

        string Opening(MetricEstimate one) =>
            $"During the {NameOf(Sides(result, one).SelectMany(side => side.Disturbances))}"
            + Digits.Under(one.Condition, result);
    }

    /// <summary>The significant differences from the baseline in the recovery's length and latency; null for none.
    /// </summary>
    private static Prose? Recovering(ScenarioResult result)
    {
        // If the recovery's length ranks the sets, the verdict covers it.
        bool isRanked = result.RankingMetrics.Any(one => one is RunPeriods.RecoveryLength or "recovery-time");
        IEnumerable<MetricEstimate> lengths =
            result.Estimates.Where(one => !isRanked && one.Metric is RunPeriods.RecoveryLength && IsClear(one));
        IEnumerable<MetricEstimate> latencies = Estimates(result, Period.Recovery).Where(IsClear).Where(IsLongEnough);
        // Beside the schedule's recovery, Results has the length under another heading.
        bool hasBoth = result.KeyMetrics.Contains("recovery-time") && !PeriodRows.IsLengthOfSchedule(result);
        string verb = hasBoth ? "settles in" : "takes";
        Prose[] sentences =
        [
            .. Telling(result, lengths).Select(all =>
                Say($"The {(Sides(result, all[0]).Any(side => side.HasSeveral) ? "last " : "")}recovery")
                + Say($"{Digits.Under(all[0].Condition, result)} {verb} {Values(result, all)}.")),
            .. Telling(result, latencies).Select(all => Say(
                $"In the recovery{Digits.Under(all[0].Condition, result)}, {Subject(all[0].Metric)} "
                + $"{Values(result, all)}.")),
        ];
        return sentences is [] ? null : Join(" ", sentences);

        // That a control does not recover is no news, but that a change does harm in its recovery is.
        bool IsClear(MetricEstimate one) => one.VersusBaseline is { Verdict: Claim.Better or Claim.Worse } change
            && Sides(result, one) is [{ HaltedRuns: 0 } own, { HaltedRuns: 0 } baseline]
            && (own.IsDisturbed || baseline.IsDisturbed)
            && (own.IsDisturbed == baseline.IsDisturbed
                || (one.Metric is not RunPeriods.RecoveryLength && change.IsCost == own.IsDisturbed));

        bool IsLongEnough(MetricEstimate one) => Sides(result, one).Where(side => side.IsDisturbed)
            .All(side => side is { LacksAfter: false } && side.AfterFrom - side.DisturbedUntil >= ShortestRecovery);
    }

    /// <summary>The leader's largest difference, a loss before a gain, and then the largest of any set. They share a
    /// sentence if they have the same metric, condition and baseline.</summary>
    private static IEnumerable<MetricEstimate[]> Telling(ScenarioResult result, IEnumerable<MetricEstimate> all)
    {
        MetricEstimate[] bySize = [.. all.OrderByDescending(one => one.VersusBaseline!.Size)];
        return bySize.Where(one => one.Set == result.Decision?.Leader)
            .OrderByDescending(one => one.VersusBaseline!.IsCost).Take(1).Concat(bySize.Take(1))
            .DistinctBy(one => one.Set)
            .GroupBy(one => (one.Metric, one.Condition, one.VersusBaseline!.Reference), (_, same) => same.ToArray());
    }

    /// <summary>The primary latencies in a period, unless the scenario ranks by that period itself.</summary>
    private static IEnumerable<MetricEstimate> Estimates(ScenarioResult result, Period period)
    {
        HashSet<string> names = [.. LatencySubject.Deciding(result).Select(one => PeriodMetrics.In(one, period).Name)
            .Except(result.PrimaryMetrics)];
        return result.Estimates.Where(one => one.Estimate is not null && names.Contains(one.Metric));
    }

    /// <summary>The periods of an estimate's set, and of the baseline.</summary>
    private static SamplePeriods[] Sides(ScenarioResult result, MetricEstimate one) =>
        [.. ((string[])[one.Set, one.VersusBaseline?.Reference ?? result.Sets[0]])
            .Select(set => SamplePeriods.Of(result, set, one.Condition)).OfType<SamplePeriods>()];

    private static string Subject(string metric) => Digits.SubjectOf(PeriodMetrics.Find(metric)!.Latency);

    private static Prose Value(ScenarioResult result, MetricEstimate one)
    {
        bool isOfSchedule = one.Metric is RunPeriods.RecoveryLength && PeriodRows.IsLengthOfSchedule(result);
        return new ResultCells(result).Words(isOfSchedule ? Recovery.Time.Name : one.Metric, one.Set, one.Condition);
    }

    private static Prose Values(ScenarioResult result, MetricEstimate[] sets)
    {
        Contrast first = sets[0].VersusBaseline!;
        Prose own = Joined(sets.Select(one => Say($"{Value(result, one)} with {one.Set}")), "and");
        // An undisturbed baseline has one value, which the verdict gives.
        if (first.Compared.Reference is null || Sides(result, sets[0]) is [_, { IsDisturbed: false }]) return own;
        return $"{own}, vs {Value(result, sets[0] with { Set = first.Reference })} with {first.Reference}";
    }

    /// <summary>How long the temporary disturbances last, if that differs. A longer one can look milder.</summary>
    private static Prose Lengths(SamplePeriods[] sets)
    {
        SamplePeriods[] all = [.. sets.Where(one => one.HasDuring).OrderBy(one => one.DuringSeconds)];
        if (all is not [var shortest, .., var longest] || Length(shortest).Equals(Length(longest))) return "";
        return $" During lasts from {Length(shortest)} with {shortest.Set} to {Length(longest)} with {longest.Set}.";

        static Prose Length(SamplePeriods one) => Notation.Seconds.Text(one.DuringSeconds ?? 0);
    }

    private static string NameOf(IEnumerable<Disturbance> all) =>
        all.Where(one => one.IsTemporary).Select(one => one.Kind).Distinct().ToArray() is [var only]
            ? Strings.NameOf(only).Replace('-', ' ')
            : "disturbances";

    /// <summary>When the periods are under one condition.</summary>
    private static Prose Times(ScenarioResult result, SamplePeriods[] sets)
    {
        double from = sets.Min(one => one.DisturbedFrom)!.Value, until = sets.Max(one => one.DisturbedUntil)!.Value;
        Prose disturbed = $"Runs{Digits.Under(sets[0].Condition, result)} are disturbed "
            + $"{(until - from < 1 ? "at" : "from")} {Notation.Seconds.Range(from, until)}";
        double[] lengths = [.. sets.Select(one => one.End - one.AfterFrom).OfType<double>()];
        return lengths is [] ? Say($"{disturbed}.")
            : Say($"{disturbed}; after covers their last {Notation.Seconds.Range(lengths.Min(), lengths.Max())}.");
    }

    private static Prose? UnjudgedSchedule(ScenarioResult result)
    {
        string[] sets = [.. result.Samples.Where(sample => sample.Runs.Any(ScheduleDrift.IsUnjudged))
            .Select(sample => sample.Scope.Set!).Distinct()];
        if (sets is []) return null;
        bool isAlways = sets.SelectMany(result.SamplesOf).All(sample => sample.Runs.All(ScheduleDrift.IsUnjudged));
        return $"{(isAlways ? "The" : "Some")} runs{(result.Sets.Count > 1 ? $" of {OverrideText.Named(sets)}" : "")} "
            + "end too soon after the last change of parameters to judge the schedule. Give them a longer 'duration'.";
    }
}
