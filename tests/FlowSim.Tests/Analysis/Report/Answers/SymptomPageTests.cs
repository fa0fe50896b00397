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
        PageRow row = page.Parts!.Problems!.Rows[0];
        Assert.That((row.Cells[0].Text, row.Cells[0].Run?.Set), Is.EqualTo(("10 of 10", "alone")));
        Assert.That(page.Codes, Is.EqualTo(["unsealed-transactions"]));
        Assert.That(page.Overview!.Numbers, Is.Empty);
        Assert.That(page.Triage!.IsUnexpected);
    }

    [Test]
    public void A_leader_with_a_symptom_is_green_nowhere()
    {
        PageScenario page = About("fast", Set("slow", (P50, 3)), Sick("fast", 2, Fallback));
        Assert.That(page.Overview!.Symptoms, Is.EqualTo(["fast: epoch fallback mode 10/10"]));
        Assert.That(Tones(page), Has.None.EqualTo(Tone.Good));
        Assert.That(page.Places[0].Text, Does.EndWith("epoch fallback mode 10/10").And.Not.Contain("best"));
    }

    [Test]
    public void A_leader_without_symptoms_stays_green()
    {
        PageScenario page = About("fast", Sick("slow", 3, Fallback), Set("fast", (P50, 2)));
        IReadOnlyList<KeyNumber> cards = page.Overview!.Numbers;
        Assert.That((cards[0].Set, cards[0].Tone, page.Places[0].Text), Is.EqualTo(("fast", Tone.Good, "★ best")));
        Assert.That(page.Overview.Symptoms, Is.Empty);
        Assert.That(page.Triage!.IsUnexpected, Is.False);
    }

    [Test]
    public void The_set_that_watch_edits_shows_its_symptoms_although_another_leads()
    {
        PageScenario page = About("candidate", Set("slow", (P50, 3)), Set("fast", (P50, 1)),
            Sick("candidate", 2, Fallback));
        Assert.That((page.Overview!.Symptoms[0], page.Overview.Numbers[0].Set, page.Overview.Numbers[0].Tone),
            Is.EqualTo(("candidate: epoch fallback mode 10/10", "candidate", Tone.Plain)));
    }

    [Test]
    public void The_cards_describe_the_baseline_while_the_sliders_do() => Assert.That(
        About("slow", Set("slow", (P50, 3)), Set("fast", (P50, 1))).Overview!.Numbers.Select(number => number.Set),
        Is.Not.Empty.And.All.EqualTo("slow"));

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
        var overview = Overview.Of(result, null, []);
        Assert.That(overview.Charts.OfType<Intervals>().Where(chart => chart.IsRates), Is.Empty);
        Assert.That(overview.More.OfType<Intervals>().Where(chart => chart.IsRates), Is.Not.Empty);
    }

    [Test]
    public void A_runbook_names_the_symptoms_of_its_plan()
    {
        Measurement run = Sick("base", 3, Fallback)[0];
        SharedSymptom stall = new(SymptomKind.SealingStall, [new(SymptomKind.SealingStall, run, 240)], 1);
        RunbookRequest request = new(
            Inventory.Read(Path.Combine(SchemaTests.Repository(), "docs", "examples", "nodes.csv"), "0.50.0"),
            StrategyRunbook.All[0], SimDuration.FromSeconds(600), null, null, "mainnet-2026", 1);
        RunbookResult[] planned = [new(request.Strategy.Rehearsals(request)[0], [run])];
        Assert.That(new BriefVerdict(request, planned).Warning,
            Does.StartWith("Warning").And.Contain("epoch fallback mode (EFM) in 1 of 1 run"));
        Assert.That(SymptomSentences.DescribeUnder("If", [stall]), Does.Contain("4 min"));
    }

    [Test]
    public void The_chosen_procedure_is_named_with_a_symptom_that_a_rival_lacks()
    {
        RunbookRequest request = new(
            Inventory.Read(Path.Combine(SchemaTests.Repository(), "docs", "examples", "nodes.csv"), "0.50.0"),
            StrategyRunbook.All[0], SimDuration.FromSeconds(600), null, null, "mainnet-2026", 1);
        IReadOnlyList<VerifierTiming> all = VerifierTiming.Candidates(request);
        ProcedureComparison compared = new(1,
        [
            new ProcedureRuns(all[0], StressCondition.Healthy, Set("slow", ("sealing-lost", 50))),
            new ProcedureRuns(all[1], StressCondition.Healthy,
                [.. Set("fast", ("sealing-lost", 10)).Select(run => run with { Health = Fallback })]),
        ], IsShareKnown: true);
        Assert.That(compared.Section.Answer,
            Does.Contain($"With '{all[1].Name}', the network entered epoch fallback mode")
            .And.Contain($"unlike with '{all[0].Name}'"));
    }

    [TestCase(1.5, @"^Vs base, mine lowers median finality latency by 0\.50* s \(2\d%\)\.$")]
    [TestCase(3, @"^Vs base, mine raises median finality latency by 1\.0+ s \(\d\d%\)\.$",
        "Against mine:", "  median finality: 3.04 s, vs 2.04 s with base")]
    [TestCase(2, @"^mine is identical to base in median finality latency\.$")]
    public void The_headline_and_the_drawbacks_describe_the_set_on_the_cards(
        double latency, string headline, params string[] drawbacks)
    {
        const string Mine = "mine";
        Measurement[][] sets = [.. (((string Name, double Value)[])[("base", 2), ("best", 1), (Mine, latency)])
            .Select(set => Runs(set.Name, 40, seed => [(P50, set.Value + 0.002 * seed)]))];
        PageScenario page = About(Mine, sets);
        Assert.That(page.Parts!.Answer[0], Does.StartWith("best is best."));
        Assert.That(page.Overview!.Numbers.Select(number => number.Set), Is.Not.Empty.And.All.EqualTo(Mine));
        Assert.That(page.OfSubject!.Headline, Does.Match(headline));
        Assert.That(page.OfSubject.Drawbacks, Is.EqualTo(drawbacks));
        Assert.That(((string?[])["best", null]).Select(subject => About(subject, sets).OfSubject), Is.All.Null);
    }

    private static Measurement[] Sick(string set, double latency, Health health) =>
        [.. Set(set, (P50, latency)).Select(run => run with { Health = health })];

    private static PageScenario PageOf(params Measurement[][] sets) => About(null, sets);

    private static PageScenario About(string? subject, params Measurement[][] sets)
    {
        StudyComparison comparison = Judged([P50], sets);
        return new PageScenario("s", "?", comparison.Study.Sets, new PageCommand("s.yaml", ""), [], null)
        { Subject = subject }.With(SetEvaluation.Evaluate(comparison), comparison);
    }

    private static IEnumerable<Tone> Tones(PageScenario page) =>
    [
        .. page.Overview!.Numbers.Select(number => number.Tone), .. page.Places.Select(badge => badge.Tone),
        .. page.Overview.Charts.Concat(page.Pictures).OfType<Intervals>().SelectMany(chart => chart.Facets)
            .SelectMany(facet => facet.Rows).Select(row => row.Tone),
    ];
}
