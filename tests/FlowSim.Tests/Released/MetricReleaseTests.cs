using System.IO.Compression;
using FlowSim.Tests.Tidy;

namespace FlowSim.Tests.Released;

/// <summary>The table of metrics agrees with the archives, so no metric joins a released group of p-values.</summary>
public sealed class MetricReleaseTests
{
    private static readonly (string Version, string Commit)[] Archives =
    [
        ("0.4.0", "d061462e"), ("0.5.0", "16ade3ae"), ("0.6.0", "0ba6110b"), ("0.7.0", "9239569f"),
        ("0.8.0", "b8afbf61"), ("0.9.0", "6b98e738"), ("0.10.0", "7333f496"), ("0.11.0", "43dab50f"),
    ];

    [Test]
    public void Each_metric_has_the_release_that_added_it()
    {
        // These were released in the group of the release before, and stay there.
        Dictionary<string, string> released = new()
        {
            ["halt-risk"] = "0.4.0",
            ["operator-actions"] = "0.4.0",
            ["diverged-per-upgrade"] = "0.6.0",
            ["exposed-starts"] = "0.6.0",
            ["diverged-per-exposed-start"] = "0.6.0",
        };
        foreach ((string version, string commit) in Archives)
        {
            foreach (string name in MetricsOf(commit)) released.TryAdd(name, version);
        }

        foreach (MetricDefinition metric in MetricCatalogue.WithPeriods)
        {
            Assert.That(MetricTable.ReleaseOf(metric).ToString(),
                Is.EqualTo(released.GetValueOrDefault(metric.Name, Build.Version)),
                $"{metric.Name} needs an entry in MetricTable, or its release one in {nameof(Archives)}");
        }
    }

    [Test]
    public void Entries_are_in_the_order_of_releases() =>
        Assert.That(MetricTable.Entries.Select(entry => entry.Release), Is.Ordered);

    [Test]
    public void Releases_are_compared_as_numbers() =>
        Assert.That(new MetricEntry("0.10.0", []).Release, Is.GreaterThan(MetricTable.PeriodsRelease));

    [Test]
    public void This_version_is_later_than_every_archive() => Assert.That(
        Archives.Select(archive => new Version(archive.Version)), Is.All.LessThan(new Version(Build.Version)));

    [Test]
    public void The_table_has_exactly_the_metrics_that_are_measured() => Assert.That(
        MetricTable.Entries.SelectMany(entry => entry.Metrics).Distinct().Select(metric => metric.Name),
        Is.EquivalentTo(MetricCatalogue.WithPeriods.Select(metric => metric.Name)));

    private static IEnumerable<string> MetricsOf(string commit)
    {
        using ZipArchive zip = ZipFile.OpenRead(Path.Combine(Repository.Root, "tests", "released", $"{commit}.zip"));
        using StreamReader surface = new(zip.GetEntry("surface.txt")!.Open());
        while (surface.ReadLine() is { } line)
        {
            if (line.Split(' ') is ["metric", var name, ..]) yield return name;
        }
    }
}
