namespace FlowSim.Tests.Scenarios;

/// <summary>The key <c>leaders</c> of an epoch.</summary>
public sealed class LeaderFormatTests
{
    private static readonly int[] Everyone = [0, 1, 2, 3, 4, 5, 6];

    [Test]
    public void Leaders_are_drawn_by_weight_unless_they_take_turns()
    {
        Assert.That(Plan.Of(Written.Load(Written.Good))[0].Spec.LeadersInTurn, Is.Null);
        Assert.That(SpecsOf("weighted-random")[0].LeadersInTurn, Is.Null);
        Assert.That(SpecsOf("[consensus-003, consensus-001]")[0].LeadersInTurn, Is.EqualTo(new[] { 2, 0 }));
        RunSpec[] robin = SpecsOf("round-robin");
        Assert.That(robin.Select(spec => spec.LeadersInTurn), Is.All.EquivalentTo(Everyone));
        Assert.That(robin[0].LeadersInTurn, Is.Not.EqualTo(robin[1].LeadersInTurn), "the seed draws the order");
        Assert.That(robin[0].LeadersInTurn, Is.EqualTo(robin[3].LeadersInTurn), "and all sets meet the same");
    }

    [Test]
    public void They_lead_one_view_each_and_begin_again()
    {
        RunSpec spec = SpecsOf("[consensus-003, consensus-001, consensus-005]")[0];
        List<int> published = [];
        Simulation.Run(spec, [new Listener(entry =>
        {
            if (entry.Notice is Notice.Published) published.Add(entry.Node.Index);
        })]);
        Assert.That(published.Take(6), Is.EqualTo(new[] { 0, 4, 2, 0, 4, 2 }), "the root block took the first view");
        Assert.That(published, Has.Count.GreaterThan(90));
    }

    [TestCase("[consensus-003, consensus-1]",
        "s.yaml:14:76: there is no consensus node 'consensus-1'; allowed: consensus-001, consensus-002, ")]
    [TestCase("in-turn",
        "s.yaml:14:60: 'in-turn' is not a leader selection rule; allowed: weighted-random, round-robin")]
    public void A_mistake_is_told_with_its_place(string leaders, string message)
    {
        using Written files = new Written().With("s.yaml", With(leaders));
        Assert.That(files.Mistake(), Does.StartWith(message));
    }

    private static RunSpec[] SpecsOf(string leaders) =>
        [.. Plan.Of(Written.Load(With(leaders))).Select(run => run.Spec)];

    private static string With(string leaders) =>
        Written.Edited("behind-schedule: 0s }", $"leaders: {leaders} }}");
}
