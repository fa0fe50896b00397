using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Scenarios;

/// <summary>A chain that stops is the first that is said of its scenario, and a chain that only takes long is not
/// called stopped.</summary>
public sealed class HaltTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it live?
            profile: mainnet-2024
            network: { broadcast: direct }
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 500, target-view-time: 800ms }
            faults: [ { FAULT } ]
            seeds: 1..2
            duration: { time: TIME }
            sets:
              - name: shipped
              - name: other
                SET
        """;

    private const string Alike = "hotstuff-min-timeout: 1045ms";
    private const string Hour = "hotstuff-min-timeout: 1h\n        constants: { max-timeout: 1h }";
    private const string Patient =
        "flags: --hotstuff-timeout-adjustment-factor=1000 --hotstuff-happy-path-max-round-failures=0\n"
        + "        constants: { max-timeout: 24h }";

    [TestCase("crash: { role: consensus, count: 3 }, during: 10s..", "50s", Alike, "shipped other",
        TestName = "Quorum lost")]
    [TestCase("crash: { role: consensus, count: 3 }, during: 10s.. }, { duplicate: { chance: 1%, after: 1ms }, during: "
        + "0s..45s", "50s", Alike, "shipped other", TestName = "Quorum lost, and a harmless fault ends late")]
    [TestCase("crash: { role: consensus, count: 3 }, during: 10s..49s", "50s", Alike, "", TestName = "Just back")]
    [TestCase("partition: [ { nodes: [ consensus-001, consensus-002, consensus-003 ] }, rest ], during: 10s..", "50s",
        Alike, "shipped other", TestName = "Cut in two for good")]
    [TestCase("crash: { role: consensus, count: 2 }, during: 10s..", "120s", Alike, "", TestName = "Two of seven away")]
    [TestCase("slow-link: { extra: 1200ms }, during: 10s..", "90s", "hotstuff-happy-path-max-round-failures: 1000",
        "other", TestName = "Views pass and nothing is final")]
    public void A_chain_that_stopped_is_told_first(string fault, string time, string set, string stopped)
    {
        using Tiny tiny = Of(fault, time, set);
        string[] names = stopped.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        foreach (string verb in (string[])["run", "compare"])
        {
            int code = tiny.Call(verb, "--workers", "1").Code;
            Assert.That(tiny.Problems(), Is.EqualTo(names.Select(name => ("halt", name, 2, 2))));
            Assert.That(code, Is.EqualTo(names.Length > 0 ? ExitCode.ExpectationMissed : ExitCode.Ok));
        }
    }

    /// <summary>To whoever waits for a decision, a chain that lives and waits stands still too.</summary>
    [TestCase("crash: { role: consensus, count: 2 }, during: 10s..", "250s", Patient, @"\d+( to \d+)?",
        TestName = "A timeout of many minutes")]
    [TestCase("loss: 100%, during: 60s..62s", "600s", Hour, "3600", TestName = "An hour after two seconds")]
    [TestCase("crash: { role: consensus, count: 3 }, during: 60s..150s", "200s", Hour, "3600",
        TestName = "An hour after an outage")]
    [TestCase("loss: 100%, during: 60s..62s", "90s", Hour, "3600",
        TestName = "An hour of which the run sees half a minute")]
    public void A_chain_that_waits_to_the_end_is_told_first(string fault, string time, string set, string timeout)
    {
        using Tiny tiny = Of(fault, time, set);
        foreach (string verb in (string[])["run", "compare"])
        {
            int code = tiny.Call(verb, "--workers", "1").Code;
            Assert.That(tiny.Problems(), Does.Contain(("stall", "other", 2, 2)));
            Assert.That(tiny.Result().All("problems")[^1].Text("detail"), Does.Match($" of {timeout} s$"));
            Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        }
    }

    [TestCase("15s", ExitCode.ExpectationMissed)]
    [TestCase("2s", ExitCode.Ok)]
    public void A_run_without_a_final_block_does_not_pass(string time, int expected)
    {
        using Tiny tiny = Of("crash: { role: consensus, count: 3 }, during: 0s..60s", time, Alike);
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.EqualTo(expected));
        Assert.That(output.Replace('\n', ' ')
            .Contains("in 2 of 2 runs of other, from the start", StringComparison.Ordinal),
            Is.EqualTo(expected != ExitCode.Ok));
    }

    /// <summary>Operators start outdated nodes again and again, and these stop at once.</summary>
    [Test]
    public void A_quorum_that_never_stays_is_none()
    {
        using Tiny tiny = new(Architecture.Repository.Text("Scenarios/Library/upgrades-by-version.yaml"));
        var answered = Answered.Of(tiny, "--scenario", "laggards-two-fifths", "--seed", "1");
        FindingEvidence halt = answered.Result.Findings.Single(one => one.Code is "halt").Evidence;
        Assert.That((halt.Runs, halt.OfRuns), Is.EqualTo((1, 1)));
        Assert.That(halt.FirstSeconds, Is.Positive);
        Assert.That(answered.Parts.Answer.Take(2), Has.One.StartWith("Finalization halted"));
    }

    /// <summary>Blocks go on becoming final without execution and verification, and nobody can rely on what they do.
    /// </summary>
    [TestCase("crash: { role: execution }, during: 20s..", "", true)]
    [TestCase("crash: { role: execution, count: 1 }, during: 20s..", "", true, TestName = "One of two executors")]
    [TestCase("crash: { role: verification }, during: 20s..", "", true)]
    [TestCase("crash: { role: verification }, during: 20s..", "may-halt: true", false)]
    [TestCase("crash: { role: verification }, during: 20s..30s", "", false)]
    [TestCase("crash: { role: access }, during: 20s..", "", false)]
    public void Sealing_that_stands_still_is_told_first(string fault, string more, bool isMissed)
    {
        using Tiny tiny = new($$"""
            format: 2
            scenarios:
              - name: tiny
                question: Does it seal?
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                epoch: { views: 500, target-view-time: 800ms }
                faults: [ { {{fault}} } ]
                seeds: 1..1
                duration: { time: 70s }
                sets: [ { name: shipped } ]
                {{more}}
            """);
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.EqualTo(isMissed ? ExitCode.ExpectationMissed : ExitCode.Ok));
        bool isStalled = isMissed || more.Length > 0;
        Assert.That(tiny.Problems(), isStalled ? Is.EqualTo(new[] { ("sealing-stall", "shipped", 1, 1) }) : Is.Empty);
        Assert.That(output, isStalled ? Does.Match(@"emergency\s+sealing\s+was\s+off") : Does.Not.Contain("[halt]"));
    }

    /// <summary>Who asks for little time after an outage may not have seen the chain come back.</summary>
    [Test]
    public void A_run_that_ends_soon_after_an_outage_says_nothing_of_the_chain()
    {
        using Tiny tiny = Of("loss: 100%, during: 20s..62s", "80s", Hour);
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void A_second_chain_is_told_where_more_nodes_forgot_what_they_signed_than_may()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Does it live?
                profile: mainnet-2025
                nodes: { consensus: 7, collection: 3, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                epoch: { views: 500, target-view-time: 800ms }
                faults: [ { crash: { role: consensus, count: 7 }, during: 100s..105s, loses: everything } ]
                seeds: 1..1
                duration: { time: 130s }
                sets: [ { name: shipped } ]
            """);
        int code = tiny.Run().Code;
        Assert.That(tiny.Problems(), Is.EqualTo(new[] { ("fork", "shipped", 1, 1) }));
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    /// <summary>The second process of a twin may be the one that enters the last view and so ends the run.</summary>
    [Test]
    public void A_chain_that_a_twin_led_to_the_end_has_not_stopped()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Does it live?
                profile: mainnet-2024
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 40, target-view-time: 800ms }
                liars: [ { twins: { role: consensus, count: 1 }, twin-region: us-east-1 } ]
                seeds: 1..8
                duration: { epochs: 1 }
                sets: [ { name: shipped } ]
            """);
        (int code, string output, _) = tiny.Run();
        Assert.That(output, Does.Not.Contain("stopped"));
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void Run_and_compare_judge_alike()
    {
        using Tiny tiny = new();
        string Result(string verb) => tiny.Call(verb, "--workers", "1", "--json").Output;
        Assert.That(Result("run"), Is.EqualTo(Result("compare")).And.Contain("\"verdict\""));
    }

    [Test]
    public void A_scenario_may_allow_it()
    {
        using Tiny tiny = Of("crash: { role: consensus, count: 3 }, during: 10s..", "50s",
            Alike + "\n    may-halt: true");
        (int code, string output, _) = tiny.Run("--seed", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("Finalization stopped in 1 of 1 run of shipped"));
    }

    /// <summary>How many nodes restarted until then is known; how long finality takes when there is none is not.
    /// </summary>
    [TestCase("finality-p50, max: 3", "is at least ")]
    [TestCase("lost-views, max: 10", "is at least ")]
    [TestCase("controller-error-max, max: 5", "is unknown (")]
    [TestCase("longest-finality-gap, min: 30", null)]
    public void What_nobody_measured_meets_no_expectation(string expected, string? missed)
    {
        using Tiny tiny = Of("crash: { role: consensus, count: 3 }, during: 10s..", "50s",
            Alike + $"\n    may-halt: true\n    expect: [ {{ metric: {expected} }} ]");
        (int code, _, string error) = tiny.Run("--seed", "1", "--set", "shipped");
        Assert.That(code, Is.EqualTo(missed is null ? ExitCode.Ok : ExitCode.ExpectationMissed));
        Assert.That(error, missed is null ? Does.Not.Contain("missed") : Does.Contain($"set shipped, seed 1 {missed}"));
    }

    private static Tiny Of(string fault, string time, string set) => new(
        Text.Replace("FAULT", fault, StringComparison.Ordinal).Replace("TIME", time, StringComparison.Ordinal)
            .Replace("SET", set, StringComparison.Ordinal));
}
