using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Each file in the folder cases begins with patterns: what its Answer opens with, what else it says, and what
/// it never says. A line <c>tells</c> has a fact of the Answer: its set, its code, its runs and its cause. A line
/// <c>shows</c> has the line on what no run had, or a row of the screen's table: its code, and its cells between
/// semicolons. After <c>details</c>, it is a row of the whole table.</summary>
[Long]
public sealed class OutcomeCaseTests
{
    private const string Folder = "tests/FlowSim.Tests/Analysis/Report/Outcomes/cases";

    private static readonly string[] Names = [.. Directory.GetFiles(Path.Combine(Repository.Root, Folder), "*.yaml")
        .Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal)];

    [TestCaseSource(nameof(Names))]
    public void The_answer_says_what_happened(string name)
    {
        string yaml = Repository.Text($"{Folder}/{name}.yaml");
        using Tiny tiny = new(yaml);
        File.Copy(Path.Combine(Repository.Root, Folder, "weights.csv"), tiny.PathOf("weights.csv"));
        (_, string output, string error) = tiny.AsTyped("run", "--workers", "1");
        Assert.That(tiny.LastResult, Is.Not.Null, error);
        string answer = Wording.Flat(tiny.LastResult!.Answer);
        ILookup<string, string> patterns = yaml.Split('\n').TakeWhile(line => line.StartsWith('#'))
            .Select(line => line[2..].Split(": ", 2)).ToLookup(parts => parts[0], parts => parts[1]);
        ComposedAnswer composed = ResultText.Of(tiny.LastResult);
        string[] shown = [.. ListShown(composed)];
        Assert.Multiple(() =>
        {
            Assert.That(composed.Lines.Sum(AnswerFit.CountRows), Is.LessThanOrEqualTo(AnswerFit.MaxLines), output);
            foreach (string pattern in patterns["tells"])
                Assert.That(composed.Facts.Select(Describe), Has.Some.Match($"^{WithAnyCause(pattern)}"), output);
            foreach (string pattern in patterns["shows"]) Assert.That(shown, Has.Some.Match($"^{pattern}"), output);
            Assert.That(answer, Does.Match($"^{patterns["opens"].Single()}"), output);
            foreach (string pattern in patterns["says"]) Assert.That(answer, Does.Match(pattern), output);
            foreach (string pattern in patterns["never"]) Assert.That(answer, Does.Not.Match(pattern), output);
        });
    }

    private static IEnumerable<string> ListShown(ComposedAnswer answer)
    {
        AnswerParts screen = answer.Parts;
        return [screen.Absent, .. ListRows(screen.Table, ""), .. ListRows(answer.DetailParts.Table, "details ")];

        static IEnumerable<string> ListRows(Table? table, string prefix) =>
            table?.Rows.Select(row => $"{prefix}{row.Code}: {string.Join("; ", row.Texts())}") ?? [];
    }

    private static string Describe(Fact fact) => FormattableString.Invariant(
        $"{fact.Scope.Set} {CodeOf(fact)} {fact.Count?.Runs}/{fact.Count?.OfRuns}{fact.Cause}");

    private static string? CodeOf(Fact fact) =>
        fact.Stalls is { } stalls ? StallText.NameEvent(stalls.Stage, stalls.IsPlanned) : fact.Finding?.Code;

    /// <summary>A pattern whose cause may be any part of the fact's.</summary>
    private static string WithAnyCause(string pattern) =>
        pattern.Split(' ', 4) is [var set, var code, var runs, var cause] ? $"{set} {code} {runs}.*{cause}" : pattern;
}
