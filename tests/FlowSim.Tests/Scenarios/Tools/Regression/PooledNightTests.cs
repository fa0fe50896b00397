using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace FlowSim.Tests.Scenarios;

/// <summary>A pool has all nights with the same inputs, and the verdict opens with its halts.</summary>
internal sealed class PooledNightTests : AcceptedNight
{
    private const string Slow = "hotstuff-min-timeout: 3s", Slower = "hotstuff-min-timeout: 4s";

    private string Folder => Path.Combine(Night.Results, "s");

    [Test]
    public void An_edit_leaves_the_pools_of_other_sets_and_undoing_it_restores_its_own([Values(27, 28)] int day)
    {
        Pool(27);
        Edit(Night.Scenario, Slow, Slower);
        Assert.That(Pool(day), Is.EqualTo(day == 27 ? "1 1 1" : "2 1 1"));
        Edit(Night.Scenario, Slower, Slow);
        Assert.That(Pool(29), Is.EqualTo(day == 27 ? "2 2 2" : "3 2 2"));
    }

    [Test]
    public void New_names_and_spellings_keep_the_pools_and_count_a_seed_once([Values(27, 28)] int day)
    {
        Pool(27);
        Edit(Night.Scenario, "name: tiny", "name: renamed");
        Edit(Night.Scenario, "slow", "patient");
        Edit(Night.Scenario, "800ms", "0.8s");
        Assert.That(Pool(day), Is.EqualTo(day == 27 ? "1 1 1" : "2 2 2"));
    }

    [Test]
    public void Missed_expectations_pool_only_under_equal_expectations()
    {
        Pool(27);
        Edit(Night.Scenario, "max: 1.5", "max: 1.6");
        Assert.That(Pool(28), Is.EqualTo("2 2 1"));
        Assert.That(Text("check.md"), Does.Match("missed an expectation: .*; from 1 of these nights"));
        Edit(Night.Scenario, "max: 1.6", "max: 1.5");
        Assert.That(Pool(29), Is.EqualTo("3 3 2"));
    }

    [Test]
    public void A_night_of_an_earlier_release_stays_in_its_pool_through_later_edits([Values(27, 28)] int day)
    {
        Pool(27);
        foreach (string path in Directory.GetFiles(Path.Combine(Folder, "history"), "*.json"))
        {
            JsonNode night = JsonNode.Parse(File.ReadAllText(path))!;
            foreach (JsonNode? set in night["scenarios"]![0]!["sets"]!.AsArray())
                Assert.That(set!.AsObject().Remove("runInputs") && set.AsObject().Remove("expectations"));
            File.WriteAllText(path, night.ToJsonString());
        }

        Check("--night", Date(day));
        Edit(Night.Scenario, "800ms", "0.8s");
        Check("--night", Date(day));
        Assert.That(Pool(29), Is.EqualTo("2 2 2"));
    }

    [Test]
    public void Every_format_opens_with_pooled_halts_and_the_check_passes([Values("0", "1")] string seeds)
    {
        Pool(27);
        Edit(Path.Combine(Folder, "history", $"{Date(27)}.json"), "\"events\": []", "\"events\": [\"halt\"]");
        (int code, string output, string error) = Check("--night", Date(28), "--new-seeds", seeds);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        string halts = seeds is "0" ? "1 of 1 pooled run halted" : "1 of 2 pooled runs halted";
        string opening = $"{halts} in set base; {halts} in set slow; unchanged: ";
        Assert.That(output, Does.Contain($"\n{opening}"));
        Assert.That(Text("check.md"), Does.StartWith($"### s.yaml: {opening}"));
        Assert.That((string?)JsonNode.Parse(Text("check.json"))!["answer"], Does.StartWith(opening));
        Assert.That(Text("../s.html"), Does.Contain($"Check of {Date(28)}: {opening}"));
        var junit = XDocument.Parse(Text("check.xml"));
        Assert.That(junit.Descendants("system-out").Select(element => element.Value), Has.Exactly(2).StartWith(halts));
        Assert.That(junit.Descendants("failure"), Is.Empty);
    }

    [Test]
    public void Halts_with_the_seeds_of_the_file_open_the_verdict_until_they_are_accepted()
    {
        Edit(Night.Scenario, "    sets:",
            "    faults: [ { crash: { role: consensus, count: 3 }, during: 10s.. } ]\n    sets:");
        Assert.That(Check("--accept", "halts").Output,
            Does.Contain("s.yaml: 4 of 4 runs with the file's seeds halted; "));
        Assert.That(Check().Output, Does.Contain("\nunchanged: "));
    }

    [Test]
    [Long]
    public void A_study_remembers_the_halts_of_an_earlier_night()
    {
        File.WriteAllText(Night.Scenario, """
            format: 2
            scenarios:
              - name: upgrade
                question: Does an upgrade without a drain end without a halt?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 2, execution: 3, verification: 5, access: 1 }
                pipeline: { workload: { rate: 1.6 }, switches: { required-construction-seal-approvals: 1 } }
                seeds: [1]
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 0.5% }
                  rollout: { roles: execution-and-verification, over: 1m }
                  verifier-restarts: { before: 5m, after: 5m }
                expect: [ { metric: halted, max: 0 } ]
            """);
        Check("--accept", "first");
        (int code, _, string error) = Check("--new-seeds", "1", "--night", "2027-02-10");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Contain("s.yaml: 1 of 1 pooled run halted; "));
        Edit(Night.Scenario, "rate: 1.6", "rate: 1.5");
        Check("--night", "2027-02-11");
        Assert.That(Text("check.md"), Does.Not.Contain("pooled run"));
        Edit(Night.Scenario, "rate: 1.5", "rate: 1.60");
        (code, string output, _) = Check("--new-seeds", "1", "--night", "2027-02-11");
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("\n1 of 2 pooled runs halted; unchanged: "));
    }

    private static string Date(int day) => FormattableString.Invariant($"2026-12-{day}");

    private string Text(string name) => File.ReadAllText(Path.Combine(Folder, name));

    /// <summary>Checks with one new seed, and returns the pooled runs behind the halts of each set, and then behind
    /// the second set's missed expectations.</summary>
    private string Pool(int day)
    {
        Check("--night", Date(day), "--new-seeds", "1");
        return string.Join(' ', NewSeedTests.Json(Folder, "pooled").Select(rate => rate["runs"]));
    }
}
