using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Scenarios;

/// <summary>Strategies against cases in a scenario, from the file to the tables.</summary>
public sealed class GridFormatTests
{
    /// <summary>Its line 19 is the grid's.</summary>
    internal const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Who comes back wrong?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.5 } ] }
              operators: { downtime: 5s }
            seeds: 1..2
            duration: { time: 40s }
            sets:
              - name: base
            grid:
              role: execution
              sensitivities: [1, 0]
              strategies:
                - name: hcu
                  protocol:
                    governance:
                      - { at: 1s, freeze-period: 5 }
                      - { at: 2s, version-boundary: { height: 40, version: 0.42.0 } }
                  upgrade: { strategy: { name: hcu } }
                - { name: rolling, upgrade: { specified: [ { image: new, from-height: 40 } ] } }
              cases:
                - { name: calm }
                - name: early
                  class: upgraded-early
                  upgrade: { mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 5s, image: new } ] }
                - { name: away, class: restarted-unchanged, of: { nodes: [execution-003] },
                    faults: [ { crash: { nodes: [execution-003] }, during: 5s..10s } ] }
              scoreboard:
                - { name: held, all: [ { case: early, metric: upgraded-early-exposed, max: 0 } ] }
        """;

    [Test]
    public void Every_strategy_meets_every_case_at_every_sensitivity_under_all_seeds()
    {
        IReadOnlyList<PlannedRun> runs = Plan.Of(Written.Load(Text));
        Assert.That(runs.Where(run => run.Spec.Seed == 1).Select(run => run.Set.Name), Is.EqualTo(new[]
        {
            "hcu+calm+1", "hcu+calm+0", "hcu+early+1", "hcu+early+0", "hcu+away+1", "hcu+away+0",
            "rolling+calm+1", "rolling+calm+0", "rolling+early+1", "rolling+early+0", "rolling+away+1",
            "rolling+away+0",
        }));
        Assert.That(runs, Has.Count.EqualTo(24));
        Assert.That(runs.Where(run => run.Spec.Seed == 1).Select(run => run.Id), Is.Unique);
        RunSpec Spec(string set) => runs.First(run => string.Equals(run.Set.Name, set, StringComparison.Ordinal)).Spec;
        Assert.That(Spec("hcu+calm+1").Upgrade!.Strategy, Is.EqualTo(new HeightCoordinatedUpgrade()));
        Assert.That(Spec("rolling+calm+1").Upgrade!.Strategy, Is.EqualTo(new RollingUpgrade()));
        Assert.That(Spec("hcu+calm+1").Protocol!.Governance, Has.Count.EqualTo(2));
        Assert.That(Spec("rolling+calm+1").Protocol!.Governance, Is.Empty);
        Assert.That(Spec("rolling+early+0").Upgrade!.Acts, Has.Count.EqualTo(1));
        Assert.That(Spec("rolling+away+0").NodeFaults, Has.Count.EqualTo(1));
        Assert.That(Spec("rolling+calm+0").Upgrade!.Images[1].Behaviours[0].Behaviour,
            Is.EqualTo(new Behaviour(FlowSim.Kernel.Mix64.OfText("metering"), 0)), "the grid's, not the image's");
    }

    [Test]
    public void A_case_can_have_images_without_their_bugs()
    {
        string text = Text.Replace("sensitivity: 0.5 } ] }", "sensitivity: 0.5 } ], "
                + "bugs: [ { name: slip, chance: 0.002 } ] }", StringComparison.Ordinal)
            .Replace("- { name: calm }", "- { name: calm, bug-chance: 0 }", StringComparison.Ordinal);
        ILookup<string, long> chances = Plan.Of(Written.Load(text)).ToLookup(run => run.Set.Name,
            run => run.Spec.Upgrade!.Images[1].Bugs[0].ChancePerBillion, StringComparer.Ordinal);
        Assert.That(chances["hcu+calm+1"], Is.All.Zero);
        Assert.That(chances["hcu+early+1"], Is.All.EqualTo(2_000_000));
    }

    [TestCase("run")]
    [TestCase("compare")]
    public void A_grid_is_run_and_shown(string verb)
    {
        using Tiny tiny = new(Text);
        (int code, string output, string error) = tiny.Call(verb, "--workers", "1");
        using (Assert.EnterMultipleScope())
        {
            Assert.That(code, Is.EqualTo(ExitCode.Ok));
            Assert.That(error, Does.Match(@"^tiny: note: hcu\+calm\+1: 3 execution nodes will exit as outdated.*\n\z"));
            Assert.That(tiny.DerivedFiles().Keys, Is.EqualTo(new[]
            {
                "all-runs.csv", "divergence-cases.csv", "divergence-groups.csv", "divergence-rates.csv",
                "divergence.csv", "divergence.md", "estimates.csv", "grid.csv", "grid.md", "latency-stages.csv",
                "result.json", "rollout-impact.csv", "runs.csv", "scoreboard.csv",
            }));
            string tables = File.ReadAllText(Path.Combine(tiny.Derived, "grid.md"));
            Assert.That(tables, Does.Match(
                @"\| early +\| upgraded-early +\| 2 of 2 \(100%; 95% CI 16 to 100%\) +\| \d+ of \d+ \(100%"));
            Assert.That(tables, Does.Match(@"\| away +\| restarted-unchanged at execution-003 +"
                + @"\| 0 of 4 \(0%; 95% CI 0 to 84%\) +\| 0 of 2 \(0%; 95% CI 0 to 84%\) +\|"));
            Assert.That(output, Does.Contain("[divergence]"));
            Assert.That(output, Does.Match(@"'held' +0 of 2 +0 of 2\n"));
            Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "grid.csv")).Count(), Is.EqualTo(13));
        }

        var answered = Answered.Of(tiny);
        Assert.That(answered.Result.Findings.Where(one => one.Code is "divergence").Select(one => one.Scope.Set),
            Is.EqualTo(["hcu+early+1", "rolling+calm+1", "rolling+early+1", "rolling+away+1"]));
        Assert.That(ResultText.Of(answered.Result).Findings.Where(one => one.HasRunCounts)
            .SelectMany(one => one.Occurrences).Select(one => one.Evidence.OfRuns),
            Is.All.EqualTo(2), "no count is summed over cells");
    }

    [TestCase("sensitivities: [1, 0]", "sensitivities: [0, 1]",
        "s.yaml:21:22: list the sensitivities in descending order")]
    [TestCase("    seeds: 1..2", "    calm-from: 8s\n    seeds: 1..2",
        "s.yaml:37:68: 5s..10s ends after calm-from, 8s")]
    [TestCase("name: rolling,", "name: hcu,", "s.yaml:29:19: two strategies are called 'hcu'; rename one")]
    [TestCase("name: away,", "name: calm,", "s.yaml:35:19: two cases are called 'calm'; rename one")]
    [TestCase("      scoreboard:\n", "      scoreboard:\n"
        + "        - { name: held, all: [ { case: calm, metric: execution-lost, max: 9 } ] }\n",
        "s.yaml:39:19: two criteria are called 'held'; rename one")]
    [TestCase("class: upgraded-early", "class: rj13", "s.yaml:33:18: 'rj13' is not a class of node starts; ")]
    [TestCase("of: { nodes: [execution-003] },\n", "of: { nodes: [execution-004] },\n",
        "s.yaml:35:67: there is no node 'execution-004'; ")]
    [TestCase("of: { nodes: [execution-003] },\n", "of: { count: 1 },\n",
        "s.yaml:35:57: 'count', 'share' and 'cluster' would select different nodes for each seed; ")]
    [TestCase("case: early,", "case: erly,", "s.yaml:38:40: there is no case 'erly'; allowed: calm, early, away (did")]
    [TestCase("      - name: base", "      - name: base\n      - name: other",
        "s.yaml:19:15: a grid generates its own parameter sets; keep one set as their base")]
    [TestCase("[ { image: new, from-height: 40 } ] } }", "[ { image: nwe, from-height: 40 } ] } }",
        "s.yaml:29:61: there is no image 'nwe'; ")]
    [TestCase("nodes: [execution-003] }, at: 5s, image: new", "nodes: [execution-004] }, at: 5s, image: new",
        "s.yaml:34:61: there is no node 'execution-004'; ")]
    [TestCase("- name: hcu\n          protocol:", "- name: hcu\n          protcol:",
        "s.yaml:24:11: unknown key 'protcol' in a grid strategy; ")]
    public void A_mistake_is_one_line_with_its_place(string from, string to, string message)
    {
        string edited = Text.Replace(from, to, StringComparison.Ordinal);
        Assert.That(edited, Is.Not.EqualTo(Text), "the edit must change something");
        using Written files = new Written().With("s.yaml", edited);
        Assert.That(files.Mistake(), Does.StartWith(message));
    }

    [Test]
    public void Sensitivities_need_images_that_differ()
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(Written.Load(Text.Replace(
            ", behaviours: [ { name: metering, sensitivity: 0.5 } ]", "", StringComparison.Ordinal))));
        Assert.That(plan.ToString(), Does.Contain(
            "  warning: 'grid.sensitivities' has no effect, as no image has 'behaviours', so all execute identically; "
            + "add 'behaviours: [ { name: new, sensitivity: 1 } ]' to the new image. [no-effect]\n"));
    }

    [Test]
    public void A_grid_has_no_expectations_and_is_no_map()
    {
        using Written expecting = new Written().With("s.yaml",
            Text + "\n    expect:\n      - { metric: finality-p50, max: 9 }\n");
        Assert.That(expecting.Mistake(),
            Does.EndWith("a grid does not support 'expect'; put the condition in its 'scoreboard'"));
        string axis = "name: offline, share: [0%, 50%], fault: { crash: { role: consensus }, during: 0s.. }";
        using Written mapped = new Written().With("s.yaml", Text + $"\n    map:\n      x: {{ {axis} }}\n"
            + $"      y: {{ {axis} }}\n      outcome: {{ metric: lost-views, max: 1 }}\n");
        Assert.That(mapped.Mistake(), Does.EndWith("a scenario cannot have both 'map' and 'grid'; remove one"));
    }
}
