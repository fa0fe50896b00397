using static FlowSim.Tests.Divergence.SmallUpgrade;

namespace FlowSim.Tests.Divergence;

/// <summary>Without bugs, restores and joiners a correct plan never diverges. Each seed draws another plan: version
/// numbers, one upgrade or two, waves, and random restarts of every role.</summary>
public sealed class CorrectPlanTests
{
    private const int Plans = 12;

    /// <summary>Ascending; a pre-release comes before its release.</summary>
    private static readonly string[] Versions =
    [
        "0.9.0", "0.41.0", "0.41.9", "0.41.10", "0.42.0-alpha", "0.42.0-rc.2", "0.42.0-rc.10", "0.42.0", "0.42.1",
        "0.43.0-rc.1", "0.43.0", "1.0.0-rc.1", "1.0.0", "1.10.0", "2.0.0+build.7", "10.0.0",
    ];

    private static readonly string[] Waves =
    [
        "", ", waves: [ { canaries: 1, soak: 3s }, { rest: true } ]",
        ", waves: [ { share: 50%, soak: 5s }, { rest: true } ]", ", max-offline: 50%", ", lead: 10s",
    ];

    private static readonly string[] Roles = ["consensus", "collection", "execution", "verification", "access"];

    [Test]
    public void By_height([Range(1, Plans)] int seed)
    {
        Random random = new(seed);
        int upgrades = 1 + (seed % 2);
        int[] places = [.. Enumerable.Range(0, Versions.Length).OrderBy(_ => random.Next()).Take(upgrades + 1).Order()];
        List<string> governance = ["{ at: 1s, freeze-period: 10 }"];
        List<string> images = [];
        for (int i = 1; i <= upgrades; i++)
        {
            string minimum = Versions[random.Next(places[i - 1] + 1, places[i] + 1)];
            governance.Add($"{{ at: {10 + i}s, version-boundary: {{ height: {(150 * i) - random.Next(60, 90)}, "
                + $"version: {minimum} }} }}");
            images.Insert(random.Next(images.Count + 1),
                $"{{ name: v{i}, version: {Versions[places[i]]}, behaviours: [ {Behaviour(random, i)} ] }}");
        }

        string releases = "{ image: v1, at: 0s }" + (upgrades > 1 ? ", { image: v2, at: 150s }" : "");
        AssertNoDivergence(seed, upgrades, governance, "strategy: { name: hcu, verifiers: like-execution }, "
            + $"images: [ {{ name: v0, version: {Versions[places[0]]} }}, {string.Join(", ", images)} ], "
            + $"releases: [ {releases} ], rollouts: [ {Rollouts(random, "v1", "consensus", "collection", "access")} ], "
            + Operators(random));
    }

    /// <remarks>The software's own version numbers decide nothing here, so they may even fall.</remarks>
    [Test]
    public void By_protocol_version([Range(1, Plans)] int seed)
    {
        Random random = new(seed);
        int upgrades = 1 + (seed % 2);
        List<string> governance = [];
        List<string> behaviours = [];
        for (int i = 1; i <= upgrades; i++)
        {
            governance.Add($"{{ at: {(130 * i) - 120}s, protocol-version: {{ version: {2 + i}, "
                + $"view: {(160 * i) - random.Next(30, 70)} }} }}");
            behaviours.Add(Behaviour(random, i, $", protocol-version: {2 + i}"));
        }

        string[] early = [.. Roles.Where(role => role is "consensus" || random.Next(4) > 0)];
        AssertNoDivergence(seed, upgrades, governance, "strategy: { name: protocol-version }, images: [ "
            + $"{{ name: old, version: {Pick(random, Versions)}, protocol-versions: [{random.Next(3)}, 2] }}, "
            + $"{{ name: new, version: {Pick(random, Versions)}, behaviours: [ {string.Join(", ", behaviours)} ], "
            + $"protocol-versions: [{random.Next(3)}, {2 + upgrades + Pick(random, [0, 1, 900])}] }} ], "
            + $"releases: [ {{ image: new, at: 0s }} ], rollouts: [ {Rollouts(random, "new", early)} ], "
            + Operators(random));
    }

    [Test]
    public void Rolling_if_no_chunk_is_affected([Range(1, Plans)] int seed)
    {
        Random random = new(seed);
        string behaviours = Pick(random, ["", "{ name: idle, sensitivity: 0 }"]);
        AssertNoDivergence(seed, 1, [], $"images: [ {{ name: old, version: {Pick(random, Versions)} }}, "
            + $"{{ name: new, version: {Pick(random, Versions)}, behaviours: [ {behaviours} ] }} ], "
            + $"specified: [ {{ image: new, from-height: {random.Next(20, 100)} }} ], "
            + $"rollouts: [ {Rollouts(random, "new", Roles)} ], {Operators(random)}");
    }

    private static void AssertNoDivergence(int seed, int upgrades, List<string> governance, string upgrade)
    {
        string text = Text(string.Join(", ", governance), upgrade, 40 + (130 * upgrades), (ulong)seed);
        Measurement run = Measured(text);
        Assert.That((run["manifest-restarts"], run["diverged-nodes"], run["upgrades-passed"]),
            Is.EqualTo((0, 0, upgrades)), text);
        Assert.That(run.Starts.Where(start => start.HasDiverged), Is.Empty, text);
        Assert.That(run.Starts.Count(start => start.IsNotable), Is.GreaterThanOrEqualTo(14), text);
        Assert.That(run["history-wrong"], Is.Not.Null, $"blocks beyond every change are sealed\n{text}");
        Assert.That(Notes(text), Does.Not.Contain("diverge").And.Not.Contain("the transaction"), text);
    }

    private static string Behaviour(Random random, int number, string condition = "") =>
        $"{{ name: rules-{number}, sensitivity: {Pick(random, ["1", "0.3"])}{condition} }}";

    /// <remarks>They begin when governance's first transactions are sealed, which restarts could lose or delay.
    /// </remarks>
    private static string Rollouts(Random random, string image, params string[] roles) =>
        string.Join(", ", roles.Select(
        role => $"{{ image: {image}, of: {{ role: {role} }}, from: {random.Next(28, 45)}s, "
            + $"window: {random.Next(5, 20)}s{Pick(random, Waves)} }}"));

    private static string Operators(Random random) =>
        $"operators: {{ downtime: {random.Next(1, 4)}s, swap-delay: {random.Next(2, 12)}s, "
        + string.Join(", ", Roles.Select(role => $"{role}-crash-every: {Pick(random, [5, 15])}m")) + " }";

    private static T Pick<T>(Random random, T[] among) => among[random.Next(among.Length)];
}
