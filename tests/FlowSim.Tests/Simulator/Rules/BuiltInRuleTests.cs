namespace FlowSim.Tests.Rules;

/// <summary>What the built-in rules gain and cost, by closed forms.</summary>
public sealed class BuiltInRuleTests
{
    private static readonly SimDuration View800 = SimDuration.FromMilliseconds(800);

    [TestCase("broadcast-qc", false)]
    [TestCase("flow-go", true)]
    public void The_failed_views_are_those_of_offline_leaders_and_in_flow_go_also_those_before(
        string rule, bool losesVotes)
    {
        RunSpec spec = (Some.World(10, views: 500) with { Network = Some.Network(SimDuration.Zero) })
            .Without(8, 9).Under(rule);
        ulong[] finalized = [.. spec.Trace().FinalizedBy(0).Select(entry => entry.Block.View.Value)];
        var drawn = new NodeDirectory(spec);
        ulong[] views = [.. Enumerable.Range(1, (int)finalized[^1]).Select(view => (ulong)view)];

        Assert.That(views.Except(finalized),
            Is.EqualTo(views.Where(view => IsOffline(view) || (losesVotes && IsOffline(view + 1)))));
        Assert.That(views.Count(IsOffline), Is.GreaterThan(50));

        bool IsOffline(ulong view) => drawn.LeaderOf(new View(view))!.Value.Index >= 8;
    }

    /// <summary>Without delays, a block's QC exists when the block is published, and its child follows a view later.
    /// So finality takes two views in flow-go, and one with the QC.</summary>
    [TestCase("flow-go", 2)]
    [TestCase("broadcast-qc", 2)]
    [TestCase("early", 1)]
    public void Finalizing_on_the_qc_saves_one_view_without_delays(string rule, int views)
    {
        List<TraceEvent> trace = Steady(SimDuration.Zero).Under(rule).Trace();
        Assert.That(Latencies(trace, 0), Is.All.EqualTo(View800.Times(views)));
        Assert.That(Latencies(trace, 7), Is.All.EqualTo(View800.Times(views)));
    }

    /// <summary>In flow-go a follower waits two views and one hop; with the QC, one view and three hops: proposal, vote
    /// and QC.</summary>
    [Test]
    public void With_delays_it_saves_a_view_less_the_two_hops_of_vote_and_qc()
    {
        SimDuration hop = SimDuration.FromMilliseconds(30);
        RunSpec spec = Steady(hop) with { LeadersInTurn = [0, 1, 2, 3, 4, 5, 6] };

        // A leader enters its view two hops after the parent's publication, and then waits.
        SimDuration view = View800 + hop.Times(2);
        Assert.That(Latencies(spec.Trace(), 7), Is.All.EqualTo(view.Times(2) + hop));
        Assert.That(Latencies(spec.Under("early").Trace(), 7), Is.All.EqualTo(view + hop.Times(3)));
    }

    [TestCase("flow-go", 6, 0)]
    [TestCase("finalize-on-qc", 6, 0)]
    [TestCase("broadcast-qc", 12, 6)]
    [TestCase("early", 12, 7)]
    public void Votes_and_qcs_are_counted_as_messages(string rule, int votesCast, int qcs)
    {
        RunSpec spec = (Steady(SimDuration.FromMilliseconds(30)) with { LeadersInTurn = [0, 1, 2, 3, 4, 5, 6] })
            .Under(rule);
        RunResult result = Simulation.Run(spec, []);
        double views = spec.Stop.View.Value;

        // The next leader's vote for itself is no message.
        Assert.That(result.Count(MessageKind.Vote) / views, Is.EqualTo(votesCast - 1).Within(2).Percent);
        Assert.That(result.Count(MessageKind.Certificate) / views, Is.EqualTo(qcs).Within(2).Percent);
    }

    [Test]
    public void A_qc_takes_the_check_of_a_vote_with_two_signatures_and_is_gossiped_like_a_block()
    {
        RunSpec spec = Some.World() with
        {
            Processing = Some.FreeProcessing with
            {
                VerifyVote = Quantiles.Constant(1_000),
                CheckSignature = Quantiles.Constant(70),
            },
        };
        ulong[] keys = [.. Enumerable.Range(0, 7).Select(node => (ulong)node)];
        var qc = new Message.Certificate(QuorumCertificate.Trusted(new View(1), default));
        Assert.That(new Processing([spec.Processing], [], spec.Nodes, keys, new KeyedRandom(1))
            .SubmitForCheck(SimTime.Zero, 0, 1, qc), Is.EqualTo(new SimTime(1_140)));
        Assert.That(Channels.Find(qc, Role.Access), Is.EqualTo(Channel.PushBlocks));
    }

    [Test]
    public void Reputation_keeps_flow_gos_run_while_no_leader_fails() => Assert.That(
        Simulation.Run(Some.World().Under("reputation"), []).Digest,
        Is.EqualTo(Simulation.Run(Some.World(), []).Digest));

    /// <summary>A failure counts once it is final, a few views later. Then the leader is skipped for 50 views.
    /// </summary>
    [Test]
    public void An_offline_leader_fails_again_only_after_its_penalty()
    {
        RunSpec spec = Some.World(7, views: 1_000).Without(6).Under("all");
        ulong[] finalized = [.. spec.Trace().FinalizedBy(0).Select(entry => entry.Block.View.Value)];
        ulong[] failed = [.. Enumerable.Range(1, (int)finalized[^1]).Select(view => (ulong)view).Except(finalized)];
        ulong[] gaps = [.. failed.Zip(failed.Skip(1), (first, next) => next - first)];

        Assert.That(gaps, Has.None.InRange(5, 50));
        Assert.That(gaps.Count(gap => gap > 50), Is.GreaterThan(10));
    }

    [Test]
    public void A_leader_that_votes_again_leads_again_before_its_penalty_is_over()
    {
        RunSpec spec = Some.World(4) with
        {
            NodeFaults = [new NodeFault.Crash(new Window(SimTime.Zero, SimTime.FromSeconds(60)), new NodeSet(4, [0]))],
        };
        List<TraceEvent> trace = spec.Under(new ConsensusRules { LeaderPenalty = 100_000 }).Trace();
        Block[] chain = [.. trace.FinalizedBy(1).Select(entry => entry.Block)];

        Assert.That(chain[^1].History!.Own.Get(new NodeId(0)), Has.Property("Count").Positive);
        Assert.That(chain.TakeLast(100).Count(block => block.Proposer.Index == 0), Is.GreaterThan(10));
    }

    /// <summary>Seven replicas and a follower. Leaders publish 800 ms after they enter their view.</summary>
    private static RunSpec Steady(SimDuration hop) => Some.World(views: 200) with
    {
        Nodes = [.. Some.Nodes(7), new NodeSpec("access-001", Role.Access, 100, 0, "operator")],
        Network = Some.Network(hop),
        Parameters = new Parameters(PacemakerConfig.ConsensusDefault with { MinTimeout = SimDuration.FromSeconds(5) },
            CruiseControlConfig.Default with { Enabled = false, FallbackProposalDelay = View800 }),
    };

    private static SimDuration[] Latencies(List<TraceEvent> trace, int node)
    {
        Dictionary<BlockId, SimTime> published = trace.Where(entry => entry.Notice is Notice.Published)
            .ToDictionary(entry => ((Notice.Published)entry.Notice).Block.Id, entry => entry.At);
        SimDuration[] all = [.. trace.FinalizedBy(node).Select(entry => entry.At - published[entry.Block.Id])];
        Assert.That(all, Has.Length.GreaterThan(150));
        return all;
    }
}
