using System.Threading.Tasks;
using CsvHelper;
using FlowSim.Tests.Browser;
using PuppeteerSharp;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The key <c>chance</c> of a condition.</summary>
public sealed class StudyChanceTests
{
    private const string Metric = "expected-downtime";
    private const string Slow = "{ name: slow, chance: 20%, upgrade-study: { operators: { swap-delay: 1m } } }";

    /// <summary>Set 'steady' always has a swap delay of 40 s. The other has 20 s, or 60 s under the condition.
    /// </summary>
    private const string Study = $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Which is best?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            seeds: 1..2
            upgrade-study:
              strategies: [hcu]
              change: { chunks-affected: 0% }
              rollout: { waves: 1, over: 40s }
              verifiers: by-operator
              verifier-restarts: { before: 10s, after: 0s }
              recovery: runbook
            conditions: [ {{Slow}} ]
            sets:
              - { name: steady, upgrade-study: { operators: { swap-delay: 40s } } }
              - { name: usual }

        """;

    [TestCase("recovery: none", $"conditions: [ {Slow} ]", "with 'recovery: runbook'")]
    [TestCase("recovery: runbook", $"conditions: [ {Slow}, {{ name: b, chance: 81%, processing: {{ build: 1ms }} }} ]",
        "add up to 101%")]
    [TestCase("recovery: runbook", $"assumed: [ {{ name: a, because: b, instead: [ {Slow} ] }} ]", "only a condition")]
    [TestCase("recovery: runbook", $"conditions: [ {Slow} ]\n    expect: [ {{ metric: {Metric}, max: 60s }} ]",
        "under 'limits'")]
    [TestCase("recovery: runbook",
        $"conditions: [ {Slow} ]\n    limits: [ {{ metric: {Metric}, max: 1m, in: [slow] }} ]", "remove 'in'")]
    public void A_mistake_is_named(string study, string keys, string words) =>
        Assert.That(Assert.Throws<ScenarioException>(() => Runs(study, keys))!.Message, Does.Contain(words));

    [Test, Long]
    public async Task Files_checks_and_the_report_have_the_weighted_sum()
    {
        // Here 'steady' always pauses for longer, but its verifiers do not depend on their operators.
        string study = Study
            .Replace("operators: { swap-delay: 1m }", "change: { chunks-affected: 100% }")
            .Replace("swap-delay: 40s }", "swap-delay: 3m }, verifiers: like-execution")
            .Replace("recovery: runbook", "recovery: { diagnosis: 1m }")
            .Replace("seeds: 1..2", $"seeds: 1..2\n    {Written.AllRequireApprovals}")
            .Replace("name: slow", "name: breaking");
        using Tiny tiny = new(study);
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("Break-even").And.Match(@"20%\s+for\s+'breaking'"));
        Assert.That(tiny.PartsShown().AffectedBy("halt"), Is.EqualTo((string[])["usual breaking: 2"]));
        Assert.That(Estimate(tiny, "usual"), Is.EqualTo(Recomputed(tiny, "usual", 0.2)).Within(1e-3));
        double even =
            tiny.Result().GetProperty("downtime").All("breakEvens").Single().GetProperty("chance").GetDouble();
        Assert.That(Recomputed(tiny, "usual", even), Is.EqualTo(Recomputed(tiny, "steady", even)).Within(1e-3));

        await using IBrowser browser = await Chromium.Start();
        await using OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"), true);
        await report.ChooseTab("Risk");
        Assert.That(await report.Texts("#leaders b"), Is.EqualTo((string[])
            ["usual", "halts 2/2 under breaking", "usual", "halts 2/2 under breaking"]));
        await report.Page.FocusAsync("#chance-0-slider");
        await report.Press("End");
        Assert.That((await report.Text("#leaders")).TrimEnd(), Does.EndWith(
            FormattableString.Invariant($"steady (not in flow-go), {Recomputed(tiny, "steady", 1) / 60:F1} min.")));
        Assert.That(await report.AxeViolations(), Is.Empty);

        tiny.Call("check", "--new-seeds", "0", "--accept", "first");
        await File.WriteAllTextAsync(tiny.Scenario, study.Replace("20%", "90%"));
        Assert.That(tiny.Run().Output, Does.Contain("0 runs simulated"));
        Assert.That(Estimate(tiny, "usual"), Is.EqualTo(Recomputed(tiny, "usual", 0.9)).Within(1e-3));
        Assert.That(tiny.Call("check", "--new-seeds", "0").Error,
            Does.Contain("identical traces: expected-downtime").And.Not.Contain("the cause is the FlowSim build"));
    }

    /// <summary>The variant changes nothing that matters, so it must not move the answer by losing the weights.
    /// </summary>
    [Test, Long]
    public void Shards_limits_and_model_variants_have_it_too()
    {
        using Tiny tiny = new(Study.Replace("1..2", "[1]") + $$"""
                limits: [ { metric: {{Metric}}, max: 10m } ]
                assumed: [ { name: a, because: b, instead: [ { name: c, processing: { build: 1ms } } ] } ]
                challenge: [a=c]
            """);
        foreach (string shard in (string[])["1/2", "2/2"]) tiny.Run("--shard", shard);
        Assert.That(tiny.Run().Output, Does.Contain("0 runs simulated"));
        Assert.That(Estimate(tiny, "usual"), Is.EqualTo(Recomputed(tiny, "usual", 0.2)).Within(1e-3));
        Assert.That(tiny.Result().All("limits").Select(json => json.Text("condition")),
            Is.Not.Empty.And.All.EqualTo("calm"));

        ScenarioFile file = ScenarioFile.Load(tiny.Scenario);
        ScenarioRuns on = ScenarioRuns.LoadWithVariants(file.Scenarios[0], file.Scenarios.Skip(1), Plan.Of(file),
            RecordStore.In(tiny.Results, _ => { }).Find, [], null);
        Assert.That(on.SelectVariants(["a=c"]).Single().Measured[^1][Metric],
            Is.EqualTo(Estimate(tiny, "usual")).Within(4));
    }

    private static double Estimate(Tiny tiny, string set) => tiny.Result().All("estimates")
        .Single(json => (json.Text("set"), json.Text("metric"), json.Text("condition")) == (set, Metric, "calm"))
        .GetProperty("estimate").GetProperty("value").GetDouble();

    private static double Recomputed(Tiny tiny, string set, double chance)
    {
        using CsvReader csv = new(File.OpenText(Path.Combine(tiny.Derived, "runs.csv")), CultureInfo.InvariantCulture);
        csv.Read();
        csv.ReadHeader();
        List<(string? Scenario, double Seconds)> rows = [];
        while (csv.Read())
        {
            if (set == csv["set"])
                rows.Add((csv["scenario"], csv.GetField<double>("sealing-lost [s]")));
        }

        return (1 - chance) * Mean("tiny") + chance * Mean(rows[^1].Scenario!);

        double Mean(string scenario) => rows.Where(row => scenario == row.Scenario).Average(row => row.Seconds);
    }
}
