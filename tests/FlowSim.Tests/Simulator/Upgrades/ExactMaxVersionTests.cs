using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Upgrades;

/// <summary><c>max-version: exact</c> in boundaries, studies and orderings.</summary>
public sealed class ExactMaxVersionTests
{
    private const string Restores = "restores: { every: 4m, backup-age: 20s..2m }";

    /// <summary>An old version and the next: a minor, a patch and two pre-release steps.</summary>
    private static readonly string[][] Steps =
    [
        ["0.44.15", "0.45.0"], ["0.44.7", "0.44.10"], ["0.33.29-patch.1", "0.33.29-patch.2"],
        ["0.45.0-rc.1", "0.45.0"],
    ];

    /// <summary>A compatible patch without a boundary, which one execution node gets.</summary>
    internal static string WithHotfix => Text("0.44.7", "0.44.10", "exact", 1,
        "{ act: swap, of: { nodes: [execution-001] }, at: 120s, image: hotfix }",
        ", { name: hotfix, version: 0.44.11, behaviours: [ { name: fix, sensitivity: 1 } ] }");

    [TestCase("0.44.10", "0.44.10", true)]
    [TestCase("0.44.10", "0.44.10+build.7", true)]
    [TestCase("0.44.10", "0.44.10-arm", true)]
    [TestCase("0.44.10-arm", "0.44.10-without-netgo-without-adx", true)]
    [TestCase("0.44.10-rc.1", "0.44.10-rc.1-arm", true)]
    [TestCase("0.44.10", "0.44.11-arm", false)]
    [TestCase("0.44.10", "0.44.10-rc.1", false)]
    [TestCase("0.44.10-rc.1", "0.44.10-rc.2", false)]
    [TestCase("0.44.10-rc.1", "0.44.10", false)]
    public void Only_builds_of_the_boundarys_release_fit(string boundary, string version, bool fits)
    {
        RunSpec spec = Plan.Of(Written.Load(Text("0.44.7", boundary, "exact", 1, "")))[0].Spec;
        Image image = spec.Upgrade!.Images[1] with { Version = SemanticVersion.Parse(version) };
        Assert.That(image.Fits(((ContractCall.SetBoundary)spec.Protocol!.Governance[^1].Call).Boundary),
            Is.EqualTo(fits));
        Assert.That(spec.Upgrade.Strategy.InitialRange!.Value.MaxVersion, Is.EqualTo("0.44.7"));
    }

    [TestCase("minor", "true", true)]
    [TestCase("minor", "exact", true)]
    [TestCase("patch", "true", false)]
    [TestCase("patch", "exact", true)]
    public void A_study_claims_a_zero_only_if_the_maximum_covers_its_release(string release, string cap, bool covers)
    {
        IReadOnlyList<PlannedRun> runs =
            SomeStudy.Runs($"strategies: hcu, change: {{ release: {release} }}, max-version: {cap}, {Restores}");
        Assert.That(StructuralZeros.Find([runs[0].Spec], Role.Execution, null, null),
            Is.EqualTo(covers ? StructuralZero.VersionRanges : null));
        Assert.That(SomeStudy.Warnings(runs).Where(note => note.Contains("'max-version: exact'")),
            covers ? Is.Empty : Is.Not.Empty);
    }

    [Test]
    public void An_earlier_boundary_that_allows_both_images_refutes_the_zero()
    {
        string text =
            Text("0.44.7", "0.44.10", "exact", 1, "{ act: swap, of: { role: execution }, at: 55s, image: new }");
        string wider = text.Replace("freeze-period: 10 },", "freeze-period: 10 }, "
            + "{ at: 10s, version-boundary: { height: 50, version: 0.44.7, max-version: true } },");
        Assert.That(ZeroOf(text), Is.EqualTo(StructuralZero.VersionRanges));
        Assert.That(ZeroOf(wider), Is.Null);

        static StructuralZero? ZeroOf(string file) =>
            StructuralZeros.Find([Plan.Of(Written.Load(file))[0].Spec], Role.Execution, null, null);
    }

    [TestCase("true", true)]
    [TestCase("exact", false)]
    public void In_an_ordering_only_an_exact_maximum_stops_a_patch_release(string cap, bool diverges)
    {
        OrderingArm arm = ScenarioFile.Of("s.yaml", $$"""
            format: 2
            scenarios:
              - { name: s, question: Why?, profile: mainnet-2026, seeds: [1], upgrade-study: {
                  strategies: [hcu], orderings: all, change: { release: patch }, max-version: {{cap}} } }
            """).Scenarios[0].Study!.OrderingArms.Single();
        Ordering early = new(Role.Execution, OrderingEvent.Upgrade, UpgradePeriod.BeforeActivation, true,
            UpgradePeriod.BeforeActivation);
        Assert.That(OrderingOutcomes.SimulateOutcome(arm, early),
            Is.EqualTo(diverges ? OrderingOutcome.Diverges : OrderingOutcome.Stops));
    }

    [Test]
    public void A_release_without_a_boundary_exits_and_is_replaced()
    {
        Measurement run = Simulate(WithHotfix);
        Assert.That(run.Starts.Where(start => start.Node is "execution-001").Select(start => start.Image),
            Is.EqualTo(["old", "new", "hotfix", "new"]));
    }

    /// <summary>The seed draws early swaps, a staged image with a crash, and a restore. With <c>true</c>, the same
    /// mistakes make nodes diverge unless the minor version rises.</summary>
    [Test, Long]
    public void No_execution_node_diverges([Range(0, 3)] int step)
    {
        (string old, string next) = (Steps[step][0], Steps[step][1]);
        for (int seed = 1; seed <= Sizes.Of(1, full: 5); seed++)
        {
            KeyedRandom.Purpose draws = new KeyedRandom((ulong)seed).For("mistakes").About((ulong)step);
            long Time(ulong key, int from, int until) => from + KeyedRandom.Below(draws.Draw(key), until - from);
            string mistakes = string.Create(CultureInfo.InvariantCulture, $$"""
                { act: swap, of: { role: execution, count: 2 }, at: {{Time(1, 3, 45)}}s, image: new },
                { act: stage, of: { role: verification, count: 1 }, at: 1s, image: new },
                { act: crash, of: { role: verification }, at: {{Time(2, 2, 60)}}s },
                { act: restore-backup, of: { role: execution, count: 1 }, at: {{Time(3, 100, 130)}}s,
                  backup: {{Time(4, 5, 60)}}s, image: new }
                """).ReplaceLineEndings(" ");
            Measurement run = Simulate(Text(old, next, "exact", seed, mistakes));
            Assert.That((run["diverged-nodes"], run["upgrades-passed"], run.UnsealedSince is null),
                Is.EqualTo((0, 1, true)), mistakes);
            if (seed == 1)
                Assert.That(Simulate(Text(old, next, "true", seed, mistakes))["diverged-nodes"] > 0,
                    Is.EqualTo(step > 0));
        }
    }

    private static Measurement Simulate(string text)
    {
        PlannedRun run = Plan.Of(Written.Load(text))[0];
        RunObserver observer = new(run.Key, run.Spec, 0);
        return observer.Measure(Simulation.Run(run.Spec, [observer, .. OracleCatalogue.All(run.Spec)]));
    }

    private static string Text(string old, string next, string cap, int seed, string mistakes, string images = "") =>
        string.Create(CultureInfo.InvariantCulture, $$"""
            format: 2
            scenarios:
              - name: exact
                question: Does a maximum version protect this upgrade?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
                seeds: [{{seed}}]
                duration: { time: 240s }
                {{RunbookWorld.QuickLoad}}
                pipeline: { clusters: 1, workload: { rate: 0.2 }, switches: { ledger: service } }
                protocol:
                  staking-views: 500
                  governance: [ { at: 1s, freeze-period: 10 },
                    { at: 20s, version-boundary: { height: 80, version: {{next}}, max-version: {{cap}} } } ]
                upgrade:
                  images: [ { name: old, version: {{old}} },
                    { name: new, version: {{next}}, behaviours: [ { name: fix, sensitivity: 1 } ] }{{images}} ]
                  strategy: { name: hcu }
                  releases: [ { image: new, at: 0s } ]
                  mistakes: [ {{mistakes}} ]
                  operators: { downtime: 3s, swap-delay: 10s }
            """);
}
