using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Time to reach a quorum with exponential link delays, compared with order statistics.</summary>
internal sealed class QuorumDelays : IPublishedFigures
{
    private const ulong Views = 1_500;
    private const int Seeds = 16;

    public string Id => "quorum-delays";

    public string Title => "View time with exponentially distributed link delays";

    public ReferenceKind ReferenceKind => ReferenceKind.Mathematics;

    public string Setup =>
        "Equal weights, exponential one-way delays with mean 1 s, no processing time, no publication delay and no "
        + "timeouts; 16 seeds of 1,500 views. The closed form is the (q-1)-th order statistic of n-1 sums of two "
        + "delays (rows VIEW-ERL2).";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        (int Nodes, Func<double[]> Runs)[] cases =
            [.. ((int[])[4, 10, 50, 94]).Select(nodes => (nodes, ScheduleRuns(queue, nodes)))];
        return () => Compare([.. cases.Select(entry => (entry.Nodes, entry.Runs()))]);
    }

    private static Func<double[]> ScheduleRuns(ValidationQueue queue, int nodes) => queue.Schedule(
        [.. Enumerable.Range(1, Seeds).Select(seed => Spec(nodes, (ulong)seed))],
        measured => measured[ViewTimes.Mean.Name]!.Value);

    private static FamilyResult Compare((int Nodes, double[] Runs)[] cases)
    {
        List<ValidationResult> findings = [];
        foreach ((int nodes, double[] runs) in cases)
        {
            string id = string.Create(CultureInfo.InvariantCulture, $"VIEW-ERL2-{nodes}");
            double expected = ClosedForms.Value(id);
            Target published =
                new(id, $"mean view time, {nodes} nodes, s", "closed form", expected, Margin: 0.03 * expected);
            findings.Add(ValidationResult.Of(published, runs, WhyPublishedDiffers));
            double refined = RefinedViewTime(nodes);
            Target withOwnLeg = new($"{id}-own-leg", "the same, including the delay to the next leader, s",
                "closed form", refined, Margin: 0.03 * refined);
            findings.Add(ValidationResult.Of(withOwnLeg, runs, WhyRefinedDiffers));
        }

        return new FamilyResult(findings, []);
    }

    private const string WhyPublishedDiffers =
        "the closed form assumes that every vote takes two hops and that the next leader has the block from the start. "
        + "In the protocol the next leader's own vote takes one hop, and it cannot certify a block before receiving "
        + "it, which matters more in a large committee. The next row accounts for both";

    private const string WhyRefinedDiffers =
        "a block that arrives before its parent has to wait for it, which the closed form ignores";

    /// <summary>
    /// The expected view time with n nodes and quorum q: the mean of max(L, X). L is the proposal's delay to the next
    /// leader. X is the (q-2)-th smallest of n-2 two-hop delays, as proposer and next leader vote without further
    /// delay. If one node leads twice in a row, the published formula applies.
    /// </summary>
    private static double RefinedViewTime(int nodes)
    {
        const double Step = 0.001, IntegrationLimit = 40;
        int quorum = 2 * nodes / 3 + 1;
        double mean = 0;
        for (double t = Step / 2; t < IntegrationLimit; t += Step)
        {
            double twoHopCdf = 1 - Math.Exp(-t) * (1 + t);
            double otherLeaderCdf = (1 - Math.Exp(-t)) * BinomialTail(quorum - 2, nodes - 2, twoHopCdf);
            double sameLeaderCdf = BinomialTail(quorum - 1, nodes - 1, twoHopCdf);
            // The mean is the integral of 1 - CDF. The next leader is the same node with probability 1/n.
            mean += Step * (1 - otherLeaderCdf + (otherLeaderCdf - sameLeaderCdf) / nodes);
        }

        return mean;
    }

    /// <summary>The binomial upper tail probability.</summary>
    private static double BinomialTail(int successes, int trials, double chance)
    {
        double sum = 0;
        double term = Math.Pow(chance, trials);
        for (int k = trials; k >= successes; k--)
        {
            sum += term;
            term *= k * (1 - chance) / ((trials - k + 1) * chance);
        }

        return sum;
    }

    private static RunSpec Spec(int nodes, ulong seed)
    {
        const ulong EpochViews = 10 * Views;
        RunSpec spec = IdealNetwork.Build(nodes, seed, Views,
            new EpochTiming(default, new View(EpochViews - 1), EpochViews, EpochViews));
        return spec with
        {
            Network = IdealNetwork.Latency(p => -1e9 * DeterministicMath.Log(1 - p)),
            Parameters = new Parameters(
                spec.Parameters.Pacemaker with
                {
                    MinTimeout = SimDuration.FromSeconds(600),
                    MaxTimeout = SimDuration.FromSeconds(600),
                },
                spec.Parameters.CruiseControl with { Enabled = false, FallbackProposalDelay = SimDuration.Zero }),
        };
    }
}
