namespace FlowSim.Tests.Scenarios;

/// <summary>The key <c>outages</c>.</summary>
public sealed class OutageFormatTests
{
    private const string Own = "outages: { of: { region: us-east-1 }, every: 1h, for: 30s }";

    [Test]
    public void A_scenario_takes_those_of_its_world_or_writes_its_own()
    {
        Outages ordinary = OutagesOf("outages: ordinary")!;
        Assert.That(ordinary.Nodes.Members.Length, Is.EqualTo(7), "consensus nodes");
        Assert.That(ordinary.Lasting, Is.EqualTo(SimDuration.FromSeconds(60)));
        Outages own = OutagesOf(Own)!;
        Assert.That((own.Every, own.Lasting), Is.EqualTo((SimDuration.FromSeconds(3600), SimDuration.FromSeconds(30))));
        Assert.That(own.Nodes.Members.Length, Is.InRange(1, 6));
        Assert.That(Plan.Of(Written.Load(Written.Good))[0].Spec.Outages, Is.Null);
    }

    [Test]
    public void They_are_no_planned_fault()
    {
        string bare = Written.Edited("    warmup-views: 10\n", "");
        ScenarioFile with = Written.Load(bare.Replace("    seeds:", "    outages: ordinary\n    seeds:",
            StringComparison.Ordinal));
        Assert.That(with.Scenarios[0].WarmupViews, Is.EqualTo(Written.Load(bare).Scenarios[0].WarmupViews));
        Assert.That(Plan.Of(with)[0].Spec.NodeFaults, Is.Empty);
    }

    [Test]
    public void A_world_without_a_known_week_says_so()
    {
        using Written files = new Written().With("s.yaml",
            With("outages: ordinary").Replace("mainnet-2024", "mainnet-2023", StringComparison.Ordinal));
        Assert.That(files.Mistake(), Does.Contain("the profile 'mainnet-2023' has no ordinary outage rate; write your "
            + "own, such as '{ of: { role: consensus }, every: 20h, for: 1m }'"));
    }

    [Test]
    public void Nodes_have_them_in_upgrades_too_beside_the_crashes_that_operators_count()
    {
        using Written files = new Written().With("s.yaml", UpgradeFormatTests.Good.Replace(
            "    seeds:", "    outages: ordinary\n    seeds:", StringComparison.Ordinal));
        RunSpec spec = Plan.Of(files.Load())[0].Spec;
        Assert.That(spec.Outages!.Lasting, Is.EqualTo(SimDuration.FromSeconds(60)));
        Assert.That(spec.Upgrade!.Operators.Crashes, Is.Not.Empty);
    }

    private static Outages? OutagesOf(string line) => Plan.Of(Written.Load(With(line)))[0].Spec.Outages;

    private static string With(string line) => Written.Edited("    seeds:", $"    {line}\n    seeds:");
}
