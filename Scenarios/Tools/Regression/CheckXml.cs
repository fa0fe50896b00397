using System.Text;
using System.Xml;
using System.Xml.Linq;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Regression;

/// <summary>Writes a check as JUnit XML for GitHub Actions, GitLab and Jenkins: one test case per parameter set.
/// </summary>
internal static class CheckXml
{
    public static void Write(Stream stream, Check check)
    {
        string file = Path.GetFileName(check.File);
        XElement[] suites = [.. IncompleteSuite(check, file), .. FileSeedSuites(check), .. NewSeedSuites(check)];
        using var xml = XmlWriter.Create(stream, new XmlWriterSettings
        {
            Indent = true,
            NewLineChars = "\n",
            Encoding = new UTF8Encoding(false),
        });
        new XElement("testsuites", new XAttribute("name", ToXmlText(file)), TotalAttributes(suites), suites).Save(xml);
    }

    /// <summary>A suite with one error if the check is incomplete; otherwise none.</summary>
    private static XElement[] IncompleteSuite(Check check, string file)
    {
        if (check.WhyIncomplete is not { } why) return [];
        string[] lines = [IncompleteReason.Text(why), .. check.RunsWithoutResult.Select(note => note.Line)];
        return [Suite(file, [TestCase(file, "all runs", "error", lines)])];
    }

    private static IEnumerable<XElement> FileSeedSuites(Check check) =>
        CheckedSet.List(check).GroupBy(set => set.Scenario)
            .Select(scenario => Suite(scenario.Key, [.. scenario.Select(set => SetCase(check, set))]));

    /// <summary>A suite per scenario, with a case for each new seed that failed, and a summary for each set.</summary>
    private static IEnumerable<XElement> NewSeedSuites(Check check)
    {
        IEnumerable<(string Scenario, XElement Test)> failures =
            from note in check.NewSeedFailures
            let name = FormattableString.Invariant($"{note.Run.Set}, seed {note.Run.Seed}")
            select (note.Run.Scenario, TestCase(note.Run.Scenario, name, "failure", [note.Line]));
        IEnumerable<(string Scenario, string Set)> sets = check.NewSeedRuns.Select(run => run.Key)
            .Concat(check.UnfinishedNewSeeds)
            .Select(run => (run.Scenario, run.Set))
            .Union(HaltSummary.SetsWithPooledHalts(check).Select(halts => (halts.Scenario, halts.Set)));
        return failures.Concat(sets.Select(set => (set.Scenario, Test: NewSeedCase(check, set.Scenario, set.Set))))
            .GroupBy(entry => entry.Scenario, entry => entry.Test)
            .Select(scenario => Suite($"{scenario.Key}, new seeds", [.. scenario]));
    }

    private static XElement Suite(string name, XElement[] cases) =>
        new("testsuite", new XAttribute("name", ToXmlText(name)), TotalAttributes(cases), cases);

    /// <summary>
    /// A JUnit test case, which passes if there are no lines. GitLab shows a failure's text but not its message
    /// attribute, so the text has every line.
    /// </summary>
    private static XElement TestCase(string scenario, string name, string problemElement,
        IReadOnlyList<string> lines) => new(
        "testcase", new XAttribute("classname", ToXmlText(scenario)), new XAttribute("name", ToXmlText(name)),
        new XAttribute("time", 0),
        lines.Count == 0 ? null : new XElement(problemElement, new XAttribute("message", ToXmlText(lines[0])),
            ToXmlText(string.Join('\n', lines))));

    /// <summary>The test case of a set, with its findings and the verdict on each bound as output.</summary>
    private static XElement SetCase(Check check, CheckedSet set)
    {
        XElement test = TestCase(set.Scenario, set.Set, "failure", set.Lines);
        string[] findings = [.. check.Findings.Where(entry => Matches(entry.Scenario, entry.Finding.Scope))
            .Select(entry => CheckText.DescribeFinding(entry.Finding)),
            .. check.Bounds.Where(bound => bound.BelongsTo(set.Scenario, set.Set)).Select(bound => bound.Text)];
        if (findings.Length > 0) test.Add(new XElement("system-out", ToXmlText(string.Join('\n', findings))));
        return test;

        // A finding without a set applies to all sets.
        bool Matches(string scenario, FindingScope scope)
        {
            string variant = scope.Condition is null ? scenario : $"{scenario}@{scope.Condition}";
            return variant == set.Scenario && (scope.Set is null || scope.Set == set.Set);
        }
    }

    /// <summary>A test case that always passes. Its output has the findings and pooled rates of a set's new seeds.
    /// </summary>
    private static XElement NewSeedCase(Check check, string scenario, string set)
    {
        XElement test = TestCase(scenario, $"{set}, new seeds", "failure", []);
        test.Add(
            new XElement("system-out", ToXmlText(string.Join('\n', NewSeedText.JUnitLines(check, scenario, set)))));
        return test;
    }

    /// <summary>
    /// The totals of the given tests. Some JUnit parsers require a time; it is 0, because records store no wall-clock
    /// duration.
    /// </summary>
    private static XAttribute[] TotalAttributes(XElement[] tests) =>
    [
        new("tests", tests.Sum(element => element.DescendantsAndSelf("testcase").Count())),
        new("failures", tests.Sum(element => element.Descendants("failure").Count())),
        new("errors", tests.Sum(element => element.Descendants("error").Count())), new("time", 0),
    ];

    /// <summary>Replaces characters that XML forbids, which file names may contain, with spaces.</summary>
    private static string ToXmlText(string text) =>
        string.Concat(text.Select(character => XmlConvert.IsXmlChar(character) ? character : ' '));
}
