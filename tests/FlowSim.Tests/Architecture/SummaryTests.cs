using System.Reflection;
using System.Xml.Linq;

namespace FlowSim.Tests.Architecture;

/// <summary>Every type says in a sentence what it is.</summary>
public sealed class SummaryTests
{
    // CI runs only the long tests in Debug.
    [TestCaseSource(typeof(ProductAssemblies), nameof(ProductAssemblies.All)), Long]
    public void Every_public_type_has_a_summary(Assembly assembly)
    {
        Assume.That(assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration,
            Is.Not.EqualTo("Release"), "a Release build has no documentation file");
        HashSet<string> told = Summaries(assembly);
        string[] types = [.. assembly.GetExportedTypes().Select(type => type.FullName!.Replace('+', '.'))];
        Assert.That(told, Is.Not.Empty);
        Assert.That(types.Where(type => !told.Contains("T:" + type)), Is.Empty);
    }

    private static HashSet<string> Summaries(Assembly assembly) =>
        XDocument.Load(Path.ChangeExtension(assembly.Location, ".xml")).Descendants("member")
            .Where(member => !string.IsNullOrWhiteSpace(member.Element("summary")?.Value))
            .Select(member => member.Attribute("name")!.Value).ToHashSet(StringComparer.Ordinal);
}
