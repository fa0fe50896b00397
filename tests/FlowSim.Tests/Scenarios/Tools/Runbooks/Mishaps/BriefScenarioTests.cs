using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary><c>brief</c> on a scenario file.</summary>
internal sealed class BriefScenarioTests
{
    private const string TwoSets = "\nsets: [ { name: a }, { name: b, upgrade.rollouts.1.from: 100s, KI: 0.3 } ]";

    private const string StoppedRollout = """
        protocol:
          safety-threshold: 20
          governance: [ { at: 15s, protocol-version: { version: 3, view: 400 }, after-rollouts: true } ]
        upgrade:
          strategy: { name: protocol-version }
          images:
            - { name: old, version: 0.1.0, protocol-versions: [0, 2] }
            - { name: new, version: 0.2.0, protocol-versions: [0, 3], fails-to-start: { role: execution } }
          operators: { downtime: 5s }
          rollouts: [ { image: new, of: { role: execution }, from: 20s, one-by-one: { pause: 20s }, gate: exit } ]
        """;

    [TestCase("duration: 1m", "", "no scenario has an 'upgrade' or 'upgrade-study'")]
    [TestCase(TriedPlan.Hcu + TwoSets, "", "choose one with --set: a, b")]
    [TestCase(TriedPlan.Hcu + "\nduration: 165s", "", "too early to observe all steps")]
    [TestCase(TriedPlan.Hcu, "--window 5m", "--window plans the upgrade of a node list")]
    [TestCase(TriedPlan.Hcu, "--protocol-version 3", "the plan activates nothing at a view")]
    public void A_file_without_one_plan_is_refused_before_anything_is_written(string keys, string options, string why)
    {
        using TriedPlan plan = new(keys);
        (int code, string output) = plan.Brief(options.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(output, Does.Contain(why));
        Assert.That(plan.Files.PathOf("results"), Does.Not.Exist);
    }

    [Test]
    public void A_set_keeps_its_own_values()
    {
        using TriedPlan plan = new(TriedPlan.Hcu + TwoSets);
        Assert.That((plan.Extract("a").Start.TotalSeconds, plan.Extract("b").Start.TotalSeconds),
            Is.EqualTo((160, 100)));
    }

    [Test]
    public void Every_strategy_of_a_study_is_a_plan_whose_mishaps_can_be_planned(
        [Values("hcu", "protocol-version", "rolling", "spork", "beacon-flag", "compiled-height", "compiled-time",
            "component-versions", "when-ready")] string strategy)
    {
        using TriedPlan study = new($"upgrade-study: {{ strategies: [{strategy}], rollout: {{ staged: 1m }} }}");
        TestedPlan plan = study.Extract();
        MishapFile file = new(study.Files.PathOf("mishaps.yaml"), "");
        PlanMishap[] mishaps = [.. study.CatalogueOf(plan)];
        Assert.That(mishaps.Select(mishap => mishap.Name), Is.SupersetOf((string[])["execution-never", "bug"]));
        foreach (PlanMishap mishap in mishaps)
        {
            YamlMapping[] conditions = [.. ((YamlMapping?[])[mishap.Sizes[^1].Keys, mishap.Remedy])
                .OfType<YamlMapping>().Select((keys, index) => keys.With("name", $"c{index}"))];
            Assert.DoesNotThrow(() => Plan.Of(file.Parse(mishap.Scenario.With("conditions", conditions))), mishap.Name);
        }
    }

    [Test]
    public void A_plan_of_two_upgrades_is_refused()
    {
        using TriedPlan plan = new(TriedPlan.Hcu
            .Replace("0.2.0 } } ]", "0.2.0 } }, { at: 3m, version-boundary: { height: 400, version: 0.3.0 } } ]")
            .Replace("  operators:",
                "    - { name: next, version: 0.3.0, behaviours: [ { name: b, sensitivity: 1% } ] }\n  operators:"));
        Assert.That(() => plan.Extract(), Throws.TypeOf<ScenarioException>().With.Message.Contain("several releases"));
    }

    [Test]
    public void The_old_image_is_the_one_that_execution_nodes_run()
    {
        using TriedPlan plan = new(TriedPlan.Hcu
            .Replace("    - { name: new", "    - { name: patched, version: 0.1.1 }\n    - { name: new")
            + "\n  initial: [ { image: patched, of: { role: execution } } ]");
        Assert.That(plan.Extract().Old.Name, Is.EqualTo("patched"));
    }

    [Test]
    public void A_plan_that_draws_its_nodes_keeps_its_seed()
    {
        using TriedPlan plan = new(TriedPlan.StagedHcu.Replace("execution }", "execution, count: 1 }"), seed: 7);
        MishapTrial trial = plan.Try("early-restart", mishap => mishap with { DependsOnShare = false }).BySize[0];
        Assert.That(trial.Runs.Select(run => run.Key.Seed), Is.EqualTo((ulong[])[7]));
    }

    [Test]
    public void Old_rules_that_are_sealed_after_a_spork_are_a_harm()
    {
        using TriedPlan plan = new("""
            protocol: {}
            upgrade:
              images:
                - { name: old, version: 0.1.0 }
                - { name: new, version: 0.2.0, behaviours: [ { name: fix, sensitivity: 1 } ] }
              strategy: { name: spork, image: new, at: 60s, preparation: 20s }
              operators: { downtime: 10s, swap-delay: 20s }
            """);
        Assert.That(plan.Try("rollback", mishap => mishap with { Remedy = null }).BySize[0].Kind,
            Is.EqualTo(DamageKind.IncorrectSeal));
    }

    [Test]
    public void A_stall_does_not_hide_unverified_seals()
    {
        Damage[] harms = [new(DamageKind.Stall, "without sealing", 120), new(DamageKind.UnverifiedSeals, "unverified")];
        Assert.That(new MishapTrial("1", [(default, harms)]).Text,
            Is.EqualTo("2 min without sealing in 1 of 1 run, unverified in 1 of 1 run"));
    }

    [Test]
    public void The_epoch_of_a_compressed_study_outlasts_the_mishaps()
    {
        using TriedPlan study =
            new("upgrade-study: { strategies: [hcu], rollout: { over: 1h }, time-compression: 30 }");
        TestedPlan plan = study.Extract();
        Assert.That(plan.TimeOf(plan.Run.Spec.Protocol!.StakingViewsOf(0)).TotalSeconds, Is.GreaterThan(36_000));

        // A halted run would wait for the window's last height.
        Assert.That(study.CatalogueOf(plan).Select(mishap => mishap.Scenario.Find("divergence-window")), Is.All.Null);
    }

    [Test]
    public void Steps_have_the_real_heights_the_settings_and_the_lead_of_the_plan()
    {
        using TriedPlan moved = new(TriedPlan.Hcu.Replace("{ at: 15s, ",
                "{ at: 5s, version-boundary: { height: 150, version: 0.2.0 } }, { at: 9s, delete-boundary: 150 }, "
                + "{ at: 15s, ")
            .Replace("version: 0.2.0, behaviours", "version: 0.2.0, flags: --hotstuff-min-timeout=2s, behaviours"));
        Assert.That(StepsOf(moved.Extract()),
            Does.Contain("delete-boundary: 950").And.Contain("with 0.2.0 and --hotstuff-min-timeout=2s"));

        // The view is set after 20 s, which is view 25, and time runs 30 times as fast.
        using TriedPlan study =
            new("upgrade-study: { strategies: [protocol-version], rollout: { over: 1h }, time-compression: 30 }");
        TestedPlan plan = study.Extract();
        Assert.That(StepsOf(plan), Does.Contain(FormattableString.Invariant($"{(plan.View - 25) * 30:N0} views")));

        static string StepsOf(TestedPlan plan) => string.Concat(
            new UpgradeSteps(plan, new(EpochLengths.Of(Profile.Named("mainnet-2026"))!) { Height = 1_000 }).List(1));
    }

    [TestCase("halt in 1 run"), TestCase("no activation")]
    public void A_plan_that_fails_by_itself_gets_no_mishaps(string harm)
    {
        using TriedPlan plan = new(harm is "no activation" ? StoppedRollout
            : TriedPlan.Hcu.Replace("releases: [ { image: new, at: 0s } ]", ""));
        (int code, string output) = plan.Brief();
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("Do not begin").And.Contain(harm).And.Not.Contain(MishapRows.Headings[0]));
    }

    [Test, Long]
    public void It_finds_the_flaws_of_a_staged_hcu_and_other_commands_repeat_them()
    {
        using TriedPlan plan = new(TriedPlan.StagedHcu);
        (int code, string output) = plan.Brief();
        Assert.That(code, Is.EqualTo(ExitCode.Ok), output);
        Assert.That(output, Does.Not.Contain("Not tried").And.Not.Contain("No remedy"));
        Assert.That(RowsOf(plan.Files.PathOf("results/s-mishaps/brief.md")), Is.SupersetOf((string[])
        [
            "Execution nodes restart on the staged image: 1 of 3", "Execution nodes are 10 min late: 1 of 3",
            "Execution nodes never upgrade: 1 of 3", "Execution nodes return to the old version: no",
            "Governance cancels shortly before the height: 107 blocks", "Execution pauses in total for: 7.5 min",
        ]));

        string[] records = Directory.GetFiles(plan.Files.PathOf("results/records"), "*", SearchOption.AllDirectories);
        Assert.That(FromTitle(plan.Brief().Output), Is.EqualTo(FromTitle(output)));
        Assert.That(Directory.GetFiles(plan.Files.PathOf("results/records"), "*", SearchOption.AllDirectories),
            Is.EquivalentTo(records));
        Assert.That(plan.Call("run", "results/s-mishaps.yaml", "--scenario", "rollback@once", "--workers", "1").Output,
            Does.Contain("halted").And.Contain("0 runs simulated"));

        static string FromTitle(string text) => text[text.IndexOf("Upgrade of", StringComparison.Ordinal)..];
    }

    /// <summary>The sizes are those of the hand-written conditions in docs/findings/december-2026.md. The usual size
    /// checks that the catalogue has those conditions, and the full size runs them.</summary>
    [Test, Long]
    public void It_finds_the_five_flaws_of_the_December_plan()
    {
        string path = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", "december-2026.yaml");
        using Written folder = new();
        ScenarioFile file = ShippedFile.Load(path);
        MishapFile mishaps = new(folder.PathOf("mishaps.yaml"), "");
        TestedPlan plan = PlanChoice.Extract(file, Plan.Of(file)[0], mishaps);
        var catalogue = new MishapCatalogue(plan, new MishapEdits(plan, mishaps, ownRuns: [])).All
            .ToDictionary(mishap => mishap.Name, mishap => mishap.FirstTries.Select(size => mishap.Sizes[size].Name));
        Assert.That(catalogue["cancellation"], Is.EqualTo((string[])["at-26m", "at-27m"]));
        Assert.That(catalogue["longer-pause"], Is.EqualTo((string[])["for-420s", "for-450s"]));
        Assert.That(catalogue.Keys, Is.SupersetOf((string[])["early-restart", "execution-never", "rollback"]));
        if (!Sizes.AreFull) return;

        CommandLine.Run(["brief", path, "--out", folder.PathOf("results")], TextWriter.Null, TextWriter.Null);
        string page = folder.PathOf("results/december-2026-mishaps/brief.md");
        Assert.That(RowsOf(page), Is.SupersetOf((string[])
        [
            "Execution nodes restart on the staged image: 1 of 4", "Execution nodes are 10 min late: 2 of 4",
            "Execution nodes return to the old version: no",
            "Governance cancels shortly before the height: 1,050 blocks", "Execution pauses in total for: 7 min",
        ]));
        Assert.That(Regex.Count(File.ReadAllText(page), @"\S+"), Is.AtMost(1_500));
    }

    /// <summary>Each row of a runbook's table, as the mishap and what the plan bears.</summary>
    private static IEnumerable<string> RowsOf(string page) => File.ReadLines(page).Where(line => line is ['|', ' ', ..])
        .Select(line => string.Join(": ", line.Split('|', StringSplitOptions.TrimEntries)[1..3]));
}
