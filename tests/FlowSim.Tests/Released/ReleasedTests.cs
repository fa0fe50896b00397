using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>The commands of 0.13.0 remain, and what any release stored opens.</summary>
public sealed class ReleasedTests
{
    [Test]
    public void Every_command_flag_and_exit_code_of_0130_is_there()
    {
        string commit = Release.Fifteenth;
        RootCommand verbs = CommandLine.Verbs;
        // Nobody types an argument's name, and that of brief may now be a scenario file too.
        IEnumerable<string> commands =
            Release.Offered(commit, "command").Select(command => command is "brief NODES" ? "brief FILE" : command);
        Assert.That(commands, Is.SubsetOf(verbs.Subcommands.Select(verb =>
            string.Join(' ', [verb.Name, .. verb.Arguments.Select(argument => argument.Name)]))).And.Not.Empty);
        Assert.That(Release.Offered(commit, "flag"), Is.SubsetOf(verbs.Subcommands.SelectMany(verb =>
            verb.Options.Select(option => $"{verb.Name} {option.Name}"))).And.Not.Empty);
        Assert.That(Release.Offered(commit, "exit"), Is.SubsetOf(ExitCode.All.Select(code =>
            code.Code.ToString(CultureInfo.InvariantCulture))).And.Not.Empty);
        Assert.That(Release.Offered(commit, "choice").Select(choice => $"choice {choice}"),
            Is.SubsetOf(Surface.Lines()).And.Not.Empty);
    }

    [TestCaseSource(typeof(Release), nameof(Release.All))]
    public void Every_scenario_key_and_value_is_there(string commit)
    {
        Assert.That(Release.Offered(commit, "key").Select(key => $"key {key}").Except(Surface.Lines()), Is.Empty);
        Assert.That(Release.Offered(commit, "value").Select(one => $"value {one}").Except(Surface.Lines()), Is.Empty);
        Assert.That(Release.Offered(commit, "key"), Has.Count.GreaterThan(1_000));
    }

    /// <remarks>Scenario files and records name metrics, and records store some enums by number.</remarks>
    [Test]
    public void Every_stored_name_remains(
        [Values("f6adba19", "59b6fc07", "a25a2a3a", "d061462e", "16ade3ae", "0ba6110b", "9239569f", "b8afbf61",
            "6b98e738", "7333f496", "43dab50f", "d2d7f817", "adcffc05")] string commit,
        [Values("metric", "word")] string kind)
    {
        string[] released = [.. Release.Offered(commit, kind).Select(line => $"{kind} {line}")];
        Assert.That(released, Is.Not.Empty);
        Assert.That(released.Except(Surface.Lines(), StringComparer.Ordinal), Is.Empty);
    }

    [Long]
    [TestCaseSource(typeof(Release), nameof(Release.All))]
    public void Every_scenario_file_is_planned(string commit)
    {
        using Release then = new(commit);
        string[] files = Directory.GetFiles(then.PathOf("."), "*.yaml");
        Assert.That(files, Is.Not.Empty);
        foreach (Scenario scenario in files.SelectMany(file => ScenarioFile.Load(file).Scenarios))
            Assert.That(Plan.OnePerSet(scenario), Is.Not.Empty, scenario.Name);
    }

    [Test, Long]
    public void A_file_of_the_first_release_runs_and_keeps_its_scoreboard()
    {
        using Release then = new(Release.First);
        (int code, _, string error) =
            then.Call("run", then.PathOf("sample.yaml"), "--out", then.PathOf("now"), "--workers", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(Verdicts("now"), Is.EqualTo(Verdicts("results")).And.Not.Empty);

        string[] Verdicts(string folder) =>
            Kept.Cells(File.ReadAllText(then.PathOf($"{folder}/sample/starts/scoreboard.csv")), "strategy", "verdict");
    }

    [Test, Long]
    public void A_check_reads_the_first_baseline()
    {
        using Release then = new(Release.Second);
        (int code, _, string error) =
            then.Call("check", then.PathOf("nightly.yaml"), "--out", then.PathOf("now"), "--workers", "1");
        Assert.That(code, Is.AnyOf(ExitCode.Ok, ExitCode.ExpectationMissed), error);
        Assert.That(error, Does.Not.Contain("invalid line in the baseline").And.Not.Contain("another version"));
    }

    /// <summary>Shown, compared and exported as the work of the program that made them.</summary>
    [TestCase("396851e", "4840eac83a24", "pace", 6)]
    [TestCase("19dbc6b9", "ffec01a75119", "pace", 4)]
    [TestCase("f6adba19", "f2f027fa3871", "pace", 30)]
    public void Runs_of_then_open(string commit, string program, string scenario, int runs)
    {
        using Release then = new(commit);
        string results = then.PathOf("results");
        Assert.That(then.Call("records", "--out", results).Output, Does.Contain(program));
        (int code, string output, string error) = then.Call("records", "--out", results, "--program", program[..6]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain($"by flowsim build {program}").And.Not.Contain("unnamed"));
        Assert.That(File.ReadAllText(Path.Combine(results, $"by-{program}", scenario, "summary.md")),
            Does.Contain("| block-rate ").And.Contain("sets compared with shipped"));
        string[] now = File.ReadAllLines(Path.Combine(results, $"by-{program}", scenario, "runs.csv"));
        Assert.That(now.Count(line => line.Contains($",flowsim build {program}", StringComparison.Ordinal)),
            Is.EqualTo(runs));
        string[] before = File.ReadAllLines(Path.Combine(results, commit == Release.First ? "sample" : "nightly",
            scenario, "runs.csv"));
        Assert.That(Cells(now, "digest"), Is.EquivalentTo(Cells(before, "digest")));
        Assert.That(Cells(now, "block-rate [1/s]"), Is.EquivalentTo(Cells(before, "block-rate [1/s]")));

        // New runs lie beside them, and are never mixed with them.
        string file = then.PathOf(commit == Release.First ? "sample.yaml" : "nightly.yaml");
        string said = then.Call("run", file, "--out", results, "--workers", "1", "--scenario", scenario).Output;
        Assert.That(said.Split('\n')[0], Does.Contain($"cached runs of flowsim build {program}"));
        Directory.Delete(Path.Combine(results, $"by-{program}"), recursive: true);
        then.Call("records", "--out", results, "--program", program);
        Assert.That(File.ReadAllLines(Path.Combine(results, $"by-{program}", scenario, "runs.csv")),
            Is.EqualTo(now), "the names of old runs outlive the tables that had them");

        static string[] Cells(string[] lines, string column)
        {
            int at = Array.IndexOf(lines[0].Split(','), column);
            return [.. lines.Skip(1).Select(line => line.Split(',')[at])];
        }
    }

    /// <summary>The archive also has a violation, which stays readable.</summary>
    [TestCase("damaged", "no run of build ffec01a75119 can be opened")]
    [TestCase("deleted", "has no cached runs")]
    public void Opening_a_build_fails_without_a_readable_run(string fate, string message)
    {
        using Release then = new(Release.Second);
        foreach (string file in Directory.GetFiles(then.PathOf("results/records"), "*", SearchOption.AllDirectories))
        {
            if (fate is "deleted") File.Delete(file);
            else StoredStudyTests.Edit(file, "\"check\":\"", "\"check\":\"0");
        }

        (int code, _, string error) = then.Call("records", "--out", then.PathOf("results"), "--program", "ffec");
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Contain(message));
    }

    [Test]
    public void A_start_of_format_1_has_who_found_it()
    {
        using Release then = new(Release.First);
        JsonObject run = Directory.GetFiles(then.PathOf("results/records"), "*.json", SearchOption.AllDirectories)
            .Select(file => JsonNode.Parse(File.ReadAllText(file))!.AsObject()).First(run => run.ContainsKey("starts"));
        run.Remove("check");
        JsonArray row = run["starts"]![0]!.AsArray();
        (row[1], row[3], row[14], row[15], row[16], row[17]) = (8, 1, 20.5, (int)Detector.ChunkFault, 30, 40);
        string text = run.ToJsonString()[..^1];
        string check = Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(text)));
        ProcessStart start = RecordMigration
            .Read(Encoding.ASCII.GetBytes($"{text},\"check\":\"{check}\"}}\n"), default).Measurement.Starts[0];
        Assert.That((start.Node, start.Image, start.RepairedAtSeconds), Is.EqualTo(("8", "1", 40)));
        Assert.That(start.Detections, Is.EqualTo(new[]
        {
            new Detection(Detector.ChunkFault, "", 20.5), new Detection(Detector.Checker, "", 30),
        }));
    }

    [Test]
    public void A_broken_run_a_baseline_and_a_bundle_of_then_open()
    {
        using Release then = new(Release.Second);
        string results = then.PathOf("results");
        Assert.That(then.Call("records", "--out", results, "--program", "ffec").Output,
            Does.Contain("invariant violated: finality-has-proof"));
        (int code, string output, string error) =
            then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("b"));
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("all checksums match"));
        Baseline baseline = BaselineText.Read(
            InputFile.Read(then.PathOf("nightly.baseline"), "nightly.baseline", said => new ScenarioException(said)));
        Assert.That(baseline.Runs, Has.Count.EqualTo(6));
    }

    [TestCase("sample.yaml", "format: 1", "format: 99", "plan")]
    [TestCase("sample.yaml", "format: 1", "shape: 7\nformat: 3", "run")]
    public void A_scenario_file_of_the_future_is_left_alone(string name, string old, string now, string verb)
    {
        using Release then = new(Release.First);
        string file = then.PathOf(name);
        File.WriteAllText(file, File.ReadAllText(file).Replace(old, now, StringComparison.Ordinal));
        (int code, _, string error) = then.Call(verb, file);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Contain("update FlowSim, and leave the file as it is").And.Contain("update FlowSim"));
    }

    [Test]
    public void A_baseline_of_the_future_is_left_alone()
    {
        using Release then = new(Release.Second);
        string baseline = then.PathOf("nightly.baseline");
        File.WriteAllText(
            baseline, File.ReadAllText(baseline).Replace("baseline 1", "baseline 4", StringComparison.Ordinal));
        (int code, _, string error) = then.Call("check", then.PathOf("nightly.yaml"), "--out", then.PathOf("now"));
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Contain("written by another version of FlowSim").And.Not.Contain("--accept"));
    }

    [Test]
    public void A_record_of_the_future_is_kept()
    {
        using Release then = new(Release.Second);
        string file = then.PathOf("nightly.yaml");
        string[] run = ["run", file, "--out", then.PathOf("now"), "--workers", "1", "--scenario", "start"];
        then.Call(run);
        string record = Directory.GetFiles(then.PathOf("now/records"), "*.json", SearchOption.AllDirectories).Min()!;
        string text = File.ReadAllText(record).Replace("flowsim-run/", "flowsim-run/9", StringComparison.Ordinal);
        File.WriteAllText(record, text);
        Assert.That(then.Call(run).Error, Does.Contain("written by another version of FlowSim"));
        Assert.That(File.ReadAllText($"{record}.other.1"), Is.EqualTo(text));
    }
}
