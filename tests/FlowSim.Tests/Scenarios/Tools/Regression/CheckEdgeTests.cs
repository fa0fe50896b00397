namespace FlowSim.Tests.Scenarios;

/// <summary>Damaged files, too little time, and seeds that nobody tried before.</summary>
internal sealed class CheckEdgeTests : AcceptedNight
{
    [Test]
    public void A_damaged_baseline_is_refused_with_its_line()
    {
        Edit(Baseline, "seed ", "sed ");
        (int code, _, string error) = Check();
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput, $"{Baseline}:16:1: invalid line in the "
            + "baseline file; restore the file from version control, or delete it and create a new one with "
            + "--accept\n")));
    }

    [Test]
    public void A_baseline_that_was_cut_off_is_refused()
    {
        File.WriteAllLines(Baseline, File.ReadAllLines(Baseline)[..^2]);
        Assert.That(Check().Error, Does.Contain("the baseline file is truncated; restore the file"));
    }

    [Test]
    public void A_record_that_is_deleted_meanwhile_is_no_quiet_night()
    {
        using StringWriter error = new();
        using DeletesRecords output = new(Path.Combine(Night.Results, "records"));
        int code = CommandLine.Run(
            ["check", Night.Scenario, "--out", Night.Results, "--workers", "1"], output, error, columns: 200);
        Assert.That(error.ToString(), Does.Contain("cached runs were deleted or damaged")
            .And.Contain("check incomplete"));
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
    }

    [Test]
    public void A_damaged_night_costs_only_its_date()
    {
        string nights = Path.Combine(Night.Results, "s", "nights");
        File.WriteAllText(Path.Combine(nights, "2026-12-01.baseline"), "");
        Edit(Night.Scenario, "hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 900ms");
        Assert.That(Check().Code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    [Test]
    public void A_budget_without_a_unit_is_meant_in_minutes() => Assert.That(Check("--budget", "5").Error,
        Is.EqualTo("--budget: '5' has no unit; write for instance 5m or 1h30m\n"));

    [TestCase("-5m")]
    [TestCase("0s")]
    [TestCase("2000h")]
    public void A_budget_has_limits(string budget) =>
        Assert.That(Check($"--budget={budget}").Code, Is.EqualTo(ExitCode.BadInput));

    [Test]
    public void A_used_up_budget_is_never_green()
    {
        Edit(Night.Scenario, "seeds: 1..2", "seeds: 1..40");
        (int code, _, string error) = Check("--budget", "1ns", "--accept", "anything");
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(error, Does.Contain("the time limit (--budget) was reached"));
        Assert.That(Read().Acceptances, Has.Count.EqualTo(1));
    }

    [Test, Long]
    public void New_seeds_that_were_not_tried_are_never_green_also_if_the_rest_is_accepted()
    {
        Edit(Night.Scenario, "hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 900ms");
        Assert.That(Check("--new-seeds", "999", "--budget", "3s", "--accept", "shorter").Code,
            Is.EqualTo(ExitCode.InputOutputFailure));
    }

    [Test]
    public void New_seeds_are_named_by_their_night_and_can_be_repeated()
    {
        (int code, string output, string error) = Check("--new-seeds", "1", "--night", "2026-12-24");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")), output);
        Assert.That(Night.Run("--seed", "20261224001").Output, Does.Contain("0 runs simulated, 2 cached"));
    }

    /// <summary>One of five nodes has three sevenths of the weight; a seed draws who leaves.</summary>
    [Test]
    public void A_chain_that_stops_under_a_new_seed_is_found()
    {
        File.WriteAllText(Night.PathOf("nodes.csv"), "id,role,weight,region,operator\n"
            + string.Concat(((int[])[300, 100, 100, 100, 100]).Select((weight, i) =>
                $"n{i},consensus,{weight},us-east-1,x\n")));
        Edit(Night.Scenario, "nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }",
            "nodes: nodes.csv\n    faults: [ { crash: { role: consensus, count: 1 }, during: 20s.. } ]");
        Edit(Night.Scenario, "max: 1.5", "max: 100");
        Check("--accept", "somebody leaves");
        Assert.That(Read().Runs.SelectMany(run => run.FailureCodes), Is.Empty);
        (int code, _, string error) = Check("--new-seeds", "9", "--night", "2026-12-24");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Match(
            @"tiny, set base, seed 2026122400\d: finalization halted; to reduce it: flowsim shrink \S+ --scenario "));

        Edit(Night.Scenario, "count: 1", "count: 3");
        Check("--accept", "three leave");
        Assert.That(Read().Runs.SelectMany(run => run.FailureCodes), Has.Member("chain-stopped"));
        Assert.That(Check("--new-seeds", "2").Code, Is.EqualTo(ExitCode.Ok), "that chains stop here is known");
    }

    [Test]
    public void The_first_night_of_a_change_is_named()
    {
        Check("--night", "2026-12-23");
        Edit(Night.Scenario, "hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 900ms");
        Check("--night", "2026-12-24");
        Check("--night", "2026-12-25");
        Assert.That(Check("--night", "2026-12-26").Error, Does.Contain("since 2026-12-24"));
    }

    /// <summary>Deletes all records when the last run is said to be done, before they are read for reports.</summary>
    private sealed class DeletesRecords(string folder) : StringWriter
    {
        public override void Write(string? value)
        {
            if (value?.Contains("4/4 runs", StringComparison.Ordinal) == true && Directory.Exists(folder))
                Directory.Delete(folder, recursive: true);
        }
    }
}
