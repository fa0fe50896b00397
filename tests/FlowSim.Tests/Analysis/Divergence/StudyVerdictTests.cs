using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Calibration;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>An upgrade study decides, through the commands that serve comparisons.</summary>
public sealed class StudyVerdictTests
{
    private const string Paired = """
        format: 2
        scenarios:
          - name: tiny
            question: How often do restored execution nodes diverge?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 6, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            processing: { load-state: 8s }
            seeds: 1..10
            upgrade-study:
              strategies: [hcu, protocol-version]
              drain: { window: 10s }
              change: { chunks-affected: 10% }
              rollout: { waves: 2, over: 2m }
              restores: { every: 10m, backup-age: 4m }

        """;

    private const string Drain = "drain: { window: 10s }";
    private const string Hcu = "hcu+all+0.1";
    private const string Versions = "protocol-version+all+0.1";

    private static readonly string Short = Paired.Replace("1..10", "1..2")
        .Replace("every: 10m, backup-age: 4m", "every: 3m, backup-age: 1m")
        .But(("over: 2m", "over: 1m"), ("execution: 6", "execution: 4"));

    [Test]
    [Long]
    public void Two_strategies_get_a_paired_verdict_in_every_format()
    {
        using Tiny tiny = new(Paired);
        (int code, string output, string error) = tiny.Call("compare", "--until-decided", "20", "--workers", "1");
        Assert.That(code, Is.Zero, error);
        JsonElement result = tiny.Result();
        Assert.That(result.Texts("sets"), Is.EqualTo((string[])[Hcu, Versions]));
        Assert.That(result.GetProperty("decision").Texts("winners"), Is.EqualTo((string[])[Versions]));
        Assert.That(
            result.GetProperty("bestInFlowGo").All("ranking").Select(set => (set.Text("set"), set.Text("place"))),
            Does.Contain((Hcu, "leads")), "its nodes diverge");
        JsonElement gain = result.All("contrasts").First(json => json.Text("metric") is "diverged-execution-share");
        JsonElement nodes = result.GetProperty("divergenceRates").All("arms").First().All("roles")
            .First(role => role.Text("role") is "execution").GetProperty("diverged").GetProperty("share");
        Assert.That((gain.Text("set"), gain.Text("verdict")), Is.EqualTo((Versions, "better")));
        Assert.That(gain.GetProperty("difference").GetProperty("value").GetDouble(),
            Is.EqualTo(-nodes.GetProperty("value").GetDouble()).Within(1e-12), "the mean is the divergence rate");
        JsonElement estimate = result.All("estimates").First().GetProperty("estimate");
        Assert.That(estimate.GetProperty("high").GetDouble(),
            Is.EqualTo(nodes.GetProperty("high").GetDouble()).Within(1e-9), "and has its interval");

        string answer = result.Text("answer")!;
        Assert.That(answer, Does.Match(@"^Nodes diverged in \d+ of 10 runs .* with hcu, because")
            .And.Contain("protocol-version (not in flow-go)"));
        Assert.That(tiny.PartsShown().Answer, Is.EqualTo(answer.Split('\n')));
        Assert.That(output, Does.Match(@"\[diverged-run\] +\d+ of 10 +0 of 10, better\n"));
        Assert.That(output, Does.Contain("All verdicts are final"));
        string[] formats = [output, File.ReadAllText(Path.Combine(tiny.Derived, "divergence.md"))];
        Assert.That(formats.Select(Wording.Flat), Has.All.Contain(Wording.Flat(answer)));

        Assert.That(tiny.DerivedFiles().Keys, Is.SupersetOf((string[])
            ["grid.md", "grid.csv", "scoreboard.csv", "runs.csv", "divergence-rates.csv", "compare.csv", "arms.csv"]));
    }

    [Test]
    [Long]
    public void Expectations_limits_and_conditions_apply_to_arms()
    {
        using Tiny tiny = new(Short + """
                expect: [ { metric: diverged-execution-share, set: hcu, max: 0 } ]
                limits: [ { metric: diverged-execution-share, max: 1% } ]
                conditions: [ { name: slow, processing: { execute-block: 300ms } } ]
            """);
        (int code, _, string error) = tiny.Run();
        JsonElement result = tiny.Result();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed), error);
        Assert.That(result.All("problems").Where(json => json.Text("kind") is "expectation-missed")
            .Select(json => json.Text("set")), Is.EqualTo((string[])[Hcu, Hcu]), "also under the condition");
        Assert.That(result.All("limits").Select(json => json.Text("set")), Is.Not.Empty.And.All.EqualTo(Hcu));
        Assert.That(result.All("contrasts").Select(json => json.Text("condition")).Distinct(),
            Is.EqualTo((string[])["calm", "slow"]));
    }

    [Test]
    [Long]
    public void A_sweep_has_one_plot_and_one_table_with_a_column_for_each_factor()
    {
        using Tiny tiny = new(Short.Replace("1..2", "[4]") + """
                sweep: { backup-age: [30s, 1m], chunks-affected: [1%, 10%] }
            """);
        (int code, _, string error) = tiny.Run("--figures");
        Assert.That(code, Is.Zero, error);
        string[][] rows = [.. File.ReadAllLines(Path.Combine(tiny.Derived, "arms.csv"))
            .Select(line => Regex.Replace(line, "\"[^\"]*\"", "quoted", RegexOptions.NonBacktracking).Split(','))];
        int age = Array.IndexOf(rows[0], "backup-age"), share = Array.IndexOf(rows[0], "chunks-affected");
        Assert.That(rows.Where(row => row.Contains("halted"))
            .Select(row => $"{row[age]} {row[share]}"),
            Is.EquivalentTo(((string[])["30 0.01", "60 0.01", "30 0.1", "60 0.1"]).SelectMany(text => (string[])
                [text, text])));
        Assert.That(Generated.ExportedFigure.Of(tiny, "sweep").Text,
            Does.Contain("chunks affected 10%").And.Contain("protocol-version"));

        string[] sets = tiny.Result().Texts("sets");
        tiny.Call("compare", "--sets", $"{sets[0]},{sets[^1]}");
        Assert.That(tiny.Result().Text("answer"), Does.StartWith("The chain was interrupted longest with hcu+"),
            "two lines, with one level each");
    }

    [Test]
    [Long]
    public void A_fault_that_can_delay_the_announcement_leaves_no_zero_by_construction()
    {
        using Tiny tiny = new(Short.Replace("1..2", "[1]")
            .But(("[hcu, protocol-version]", "[hcu]"), (Drain, "max-version: true"))
            .Replace("10%", "0.01%") + """
                faults: [ { crash: { role: verification }, during: 5s..150s } ]
            """);
        (_, _, string error) = tiny.Run();
        JsonElement estimate = tiny.Result().All("estimates").First().GetProperty("estimate");
        Assert.That((estimate.GetProperty("value").GetDouble(), estimate.GetProperty("high").GetDouble() > 0.5),
            Is.EqualTo((0.0, true)), error);
    }

    [Test]
    [Long]
    public void Shards_give_the_result_of_one_machine()
    {
        string text = Short.But(("hcu, protocol-version", "hcu"), (Drain, ""), ("1..2", "[1]")) + """
                sets: [ { name: today }, { name: capped, upgrade-study: { max-version: true } } ]
            """;
        using Tiny whole = new(text);
        using Tiny parts = new(text);
        whole.Run();
        foreach (string shard in (string[])["1/2", "2/2"]) parts.Run("--shard", shard);
        Assert.That(parts.Run().Output, Does.Contain("0 runs simulated"));
        Assert.That(parts.DerivedFiles()["arms.csv"], Is.EqualTo(whole.DerivedFiles()["arms.csv"]));
        Assert.That(whole.Result().All("arms").Select(arm => arm.GetProperty("isInFlowGo").GetBoolean()),
            Is.EqualTo((bool[])[true, false]));
    }

    [Test]
    [Long]
    public void Sensitivity_varies_an_assumption_under_all_arms()
    {
        string text = Paired.But(("1..10", "[1]"), ("restores: { every: 10m, backup-age: 4m }", ""));
        using Tiny tiny = new(Sizes.Of(
            text.But(("mainnet-2026", "few.yaml"), ("execution: 6", "execution: 3"), ("over: 2m", "over: 1m")),
            full: text.But(("consensus: 4", "consensus: 10"))));
        File.WriteAllText(tiny.PathOf("few.yaml"),
            FitRun.WithOnly(InputFile.BuiltIn("Profiles", "mainnet-2026.yaml"), "jitter=triple").Text);
        (int code, _, string error) = tiny.Call("sensitivity", "--workers", "1");
        Assert.That(code, Is.AnyOf(ExitCode.Ok, ExitCode.ExpectationMissed), error);
        Assert.That(tiny.Result().GetProperty("sensitivity").All("answers").Select(json => json.Text("metric")),
            Is.EquivalentTo(WindowMetrics.Primary));
    }
}
