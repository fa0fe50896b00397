using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>Studies and briefs build their scenarios as trees, from one upgrade plan.</summary>
public sealed class UpgradePlanTests
{
    [TestCase("Product/Planning/Studies/")]
    [TestCase("Product/Planning/SnapshotLayer")]
    [TestCase("Tools/Runbooks/")]
    [TestCase("Tools/EpochRecovery/")]
    [TestCase("Product/Format/Model/UpgradePlan")]
    [TestCase("Product/Format/Model/StrategySetup")]
    public void No_YAML_text_is_spliced_or_parsed(string source)
    {
        string[] files = [.. Repository.Files(".cs").Where(path =>
            path.StartsWith($"Scenarios/{source}", StringComparison.Ordinal))];
        Assert.That(files, Is.Not.Empty);
        Assert.That(Repository.Offences(files, new Regex(@"\bYamlText\.|\bQuote\.Yaml\b").IsMatch), Is.Empty);
    }
}
