using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>What answers say of stalls, crashes, missing keys and late transactions.</summary>
[Long]
public sealed class StallCaseTests
{
    [Test]
    public void A_halt_around_the_height_has_one_time_after_its_cause()
    {
        using Tiny tiny = new(AnswerCases.Text("one-halt-two-times"));
        string said = tiny.Run().Output;
        double halted = Seconds("Sealing halted at TIME"), restarted = Seconds("TIME +verification-001.* restart");
        Assert.That(halted - restarted, Is.InRange(0, 600));

        JsonElement result = tiny.Result("clocks");
        JsonElement stall = result.All("health")[0].All("stalls")
            .Single(json => json.GetProperty("isHalt").GetBoolean());
        JsonElement finding = result.All("findings").First(json => json.Text("code") is "halt").GetProperty("evidence");
        Assert.That((stall.Text("stage"), stall.Text("cause"), stall.Text("ending")),
            Is.EqualTo(("sealing", "refused-chunk", "open")));
        JsonElement[] times =
        [
            stall.GetProperty("startSeconds"), finding.GetProperty("firstSeconds"),
            result.All("problems")[0].GetProperty("firstSeconds"),
        ];
        Assert.That(times.Select(time => time.GetDouble()), Is.All.EqualTo(halted).Within(0.5));

        string cases = File.ReadAllText(Path.Combine(tiny.Results, "s", "clocks", "divergence-cases.csv"));
        Assert.That(Released.Kept.Cells(cases, "began-at [s]").Select(Number), Has.Some.EqualTo(restarted).Within(0.5));

        double Seconds(string pattern)
        {
            Match time = Regex.Match(said, pattern.Replace("TIME", @"(\d+):(\d+):(\d+) h"));
            Assert.That(time.Success, said);
            return time.Groups.Values.Skip(1).Aggregate(0.0, (sum, part) => (60 * sum) + Number(part.Value));
        }
    }

    [Test]
    public void A_stall_that_outlasts_the_window_and_then_ends_is_no_halt()
    {
        ScenarioResult result = Case("halted-without-symptom");
        Assert.That(result.Samples[0].Runs.Select(run => (run["halted"], run["symptoms"])), Is.All.EqualTo((0, 0)));
        Assert.That(result.Findings.Select(finding => finding.Code), Has.No.Member("halt"));
    }

    [Test]
    public void A_crash_loop_is_in_the_answer_and_misses_the_expectation()
    {
        ScenarioResult result = Case("crash-loop-is-healthy");
        Assert.That(result.Findings.Select(finding => finding.Code), Has.Member("crash-loop"));
        Assert.That(result.PartsShown().Answer, Has.Some.Contains("crashed"));
        Assert.That(result.Whole().RowOf("crash-loop").Label, Does.Contain("bug"));
        Assert.That(result.PartsShown().AffectedBy("crash-loop"), Is.EqualTo(["2"]));
        Assert.That(result.Problems.Single(problem => problem.Kind is ProblemKind.ExpectationMissed).Status,
            Is.EqualTo(ResultStatus.CheckFailed));
        Func<RunSymptom, bool> isLoop = symptom => symptom.Kind is SymptomKind.CrashLoop;
        foreach (Measurement run in result.Samples[0].Runs)
        {
            Measurement older =
                RecordMigration.Complete(run with { Health = run.Health! with { Crashes = [] } }, SimTime.Zero);
            Assert.That(Symptoms.Detect(run).Single(isLoop).Size?.Value, Is.EqualTo(run["chunk-crashes"]));
            Assert.That(Symptoms.Detect(older).Single(isLoop).Size?.Value, Is.EqualTo(run["chunk-crashes"]));
            Measurement inFallback = run with { Health = run.Health! with { FallbackSeconds = 60 } };
            Measurement joining = run with
            {
                Health = inFallback.Health with { Crashes = [new("access-002", CrashCause.NotInSnapshot, 2)] },
            };
            Assert.That((CrashLoops.SymptomOf(inFallback)!.IsConsequence, CrashLoops.SymptomOf(joining)!.IsConsequence),
                Is.EqualTo((false, true)));
        }
    }

    [Test]
    public void The_cause_of_a_halt_names_the_crashes()
    {
        PageAnswer answer = Case("crash-untold").PartsShown();
        Assert.That(ResultText.Of(Case("crash-untold")).DetailParts.Findings,
            Has.Some.Match(@"execution nodes.*\[halt\]"));
        Assert.That(answer.ProblemsShown().First(problem => problem.Code is "crash-loop").Label, Does.Contain("bug"));
    }

    [Test]
    public void Restarts_in_the_dkg_leave_nodes_without_a_key()
    {
        ScenarioResult result = Case("keyless-after-dkg");
        Assert.That(result.Findings.Single(finding => finding.Code is "missing-beacon-keys").Scope.Set,
            Does.Contain("dkg"));
        Assert.That(result.PartsShown().AffectedBy("missing-beacon-keys").Single(), Does.EndWith("dkg: 1"));
        Assert.That(ResultText.Of(result).DetailParts.Findings, Has.One.Contain("2 of 10 nodes"));
    }

    [Test]
    public void Transactions_that_are_sealed_late_are_called_late() => Assert.That(
        ResultText.Of(Case("sealed-late")).Conclusion,
        Does.Match("3[0-9]% of [^.]*sealed late").And.Not.Contain("not sealed"));

    [Test]
    public void A_compressed_halt_lasts_until_the_real_end_of_its_run()
    {
        Measurement run = Case("compressed-open-halt").Samples[0].Runs[0];
        RunStall halt = RunStalls.HaltOf(run)!;
        double end = run.Upgrade!.End.TotalSeconds * run.Clock!.Factor;
        Assert.That(halt.Start!.Value.TotalSeconds + halt.Length.Seconds.Value, Is.EqualTo(end).Within(1));
        Assert.That(halt.Length.Seconds.Censoring, Is.EqualTo(CensoringKind.AtLeast));
        Assert.That(run["sealing-lost"], Is.LessThan(run.Upgrade.End.TotalSeconds));
    }

    [Test]
    public void A_diverged_node_that_keeps_exiting_is_in_a_crash_loop()
    {
        ScenarioResult result = Case("diverged-loop");
        Measurement run = result.Samples[0].Runs[0];
        RunSymptom loop = Symptoms.Detect(run).Single();
        Assert.That((CrashLoops.MainCause(run), loop.IsConsequence), Is.EqualTo((CrashCause.DivergedState, true)));
        Assert.That(loop.Size?.Value, Is.EqualTo(run.Starts.Count(start => start.EndedBy is StopCause.Failure)));
        Assert.That(result.Problems.Select(problem => problem.Kind), Does.Contain(ProblemKind.ExpectationMissed));
        Assert.That(result.PartsShown().AffectedBy("crash-loop"), Is.EqualTo(["1"]));
        Assert.That(result.InDetails(), Has.One.Contain("of chunks on 1 execution node ("));
    }

    [Test]
    public void An_upgrade_that_a_halt_cut_short_says_so() => Assert.That(
        Case("upgraded-then-crashed").Findings.Single(finding => finding.Code is "not-activated").Message,
        Is.EqualTo("The upgrade did not complete in 1 of 1 run (sealing halted first)."));

    [Test]
    public void A_stage_that_is_not_simulated_has_only_the_downtime_of_finalization()
    {
        Measurement run = Case("upgrade-without-pipeline").Samples[0].Runs[0];
        CensoredValue?[] later = [run.Find("execution-lost"), run.Find("sealing-lost")];
        Assert.That(later, Is.All.EqualTo(run.Find("finality-lost")!.Value));
    }

    [Test]
    public void The_story_of_one_run_comes_with_its_primary_metric()
    {
        using Tiny tiny = new(AnswerCases.Text("one-run-with-metric"));
        Assert.That(tiny.Run().Output, Does.Match(@"\n +\d+ s  Sealing stops, as planned"));
        Assert.That(tiny.LastResult!.Screen().RowOf("gap:sealing").Cells[0].Text, Does.Match(@"^\d+ s, planned$"));
    }

    [Test]
    public void A_scripted_repair_ends_a_halt_and_the_runs_end_the_observed_period()
    {
        ScenarioResult result = Case("scripted-repair");
        double seconds = RunStalls.HaltOf(result.Samples[0].Runs[0])!.Length.Seconds.Value;
        Assert.That(result.Whole().RowOf("halt").Label, Does.Contain("repaired"));
        Assert.That(ResultText.Of(result).Conclusion, Does.Contain($"{FormattedValue.Duration(seconds)}"));
        Assert.That(PeriodText.Length(result.Divergence!), Is.EqualTo("10 min"));
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static ScenarioResult Case(string name) => Simulate.Yaml(AnswerCases.Text(name)).Scenarios[0];
}
