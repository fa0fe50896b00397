using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace FlowSim.Tests.Architecture;

/// <summary>Every package is locked, and used by whoever asks for it.</summary>
public sealed class PackageTests
{
    /// <summary>Packages that no source uses: dependencies held at one version, test runners, analyzers.</summary>
    private static readonly string[] WithoutNamespace =
    [
        "SkiaSharp.HarfBuzz", "SkiaSharp.NativeAssets.Linux.NoDependencies", "HarfBuzzSharp.NativeAssets.Linux",
        "WebDriverBiDi", "NUnit3TestAdapter", "NUnit.Analyzers", "Microsoft.NET.Test.Sdk",
    ];

    /// <summary>Packages that are called otherwise than what they hold.</summary>
    private static readonly Dictionary<string, string> Namespaces = new(StringComparer.Ordinal)
    {
        ["Parquet.Net"] = "Parquet",
        ["DuckDB.NET.Data.Full"] = "DuckDB.NET.Data",
    };

    private static readonly string[] Projects = Repository.Files(".csproj");

    [Test]
    public void Every_project_has_a_lock_file() =>
        Assert.That(Projects.Select(path => Path.Combine(Repository.Root, Path.GetDirectoryName(path)!,
            "packages.lock.json")).Where(path => !File.Exists(path)), Is.Empty);

    [TestCaseSource(nameof(Projects))]
    public void Every_package_is_used(string project)
    {
        string folder = project[..(project.LastIndexOf('/') + 1)];
        string sources = string.Concat(Repository.Files(".cs")
            .Where(path => path.StartsWith(folder, StringComparison.Ordinal)).Append(project).Select(Repository.Text));
        Assert.That(Referenced(project).Except(WithoutNamespace, StringComparer.Ordinal)
            .Select(package => Namespaces.GetValueOrDefault(package, package))
            .Where(package => !sources.Contains($"using {package}", StringComparison.Ordinal)
                && !sources.Contains($"<Using Include=\"{package}", StringComparison.Ordinal)), Is.Empty);
    }

    [Test]
    public void Every_version_on_the_central_list_is_of_a_package_somebody_asks_for()
    {
        string[] asked = [.. Repository.Files(".csproj", ".props").SelectMany(Referenced)];
        string[] listed = Elements("Directory.Packages.props", "PackageVersion");
        Assert.That(listed.Except(asked, StringComparer.Ordinal), Is.Empty);
        Assert.That(asked.Distinct(StringComparer.Ordinal).Count(), Is.GreaterThan(15));
    }

    [Test]
    public void The_notice_names_every_bundled_package()
    {
        IEnumerable<string> bundled = Regex.Matches(Repository.Text("Scenarios/packages.lock.json"),
                @"""([\w.]+?)(?:\.NativeAssets[\w.]+)?"": \{\s+""type"": ""(?!Project)")
            .Select(match => match.Groups[1].Value).Except(Referenced("Directory.Build.props"), StringComparer.Ordinal);
        Assert.That(Regex.Matches(Repository.Text("NOTICE"), @"(?m)^  (\S+)  +\S+ +Copyright")
            .Select(match => match.Groups[1].Value), Is.EquivalentTo(bundled).And.Not.Empty);
    }

    [Test]
    public void The_manual_references_this_version_of_the_library() =>
        Assert.That(Repository.Text("docs/reference/result-json.md"),
            Does.Contain($"FlowSim.Library@{Build.Version}\n"));

    private static string[] Referenced(string project) => Elements(project, "PackageReference");

    private static string[] Elements(string file, string name) =>
        [.. XDocument.Parse(Repository.Text(file)).Descendants(name).Select(e => e.Attribute("Include")!.Value)];
}
