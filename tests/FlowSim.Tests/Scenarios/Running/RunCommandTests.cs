using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>run</c> as its user meets it.</summary>
public sealed class RunCommandTests
{
    [Test]
    public void Results_are_complete()
    {
        using Tiny tiny = new();
        (int code, string output, string error) = tiny.Run("--figures");
        using (Assert.EnterMultipleScope())
        {
            Assert.That(error, Is.Empty);
            Assert.That(code, Is.EqualTo(ExitCode.Ok));
            Assert.That(tiny.Records(), Has.Count.EqualTo(4));
            Assert.That(tiny.DerivedFiles().Keys, Is.EqualTo(new[]
            {
                "all-runs.csv", "answer.png", "answer.svg", "controller-error.png", "controller-error.svg",
                "controller.png", "controller.svg", "decides.png", "decides.svg", "estimates.csv", "finality.png",
                "finality.svg", "result.json", "rollout-impact.png", "rollout-impact.svg", "run.png", "run.svg",
                "runs.csv", "summary.md", "view-duration.png", "view-duration.svg", "views.csv",
            }));
            Assert.That(tiny.DerivedFiles().Values, Has.All.Not.Empty);
            Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "runs.csv")).Count(), Is.EqualTo(5));
            Assert.That(File.ReadLines($"{Path.GetDirectoryName(tiny.Derived)}.csv").Where(line =>
                line.Contains(",lost-views,", StringComparison.Ordinal)), Has.Exactly(4).Items
                .And.Exactly(2).Contains(",identical,"), "a line per run and metric, with the verdict");
            Assert.That(output, Does.Contain("4 runs simulated, 0 cached; "));
            Assert.That(tiny.Leftovers(), Is.Empty);
        }

        using Tiny plain = new();
        plain.Run();
        Assert.That(plain.DerivedFiles().Keys,
            Is.EqualTo(new[] { "all-runs.csv", "estimates.csv", "result.json", "runs.csv", "summary.md", "views.csv" }),
            "figures are made when somebody asks for them");
        string summary = File.ReadAllText(Path.Combine(tiny.Derived, "summary.md"));
        foreach (MetricDefinition metric in MetricCatalogue.All)
        {
            Assert.That(summary.Contains($"| {metric.Name} ", StringComparison.Ordinal),
                Is.EqualTo(!metric.IsHiddenIfUnmeasured
                    || metric.Name is "off-schedule" or "schedule-drift" or "block-share-min" or "symptoms"),
                metric.Name);
        }

        Assert.That(tiny.Result().All("expectations").Select(one =>
            (one.GetProperty("runs").GetInt32(), one.GetProperty("missed").GetInt32())), Is.EqualTo(new[] { (2, 0) }));
    }

    /// <summary>Runs that nobody watched must not count as watched ones.</summary>
    [Test]
    public void A_run_without_oracles_is_not_taken_for_one_with_them()
    {
        using Tiny tiny = new();
        tiny.Run("--no-oracles");
        Assert.That(tiny.Run().Output, Does.Contain("4 runs simulated, 0 cached; "));
        Assert.That(tiny.Run("--no-oracles").Output, Does.Contain("0 runs simulated, 4 cached; "));
    }

    [Test]
    public void A_second_call_takes_records_and_derives_the_same_bytes()
    {
        using Tiny tiny = new();
        tiny.Run();
        (SortedDictionary<string, string> records, SortedDictionary<string, string> derived) =
            (tiny.Records(), tiny.DerivedFiles());
        Directory.Delete(tiny.Derived, recursive: true);
        (int code, string output, string error) = tiny.Run();
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(output, Does.Contain("0 runs simulated, 4 cached; 0 messages"));
            Assert.That(tiny.Records(), Is.EqualTo(records));
            Assert.That(tiny.DerivedFiles(), Is.EqualTo(derived));
        }
    }

    [Test]
    public void Fresh_simulates_again_and_agrees()
    {
        using Tiny tiny = new();
        tiny.Run();
        SortedDictionary<string, string> records = tiny.Records();
        (int code, string output, string error) = tiny.Run("--fresh");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("4 runs simulated, 0 cached"));
        Assert.That(tiny.Records(), Is.EqualTo(records));
    }

    [Test]
    public void Fresh_fails_when_the_record_says_something_else()
    {
        using Tiny tiny = new();
        tiny.Run();
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))[1];
        var store = new RecordStore(Path.Combine(tiny.Results, "records"), _ => { });
        RunRecord record = store.Find(run)!;
        string path = store.PathOf(run.Id);
        File.WriteAllBytes(path, RecordText.Write(record with { Events = record.Events + 1 }));
        (int code, string output, string error) = tiny.Run("--fresh");
        RunKey key = run.Key;
        Assert.That(code, Is.EqualTo(ExitCode.Inconsistent));
        Assert.That(error, Is.EqualTo(
            $"invariant violated: the same run gave two results: {path} differs from what was just simulated\n"
            + $"  repeat: flowsim run {tiny.ScenarioWord} --scenario tiny --set {key.Set} --seed {key.Seed} "
            + $"--out {tiny.ResultsWord} --fresh\n"
            + $"  timeline: flowsim replay {tiny.ScenarioWord} --scenario tiny --set {key.Set} --seed {key.Seed} "
            + $"--out {tiny.ResultsWord}\n"));
        Assert.That(output, Does.Contain($"tiny {key.Set} seed {key.Seed}: FAILED\n"));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void A_damaged_record_is_replaced_by_equal_bytes(bool isFresh)
    {
        using Tiny tiny = new();
        tiny.Run();
        SortedDictionary<string, string> records = tiny.Records();
        (string name, string hex) = records.First();
        string path = Path.Combine(tiny.Results, "records", name);
        byte[] bytes = Convert.FromHexString(hex);
        bytes[bytes.Length / 2] ^= 1;
        File.WriteAllBytes(path, bytes);
        (int code, string output, string error) = tiny.Run(isFresh ? ["--fresh"] : []);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(error, Is.EqualTo($"{path}: this record is damaged; it was renamed to "
            + $"{Path.GetFileName(path)}.corrupt.1 and its run counts as missing\n"));
        if (!isFresh) Assert.That(output, Does.Contain("1 run simulated, 3 cached"));
        records.Add($"{name}.corrupt.1", Convert.ToHexString(bytes));
        Assert.That(tiny.Records(), Is.EqualTo(records));
    }

    [Test, Long]
    public void The_number_of_workers_changes_no_byte()
    {
        using Tiny one = new();
        using Tiny two = new();
        one.Run("--workers", "1");
        two.Run("--workers", "2");
        Assert.That(two.Records(), Is.EqualTo(one.Records()));
        Assert.That(two.DerivedFiles(), Is.EqualTo(one.DerivedFiles()));
    }

    [TestCase("--seed 2", 2)]
    [TestCase("--set slow", 2)]
    [TestCase("--scenario tiny", 4)]
    [TestCase("--set base --seed 1", 1)]
    public void Options_select(string selection, int runs)
    {
        using Tiny tiny = new();
        int code = tiny.Run(selection.Split(' ')).Code;
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Records(), Has.Count.EqualTo(runs));
        Assert.That((tiny.Result().GetProperty("runs").GetInt32(), tiny.Result().GetProperty("plannedRuns").GetInt32()),
            Is.EqualTo((runs, 4)));
    }

    [Test]
    public void A_missed_expectation_names_place_run_value_and_range()
    {
        using Tiny tiny = new(Tiny.Text.Replace("min: 0.5, max: 1.5", "min: 7", StringComparison.Ordinal));
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        string[] lines = error.Split('\n');
        Assert.That(lines, Has.Length.EqualTo(3));
        for (int seed = 1; seed <= 2; seed++)
        {
            Assert.That(lines[seed - 1], Does.StartWith($"{tiny.Scenario}:16:40: expectation missed: ").And.Match(
                $@"missed: mean-view-time of set slow, seed {seed} is 0\.\d+; expected at least 7$"));
        }
    }

    /// <summary>Without a controller there is no schedule to come back to.</summary>
    [Test]
    public void What_could_not_be_measured_misses()
    {
        using Tiny tiny = new(Tiny.Text.Replace("hotstuff-min-timeout: 3s", "cruise-ctl-enabled: false",
            StringComparison.Ordinal).Replace("mean-view-time", "recovery-time", StringComparison.Ordinal)
            + "\n    faults: [ { loss: 1%, during: 5s..6s } ]\n");
        (int code, _, string error) = tiny.Run("--seed", "1");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.EndWith("recovery-time of set slow, seed 1 is not measured; expected 0.5 to 1.5; "
            + "to judge it, lengthen the runs, until they include what the metric measures\n"));
    }

    [Test]
    public void A_mistake_writes_nothing()
    {
        using Tiny tiny = new(Tiny.Text.Replace("views: 60", "veiws: 60", StringComparison.Ordinal));
        (int code, string output, string error) = tiny.Run();
        Assert.That((code, output), Is.EqualTo((ExitCode.BadInput, "")));
        Assert.That(error.Split('\n'), Has.Length.EqualTo(2));
        Assert.That(Directory.Exists(tiny.Results), Is.False);
    }

    [Test]
    public void A_file_cannot_be_the_results_folder()
    {
        using Tiny tiny = new();
        File.WriteAllText(tiny.Results, "mine");
        (int code, string output, string error) = tiny.Run();
        Assert.That((code, output), Is.EqualTo((ExitCode.BadInput, "")));
        Assert.That(error, Does.StartWith($"{tiny.Results}: results cannot be written there ("));
        Assert.That(error.Split('\n'), Has.Length.EqualTo(2));
        Assert.That(File.ReadAllText(tiny.Results), Is.EqualTo("mine"));
    }

    [Test]
    public void An_empty_results_folder_is_refused()
    {
        using Tiny tiny = new();
        using StringWriter error = new();
        Assert.That(CommandLine.Run(["run", tiny.Scenario, "--out", ""], TextWriter.Null, error),
            Is.EqualTo(ExitCode.BadInput));
        Assert.That(error.ToString(), Is.EqualTo("--out is empty; choose a folder\n"));
    }

    [Test]
    public void Records_that_cannot_be_written_end_the_run_in_one_line()
    {
        using Tiny tiny = new();
        Directory.CreateDirectory(tiny.Results);
        File.WriteAllText(Path.Combine(tiny.Results, "records"), "in the way");
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(error, Does.StartWith($"{tiny.Results}: results could not be written ("));
        Assert.That(error.Split('\n'), Has.Length.EqualTo(2));
        Assert.That(tiny.Leftovers(), Is.Empty);
    }

    [Test]
    public void An_interrupted_run_keeps_what_is_finished_and_goes_on_later()
    {
        using Tiny whole = new();
        whole.Run();
        using Tiny tiny = new();
        using CancellationTokenSource source = new();
        using CancelAfterFirstRun output = new(source);
        using StringWriter error = new();
        var which = new Selection(null, null, null);
        var options = new RunOptions(tiny.Scenario, which, tiny.Results, 1, IsFresh: false, ChecksInvariants: true);
        int code = new RunCommand(options, output, error, 200).Run(source.Token);
        Assert.That(code, Is.EqualTo(ExitCode.Interrupted));
        Assert.That(error.ToString(), Is.EqualTo(
            $"interrupted: 1 of 4 runs are cached in {tiny.Results}; run the same command again to resume\n"));
        Assert.That(tiny.Records(), Has.Count.EqualTo(1));
        Assert.That(tiny.DerivedFiles(), Is.Empty);
        Assert.That(tiny.Leftovers(), Is.Empty);
        Assert.That(tiny.Run().Output, Does.Contain("3 runs simulated, 1 cached"));
        Assert.That(tiny.Records(), Is.EqualTo(whole.Records()));
        Assert.That(tiny.DerivedFiles(), Is.EqualTo(whole.DerivedFiles()));
    }

    [Test]
    public void A_run_of_a_time_that_uses_up_its_epochs_is_told()
    {
        // Between nodes of one region, and without a delay, views take milliseconds.
        using Tiny tiny = new(Tiny.Text
            .Replace("epochs: 1", "time: 100s", StringComparison.Ordinal)
            .Replace("    epoch:", "    network: { rtt: m.csv, placement: { x: 1 } }\n"
                + "    processing: { build: 1ms, validate: 1ms }\n    epoch:", StringComparison.Ordinal)
            .Replace("hotstuff-min-timeout: 3s", "flags: --cruise-ctl-enabled=false "
                + "--cruise-ctl-fallback-proposal-duration=0s", StringComparison.Ordinal));
        File.WriteAllText(tiny.PathOf("m.csv"), "from\\to_rtt_ms,x\nx,1\n");
        Assert.That(tiny.Run("--seed", "1").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.Problems(), Does.Contain(("epochs-used-up", "slow", 1, 1)));
    }

    [TestCase(300, 100)]
    [TestCase(60, 60)]
    [Long]
    public void A_terminal_gets_what_fits(int columns, int widest)
    {
        using Tiny tiny = new();
        using StringWriter output = new();
        int code = CommandLine.Run(["run", tiny.Scenario, "--out", tiny.Results, "--details", "--workers", "1"],
            output, TextWriter.Null, columns);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        string[] lines = Wording.Of(output.ToString().Split("\u001b[K")[^1]).Split('\n');
        Assert.That(lines, Has.Some.StartsWith("  Mean view time").And.All.Length.LessThanOrEqualTo(widest));
        Assert.That(output.ToString(), Does.StartWith("\r\u001b[K0/4 runs\r\u001b[K1/4 runs"));
    }

    /// <summary>Asks for the end as soon as a run is reported.</summary>
    private sealed class CancelAfterFirstRun(CancellationTokenSource source) : StringWriter
    {
        public override void Write(string? value)
        {
            if (value?.Contains("1/4 runs", StringComparison.Ordinal) == true) source.Cancel();
        }
    }
}
