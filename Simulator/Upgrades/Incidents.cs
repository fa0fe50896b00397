namespace FlowSim.Upgrades;

/// <summary>Notices incidents, and has done to nodes what ends them.</summary>
/// <remarks>
/// While something is done about an incident nobody is alarmed over the same; only those who sleep are not waited for.
/// If the chain goes on before the diagnosis is there, nothing is done. A spork is no incident, and ends those before
/// it.
/// </remarks>
internal sealed class Incidents
{
    /// <summary>How often somebody looks at the chain.</summary>
    private static readonly SimDuration Interval = SimDuration.FromSeconds(10);

    private readonly Watch[] watches;
    private readonly Installations installations;
    private readonly ChainView chain;
    private readonly Reactions reactions;
    private readonly Action<SimTime, int, Action<SimTime>> attend;
    private readonly Action<SimTime, int, IReadOnlyList<Order>> rework;
    private readonly Action<SimTime, int, Notice> report;
    private readonly bool[] hasFailed;
    private readonly bool[] isSeenTo;

    /// <summary>When a spork stops everybody, and when it usually has them back; never where none is planned.</summary>
    private readonly (SimTime Stop, SimTime Back) spork = (SimTime.Never, SimTime.Never);

    private int count;

    /// <param name="spec">What operators mean to do.</param>
    /// <param name="installations">Which image is where.</param>
    /// <param name="chain">What they read.</param>
    /// <param name="reactions">How long they take.</param>
    /// <param name="nodes">How many nodes there are.</param>
    /// <param name="attend">Has something decided at a time, about a node.</param>
    /// <param name="rework">Takes a node down, has the orders carried out, and starts it again.</param>
    /// <param name="report">Takes what observers may know.</param>
    public Incidents(UpgradeSpec spec, Installations installations, ChainView chain, Reactions reactions, int nodes,
        Action<SimTime, int, Action<SimTime>> attend, Action<SimTime, int, IReadOnlyList<Order>> rework,
        Action<SimTime, int, Notice> report)
    {
        watches = [.. spec.Recoveries.Select(plan => new Watch(plan))];
        (this.installations, this.chain, this.reactions) = (installations, chain, reactions);
        (this.attend, this.rework, this.report) = (attend, rework, report);
        (hasFailed, isSeenTo) = (new bool[nodes], new bool[nodes]);
        if (spec.Strategy.Spork is { } plan) spork = (plan.At, plan.At + plan.Preparation + reactions.Usual);
    }

    /// <summary>The run begins.</summary>
    public void Begin()
    {
        if (Array.Exists(watches, watch => watch.Plan.When != Alarm.NodeFailure))
            attend(SimTime.Zero + Interval, 0, Look);
    }

    /// <summary>A node ended itself over something.</summary>
    public void Failed(SimTime now, int node)
    {
        hasFailed[node] = true;
        if (isSeenTo[node]) return;
        foreach (Watch watch in watches)
        {
            if (watch.Plan.When != Alarm.NodeFailure) continue;
            isSeenTo[node] = true;
            Open(now, watch, [node]);
        }
    }

    private void Look(SimTime now)
    {
        foreach (Watch watch in watches)
        {
            if (watch.Plan.When == Alarm.NodeFailure) continue;
            Height reached = watch.Plan.When == Alarm.NoFinalBlock ? chain.Final : chain.Sealed;
            if (now >= spork.Stop) watch.Since = SimTime.Max(watch.Since, spork.Back);
            if (reached != watch.Reached) (watch.Reached, watch.Since) = (reached, now);
            else if (now >= watch.Since + watch.Plan.For && now >= watch.OpenUntil)
                Open(now, watch, [.. Enumerable.Range(0, hasFailed.Length)]);
        }

        attend(now + Interval, 0, Look);
    }

    private void Open(SimTime now, Watch watch, int[] nodes)
    {
        int incident = count++;
        report(now, nodes[0], new Notice.IncidentNoticed(incident));
        SimTime known = now + reactions.Diagnosis(watch.Plan.Diagnosis, incident);
        watch.OpenUntil = known + watch.Plan.Steps.Max(step => step.After) + reactions.Usual + watch.Plan.For;
        attend(known, nodes[0], due =>
        {
            if (watch.Since <= now) Assign(now, due, watch.Plan, nodes, incident);
            else watch.OpenUntil = due;
        });
    }

    /// <summary>Every operator hears what to do. What is due at one time is done in one restart.</summary>
    private void Assign(SimTime noticed, SimTime now, RecoveryPlan plan, int[] nodes, int incident)
    {
        foreach (int node in nodes)
        {
            foreach (IGrouping<SimDuration, RecoveryStep> steps in plan.Steps
                .Where(step => step.Nodes.Contains(node)).GroupBy(step => step.After))
            {
                attend(now + steps.Key + reactions.Response(node, incident), node,
                    due => Act(due, node, noticed < spork.Stop && due >= spork.Stop ? [] : [.. steps]));
            }
        }
    }

    private void Act(SimTime now, int node, RecoveryStep[] steps)
    {
        Order[] orders = [.. steps.Select(step => step.Image).OfType<int>().Where(image => IsOther(node, image))
            .Select(image => new Order.Install(image))];
        bool isWrong = orders.Length > 0 || hasFailed[node];
        orders = [.. orders, .. steps.Select(step => step.What).OfType<Remedy>()
            .Where(what => isWrong || what != Remedy.RollBack).Select(what => new Order.Mend(what))];
        hasFailed[node] = isSeenTo[node] = false;
        if (orders.Length > 0) rework(now, node, orders);
    }

    private bool IsOther(int node, int image) =>
        installations.OnDisk(node) != image || installations.Running(node) != image;

    /// <summary>What somebody has an eye on, for one plan.</summary>
    private sealed class Watch(RecoveryPlan plan)
    {
        public RecoveryPlan Plan => plan;

        /// <summary>How far the chain has come.</summary>
        public Height Reached { get; set; }

        /// <summary>Since when it has not come further.</summary>
        public SimTime Since { get; set; }

        /// <summary>Until when something is done about the last incident.</summary>
        public SimTime OpenUntil { get; set; }
    }
}

/// <summary>How long those who run nodes take: draws named by node and occasion.</summary>
internal sealed class Reactions
{
    private const long Million = 1_000_000;
    private const ulong NineInTen = ulong.MaxValue / 10 * 9;

    private readonly OperatorSpec spec;
    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly ulong[] keys;
    private readonly ulong[] operators;
    private readonly ulong[] restarts;
    private readonly Luck.Purpose downtime;
    private readonly Luck.Purpose swap;
    private readonly Luck.Purpose asleep;
    private readonly Luck.Purpose diagnoses;

    public Reactions(OperatorSpec spec, IReadOnlyList<NodeSpec> nodes, Luck luck)
    {
        (this.spec, this.nodes) = (spec, nodes);
        keys = NodeSpec.Keys(nodes);
        operators = new ulong[nodes.Count];
        for (int node = 0; node < operators.Length; node++) operators[node] = Mix64.OfText(nodes[node].Operator);
        restarts = new ulong[nodes.Count];
        downtime = luck.For("downtime of a restart");
        swap = luck.For("delay of a swap");
        asleep = luck.For("operator asleep");
        diagnoses = luck.For("diagnosis of an incident");
    }

    /// <summary>How long the next restart of a node takes.</summary>
    public SimDuration Downtime(int node) => new(spec.DowntimeOf(nodes[node].Role)
        .Value(downtime.About(keys[node]).Draw(restarts[node]++)));

    /// <summary>What nine in ten operators need to act and to restart a node.</summary>
    public SimDuration Usual => new(spec.SwapDelay.Value(NineInTen) + spec.Downtime.Value(NineInTen));

    /// <summary>From an incident's alarm until those who must act know what to do.</summary>
    public SimDuration Diagnosis(Quantiles time, int incident) => new(time.Value(diagnoses.Draw((ulong)incident)));

    /// <summary>From the end of a node that is too old to its start with an image.</summary>
    public SimDuration SwapDelay(int node, int image) => ByOperator(node, (ulong)image);

    /// <summary>Until a node's operator does what an incident asks for: as long as a swap takes.</summary>
    public SimDuration Response(int node, int incident) => ByOperator(node, (1UL << 32) + (ulong)incident);

    private SimDuration ByOperator(int node, ulong occasion)
    {
        var delay = new SimDuration(spec.SwapDelay.Value(swap.About(keys[node]).Draw(occasion)));
        bool sleeps = Luck.Below(asleep.Draw(operators[node], occasion), Million) < spec.AsleepPerMillion;
        return sleeps ? delay + new SimDuration(spec.Asleep.Value(asleep.Draw(operators[node], occasion, 1))) : delay;
    }
}

/// <summary>What operators read of the chain, at the node that has most of it.</summary>
/// <param name="chainOf">A node's finalized chain; null as long as it has none.</param>
/// <param name="nodes">How many nodes there are.</param>
internal sealed class ChainView(Func<int, Ledger?> chainOf, int nodes)
{
    /// <summary>The last final height.</summary>
    public Height Final => Longest?.Height ?? default;

    /// <summary>The last height whose seal is final; the last final one in worlds that seal nothing.</summary>
    public Height Sealed => Longest is { } chain && chain.At(chain.Height)?.Block.Payload is Payload.Main last
        ? last.LastSeal.Height
        : Final;

    /// <summary>Whether a node has a chain: one that joins has none until it is bootstrapped.</summary>
    public bool HasRoot(int node) => chainOf(node) is not null;

    private Ledger? Longest
    {
        get
        {
            Ledger? longest = null;
            for (int node = 0; node < nodes; node++)
            {
                if (chainOf(node) is { } chain && !(chain.Height <= longest?.Height)) longest = chain;
            }

            return longest;
        }
    }

    /// <summary>Whether the chain has a receipt by some nodes that contradicts another one.</summary>
    /// <param name="some">Whether a node is one of them.</param>
    /// <param name="from">The first height to look at.</param>
    public bool Contradicts(Predicate<int> some, Height from)
    {
        Ledger? chain = Longest;
        Dictionary<BlockId, (ResultId Result, bool IsTheirs)> signed = [];
        for (Height height = from; height <= chain?.Height; height = height.Next)
        {
            if (chain.At(height)?.Block.Payload is not Payload.Main payload) continue;
            foreach (ExecutionReceipt receipt in payload.Receipts)
            {
                bool isTheirs = some(receipt.Executor.Index);
                (ResultId Result, bool IsTheirs) first =
                    signed.GetValueOrDefault(receipt.Result.BlockId, (receipt.Result.Id, isTheirs));
                if (first.Result != receipt.Result.Id && (isTheirs || first.IsTheirs)) return true;
                signed[receipt.Result.BlockId] = (first.Result, first.IsTheirs || isTheirs);
            }
        }

        return false;
    }
}
