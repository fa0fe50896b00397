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
        ("grid", ["seeds: 1..3", $"grid: {{ strategies: {Hundred}, cases: {Hundred}, sensitivities: {Hundred} }}"],
            "3,000,000 runs"),
        ("map", ["seeds: 1..300", $"map: {{ x: {{ share: {Hundred} }}, y: {{ sets: {Hundred} }} }}"], "3,000,000 runs"),
        ("seeds", [$"seeds: {List(1_000, "{0}000000..{0}999999")}"], "1,000,000,000 runs"),
    ];

    private static IEnumerable<TestCaseData> TooLarge =>
        Files.Select(one => new TestCaseData(one.Keys, one.Error).SetArgDisplayNames(one.Name));

    [TestCaseSource(nameof(TooLarge))]
    public void A_file_above_a_limit_is_not_planned(string[] keys, string error)
    {
        string text = "format: 2\nscenarios:\n  - name: s\n    question: q\n    profile: missing.yaml\n    "
            + string.Join("\n    ", keys.Append("seeds: 1").DistinctBy(key => key[..5], StringComparer.Ordinal));
        Assert.That(Assert.Throws<ScenarioException>(() => ScenarioFile.Of("s.yaml", text))!.Report(),
            Does.Contain(error).And.Not.Contain("\n"));
    }

    /// <summary>With as many seeds as the plan's sets allow, a file passes; with one more it does not.</summary>
    [TestCaseSource(nameof(Templates))]
    public void The_count_is_that_of_the_plan(string template)
    {
        InputFile file = InputFile.BuiltIn("Beginnings", $"{template}.yaml");
        int sets = ScenarioFile.Of(new Closure(file)).Scenarios.Sum(scenario => scenario.Sets.Count);
        YamlNode written = YamlText.Parse(file);
        Assert.DoesNotThrow(() => WrittenSize.Refuse(written, RunLimits.MostRuns / sets, []));
        Assert.Throws<ScenarioException>(() => WrittenSize.Refuse(written, RunLimits.MostRuns / sets + 1, []));
    }

    [Test]
    public void A_study_at_the_limit_passes() => Assert.DoesNotThrow(() => WrittenSize.Refuse(
        YamlText.Parse(new InputFile("s.yaml", [], SomeStudy.Text("strategies: [hcu]",
            $"sweep: {{ chunks-affected: {List(10, "{0}%")}, staged: {Hundred} }}"))), 0, []));

    private static IEnumerable<string> Templates => InputFile.BuiltInNames("Beginnings", ".yaml");

    private static string List(int count, string format) => "[" + string.Join(", ",
        Enumerable.Range(1, count).Select(i => string.Format(CultureInfo.InvariantCulture, format, i))) + "]";
}
