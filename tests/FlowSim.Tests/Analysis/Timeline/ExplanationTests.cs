namespace FlowSim.Tests.Timeline;

/// <summary>A view is explained by what decided it, and watching changes nothing.</summary>
public sealed class ExplanationTests
{
    private const ulong Lost = 9;

    private static readonly RunSpec Calm = Some.World(views: 40);

    [Test]
    public void A_good_view_tells_where_its_time_went()
    {
        string text = Explain(Calm, Lost);
        Assert.That(text, Does.Contain("It succeeded: its block was finalized."));
        Assert.That(text, Does.Contain($"{Leader(Calm, Lost)} is the leader; it enters at +0.000 s by QC. "
            + "At +0.000 s it builds a block on the QC of view 8"));
        Assert.That(text, Does.Contain("7 of 7 nodes incorporate the block"));
        Assert.That(text, Does.Contain("builds the QC from 5 votes"));
        Assert.That(text, Does.Contain("0.000 s block construction, ").And.Contain(" publication delay, "
            + "0.040 s proposal propagation and vote collection (protocol runtime 0.040 s)."));
    }

    [Test]
    public void A_view_whose_leader_is_down_names_it_as_the_silent_one()
    {
        RunSpec spec = Silenced(Lost);
        string text = Explain(spec, Lost);
        Assert.That(text, Does.Contain("It failed: the leader published no block. "
            + $"The leader, {Leader(spec, Lost)}, was offline since the run began."));
        Assert.That(text, Does.Contain("It builds no block."));
        Assert.That(text, Does.Contain("6 of 7 nodes time out: "));
        Assert.That(text, Does.Contain($"No timeout from {Leader(spec, Lost)}."));
        Assert.That(text, Does.Contain(" by TC; the last of 6 leaves at "));
    }

    [Test]
    public void The_view_before_is_lost_because_nobody_else_gets_its_votes()
    {
        RunSpec spec = Silenced(Lost);
        string text = Explain(spec, Lost - 1);
        Assert.That(text, Does.Contain("It failed: its block was published but orphaned. "
            + $"The votes go to the next leader, {Leader(spec, Lost)}, which was offline since the run began."));
        Assert.That(text, Does.Contain(" builds no QC: it receives 0 of them.")
            .And.Contain(": the vote was lost, or its recipient was offline."));
        Assert.That(text, Does.Match("The finalized chain skips this view: the block of view 10 extends "
            + "that of view 7, which orphans"));
    }

    /// <summary>Three of seven are cut off for good, so that no side has more than two thirds.</summary>
    [Test]
    public void A_view_in_which_the_chain_stands_still_tells_what_is_needed_and_what_there_is()
    {
        Window forGood = new(SimTime.FromSeconds(10), SimTime.Never);
        (NodeSet few, NodeSet others) = (new NodeSet(7, [0, 1, 2]), new NodeSet(7, [3, 4, 5, 6]));
        RunSpec spec = Calm with
        {
            Stop = new StopCondition(new View(40), SimTime.Never),
            LinkFaults = [new LinkFault.Cut(forGood, few, others), new LinkFault.Cut(forGood, others, few)],
        };
        var last = new ViewObserver(new NodeDirectory(spec), new View(1));
        Simulation.Run(spec, [last]);
        string text = Explain(spec, last.Facts.HighestView.Value) + Explain(spec, last.Facts.HighestView.Value - 1);
        Assert.That(text, Does.Contain("Consensus is stalled in this view. A TC needs "
            + "timeout objects with a total weight of 467 of 700; no node receives more than "));
        Assert.That(text, Does.Match("builds no QC: it receives . of them. Its votes have a weight of [0-4](00)?; "
            + "a QC needs 467 of 700."));
        Assert.That(Explain(Calm, Lost), Does.Not.Contain("is stalled"));
    }

    [Test]
    public void Lost_messages_are_named()
    {
        int leader = LeaderOf(Calm, Lost);
        int victim = (leader + 1) % 7;
        RunSpec spec = Calm with
        {
            Sync = null,
            LinkFaults = [new LinkFault.Cut(new Window(SimTime.Zero, SimTime.Never), new NodeSet(7, [leader]),
                new NodeSet(7, [victim]))],
        };
        Assert.That(Explain(spec, Lost), Does.Contain("6 of 7 nodes incorporate the block").And.Contain(
            $"Block missing at {Name(spec, victim)}: the proposal was lost, or the node was offline."));
    }

    [Test]
    public void A_view_that_nobody_reached_has_no_start() =>
        Assert.That(Observe(Calm, 5_000).Facts.Start, Is.Null);

    [Test]
    public void Watching_messages_changes_no_digest_and_each_copy_ends_once()
    {
        RunSpec spec = Silenced(Lost) with { Processing = Some.Mainnet().Processing };
        var watcher = new Watcher();
        RunResult watched = Simulation.Run(spec, [watcher]);
        Assert.That(watched.Digest, Is.EqualTo(Simulation.Run(spec, []).Digest));
        Assert.That(watcher.Count[DeliveryStage.Arrived] + watcher.Count[DeliveryStage.Spared],
            Is.EqualTo(watched.Deliveries));
        Assert.That(watcher.Count[DeliveryStage.Dropped], Is.GreaterThan(10));
        Assert.That(watcher.Count[DeliveryStage.Sent], Is.GreaterThanOrEqualTo(
            watcher.Count[DeliveryStage.Arrived] + watcher.Count[DeliveryStage.Dropped]));
        Assert.That(watcher.Count, Does.Not.ContainKey(DeliveryStage.Lost));
    }

    /// <summary>A world in which the leader of a view, who leads none of the views around it, never starts.</summary>
    private static RunSpec Silenced(ulong view)
    {
        for (ulong seed = 1; ; seed++)
        {
            RunSpec spec = Some.World(views: 40, seed: seed);
            int silent = LeaderOf(spec, view);
            if (Enumerable.Range(1, 14).Count(v => LeaderOf(spec, (ulong)v) == silent) > 1) continue;
            return spec with
            {
                NodeFaults = [new NodeFault.Crash(new Window(SimTime.Zero, SimTime.Never), new NodeSet(7, [silent]))],
            };
        }
    }

    private static string Leader(RunSpec spec, ulong view) => Name(spec, LeaderOf(spec, view));

    private static int LeaderOf(RunSpec spec, ulong view) =>
        new NodeDirectory(spec).LeaderOf(new View(view))!.Value.Index;

    private static string Name(RunSpec spec, int node) =>
        $"{spec.Nodes[node].Name} ({spec.Network.Regions[spec.Nodes[node].Region]})";

    private static ViewObserver Observe(RunSpec spec, ulong view)
    {
        var observer = new ViewObserver(new NodeDirectory(spec), new View(view));
        Simulation.Run(spec, [observer]);
        return observer;
    }

    private static string Explain(RunSpec spec, ulong view) =>
        string.Join('\n', Explanation.Describe(Observe(spec, view).Facts));

    private sealed class Watcher : INetworkProbe
    {
        public SortedDictionary<DeliveryStage, long> Count { get; } = [];

        public void On(in TraceEvent entry)
        {
        }

        public void On(in DeliveryEvent passage) => Count[passage.Stage] = Count.GetValueOrDefault(passage.Stage) + 1;
    }
}
