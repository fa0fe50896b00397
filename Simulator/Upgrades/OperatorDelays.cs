namespace FlowSim.Upgrades;

/// <summary>Operator response times and restart downtimes, drawn per node and occasion.</summary>
internal sealed class OperatorDelays
{
    private const long Million = 1_000_000;

    /// <summary>An offset that keeps the random keys of incidents apart from those of images.</summary>
    private const ulong FirstIncidentKey = 1UL << 32;

    /// <summary>The value of a uniform draw that selects a distribution's 90th percentile.</summary>
    public const ulong P90Draw = ulong.MaxValue / 10 * 9;

    private readonly OperatorSpec spec;
    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly ulong[] nodeKeys;
    private readonly ulong[] operatorKeys;
    private readonly ulong[] restartCounts;
    private readonly KeyedRandom.Purpose downtimeDraws;
    private readonly KeyedRandom.Purpose swapDraws;
    private readonly KeyedRandom.Purpose unavailabilityDraws;
    private readonly KeyedRandom.Purpose diagnosisDraws;

    public OperatorDelays(OperatorSpec spec, IReadOnlyList<NodeSpec> nodes, KeyedRandom random)
    {
        (this.spec, this.nodes) = (spec, nodes);
        nodeKeys = NodeSpec.Keys(nodes);
        operatorKeys = new ulong[nodes.Count];
        for (int node = 0; node < operatorKeys.Length; node++) operatorKeys[node] = Mix64.OfText(nodes[node].Operator);
        restartCounts = new ulong[nodes.Count];
        downtimeDraws = random.For("downtime of a restart");
        swapDraws = random.For("delay of a swap");
        unavailabilityDraws = random.For("operator asleep");
        diagnosisDraws = random.For("diagnosis of an incident");
    }

    /// <summary>Draws the downtime of a node's next restart. Each call counts as one restart.</summary>
    public SimDuration Downtime(int node) => new(spec.DowntimeOf(nodes[node].Role)
        .Value(downtimeDraws.About(nodeKeys[node]).Draw(restartCounts[node]++)));

    /// <summary>The time allowed for an image swap: the 90th percentiles of operator delay and of downtime, plus the
    /// start-up allowance.</summary>
    public SimDuration Allowance =>
        new SimDuration(spec.SwapDelay.Value(P90Draw) + spec.Downtime.Value(P90Draw)) + StartUp;

    /// <summary>The time that operators allow for the start-up of an image.</summary>
    public SimDuration StartUp { get; init; }

    /// <summary>Time from an incident's alert until operators know what to do.</summary>
    public SimDuration Diagnosis(Quantiles time, int incident) => new(time.Value(diagnosisDraws.Draw((ulong)incident)));

    /// <summary>Time from an outdated node's exit to its start with an image.</summary>
    public SimDuration SwapDelay(int node, int image) => DrawOperatorDelay(node, (ulong)image);

    /// <summary>An operator's response time in an incident, distributed like its delay in upgrading an outdated
    /// node.</summary>
    public SimDuration Response(int node, int incident) => DrawOperatorDelay(node, FirstIncidentKey + (ulong)incident);

    /// <summary>A node's swap delay, plus a further delay if its operator is unavailable, which all of that operator's
    /// nodes share.</summary>
    private SimDuration DrawOperatorDelay(int node, ulong randomKey)
    {
        var delay = new SimDuration(spec.SwapDelay.Value(swapDraws.About(nodeKeys[node]).Draw(randomKey)));
        bool isUnavailable =
            KeyedRandom.Below(unavailabilityDraws.Draw(operatorKeys[node], randomKey), Million) < spec.AsleepPerMillion;
        return isUnavailable ? delay
            + new SimDuration(spec.Asleep.Value(unavailabilityDraws.Draw(operatorKeys[node], randomKey, 1))) : delay;
    }
}
