using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>A newcomer can look up the terms of the first pages.</summary>
public sealed class FirstPagesTests
{
    private static readonly string[] Pages = ["README.md", "docs/how-flow-works.md", "docs/tutorial.md"];

    /// <summary>Words in capitals that are no terms of Flow or of FlowSim.</summary>
    private static readonly string[] CommonAbbreviations = ["CSV", "NET", "SDK", "YAML"];

    [TestCaseSource(nameof(Pages))]
    public void The_glossary_has_every_term_that_a_page_introduces_in_italics(string page)
    {
        string[] terms = Found(Prose(page), @"(?<!\*)\*([^*\s][^*]*)\*(?!\*)");
        Assert.That(terms, Is.Not.Empty);
        Assert.That(terms.Where(term => !IsDefined(term)), Is.Empty);
    }

    [TestCaseSource(nameof(Pages))]
    public void The_glossary_has_every_abbreviation_of_a_page_and_of_the_output_that_it_quotes(string page)
    {
        string quoted = string.Concat(Example.All
            .Where(block => block.Page == page && block.Kind is "text" or "console")
            .Select(block => block.Text));
        string[] abbreviations = Found(Prose(page) + quoted, @"\b([A-Z]{2,4})s?\b");
        Assert.That(abbreviations, Is.Not.Empty);
        Assert.That(abbreviations.Except(CommonAbbreviations).Where(term => !IsDefined(term)), Is.Empty);
    }

    /// <summary>A page without its code, blocks and link targets.</summary>
    private static string Prose(string page) =>
        Regex.Replace(Repository.Text(page), @"(?s)```.*?```|`[^`]*`|\]\([^)]*\)", "").Replace('\n', ' ');

    private static string[] Found(string text, string pattern) =>
        [.. Regex.Matches(text, pattern).Select(match => match.Groups[1].Value)];

    /// <summary>Whether an entry's heading has the term, or its singular, as one of its names or a name's start.
    /// </summary>
    private static bool IsDefined(string term) =>
        Found(Repository.Text("docs/terms.md"), @"(?m)^- \*\*(.+?):?\*\*")
            .SelectMany(heading => heading.Replace("`", "").Split(", "))
            .Any(name => ((string[])[term, term.TrimEnd('s')])
                .Any(form => $"{name} ".StartsWith($"{form} ", StringComparison.OrdinalIgnoreCase)));
}
