using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Calibration;

/// <summary>The verb <c>fit</c> on the headers of a simulated network of which it does not know all.</summary>
public sealed class FitTests
{
    /// <summary>Ten consensus nodes, and one doubt: what the time of a view is spent on.</summary>
    internal const string World = """
        format: 2
        profile: small
        description: A few nodes.
        nodes: { consensus: 10, weight: 100 }
        network:
          rtt: aws
          placement: { us-east-1: 2, us-west-2: 1, eu-central-1: 2 }
          jitter: { lognormal: { median: 0.02, sigma: 1 } }
          spike: { chance: 0, extra: 0 }
          uplink: 1Gbps
          sizes: { proposal: 20kB, vote: 200B, timeout: 1kB }
        processing: { build: 10ms, validate: 10ms, verify-vote: 20ms, verify-timeout: 1ms, persist: 2ms }
        epoch: { views: 1120, target-view-time: 800ms }
        parameters: { hotstuff-min-timeout: 1045ms, cruise-ctl-max-view-duration: 910ms }
        assumed:
          - name: runtime
            because: nobody has measured it
            instead:
              - { name: validation, processing: { validate: 120ms } }
        """;

    [TestCase(10, "Confirmed assumptions:\n  runtime: as assumed, not validation")]
    [TestCase(120, "Contradicted assumptions:\n  runtime: validation, not as assumed")]
    public void It_finds_what_was_hidden_whatever_the_file_is_called(int validate, string found)
    {
        using Written files = Network(FormattableString.Invariant($"processing: {{ validate: {validate}ms }}"));
        const string Name = "1 [a] day #1, 'b'";
        File.Move(Headers(files, "json"), files.PathOf($"{Name}.json"));
        (int code, string output, string error) = FitRun.Command(files, "fit", files.PathOf($"{Name}.json"),
            "--profile", files.PathOf("world.yaml"), "--seeds", "2", "--workers", "1", "--flags", "profile",
            "--gains", "KP=2, ki=0.6, KD=3");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain(found).And.Contain("Flags and gains: as given.").And.Contain("Used:\n"));
        Scenario mine = WithFitted(files, Name);
        Assert.That(mine.Processing.ValidateProposal.Min / 1e6, Is.EqualTo(validate).Within(25));
        Assert.That(mine.Assumed, Is.Empty, "nothing is left open");
    }

    [Test, Long]
    public void The_profile_gets_flags_that_allow_the_measured_view_time_or_is_marked()
    {
        using Written files = Network("epoch: { target-view-time: 1s }",
            "hotstuff-min-timeout: 1245ms, cruise-ctl-max-view-duration: 1110ms");
        string[] headers = [Headers(files, "csv")];
        FitResult result = FitRun.Of(files, headers, ProfileOf(files),
            flags: "--cruise-ctl-min-view-duration=125ms --sync-max-size 8 --chunk-alpha=4 --loglevel=info",
            gains: "profile");
        Assert.That(result.Unknown.Select(one => one.Parameter.Key), Is.EqualTo(["cruise-ctl-max-view-duration"]));
        Assert.That(result.Check!.IsReproduced, Is.True);
        Assert.That(File.ReadAllText(files.PathOf("results/data-fit-network.yaml")), Does.StartWith("# Written by"));
        var fitted = WithFitted(files, "data").Sets[0].Parameters;
        Assert.That(fitted.Sync!.MaxSize, Is.EqualTo(8));
        Assert.That(File.ReadAllText(files.PathOf("results/data-fit-network.yaml")),
            Does.Contain("--chunk-alpha=4"));
        Assert.That((fitted.CruiseControl.MaxViewDuration.TotalSeconds, fitted.Pacemaker.MinTimeout.TotalSeconds),
            Is.EqualTo((1.11, 1.245)).Within(0.02));

        // With a longest view of 910 ms no network has views of a second.
        result = FitRun.Of(files, headers, ProfileOf(files), flags: "profile", gains: "profile");
        Assert.That((result.Check!.MissesRate, result.Fit!.Findings.Single().Verdict),
            Is.EqualTo((true, AssumptionVerdict.Open)));
        AssertMarked(files);
    }

    [TestCase("csv")]
    [TestCase("json")]
    public void A_node_that_is_always_offline_is_no_clock_skew_and_decides_nothing(string form)
    {
        using Written files = Network("faults: [ { crash: { nodes: [consensus-004] }, during: 0s.. } ]\n"
            + "    processing: { verify-vote: 1ms }");
        FitResult result = FitRun.Of(files, [Headers(files, form)], ProfileOf(files));
        Assert.That(result.Data.Use.Ignored.Select(one => one.Reason), Is.EqualTo([IgnoredAs.Disturbed]));
        Assert.That((result.Data.Chain.Notes.Count, result.Fit), Is.EqualTo((0, (Fit?)null)));
        AssertMarked(files);
    }

    [Test]
    public void A_stall_and_the_catching_up_after_it_are_left_out()
    {
        using Written files = Network("faults: [ { pause: { role: consensus, count: 5 }, during: 200s..290s } ]");
        SteadyIntervals steady = FitRun.Read(File.ReadAllText(Headers(files, "json"))).Steady;
        Assert.That(steady.Seconds.Average(), Is.EqualTo(0.8).Within(0.01));
        Assert.That(steady.Seconds, Has.Count.InRange(300, 900));
    }

    [TestCase("--gains", "KX=1", "'KX=1' is not a gain")]
    [TestCase("--gains", "KP=1,KP=2", "KP")]
    [TestCase("--flags", "--cruise-ctl-max-view-durations=1s", "unknown flag")]
    public void Wrong_parameters_are_refused_before_the_data_are_read(string option, string value, string why)
    {
        using Written files = new();
        (int code, _, string error) = FitRun.Command(files, "fit", files.PathOf("none.csv"), option, value);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Contain(why));
    }

    internal static InputFile ProfileOf(Written files) =>
        InputFile.Of("world.yaml", File.ReadAllBytes(files.PathOf("world.yaml")));

    private static void AssertMarked(Written files)
    {
        Assert.That(File.ReadAllText(files.PathOf("results/data-fit-network.yaml")),
            Does.StartWith("# WARNING: THIS PROFILE DOES NOT REPRODUCE THE DATA")
                .And.Match("\ndescription: .?DOES NOT REPRODUCE THE DATA"));
        Assert.That(WithFitted(files, "data").Assumed, Has.Count.EqualTo(1));
    }

    private static Written Network(string hidden, string parameters = "") =>
        new Written().With("world.yaml", World).With("s.yaml", ScenarioOf("world.yaml", hidden, parameters));

    /// <summary>A scenario that begins with the fitted profile.</summary>
    private static Scenario WithFitted(Written files, string name)
    {
        File.Copy(files.PathOf($"results/{name}-fit-network.yaml"), files.PathOf("mine.yaml"), overwrite: true);
        return files.With("s.yaml", ScenarioOf("mine.yaml", "", "")).Load().Scenarios[0];
    }

    private static string ScenarioOf(string profile, string hidden, string parameters) => $$"""
        format: 2
        scenarios:
          - name: real
            question: What is hidden here?
            profile: {{profile}}
            {{hidden}}
            seeds: [77]
            duration: { epochs: 1 }
            sets: [ { name: shipped, {{parameters}} } ]
        """;

    private static string Headers(Written files, string form)
    {
        string headers = files.PathOf($"real.{form}");
        (int code, _, string error) = FitRun.Command(files, "replay", files.PathOf("s.yaml"), "--headers", headers);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        string[] lines = File.ReadAllLines(headers);
        // The first hundred blocks are those of a network that has just begun.
        File.WriteAllLines(headers, [lines[0], .. lines[101..]]);
        return headers;
    }
}
