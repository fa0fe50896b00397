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

    private readonly OperatorContext context;
    private readonly Watch[] watches;
    private readonly Installations installations;
    private readonly ChainView chain;
    private readonly Reactions reactions;

    /// <summary>Who has failed, or got another image by a recovery, and has not been rolled back since.</summary>
    private readonly bool[] isSuspect;

    private readonly bool[] isSeenTo;

    /// <summary>When a spork stops everybody, and when it usually has them back; never where none is planned.</summary>
    private readonly (SimTime Stop, SimTime Back) spork = (SimTime.Never, SimTime.Never);

    private int count;

    public Incidents(OperatorContext context)
    {
        (this.context, installations, chain) = (context, context.Installations, context.Chain);
        reactions = context.Reactions;
        watches = [.. context.Spec.Recoveries.Select((plan, index) => new Watch(plan, index))];
        (isSuspect, isSeenTo) = (new bool[context.Nodes.Count], new bool[context.Nodes.Count]);
        if (context.Spec.Strategy.Spork is { } plan) spork = (plan.At, plan.At + plan.Preparation + reactions.Usual);
    }

    /// <summary>The run begins.</summary>
    public void Begin()
    {
        if (Array.Exists(watches, watch => watch.Plan.When != Alarm.NodeFailure))
            context.Attend(SimTime.Zero + Interval, 0, Look);
    }

    /// <summary>A node ended itself over something.</summary>
    public void Failed(SimTime now, int node)
    {
        isSuspect[node] = true;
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
                Open(now, watch, [.. Enumerable.Range(0, isSuspect.Length)]);
        }

        context.Attend(now + Interval, 0, Look);
    }

    private void Open(SimTime now, Watch watch, int[] nodes)
    {
        int incident = count++;
        context.Report(now, nodes[0], new Notice.IncidentNoticed(incident));
        SimTime known = now + reactions.Diagnosis(watch.Plan.Diagnosis, incident);
        watch.OpenUntil = known + watch.Plan.Steps.Max(step => step.After) + reactions.Usual + watch.Plan.For;
        OpenActions.Entry action = context.Actions.Open(nodes[0], new OperatorAction(ActionKind.Recovery, watch.Index));
        context.Attend(known, nodes[0], due =>
        {
            if (watch.Since <= now)
            {
                action.Done();
                foreach (int node in nodes) Assign(now, due, watch, node, incident);
                return;
            }

            action.Skip(due, now < spork.Stop && due >= spork.Stop ? SkipReason.Sporked : SkipReason.ChainResumed);
            watch.OpenUntil = due;
        });
    }

    /// <summary>A node's operator hears what to do. What is due at one time is done in one restart.</summary>
    private void Assign(SimTime noticed, SimTime now, Watch watch, int node, int incident)
    {
        List<Duty> left = [.. watch.Plan.Steps.Index().Where(step => step.Item.Nodes.Contains(node))
            .Select(step => new Duty(step.Item,
                context.Actions.Open(node, new OperatorAction(ActionKind.RecoveryStep, watch.Index, step.Index))))];
        foreach (SimDuration after in left.Select(duty => duty.Step.After).Distinct())
        {
            context.Attend(now + after + reactions.Response(node, incident), node, due =>
            {
                List<Duty> duties = left.FindAll(duty => duty.Step.After == after);
                left.RemoveAll(duties.Contains);
                if (left.Count == 0) isSeenTo[node] = false;
                if (noticed >= spork.Stop || due < spork.Stop)
                {
                    Act(due, node, duties, left);
                    return;
                }

                isSuspect[node] = false;
                foreach (Duty duty in duties) duty.Action.Skip(due, SkipReason.Sporked);
            });
        }
    }

    /// <summary>Carries out the steps that are due at a node.</summary>
    /// <remarks>A roll-back is for a node that has failed, or that gets another image: before, with or after it. From
    /// an install or a restart on, the operator follows nothing that was announced before.</remarks>
    private void Act(SimTime now, int node, List<Duty> duties, List<Duty> later)
    {
        List<Order> orders = [];
        foreach (int image in duties.Select(duty => duty.Step.Image).OfType<int>())
        {
            context.Announcements.Revoke(node, now);
            if (orders.Count > 0 || IsOther(node, image)) orders.Add(new Order.Install(image));
        }

        isSuspect[node] |= orders.Count > 0;
        bool rollsBack = isSuspect[node] || later.Exists(duty => duty.Step.Image is { } image && IsOther(node, image));
        foreach (Duty duty in duties)
        {
            if (duty.Step.What == Remedy.RollBack && !rollsBack)
            {
                duty.Action.Skip(now, SkipReason.NothingToRollBack);
            }
            else if (duty.Step.What is { } what)
            {
                if (!chain.HasRoot(node)) duty.Action.Skip(now, SkipReason.NoData);
                orders.Add(new Order.Mend(what));
                isSuspect[node] &= what != Remedy.RollBack;
            }

            duty.Action.Done();
        }

        if (orders.Count == 0) return;
        context.Announcements.Revoke(node, now);
        context.Restarts.Rework(now, node, orders);
    }

    private bool IsOther(int node, int image) =>
        installations.OnDisk(node) != image || installations.Running(node) != image;

    /// <summary>A step that a node's operator has yet to take.</summary>
    private sealed record Duty(RecoveryStep Step, OpenActions.Entry Action);

    /// <summary>What somebody has an eye on, for one plan.</summary>
    private sealed class Watch(RecoveryPlan plan, int index)
    {
        public int Index => index;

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
    public const ulong NineInTen = ulong.MaxValue / 10 * 9;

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
    public SimDuration Usual =>
        new SimDuration(spec.SwapDelay.Value(NineInTen) + spec.Downtime.Value(NineInTen)) + StartUp;

    /// <summary>What operators allow for the start-up of an image.</summary>
    public SimDuration StartUp { get; init; }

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
