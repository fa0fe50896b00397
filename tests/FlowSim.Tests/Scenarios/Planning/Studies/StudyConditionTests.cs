using FlowSim.Tests.Architecture;
using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A condition that overrides a study can be planned, expanded, shrunk and reported by itself.</summary>
public sealed class StudyConditionTests
{
    private const string Early = """
        format: 2
        scenarios:
          - name: s
            question: How does the input change the result?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }
            seeds: 1..3
            upgrade-study:
              strategies: [hcu]
              change: { chunks-affected: 10% }
              rollout: { over: 1m }
              verifiers: by-operator
              verifier-restarts: { before: 0s, after: 10s }
              recovery: { for: 1m, diagnosis: 2m }
            conditions: [ { name: early, chance: 5%, upgrade-study: { early: { execution: 2 } } } ]
        """;

    private static IEnumerable<string> Shipped => Repository.Files(".yaml").Where(path =>
        !path.StartsWith("tests/", StringComparison.Ordinal)
        && Repository.Text(path).Contains("  upgrade-study:"));

    [Test]
    public void Each_condition_expands_to_a_scenario_with_the_same_runs()
    {
        string text = AssertSameRuns(Written.Load(Early));
        Assert.That(Written.Load(text).Scenarios.Select(scenario => scenario.Name), Is.EqualTo(["s", "s-early"]));
        Assert.That(text, Does.Contain("# The chances are lost"));
    }

    [Test]
    public void Faults_limits_assumptions_and_challenges_follow_their_condition([Values("true", "false")] string wins)
    {
        ScenarioFile file = Written.Load(SomeStudy.Text("strategies: [hcu, rolling], change: { chunks-affected: 10% }",
            "faults: { crash: { role: access, count: 1 }, during: 60s..70s }",
            "conditions: [ { name: down-long, upgrade-study: { early: { execution: 2 } }, processing: { build: 9ms },"
                + $" overrides-sets: {wins} }},"
                + " { name: off, faults: [ { crash: { role: consensus, count: 1 }, during: 5s..9s } ] } ]",
            "sets: [ { name: a }, { name: b, processing: { build: 20ms } } ]",
            "assumed: [ { name: down, because: x, instead: [ { name: long, upgrade-study: { outdated: "
                + "{ verification: 1 } } } ] } ]",
            "challenge: [down=long, emergency-sealing=on]", "limits: [ { metric: halted, max: 0.5, in: [off] } ]"));
        Assert.That(
            Written.Load(AssertSameRuns(file)).Scenarios.Select(scenario => $"{scenario.Name} {scenario.Limits.Count}"),
            Is.EqualTo(["study 0", "study-down-long 0", "study-off 1", "study-down-long-2 0",
                "study-emergency-sealing-on 0"]));
        foreach (PlannedRun run in Plan.Of(file))
        {
            string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, run, "Why?"));
            Assert.That(Plan.Of(Written.Load(alone)).Single().Id, Is.EqualTo(run.Id), alone);
        }
    }

    [Test]
    [Long]
    public void Every_variant_of_a_sensitivity_analysis_can_stand_alone()
    {
        ScenarioFile file = Written.Load(Early.Replace("1..3", "[1]"));
        Scenario study = file.Scenarios[0];
        file = file.With(study, ModelVariants.Of(file, study, InputSensitivity.Of(file, study)).Names);
        Assert.That(file.Scenarios, Has.Count.GreaterThan(40));
        foreach (PlannedRun run in Plan.Of(file))
        {
            string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, run, "Why?"));
            Assert.That(Plan.Of(Written.Load(alone)).Single().Id, Is.EqualTo(run.Id), run.Name);
        }
    }

    [TestCaseSource(nameof(Shipped))]
    [Long]
    public void Every_shipped_study_expands_to_the_same_runs(string path)
    {
        ScenarioFile file = ShippedFile.Load(path);
        Scenario[] studies =
            [.. file.Scenarios.Where(scenario => LoneScenario.Read(file.Files.Root, scenario.NameInFile)
                .Find("upgrade-study") is YamlMapping study && study.Find("rare-cause") is null)];
        if (studies.Length > 0) AssertSameRuns(file with { Scenarios = studies });
        else Assert.That(Repository.Text(path), Does.Contain("rare-cause"));
    }

    [Test]
    public void The_plan_shows_the_chances()
    {
        using StringWriter text = new();
        PlanText.Write(text, Plan.Of(Written.Load(Early)));
        Assert.That(text.ToString(), Does.Contain("chance: 95% for the base case").And.Contain("5% for 'early'"));
    }

    [Test]
    [Long]
    public void A_conditions_own_downtime_is_told_from_the_weighted_one()
    {
        using Tiny tiny = new(Early.Replace("1..3", $"[1]\n    {Written.AllRequireApprovals}"));
        tiny.Run();
        string[][] csv = [.. File.ReadLines(tiny.PathOf("results/s/s/arms.csv")).Select(line => line.Split(','))];
        double Cell(string condition, string column) => double.Parse(
            csv.Single(row => row[6] is "expected-downtime" && row[5] == condition)
                [Array.IndexOf(csv[0], column)], CultureInfo.InvariantCulture);
        const string Own = "condition-downtime [s]";
        Assert.That(csv[0], Is.SupersetOf((string[])["difference-qualifiers", "chance", Own, "never-share"]));
        Assert.That(Cell("early", "chance"), Is.EqualTo(0.05));
        Assert.That(Cell("early", Own), Is.GreaterThan(Cell("calm", Own)));
        Assert.That(0.95 * Cell("calm", Own) + 0.05 * Cell("early", Own),
            Is.EqualTo(Cell("calm", "value")).Within(1e-6));
        Assert.That(Answered.Of(tiny, "--scenario", "s@early").Parts.Answer, Has.One.Contains("(down for "));
    }

    [Test]
    public void A_shift_of_the_downtime_allows_for_an_outage_that_no_seed_showed()
    {
        Measurement[] runs = [Divergence.MadeUpRuns.Run([]) with
        {
            Values = [new("expected-downtime", 30)],
            ZeroByConstruction = [],
            PlannedOutage = 600,
        }];
        Estimate shift = SensitivityStudy.Of(runs, [new OtherRuns("a", "b", runs)],
            Criteria.Default with { Decides = ["expected-downtime"] }).Answers[0].Others[0].Shift!;
        Assert.That((double[])[-shift.Low, shift.High], Is.All.InRange(500, 700));
    }

    private static string AssertSameRuns(ScenarioFile file)
    {
        string text = ExpandedFile.TextOf(file, file.Scenarios.Where(scenario => scenario.Variant is null));
        Assert.That(Runs(ScenarioFile.Of(file.Name, text)), Is.EqualTo(Runs(file)));
        return text;

        static (string, int, DivergenceWindow?)[] Runs(ScenarioFile scenarioFile) =>
        [
            .. from scenario in scenarioFile.Scenarios
               from set in scenario.Sets
               select (Plan.CreatePlannerForSet(scenario, set, checksInvariants: true)(scenario.Seeds[^1]).Id,
                   scenario.Seeds.Count,
                   scenario.DivergenceWindow),
        ];
    }
}
