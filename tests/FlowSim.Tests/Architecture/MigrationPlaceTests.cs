using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

/// <summary>Only the migration knows FlowSim's releases.</summary>
public sealed class MigrationPlaceTests
{
    private const string Migration = "Scenarios/(Product|Tools)/Migration/";

    /// <summary>The simulated software has versions too, but only 0.0.0 and those from 0.40.0 on.</summary>
    private static readonly Regex Mention = new(
        @"\b0\.([1-9]|[1-3][0-9])\.0\b|\b(older|old) (records?|baselines?)\b|\breleases (before|up to)\b"
        + @"|\b(earlier|older|first|any) releases?'?s? (of FlowSim|stored|wrote|records?)\b|\bearlier releases\b",
        RegexOptions.IgnoreCase);

    [TestCase("Analysis/")]
    [TestCase("Scenarios/Product/Evaluation/")]
    public void No_release_is_named_in(string folder)
    {
        string[] sources =
            [.. Repository.Files(".cs", ".js").Where(path => path.StartsWith(folder, StringComparison.Ordinal))];

        Assert.That(sources, Is.Not.Empty);
        Assert.That(Repository.Offences(sources, Mention.IsMatch), Is.Empty, $"move it to {Migration}");
    }

    [Test]
    public void Only_the_migration_compares_releases()
    {
        IEnumerable<string> sources = Repository.Files(".cs")
            .Where(path => Regex.IsMatch(path, "^(Analysis|Scenarios)/") && !Regex.IsMatch(path, $"^{Migration}"));
        Regex comparison = new(@"\.Release (<|>|<=|>=|==|!=) |new Version\([0""]");

        Assert.That(Repository.Offences(sources, comparison.IsMatch), Is.Empty);
    }
}
