using System.Reflection;

namespace FlowSim.Tests.Architecture;

/// <summary>The drawing in ARCHITECTURE.md is true: a folder uses only storeys below its own.</summary>
public sealed class StoreyTests
{
    private const string Report = "Analysis/Report/", Product = "Scenarios/Product/";

    /// <summary>So many of the report's storeys, up to Labels, only word and lay out what they are given.</summary>
    private const int WordingStoreys = 4;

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

    /// <summary>Most of these folders share a namespace.</summary>
    private static readonly string[][] ReportStoreys =
    [
        ["Figures"], ["Phrases"], ["Layout"], ["Labels"], ["Stories", "Subjects"], ["Tables"], ["Blocks"], ["Findings"],
        ["Outcomes"], ["Topics"], ["Answers"], ["Files", "Writers"], ["Page"], ["Plots"],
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
            from user in types
            from used in Own(References.Of(user)).Where(used => house.Contains(used.Assembly))
            where !Same(user.Namespace, used.Namespace) && StoreyOf(used, storeys) >= StoreyOf(user, storeys)
            select $"{user} uses {used}", Is.Empty);
    }

    [Test]
    public void A_folder_of_the_report_uses_only_those_below_it()
    {
        TypeUse[] uses = [.. TypeUse.Below(Report).Where(use => IsIn(use.Home, Report))];
        Assert.That(uses.Select(use => FolderOf(use.User)).Distinct(StringComparer.Ordinal),
            Is.EquivalentTo(ReportStoreys.SelectMany(storey => storey)), "every folder has a place in the order");
        Assert.That(uses.Where(use => !Same(FolderOf(use.User), FolderOf(use.Home))
            && ReportStoreyOf(use.Home) >= ReportStoreyOf(use.User)), Is.Empty);
    }

    /// <summary>The steps that give plans, metrics and exit codes may word a message. They cannot ask what a finding, a
    /// topic or an answer says, nor use the exporters.</summary>
    [Test]
    public void The_steps_before_the_report_use_only_its_wording()
    {
        string[] steps = ["Reading", "Format", "Planning", "Records", "Workers", "Evaluation"];
        TypeUse[] uses = [.. TypeUse.Below(Product).Where(use => steps.Contains(FolderOf(use.User)))];
        Assert.That(uses.Select(use => FolderOf(use.User)).Distinct(StringComparer.Ordinal), Is.EquivalentTo(steps));
        Assert.That(uses.Where(use => IsIn(use.Home, Report) && ReportStoreyOf(use.Home) >= WordingStoreys), Is.Empty);
        Assert.That(uses.Where(use => IsIn(use.Home, Product + "Output/")), Is.Empty);
        // Evaluation takes the runs that were simulated, but knows no command, option or results folder.
        Assert.That(uses.Where(use => IsIn(use.Home, Product + "Running/")
            && use.Type != typeof(IRunSource) && use.Type != typeof(FinishedRun)), Is.Empty);
    }

    private static bool IsIn(string path, string folder) => path.StartsWith(folder, StringComparison.Ordinal);

    /// <summary>A file's folder right below the report's or the product's.</summary>
    private static string FolderOf(string path) => path.Split('/')[2];

    private static int ReportStoreyOf(string path) =>
        Array.FindIndex(ReportStoreys, storey => storey.Contains(FolderOf(path), StringComparer.Ordinal));

    private static int StoreyOf(Type type, string[][] storeys) =>
        Array.FindIndex(storeys, storey => storey.Contains(type.Namespace, StringComparer.Ordinal));

    private static bool Same(string? name, string? other) => string.Equals(name, other, StringComparison.Ordinal);

    private static IEnumerable<Type> Own(IEnumerable<Type> types) =>
        types.Where(type => type.Namespace?.StartsWith("FlowSim", StringComparison.Ordinal) == true);
}
