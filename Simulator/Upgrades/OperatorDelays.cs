namespace FlowSim.Upgrades;

/// <summary>Operator response times and restart downtimes, drawn per node and occasion.</summary>
internal sealed class OperatorDelays
{
    private const long Million = 1_000_000;

    /// <summary>An offset that keeps the random keys of incidents apart from those of images.</summary>
    private const ulong FirstIncidentKey = 1UL << 32;

    /// <summary>The value of a uniform draw that selects a distribution's 90th percentile.</summary>
    public const ulong NineInTen = ulong.MaxValue / 10 * 9;

    private readonly OperatorSpec spec;
    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly ulong[] keys;
    private readonly ulong[] operators;
    private readonly ulong[] restarts;
    private readonly KeyedRandom.Purpose downtime;
    private readonly KeyedRandom.Purpose swap;
    private readonly KeyedRandom.Purpose asleep;
    private readonly KeyedRandom.Purpose diagnoses;

    public OperatorDelays(OperatorSpec spec, IReadOnlyList<NodeSpec> nodes, KeyedRandom random)
    {
        (this.spec, this.nodes) = (spec, nodes);
        keys = NodeSpec.Keys(nodes);
        operators = new ulong[nodes.Count];
        for (int node = 0; node < operators.Length; node++) operators[node] = Mix64.OfText(nodes[node].Operator);
        restarts = new ulong[nodes.Count];
        downtime = random.For("downtime of a restart");
        swap = random.For("delay of a swap");
        asleep = random.For("operator asleep");
        diagnoses = random.For("diagnosis of an incident");
    }

    /// <summary>Draws the downtime of a node's next restart. Each call counts as one restart.</summary>
    public SimDuration Downtime(int node) => new(spec.DowntimeOf(nodes[node].Role)
        .Value(downtime.About(keys[node]).Draw(restarts[node]++)));

    /// <summary>The time allowed for an image swap: the 90th percentiles of operator delay and of downtime, plus the
    /// start-up allowance.</summary>
    public SimDuration Allowance =>
        new SimDuration(spec.SwapDelay.Value(NineInTen) + spec.Downtime.Value(NineInTen)) + StartUp;

    /// <summary>The time that operators allow for the start-up of an image.</summary>
    public SimDuration StartUp { get; init; }

    /// <summary>Time from an incident's alert until operators know what to do.</summary>
    public SimDuration Diagnosis(Quantiles time, int incident) => new(time.Value(diagnoses.Draw((ulong)incident)));

    /// <summary>Time from an outdated node's exit to its start with an image.</summary>
    public SimDuration SwapDelay(int node, int image) => ByOperator(node, (ulong)image);

    /// <summary>An operator's response time in an incident, distributed like its delay in upgrading an outdated
    /// node.</summary>
    public SimDuration Response(int node, int incident) => ByOperator(node, FirstIncidentKey + (ulong)incident);

    /// <summary>A node's swap delay, plus a further delay if its operator is unavailable, which all of that operator's
    /// nodes share.</summary>
    private SimDuration ByOperator(int node, ulong randomKey)
    {
        var delay = new SimDuration(spec.SwapDelay.Value(swap.About(keys[node]).Draw(randomKey)));
        bool sleeps = KeyedRandom.Below(asleep.Draw(operators[node], randomKey), Million) < spec.AsleepPerMillion;
        return sleeps ? delay + new SimDuration(spec.Asleep.Value(asleep.Draw(operators[node], randomKey, 1))) : delay;
    }
}
