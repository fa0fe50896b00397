using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Released;

/// <summary>The steps in archiving a release.</summary>
public sealed class NextRelease
{
    /// <summary>Writes surface.txt beside the test assembly.</summary>
    [Test]
    public void Write_the_surface()
    {
        string path = Path.Combine(TestContext.CurrentContext.TestDirectory, "surface.txt");
        File.WriteAllLines(path, Surface.Lines());
        Assert.That(File.ReadLines(path).Select(line => line.Split(' ')[0]).Distinct(),
            Is.EquivalentTo(new[] { "choice", "command", "exit", "flag", "key", "metric", "value", "word" }));
    }

    /// <summary>Writes the folder plans beside the test assembly: the example scenarios and their run IDs.</summary>
    /// <remarks>Planning all of them is slow, so it takes one template unless FLOWSIM_CASES is all.</remarks>
    [Test]
    public void Write_the_run_ids()
    {
        bool isWhole = GeneratedCases.AreAll;
        IEnumerable<string> names =
            isWhole ? Repository.Files(".yaml", ".csv").Where(IsExample) : ["Scenarios/Templates/upgrade.yaml"];
        string folder = Path.Combine(TestContext.CurrentContext.TestDirectory, "plans");
        if (Directory.Exists(folder)) Directory.Delete(folder, recursive: true);
        foreach (string name in names)
        {
            string copy = Path.Combine(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(Path.Combine(Repository.Root, name), copy);
        }

        string[] files = Directory.GetFiles(folder, "*.yaml", SearchOption.AllDirectories);
        foreach (string file in files) File.WriteAllLines(PlannedIds.PathOf(file), PlannedIds.Lines(file));
        Assert.That(files.SelectMany(file => File.ReadLines(PlannedIds.PathOf(file))),
            Is.Not.Empty.And.All.Match(@" \d+ [0-9a-f]{12}$"));
    }

    private static bool IsExample(string name) => name is "scenarios.yaml"
        || name.StartsWith("Scenarios/Templates/", StringComparison.Ordinal)
        || name.StartsWith("Scenarios/Library/", StringComparison.Ordinal);
}
