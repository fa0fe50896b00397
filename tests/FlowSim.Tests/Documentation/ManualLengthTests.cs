using System.Text.RegularExpressions;
using FlowSim.Tests.Tidy;

namespace FlowSim.Tests.Documentation;

/// <summary>The manual stays short enough to read.</summary>
public sealed class ManualLengthTests
{
    /// <summary>Counts as <c>cat docs/*.md | wc -w</c> does, so examples and tables count too.</summary>
    [Test]
    public void The_manual_has_at_most_25000_words() => Assert.That(
        Repository.Files(".md").Where(page => Regex.IsMatch(page, "^docs/(?!reference/|examples/)"))
            .Sum(page => Regex.Count(Repository.Text(page), @"\S+")),
        Is.InRange(1, 25_000), "cut repetition, or what the generated reference already says");
}
