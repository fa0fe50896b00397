using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>A wrong command line costs one line and exit code 2.</summary>
public sealed class CommandLineTests
{
    [Test]
    public void Whoever_knows_no_verb_is_told_all()
    {
        string[] verbs = [.. CommandLine.Verbs.Subcommands.Where(verb => !verb.Hidden).Select(verb => verb.Name)];
        Assert.That(verbs, Has.Length.GreaterThan(10).And.None.EqualTo(Worker.CommandName));
        Assert.That(Run(""), Is.EqualTo((ExitCode.BadInput, "", Run("--help").Output)));
        Assert.That(Run("pln x").Error, Is.EqualTo("flowsim: unknown command 'pln'; allowed: "
            + $"{string.Join(", ", verbs)}, --version, --help (did you mean 'plan'?)\n").NoClip);
    }

    [TestCase("plan", "flowsim: Required argument 'FILE' missing for command: 'plan'")]
    [TestCase("plan a --scenaro b",
        "flowsim: plan does not accept '--scenaro'; allowed: --scenario, --tag, --set, --seed, --seeds, --expand (did "
        + "you mean '--scenario'?)")]
    [TestCase("plan no.yaml", "there is no file 'no.yaml'")]
    [TestCase("schema x", "flowsim: schema does not accept 'x'; allowed: --for")]
    [TestCase("run", "flowsim: Required argument 'FILE' missing for command: 'run'")]
    [TestCase("run GOOD --workers 0", "--workers: 0 is out of range; allowed: 1 to 1024")]
    [TestCase("run GOOD --workers x", "--workers: 'x' is not a whole number")]
    [TestCase("run GOOD --workers", "flowsim: Required argument missing for option: '--workers'")]
    [TestCase("plan GOOD other.yaml", "flowsim: plan takes one file at a time; remove 'other.yaml'")]
    [TestCase("run GOOD --freesh",
        "flowsim: run does not accept '--freesh'; allowed: --scenario, --tag, --set, --seed, --seeds, --out, "
        + "--workers, --fresh, --no-oracles, --engine, --figures, --details, --shard, --json (did you mean "
        + "'--fresh'?)")]
    [TestCase("plan GOOD --seed x", "--seed: 'x' is not a whole number")]
    [TestCase("plan GOOD --set oen", "--set oen matches no run; allowed: one, two (did you mean 'one'?)")]
    public void Usage_errors(string line, string message)
    {
        (int code, string output, string error) = Run(line);
        Assert.That(error, Is.EqualTo($"{message}\n").NoClip);
        Assert.That(output, Is.Empty);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
    }

    [Test]
    public void A_plan_shows_flags_to_paste_and_what_no_flag_can_set()
    {
        (int code, string output, string error) = Run("plan GOOD --seed 2");
        Assert.That(error, Is.Empty);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        string told = Regex.Replace(output, "with [0-9]+ workers?: estimated .*", "with WORKERS");
        Assert.That(told, Is.EqualTo("""
            first: Why?
              mainnet-2024, 7 nodes (7 consensus); 2 runs
              broadcast: gossip
              network: rtt: aws, placement: { us-east-1: 3, eu-central-1: 2 }, NETWORK
              processing: build: 5ms, validate: { uniform: [1ms, 3ms] }
              calibrated: check-signature 1.5ms, fitted on FITTED
              flags of every set: FLAGS6 REST
              one: target view time 0.8 s, epochs of 100 views
                seed 2, 99 views each
                --hotstuff-min-timeout=1045ms --cruise-ctl-enabled=true
                constants changed: KI 0.06
              two: target view time 0.8 s, epochs of 100 views
                seed 2, 99 views each
                --hotstuff-min-timeout=2000ms --cruise-ctl-enabled=false
              Values in which the sets differ
                                     one      two
              hotstuff-min-timeout   1045ms   2s
              constants.KI           0.06     0.6
              cruise-ctl-enabled     true     false
            2 runs, about 2,376 messages if no view times out
            less than a minute with WORKERS
            The file is valid.

            """.Replace("NETWORK", "spike: { chance: 0.01, extra: 1.0 }, uplink: 1Gbps, sizes: { vote: 200B }",
                StringComparison.Ordinal)
            .Replace("FLAGS6", "--hotstuff-timeout-adjustment-factor=1.2 "
                + "--hotstuff-happy-path-max-round-failures=6", StringComparison.Ordinal)
            .Replace("FITTED", FittedOn("mainnet-2024"), StringComparison.Ordinal)
            .Replace("REST", "--cruise-ctl-min-view-duration=125ms --cruise-ctl-max-view-duration=910ms "
                + "--cruise-ctl-fallback-proposal-duration=250ms", StringComparison.Ordinal)).NoClip);
    }

    private static string FittedOn(string profile) =>
        Profile.Read(InputFile.BuiltIn("Profiles", $"{profile}.yaml")).Calibrations[0].FittedOn;

    [TestCase(null, "")]
    [TestCase("1", "System.InvalidOperationException: a\nb\n   at ")]
    public void A_mistake_of_FlowSim_is_one_line_unless_more_is_asked(string? trace, string more)
    {
        using Written files = new Written().With("s.yaml", Written.Good);
        using StringWriter error = new();
        Environment.SetEnvironmentVariable("FLOWSIM_TRACE", trace);
        int code = CommandLine.Run(["plan", files.PathOf("s.yaml")], new Broken(), error);
        Environment.SetEnvironmentVariable("FLOWSIM_TRACE", null);
        string line = "internal error: InvalidOperationException: a b; set FLOWSIM_TRACE=1 for a stack trace\n";
        Assert.That(error.ToString(), more.Length == 0 ? Is.EqualTo(line) : Does.StartWith(line + more));
        Assert.That(code, Is.EqualTo(ExitCode.Inconsistent));
    }

    [Test]
    public void Help_tells_how_to_get_a_stack_trace() =>
        Assert.That(Run("run --help").Output, Does.Contain("FLOWSIM_TRACE=1"));

    [Test]
    public void A_seed_that_the_file_does_not_name_is_a_run_like_any_other()
    {
        string Planned(string seeds, string asked)
        {
            using Written files = new Written().With("s.yaml", Written.Edited("seeds: 1..3", $"seeds: {seeds}"));
            using StringWriter output = new();
            CommandLine.Run(["plan", files.PathOf("s.yaml"), "--seed", asked], output, TextWriter.Null);
            return output.ToString();
        }

        Assert.That(Planned("1..2", "20261223001"), Is.EqualTo(Planned("20261223001", "20261223001")).And.Not.Empty);
    }

    [Test]
    public void The_version_names_the_build()
    {
        Assert.That(Run("--version").Output, Does.Match(@"^flowsim \d+\.\d+\.\d+ \(build [0-9a-f]{12}\)\n$"));
    }

    /// <summary>Output with a mistake in it.</summary>
    private sealed class Broken : StringWriter
    {
        public override void Write(string? value) => throw new InvalidOperationException("a\nb");
    }

    private static (int Code, string Output, string Error) Run(string line)
    {
        using Written files = new Written().With("s.yaml", Written.Good);
        string[] args = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (int i = 0; i < args.Length; i++)
        {
            if (args[i] is "GOOD") args[i] = files.PathOf("s.yaml");
        }

        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(args, output, error);
        return (code, output.ToString(), error.ToString());
    }
}
