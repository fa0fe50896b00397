namespace FlowSim.Tests.Analysis;

/// <summary>Which sets keep to limits, and how it is said.</summary>
public sealed class ShortlistTests
{
    private const string Name = "mean-view-time";
    private static readonly MetricDefinition Metric = MetricCatalogue.Named(Name);

    /// <summary>Ten seeds spread by 0.1 s around each figure.</summary>
    private static readonly VariantRuns Calm = Runs("calm", ("slow", 3), ("middle", 2), ("fast", 1));

    private static readonly VariantRuns Storm = Runs("storm", ("slow", 3.2), ("middle", 2.2), ("fast", 2.2));

    [Test]
    public void A_set_is_out_where_its_interval_lies_beyond_a_limit_and_open_where_it_holds_it()
    {
        var limits = (Bound[])[new(new Limit(Metric, null, 2), null, [])];
        Shortlist list = Shortlist.Of(limits, [Calm]);
        Assert.That(list.Sets.Select(set => (set.Set, set.MeetsAllLimits, set.IsRuledOut)),
            Is.EqualTo(new[] { ("slow", false, true), ("middle", false, false), ("fast", true, false) }));
        Assert.That(JudgedBounds.Of(list, areListed: true).Breaches
                .Select(limit => (limit.Set, limit.State, limit.RareBreach!.Runs)),
            Is.EqualTo(new[] { ("slow", LimitState.Broken, 10), ("middle", LimitState.Unconfirmed, 5) }));
    }

    [Test]
    public void A_limit_holds_under_every_condition_unless_it_names_some()
    {
        Assert.That(Out(), Is.EqualTo(new[] { "slow", "middle", "fast" }));
        Assert.That(Out("calm"), Is.EqualTo(new[] { "slow" }));

        static string[] Out(params string[] conditions)
        {
            var limits = (Bound[])[new(new Limit(Metric, null, 2.1), null, conditions)];
            return [.. Shortlist.Of(limits, [Calm, Storm]).Sets
                .Where(set => set.IsRuledOut).Select(set => set.Set)];
        }
    }

    [Test]
    public void The_answer_is_the_best_set_within_the_limits()
    {
        Criteria criteria = Criteria.Default with { Decides = ["lost-views"] };
        var limits = (Bound[])[new(new Limit(MetricCatalogue.Named("lost-views"), 10, null), null, [])];
        VariantRuns calm = new("calm",
            [.. from set in ((string, double)[])[("none", 0), ("some", 20), ("many", 40)]
                from seed in Enumerable.Range(0, 10)
                select StudyTests.Run(set.Item1, (ulong)seed, null) with
                {
                    Values = [new MetricValue("lost-views", set.Item2 + 0.1 * seed)],
                }]);
        StudyComparison judged = StudyComparison.Of(calm.Runs, criteria) with
        {
            Shortlist = Shortlist.Of(limits, [calm]),
        };
        Assert.That(Decision.Of(judged).Winners, Is.EqualTo(new[] { "some" }));
    }

    [Test]
    public void A_limit_can_be_on_the_difference_from_a_set()
    {
        var limit = new Bound(new Limit(Metric, null, -0.5), "slow", []);
        Shortlist list = Shortlist.Of([limit], [Storm]);
        Assert.That(list.Sets.Select(set => set.MeetsAllLimits), Has.All.True);
        Assert.That(limit.Text, Is.EqualTo("mean-view-time − that of slow ≤ -0.5 s"));
        SetCheck check = BoundJudge.ForLimits.Judge(new Bound(new Limit(Metric, 0, null), "slow", []), "fast", Storm);
        Assert.That((check.Verdict is BoundVerdict.Missed, check.Estimate!.Value),
            Is.EqualTo((true, -1.0)).Within(1e-9));
    }

    private static VariantRuns Runs(string condition, params (string Set, double Value)[] sets) => new(condition,
        [.. from set in sets
            from seed in Enumerable.Range(0, 10)
            select StudyTests.Run(set.Set, (ulong)seed, set.Value + 0.01 * (seed - 4.5))]);
}
