using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>How often each set cancels the upgrade or seals an incorrect result. These failures cause no downtime, so
/// when downtime is a primary metric, a set cannot beat one that fails less often.</summary>
/// <remarks>Shares are weighted by the conditions' probabilities. Those within the equivalence margin count as equal:
/// otherwise one run under a rare condition would overrule any difference in downtime.</remarks>
internal sealed class UpgradeFailures
{
    private static readonly MetricDefinition[] Kinds = [RecoveryMetrics.CalledOff, WindowMetrics.IncorrectSeal];

    private readonly Dictionary<(string Set, MetricDefinition Kind), double> shares = [];

    public UpgradeFailures(IReadOnlyList<JudgedThere> worlds)
    {
        JudgedStudy first = worlds[0].Judged;
        if (first.Metrics.Take(first.Decisive).All(one => one.Metric != WindowMetrics.Downtime)) return;
        foreach (SetOfRuns set in worlds.SelectMany(there => there.Judged.Groups))
        {
            // Skip runs of probability-weighted conditions, which have no downtime value. TermsOf includes them through
            // their base-case run.
            Measurement[] runs = [.. set.Runs.Where(run => run[WindowMetrics.Downtime.Name] is not null)];
            foreach (MetricDefinition kind in runs.Length == 0 ? [] : Kinds)
            {
                shares[(set.Name, kind)] = shares.GetValueOrDefault((set.Name, kind)) + runs.Average(
                    run => WeightedDowntime.TermsOf(run).Sum(term => term.Chance * (term.Run[kind.Name] ?? 0)));
            }
        }
    }

    /// <summary>The failures that a set has more often than another; none unless downtime is a primary metric.
    /// </summary>
    public IEnumerable<MetricDefinition> Of(string set, string other) => Kinds.Where(kind =>
        shares.TryGetValue((set, kind), out double own) && shares.TryGetValue((other, kind), out double theirs)
        && own - theirs > WindowMetrics.ShareMargin);
}
