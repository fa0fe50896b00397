using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Studies.ObservationPeriodTests;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>What the rates of a study rest on is the same for all strategies, and is printed.</summary>
public sealed class StudyAssumptionTests
{
    [TestCase("", "reaches a node's disk only at its upgrade")]
    [TestCase("rollout: { staged: 3m }", "is on all disks 3 min before activation")]
    [TestCase("strategies: rolling, rollout: { staged: 3m }", "is on all disks 3 min before the rollout ends")]
    public void A_study_says_when_the_new_image_reaches_the_disk(string study, string words) =>
        Assert.That(Runs(study)[0].Scenario.StudyAssumptions, Has.Some.Contain(words));

    [TestCase("mainnet-2025", ", execution: 6, verification: 5",
        "Rates hold only for 6 execution and 5 verification nodes (3 verifiers per chunk); mainnet-2025 has 7 and 84.")]
    [TestCase("mainnet-2026", ", execution: 3",
        "Rates hold only for 3 execution and 19 verification nodes (3 verifiers per chunk); "
        + "mainnet-2026 has 7 and 19.")]
    [TestCase("mainnet-2026", "",
        "7 execution and 19 verification nodes (3 verifiers per chunk), as in mainnet-2026; the 19 is an assumption.")]
    public void A_study_says_for_which_node_counts_its_rates_hold(string profile, string counts, string sentence) =>
        Assert.That(ScenarioFile.Of("s.yaml", Text("", $"nodes: {{ consensus: 8, collection: 2, access: 2{counts} }}")
            .Replace("mainnet-2025", profile, StringComparison.Ordinal)).Scenarios[0].StudyAssumptions,
            Has.Member(sentence));

    /// <summary>An early joiner with the new image diverges at the first affected chunk. Governance transactions give
    /// the strategies different blocks. Without other transactions, those have the same numbers of chunks.</summary>
    [Test]
    [Long]
    public void All_strategies_meet_the_same_affected_chunks()
    {
        ulong[][] heights = [.. Runs("strategies: [hcu, rolling], change: { chunks-affected: 9% }, rollout: { over: "
            + "90s }, joiners: { share: 10%, on-old-image: 0% }", "seeds: 1..12",
            "pipeline: { workload: { rate: 0.001 } }")
            .Where(run => run.Spec.Nodes.Any(node => node is { Role: Role.Execution, FirstEpoch: 1 }))
            .GroupBy(StrategyOf, StringComparer.Ordinal)
            .Select(strategy => strategy.Select(run => Measured(run).Divergence!.Cases
                .Single(one => one is { Role: Role.Execution, Kind: CaseKind.Join }).Divergence!.Height).ToArray())];
        Assert.That(heights[1], Is.EqualTo(heights[0]));
        Assert.That(heights[0].Distinct().Count(), Is.GreaterThan(2), "seeds differ");
    }

    [Test]
    public void A_scenario_with_its_own_upgrade_keeps_its_draws_and_its_reference()
    {
        var file = ScenarioFile.Of("s.yaml", Text("strategies: rolling"));
        string plain = Regex.Replace(ExpandedFile.TextOf(file, file.Scenarios),
            "(affected-chunks: by-height|reference: network),?", "");
        Assert.That(Plan.Of(file)[0].Spec.Upgrade,
            Has.Property(nameof(UpgradeSpec.DrawsChunksByHeight)).True
                .And.Property(nameof(UpgradeSpec.HasNetworkReference)).True);
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", plain))[0].Spec.Upgrade,
            Has.Property(nameof(UpgradeSpec.DrawsChunksByHeight)).False
                .And.Property(nameof(UpgradeSpec.HasNetworkReference)).False);
    }

    [Test]
    public void With_flow_gos_stop_an_old_node_diverges_on_the_first_block_of_the_new_version()
    {
        PlannedRun run = Runs("strategies: protocol-version, old-image-stops: one-block-later, "
            + "change: { chunks-affected: 100% }, rollout: { over: 90s, never: 70% }")[0];
        Measurement measured = Measured(run);
        DivergenceCase[] old =
            [.. measured.Divergence!.Cases.Where(one => one is { Role: Role.Execution, Kind: CaseKind.OldVersion })];
        Assert.That(old.Select(one => one.Divergence?.Height),
            Is.Not.Empty.And.All.EqualTo(measured.Upgrade!.Changes[0].Height));
        Assert.That(run.Scenario.StudyAssumptions, Has.Some.Contain("as in flow-go"));
    }

    [Test]
    public void The_stop_has_a_note_without_its_strategy() => Assert.That(
        Warnings(Runs("strategies: hcu, old-image-stops: one-block-later")).Single(), Does.Contain("applies only to"));
}
