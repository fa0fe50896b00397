using System.Text.Json.Nodes;

namespace FlowSim.Tests.Scenarios;

/// <summary>A pool of new seeds survives what changes no run.</summary>
public sealed class KeptHistoryTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 30, target-view-time: 800ms }
            duration: { epochs: 1 }
            seeds: 1..2
            network: { placement: { us-east-1: 3, eu-central-1: 1 } }
            sets: [ { name: a, constants: { KP: 1.5, KI: 0.5 } } ]
        """;

    /// <summary>What release 0.3.0 stores as the <c>inputs</c> of that text.</summary>
    private const string ReleasedInputs = "c4a1d61c3153";

    private Written files = null!;

    private string History => files.PathOf("results/s/history");

    [SetUp]
    public void AcceptTheFirstNight()
    {
        files = new Written().With("s.yaml", Text);
        Assert.That(Check("s.yaml", 1, "--accept", "first"), Is.EqualTo((3, "")));
    }

    [TearDown]
    public void Delete() => files.Dispose();

    [TestCase(1, 3)]
    [TestCase(2, 6)]
    public void Keys_in_another_order_keep_the_pool(int day, int runs)
    {
        Reorder();
        Assert.That(Check("s.yaml", day), Is.EqualTo((runs, "")));
        files.With("s.yaml", Text);
        Assert.That(Check("s.yaml", 3).Runs, Is.EqualTo(runs + 3));
    }

    [Test]
    public void A_night_without_sorted_inputs_stays_in_the_pool()
    {
        string path = Path.Combine(History, "2026-12-01.json");
        JsonNode night = JsonNode.Parse(File.ReadAllText(path))!;
        Assert.That((string?)night["scenarios"]![0]!["inputs"], Is.EqualTo(ReleasedInputs));
        Assert.That(night["scenarios"]![0]!.AsObject().Remove("sortedInputs"));
        File.WriteAllText(path, night.ToJsonString());
        Assert.That(Check("s.yaml", 2).Runs, Is.EqualTo(6));
        Reorder();
        Assert.That(Check("s.yaml", 3).Runs, Is.EqualTo(9));
    }

    [Test]
    public void A_restored_night_is_called_restored()
    {
        string path = Path.Combine(History, "2026-12-01.json");
        File.WriteAllBytes(path, File.ReadAllBytes(path)[..300]);
        (int runs, string notes) = Check("s.yaml", 1);
        Assert.That(runs, Is.EqualTo(3));
        Assert.That(notes, Does.Contain("set aside as 2026-12-01.json.damaged; that night was simulated again")
            .And.Not.Contain("left out").And.Not.Contain("repeat"));
    }

    [Test]
    public void A_moved_file_keeps_its_history_whichever_command_comes_first([Values] bool runsFirst)
    {
        Move();
        if (runsFirst)
            CommandLine.Run(["run", files.PathOf("new/s.yaml"), "--out", files.PathOf("results"), "--workers", "1"],
                TextWriter.Null, TextWriter.Null);
        Assert.That(Check("new/s.yaml", 2), Is.EqualTo((6, "")));
        Assert.That(files.PathOf("results/s-1"), Does.Not.Exist);
    }

    [Test]
    public void A_copied_or_edited_file_is_told_how_to_keep_the_history([Values] bool isCopy)
    {
        Move();
        files.With(isCopy ? "s.yaml" : "new/s.yaml", isCopy ? Text : Text + "\n# moved");
        string Folder(string name) => Path.Combine(files.PathOf("results"), name, "history");
        (int runs, string notes) = Check("new/s.yaml", 2);
        Assert.That(runs, Is.EqualTo(3));
        Assert.That(notes, Does.StartWith($"a new history starts in {Folder("s-2")}")
            .And.Contain($"copy the files of {Folder("s-1")} there"));
        foreach (string path in Directory.GetFiles(Folder("s-1"), "*.json"))
            File.Copy(path, Path.Combine(Folder("s-2"), Path.GetFileName(path)));
        Assert.That(Check("new/s.yaml", 3), Is.EqualTo((9, "")));
    }

    [Test]
    public void Another_results_folder_is_told_that_its_history_is_new()
    {
        Directory.Delete(files.PathOf("results"), recursive: true);
        Assert.That(Check("s.yaml", 2).Notes, Does.StartWith("a new history starts in"));
    }

    private static YamlNode Reversed(YamlNode node) => node switch
    {
        YamlList list => list with { Items = [.. list.Items.Select(Reversed)] },
        YamlMapping mapping => mapping with
        {
            Entries = [.. mapping.Entries.Reverse().Select(entry => entry with { Value = Reversed(entry.Value) })],
        },
        _ => node,
    };

    private void Reorder() =>
        files.With("s.yaml",
            BlockText.Format((YamlMapping)Reversed(YamlText.Parse(new InputFile("s.yaml", [], Text)))));

    private void Move()
    {
        Directory.CreateDirectory(files.PathOf("new"));
        foreach (string name in (string[])["s.yaml", "s.baseline"])
            File.Move(files.PathOf(name), files.PathOf($"new/{name}"));
    }

    /// <summary>Checks with three new seeds on a day in December, and returns the pooled runs and the notes.</summary>
    private (int Runs, string Notes) Check(string file, int day, params string[] more)
    {
        using StringWriter error = new();
        int code = CommandLine.Run(["check", files.PathOf(file), "--out", files.PathOf("results"), "--workers", "1",
            "--new-seeds", "3", "--night", FormattableString.Invariant($"2026-12-{day:00}"), .. more],
            TextWriter.Null, error);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error.ToString());
        JsonNode check = JsonNode.Parse(File.ReadAllText(files.PathOf("results/s/check.json")))!;
        return ((int)check["pooled"]![0]!["runs"]!, string.Join('\n', check["historyNotes"]!.AsArray()));
    }
}
