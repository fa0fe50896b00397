namespace FlowSim.Tests.Scenarios;

/// <summary>A night that went like the accepted one is silent, and any other is loud until somebody accepts it.
/// </summary>
internal sealed class CheckTests : AcceptedNight
{
    /// <summary>A longer timeout costs nothing until a node is off, and then less than a very wide margin.</summary>
    private const string Judged = """
        format: 2
        scenarios:
          - name: tiny
            question: How fast is it?
            profile: mainnet-2024
            nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 200, target-view-time: 800ms }
            duration: { epochs: 1 }
            seeds: 1..14
            assumed:
              - name: "off"
                because: nodes fail
                instead: [ { name: one, faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ] } ]
            challenge: [ off=one ]
            decides: [ wait-to-finality-p99 ]
            margins: { wait-to-finality-p99: 60s }
            sets: [ { name: shipped }, { name: longer, hotstuff-min-timeout: 3s } ]
        """;

    [Test]
    public void An_unchanged_night_is_silent()
    {
        (int code, string output, string error) = Check();
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("unchanged: 4 runs match s.baseline\n"));
    }

    [Test]
    public void A_baseline_reads_as_it_was_written()
    {
        Baseline read = Read();
        using StringWriter again = new();
        BaselineText.Write(again, read);
        Assert.That(again.ToString(), Is.EqualTo(File.ReadAllText(Baseline)));
        Assert.That(read.Acceptances, Is.EqualTo((Acceptance[])[new(new DateOnly(2026, 12, 23), "first night")]));
        Assert.That(read.Runs.Select(run => run.MetricValues.Count), Has.All.GreaterThan(10));
    }

    /// <summary>Fingerprints of the first format covered messages that change nothing.</summary>
    [TestCase("flowsim baseline 2", ExitCode.ExpectationMissed)]
    [TestCase("flowsim baseline 1", ExitCode.Ok)]
    public void A_baseline_of_the_first_format_is_held_against_figures_alone(string format, int expected)
    {
        Edit(Baseline, "flowsim baseline 3", format);
        BaselineRun run = Read().Runs[0];
        string other = File.ReadAllText(Baseline).Split('\n')
            .First(line => line.StartsWith("1 ", StringComparison.Ordinal))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[2];
        Edit(Baseline, other, "0123456789abcdef0123456789abcdef");
        Assert.That(Check().Code, Is.EqualTo(expected));
        string finality = MetricToken.Format(run.MetricValues["finality-p50"]);
        Edit(Baseline, $" {finality} ", " 9.25 ");
        Assert.That(Check().Code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    [Test]
    public void Another_parameter_is_loud_until_it_is_accepted()
    {
        Edit(Night.Scenario, "hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 900ms");
        (int code, _, string error) = Check();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Contain("2 of 4 runs differ from s.baseline")
            .And.Contain("tiny, set slow: traces differ in 2 of 2 runs").And.Contain("local-timeouts"));
        Assert.That(Check("--accept", "shorter timeouts").Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(Check().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadAllText(Baseline), Does.Contain(": shorter timeouts\n"));
    }

    [Test]
    public void Another_name_is_no_change()
    {
        Edit(Night.Scenario, "name: base", "name: shipped");
        Assert.That(Check().Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void The_file_is_said_to_have_changed_and_how()
    {
        Edit(Night.Scenario, "hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 900ms");
        Assert.That(Check().Error, Does.Contain("tiny, set slow: the file has --hotstuff-min-timeout=900ms "
            + "instead of --hotstuff-min-timeout=3000ms\n"));
    }

    [Test]
    public void Sets_that_swap_their_parameters_are_both_changed()
    {
        Edit(Night.Scenario, """
                  - name: base
                  - name: slow
                    hotstuff-min-timeout: 3s
            """, """
                  - name: base
                    hotstuff-min-timeout: 3s
                  - name: slow
            """);
        Assert.That(Check().Error, Does.Contain("4 of 4 runs differ from s.baseline"));
    }

    [Test]
    public void A_chain_that_never_lived_is_said_before_it_is_accepted_and_ever_after()
    {
        Edit(Night.Scenario, "warmup-views: 5",
            "warmup-views: 5\n    faults: [ { crash: { role: consensus, share: 60% }, during: 0s.. } ]");
        File.Delete(Baseline);
        Assert.That(Check().Error, Does.Contain("tiny, set base: finalization halted in 2 runs\n"));
        Assert.That(Check("--accept", "dead").Output, Does.Contain("tiny, set base: finalization halted in 2 runs\n"));
        Assert.That(Check().Output, Does.Contain("; accepted earlier: finalization halted in 4"));
    }

    [Test]
    public void An_accepted_miss_hides_no_other_bound()
    {
        Edit(Night.Scenario, "max: 1.5", "max: 0.6");
        Check("--accept", "we know");
        Edit(Night.Scenario, "min: 0.5, max: 0.6", "min: 900, max: 901");
        Assert.That(Check().Code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    [Test]
    public void An_expectation_covers_a_new_condition()
    {
        Edit(Night.Scenario, "    expect:", """
                conditions: [ { name: cut, faults: [ { crash: { role: consensus, count: 1 }, during: 5s.. } ] } ]
                expect:
                  - { metric: lost-views, max: 50 }
            """);
        Assert.That(Check().Error, Does.Contain("tiny@cut, set base: 2 runs are new")
            .And.Contain("tiny@cut, set base: did not meet the expected lost-views"));
    }

    [Test]
    public void Conditions_that_are_gone_are_missed_also_by_their_scenario_alone()
    {
        Edit(Night.Scenario, "    expect:", """
                conditions: [ { name: cut, faults: [ { crash: { role: consensus, count: 1 }, during: 5s.. } ] } ]
                expect:
            """);
        Check("--accept", "conditions");
        File.WriteAllText(Night.Scenario, Tiny.Text);
        Assert.That(Check("--scenario", "tiny").Error,
            Does.Contain("tiny@cut, set slow: 2 runs are no longer in the file"));
    }

    [Test, Long]
    public void A_verdict_that_turns_is_loud_though_no_run_changed()
    {
        using Tiny judged = new(Judged);
        string[] alone = ["--workers", "1"];
        Assert.That(judged.Call("check", [.. alone, "--accept", "first"]).Output,
            Does.Not.Contain("reverses"));
        string text = File.ReadAllText(judged.Scenario);
        File.WriteAllText(judged.Scenario, text.Replace("    margins: { wait-to-finality-p99: 60s }\n", "",
            StringComparison.Ordinal));
        (int code, _, string error) = judged.Call("check", alone);
        Assert.That(judged.Run().Code, Is.EqualTo(code), "run and check agree");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed), error);
        Assert.That(error, Does.Contain("a model variant reverses a verdict"));
        Assert.That(judged.Call("check", [.. alone, "--accept", "so be it"]).Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(judged.Call("check", alone).Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void A_missed_expectation_stays_one_until_it_is_accepted()
    {
        Edit(Night.Scenario, "max: 1.5", "max: 0.6");
        for (int night = 0; night < 2; night++)
        {
            (int code, _, string error) = Check();
            Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
            Assert.That(error, Does.Contain("expectation missed: mean-view-time of set slow, seed 1")
                .And.Contain("not meet the expected mean-view-time ≥ 0.5 ≤ 0.6 in 2 runs, not in the baseline"));
        }

        Check("--accept", "we know");
        Assert.That(Check().Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void A_run_less_and_a_run_more_are_changes()
    {
        Edit(Night.Scenario, "seeds: 1..2", "seeds: 2..3");
        string error = Check().Error;
        Assert.That(error, Does.Contain("tiny, set base: 1 run is new").And.Contain("1 run is no longer in the file"));
    }

    [Test]
    public void A_figure_that_is_measured_otherwise_is_named()
    {
        Baseline read = Read();
        double[] gaps = [.. read.Runs.Select(run => run.MetricValues["view-time-p50"].Value)];
        string digits = gaps[0].ToString(CultureInfo.InvariantCulture);
        Edit(Baseline, digits, digits + "1");
        Assert.That(Check().Error,
            Does.Contain("tiny, set base: metrics differ in 1 of 2 runs with identical traces: view-time-p50"));
    }

    [Test]
    public void A_metric_that_the_baseline_does_not_know_is_no_change()
    {
        string[] lines = [.. File.ReadAllLines(Baseline).Where(line => !line.StartsWith("view-time-p50 ",
            StringComparison.Ordinal)).Select(line => line.Replace(" view-time-p50 ", " ", StringComparison.Ordinal))];
        File.WriteAllText(Baseline, string.Join('\n', lines) + "\n");
        Assert.That(Check().Code, Is.EqualTo(ExitCode.Ok));
    }
}
