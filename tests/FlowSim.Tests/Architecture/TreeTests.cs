using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

/// <summary>The tree that opens ARCHITECTURE.md is true.</summary>
public sealed class TreeTests
{
    [Test]
    public void It_has_a_line_for_every_folder_of_source_and_for_no_missing_folder()
    {
        string[] drawn = [.. ReadTree()];
        // The text below the tree explains these folders, which every project has.
        IEnumerable<string> folders = Repository.Files(".cs", ".js")
            .Select(path => path[..(path.LastIndexOf('/') + 1)]).Distinct()
            .Where(folder => Regex.IsMatch(folder, "^(Simulator|Analysis|Scenarios)/(?!.*Compatibility/)"));

        Assert.That(folders.Except(drawn), Is.Empty);
        Assert.That(drawn.Where(folder => !Directory.Exists(Path.Combine(Repository.Root, folder))), Is.Empty);
    }

    private static IEnumerable<string> ReadTree()
    {
        List<string> parents = [];
        string tree = Repository.Text("ARCHITECTURE.md").Split("```")[1];
        foreach (Match line in Regex.Matches(tree, @"(?m)^( *)(\w+/)"))
        {
            parents = [.. parents.Take(line.Groups[1].Length / 2), line.Groups[2].Value];
            yield return string.Concat(parents);
        }
    }
}
