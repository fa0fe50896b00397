using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios;

/// <summary>What can be counted is refused before it is planned.</summary>
/// <remarks>The files that are too large have a profile that does not exist, which planning would report first.
/// </remarks>
public sealed class SizeLimitTests
{
    private static readonly string Hundred = List(100, "{0}s");

    private static readonly (string Name, string[] Keys, string Error)[] Files =
    [
        ("sweep of a study", ["upgrade-study: { strategies: [hcu] }",
            $"sweep: {{ chunks-affected: {List(100, "{0}%")}, staged: {Hundred} }}"],
            "10,000 arms, and at most 1,000 are allowed"),
        ("default strategies", ["upgrade-study: {}", $"sets: {List(334, "{{ name: s{0} }}")}"], "1,002 arms"),
        ("default strategies for rules", ["upgrade-study: { change: { rules: { leaders: reputation } } }",
            $"sets: {List(501, "{{ name: s{0} }}")}"], "1,002 arms"),
        ("strategies of sets", ["upgrade-study: { strategies: [hcu] }", $"sweep: {{ staged: {Hundred} }}",
            $"sets: {List(6, "{{ name: s{0}, upgrade-study: {{ strategies: [hcu, rolling] }} }}")}"], "1,200 arms"),
        ("orderings", ["upgrade-study: { orderings: all }", $"sets: {List(34, "{{ name: s{0} }}")}"],
            "102 arms, and at most 100 are allowed with 'orderings'"),
        ("conditions of a study", ["upgrade-study: {}", "seeds: 1..10000",
            $"conditions: {List(99, "{{ name: c{0} }}")}"],
            "3,000,000 runs, and the limit is 2,000,000"),
        ("sweep", ["seeds: 1..201", $"sweep: {{ KP: {Hundred}, KI: {Hundred} }}"], "2,010,000 runs"),
        ("a million sets", [$"sweep: {{ KP: {List(1_000, "{0}")}, KI: {List(1_000, "{0}")} }}"],
            "1,000,000 sets over all its scenarios, conditions and variants, and the limit is 500,000"),
        ("a sweep under conditions", [$"sweep: {{ KP: {Hundred}, KI: {Hundred} }}",
            $"conditions: {List(99, "{{ name: c{0} }}")}"], "1,000,000 sets"),
        ("a sweep without brackets", [$"sweep: {{ KP: '{Hundred[1..^1]}', KI: '{Hundred[1..^1]}' }}",
            $"challenge: {List(99, "jitter=v{0}")}"], "1,000,000 sets"),
        ("variants with chances", [$"sweep: {{ KP: {Hundred}, KI: {Hundred} }}", $"challenge: {List(9, "jitter=v{0}")}",
            $"conditions: {List(9, "{{ name: c{0}, chance: 1% }}")}"], "1,000,000 sets"),
        ("overflow", [$"sweep: {{ {List(40, $"k{{0}}: {Hundred}")[1..^1]} }}", "seeds: 1..1000000"], "the limit is"),
        ("grid", ["seeds: 1..3", $"grid: {{ strategies: {Hundred}, cases: {Hundred}, sensitivities: {Hundred} }}"],
            "3,000,000 runs"),
        ("map", ["seeds: 1..300", $"map: {{ x: {{ share: {Hundred} }}, y: {{ sets: {Hundred} }} }}"], "3,000,000 runs"),
        ("seeds", [$"seeds: {List(1_000, "{0}000000..{0}999999")}"], "1,000,000,000 runs"),
    ];

    private static IEnumerable<TestCaseData> TooLarge =>
        Files.Select(file => new TestCaseData(file.Keys, file.Error).SetArgDisplayNames(file.Name));

    [TestCaseSource(nameof(TooLarge))]
    public void A_file_above_a_limit_is_not_planned(string[] keys, string error)
    {
        string text = "format: 2\nscenarios:\n  - name: s\n    question: q\n    profile: missing.yaml\n    "
            + string.Join("\n    ", keys.Append("seeds: 1").DistinctBy(key => key[..5]));
        Assert.That(Assert.Throws<ScenarioException>(() => ScenarioFile.Of("s.yaml", text))!.Report(),
            Does.Contain(error).And.Not.Contain("\n"));
    }

    /// <summary>With as many seeds as the plan's sets allow, a file passes; with one more it does not.</summary>
    [TestCaseSource(nameof(Templates))]
    public void The_count_is_that_of_the_plan(string template)
    {
        InputFile file = InputFile.BuiltIn("Templates", $"{template}.yaml");
        int sets = ScenarioFile.Of(new SourceFiles(file)).Scenarios.Sum(scenario => scenario.Sets.Count);
        YamlNode written = YamlText.Parse(file);
        Assert.DoesNotThrow(() => WrittenSize.Validate(written, RunLimits.MaxRuns / sets, []));
        Assert.Throws<ScenarioException>(() => WrittenSize.Validate(written, RunLimits.MaxRuns / sets + 1, []));
    }

    [Test]
    public void A_study_at_the_limit_passes() => Assert.DoesNotThrow(() => WrittenSize.Validate(
        YamlText.Parse(new InputFile("s.yaml", [], SomeStudy.Text("strategies: [hcu]",
            $"sweep: {{ chunks-affected: {List(10, "{0}%")}, staged: {Hundred} }}"))), 0, []));

    [Test, Long]
    public void A_plain_sweep_may_have_more_sets_than_a_list()
    {
        IReadOnlyList<PlannedRun> runs = Plan.Of(ScenarioFile.Of("s.yaml", Sweep(33)));

        Assert.That(runs.Select(run => run.Id).Distinct().Count(), Is.EqualTo(2 * 1_089));
        Assert.That(runs.Select(run => run.Spec.Processing.BuildProposal).Distinct(ReferenceEqualityComparer.Instance)
            .Count(), Is.LessThan(10), "sets share the tables of their distributions");
    }

    [TestCase(10, false, "10,000 sets need at least")]
    [TestCase(100, false, null)]
    [TestCase(100, true, "20,000 runs need at least 0.1 GB of memory")]
    [TestCase(500, true, null)]
    public void Memory_is_checked_before_a_sweep_is_expanded(long megabytes, bool isReported, string? error)
    {
        YamlNode written = YamlText.Parse(new InputFile("s.yaml", [], Sweep(100)));
        Assert.That(() => WrittenSize.Validate(written, 0, [], isReported ? new Selection(null, null, null) : null,
            megabytes * 1_000_000), error is null ? Throws.Nothing : Throws.Exception.Message.Contains(error));
    }

    [TestCase("", null)]
    [TestCase("decides: [wait-to-finality-p50]", "big: 4,950 comparisons of its 100 sets need")]
    [TestCase("decides: [wait-to-finality-p50, lost-views]", "9,900 comparisons")]
    [TestCase("limits: [ { metric: lost-views, max: 5 } ]", "4,950 comparisons")]
    [TestCase("conditions: [ { name: slow, processing: { build: 9ms } } ]", "4,950 comparisons")]
    public void A_ranking_of_all_pairs_must_fit_in_memory(string key, string? error)
    {
        Selection all = new(null, null, null);
        IReadOnlyList<PlannedRun> runs = all.Filter(Plan.Of(ScenarioFile.Of("s.yaml", Sweep(10) + key)));
        Assert.That(() => RunLimits.ValidateRanking(runs, 1_000_000),
            error is null ? Throws.Nothing : Throws.Exception.Message.Contains(error));
        Assert.DoesNotThrow(() => RunLimits.ValidateRanking(runs, 100_000_000));
        Assert.DoesNotThrow(() => RunLimits.ValidateRanking(runs.Take(4), 1_000_000));
    }

    private static string Sweep(int values) => $$"""
        format: 2
        scenarios:
          - name: big
            question: How big?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 5000, target-view-time: 800ms }
            seeds: 1..2
            duration: 1m
            sweep: { processing.persist: {{List(values, "{0}ms")}}, rules.build-late: {{List(values, "{0}ms")}} }
        """ + "\n    ";

    private static IEnumerable<string> Templates => InputFile.BuiltInNames("Templates", ".yaml");

    private static string List(int count, string format) => "[" + string.Join(", ",
        Enumerable.Range(1, count).Select(i => string.Format(CultureInfo.InvariantCulture, format, i))) + "]";
}
