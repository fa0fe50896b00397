using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>Whatever names the current version names this one.</summary>
public sealed class VersionTests
{
    [TestCase("CITATION.cff", @"(?m)^version: (\S+)")]
    [TestCase("docs/reference/result-json.md", @"FlowSim\.Library@(\S+)")]
    [TestCase("CHANGELOG.md", @"(?m)^## (\S+)")]
    public void A_file_that_is_written_by_hand_has_this_version(string file, string pattern) =>
        Assert.That(Regex.Match(Repository.Text(file), pattern).Groups[1].Value, Is.EqualTo(Build.Version));

    [Test]
    public void Generated_pages_are_from_this_version()
    {
        (string Page, string Version)[] named =
        [
            .. Repository.Files(".md")
                .Where(page => Regex.IsMatch(page, "^docs/(examples|reference)/|/VALIDATION.md$"))
                .SelectMany(page => Regex.Matches(Repository.Text(page), @"(?i)\bflowsim (\d+\.\d+\.\d+)")
                    .Select(match => (page, match.Groups[1].Value))),
        ];
        Assert.That(named, Is.Not.Empty);
        Assert.That(named.Where(entry => entry.Version != Build.Version), Is.Empty,
            "generate them again, as CONTRIBUTING.md says");
    }

    [Test]
    public void The_changelog_dates_every_release_and_lists_each_change_once()
    {
        string[] lines = Repository.Text("CHANGELOG.md").Split('\n');
        Assert.That(lines.Where(line => line.StartsWith("## ", StringComparison.Ordinal)).Skip(1)
            .Where(heading => heading is not "## 0.1.0"), Is.Not.Empty.And.All.Match(@"\(\d{4}-\d\d-\d\d\)$"));
        Assert.That(lines.Where(line => line.StartsWith("- ", StringComparison.Ordinal)), Is.Unique);
    }
}
