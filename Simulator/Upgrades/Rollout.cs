using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>A plan for deploying an image to nodes.</summary>
/// <param name="Image">The image's index.</param>
/// <param name="From">When the first wave begins.</param>
public sealed record Rollout(int Image, NodeSet Nodes, SimTime From)
{
    /// <summary>A height that must also be finalized before the first wave begins; null for none.</summary>
    public Height? NotBefore { get; init; }

    /// <summary>When the nodes of a wave upgrade.</summary>
    public Pace Pace { get; init; } = Pace.AtOnce;

    /// <summary>Whether random decisions are drawn once per operator, for all its nodes, instead of per node.</summary>
    public bool IsByOperator { get; init; }

    /// <summary>The waves in order; if empty, all nodes form one wave. A node in no wave never upgrades.</summary>
    public IReadOnlyList<Wave> Waves { get; init; } = [];

    /// <summary>A wave's minimum duration, excluding its soak time, however early its last node is back.</summary>
    public SimDuration WaveTime { get; init; }

    /// <summary>Whether a health check follows each wave's soak time. The rollout aborts if an upgraded node is not
    /// back or has exited, or another check fails.</summary>
    public bool IsGated { get; init; }

    /// <summary>Whether the rollout aborts together with the image's other rollouts that set this flag.</summary>
    public bool SharesGate { get; init; }

    /// <summary>Share of a role's weight that the rollout may take down at a time; null for no limit.</summary>
    /// <remarks>Random crashes, and the time an execution node takes to load its state, do not count.</remarks>
    public long? MaxOfflinePerMillion { get; init; }

    /// <summary>Probability that a node, or operator, never upgrades.</summary>
    public long NeverPerMillion { get; init; }

    /// <summary>Probability that a node, or operator, installs <see cref="WrongImage"/> by mistake.</summary>
    public long WrongPerMillion { get; init; }

    /// <summary>The index of the image installed by mistake.</summary>
    public int WrongImage { get; init; }

    /// <summary>How long before its restart a node has the image installed; a crash in between upgrades it
    /// early.</summary>
    public SimDuration Lead { get; init; }

    /// <summary>Whether nodes are restarted, or only have the image installed.</summary>
    public bool Restarts { get; init; } = true;
}

/// <summary>A batch of a rollout's nodes. Waves take each role's nodes in a random order.</summary>
/// <remarks>A new kind needs its own record and a line in the scenario format.</remarks>
/// <param name="Soak">How long to wait after its last restart before the next wave.</param>
public abstract record Wave(SimDuration Soak)
{
    /// <summary>How much the wave adds to each role's cumulative target share, per million.</summary>
    public virtual long RaisePerMillion => 0;

    /// <summary>The wave's end index (exclusive) in a role's ordered list of nodes or operators.</summary>
    public abstract int Until(Standing at);

    /// <summary>A fixed number of nodes, or operators, per role.</summary>
    public sealed record Canaries(int PerRole, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(Standing at) => int.Min(at.Next + PerRole, at.Count);
    }

    /// <summary>A share of each role's nodes, or operators, in addition to earlier waves.</summary>
    public sealed record Share(long PerMillion, SimDuration Soak) : Wave(Soak)
    {
        private const long Million = 1_000_000;

        public override long RaisePerMillion => PerMillion;

        public override int Until(Standing at) => (int)((at.Count * at.DuePerMillion + Million / 2) / Million);
    }

    /// <summary>All remaining nodes of one role.</summary>
    public sealed record OfRole(Role Role, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(Standing at) => at.Role == Role ? at.Count : at.Next;
    }

    /// <summary>All remaining nodes.</summary>
    public sealed record Rest(SimDuration Soak) : Wave(Soak)
    {
        public override int Until(Standing at) => at.Count;
    }
}

/// <summary>A rollout's progress through one role at the start of a wave.</summary>
/// <param name="Next">The index of the first decider (node or operator) in no earlier wave.</param>
/// <param name="Count">The number of deciders.</param>
/// <param name="DuePerMillion">The cumulative target share, including this wave's.</param>
public readonly record struct Standing(Role Role, int Next, int Count, long DuePerMillion);

/// <summary>The distribution of upgrade times within a wave: a pure function of random draws.</summary>
/// <remarks>A new kind needs its own record and a line in the scenario format.</remarks>
public abstract record Pace
{
    public static readonly Pace AtOnce = new Window(SimDuration.Zero);

    /// <summary>The time from a wave's start by which all its nodes have upgraded; null if some may never
    /// upgrade.</summary>
    public abstract SimDuration? Everybody { get; }

    /// <summary>The time from a wave's start until a node or operator upgrades; null for never.</summary>
    /// <param name="decider">The key of a node, or of an operator who decides for several.</param>
    /// <param name="lots">Draws the adoption class.</param>
    /// <param name="delays">Draws the delay.</param>
    public abstract SimDuration? After(ulong decider, Luck.Purpose lots, Luck.Purpose delays);

    /// <summary>Upgrade times that are uniformly distributed over a period.</summary>
    /// <param name="Length">Zero means all at once.</param>
    public sealed record Window(SimDuration Length) : Pace
    {
        public override SimDuration? Everybody => Length;

        public override SimDuration? After(ulong decider, Luck.Purpose lots, Luck.Purpose delays) =>
            new SimDuration(Luck.Below(delays.Draw(decider), Length.Nanoseconds + 1));
    }

    /// <summary>A mixture of adoption classes; a node or operator in none never upgrades.</summary>
    /// <param name="Shares">Each class's share and delay.</param>
    public sealed record Habits(IReadOnlyList<Habit> Shares) : Pace
    {
        private const long Million = 1_000_000;

        public override SimDuration? Everybody => null;

        public override SimDuration? After(ulong decider, Luck.Purpose lots, Luck.Purpose delays)
        {
            long lot = Luck.Below(lots.Draw(decider), Million);
            foreach (Habit habit in Shares)
            {
                if (lot < habit.SharePerMillion) return new SimDuration(habit.Delay.Value(delays.Draw(decider)));
                lot -= habit.SharePerMillion;
            }

            return null;
        }
    }
}

/// <summary>One node's planned upgrade in a rollout.</summary>
/// <param name="Node">Index into the population.</param>
/// <param name="Image">The image's index.</param>
/// <param name="After">When the node stops, relative to the wave's start.</param>
/// <param name="Downtime">How long it is down; zero if the image is only installed.</param>
/// <param name="Migration">How long it then takes to migrate its database.</param>
public readonly record struct RolloutStep(
    int Node, int Image, SimDuration After, SimDuration Downtime, SimDuration Migration)
{
    /// <summary>How long the image takes to start up.</summary>
    public SimDuration StartUp { get; init; }

    /// <summary>When the node is back, relative to the wave's start.</summary>
    public SimDuration Back => After + Downtime + StartUp + Migration;
}

/// <summary>A rollout's schedule: a pure function of the population and the seed.</summary>
/// <remarks>
/// Draws are keyed by image and by node or operator. Adding a node therefore changes no other node's adoption class,
/// delay, downtime or mistake. It changes at most one member of each wave per role. An offline limit postpones
/// restarts. Each database is assumed to have the node's initial schema.
/// </remarks>
public sealed class RolloutPlan
{
    private const long Million = 1_000_000;

    private static readonly ulong Lots = Mix64.OfText("rollout");

    private readonly Rollout rollout;
    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly UpgradeSpec upgrade;
    private readonly Migrations migrations;
    private readonly StartUps startUps;
    private readonly ulong[] keys;
    private readonly Luck.Purpose luck;
    private readonly RolloutStep[][] waves;

    /// <summary>Draws the rollout's waves and each node's upgrade time.</summary>
    /// <exception cref="ArgumentException">The offline limit is less than a node's weight.</exception>
    public RolloutPlan(Rollout rollout, UpgradeSpec upgrade, IReadOnlyList<NodeSpec> nodes, Luck seed)
    {
        (this.rollout, this.nodes, this.upgrade) = (rollout, nodes, upgrade);
        luck = LotsOf(seed, Mix64.OfText(upgrade.Images[rollout.Image].Name));
        migrations = new Migrations(upgrade.Operators, nodes, seed);
        startUps = new StartUps(nodes, seed);
        keys = NodeSpec.Keys(nodes);
        ulong[] deciders = rollout.IsByOperator ? Operators(nodes) : keys;
        int[][] members = RolloutWaves.Of(rollout, nodes, deciders, luck.About(1));
        waves = Array.ConvertAll(members, wave => Planned(wave, deciders));
    }

    public int Waves => waves.Length;

    /// <summary>A wave's planned node upgrades, in time order.</summary>
    public IReadOnlyList<RolloutStep> Wave(int wave) => waves[wave];

    /// <summary>The time until a wave's last node is back, but at least the minimum wave time.</summary>
    public SimDuration LengthOf(int wave)
    {
        SimDuration last = rollout.WaveTime;
        foreach (RolloutStep step in waves[wave]) last = SimDuration.Max(last, step.Back);
        return last;
    }

    /// <summary>The wait between a wave's end and the next wave.</summary>
    public SimDuration SoakOf(int wave) => rollout.Waves.Count == 0 ? SimDuration.Zero : rollout.Waves[wave].Soak;

    /// <summary>A predicate: whether a seed makes a node skip a rollout. It does not plan the waves.</summary>
    public static Predicate<Luck> Omits(Rollout rollout, UpgradeSpec upgrade, NodeSpec node)
    {
        ulong image = Mix64.OfText(upgrade.Images[rollout.Image].Name);
        ulong decider = Mix64.OfText(rollout.IsByOperator ? node.Operator : node.Name);
        return seed => Omits(rollout, LotsOf(seed, image), decider);
    }

    private static bool Omits(Rollout rollout, Luck.Purpose lots, ulong decider) =>
        HasLot(lots.About(2), decider, rollout.NeverPerMillion);

    private static Luck.Purpose LotsOf(Luck seed, ulong image) => seed.For(Lots).About(image);

    private static ulong[] Operators(IReadOnlyList<NodeSpec> nodes)
    {
        ulong[] operators = new ulong[nodes.Count];
        for (int node = 0; node < operators.Length; node++) operators[node] = Mix64.OfText(nodes[node].Operator);
        return operators;
    }

    private RolloutStep[] Planned(int[] wave, ulong[] deciders)
    {
        var steps = new List<RolloutStep>();
        foreach (int node in wave)
        {
            ulong decider = deciders[node];
            if (Omits(rollout, luck, decider) || After(decider) is not { } after) continue;
            int image = HasLot(luck.About(3), decider, rollout.WrongPerMillion) ? rollout.WrongImage : rollout.Image;
            steps.Add(new RolloutStep(node, image, after, Downtime(node), Migration(node, image))
            {
                StartUp = rollout.Restarts ? startUps.TimeOf(node, upgrade.Images[image]) : SimDuration.Zero,
            });
        }

        steps.Sort((a, b) => a.After != b.After ? a.After.CompareTo(b.After) : keys[a.Node].CompareTo(keys[b.Node]));
        return rollout.MaxOfflinePerMillion is { } limit ? OfflineLimit.Keep(steps, nodes, limit) : [.. steps];
    }

    private static bool HasLot(Luck.Purpose lots, ulong decider, long perMillion) =>
        Luck.Below(lots.Draw(decider), Million) < perMillion;

    private SimDuration? After(ulong decider) => rollout.Pace.After(decider, luck.About(4), luck.About(5));

    private SimDuration Downtime(int node) => rollout.Restarts
        ? new SimDuration(upgrade.Operators.DowntimeOf(nodes[node].Role).Value(luck.About(6).Draw(keys[node])))
        : SimDuration.Zero;

    private SimDuration Migration(int node, int image) =>
        rollout.Restarts && upgrade.Images[image].Schema > upgrade.FirstOf(node).Schema
            ? migrations.TimeOf(node, upgrade.Images[image].Schema)
            : SimDuration.Zero;
}

/// <summary>Assigns a rollout's nodes to waves, per role and in random order.</summary>
internal static class RolloutWaves
{
    /// <summary>The members of each wave.</summary>
    /// <param name="deciders">The key of whoever decides for each node: itself or its operator. Nodes with equal key
    /// and role share a wave.</param>
    /// <param name="lots">Draws the order.</param>
    public static int[][] Of(
        Rollout rollout, IReadOnlyList<NodeSpec> nodes, ulong[] deciders, Luck.Purpose lots)
    {
        if (rollout.Waves.Count == 0) return [rollout.Nodes.Members.ToArray()];
        var waves = new List<int>[rollout.Waves.Count];
        for (int wave = 0; wave < waves.Length; wave++) waves[wave] = [];
        foreach (Role role in Enum.GetValues<Role>())
        {
            List<List<int>> inOrder = InOrder(role, rollout, nodes, deciders, lots);
            for ((int wave, int next, long due) = (0, 0, 0); wave < waves.Length; wave++)
            {
                due += rollout.Waves[wave].RaisePerMillion;
                int until = rollout.Waves[wave].Until(new Standing(role, next, inOrder.Count, due));
                for (; next < until; next++) waves[wave].AddRange(inOrder[next]);
            }
        }

        return Array.ConvertAll(waves, wave => wave.ToArray());
    }

    /// <summary>A role's nodes grouped by who decides (node or operator), in random group order.</summary>
    private static List<List<int>> InOrder(
        Role role, Rollout rollout, IReadOnlyList<NodeSpec> nodes, ulong[] deciders, Luck.Purpose lots)
    {
        var byDecider = new SortedList<ulong, List<int>>();
        foreach (int node in rollout.Nodes.Members)
        {
            if (nodes[node].Role != role) continue;
            ulong lot = lots.Draw(deciders[node]);
            if (!byDecider.TryGetValue(lot, out List<int>? own)) byDecider.Add(lot, own = []);
            own.Add(node);
        }

        return [.. byDecider.Values];
    }
}

/// <summary>Postpones planned restarts to keep each role's offline weight within a limit.</summary>
internal static class OfflineLimit
{
    private const long Million = 1_000_000;

    /// <summary>Postpones each restart, in order, until the offline limit allows it.</summary>
    /// <param name="steps">In time order.</param>
    /// <param name="perMillion">Share of a role's weight that may be down.</param>
    /// <exception cref="ArgumentException">A single node exceeds the limit.</exception>
    public static RolloutStep[] Keep(List<RolloutStep> steps, IReadOnlyList<NodeSpec> nodes, long perMillion)
    {
        var kept = new List<RolloutStep>();
        foreach (RolloutStep step in steps)
        {
            NodeSpec node = nodes[step.Node];
            UInt128 limit = WeightOf(node.Role, nodes, perMillion);
            if (node.Weight > limit)
                throw new ArgumentException($"{node.Name} alone exceeds the rollout's 'max-offline'", nameof(steps));
            List<RolloutStep> beside = kept.FindAll(other => nodes[other.Node].Role == node.Role);
            SimDuration at = step.After;
            while (Blocker(step with { After = at }, beside, nodes, limit - node.Weight) is { } until) at = until;
            kept.Add(step with { After = at });
        }

        kept.Sort((a, b) => a.After != b.After ? a.After.CompareTo(b.After) : a.Node.CompareTo(b.Node));
        return [.. kept];
    }

    /// <summary>How much of a role's weight may be down.</summary>
    public static UInt128 WeightOf(Role role, IReadOnlyList<NodeSpec> nodes, long perMillion)
    {
        UInt128 total = 0;
        foreach (NodeSpec node in nodes) total += node.Role == role ? node.Weight : 0;
        return total * (UInt128)perMillion / Million;
    }

    /// <summary>When to retry a restart that would exceed the offline limit: the earliest time at which one of the
    /// offline nodes is back. Null if the restart fits.</summary>
    /// <remarks>The offline weight peaks when this restart begins or when another begins during it.</remarks>
    private static SimDuration? Blocker(
        RolloutStep step, List<RolloutStep> beside, IReadOnlyList<NodeSpec> nodes, UInt128 room)
    {
        if (IsTooMuch(step.After, beside, nodes, room)) return FirstBack(step.After, beside);
        foreach (RolloutStep other in beside)
        {
            if (other.After > step.After && other.After < step.Back && IsTooMuch(other.After, beside, nodes, room))
                return FirstBack(other.After, beside);
        }

        return null;
    }

    private static bool IsTooMuch(
        SimDuration at, List<RolloutStep> beside, IReadOnlyList<NodeSpec> nodes, UInt128 room)
    {
        UInt128 down = 0;
        foreach (RolloutStep other in beside)
        {
            if (IsDown(other, at)) down += nodes[other.Node].Weight;
        }

        return down > room;
    }

    private static SimDuration FirstBack(SimDuration at, List<RolloutStep> beside)
    {
        var first = new SimDuration(long.MaxValue);
        foreach (RolloutStep other in beside)
        {
            if (IsDown(other, at)) first = SimDuration.Min(first, other.Back);
        }

        return first;
    }

    private static bool IsDown(RolloutStep step, SimDuration at) => step.After <= at && at < step.Back;
}
