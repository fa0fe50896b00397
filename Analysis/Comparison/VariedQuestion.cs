using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The quantity that a sensitivity analysis tracks: a set's difference from the baseline, or a single set's
/// value.</summary>
/// <param name="Baseline">The baseline; null if there is one set only.</param>
internal sealed record VariedQuestion(MetricDefinition Metric, string Set, string? Baseline)
{
    public string Text => Baseline is null ? Set : $"{Set} − {Baseline}";

    /// <summary>Evaluates the quantity under one model variant.</summary>
    /// <param name="comparison">The verdicts under the variant.</param>
    /// <param name="assumed">The runs under the assumed model.</param>
    /// <param name="otherRuns">The runs under the variant; null for the assumed model.</param>
    public VariantAnswer AnswerUnder(StudyComparison comparison, IReadOnlyList<Measurement> assumed,
        OtherRuns? otherRuns)
    {
        (string assumption, string instead) = (otherRuns?.Assumption ?? "as assumed", otherRuns?.Alternative ?? "");
        if (comparison.Find(Metric) is not { } metric)
            return new VariantAnswer(assumption, instead, Figure: null, VerdictKind: null, Shift: null);
        // A single set has no verdict, and is its own baseline.
        PairedVerdict? set = metric.Others.FirstOrDefault(verdict => verdict.Figure.Set == Set);
        Estimate? figure = set is null ? metric.Baseline.Estimate : set.Difference;
        Estimate? shift =
            otherRuns is null || set is { IsUntested: true } ? null : ShiftBetween(assumed, otherRuns.Runs);
        return new VariantAnswer(assumption, instead, figure, set?.Verdict, shift)
        {
            IsUntested = set is { IsUntested: true },
            IsMeanUnknown = set is { IsMeanUnknown: true },
            Mean = set is { Unpaired: 0, Sample: { } sample } ? new CensoredValue(sample.Mean, sample.Censoring) : null,
        };
    }

    /// <summary>The shift from the assumed model to a variant, paired by seed so that common noise cancels.</summary>
    private Estimate? ShiftBetween(IReadOnlyList<Measurement> assumed, IReadOnlyList<Measurement> runs)
    {
        if (IsRate)
        {
            // A seed without any case says nothing about a rate.
            HashSet<ulong> seeds = [.. assumed.Concat(runs)
                .Where(run => IsInQuestion(run.Key.Set) && RatioOfSums.HasCase(run, Metric.Name))
                .Select(run => run.Key.Seed)];
            assumed = [.. assumed.Where(run => seeds.Contains(run.Key.Seed))];
            runs = [.. runs.Where(run => seeds.Contains(run.Key.Seed))];
        }

        Dictionary<ulong, CensoredValue> assumedBySeed = BySeed(assumed);
        // The size of a rare shift that no seed showed, for which a window metric's interval allows.
        double ceiling = !Metric.IsWindowMetric || runs.Count == 0 || assumed.Count == 0 ? 1
            : SetSample.Group(assumed).Concat(SetSample.Group(runs)).Where(set => IsInQuestion(set.Name))
                .Select(CeilingOf).Append(1).Max();
        return Differences.TypicalOf(Metric, [.. BySeed(runs).Where(run => assumedBySeed.ContainsKey(run.Key))
            .Select(run => run.Value.Minus(assumedBySeed[run.Key]))], ceiling);
    }

    private bool IsRate => Metrics.RateMetrics.IsRate(Metric.Name);

    private bool IsInQuestion(string set) => set == Set || set == (Baseline ?? Set);

    private double CeilingOf(SetSample set)
    {
        if (!IsRate) return set.Ceiling(Metric);
        var terms = RateTerms.Of(set.Runs, Metric.Name);
        return terms.Max - terms.Min;
    }

    private Dictionary<ulong, CensoredValue> BySeed(IReadOnlyList<Measurement> runs)
    {
        Dictionary<ulong, CensoredValue> set = ValuesOf(Set, runs);
        if (Baseline is null) return set;
        Dictionary<ulong, CensoredValue> baseline = ValuesOf(Baseline, runs);
        return set.Where(run => baseline.ContainsKey(run.Key)).ToDictionary(run => run.Key, run =>
            Metric.Criterion.ComparedValue(run.Value).Minus(Metric.Criterion.ComparedValue(baseline[run.Key])));
    }

    private Dictionary<ulong, CensoredValue> ValuesOf(string set, IReadOnlyList<Measurement> runs)
    {
        Measurement[] ownRuns = [.. runs.Where(run => run.Key.Set == set && run.Find(Metric.Name) is not null)];
        return IsRate
            ? RateTerms.Of(ownRuns, Metric.Name).Terms.ToDictionary(term => term.Seed, term => term.Value)
            : ownRuns.ToDictionary(run => run.Key.Seed, run => CensoredValues.Find(run, Metric.Name)!.Value);
    }
}
