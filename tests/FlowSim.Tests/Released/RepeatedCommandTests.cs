using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace FlowSim.Tests.Released;

/// <summary>A program that follows the manual of 0.13.0 keeps working: the commands of its archive give the same exit
/// codes, files, columns, fields and values, apart from the <see cref="AnnouncedChanges"/> and the
/// <see cref="RemeasuredValues"/>.</summary>
[Long]
public sealed class RepeatedCommandTests
{
    /// <summary>The start of the names of the runbook's files. Only the full size writes it, as that is slow.</summary>
    private const string Runbook = "nodes";

    /// <summary>Members of a scenario that are prose, name the build, or hash the inputs.</summary>
    private static readonly string[] Free = ["].answer: ", "].simulator: ", "].inputs: ", "].release: "];

    private readonly List<(string[] Words, int Code, string Error)> calls = [];
    private Release then = null!;

    [OneTimeSetUp]
    public void RepeatCommands()
    {
        then = new Release(Release.Fifteenth);
        foreach (string[] words in File.ReadLines(then.PathOf("commands.txt")).Select(line => line.Split(' ')))
        {
            if (IsLeftOut(words[2])) continue;
            (int code, _, string error) = then.Call(
                [words[1], then.PathOf(words[2]), .. words[3..], "--out", then.PathOf("now")]);
            calls.Add((words, code, error));
        }
    }

    [OneTimeTearDown]
    public void Delete() => then.Dispose();

    [Test]
    public void Commands_end_with_the_released_exit_codes()
    {
        Assert.That(calls, Is.Not.Empty);
        AssertKept(
            from call in calls
            where call.Code != int.Parse(call.Words[0], CultureInfo.InvariantCulture)
            select $"{call.Words[1]} {call.Words[2]}: exit code {call.Code} instead of {call.Words[0]} {call.Error}");
    }

    [Test]
    public void Every_released_file_is_written() =>
        AssertKept(Files("").Where(name => !IsWritten(name)).Select(name => $"{name}: the file is missing"));

    [Test]
    public void Csv_files_keep_their_columns_and_values() =>
        AssertKept(".csv", name => Kept.CsvChanges(Text($"results/{name}"), Text($"now/{name}"), "program"));

    [Test]
    public void Json_files_keep_their_fields_and_values() => AssertKept(".json", name =>
        Kept.JsonChanges(Json($"results/{name}"), Json($"now/{name}"), "file", "program", "answer", "historyNotes")
            .Where(change => !Free.Any(member => change.Contains(member)) && !Kept.IsRewording(change)));

    [Test]
    public void Answers_keep_the_sets_that_they_favour() => AssertKept("result.json", name =>
        Favoured($"results/{name}").SequenceEqual(Favoured($"now/{name}")) ? [] : ["the verdict favours other sets"]);

    /// <remarks>A CI server follows a test case by its names. There may be new cases.</remarks>
    [Test]
    public void JUnit_cases_keep_their_names_and_outcomes() => AssertKept("check.xml", name =>
        Cases($"results/{name}").Except(Cases($"now/{name}")).Select(test => $"the case {test} is missing"));

    private static void AssertKept(IEnumerable<string> changes)
    {
        string[] unannounced =
            [.. changes.Where(change => !AnnouncedChanges.Has(change) && !RemeasuredValues.Has(change)).Take(30)];
        Assert.That(unannounced, Is.Empty, string.Join('\n', unannounced));
    }

    private void AssertKept(string ending, Func<string, IEnumerable<string>> changesIn)
    {
        string[] files = [.. Files(ending).Where(IsWritten)];
        Assert.That(files, Is.Not.Empty);
        AssertKept(files.SelectMany(changesIn, (name, change) => $"{name}: {change}"));
    }

    private static IEnumerable<string> Files(string ending) => Release.Offered(Release.Fifteenth, "file")
        .Where(name => name.EndsWith(ending, StringComparison.Ordinal) && !IsLeftOut(name));

    private static bool IsLeftOut(string name) => !Sizes.AreFull && name.StartsWith(Runbook, StringComparison.Ordinal);

    private bool IsWritten(string name) => File.Exists(then.PathOf($"now/{name}"));

    private IEnumerable<string> Favoured(string file) =>
        from claim in Json(file)["scenarios"]![0]!["claims"]!.AsArray()
        where (string?)claim!["section"] is "verdict"
        from set in claim["sets"]!.AsArray()
        select (string)set!;

    private IEnumerable<(string? Class, string? Name, bool Passes)> Cases(string file) =>
        XDocument.Parse(Text(file)).Descendants("testcase").Select(test => (
            test.Attribute("classname")?.Value, test.Attribute("name")?.Value,
            test.Element("failure") is null && test.Element("error") is null));

    private string Text(string name) => File.ReadAllText(then.PathOf(name));

    /// <summary>A JSON file without the paths in its replay commands, and without the remeasured values.</summary>
    private JsonNode Json(string name)
    {
        const string Paths = "(?<=flowsim replay ).*(?= --scenario)|(?<= --out ).*(?=\")";
        JsonNode json =
            JsonNode.Parse(Regex.Replace(Text(name), Paths, "", RegexOptions.None, TimeSpan.FromMinutes(1)))!;
        RemeasuredValues.Mask(json);
        return json;
    }
}
