namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>compare</c> as its user meets it.</summary>
public sealed class CompareCommandTests
{
    private const string Margins = Tiny.Text + "\n    margins: { finality-p50: 20ms, block-rate: 1%, lost-views: 2 }\n";

    [TestCase("compare")]
    [TestCase("run")]
    [Long]
    public void Three_sets_without_a_primary_metric_are_plotted(string verb)
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Which of three view times is best?
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 2 } }
                epoch: { views: 60, target-view-time: 800ms }
                seeds: 1..3
                duration: { views: 50 }
                sets:
                  - { name: a }
                  - { name: b, epoch: { target-view-time: 650ms } }
                  - { name: c, epoch: { target-view-time: 500ms } }
            """);
        (int code, _, string error) = tiny.Call(verb, "--workers", "1", "--figures");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(tiny.DerivedFiles().Keys, Is.SupersetOf(new[] { "decides.png", "decides.svg" }));
    }

    [Test, Long]
    public void It_runs_what_is_missing_and_judges()
    {
        using Tiny tiny = new(Margins);
        (int code, string output, string error) = tiny.Call("compare");
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(output, Does.Contain("4 runs simulated, 0 cached"));
            Assert.That(tiny.Result().All("estimates").Where(one => one.Text("metric") is "lost-views")
                .Select(one => one.Part("versusBaseline")?.Text("verdict")), Is.EqualTo(new[] { null, "identical" }));
            string chosen = tiny.Call("compare", "--metrics", "lost-views,block-rate").Output;
            Assert.That(chosen, Does.Contain("tiny: sets compared with base"));
            Assert.That(chosen, Does.Match(@"\| lost-views .*\| ±2 per 1000 +\| lower is better +\|\n"
                + @"\|   base .*\n\|   slow .*\| - +\|\n"));
            Assert.That(chosen, Does.Match(@"\| ±1 % +\| higher is better \|"));
            Assert.That(tiny.DerivedFiles().Keys,
                Is.EqualTo(new[] { "all-runs.csv", "compare.csv", "compare.md", "estimates.csv", "result.json" }));
            Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "compare.md")),
                Does.Contain("| view-time-p50 ").And.Not.Contain("| tx-seal-p50 "), "nobody has transactions");
            Assert.That(tiny.Leftovers(), Is.Empty);
        }

        Assert.That(tiny.Run().Output, Does.Contain("0 runs simulated, 4 cached"), "same records as run");
    }

    [Test]
    public void A_later_run_of_the_same_input_leaves_a_comparison_alone()
    {
        using Tiny tiny = new();
        tiny.Call("compare", "--baseline", "slow", "--workers", "1");
        tiny.Run();
        Assert.That(tiny.DerivedFiles().Keys, Is.SupersetOf((string[])["compare.md", "compare.csv"]));
    }

    [Test]
    public void An_expectation_of_an_excluded_set_is_not_checked()
    {
        using Tiny tiny = new(Tiny.Text.Replace("- name: slow", "- name: other\n      - name: slow",
            StringComparison.Ordinal) + "\n      - { metric: mean-view-time, max: 5 }");
        Assert.That(tiny.Call("compare", "--sets", "base,other", "--workers", "1").Output,
            Does.Contain("1 expectation is met, and 1 was skipped."));
    }

    [Test, Long]
    public void A_halt_of_an_excluded_strategy_is_not_reported()
    {
        using Tiny tiny = new(RestoreStudy.Head
            + RestoreStudy.Scenario("tiny", "4m", "[1]", "100%", "hcu, protocol-version, rolling"));
        Assert.That(tiny.Run().Output, Does.Match(" (stopped|halted) in .* of rolling"));
        Assert.That(tiny.Call("compare", "--sets", "hcu,protocol-version", "--workers", "1").Output,
            Does.Contain("protocol-version").And.Not.Contain("[halt]"));
    }

    [Test, Long]
    public void The_reader_chooses_baseline_sets_and_metrics()
    {
        using Tiny tiny = new();
        string output = tiny.Call("compare", "--baseline", "slow", "--metrics", "view-time-p50").Output;
        string[] rows = [.. output.Split('\n').Where(line => line.StartsWith("| ", System.StringComparison.Ordinal))];
        Assert.That(rows, Has.Length.EqualTo(4));
        Assert.That(rows[0], Does.Match(@"^\| metric +\| median, n=2 +\| paired change \| verdict +\|$"));
        Assert.That(rows[2], Does.StartWith("|   slow "));
        Assert.That(rows[1], Does.StartWith("| view-time-p50 "));
        Assert.That(rows[2], Does.StartWith("|   slow "));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "compare.md")),
            Does.Match(@"\n\| metric +\| unit +\| slow \(baseline\) +\| base +\| paired change "));
        Assert.That(tiny.Call("compare", "--all-metrics").Output, Does.Contain("| view-time-p50 "));
        string asked = tiny.Call("compare", "--metrics", "tx-seal-p50").Output;
        Assert.That(asked, Does.Match(@"\| tx-seal-p50 .*\n.*\n.* \(not measured\)"));
    }

    /// <summary>No node gives up with a timeout of 3 s, which two seeds cannot show.</summary>
    [Test, Long]
    public void It_adds_seeds_until_it_is_decided()
    {
        using Tiny tiny = new(Tiny.Text + "\n    decides: [local-timeouts]\n");
        Assert.That(tiny.Call("compare").Output, Does.Contain("2 seeds cannot separate"));
        (int code, string output, string error) = tiny.Call("compare", "--until-decided", "20");
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(output, Does.Contain("Continuing with "));
            Assert.That(tiny.Result().GetProperty("decision").Texts("winners"), Is.EqualTo(new[] { "slow" }));
            Assert.That(output, Does.Match("cached; .*\n$"), "what is on record is not made again");
        }

        Assert.That(tiny.Call("compare", "--until-decided", "2").Output,
            Does.Contain("2 seeds cannot separate"));
    }

    /// <summary>A chain that stopped leaves the verdict open for good, and the plan's note was to say why.</summary>
    [Test, Long]
    public void It_does_not_call_decided_what_runs_did_not_finish()
    {
        using Tiny tiny = new(Tiny.Text.Replace("expect:", "may-halt: true", StringComparison.Ordinal).Replace(
            "      - { metric: mean-view-time, set: slow, min: 0.5, max: 1.5 }",
            "    faults: [ { crash: { role: consensus, count: 3 }, during: 10s.. } ]\n    decides: [finality-p99]",
            StringComparison.Ordinal));
        (_, string output, string error) = tiny.Call("compare", "--until-decided", "20");
        Assert.That(output, Does.Contain("\nMore seeds cannot decide"));
        Assert.That(error, Does.Contain("tiny: note: "));
    }

    [Test]
    public void Only_what_decides_can_be_decided()
    {
        using Tiny tiny = new();
        Assert.That(tiny.Call("compare", "--until-decided", "20").Error,
            Does.StartWith("--until-decided: scenario tiny has no primary metric; add for instance 'decides:"));
    }

    [TestCase("--sets base",
        "SCENARIO: no scenario has two parameter sets. Add one under 'sets', or use 'flowsim run'")]
    [TestCase("--sets base,slo",
        "--sets: scenario tiny has no set 'slo'; allowed: base, slow (did you mean 'slow'?); "
        + "--scenario picks a scenario")]
    [TestCase("--sets base,base", "--sets: 'base' is listed twice in 'base,base'")]
    [TestCase("--sets base,", "--sets: a name is missing in 'base,'")]
    [TestCase("--baseline bas",
        "--baseline: scenario tiny has no set 'bas'; allowed: base, slow (did you mean 'base'?); "
        + "--scenario picks a scenario")]
    public void A_mistake_is_one_line_and_nothing_is_written(string line, string message)
    {
        using Tiny tiny = new();
        (int code, _, string error) = tiny.Call("compare", line.Split(' '));
        string told = error.Replace(tiny.Scenario, "SCENARIO", System.StringComparison.Ordinal);
        Assert.That(told, Is.EqualTo($"{message}\n"));
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(Directory.Exists(tiny.Results), Is.False);
    }
}
