using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlowSim.Tests.Architecture;

/// <summary>The tree in ARCHITECTURE.md is true: a folder uses only the layers below its own.</summary>
public sealed class LayerTests
{
    /// <summary>From the bottom up. The entries of one layer do not use each other, but the folders of one entry may.
    /// </summary>
    private static readonly string[][] Layers =
    [
        ["Kernel"], ["Assignment", "Chain", "Faults"], ["Contracts", "Network", "ProtocolState", "Sync"], ["HotStuff"],
        ["Upgrades"], ["Byzantine", "Pipeline", "Roles"],
        ["Clusters", "Epochs", "Execution", "Sealing", "Verification"], ["Access"], ["Specs"],
        ["Simulator Runtime", "Oracles"],

        ["Statistics", "Timeline"], ["Measures"], ["Divergence"], ["Causes"], ["Metrics"], ["Comparison"], ["Result"],
        ["Values"], ["Phrases"], ["Layout"],
        ["Labels"], ["Stories", "Subjects"], ["Tables"], ["Findings"], ["Outcomes"], ["Topics"], ["Rows"], ["Answers"],
        ["Files", "Writers"], ["Html"], ["Plots"],

        ["Sources"], ["Product"], ["Reading"], ["Format"], ["Planning"], ["Records", "Workers"],
        ["Running Evaluation Output"],

        ["Comparing", "Replaying"],
        ["Calibration", "Regression", "Runbooks", "Sharding", "Shrinking", "Tuning", "Watching"],
        ["EpochRecovery", "Exporting", "Storage"],

        ["Benchmarks", "Conformance", "Embedding", "Reference", "Validation"], ["Commands"], ["Scenarios"],
    ];

    /// <summary>The folders whose subfolders have layers of their own.</summary>
    private static readonly string[] Containers =
        ["Simulator", "Analysis", "Text", "Report", "Scenarios", "Product", "Tools", "Evidence"];

    private static readonly string[] AnswerFolders =
    [
        "Values", "Phrases", "Layout", "Labels", "Subjects", "Tables", "Findings", "Outcomes", "Topics", "Rows",
        "Answers", "Writers",
    ];

    private static readonly Dictionary<string, (int Layer, string Entry)> Places =
        (from layer in Layers.Index()
         from entry in layer.Item
         from folder in entry.Split(' ')
         select (folder, (layer.Index, entry))).ToDictionary();

    private static readonly ILookup<string, TypeUse> Uses = TypeUse.Below("").ToLookup(use => use.User);

    [TestCase("Simulator/")]
    [TestCase("Analysis/")]
    [TestCase("Scenarios/")]
    public void A_folder_uses_only_the_layers_below_it(string project)
    {
        Assert.That(SourceMap.Sources.Where(file => !IsMigration(file)).Select(FolderOf).Distinct(),
            Is.EquivalentTo(Places.Keys), "every folder has a layer");
        TypeUse[] uses = [.. ListUses(file => file.StartsWith(project, StringComparison.Ordinal))];
        Assert.That(uses, Is.Not.Empty);
        Assert.That(uses.Where(use => PlaceOf(use.Home) != PlaceOf(use.User)
            && PlaceOf(use.Home).Layer >= PlaceOf(use.User).Layer), Is.Empty);
    }

    /// <summary>The steps that give plans, metrics and exit codes may word a message with the shared text. They cannot
    /// ask what a finding, a topic or an answer says.</summary>
    [Test]
    public void The_first_four_steps_do_not_use_the_report()
    {
        string[] steps = ["Product", "Reading", "Format", "Planning", "Records", "Workers", "Running", "Evaluation"];
        TypeUse[] uses = [.. ListUses(file => steps.Contains(FolderOf(file)))];
        Assert.That(uses.Select(use => FolderOf(use.User)).Distinct(), Is.EquivalentTo(steps));
        Assert.That(uses.Where(use => use.Home.StartsWith("Analysis/Report/", StringComparison.Ordinal)), Is.Empty);
        // These two drive the last three steps, and pass each outcome to the exporters.
        Assert.That(uses.Where(use => FolderOf(use.Home) is "Output").Select(use => Path.GetFileName(use.User))
            .Distinct(), Is.EquivalentTo(["Batch.cs", "RunCommand.cs"]));
        // Evaluation takes the runs that were simulated, but knows no command, option or results folder.
        Assert.That(uses.Where(use => FolderOf(use.Home) is "Running" && FolderOf(use.User) is not "Running"
            && use.Type != typeof(IRunSource) && use.Type != typeof(FinishedRun)), Is.Empty);
    }

    /// <summary>The Answer and its tables word what the result has judged. Their code, and any story's that they use,
    /// never has a run in hand: no variable is one, and no member that it calls takes or returns one.</summary>
    [Test]
    public void The_answer_and_its_tables_reach_no_run()
    {
        List<MethodBase> methods = [.. SourceMap.Methods.Where(user => AnswerFolders.Contains(FolderOf(user.File)))
            .Select(user => user.Method)];
        Assert.That(methods.Select(method => FolderOf(SourceMap.FileOf(method)!)).Distinct(),
            Is.EquivalentTo(AnswerFolders));
        HashSet<MethodBase> reached = [.. methods];
        for (int i = 0; i < methods.Count; i++) methods.AddRange(ListStoryCalls(methods[i]).Where(reached.Add));

        Assert.That(
            (from method in methods
             from type in References.HandledBy(method)
             where IsRun(type)
             select $"{SourceMap.FileOf(method)} has a {type.Name}").Distinct(), Is.Empty);
    }

    [Test]
    public void A_namespace_is_that_of_the_folder_or_of_one_above_it() => Assert.That(
        from type in SourceMap.Types
        from file in SourceMap.FilesOf(type)
        where type.Namespace is not "FlowSim" && !file.Split('/').Contains(type.Namespace!.Split('.')[^1])
        select $"{file} has {type}", Is.Empty);

    /// <summary>A migration has the layer of the reader that calls it, so what it uses counts for that reader.
    /// </summary>
    private static IEnumerable<TypeUse> ListUses(Func<string, bool> isUser)
    {
        foreach (string user in SourceMap.Sources.Where(file => isUser(file) && !IsMigration(file)))
        {
            List<string> reached = [user];
            for (int i = 0; i < reached.Count; i++)
            {
                foreach (TypeUse use in Uses[reached[i]])
                {
                    if (!IsMigration(use.Home)) yield return use with { User = user };
                    else if (!reached.Contains(use.Home)) reached.Add(use.Home);
                }
            }
        }
    }

    /// <summary>The methods of the stories that a method calls. An iterator's code is in a class of its own.</summary>
    private static IEnumerable<MethodBase> ListStoryCalls(MethodBase method) =>
        References.MembersOf(method).OfType<MethodBase>()
            .Concat(method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType
                .GetMethods(BindingFlags.Instance | BindingFlags.NonPublic) ?? [])
            .Where(called => SourceMap.FileOf(called) is { } file && FolderOf(file) is "Stories");

    /// <summary>A run's measurement, its cases of divergence, or what has one of these as a member, as a stall has its
    /// run. A set's sample is none: its runs are out of reach, as the member that lists them returns runs.</summary>
    private static bool IsRun(Type type) => IsRun(type, []);

    private static bool IsRun(Type type, HashSet<Type> seen) =>
        type == typeof(Measurement) || type == typeof(CountedRun) || type == typeof(WindowedCase)
        || (SourceMap.IsOwn(type) && seen.Add(type)
            && type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Any(field => IsRun(field.FieldType, seen)));

    private static bool IsMigration(string file) => FolderOf(file) is "Migration";

    private static (int Layer, string Entry) PlaceOf(string file) => Places[FolderOf(file)];

    private static string FolderOf(string file)
    {
        string[] folders = file.Split('/')[..^1];
        return folders.FirstOrDefault(folder => !Containers.Contains(folder)) ?? folders[^1];
    }
}
