using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Studies.ObservationPeriodTests;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>What the rates of a study rest on is the same for all strategies, and is printed.</summary>
public sealed class StudyAssumptionTests
{
    [TestCase("", "reaches a node's disk only at its upgrade")]
    [TestCase("rollout: { staged: 3m }", "is staged on all disks ahead of time, by 3 min")]
    [TestCase("strategies: rolling, rollout: { staged: 3m }", "is staged on all disks ahead of time, by 3 min")]
    public void A_study_says_when_the_new_image_reaches_the_disk(string study, string words) =>
        Assert.That(Runs(study)[0].Scenario.Study!.Assumptions, Has.Some.Contain(words));

    [TestCase("mainnet-2025", ", execution: 6, verification: 5",
        "Rates hold only for 6 execution and 5 verification nodes (3 verifiers per chunk); mainnet-2025 has 7 and 84.")]
    [TestCase("mainnet-2026", ", execution: 3",
        "Rates hold only for 3 execution and 19 verification nodes (3 verifiers per chunk); "
        + "mainnet-2026 has 7 and 19.")]
    [TestCase("mainnet-2026", "",
        "7 execution and 19 verification nodes (3 verifiers per chunk), as in mainnet-2026; "
        + "the 7 and the 19 are assumptions.")]
    public void A_study_says_for_which_node_counts_its_rates_hold(string profile, string counts, string sentence) =>
        Assert.That(ScenarioFile.Of("s.yaml", Text("", $"nodes: {{ consensus: 8, collection: 2, access: 2{counts} }}")
            .Replace("mainnet-2025", profile)).Scenarios[0].Study!.Assumptions,
            Has.Member(sentence));

    [TestCase("nodes: { consensus: 8, collection: 2, access: 2 }",
        "8 of 94 consensus, 2 of 25 collection, 2 of 115 access")]
    [TestCase("nodes: { access: 2, execution: 5 }", null)]
    [TestCase("nodes: { consensus: 100, execution: 5 }", null)]
    public void A_reduced_study_says_so(string nodes, string? counts) => Assert.That(
        ScenarioFile.Of("s.yaml", Text("", nodes).Replace("mainnet-2025", "mainnet-2026"))
            .Scenarios[0].Study!.Assumptions
            .SingleOrDefault(line => line.StartsWith("Reduced", StringComparison.Ordinal)),
        counts is null ? Is.Null : Does.StartWith($"Reduced network: {counts} nodes."));

    [TestCase("chunk-alpha: 1", "1 (in own)")]
    [TestCase("upgrade-study: { rollout: { roles: execution-and-verification } }", "Under hcu (in own), only")]
    [TestCase("upgrade-study: { verifiers: like-execution }", "Under hcu (in usual), 'verifier-restarts' sets")]
    [TestCase("upgrade-study: { rollout: { late: { share: 30%, by: 2m } } }", "Late operators act 2 min (in own)")]
    [TestCase("upgrade-study: { old-image-stops: one-block-later }", "after (in own)")]
    public void An_input_of_one_set_is_told_with_that_set_in_either_order(string input, string words)
    {
        string own = $"{{ name: own, {input} }}", usual = "{ name: usual }";
        foreach (string sets in (string[])[$"sets: [{own}, {usual}]", $"sets: [{usual}, {own}]"])
        {
            Scenario study = Runs("restores: { backup-age: 20s }", sets)[0].Scenario;
            Assert.That(study.Study!.Assumptions, Has.Some.Contain(words), sets);
        }
    }

    /// <summary>An early joiner with the new image diverges at the first affected chunk. Governance transactions give
    /// the strategies different blocks, so only a chunk that one of them lacks can make the heights differ.</summary>
    [Test]
    [Long]
    public void All_strategies_meet_the_same_affected_chunks()
    {
        int agreeing = 0;
        foreach (IGrouping<ulong, PlannedRun> pair in Runs("strategies: [hcu, rolling], change: { chunks-affected: 5% "
            + "}, rollout: { over: 90s }, joiners: { on-old-image: 0% }", "seeds: 1..12")
            .Where(run => run.Spec.Nodes.Any(node => node is { Role: Role.Execution, FirstEpoch: 1 }))
            .GroupBy(run => run.Spec.Seed))
        {
            ((ulong height, ChunkCounts chunks), (ulong other, ChunkCounts others)) =
                (FirstWrong(pair.First()), FirstWrong(pair.Last()));
            ulong first = ulong.Min(height, other);
            if (height == other) agreeing++;
            else Assert.That(chunks.ByHeight[first], Is.Not.EqualTo(others.ByHeight[first]), pair.First().Name);
        }

        Assert.That(agreeing, Is.AtLeast(4));

        static (ulong, ChunkCounts) FirstWrong(PlannedRun run)
        {
            RunSpec spec = run.Spec with { Stop = new StopCondition(run.Spec.Stop.View, SimTime.FromSeconds(160)) };
            RunObserver observer = new(run.Key, spec, 0);
            ChunkCounts chunks = new();
            return (observer.Measure(Simulation.Run(spec, [observer, chunks])).Divergence!.Cases
                .Single(nodeCase => nodeCase is { Role: Role.Execution, Kind: CaseKind.Join }).Divergence!.Height,
                chunks);
        }
    }

    [Test]
    public void A_scenario_with_its_own_upgrade_draws_by_block_and_has_the_same_reference()
    {
        var file = ScenarioFile.Of("s.yaml", Text("strategies: rolling"));
        string plain = Regex.Replace(ExpandedFile.TextOf(file, file.Scenarios),
            "(affected-chunks: by-height|reference: network),?", "");
        Assert.That(Plan.Of(file)[0].Spec.Upgrade,
            Has.Property(nameof(UpgradeSpec.DrawsChunksByHeight)).True
                .And.Property(nameof(UpgradeSpec.HasNetworkReference)).True);
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", plain))[0].Spec.Upgrade,
            Has.Property(nameof(UpgradeSpec.DrawsChunksByHeight)).False
                .And.Property(nameof(UpgradeSpec.HasNetworkReference)).True);
    }

    [Test]
    public void With_flow_gos_stop_an_old_node_diverges_on_the_first_block_of_the_new_version()
    {
        PlannedRun run = Runs("strategies: protocol-version, old-image-stops: one-block-later, "
            + "change: { chunks-affected: 100% }, rollout: { over: 90s, never: 70% }")[0];
        Measurement measured = Measured(run);
        DivergenceCase[] old =
            [.. measured.Divergence!.Cases.Where(
                nodeCase => nodeCase is { Role: Role.Execution, Kind: CaseKind.OldVersion })];
        Assert.That(old.Select(nodeCase => nodeCase.Divergence?.Height),
            Is.Not.Empty.And.All.EqualTo(measured.Upgrade!.Changes[0].Height));
        Assert.That(run.Scenario.Study!.Assumptions, Has.Some.Contain("stops after the first block"));
    }

    [Test]
    public void The_stop_has_a_note_without_its_strategy() => Assert.That(
        Warnings(Runs("strategies: hcu, old-image-stops: one-block-later")).Single(), Does.Contain("has no effect"));

    private sealed class ChunkCounts : IProbe
    {
        public Dictionary<ulong, int> ByHeight { get; } = [];

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Executed { Result: var result })
                ByHeight[result.Height.Value] = result.Chunks.Count;
        }
    }
}
