using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

/// <summary>A type that a reader will look for is in a file with its name.</summary>
public sealed partial class TypeFileTests
{
    private const int MostLinesAsGuest = 79;

    private static readonly Declaration[] Declarations =
    [
        .. Repository.Files(".cs").Where(path => !path.StartsWith("tests/", StringComparison.Ordinal))
            .SelectMany(FindDeclarations),
    ];

    /// <summary>The other parts of a partial type, such as its released members, may be anywhere.</summary>
    private static readonly Declaration[] Guests =
    [
        .. Declarations.GroupBy(type => type.Name, StringComparer.Ordinal)
            .Where(parts => !parts.Any(part => part.IsInOwnFile)).SelectMany(parts => parts),
    ];

    [Test]
    public void A_large_type_has_its_own_file()
    {
        Assert.That(Declarations.Count(type => type.Lines > MostLinesAsGuest), Is.GreaterThan(500));
        Assert.That(Guests.Where(type => type.Lines > MostLinesAsGuest), Is.Empty);
    }

    [TestCase("ARCHITECTURE.md")]
    [TestCase("CONTRIBUTING.md")]
    public void A_type_that_a_guide_names_has_its_own_file(string guide)
    {
        // A folder or a namespace may have the name of a type.
        IEnumerable<string> folders = Declarations.SelectMany(type => type.Path.Split('/')[..^1]);
        HashSet<string> named =
            [.. CodeName().Matches(Repository.Text(guide)).Select(name => name.Groups[1].Value).Except(folders)];
        Assert.That(Declarations.Count(type => named.Contains(type.Name)), Is.GreaterThan(20));
        Assert.That(Guests.Where(type => named.Contains(type.Name)), Is.Empty);
    }

    private static IEnumerable<Declaration> FindDeclarations(string path) =>
        from type in TopLevelType().Matches(Repository.Text(path))
        select new Declaration(type.Groups["name"].Value, path, type.Value.TrimEnd().Split('\n').Length);

    /// <summary>A type with its comment. Only its braces are not indented.</summary>
    [GeneratedRegex(@"^(?:(?:///|\[).*\n)*(?:public|internal) (?:[a-z]+ )*(?:class|record|struct|interface|enum) "
        + @"(?<name>[A-Z]\w*).*\n(?:(?:[ {}].*)?\n)*", RegexOptions.Multiline)]
    private static partial Regex TopLevelType();

    [GeneratedRegex(@"`([A-Z]\w+)(?:\.\w+)*`")]
    private static partial Regex CodeName();

    private sealed record Declaration(string Name, string Path, int Lines)
    {
        public bool IsInOwnFile => System.IO.Path.GetFileName(Path).Split('.')[0] == Name;
    }
}
