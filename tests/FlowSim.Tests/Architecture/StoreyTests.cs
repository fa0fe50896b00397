using System.Reflection;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Tidy;

/// <summary>The drawing in ARCHITECTURE.md is true: a folder uses only storeys below its own.</summary>
public sealed class StoreyTests
{
    /// <summary>Folders from the ground up; those of one storey do not know each other.</summary>
    private static readonly string[][] SimulatorStoreys =
    [
        ["FlowSim.Kernel"],
        ["FlowSim.Assignment", "FlowSim.Chain", "FlowSim.Faults"],
        ["FlowSim.Contracts", "FlowSim.Network", "FlowSim.ProtocolState", "FlowSim.Sync"],
        ["FlowSim.HotStuff"],
        ["FlowSim.Upgrades"],
        ["FlowSim.Liars", "FlowSim.Pipeline", "FlowSim.Roles"],
        ["FlowSim.Clusters", "FlowSim.Epochs", "FlowSim.Executing", "FlowSim.Sealing", "FlowSim.Verifying"],
        ["FlowSim.Access"],
        ["FlowSim.Specs"],
        ["FlowSim", "FlowSim.Oracles"],
    ];

    private static readonly string[][] AnalysisStoreys =
    [
        ["FlowSim.Analysis.Statistics", "FlowSim.Analysis.Timeline"],
        ["FlowSim.Analysis.Measures"],
        ["FlowSim.Analysis.Divergence"],
        ["FlowSim.Analysis.Causes"],
        ["FlowSim.Analysis.Metrics"],
        ["FlowSim.Analysis.Comparison"],
        ["FlowSim.Analysis.Result"],
        ["FlowSim.Analysis.Report"],
        ["FlowSim.Analysis.Report.Page"],
        ["FlowSim.Analysis.Report.Plots"],
    ];

    private static readonly string[][] ScenariosStoreys =
    [
        ["FlowSim.Scenarios"],
        ["FlowSim.Scenarios.Reading"],
        ["FlowSim.Scenarios.Format"],
        ["FlowSim.Scenarios.Planning"],
        ["FlowSim.Scenarios.Records", "FlowSim.Scenarios.Workers"],
        ["FlowSim.Scenarios.Replaying", "FlowSim.Scenarios.Running"],
        ["FlowSim.Scenarios.Briefing", "FlowSim.Scenarios.Checking", "FlowSim.Scenarios.Fitting",
            "FlowSim.Scenarios.Sharding", "FlowSim.Scenarios.Shrinking", "FlowSim.Scenarios.Tuning",
            "FlowSim.Scenarios.Watching"],
        ["FlowSim.Scenarios.Embedding", "FlowSim.Scenarios.Exporting", "FlowSim.Scenarios.Recovering",
            "FlowSim.Scenarios.Upkeep"],
        ["FlowSim.Scenarios.Evidence.Benching", "FlowSim.Scenarios.Evidence.Conformance",
            "FlowSim.Scenarios.Evidence.Validation", "FlowSim.Scenarios.Reference"],
        ["FlowSim.Scenarios.Commands"],
    ];

    private static IEnumerable<TestCaseData> Houses =>
    [
        new TestCaseData(ProductAssemblies.All[..1], SimulatorStoreys).SetArgDisplayNames("Simulator"),
        new TestCaseData(ProductAssemblies.All[1..2], AnalysisStoreys).SetArgDisplayNames("Analysis"),
        new TestCaseData(ProductAssemblies.All[2..], ScenariosStoreys).SetArgDisplayNames("Scenarios"),
    ];

    [TestCaseSource(nameof(Houses))]
    public void A_folder_uses_only_storeys_below_it(Assembly[] house, string[][] storeys)
    {
        Type[] types = [.. Own(house.SelectMany(assembly => assembly.GetTypes())).Where(type => !type.IsNested)];
        Assert.That(types.Select(type => type.Namespace!).Distinct(StringComparer.Ordinal),
            Is.EquivalentTo(storeys.SelectMany(storey => storey)), "every folder has a place in the drawing");
        Assert.That(
            // The released TuneStudy keeps its namespace, and forwards to the decision rule above it.
            from user in types.Where(type => type != typeof(TuneStudy))
            from used in Own(References.Of(user)).Where(used => house.Contains(used.Assembly))
            where !Same(user.Namespace, used.Namespace) && StoreyOf(used, storeys) >= StoreyOf(user, storeys)
            select $"{user} uses {used}", Is.Empty);
    }

    /// <summary>These folders share a namespace. Their text also shows constants, which compiling inlines.</summary>
    [Test]
    public void Figures_and_phrases_use_no_topic_or_table()
    {
        string[] above = [.. Code("Topics", "Tables", "Findings", "Answers", "Stories", "Writers")
            .SelectMany(text => Regex.Matches(text, @"(?m)^\w[\w ]* (?:class|record|enum) ([A-Z]\w+)"))
            .Select(type => type.Groups[1].Value)];
        string[] used = [.. Code("Figures", "Phrases")
            .SelectMany(text => Regex.Matches(text, @"(?<=[^\w.]|Report\.)[A-Z]\w+")).Select(name => name.Value)];
        Assert.That(above, Has.Member(nameof(DivergenceText)).And.Member(nameof(SummaryTable)));
        Assert.That(used, Has.Member(nameof(Strings)));
        Assert.That(used.Intersect(above, StringComparer.Ordinal), Is.Empty);

        static IEnumerable<string> Code(params string[] folders) => folders
            .SelectMany(folder => Directory.GetFiles(Path.Combine(Repository.Root, "Analysis", "Report", folder)))
            .Select(path => Regex.Replace(File.ReadAllText(path), "//.*", ""));
    }

    private static int StoreyOf(Type type, string[][] storeys) =>
        Array.FindIndex(storeys, storey => storey.Contains(type.Namespace, StringComparer.Ordinal));

    private static bool Same(string? name, string? other) => string.Equals(name, other, StringComparison.Ordinal);

    private static IEnumerable<Type> Own(IEnumerable<Type> types) =>
        types.Where(type => type.Namespace?.StartsWith("FlowSim", StringComparison.Ordinal) == true);
}
