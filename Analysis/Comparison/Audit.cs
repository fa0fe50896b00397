using System.Threading;
using System.Threading.Tasks;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>How many of the intervals that studies of one size print hold the truth.</summary>
/// <param name="Seeds">Seeds of a study.</param>
/// <param name="Printed">Kinds of interval: metrics of a set, and differences of a set to the baseline.</param>
/// <param name="Mean">Share that holds the truth, over all kinds.</param>
/// <param name="Least">The same of the kind that does worst.</param>
/// <param name="Worst">Which one that is.</param>
public sealed record Coverage(int Seeds, int Printed, double Mean, double Least, string Worst);

/// <summary>How often studies are wrong, if they are looked at after every seed.</summary>
/// <param name="Studies">Studies with at least one such claim.</param>
/// <param name="Example">The claim that is wrong most often; null without any.</param>
public sealed record FalseClaims(int Studies, string? Example);

/// <summary>How far figures and verdicts hold in one world: small studies are drawn from many runs, and held against
/// all of them.</summary>
/// <param name="Scenario">The world.</param>
/// <param name="Runs">Runs of each set.</param>
/// <param name="Studies">Studies drawn.</param>
/// <param name="MostSeeds">Seeds of a study when it is looked at last.</param>
/// <param name="Coverages">Of studies of some sizes.</param>
/// <param name="FalseDifferences">A set is called better, worse or different, and all runs show less than the margin
/// to that side; or it is called so in most runs, and less than half of them are.</param>
/// <param name="FalseEquivalences">A set is called equivalent, and all runs show more than the margin.</param>
public sealed record Audit(string Scenario, int Runs, int Studies, int MostSeeds, IReadOnlyList<Coverage> Coverages,
    FalseClaims FalseDifferences, FalseClaims FalseEquivalences)
{
    /// <summary>Sizes of studies whose intervals are looked at.</summary>
    public static readonly IReadOnlyList<int> Sizes = [5, 10, 20];

    /// <summary>Draws studies from the runs of a scenario and judges each after every seed.</summary>
    /// <param name="runs">As many as there are.</param>
    /// <param name="criteria">What the scenario says.</param>
    /// <param name="studies">How many to draw.</param>
    /// <param name="mostSeeds">How long each goes on.</param>
    /// <param name="cancel">Gives up.</param>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public static Audit Of(IReadOnlyList<Measurement> runs, Criteria criteria, int studies, int mostSeeds,
        CancellationToken cancel = default)
    {
        Dictionary<string, JudgedMetric> truth = JudgedStudy.Of(runs, criteria).Metrics.ToDictionary(
            metric => metric.Metric.Name, StringComparer.Ordinal);
        ILookup<ulong, Measurement> bySeed = runs.ToLookup(run => run.Key.Seed);
        ulong[] seeds = [.. bySeed.Select(of => of.Key)];
        var found = new Findings[studies];
        Parallel.For(0, studies, new ParallelOptions { CancellationToken = cancel }, study =>
        {
            Luck.Purpose draws = new Luck((ulong)study).For("audit");
            ulong[] order = [.. seeds.OrderBy(seed => draws.Draw(seed)).Take(mostSeeds)];
            found[study] = new Findings(truth);
            for (int n = 3; n <= order.Length; n++)
                found[study].Add(JudgedStudy.Of([.. order.Take(n).SelectMany(seed => bySeed[seed])], criteria), n);
        });
        return new Audit(runs[0].Key.Scenario, seeds.Length, studies, Math.Min(mostSeeds, seeds.Length),
            [.. Sizes.Where(size => size <= seeds.Length).Select(size => CoverageOf(found, size))],
            Claims(found, of => of.Differences), Claims(found, of => of.Equivalences));
    }

    private static Coverage CoverageOf(Findings[] found, int size)
    {
        (string Kind, double Share)[] kinds = [.. found.SelectMany(of => of.Intervals)
            .Where(interval => interval.Seeds == size)
            .GroupBy(interval => interval.Kind, StringComparer.Ordinal)
            // A kind that is seldom printed says little about its share.
            .Where(kind => kind.Count() * 2 > found.Length)
            .Select(kind => (kind.Key, kind.Average(interval => interval.Holds ? 1.0 : 0.0)))];
        if (kinds.Length == 0) return new Coverage(size, 0, double.NaN, double.NaN, "");
        (string worst, double least) = kinds.MinBy(kind => kind.Share);
        return new Coverage(size, kinds.Length, kinds.Average(kind => kind.Share), least, worst);
    }

    private static FalseClaims Claims(Findings[] found, Func<Findings, IReadOnlySet<string>> of) => new(
        found.Count(study => of(study).Count > 0),
        found.SelectMany(of).GroupBy(claim => claim, StringComparer.Ordinal)
            .MaxBy(claims => claims.Count())?.Key);

    /// <summary>What one study printed and claimed.</summary>
    private sealed class Findings(IReadOnlyDictionary<string, JudgedMetric> truth)
    {
        private readonly HashSet<string> differences = new(StringComparer.Ordinal);
        private readonly HashSet<string> equivalences = new(StringComparer.Ordinal);

        public List<(int Seeds, string Kind, bool Holds)> Intervals { get; } = [];

        public IReadOnlySet<string> Differences => differences;

        public IReadOnlySet<string> Equivalences => equivalences;

        public void Add(JudgedStudy study, int seeds)
        {
            foreach (JudgedMetric metric in study.Metrics)
            {
                string name = metric.Metric.Name;
                JudgedMetric of = truth[name];
                if (Sizes.Contains(seeds)) Hold(Printed(metric.Baseline), Printed(of.Baseline), seeds, name);
                for (int i = 0; i < metric.Others.Count; i++)
                {
                    string kind = $"{name} of {metric.Others[i].Figure.Set}";
                    if (Sizes.Contains(seeds))
                    {
                        Hold(Printed(metric.Others[i].Figure), Printed(of.Others[i].Figure), seeds, kind);
                        Hold(metric.Metric.CountsCases ? null : metric.Others[i].Difference, of.Others[i].Difference,
                            seeds, $"{kind} minus the baseline");
                    }

                    Judge(metric.Others[i], of.Others[i], of.Margin, kind);
                }
            }
        }

        /// <summary>Of a count of failures, reports print the interval for the share of runs with any.</summary>
        private static Estimate? Printed(SetFigure figure) => figure.Any?.Share ?? figure.Estimate;

        private void Hold(Estimate? printed, Estimate? all, int seeds, string kind)
        {
            if (printed is not { HasInterval: true } || all is null) return;
            // Of runs that ended first the truth may lie anywhere beyond; only what is certain counts as an error.
            Bounded truth = new(all.Value, all.Bound);
            Intervals.Add((seeds, kind, printed.Low <= truth.High && truth.Low <= printed.High));
        }

        private void Judge(Judged judged, Judged truth, double? margin, string kind)
        {
            if (truth.Sample is not { } all) return;
            // Two standard errors: what all runs leave open is nobody's mistake.
            double error = 2 * all.Deviation / Math.Sqrt(all.N);
            Bounded mean = new(all.Mean, all.Bound);
            if (judged.Claim is Claim.Better or Claim.Worse or Claim.Differs)
            {
                bool isBelow = judged.Sample!.Mean < 0;
                bool isFalse = judged.IsOfMost
                    ? (isBelow ? all.Below : all.Above) / (double)all.N + 1 / Math.Sqrt(all.N) < 0.5
                    : isBelow ? mean.Low - error > -(margin ?? 0) : mean.High + error < (margin ?? 0);
                if (isFalse) differences.Add(kind);
            }

            if (judged.Claim is Claim.Equivalent && (mean.Low - error > margin || mean.High + error < -margin))
                equivalences.Add(kind);
        }
    }
}
