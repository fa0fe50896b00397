using System.Formats.Tar;
using System.IO.Compression;
using FlowSim.Tests.Tidy;

namespace FlowSim.Tests.Released;

/// <summary>A public name must stay once it is released, so each new one is listed.</summary>
public sealed class PublicApiTests
{
    private const string Additions = "tests/released/api-additions.txt";

    [Test]
    public void Every_public_name_is_released_or_listed()
    {
        string[] added = [.. ProductAssemblies.All.SelectMany(assembly => Names(assembly.Location))
            .Except(Repository.Files("-api.tar.gz").SelectMany(Released))
            .Order(StringComparer.Ordinal)];
        string path = Path.Combine(Repository.Root, Additions);
        if (Environment.GetEnvironmentVariable(Wording.UpdateVariable) is "1")
            File.WriteAllText(path, string.Concat(added.Select(name => name + "\n")));
        string[] listed = File.ReadAllLines(path);
        string[] changes =
        [
            .. added.Except(listed).Select(name => $"+ {name}"),
            .. listed.Except(added).Select(name => $"- {name}"),
        ];
        Assert.That(changes, Is.Empty, $"""
            The public API differs from the releases and {Additions}:
            {string.Join('\n', changes)}
            Make each new name (+) internal, unless a library user needs it. Then update the list:
            {Wording.UpdateVariable}=1 dotnet test --filter {nameof(PublicApiTests)}
            """);
    }

    /// <summary>Updating the list of additions does not satisfy this test.</summary>
    [Test]
    public void The_documented_API_reaches_every_new_public_type() => Assert.That(
        Unreached().Except(Repository.Files("-api.tar.gz").SelectMany(Released)), Is.Empty,
        "Make these types internal: the projects share their internals.");

    [Test]
    public void The_documented_API_reaches_results_rules_and_notices_but_no_machinery()
    {
        Type[] met = [typeof(Simulate), typeof(Decision), typeof(LeaderInput), typeof(Notice.Finalized)];
        Type[] machinery = [typeof(SweepPlot), typeof(Worker), typeof(ValidateCommand)];
        Assert.That(met.Concat(machinery).Select(NameOf).Intersect(Unreached()),
            Is.EquivalentTo(machinery.Select(NameOf)));
    }

    [Test]
    public void Only_what_was_written_and_can_be_used_from_outside_is_a_name()
    {
        const string prefix = "FlowSim.Tests.Released.PublicApiTests.Sample";
        Assert.That(Names(typeof(Sample).Assembly.Location)
                .Where(name => name.StartsWith(prefix, StringComparison.Ordinal)).Select(name => name[prefix.Length..]),
            Is.EquivalentTo((string[])["", "..ctor(Int32)", ".Size { get; set; }", ".Limit", ".Own { get; }",
                ".Add(Int32)", ".Add(List<String>)"]));
    }

    private static IEnumerable<string> Unreached()
    {
        Type[] types = [.. ProductAssemblies.All.SelectMany(assembly => assembly.GetExportedTypes())
            .Where(type => !type.Name.StartsWith('<'))];
        return types.Except(DocumentedApi.Reached(DocumentedApi.Roots(types), types)).Select(NameOf);
    }

    private static string NameOf(Type type) => type.FullName!.Replace('+', '.');

    private static string[] Names(string assembly)
    {
        using FileStream file = File.OpenRead(assembly);
        return PublicNames.In(file);
    }

    private static List<string> Released(string archive)
    {
        using GZipStream packed =
            new(File.OpenRead(Path.Combine(Repository.Root, archive)), CompressionMode.Decompress);
        using TarReader tar = new(packed);
        List<string> names = [];
        while (tar.GetNextEntry(copyData: true) is { } entry) names.AddRange(PublicNames.In(entry.DataStream!));
        return names;
    }

    public record Sample(int Size)
    {
        public const int Limit = 1;

        public int Own { get; internal set; }

        public int Add(int more) => Size + more;

        public override string ToString() => "";

        internal int Twice() => 2 * Size;

        protected int Add(List<string> more) => Size + more.Count;

        internal static class Hidden
        {
            public const int Limit = 2;
        }
    }
}
