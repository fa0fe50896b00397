using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Result;

/// <summary>Compares the harms of parameter sets, such as halts and incorrect seals, over all conditions. It keeps a
/// set from winning on downtime by failing in a way that causes none.</summary>
internal sealed class HarmComparison
{
    /// <summary>The failures that can spare a set downtime: an upgrade that is called off, and a sealed incorrect
    /// result.</summary>
    private static readonly Harm[] DowntimeSparingHarms = [Harm.CalledOff, Harm.IncorrectSeal];

    private readonly IReadOnlyList<VariantComparison> conditions;
    private readonly ILookup<string, Measurement> runsBySet;
    private readonly Dictionary<(string Set, Harm Kind), double> failureChances = [];

    public HarmComparison(IReadOnlyList<VariantComparison> conditions)
    {
        this.conditions = conditions;
        runsBySet = conditions.SelectMany(variant => variant.Judged.Runs).ToLookup(run => run.Key.Set);
        if (!IsPrimary(WindowMetrics.Downtime)) return;
        foreach (SetSample set in conditions.SelectMany(variant => variant.Judged.Samples))
        {
            // Skip runs of probability-weighted conditions, which have no downtime value. TermsOf includes them through
            // their base-case run.
            Measurement[] baseRuns = [.. set.Runs.Where(run => run[WindowMetrics.Downtime.Name] is not null)];
            if (baseRuns.Length == 0) continue;
            foreach (Harm kind in DowntimeSparingHarms)
            {
                double chance = baseRuns.Average(
                    run => WeightedDowntime.TermsOf(run).Where(term => kind.IsIn(term.Run)).Sum(term => term.Chance));
                failureChances[(set.Name, kind)] = failureChances.GetValueOrDefault((set.Name, kind)) + chance;
            }
        }
    }

    /// <summary>The harms that a set has in any run, most severe first.</summary>
    public IEnumerable<Harm> HarmsOf(string set) => Harm.FindAll(runsBySet[set]);

    public int RunsWith(Harm harm, string set) => harm.AffectedRuns(runsBySet[set]).Count();

    /// <summary>The failures that keep a set from beating another; none unless downtime is a primary metric.</summary>
    /// <remarks>Shares are weighted by the conditions' probabilities. Those within the equivalence margin count as
    /// equal: otherwise one run under a rare condition would overrule any difference in downtime.</remarks>
    public IEnumerable<Harm> FailsMore(string set, string other) => DowntimeSparingHarms.Where(kind =>
        failureChances.TryGetValue((set, kind), out double own)
            && failureChances.TryGetValue((other, kind), out double theirs)
        && own - theirs > WindowMetrics.ShareMargin);

    /// <summary>Whether a set has significantly more runs with an incorrect seal than one of its rivals.</summary>
    /// <remarks>This is a one-sided sign test over seeds, as a seed's runs under several conditions are not
    /// independent. It has no correction for multiplicity: adding a rival must not make such a set eligible. It does
    /// not apply if <c>halt-or-incorrect-seal</c> is primary, as it would favour the set that halts first.</remarks>
    public bool SealsMoreIncorrectly(string set, IReadOnlyList<string> rivals)
    {
        if (IsPrimary(WindowMetrics.HaltOrIncorrectSeal) || RunsWith(Harm.IncorrectSeal, set) == 0) return false;
        return rivals.Any(rival =>
        {
            int[] excess = [.. ExcessIncorrectSealsBySeed(set, rival)];
            int more = excess.Count(seals => seals > 0), fewer = excess.Count(seals => seals < 0);
            return more > fewer && Binomial.CDF(0.5, more + fewer, fewer) < EquivalenceTest.Alpha;
        });
    }

    private bool IsPrimary(MetricDefinition metric) =>
        conditions[0].Judged.RankingMetrics.Any(compared => compared.Metric == metric);

    private IEnumerable<int> ExcessIncorrectSealsBySeed(string set, string rival) =>
        from variant in conditions
        from pair in RunsOf(variant, set).Join(RunsOf(variant, rival), run => run.Key.Seed, run => run.Key.Seed,
            (run, other) => (run.Key.Seed, Excess: CountIncorrectSeal(run) - CountIncorrectSeal(other)))
        group pair.Excess by pair.Seed into seed
        select seed.Sum();

    private static int CountIncorrectSeal(Measurement run) => Harm.IncorrectSeal.IsIn(run) ? 1 : 0;

    /// <summary>A set's runs under one condition; empty if it has none there.</summary>
    public static IReadOnlyList<Measurement> RunsOf(VariantComparison variant, string set)
    {
        int index = variant.Judged.IndexOf(set);
        return index < 0 ? [] : variant.Judged.Samples[index].Runs;
    }
}
