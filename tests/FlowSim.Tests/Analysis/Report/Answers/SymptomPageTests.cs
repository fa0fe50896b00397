using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The HTML report never shows a set with symptoms in green, or opens on zeros by construction.</summary>
public sealed class SymptomPageTests
{
    private const string P50 = "wait-to-finality-p50";

    private static readonly Health Fallback = new() { FallbackSeconds = 100 };

    [Test]
    public void The_only_set_opens_on_its_symptom()
    {
        PageScenario page =
            PageOf(Sick("alone", 3, new Health { UnsealedShare = 0.97, WorstTransactionLoss = new(0.97) }));
        Assert.That(page.Parts.Table!.Lines.SelectMany(line => line.Cells).Select(cell => (cell.Text, cell.Run?.Set)),
            Has.Member(("10 of 10", "alone")));
        Assert.That(page.Codes, Is.EqualTo(["unsealed-transactions"]));
        Assert.That(page.Triage!.IsUnexpected);
    }

    [Test]
    public void A_leader_with_a_symptom_is_green_nowhere()
    {
        ChartRow[] rows = RowsOf("fast", PageOf(Set("slow", (P50, 3)), Sick("fast", 2, Fallback)));
        Assert.That(rows.Select(row => row.Tone), Is.Not.Empty.And.None.EqualTo(Tone.Good));
        Assert.That(rows[0].Problem, Does.Contain("fallback mode").And.EndWith("10 of 10"));
    }

    [Test]
    public void A_leader_without_symptoms_stays_green()
    {
        PageScenario page = PageOf(Sick("slow", 3, Fallback), Set("fast", (P50, 2)));
        Assert.That(RowsOf("fast", page)[0], Has.Property("Tone").EqualTo(Tone.Good).And.Property("Problem").Empty);
        Assert.That(page.Triage!.IsUnexpected, Is.False);
    }

    [Test]
    public void A_graver_symptom_ranks_its_scenario_first() => Assert.That(
        ((Health[])[new() { HasIncorrectSeal = true }, Fallback, new() { StuckNodes = ["a"] }, new()])
            .Select(health => PageOf(Sick("alone", 3, health)).Triage!.Rank),
        Is.Ordered.And.Unique);

    [Long]
    [TestCase("[protocol-version]")]
    [TestCase("[hcu, protocol-version]")]
    public void An_upgrade_in_which_no_node_can_diverge_does_not_open_on_rates(string strategies)
    {
        ScenarioResult result = Simulate.Yaml($$"""
            format: 2
            scenarios:
              - name: safe
                question: Is it safe?
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
                seeds: [1]
                upgrade-study: { strategies: {{strategies}}, rollout: { over: 1m } }
            """).Scenarios.Single();
        Assert.That(result.Picture(), Is.Not.Null.And.Not.InstanceOf<DivergencePicture>());
        Assert.That(result.Page().Pages.SelectMany(page => page.Charts).OfType<Intervals>()
            .Select(chart => chart.Title), Has.None.Match("(?i)diverged"));
    }

    [Test]
    public void A_runbook_names_the_symptoms_of_its_plan()
    {
        using RunbookFleet fleet = new("rolling", 10, [4, 1, 3, 3, 1]);
        Assert.That(fleet.SheetAfter(Sick("base", 3, Fallback)[0]).Lead,
            Is.EqualTo("As planned (1 run): epoch fallback mode."));
    }

    [TestCase(1.5, ", better"), TestCase(3, ", worse"), TestCase(2, "")]
    public void The_line_of_an_edit_is_about_its_set_although_another_leads(double latency, string verdict)
    {
        Measurement[][] sets = [.. (((string Name, double Value)[])[("base", 2), ("best", 1), ("mine", latency)])
            .Select(set => Runs(set.Name, 40, seed => [(P50, set.Value + 0.002 * seed)]))];
        StudyComparison comparison = Judged([P50], sets);
        Assert.That(new EditComparison(SetEvaluation.Evaluate(comparison), comparison, "mine", "base").Describe(),
            Has.One.Items.And.One.Match($"^mine vs base: median finality latency [^,]*{verdict}.$"));
    }

    private static Measurement[] Sick(string set, double latency, Health health) =>
        [.. Set(set, (P50, latency)).Select(run => run with { Health = health })];

    private static PageScenario PageOf(params Measurement[][] sets) =>
        SetEvaluation.Evaluate(Judged([P50], sets)).Page();

    private static ChartRow[] RowsOf(string set, PageScenario page) =>
    [
        .. page.Pages.SelectMany(charts => charts.Charts).OfType<Intervals>().SelectMany(chart => chart.Facets)
            .SelectMany(facet => facet.Rows).Where(row => row.Label == set),
    ];
}
