using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>Links lead to their headings, and the index leads to every page.</summary>
public sealed partial class LinkTests
{
    private const string Index = "docs/README.md";

    [Test]
    public void Every_path_in_the_sources_is_valid() =>
        AssertPathsAreValid(Repository.Files(".cs", ".yaml", ".yml", ".sh", ".props").Select(Repository.Text));

    [Test]
    public void Every_link_to_a_heading_finds_it() => Assert.That(
        Repository.Files(".md").SelectMany(page => LinksOf(page)
            .Where(link => link.Anchor.Length > 0 && Section(link.Page, link.Anchor) is null)
            .Select(link => $"{page}: {link.Page}{link.Anchor}")), Is.Empty);

    [Test]
    public void The_index_lists_every_page() => Assert.That(
        Repository.Files(".md").Where(page => Regex.IsMatch(page, "^docs/(reference/)?[^/]+$") && page is not Index),
        Is.Not.Empty.And.SubsetOf(LinksOf(Index).Select(link => link.Page)));

    private static void AssertPathsAreValid(IEnumerable<string> texts)
    {
        HashSet<string> paths = [.. texts.SelectMany(text => ManualPath().Matches(text)).Select(path => path.Value)];
        Assert.That(paths, Is.Not.Empty);
        Assert.That(paths.Where(IsBroken), Is.Empty);
    }

    private static bool IsBroken(string path)
    {
        string page = path.Split('#')[0];
        return !File.Exists(Path.Combine(Repository.Root, page)) || Section(page, path[page.Length..]) is null;
    }

    private static IEnumerable<(string Page, string Anchor)> LinksOf(string page) =>
        Link().Matches(Repository.Text(page))
            .Select(link => (Target(page, link.Groups[1].Value), link.Groups[2].Value));

    private static string Target(string page, string link) => link.Length == 0
        ? page
        : Path.GetRelativePath(Repository.Root, Path.Combine(Repository.Root, Path.GetDirectoryName(page)!, link))
            .Replace('\\', '/');

    /// <summary>The text below a heading, up to the next; the whole page without an anchor.</summary>
    private static string? Section(string page, string anchor)
    {
        string text = Repository.Text(page);
        if (anchor.Length == 0) return text;
        Match? heading = Heading().Matches(text).FirstOrDefault(match => Anchor(match.Groups[1].Value) == anchor);
        if (heading is null) return null;
        Match next = heading.NextMatch();
        return text[(heading.Index + heading.Length)..(next.Success ? next.Index : text.Length)];
    }

    /// <summary>GitHub's rule: lower case, no punctuation, hyphens for spaces.</summary>
    private static string Anchor(string heading) =>
        "#" + Regex.Replace(heading.ToLowerInvariant(), "[^a-z0-9 _-]", "").Replace(' ', '-');

    [GeneratedRegex(@"\[[^\[\]]*\]\(([^)#:]*)(#[^)]+)?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<![\w/])docs/[a-z/-]+\.md(#[a-z0-9-]+)?")]
    private static partial Regex ManualPath();

    [GeneratedRegex("^#+ (.*)$", RegexOptions.Multiline)]
    private static partial Regex Heading();
}
