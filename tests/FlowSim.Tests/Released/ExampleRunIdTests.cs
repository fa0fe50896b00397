using System.IO.Compression;

namespace FlowSim.Tests.Released;

/// <summary>The templates and studies of the releases since 0.6.0 keep their run IDs.</summary>
[Long]
public sealed class ExampleRunIdTests
{
    private static readonly string[] Archives =
    [
        "0ba6110b-studies", "9239569f-studies", "b8afbf61-studies", "6b98e738-studies", "7333f496-studies",
        "43dab50f-studies", "d2d7f817-studies", "adcffc05-studies",
    ];

    private Release[] releases = [];

    [OneTimeSetUp]
    public void Extract() => releases = [.. Archives.Select(archive => new Release(archive))];

    [OneTimeTearDown]
    public void Delete()
    {
        foreach (Release release in releases) release.Dispose();
    }

    [Test]
    public void Every_example_is_found() => Assert.That(
        Archives.Select(archive => ExamplesIn(archive).Length), Is.EqualTo([69, 81, 82, 82, 82, 82, 82, 82]));

    /// <remarks>Planning can be slow, so releases that have the same text and defaults share one plan.</remarks>
    [TestCaseSource(nameof(Examples))]
    public void An_example_keeps_its_run_ids(string name)
    {
        Dictionary<(string Text, Version Defaults), string[]> plans = [];
        foreach ((string archive, Release release) in Archives.Zip(releases))
        {
            string file = release.PathOf(name);
            if (!File.Exists(file)) continue;
            string text = string.Join('\n', File.ReadLines(file).Where(line => !line.TrimStart().StartsWith('#')));
            Version defaults = new(archive is "adcffc05-studies" ? "0.13.0" : "0.12.0");
            if (!plans.TryGetValue((text, defaults), out string[]? planned))
                plans[(text, defaults)] = planned = StoredReading.ReadAs("", () => LinesOf(file), defaults);
            string[] released = File.ReadAllLines(PlannedIds.PathOf(file));
            Assert.That(planned, Is.EqualTo(Sizes.AreFull ? released : PlannedIds.Sampled(released)),
                $"the file in {archive} has no new key, so the planner must give it the same runs");
        }

        Assert.That(plans, Is.Not.Empty);
    }

    private static string[] LinesOf(string file) =>
        Sizes.AreFull ? PlannedIds.Lines(file) : PlannedIds.SampledLines(file);

    /// <remarks>Only the full size has the two slowest. The study rare-restore screens seeds too, and rolling-plan has
    /// the same bugs.</remarks>
    private static IEnumerable<string> Examples() => Archives.SelectMany(ExamplesIn).Distinct()
        .Where(name => Sizes.AreFull || Path.GetFileName(name) is not ("mainnet-upgrade.yaml" or "bug-plans.yaml"));

    private static string[] ExamplesIn(string archive)
    {
        using ZipArchive zip = ZipFile.OpenRead(Release.ArchiveOf(archive));
        return [.. zip.Entries.Select(entry => entry.FullName)
            .Where(name => name.StartsWith("plans/", StringComparison.Ordinal))
            .Where(name => name.EndsWith(".yaml", StringComparison.Ordinal))];
    }
}
