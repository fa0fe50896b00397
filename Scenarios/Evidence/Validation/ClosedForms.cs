using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Precomputed values of closed-form formulas (Scenarios/Data/closed-forms.csv: id, parameters,
/// value).</summary>
internal static class ClosedForms
{
    private static readonly Dictionary<string, double> Values = EmbeddedFile.Rows("closed-forms.csv")
        .ToDictionary(row => row[0].Text, row => double.Parse(row[2].Text, CultureInfo.InvariantCulture));

    public static double Value(string id) => Values[id];
}

/// <summary>Idealized networks in which closed forms hold: equal nodes in one region, without processing
/// time.</summary>
internal static class IdealNetwork
{
    private static readonly Quantiles NoTime = Quantiles.Constant(0);

    /// <summary>A network without latency, jitter, processing time or faults.</summary>
    /// <param name="nodes">Consensus nodes.</param>
    /// <param name="seed">Seeds the leader selection.</param>
    /// <param name="views">The run's length in views.</param>
    /// <param name="epoch">The epoch that the controller steers by; another follows.</param>
    public static RunSpec Build(int nodes, ulong seed, ulong views, EpochTiming epoch) => new()
    {
        Seed = seed,
        Nodes =
        [
            .. Enumerable.Range(1, nodes)
                .Select(i => new NodeSpec($"consensus-{i:D3}", Role.Consensus, Weight: 100, Region: 0,
                    $"consensus-{i:D3}")),
        ],
        Network = Network(oneWay: 0, NoTime),
        Processing = new ProcessingSpec
        {
            BuildProposal = NoTime,
            ValidateProposal = NoTime,
            VerifyVote = NoTime,
            VerifyTimeout = NoTime,
            Persist = NoTime,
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
        const long BaseNanoseconds = 1_000;
        return Network(BaseNanoseconds, Quantiles.Of(p => nanoseconds(p) / BaseNanoseconds * 1e6));
    }

    /// <summary>A fault that keeps the first <paramref name="offline"/> nodes permanently offline.</summary>
    public static NodeFault KeepOffline(int nodes, int offline) => new NodeFault.Crash(
        new Window(SimTime.Zero, SimTime.Never), new NodeSet(nodes, Enumerable.Range(0, offline)));
}

/// <summary>Seconds from a block's publication until any node first finalizes it.</summary>
internal sealed class FirstFinality : IProbe
{
    private readonly Dictionary<ulong, double> publishedAtSeconds = [];
    private double sum;
    private long count;
    private Height finalizedHeight;

    /// <summary>The mean over finalized blocks after the warm-up.</summary>
    public double Mean => sum / count;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Published { Block: var block }:
                publishedAtSeconds.TryAdd(block.Id.Value, entry.At.TotalSeconds);
                break;
            case Notice.Finalized { Block: var block } when block.Height > finalizedHeight:
                finalizedHeight = block.Height;
                if (block.View.Value <= ValidationQueue.WarmupViews) break;
                sum += entry.At.TotalSeconds - publishedAtSeconds[block.Id.Value];
                count++;
                break;
        }
    }
}

/// <summary>Compares the timeout backoff after failed rounds with its closed form.</summary>
internal sealed class PacemakerTable : IPublishedFigures
{
    private static readonly int[] TimeoutRounds = [0, 1, 6, 7, 10, 20, 28, 29, 40];
    private static readonly int[] SummedRounds = [1, 2, 6, 10, 20, 29];

    public string Id => "pacemaker";

    public string Title => "Timeout backoff";

    public ReferenceKind ReferenceKind => ReferenceKind.Mathematics;

    public string Setup =>
        "The timeout controller in isolation, with a consensus node's defaults (1,045 ms, factor 1.2 after 6 failed "
        + "rounds, at most 60 s). flow-go truncates timeouts to whole milliseconds, hence the margin of 1 ms per "
        + "round.";

    public Func<FamilyResult> Prepare(ValidationQueue queue) => Compare;

    private static FamilyResult Compare()
    {
        double[] timeouts = new double[41];
        var controller = new TimeoutController(PacemakerConfig.ConsensusDefault);
        for (int round = 0; round < timeouts.Length; round++)
        {
            timeouts[round] = controller.Timeout.TotalSeconds;
            controller.OnTimeout();
        }

        List<ValidationResult> findings = [];
        foreach (int round in TimeoutRounds)
            findings.Add(CreateResult($"PM-T-{round}", "timeout after failed rounds, s", rounds: 1, timeouts[round]));
        foreach (int count in SummedRounds)
            findings.Add(
                CreateResult($"PM-SUM-{count}", "time spent in failed rounds, s", count, timeouts[..count].Sum()));
        return new FamilyResult(findings, []);
    }

    private static ValidationResult CreateResult(string id, string description, int rounds, double value) =>
        ValidationResult.Exact(
            new Target(id, description, "closed form", Expected: ClosedForms.Value(id), Margin: 0.001 * rounds), value);
}
