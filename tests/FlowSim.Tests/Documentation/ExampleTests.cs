using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Documentation;

/// <summary>Every example of the documentation works, and every quoted output comes from a run.</summary>
/// <remarks><c>FLOWSIM_UPDATE_SNAPSHOTS=1 dotnet test --filter Quoted_output</c> rewrites the quoted output.</remarks>
public sealed class ExampleTests
{
    private const string UpdateVariable = "FLOWSIM_UPDATE_SNAPSHOTS";
    private const string RunCache = "results/records";

    /// <summary>Names a folder for the examples' cached runs. <c>.ci/run</c> reuses them for scenarios.yaml.</summary>
    private const string KeepVariable = "FLOWSIM_KEEP_RUNS";

    /// <summary>A scenario that lacks nothing, for examples that are some keys of one.</summary>
    private static readonly (string Key, string Text)[] Usual =
    [
        ("name", "name: example"), ("question", "question: Is the example right?"),
        ("profile", "profile: mainnet-2025"),
        ("nodes", "nodes: { consensus: 20, collection: 12, execution: 4, verification: 5, access: 2 }"),
        ("epoch", "epoch: { views: 1500, target-view-time: 800ms }"), ("seeds", "seeds: 1..2"),
        ("duration", "duration: { time: 1100s }"), ("sets", "sets: [ { name: base } ]"),
    ];

    /// <summary>The runs of earlier pages, because several pages start from the same template.</summary>
    private readonly Written earlier = new();

    private static Example[] Commands => [.. Example.All.Where(example => example.Commands.Any())];

    private static Example[] Scenarios => [.. Example.All.Where(example => example.Kind is "yaml")];

    /// <summary>The pages with quoted output.</summary>
    private static string[] Sessions =>
        [.. Example.All.Where(example => example.Kind is "console").Select(example => example.Page)
            .Distinct(StringComparer.Ordinal)];

    [OneTimeTearDown]
    public void DeleteEarlierRuns()
    {
        if (Environment.GetEnvironmentVariable(KeepVariable) is { } kept) Copy(earlier.Root, kept);
        earlier.Dispose();
    }

    [TestCaseSource(nameof(Commands))]
    public void Commands_are_of_this_program(Example example)
    {
        // Besides what the reader saves, there is what 'flowsim new' writes.
        string?[] written =
            [.. PageOf(example).Select(one => one.File), .. NewVerb.Kinds.Select(kind => $"{kind}.yaml")];
        foreach (string command in example.Commands)
        {
            string[] words = Example.Words(command);
            Assert.That(CommandLine.Verbs.Parse(words).Errors, Is.Empty, command);
            foreach (string file in words.Where(word => word.EndsWith(".yaml", StringComparison.Ordinal)))
                Assert.That(written.Contains(file) || Path.Exists(Path.Combine(Repository.Root, file)), command);
        }
    }

    [TestCaseSource(nameof(Scenarios))]
    public void Scenarios_can_be_planned_and_all_their_keys_take_effect(Example example)
    {
        using Written folder = new();
        foreach (Example file in PageOf(example).Where(one => one is { File: not null, Kind: not "diff" }))
            folder.With(file.File!, file.Text);
        folder.With("example.yaml", Whole(example.Text));
        ScenarioFile loaded = ScenarioFile.Load(folder.PathOf("example.yaml"));
        Assert.That(Plan.Of(loaded), Is.Not.Empty);
        Assert.That(loaded.Scenarios.SelectMany(Warnings), Is.Empty);
    }

    [Test]
    public void All_keys_of_a_file_that_the_reader_edits_take_effect()
    {
        foreach (Example first in Example.All.Where(one => one.Kind is "diff").DistinctBy(one => one.Page,
            StringComparer.Ordinal))
        {
            using ReaderSession reader = new();
            foreach (Example block in PageOf(first))
            {
                // Of the commands, only those that write a template are needed, and nothing is simulated.
                IEnumerable<string> texts = block.Kind is not "console" ? [block.Text] : block.Text.Split('\n')
                    .Where(line => line.StartsWith("$ flowsim new ", StringComparison.Ordinal));
                foreach (string text in texts) reader.Follow(block with { Text = text });
                if (block.Kind is not "diff") continue;
                Assert.That(ScenarioFile.Load(reader.PathOf(block.File!)).Scenarios.SelectMany(Warnings),
                    Is.Empty, block.ToString());
            }
        }
    }

    [Test]
    public void The_line_before_a_diff_names_its_file() =>
        Assert.That(Example.All.Where(one => one is { Kind: "diff", File: null }), Is.Empty);

    [TestCaseSource(nameof(Sessions))]
    [Long]
    public void Quoted_output_comes_from_runs(string page)
    {
        using ReaderSession reader = new();
        Copy(earlier.Root, reader.PathOf(RunCache));
        (Example Block, string Text)[] followed =
        [
            .. Example.All.Where(one => one.Page.Equals(page, StringComparison.Ordinal))
                .Select(one => (one, reader.Follow(one))),
        ];
        Copy(reader.PathOf(RunCache), earlier.Root);

        List<string> lines = [.. Repository.Text(page).Split('\n')];
        foreach ((Example block, string text) in followed.Reverse())
        {
            lines.RemoveRange(block.Line, block.Text.Count(c => c == '\n'));
            lines.InsertRange(block.Line, text.Split('\n')[..^1]);
        }

        if (Environment.GetEnvironmentVariable(UpdateVariable) is "1")
        {
            File.WriteAllText(Path.Combine(Repository.Root, page), string.Join('\n', lines));
            return;
        }

        Assert.That(followed.Where(one => !one.Text.Equals(one.Block.Text, StringComparison.Ordinal))
            .Select(one => $"{one.Block} is now:\n{one.Text}"), Is.Empty,
            $"if that is intended, run this test with {UpdateVariable}=1");
    }

    [Test]
    public void Examples_in_files_can_be_planned()
    {
        string[] files = Repository.Files(".yaml");
        foreach (string file in files.Where(path => path.StartsWith("docs/examples/", StringComparison.Ordinal)))
            Assert.That(Plan.Of(ShippedFile.Load(Path.Combine(Repository.Root, file))), Is.Not.Empty, file);
    }

    /// <summary>Transcripts are run by this fixture; the other commands are too slow for it.</summary>
    [Test]
    public void The_other_commands_of_the_first_pages_run_in_CI()
    {
        string[] commands =
        [
            .. Example.All.Where(one => one.Kind is "sh" && Regex.IsMatch(one.Page, "^README|/install|/tutorial"))
                .SelectMany(example => example.Text.TrimEnd().Split('\n'))
                .Select(line => Regex.Replace(line, " +(#|-o|--global) .*", "")),
        ];
        string[] scripts = $"{Repository.Text(".ci/run")}\n{Repository.Text(".ci/native")}".Split('\n');
        // .ci/findings runs the published studies.
        IEnumerable<string> studies =
            Repository.Files("inputs.txt").Select(path => Repository.Text(path).Split('\n')[0]);
        Assert.That(commands, Is.Not.Empty);
        Assert.That(commands.Except(studies).Where(command =>
            !scripts.Any(line => line.TrimStart().StartsWith(command + " ", StringComparison.Ordinal))), Is.Empty);
    }

    private static IEnumerable<Example> PageOf(Example example) =>
        Example.All.Where(one => one.Page.Equals(example.Page, StringComparison.Ordinal));

    private static void Copy(string from, string to)
    {
        if (!Directory.Exists(from)) return;
        foreach (string file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy, overwrite: true);
        }
    }

    /// <summary>The example as a file: as it is, or as keys laid into a scenario.</summary>
    internal static string Whole(string text)
    {
        if (text.StartsWith("format:", StringComparison.Ordinal) || text.StartsWith('#')) return text;
        IEnumerable<string> missing = Usual.Where(usual => !Regex.IsMatch(text, $"(?m)^{usual.Key}:"))
            .Select(usual => usual.Text);
        IEnumerable<string> lines = missing.Concat(text.TrimEnd().Split('\n')).Select(line => $"    {line}");
        return $"format: 2\nscenarios:\n  -\n{string.Join('\n', lines)}\n";
    }

    private static IEnumerable<string> Warnings(Scenario scenario) =>
        PlanNotes.IneffectiveKeyWarnings(scenario).Concat(AmbiguousBound.Notes(scenario).Select(note => note.Text));
}
