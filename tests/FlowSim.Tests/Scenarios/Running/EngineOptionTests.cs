namespace FlowSim.Tests.Scenarios;

/// <summary>The option <c>--engine simsharp</c> repeats runs on the second engine and compares digests.</summary>
public sealed class EngineOptionTests
{
    [Test, Long]
    public void Runs_on_record_and_new_ones_are_repeated_and_agree()
    {
        using Tiny tiny = new();
        Assert.That(tiny.Run("--set", "slow").Code, Is.EqualTo(ExitCode.Ok));
        SortedDictionary<string, string> before = tiny.Records();
        (int code, string output, string error) = tiny.Run("--engine", "simsharp", "--workers", "2");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("\n4 of 4 runs have the same digests on SimSharp\n")
            .And.Contain("\n4 runs simulated, 0 cached; "));
        Assert.That(before, Has.Count.EqualTo(2).And.SubsetOf(tiny.Records()));
        Assert.That(tiny.Records(), Has.Count.EqualTo(4));
    }

    [Test]
    public void A_difference_is_told_with_its_run_and_first_checkpoint()
    {
        using Tiny tiny = new(Tiny.Text.Replace("views: 60", "views: 2100", StringComparison.Ordinal));
        string[] one = ["--set", "base", "--seed", "2"];
        Assert.That(tiny.Run(one).Code, Is.EqualTo(ExitCode.Ok));
        var store = new RecordStore(Path.Combine(tiny.Results, "records"), _ => { });
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))
            .Single(run => run is { Set.Name: "base", Spec.Seed: 2 });
        RunRecord record = store.Find(run)!;
        Assert.That(record.Checkpoints, Has.Count.EqualTo(2));
        File.Delete(store.PathOf(run.Id));
        store.Publish(record with
        {
            Digest = "another",
            Checkpoints = [record.Checkpoints[0], record.Checkpoints[1] with { Digest = "other" }],
        });
        (int code, string output, string error) = tiny.Run([.. one, "--engine", "simsharp"]);
        Assert.That(code, Is.EqualTo(ExitCode.Inconsistent));
        Assert.That(output, Does.Contain("\n0 of 1 run has the same digests on SimSharp\n"));
        Assert.That(error, Does.StartWith("the engines differ: tiny, set base, seed 2: first at the checkpoint of view "
            + $"{record.Checkpoints[1].View.Value}; the digest is another on the wheel and {record.Digest} on "));
        Assert.That(error, Does.Contain(" --fresh --engine simsharp\n"));
    }

    /// <summary>A digest does not cover messages that change nothing, and a metric may count them.</summary>
    [Test]
    public void A_figure_that_differs_is_told_with_its_name()
    {
        using Tiny tiny = new();
        string[] one = ["--set", "base", "--seed", "2"];
        Assert.That(tiny.Run(one).Code, Is.EqualTo(ExitCode.Ok));
        var store = new RecordStore(Path.Combine(tiny.Results, "records"), _ => { });
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))
            .Single(run => run is { Set.Name: "base", Spec.Seed: 2 });
        RunRecord record = store.Find(run)!;
        MetricValue[] values = [.. record.Measurement.Values];
        values[3] = values[3] with { Value = values[3].Value + 1 };
        File.Delete(store.PathOf(run.Id));
        store.Publish(record with { Measurement = record.Measurement with { Values = values } });
        (int code, _, string error) = tiny.Run([.. one, "--engine", "simsharp"]);
        Assert.That(code, Is.EqualTo(ExitCode.Inconsistent));
        Assert.That(error, Does.StartWith($"the engines differ: tiny, set base, seed 2: {values[3].Name} is not "));
    }

    [TestCase("SimSharp")]
    [TestCase("simshap")]
    public void A_wrong_engine_is_told_in_one_line(string word)
    {
        using Tiny tiny = new();
        (int code, _, string error) = tiny.Run("--engine", word);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.StartWith($"--engine: unknown event queue '{word}'; ").And.Contain("simsharp"));
        Assert.That(error.TrimEnd(), Does.Not.Contain('\n'));
    }
}
