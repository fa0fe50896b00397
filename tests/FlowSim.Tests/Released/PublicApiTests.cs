using System.Reflection;
using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Released;

/// <summary>Only what the manual's C# reaches is public.</summary>
public sealed class PublicApiTests
{
    private const string List = "tests/FlowSim.Tests/Released/public-types.txt";

    /// <summary>The manual names these outside its programs.</summary>
    private static readonly Type[] InProse =
    [
        typeof(ResultJson), typeof(ResultText), typeof(ScenarioException), typeof(ITimeoutRule), typeof(ILeaderRule),
    ];

    private static readonly Type[] Exported = [.. ProductAssemblies.All
        .SelectMany(assembly => assembly.GetExportedTypes()).Where(type => !type.Name.StartsWith('<'))];

    [Test]
    public void The_public_types_are_the_listed_ones()
    {
        string[] names = [.. Exported.Select(type => type.FullName!.Replace('+', '.')).Order(StringComparer.Ordinal)];
        string path = Path.Combine(Repository.Root, List);
        if (Environment.GetEnvironmentVariable(Wording.UpdateVariable) is "1")
            File.WriteAllText(path, string.Concat(names.Select(name => name + "\n")));
        Assert.That(names, Is.EquivalentTo(File.ReadAllLines(path)), $"""
            Make a new type internal, unless the manual's C# needs it. Then update {List}:
            dotnet test -e {Wording.UpdateVariable}=1 --filter {nameof(PublicApiTests)}
            """);
    }

    /// <summary>The manual's programs are compiled, but its sentences also name members, as in `Type.Member`.</summary>
    [Test]
    public void The_members_that_the_manual_names_are_public()
    {
        (string Name, bool IsPublic)[] named =
        [
            .. from page in Repository.Files(".md")
               where page is "README.md" || page.StartsWith("docs/", StringComparison.Ordinal)
               from name in Regex.Matches(Repository.Text(page), @"`([A-Z]\w+)\.([A-Z]\w+)")
               from type in Exported
               where type.Name == name.Groups[1].Value
               select ($"{type.Name}.{name.Groups[2]}", type.GetMember(name.Groups[2].Value,
                   BindingFlags.Public | BindingFlags.Static | BindingFlags.Instance) is not []),
        ];
        Assert.That(named.Select(member => member.Name), Does.Contain("Ordering.All"));
        Assert.That(named.Where(member => !member.IsPublic), Is.Empty);
    }

    /// <summary>Updating the list does not satisfy this test.</summary>
    [Test]
    public void The_manual_reaches_every_public_type() => Assert.That(
        Exported.Except(DocumentedApi.Reached([.. DocumentedApi.Roots(Exported), .. InProse], Exported)), Is.Empty,
        "Make these types internal: the projects share their internals.");
}
