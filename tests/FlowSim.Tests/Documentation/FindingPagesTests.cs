using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>All findings have the same parts, and their index leads to each.</summary>
public sealed class FindingPagesTests
{
    private static string[] Pages =>
        [.. Repository.Files(".md").Where(page => page.StartsWith("docs/findings/", StringComparison.Ordinal))];

    [TestCaseSource(nameof(Pages))]
    public void Every_finding_opens_with_its_advice_and_has_the_same_parts(string page)
    {
        Assert.That(FindingsOf(page), Is.Not.Empty);
        foreach (string finding in FindingsOf(page))
        {
            Assert.That(finding, Does.Match(@"\A.*\?\n\n\*\*"));
            Assert.That(finding, Does.Contain("\n|---"));
            Assert.That(finding, Does.Contain("\nLimits:"));
            Assert.That(finding, Does.Contain("```sh\nflowsim "));
        }
    }

    [Test]
    public void The_index_lists_every_finding() => Assert.That(
        Regex.Matches(Repository.Text("docs/findings.md"), @"\[([^\]]+\?)\]\((findings/[^#)]+)#")
            .Select(link => $"docs/{link.Groups[2].Value}: {link.Groups[1].Value}"),
        Is.Not.Empty.And.EquivalentTo(
            Pages.SelectMany(page => FindingsOf(page).Select(finding => $"{page}: {HeadingOf(finding)}"))));

    private static string[] FindingsOf(string page) => Repository.Text(page).Split("\n## ")[1..];

    private static string HeadingOf(string section) => section.Split('\n')[0];
}
