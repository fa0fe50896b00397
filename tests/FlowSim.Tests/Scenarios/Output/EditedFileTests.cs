using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using static FlowSim.Tests.Scenarios.WritingCommands;

namespace FlowSim.Tests.Scenarios;

/// <summary>No edit of an output is lost, and none stops a command.</summary>
public sealed class EditedFileTests
{
    /// <summary>The commands that replace no output of an earlier one.</summary>
    private static readonly string[] NeverReplacing =
        ["new", "shrink", "unpack", "watch", "plan", "explain", "diff", "shards", "completion", "conform"];

    private static readonly (string? Before, string Command)[] Replacing =
    [
        .. Writers.Where(writer => !NeverReplacing.Contains(writer.Command.Split(' ')[0]))
            .Select(writer => (writer.Before, writer.Command)),
        (null, $"run @s.yaml --figures {Out}"),
        ($"run @s.yaml {Out}", "records --program BUILD --out @results"),
        (null, "validate --only cruise-disturbance --out @validation.md --workers 1"),
        (null, "bench --quick --json @bench.json"),
    ];

    private static IEnumerable<TestCaseData> Cases =>
        Replacing.Select(writer => new TestCaseData(writer.Before, writer.Command));

    [Test]
    public void Every_command_is_tried_or_replaces_nothing() => Assert.That(
        Replacing.Select(writer => writer.Command.Split(' ')[0]).Union(NeverReplacing),
        Is.SupersetOf(CommandLine.Verbs.Subcommands.Where(verb => !verb.Hidden).Select(verb => verb.Name)));

    [TestCaseSource(nameof(Cases))]
    [Long]
    public void An_edit_at_the_start_in_the_middle_or_at_the_end_of_any_output_is_kept(string? before, string command)
    {
        using Written files = CreateInputs();
        command = command.Replace("BUILD", Build.ShortOf(Build.Hash));
        if (before is not null) Run(files, before);
        string[] inputs = FilesIn(files);
        Repeat();
        Repeat();
        string[] outputs = [.. FilesIn(files).Except(inputs).Where(path => !IsReadBack(path))];
        Assert.That(outputs, Is.Not.Empty);
        Assert.That(outputs.Where(KeptFiles.IsKept), Is.Empty);
        List<string> edits = [];
        foreach (double position in (double[])[0, 0.5, 1])
        {
            edits.AddRange(outputs.Where(File.Exists).Select(path => AddNote(path, position)));
            Assert.That(Repeat(), Does.Contain("was edited, so it is kept as"));
            Assert.That(edits.Except(FilesIn(files).Select(ReadBytes)).Select(NoteIn), Is.Empty);
        }

        string[] afterEdits = FilesIn(files);
        Repeat();
        Assert.That(FilesIn(files), Is.EqualTo(afterEdits));

        string Repeat()
        {
            (int code, _, string error) = Run(files, command);
            Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
            return error;
        }

        // The cache has checksums, and a baseline and the node list of 'relive' are inputs. The file that names a
        // folder's scenario file stays in place.
        static bool IsReadBack(string path) => Regex.IsMatch(path.Replace('\\', '/'),
            @"\W(records|\.names|\.plans)/|(\.lock|s\.baseline|-relived-nodes\.csv|made\.txt)\z");

        static string NoteIn(string content) => Regex.Match(content, "MY-NOTE.*").Value;
    }

    [TestCase("summary.md", @"\A", "A note\n")]
    [TestCase("summary.md", @"\z", "\nA note\n")]
    [TestCase("all-runs.csv", "\n", ",my-notes\n")]
    [TestCase("estimates.csv", @"\z", "total,=SUM(G2:G9)\n")]
    [TestCase("estimates.csv", @"\A", "\uFEFF")]
    [TestCase("estimates.csv", ",", ";")]
    [TestCase("estimates.csv", "[^,\n]+", "\"$0\"")]
    public void An_edited_report_is_kept_with_or_without_its_hash(string name, string pattern, string replacement)
    {
        using Tiny tiny = new();
        tiny.Run();
        string path = Path.Combine(tiny.Derived, name), original = File.ReadAllText(path);
        byte[] edited = Encoding.UTF8.GetBytes(Regex.Replace(original, pattern, replacement));
        foreach (int number in (int[])[1, 2])
        {
            File.WriteAllBytes(path, edited);
            if (number == 2) File.Delete(Path.Combine(tiny.Derived, FolderHashes.FileName));
            (int code, _, string error) = tiny.Run();
            Assert.That((code, File.ReadAllText(path)), Is.EqualTo((ExitCode.Ok, original)));
            Assert.That(error, Does.Contain(number == 1 ? $"{path} was edited" : "had no hash"));
            Assert.That(File.ReadAllBytes(path.Insert(path.LastIndexOf('.'), $".kept-{number}")), Is.EqualTo(edited));
        }
    }

    [Test]
    public void A_renamed_scenario_keeps_its_edited_report_and_no_other()
    {
        using Tiny tiny = new();
        tiny.Run();
        string edit = AddNote(Path.Combine(tiny.Derived, "summary.md"), 0.5);
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("name: tiny", "name: renamed"));
        Assert.That(tiny.Run().Code, Is.Zero);
        Assert.That(tiny.DerivedFiles().Keys, Is.EqualTo(["summary.kept-1.md"]));
        Assert.That(KeptIn(tiny.Results).Select(ReadBytes), Is.EqualTo([edit]));
    }

    [Test]
    public void Edits_survive_while_namesakes_take_turns()
    {
        using Tiny tiny = new(), namesake = new();
        List<string> edits = [];
        foreach (string file in (string[])[tiny.Scenario, tiny.Scenario, namesake.Scenario, tiny.Scenario,
            namesake.Scenario, tiny.Scenario])
        {
            Assert.That(CommandLine.Run(["run", file, "--out", tiny.Results, "--workers", "1"], TextWriter.Null,
                TextWriter.Null), Is.Zero);
            edits.Add(AddNote(Path.Combine(tiny.Derived, "summary.md"), 1, $"{edits.Count}"));
        }

        Assert.That(Directory.GetFiles(tiny.Results, "summary*.md", SearchOption.AllDirectories).Select(ReadBytes),
            Is.SupersetOf(edits));
        Assert.That(KeptIn(tiny.Results).Select(ReadBytes), Is.Not.Empty.And.SubsetOf(edits));
    }

    [Test]
    public void A_note_on_the_folders_owner_changes_nothing()
    {
        using Tiny tiny = new();
        tiny.Run();
        string path = Path.Combine(tiny.Results, "s", "made.txt"), edit = AddNote(path, 0);
        Assert.That((tiny.Run().Error, ReadBytes(path)), Is.EqualTo(("", edit)));
    }

    [Test]
    public void A_checkout_elsewhere_with_other_line_ends_is_no_edit()
    {
        using Tiny first = new(), checkout = new();
        first.Call("compare");
        first.Run();
        Directory.Move(first.Results, checkout.Results);
        foreach (string path in Directory.GetFiles(checkout.Results, "*", SearchOption.AllDirectories)
            .Where(path => !path.Contains(RecordStore.FolderName)).Append(checkout.Scenario))
            File.WriteAllText(path, File.ReadAllText(path).Replace("\n", "\r\n"));
        Assert.That(checkout.Run("--seeds", "3").Code, Is.Zero);
        Assert.That(KeptIn(checkout.Results), Is.Empty);
        Assert.That(checkout.DerivedFiles().Keys, Does.Contain("compare.md"));
    }

    [Test]
    public void Outputs_without_hashes_are_kept_once()
    {
        using Tiny tiny = new();
        tiny.Call("compare");
        SortedDictionary<string, string> old = tiny.DerivedFiles();
        foreach (string path in Directory.GetFiles(tiny.Results, FolderHashes.FileName, SearchOption.AllDirectories))
            File.Delete(path);
        (int code, _, string error) = tiny.Run("--seeds", "3");
        Assert.That((code, error.Count('\n')), Is.EqualTo((ExitCode.Ok, 1)), error);
        Assert.That(tiny.Run().Error, Is.Empty);
        Assert.That(tiny.DerivedFiles().Where(file => KeptFiles.IsKept(file.Key)).Select(file => file.Value),
            Is.EquivalentTo(old.Values));
    }

    [Test]
    public void The_hashes_depend_only_on_the_files_that_are_there()
    {
        using Tiny tiny = new();
        string[] first = HashesAfterRun();
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("views: 60", "views: 65"));
        tiny.Call("compare");
        File.WriteAllText(tiny.Scenario, Tiny.Text);
        Assert.That(HashesAfterRun(), Is.EqualTo(first).And.Length.EqualTo(3));

        string[] HashesAfterRun()
        {
            tiny.Run();
            return [.. Directory.GetFiles(tiny.Results, FolderHashes.FileName, SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal).Select(File.ReadAllText)];
        }
    }

    /// <remarks>A rename that fails stops the write where a kill would.</remarks>
    [Test]
    public void A_kill_between_a_file_and_its_hash_loses_nothing(
        [Values("old", "new", "edited")] string inPlace, [Values] bool isRemoved)
    {
        using Written files = new();
        string path = files.PathOf("a");
        NewFile.ReplaceText(path, "old");
        File.Delete(path);
        Directory.CreateDirectory(path);
        Assert.Catch<SystemException>(() => NewFile.ReplaceText(path, "new"));
        Directory.Delete(path);
        File.WriteAllText(path, inPlace);
        if (isRemoved) NewFile.Delete(path);
        else NewFile.ReplaceText(path, "next");
        Assert.That(KeptIn(files.Root).Select(File.ReadAllText),
            inPlace is "edited" ? Is.EqualTo([inPlace]) : Is.Empty);
        Assert.That(FolderHashes.Read(path), Has.Length.EqualTo(isRemoved ? 0 : 1));
    }

    [Test]
    public void Concurrent_writers_keep_an_edit_once_and_nothing_else()
    {
        using Written files = new();
        NewFile.ReplaceText(files.PathOf("0"), "first");
        File.WriteAllText(files.PathOf("0"), "edited");
        Task.WaitAll(Enumerable.Range(0, 4).Select(writer => Task.Factory.StartNew(() =>
        {
            for (int i = 0; i < 15; i++) NewFile.ReplaceText(files.PathOf($"{i % 3}"), $"{writer} {i}");
        }, TaskCreationOptions.LongRunning)));
        Assert.That(KeptIn(files.Root).Select(File.ReadAllText), Is.EqualTo(["edited"]));
    }

    [Test]
    public void Hashes_of_a_newer_format_are_left_as_they_are()
    {
        using Written files = new Written().With(FolderHashes.FileName, "flowsim-hashes/2\n");
        NewFile.ReplaceText(files.PathOf("a"), "text");
        Assert.That(File.ReadAllText(files.PathOf(FolderHashes.FileName)), Is.EqualTo("flowsim-hashes/2\n"));
    }

    private static string[] KeptIn(string folder) =>
        [.. Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Where(KeptFiles.IsKept)];

    private static string ReadBytes(string path) => Encoding.Latin1.GetString(File.ReadAllBytes(path));

    /// <summary>Inserts a line at a share of a file's length, and returns the new content.</summary>
    private static string AddNote(string path, double position, string note = "")
    {
        string content = ReadBytes(path);
        content = content.Insert((int)(position * content.Length), $"MY-NOTE in {Path.GetFileName(path)} {note}\n");
        File.WriteAllBytes(path, Encoding.Latin1.GetBytes(content));
        return content;
    }
}
