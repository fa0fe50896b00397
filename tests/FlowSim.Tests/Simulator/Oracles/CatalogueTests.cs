using System.Reflection;
using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Oracles;

/// <summary>Whoever adds an oracle is told what is missing.</summary>
public sealed class CatalogueTests
{
    private static readonly Type[] Oracles =
        [.. typeof(Oracle).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Oracle)) && !type.IsAbstract)];

    [Test]
    public void Every_oracle_is_in_the_catalogue_and_says_in_a_sentence_what_it_means()
    {
        RunSpec spec = StrategyWorld.Spec(new HeightCoordinatedUpgrade(), StrategyWorld.TheBoundary);
        IReadOnlyList<(string Name, string Meaning)> told = OracleCatalogue.Explain(spec);
        Assert.That(told.Select(oracle => oracle.Name), Is.EquivalentTo(Oracles.Select(Oracle.NameOf)));
        Assert.That(told.Select(oracle => oracle.Name), Is.Unique.And.Some.EqualTo("one-block-per-view"));
        Assert.That(told.Select(oracle => oracle.Meaning), Is.Unique.And.All.Match("^[A-Z].*\\.$"));
    }

    [Test]
    public void Every_oracle_has_a_test_with_a_bug_that_breaks_it()
    {
        // Some bugs are written as scenarios, so their tests are in this project.
        Assembly[] projects = [typeof(SafetyOracleTests).Assembly, typeof(CatalogueTests).Assembly];
        string[] tests = [.. projects.SelectMany(project => project.GetTypes()).SelectMany(type => type.GetMethods())
            .Select(method => method.Name)];
        Assert.That(Oracles.Where(oracle => !Array.Exists(tests, name =>
            name.StartsWith(oracle.Name + "_is_broken_by_", StringComparison.Ordinal))), Is.Empty);
    }
}
