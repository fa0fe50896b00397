using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Architecture.SourceMap;

namespace FlowSim.Tests.Architecture;

/// <summary>A cached run is valid as long as the sources under <c>RecordSource</c> in Sources.csproj are unchanged.
/// That holds only if they use no other source.</summary>
public sealed class RecordSourceTests
{
    private const string Advice = "move what it needs, or add that file to RecordSource in Sources.csproj";

    private static readonly string[] Hashed =
    [
        .. SourceHashes.ReadLines(SourceHashes.RecordSourcesResource)
            .Select(line => line.Split(' ', 2)[1].Replace('\\', '/'))
            .Select(path => Path.Combine(Repository.Root, "Scenarios", "Sources", path))
            .Select(path => Path.GetRelativePath(Repository.Root, path).Replace('\\', '/')),
    ];

    [Test]
    public void They_use_no_type_of_another_source()
    {
        Assert.That(Types.Where(type => !FilesOf(type).Any()), Is.Empty, "types without a known file");
        Assert.That(
            from user in Types.Where(type => FilesOf(type).Any(IsHashed))
            from used in References.Of(user).Where(IsOwn).Select(Outermost).Append(user).Distinct()
                // The released RunRecord.Of takes a planned run, and only passes its id on.
            where !IsHashed(used) && (user, used) != (typeof(RunRecord), typeof(PlannedRun))
            select $"{user.Name} uses {used.Name} of {string.Join(", ", FilesOf(used))}", Is.Empty, Advice);
    }

    /// <summary>The compiler copies constants and enum values to where they are used, and leaves no reference.
    /// </summary>
    [Test]
    public void They_use_no_constant_or_resource_of_another_source()
    {
        HashSet<string> constants = new(
            from type in ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes())
            where IsOwn(type) && !IsHashed(Outermost(type))
            from field in type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            where field.IsLiteral && !field.IsPrivate
            select $"{type.Name}.{field.Name}");
        HashSet<string> others = new(Types.Where(type => !IsHashed(type)).Select(NameOf));
        Assert.That(Repository.Offences(Sources.Where(IsHashed), line =>
            !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
            && (Regex.Matches(line, @"\b(?=(\w+\.\w+))").Any(match => constants.Contains(match.Groups[1].Value))
                || (Regex.Match(line, @"^using (?:static|\w+ =) [\w.]*?(\w+);") is { Success: true } import
                    && others.Contains(import.Groups[1].Value)))), Is.Empty, Advice);
        Assert.That(Sources.Where(path => IsHashed(path)
                && Repository.Text(path).Contains("GetManifestResourceStream")),
            Is.EqualTo(["Scenarios/Sources/SourceHashes.cs"]), "the contents of resources are not hashed");
    }

    [Test]
    public void They_make_name_and_store_a_record()
    {
        Assert.That(new[] { typeof(RunRecorder), typeof(RunId), typeof(RecordText), typeof(PackedRun) }
            .Where(type => !IsHashed(type)), Is.Empty);
        Assert.That(Sources.Where(path => path.StartsWith("Simulator/", StringComparison.Ordinal) && !IsHashed(path)),
            Is.Empty);
        Assert.That(Hashed, Is.SupersetOf(["Directory.Build.props", "Directory.Packages.props"]).And.Unique);
    }

    [Test]
    public void The_build_lists_the_hash_of_each_source_once()
    {
        string[] ofRecords =
            [.. SourceHashes.ReadLines(SourceHashes.RecordSourcesResource).Select(line => line.Split(' ')[0])];
        string[] ofProgram = SourceHashes.ReadLines(SourceHashes.AllSourcesResource);
        Assert.That(ofRecords, Is.EqualTo(Hashed.Select(HashOf)));
        Assert.That(ofProgram, Is.Unique.And.SupersetOf(Sources.Union(Hashed).Select(HashOf)));

        static string HashOf(string path) =>
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Repository.Text(path))));
    }

    [TestCase("Scenarios/Commands/")]
    [TestCase("Scenarios/Product/Format/")]
    [TestCase("Scenarios/Product/Running/")]
    [TestCase("Analysis/Comparison/")]
    [TestCase("Analysis/Report/")]
    public void They_leave_out_help_evaluation_and_reports(string folder) =>
        Assert.That(Hashed, Has.None.StartsWith(folder));

    [Test]
    public void A_build_is_named_by_both_fingerprints_and_its_name_finds_its_records()
    {
        Assert.That(Build.Name, Does.Contain(Build.Hash[..6] + Build.ProgramHash[..6]));
        Assert.That((Build.IsIdOf(Build.Id, Build.Hash), Build.IsIdOf(Build.Id, Build.ProgramHash)),
            Is.EqualTo((true, false)));
    }

    private static bool IsHashed(string path) => Hashed.Contains(path);

    private static bool IsHashed(Type type) => FilesOf(type).All(IsHashed);

    private static string NameOf(Type type) => type.Name.Split('`')[0];
}
