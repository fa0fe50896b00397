using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The wording of answers. Each YAML file among the snapshots is run, and its output is the text file of the
/// same name. All other tests assert on fields.</summary>
[Category(Wording.Category)]
public sealed class SnapshotTests
{
    private static readonly string[] Names =
    [
        .. Directory.GetFiles(Path.Combine(Repository.Root, Wording.Folder), "run-*.yaml")
            .Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal),
    ];

    [TestCaseSource(nameof(Names))]
    public void The_terminal_shows(string name)
    {
        using Tiny tiny = new(Repository.Text($"{Wording.Folder}{name}.yaml"));
        Wording.Matches($"{name}.txt", Wording.Of(tiny.Run().Output));
        Wording.Matches($"{name}-answer.txt", Wording.Of(tiny.AsTyped("run", "--workers", "1").Output));
    }

    [Test, Long]
    public void Each_other_kind_of_study_answers() => Wording.Matches("kinds.txt", string.Join('\n',
        Simulate.Yaml(Repository.Text($"{Wording.Folder}kinds.yaml")).Scenarios
            .Select(result => $"{result.Scenario}: {result.Question}\n{result.Answer}\n")));
}
