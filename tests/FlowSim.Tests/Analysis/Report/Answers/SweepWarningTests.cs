using FlowSim.Tests.Divergence;
using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>What the warnings and stories of a sweep say about its sets and runs.</summary>
public sealed class SweepWarningTests
{
    [Test, Long]
    public void Problems_counts_each_set_and_names_the_factor()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Do older backups make more nodes diverge?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
                network: { broadcast: direct }
                pipeline: { workload: { rate: 0.1 } }
                processing: { load-state: 8s }
                seeds: 1..2
                sweep: { backup-age: [1s, 3m, 4m, 6m, 10m] }
                decides: [diverged-per-rejoin]
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 10% }
                  rollout: { roles: execution-and-verification, over: 1m }
                  verifiers: by-operator
                  drain: { window: 10s }
                  restores: { every: 10m, backup-age: 2m }

            """);
        tiny.AsTyped("run");
        IEnumerable<string> crashed = CsvRow.Read(tiny.Derived, AllRunsCsv.File)
            .Where(run => run.Number("symptom-crash-loop") > 0).CountBy(run => run["set"])
            .Select(set => FormattableString.Invariant($"{set.Key}: {set.Value}"));
        Assert.That(tiny.PartsShown().AffectedBy("crash-loop").Select(place => place.Replace("hcu ", "")).ToArray(),
            Is.EqualTo(crashed).And.Length.GreaterThan(1));
        Assert.That(tiny.LastResult!.Screen().Axis, Is.EqualTo("backup age"));
    }

    [Test]
    public void A_story_keeps_apart_restores_that_diverge_at_the_same_block()
    {
        const string Restore = "{ act: restore-backup, of: { nodes: [execution-003] }, at: 110s, backup: 40s, ";
        using Tiny tiny = new(UpgradeTexts.Restored.But(("execution: 4", "execution: 6"), ("1..2", "[2]"),
            (Restore, Restore.But(("003", "001, execution-002")) + "image: new }, " + Restore.But(("110s", "190s")))));
        string story = tiny.Call("explain").Output;
        Assert.That(string.Join(' ', story.Split('\n').Select(Trimmed)),
            Does.Match(@"-002 diverges at block \d+, after a restore[^.]*-001 at 125 s, execution-003 at 207 s\)"));

        static string Trimmed(string line) => line.Trim();
    }

    [Test]
    public void An_outage_that_is_a_lower_bound_says_so_beside_a_longer_one()
    {
        ScenarioResult result = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: tiny
                question: Which is better?
                profile: mainnet-2026
                nodes: { consensus: 4 }
                seeds: 1..1
                duration: { views: 100 }
                sets: [{ name: a }, { name: b }]
            """).Scenarios.Single();
        FindingText text =
            new(result, [Stall("a", new CensoredValue(300, CensoringKind.AtLeast)), Stall("b", 86_400)], true);
        Assert.That(HaltFindings.SayOutages(text).Text,
            Does.Contain("of a (at least 5 min)").And.Contain("of b (24 h)"));

        static Occurrence Stall(string set, CensoredValue seconds) =>
            new(new FindingScope(set, null), new(1, 1) { Cause = "finalization" })
            { Size = FormattedValue.Duration(seconds) };
    }
}
