using System.Text.Json;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The input that decides a study's rate, and the share of joiners that it really has.</summary>
public sealed class DecidingInputTests
{
    private const string Seven = "nodes: { consensus: 5, collection: 2, execution: 7, verification: 4, access: 2 }";
    private const string Days = "strategies: hcu, change: { chunks-affected: 0.001% }, rollout: { over: 2d }";

    [TestCase("restores: { every: 30d, backup-age: 1d }", "", "the backup age", "at 2.4 h", "at 10 d")]
    [TestCase("restores: none", "restores: { every: 30d, backup-age: 1d }", "the backup age", "at 2.4 h", "at 10 d")]
    [TestCase("restarts: { every: 10d }", "rollout: { staged: 20d }", "the staging time", "without staging", "at 30 d")]
    [Long]
    public void The_widest_range_decides_also_where_a_set_fixes_the_input(
        string study, string own, string input, string low, string high)
    {
        Scenario scenario = ScenarioFile.Of("s.yaml", SomeStudy.Text($"{Days}, {study}", Seven,
            own.Length == 0 ? Seven : $"sets: [ {{ name: a, upgrade-study: {{ {own} }} }} ]")).Scenarios[0];
        ScheduleEstimate estimate = StudyEstimates.Of(scenario).WithDecidingInput([scenario.Sets[0].Name])[0];
        Assert.That(EstimateTopic.DescribeMainInput(estimate)?.Text,
            Does.Match($"mostly set by {input}: .*{low}, .*% {high}\\.$"));
    }

    [TestCase("restores: { every: 3000d, backup-age: 1d }",
        @"is mostly set by the (backup|restore) .*\. It would rise more with the staging time: .*% at 2 d\.$")]
    [TestCase("restores: none", @"below 0.01%, would rise most with the staging time: .*% at 2 d\.$")]
    [Long]
    public void An_input_that_contributes_nothing_as_written_is_not_called_the_cause(string restores, string sentence)
    {
        Scenario scenario = ScenarioFile.Of("s.yaml",
            SomeStudy.Text($"{Days}, restarts: {{ every: 10d }}, {restores}", Seven)).Scenarios[0];
        Assert.That(EstimateTopic.DescribeMainInput(StudyEstimates.Of(scenario).WithInputEffects()[0])?.Text,
            Does.Match(sentence));
    }

    [TestCase("2d", "joiners: { share: 5% }", "is most sensitive to the backup age: .* at 10 d.$")]
    [TestCase("4h", "joiners: none", "is mostly set by the restore rate: .* limits the range of the backup age.$")]
    public void The_sentence_claims_no_more_than_the_variants_show(string rollout, string joiners, string sentence)
    {
        Scenario scenario = ScenarioFile.Of("s.yaml", SomeStudy.Text(
            $"{Days.Replace("2d", rollout)}, restores: {{ every: 30d, backup-age: 1d }}, "
            + joiners, Seven)).Scenarios[0];
        Assert.That(EstimateTopic.DescribeMainInput(StudyEstimates.Of(scenario).WithInputEffects()[0])?.Text,
            Does.Match(sentence));
    }

    [TestCase("10h", "1", 1), TestCase("11h", "1", 0), TestCase("11h", "auto", 1)]
    public void Backups_that_are_older_than_the_window_follows_get_no_estimate(
        string age, string factor, int estimates) =>
        Assert.That(StudyEstimates.Of(ScenarioFile.Of("s.yaml", SomeStudy.Text(
            $"strategies: hcu, rollout: {{ waves: 1, over: 1h }}, restores: {{ every: 30d, backup-age: {age} }}, "
            + $"time-compression: {factor}", Seven)).Scenarios[0]).All, Has.Count.EqualTo(estimates));

    [TestCase("0.1%", "1 of 7 execution nodes joins in every run: a simulated share of 14.3%, not the written 0.1%.")]
    [TestCase("25%", "2 of 7 execution nodes join in every run: a simulated share of 28.6%, not the written 25%.")]
    [TestCase("14%", "")]
    [TestCase("0%", "")]
    public void The_plan_gives_a_simulated_share_of_joiners_that_differs(string share, string line)
    {
        using StringWriter text = new();
        PlanText.Write(text, SomeStudy.Runs($"strategies: rolling, joiners: {{ share: {share} }}", Seven));
        Assert.That(Regex.Match(text.ToString(), @"\d+ of .* in every run.*").Value, Is.EqualTo(line));
    }

    [Test, Long]
    public void The_answer_has_the_simulated_share_of_joiners_and_the_deciding_input()
    {
        using Tiny tiny = new(SomeStudy.Text("strategies: hcu, change: { chunks-affected: 100% }, "
            + "rollout: { waves: 1, over: 70s }, joiners: { share: 0.1%, on-old-image: 0% }", Seven,
            "network: { broadcast: direct }", "seeds: 1..2"));
        string output = Regex.Replace(tiny.Run().Output, @"\s+", " ");
        string report = File.ReadAllText(Path.Combine(tiny.Results, "s", "study", "divergence.md"));
        foreach (string text in (string[])[output, report])
        {
            Assert.That(text, Does.Contain("a simulated share of 14.3%, not the written 0.1%")
                .And.Contain("is mostly set by the number of joiners: below 0.01% with none"));
        }

        JsonElement result = tiny.Result("study");
        Assert.That(result.All("joiners").Single().GetProperty("simulated").GetDouble(), Is.EqualTo(1 / 7.0));
        Assert.That(result.All("scheduleEstimates").Single().GetProperty("share").GetDouble(),
            Is.EqualTo(0.6 / 7).Within(4).Percent, "three of the five joiners arrive before activation");
    }
}
