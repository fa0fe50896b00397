using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Precomputed values of closed-form formulas (Scenarios/Data/closed-forms.csv).</summary>
internal static class ClosedForms
{
    private static readonly Dictionary<string, double> Values = OwnFile.Rows("closed-forms.csv")
        .ToDictionary(row => row[0].Text, row => double.Parse(row[2].Text, CultureInfo.InvariantCulture));

    public static double Value(string id) => Values[id];
}

/// <summary>Idealized networks in which closed forms hold: equal nodes in one region, without processing
/// time.</summary>
internal static class IdealWorld
{
    private static readonly Quantiles Free = Quantiles.Constant(0);

    /// <summary>A network without latency, jitter, processing time or faults.</summary>
    /// <param name="nodes">Consensus nodes.</param>
    /// <param name="seed">Seeds the leader selection.</param>
    /// <param name="views">The run's length in views.</param>
    /// <param name="epoch">The epoch that the controller steers by; another follows.</param>
    public static RunSpec Of(int nodes, ulong seed, ulong views, EpochTiming epoch) => new()
    {
        Seed = seed,
        Nodes =
        [
            .. Enumerable.Range(1, nodes)
                .Select(i => new NodeSpec($"consensus-{i:D3}", Role.Consensus, 100, 0, $"consensus-{i:D3}")),
        ],
        Network = Network(0, Free),
        Processing = new ProcessingSpec
        {
            BuildProposal = Free,
            ValidateProposal = Free,
            VerifyVote = Free,
            VerifyTimeout = Free,
            Persist = Free,
        },
        Epochs =
        [
            epoch,
            new EpochTiming(epoch.FinalView.Next, new View(2 * epoch.FinalView.Value + 1),
                epoch.TargetDurationSeconds, epoch.TargetEndTimeSeconds + epoch.TargetDurationSeconds),
        ],
        Stop = new StopCondition(new View(views), SimTime.FromSeconds(100 * (long)views)),
    };

    /// <summary>A network with a single region.</summary>
    /// <param name="oneWay">Base latency, nanoseconds.</param>
    /// <param name="jitterPerMillion">Extra delay in millionths of the base latency.</param>
    public static NetworkSpec Network(long oneWay, Quantiles jitterPerMillion) => new()
    {
        Regions = ["here"],
        OneWay = (IReadOnlyList<IReadOnlyList<long>>)[[oneWay]],
        JitterPerMillion = jitterPerMillion,
        SpikeChancePerMillion = 0,
        SpikeExtraPerMillion = 0,
        UplinkBitsPerSecond = 0,
        Sizes = new MessageSizes(20_000, 200, 1_000),
    };

    /// <summary>One region with a latency of any distribution.</summary>
    /// <param name="nanoseconds">Its quantile function.</param>
    public static NetworkSpec Latency(Func<double, double> nanoseconds)
    {
        // The base must be nonzero, as jitter is relative to it.
        const long Base = 1_000;
        return Network(Base, Quantiles.Of(p => nanoseconds(p) / Base * 1e6));
    }

    /// <summary>A fault that keeps the first <paramref name="offline"/> nodes permanently offline.</summary>
    public static NodeFault Off(int nodes, int offline) => new NodeFault.Crash(
        new Window(SimTime.Zero, SimTime.Never), new NodeSet(nodes, Enumerable.Range(0, offline)));
}

/// <summary>Time to reach a quorum with exponential link delays, compared with order statistics.</summary>
internal sealed class QuorumDelays : IPublishedFigures
{
    private const ulong Views = 1_500;
    private const int Seeds = 16;

    public string Id => "quorum-delays";

    public string Title => "View time with exponentially distributed link delays";

    public HeldAgainst HeldAgainst => HeldAgainst.Mathematics;

    public string Setup =>
        "Equal weights, exponential one-way delays with mean 1 s, no processing time, no publication delay and no "
        + "timeouts; 16 seeds of 1,500 views. The closed form is the (q-1)-th order statistic of n-1 sums of two "
        + "delays (rows VIEW-ERL2).";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        (int Nodes, Func<double[]> Runs)[] cases =
            [.. ((int[])[4, 10, 50, 94]).Select(nodes => (nodes, Runs(bench, nodes)))];
        return () => Compare([.. cases.Select(each => (each.Nodes, each.Runs()))]);
    }

    private static Func<double[]> Runs(Workbench bench, int nodes) => bench.Each(
        [.. Enumerable.Range(1, Seeds).Select(seed => Spec(nodes, (ulong)seed))],
        measured => measured[ViewTimes.Mean.Name]!.Value);

    private static FamilyResult Compare((int Nodes, double[] Runs)[] cases)
    {
        List<Finding> findings = [];
        foreach ((int nodes, double[] runs) in cases)
        {
            string row = string.Create(CultureInfo.InvariantCulture, $"VIEW-ERL2-{nodes}");
            double expected = ClosedForms.Value(row);
            findings.Add(Finding.Of(new Target(row, $"mean view time, {nodes} nodes, s", "closed form", expected,
                0.03 * expected), runs, Why));
            double refined = OwnLeg(nodes);
            findings.Add(Finding.Of(new Target($"{row}-own-leg", "the same, including the delay to the next leader, s",
                "closed form", refined, 0.03 * refined), runs, Rest));
        }

        return new FamilyResult(findings, []);
    }

    private const string Why =
        "the closed form assumes that every vote takes two hops and that the next leader has the block from the start. "
        + "In the protocol the next leader's own vote takes one hop, and it cannot certify a block before receiving "
        + "it, which matters more in a large committee. The next row accounts for both";

    private const string Rest =
        "a block that arrives before its parent has to wait for it, which the closed form ignores";

    /// <summary>
    /// The expected view time with n nodes and quorum q: the mean of max(L, X). L is the proposal's delay to the next
    /// leader. X is the (q-2)-th smallest of n-2 two-hop delays, as proposer and next leader vote without further
    /// delay. If one node leads twice in a row, the published formula applies.
    /// </summary>
    private static double OwnLeg(int nodes)
    {
        const double Step = 0.001;
        int quorum = 2 * nodes / 3 + 1;
        double mean = 0;
        for (double t = Step / 2; t < 40; t += Step)
        {
            double twoLegs = 1 - Math.Exp(-t) * (1 + t);
            double other = (1 - Math.Exp(-t)) * AtLeast(quorum - 2, nodes - 2, twoLegs);
            double same = AtLeast(quorum - 1, nodes - 1, twoLegs);
            mean += Step * (1 - other + (other - same) / nodes);
        }

        return mean;
    }

    /// <summary>The binomial upper tail probability.</summary>
    private static double AtLeast(int successes, int trials, double chance)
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
        RunSpec world = IdealWorld.Of(nodes, seed, Views,
            new EpochTiming(default, new View(EpochViews - 1), EpochViews, EpochViews));
        return world with
        {
            Network = IdealWorld.Latency(p => -1e9 * DeterministicMath.Log(1 - p)),
            Parameters = new Parameters(
                world.Parameters.Pacemaker with
                {
                    MinTimeout = SimDuration.FromSeconds(600),
                    MaxTimeout = SimDuration.FromSeconds(600),
                },
                world.Parameters.CruiseControl with { Enabled = false, FallbackProposalDelay = SimDuration.Zero }),
        };
    }
}

/// <summary>The impact of offline nodes, compared with closed forms for independently offline leaders.</summary>
internal sealed class OfflineLeaders : IPublishedFigures
{
    private const int Nodes = 20;
    private const ulong Views = 3_000;
    private const int Seeds = 20;

    /// <summary>The equivalence margin where the expected value is zero.</summary>
    private const double LeastMargin = 0.001;

    private static readonly int[] Offline = [0, 1, 2, 3, 4];

    public string Id => "offline-leaders";

    public string Title => "View time, block rate, finality and timeouts with offline nodes";

    public HeldAgainst HeldAgainst => HeldAgainst.Mathematics;

    public string Setup =>
        "20 nodes of equal weight without latency or processing time, a fixed 800 ms per view (both controller limits) "
        + "and a constant timeout of 1,045 ms; 20 seeds of 3,000 views. A view fails if its leader or the next leader "
        + "is offline. Reference values are the rows LDR, flow-cc of `Scenarios/Data/closed-forms.csv` in FlowSim's "
        + "source code.";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        (int Offline, Func<Observed[]> Runs)[] cases = [.. Offline.Select(offline => (offline, Runs(bench, offline)))];
        return () => new FamilyResult([.. cases.SelectMany(each => Compare(each.Offline, each.Runs()))], []);
    }

    private static Func<Observed[]> Runs(Workbench bench, int offline)
    {
        RunSpec[] specs = [.. Enumerable.Range(1, Seeds).Select(seed => Spec((ulong)seed, offline))];
        return bench.Each(specs, spec =>
        {
            var observer = new RunObserver(new RunKey("", "", spec.Seed), spec, Workbench.WarmupViews);
            var finality = new FirstFinality();
            bench.Run(spec, new Pair(observer, finality));
            Measurement measured = observer.Measure();
            return new Observed(
                Value(measured, ViewTimes.Mean), Value(measured, BlockRate.Rate),
                finality.Mean, Value(measured, ViewTimes.LeftByTc));
        });
    }

    private static IEnumerable<Finding> Compare(int offline, Observed[] seen)
    {
        string p = ((double)offline / Nodes).ToString("0.##", CultureInfo.InvariantCulture);
        yield return Of("VIEW", "mean view time, s", p, 0.005, seen.Select(run => run.ViewTime));
        yield return Of("RATE", "finalized blocks per second", p, 0.01, seen.Select(run => run.BlockRate));
        yield return Of("FIN", "publication to finality, s", p, 0.02, seen.Select(run => run.Finality));
        yield return Of("TO1000", "views left by TC, per 1000", p, 0.05, seen.Select(run => run.Timeouts));
    }

    private static Finding Of(string kind, string what, string p, double margin, IEnumerable<double> runs)
    {
        string row = $"LDR-{kind}-flow-cc-{p}";
        double expected = ClosedForms.Value(row);
        var figure = new Target(row, $"{what}, {p} offline", "closed form", expected,
            Math.Max(LeastMargin, margin * expected), 4);
        return Finding.Of(figure, [.. runs]);
    }

    private static double Value(Measurement measured, MetricDefinition metric) =>
        measured[metric.Name] ?? throw new InvalidOperationException($"{metric.Name} was not measured");

    private static RunSpec Spec(ulong seed, int offline)
    {
        // The epoch outlasts the run, so that its end has no effect.
        const ulong EpochViews = 10 * Views;
        RunSpec world = IdealWorld.Of(Nodes, seed, Views,
            new EpochTiming(default, new View(EpochViews - 1), EpochViews * 4 / 5, EpochViews * 4 / 5));
        SimDuration tau = SimDuration.FromMilliseconds(800);
        return world with
        {
            Parameters = new Parameters(
                world.Parameters.Pacemaker with { HappyPathMaxRoundFailures = 1_000_000 },
                world.Parameters.CruiseControl with { MinViewDuration = tau, MaxViewDuration = tau }),
            NodeFaults = offline == 0 ? [] : [IdealWorld.Off(Nodes, offline)],
        };
    }

    internal sealed record Observed(double ViewTime, double BlockRate, double Finality, double Timeouts);

    private sealed class Pair(IProbe first, IProbe second) : IProbe
    {
        public void On(in TraceEvent entry)
        {
            first.On(entry);
            second.On(entry);
        }

        public void End(SimTime at)
        {
            first.End(at);
            second.End(at);
        }
    }
}

/// <summary>Seconds from a block's publication until any node first finalizes it.</summary>
internal sealed class FirstFinality : IProbe
{
    private readonly Dictionary<ulong, double> published = [];
    private double sum;
    private long count;
    private Height highest;

    /// <summary>The mean over finalized blocks after the warm-up.</summary>
    public double Mean => sum / count;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Published { Block: var block }:
                published.TryAdd(block.Id.Value, entry.At.TotalSeconds);
                break;
            case Notice.Finalized { Block: var block } when block.Height > highest:
                highest = block.Height;
                if (block.View.Value <= Workbench.WarmupViews) break;
                sum += entry.At.TotalSeconds - published[block.Id.Value];
                count++;
                break;
        }
    }
}

/// <summary>Compares the timeout backoff after failed rounds with its closed form.</summary>
internal sealed class PacemakerTable : IPublishedFigures
{
    private static readonly int[] Rounds = [0, 1, 6, 7, 10, 20, 28, 29, 40];
    private static readonly int[] Sums = [1, 2, 6, 10, 20, 29];

    public string Id => "pacemaker";

    public string Title => "Timeout backoff";

    public HeldAgainst HeldAgainst => HeldAgainst.Mathematics;

    public string Setup =>
        "The timeout controller in isolation, with a consensus node's defaults (1,045 ms, factor 1.2 after 6 failed "
        + "rounds, at most 60 s). flow-go truncates timeouts to whole milliseconds, hence the margin of 1 ms per "
        + "round.";

    public Func<FamilyResult> Prepare(Workbench bench) => Compare;

    private static FamilyResult Compare()
    {
        double[] timeouts = new double[41];
        var controller = new TimeoutController(PacemakerConfig.ConsensusDefault);
        for (int round = 0; round < timeouts.Length; round++)
        {
            timeouts[round] = controller.Timeout.TotalSeconds;
            controller.OnTimeout();
        }

        List<Finding> findings = [];
        foreach (int round in Rounds)
            findings.Add(Of($"PM-T-{round}", "timeout after failed rounds, s", 1, timeouts[round]));
        foreach (int count in Sums)
            findings.Add(Of($"PM-SUM-{count}", "time spent in failed rounds, s", count, timeouts[..count].Sum()));
        return new FamilyResult(findings, []);
    }

    private static Finding Of(string row, string what, int rounds, double value) => Finding.Exact(
        new Target(row, what, "closed form",
            ClosedForms.Value(row), 0.001 * rounds), value);
}
