using System.Reflection;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Tidy;

/// <summary>Living code does not use what exists only for earlier releases, and results flow one way.</summary>
public sealed class CompatibilityTests
{
    /// <summary>Living readers and writers of released formats.</summary>
    private static readonly string[] Formats =
        ["Scenarios/Product/Format/Keys/FileFormat.cs", "Analysis/Comparison/Symptoms.cs"];

    private static readonly string[] Files = [.. Repository.Files(".cs").Where(IsLegacy)];

    /// <summary>Types that are declared there as a whole. Interfaces and enums have no source lines.</summary>
    private static readonly string[] Types =
    [
        .. Files.SelectMany(path => Regex.Matches(Repository.Text(path),
            @"^\w+ (?:sealed |static )?(?:class|record|interface|enum) (?<name>\w+)", RegexOptions.Multiline,
            TimeSpan.FromMinutes(1))).Select(match => match.Groups["name"].Value),
    ];

    [Test]
    public void Only_readers_and_writers_of_released_formats_use_it() => Assert.That(
        Uses(file => !IsLegacy(file), IsLegacy).Select(use => use.File).Distinct(),
        Is.EquivalentTo(Formats), string.Join('\n', Uses(file => !IsLegacy(file), IsLegacy)));

    [TestCase(typeof(JudgedStudy), "get_Ahead")]
    [TestCase(typeof(JudgedStudy), nameof(JudgedStudy.HeldAgainst))]
    [TestCase(typeof(Shortlist), "get_Ahead")]
    [TestCase(typeof(Expected), nameof(Expected.Tally))]
    [TestCase(typeof(GridTables), nameof(GridTables.Headline))]
    [TestCase(typeof(Batch), nameof(Batch.Make))]
    public void A_legacy_member_of_a_living_type_is_recognized(Type type, string member) =>
        Assert.That(IsLegacy(type.GetMethod(member)!));

    [Test]
    public void No_exporter_evaluates()
    {
        string[] exporters = ["ReportFiles.cs", "FolderExporter.cs", "TerminalExporter.cs", "PageReport.cs",
            "ResultsFolder.cs"];
        Type[] evaluators = [typeof(Evaluation), typeof(SetEvaluation), typeof(MapReport), typeof(GridReport)];
        bool Evaluates(MemberInfo member) => evaluators.Contains(member.DeclaringType)
            || (member.DeclaringType == typeof(OnRecord) && member.Name is "get_Judged" or "get_Costs");
        Assert.That(Uses(file => Path.GetFileName(file) is "RunCommand.cs", Evaluates), Is.Not.Empty);
        Assert.That(Uses(file => exporters.Contains(Path.GetFileName(file)), Evaluates), Is.Empty);
    }

    private static bool IsLegacy(string path) => Path.GetFileName(Path.GetDirectoryName(path)) is "Compatibility";

    private static bool IsLegacy(MemberInfo member) => SourceMap.FileOf(member) is { } file ? IsLegacy(file)
        : (member as Type ?? member.DeclaringType) is { } type && ProductAssemblies.All.Contains(type.Assembly)
            && Types.Contains(type.Name);

    private static (string File, string Member)[] Uses(Func<string, bool> isUser, Func<MemberInfo, bool> isUsed) =>
    [
        .. from user in SourceMap.Methods
           where isUser(user.File)
           from member in References.MembersOf(user.Method)
           where isUsed(member)
           select (user.File, $"{member.DeclaringType?.Name}.{member.Name}"),
    ];
}
