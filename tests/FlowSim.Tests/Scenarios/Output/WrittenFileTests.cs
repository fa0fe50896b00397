using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>Files and commands that FlowSim writes keep users' text literal and lose nothing.</summary>
public sealed class WrittenFileTests
{
    [Test, Platform(Exclude = "Win")]
    public void A_file_name_stays_text_in_CSV_and_Markdown()
    {
        using Tiny tiny = new();
        string file = tiny.PathOf("=1+1<b>.yaml");
        File.Copy(tiny.Scenario, file);
        CommandLine.Run(["run", file, "--out", tiny.Results, "--workers", "1"], TextWriter.Null, TextWriter.Null);
        Assert.That(File.ReadLines(Path.Combine(tiny.Results, "=1+1<b>.csv")).Skip(1),
            Is.Not.Empty.And.All.Contain(",'=1+1<b>.yaml,"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Results, "=1+1<b>", "tiny", "summary.md")),
            Does.Contain(@"=1+1\<b\>.yaml").And.Not.Match("<b>"));
    }

    [TestCase("export parquet --scenario tiny", "flowsim run {0} --scenario tiny --out {1}\n")]
    [TestCase("check --scenario tiny --workers 1", "flowsim check {0} --scenario tiny --out {1} --accept ")]
    [TestCase("pack", "flowsim run {0} --out {1}\n")]
    public void A_printed_command_keeps_its_paths_and_options(string command, string expected)
    {
        using Tiny tiny = new();
        (string file, string results) = (tiny.PathOf("my $(x).yaml"), tiny.PathOf("my results"));
        File.Copy(tiny.Scenario, file);
        using StringWriter error = new();
        CommandLine.Run([.. command.Split(' '), file, "--out", results], TextWriter.Null, error);
        Assert.That(error.ToString(),
            Does.Contain(string.Format(CultureInfo.InvariantCulture, expected, $"'{file}'", $"'{results}'")));
    }

    [Test]
    public void An_interrupted_export_leaves_the_old_one_and_the_next_removes_leftovers()
    {
        using Tiny tiny = new();
        tiny.Run("--seed", "1");
        string to = tiny.PathOf("tables");
        ExportCommand export = new(new RunOptions(tiny.Scenario, new Selection(null, null, null), tiny.Results, 1,
            false, true), to, TextWriter.Null, TextWriter.Null);
        export.WriteParquet(default);
        byte[] before = File.ReadAllBytes(Path.Combine(to, "runs.parquet"));
        tiny.Run();
        Assert.Throws<OperationCanceledException>(() => export.WriteParquet(new CancellationToken(canceled: true)));
        Assert.That(File.ReadAllBytes(Path.Combine(to, "runs.parquet")), Is.EqualTo(before));
        File.WriteAllText(Path.Combine(to, $"views.parquet.tmp.2000000000.{Guid.Empty:N}"), "killed");
        File.WriteAllText(Path.Combine(to, "notes.tmp.2000000000"), "the user's");
        export.WriteParquet(default);
        Assert.That(Directory.GetFiles(to).Select(Path.GetFileName),
            Is.EquivalentTo(["runs.parquet", "views.parquet", "dictionary.csv", "notes.tmp.2000000000",
                FolderHashes.FileName]));
    }

    [Test]
    public void A_full_disk_replaces_none_of_several_files()
    {
        using Written folder = new();
        const string Old = "flowsim-search/1";
        folder.With("a.txt", Old).With("b.txt", Old);
        Assert.Throws<IOException>(() => NewFile.ReplaceAll((folder.PathOf("a.txt"), stream => stream.WriteByte(1)),
            (folder.PathOf("b.txt"), _ => throw new IOException("No space left on device"))));
        Assert.That(Directory.GetFiles(folder.Root).Select(File.ReadAllText), Is.EqualTo([Old, Old]));
    }
}
