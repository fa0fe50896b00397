using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Terminal, Markdown, HTML, JSON and the exit code agree on status, winner and numbers.</summary>
public sealed class FormatAgreementTests
{
    private static readonly int[] Numbers = Sizes.Of<int[]>([1, 2, 5, 8, 14, 15, 19, 23, 26, 28],
        full: [.. Enumerable.Range(0, RandomStudy.Kinds.Length * RandomStudy.Troubles)]);

    private static readonly Dictionary<string, string> Labels = new()
    {
        ["halt"] = "[halt]",
        ["stall"] = "[halt]",
        ["sealing-stall"] = "[halt]",
        ["resumed-halt"] = "[halt]",
        ["expectation-missed"] = "[missed-expectation]",
        ["epochs-used-up"] = "[early-end]",
        ["fault-not-reached"] = "[early-end]",
        ["nodes-due-back"] = "[early-end]",
        ["action-too-late"] = "[early-end]",
        ["verdict-reversed"] = "[not-robust]",
        ["change-missed"] = "[partial-change]",
        ["change-undone"] = "[partial-change]",
        ["change-refused"] = "[partial-change]",
        ["mesh-split"] = "[split-mesh]",
        ["divergence"] = "[divergence]",
    };

    [TestCaseSource(nameof(Numbers))]
    [Long]
    public void In_a_random_study(int number)
    {
        RandomStudy study = new(number);
        using Tiny tiny = new(study.Text);
        (int code, string printed, string error) = tiny.Call(study.Verb, "--workers", "1", "--json");
        Assert.That(code, Is.AnyOf(ExitCode.Ok, ExitCode.ExpectationMissed), study.Text + error);
        JsonElement file = JsonDocument.Parse(printed).RootElement;
        bool draws = study.Verb is "run" or "compare" && (Sizes.AreFull || study.Kind is "sets");
        (int again, string terminal, _) =
            tiny.Call(study.Verb, ["--workers", "1", .. draws ? ["--figures"] : (string[])[]]);
        JsonElement result = tiny.Result();
        Assert.That((again, file.GetProperty("exitCode").GetInt32(), result.Text("status")),
            Is.EqualTo((code, code, code == 0 ? "ok" : "check-failed")), study.Text);
        Assert.That(JsonElement.DeepEquals(file.All("scenarios").Single(), result), "--json prints result.json");

        JsonElement html = tiny.Html();
        string[] texts = [Wording.Flat(terminal), Wording.Flat(Markdown(tiny, study).Replace("\\", "")),
            Wording.Flat(string.Join(' ', Reported.StringsIn(html)))];
        string answer = result.Text("answer")!;
        Assert.That(tiny.PartsShown().Answer, Is.EqualTo(answer.Split('\n')));
        foreach (JsonElement json in result.All("claims")
            .Where(element => element.Text("section") is "verdict" or "reasons"))
            Assert.That(texts.Append(Wording.Flat(answer)), Has.All.Contain(Wording.Flat(json.Text("sentence")!)));
        foreach (string label in result.All("problems").Select(problem => Labels[problem.Text("kind")!]))
        {
            Assert.That(html.Findings(), Has.Some.EndWith(label));
            Assert.That(texts[..2], Has.All.Contain(label));
        }

        if (code != 0) Assert.That(html.Findings(), Is.Not.Empty);
        string[] winners = result.Part("decision")?.Texts("winners") ?? [];
        if (result.Text("kind") is "comparison")
            Assert.That(winners.Where(set => !answer.Contains(set)), Is.Empty, answer);

        foreach (string pattern in NumbersOf(tiny, study, result))
            Assert.That(texts, Has.All.Match(pattern), study.Text);
    }

    [Test]
    public void The_random_studies_cover_the_range()
    {
        RandomStudy[] studies = [.. Numbers.Select(number => new RandomStudy(number))];
        Assert.That(studies.Select(study => study.Kind), Is.SupersetOf(RandomStudy.Kinds));
        Assert.That(Numbers.Select(number => number / RandomStudy.Kinds.Length),
            Is.SupersetOf(Enumerable.Range(0, RandomStudy.Troubles)));
        Assert.That(studies.Select(study => study.Seeds), Does.Contain(1).And.Contain(45));
        Assert.That(studies.Select(study => study.Format), Does.Contain(1).And.Contain(2));
        Assert.That(studies.Select(study => study.Verb), Does.Contain("run").And.Contain("compare"));
    }

    /// <summary>Patterns for the main numbers of a result. Medians are first checked against runs.csv.</summary>
    private static IEnumerable<string> NumbersOf(Tiny tiny, RandomStudy study, JsonElement result)
    {
        foreach (JsonElement cell in result.Part("map")?.All("cells") ?? [])
        {
            if (cell.GetProperty("met").GetProperty("total").GetInt32() > 0)
                yield return Ratio(cell.GetProperty("met"));
        }

        foreach (JsonElement arm in result.Part("divergenceRates")?.All("arms") ?? [])
            yield return Ratio(arm.GetProperty("runsWithDivergence"));
        foreach (JsonElement set in result.Part("tune")?.All("proposals") ?? [])
        {
            foreach (JsonElement change in set.All("changes")) yield return Regex.Escape(change.Text("value")!);
        }

        foreach (JsonElement variant in result.Part("sensitivity")?.All("answers")[0].All("variants") ?? [])
            yield return Regex.Escape(variant.Text("name")!);
        JsonElement[] cases = result.Part("robustness")?.All("cases") ?? [];
        foreach (string set in cases.Length > 0 ? result.Texts("sets") : [])
        {
            int lost = cases.Count(json => json.All("losses").Any(loss => set == loss.Text("set")));
            string count = FormattableString.Invariant($"{lost} of {cases.Length}");
            Dictionary<string, string> cells = tiny.PartsShown().CellsOf("cases-lost");

            // Only the sets under test, and those with a finding, have a column.
            if (!cells.ContainsKey(set) && !result.GetProperty("robustness").Texts("tested").Contains(set)) continue;
            Assert.That(cells[set], Is.EqualTo(count), study.Text);
            yield return $@"\b{count}\b";
        }

        if (result.Text("kind") is not ("single" or "comparison" or "tune")) yield break;
        // A search shows its rejected proposals only in the periods that rank them.
        string[] shown = result.Texts(study.Kind is "tune" ? "rankingMetrics" : "primaryMetrics");
        foreach (JsonElement json in result.All("estimates").Where(element =>
            shown.Contains(element.Text("metric"))))
        {
            if (json.Part("estimate")?.GetProperty("value").GetDouble() is not { } value) continue;
            // Format 1 keeps the columns of the first release, which lack some metrics.
            if (study is { Verb: "run", Format: 2, Kind: not "tune" } && json.Text("condition") is "calm"
                && result.All("problems").Length == 0)
                Assert.That(value, Is.EqualTo(MedianInCsv(tiny, json)).Within(1e-4).Percent);
            IEnumerable<string> roundings = ((string[])["F0", "F1", "F2", "F3", "F4"]).Skip(value is 0 or >= 10 ? 0 : 1)
                .Select(format => Regex.Escape(value.ToString(format, CultureInfo.InvariantCulture)));
            bool mayBeCutShort =
                Generated.JsonPaths.At(json, "estimate.censoring")?.GetString() is "at-least" or "in-part";
            yield return $@"(?<![\d.])({string.Join('|', roundings)})(?!\.?\d){(mayBeCutShort ? "|halted" : "")}";
        }

        static string Ratio(JsonElement rate) => $@"\b{rate.GetProperty("events")}/{rate.GetProperty("total")}\b";
    }

    private static double MedianInCsv(Tiny tiny, JsonElement estimate)
    {
        string[][] rows =
            [.. File.ReadAllLines(Path.Combine(tiny.Derived, "runs.csv")).Select(line => line.Split(','))];
        int column = Array.FindIndex(rows[0], name => name.Split(' ')[0] == estimate.Text("metric"));
        double[] values = [.. rows.Where(row => row[1] == estimate.Text("set"))
            .Select(row => double.Parse(row[column].TrimStart('>', '<', '='), CultureInfo.InvariantCulture)).Order()];
        return (values[(values.Length - 1) / 2] + values[values.Length / 2]) / 2;
    }

    private static string Markdown(Tiny tiny, RandomStudy study) => File.ReadAllText(Path.Combine(tiny.Derived,
        study.Kind is "map" ? "map.md" : study.Kind is "divergence" ? "divergence.md"
        : study.Verb is "run" ? "summary.md" : $"{study.Verb}.md"));
}
