using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Questions that name no metric. Each file in the folder cases begins with patterns: what its Answer opens
/// with, what else it says, and what it never says.</summary>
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
        Assert.Multiple(() =>
        {
            Assert.That(answer, Does.Match($"^{patterns["opens"].Single()}"), output);
            foreach (string pattern in patterns["says"]) Assert.That(answer, Does.Match(pattern), output);
            foreach (string pattern in patterns["never"]) Assert.That(answer, Does.Not.Match(pattern), output);
        });
    }
}
