using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>A plan by which nodes change to an image.</summary>
/// <param name="Image">The number of the image.</param>
/// <param name="Nodes">Whose.</param>
/// <param name="From">When the first wave begins.</param>
public sealed record Rollout(int Image, NodeSet Nodes, SimTime From)
{
    /// <summary>A height that must be finalized too before the first wave begins; null for none.</summary>
    public Height? NotBefore { get; init; }

    /// <summary>How soon those of a wave act.</summary>
    public Pace Pace { get; init; } = Pace.AtOnce;

    /// <summary>Whether an operator decides and acts for all own nodes at once, or each node has fates of its own.
    /// </summary>
    public bool IsByOperator { get; init; }

    /// <summary>The waves, one after the other; without any everybody is in one. Who is in none never changes.
    /// </summary>
    public IReadOnlyList<Wave> Waves { get; init; } = [];

    /// <summary>The least time that a wave takes, however early its last node is back. Its soak comes on top.</summary>
    public SimDuration WaveTime { get; init; }

    /// <summary>Whether the rollout ends when, at the end of a wave's soak, a node that it has changed has not come
    /// back or has ended by itself.</summary>
    public bool IsGated { get; init; }

    /// <summary>Whether its gate closes together with those of the image's other rollouts that share theirs.</summary>
    public bool SharesGate { get; init; }

    /// <summary>Share of a role's weight that the rollout may take down at a time; null for no limit.</summary>
    /// <remarks>Accidents, and an execution node's loading of its state, do not count.</remarks>
    public long? MaxOfflinePerMillion { get; init; }

    /// <summary>Chance that a node, or operator, never changes.</summary>
    public long NeverPerMillion { get; init; }

    /// <summary>Chance that it changes to <see cref="WrongImage"/>.</summary>
    public long WrongPerMillion { get; init; }

    /// <summary>The number of the image that some take by mistake.</summary>
    public int WrongImage { get; init; }

    /// <summary>How long before its restart a node has the image on disk, so that an accident brings it up early.
    /// </summary>
    public SimDuration Lead { get; init; }

    /// <summary>Whether nodes are restarted, or only get the image onto their disks.</summary>
    public bool Restarts { get; init; } = true;
}

/// <summary>A part of a rollout's nodes: of each role the next ones in the order of lots.</summary>
/// <remarks>A new one is a record of its own and a line in the format.</remarks>
/// <param name="Soak">How long to wait after its last restart before the next wave.</param>
public abstract record Wave(SimDuration Soak)
{
    /// <summary>By how much it raises the share of each role that is due, per million.</summary>
    public virtual long RaisePerMillion => 0;

    /// <summary>The place after its last one among a role's deciders.</summary>
    public abstract int Until(Standing at);

    /// <summary>So many nodes of each role.</summary>
    public sealed record Canaries(int PerRole, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(Standing at) => int.Min(at.Next + PerRole, at.Count);
    }

    /// <summary>Such a share of each role's nodes, on top of the waves before.</summary>
    public sealed record Share(long PerMillion, SimDuration Soak) : Wave(Soak)
    {
        private const long Million = 1_000_000;

        public override long RaisePerMillion => PerMillion;

        public override int Until(Standing at) => (int)((at.Count * at.DuePerMillion + Million / 2) / Million);
    }

    /// <summary>All of a role who were in no wave before.</summary>
    public sealed record OfRole(Role Role, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(Standing at) => at.Role == Role ? at.Count : at.Next;
    }

    /// <summary>All who were in no wave before.</summary>
    public sealed record Rest(SimDuration Soak) : Wave(Soak)
    {
        public override int Until(Standing at) => at.Count;
    }
}

/// <summary>How far the waves before one got with a role.</summary>
/// <param name="Role">The role.</param>
/// <param name="Next">The place of the first decider who was in none.</param>
/// <param name="Count">How many deciders there are.</param>
/// <param name="DuePerMillion">The share that is due, with the wave's own.</param>
public readonly record struct Standing(Role Role, int Next, int Count, long DuePerMillion);

/// <summary>How soon those of a wave act: a pure function of draws.</summary>
/// <remarks>A new one is a record of its own and a line in the format.</remarks>
public abstract record Pace
{
    /// <summary>All at once.</summary>
    public static readonly Pace AtOnce = new Window(SimDuration.Zero);

    /// <summary>By when everybody has acted, since the wave began; null when some may never.</summary>
    public abstract SimDuration? Everybody { get; }

    /// <summary>When somebody acts, since the wave began; null for never.</summary>
    /// <param name="decider">Names a node, or an operator who decides for several.</param>
    /// <param name="lots">Draws which kind of person that is.</param>
    /// <param name="delays">Draws how long it takes.</param>
    public abstract SimDuration? After(ulong decider, Luck.Purpose lots, Luck.Purpose delays);

    /// <summary>Each at any time of a period, equally likely.</summary>
    /// <param name="Length">Of the period; zero is all at once.</param>
    public sealed record Window(SimDuration Length) : Pace
    {
        public override SimDuration? Everybody => Length;

        public override SimDuration? After(ulong decider, Luck.Purpose lots, Luck.Purpose delays) =>
            new SimDuration(Luck.Below(delays.Draw(decider), Length.Nanoseconds + 1));
    }

    /// <summary>Some are faster than others; who has none of the habits never acts.</summary>
    /// <param name="Shares">How many are how fast.</param>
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

/// <summary>A node's change to an image, as planned.</summary>
/// <param name="Node">Index into the population.</param>
/// <param name="Image">The number of the image.</param>
/// <param name="After">When the node goes down, since the wave began.</param>
/// <param name="Downtime">How long it is down; zero when it only gets the image onto its disk.</param>
/// <param name="Migration">How long it then takes to migrate its database.</param>
public readonly record struct RolloutStep(
    int Node, int Image, SimDuration After, SimDuration Downtime, SimDuration Migration)
{
    /// <summary>How long the image takes to start up.</summary>
    public SimDuration StartUp { get; init; }

    /// <summary>When the node is back, since the wave began.</summary>
    public SimDuration Back => After + Downtime + StartUp + Migration;
}

/// <summary>Who changes when in a rollout: a pure function of the population and the seed.</summary>
/// <remarks>
/// Draws are named by image and by node or operator, so that another node changes nobody's habit, time, downtime or
/// mistake, and at most one member per wave and role. A limit on who is down moves nodes to later times. A database is
/// taken to have the layout with which the node began.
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

    /// <param name="rollout">The rollout.</param>
    /// <param name="upgrade">Of which it is a part.</param>
    /// <param name="nodes">The population.</param>
    /// <param name="seed">The draws of the run.</param>
    /// <exception cref="ArgumentException">The limit is less than a node's weight.</exception>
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

    /// <summary>The changes of a wave, in the order of their times.</summary>
    public IReadOnlyList<RolloutStep> Wave(int wave) => waves[wave];

    /// <summary>When a wave's last node is back, since the wave began; at least the wave time.</summary>
    public SimDuration LengthOf(int wave)
    {
        SimDuration last = rollout.WaveTime;
        foreach (RolloutStep step in waves[wave]) last = SimDuration.Max(last, step.Back);
        return last;
    }

    /// <summary>How long to wait after that.</summary>
    public SimDuration SoakOf(int wave) => rollout.Waves.Count == 0 ? SimDuration.Zero : rollout.Waves[wave].Soak;

    /// <summary>Tells for a seed whether a node never follows a rollout, without planning its waves.</summary>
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

/// <summary>Who is in which wave of a rollout: per role, in the order of drawn lots.</summary>
internal static class RolloutWaves
{
    /// <summary>The members of each wave.</summary>
    /// <param name="rollout">The rollout.</param>
    /// <param name="nodes">The population.</param>
    /// <param name="deciders">Who decides for each node: nodes of one decider and role share a wave.</param>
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

    /// <summary>A role's nodes by decider, the deciders in the order of their lots.</summary>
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

/// <summary>Moves planned restarts to later times, so that no more of a role's weight is down than allowed.</summary>
internal static class OfflineLimit
{
    private const long Million = 1_000_000;

    /// <summary>Each restart at the first time, not before its own, at which it fits beside those before it.</summary>
    /// <param name="steps">In the order of their times.</param>
    /// <param name="nodes">The population.</param>
    /// <param name="perMillion">Share of a role's weight that may be down.</param>
    /// <exception cref="ArgumentException">A node alone is more.</exception>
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

    /// <summary>When the first of those is back who are too many beside a restart; null when it fits.</summary>
    /// <remarks>The weight that is down is greatest when the restart begins or when another one begins during it.
    /// </remarks>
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
