using System.IO.Compression;

namespace FlowSim.Tests.Scenarios;

/// <summary>FlowSim replaces or deletes only files that it wrote, and never an input.</summary>
public sealed class OwnFilesTests
{
    private const string Mine = "scenario,my data\nSimulated with flowsim 0.12.0 (build 82f3c118d41d),1\n";
    private const string Nodes = "id,role,region\na,consensus,us-east-1\nb,consensus,us-east-1\n";

    [TestCase("s.csv")]
    [TestCase("s.html")]
    [TestCase("s/made.txt")]
    [TestCase("s/tiny/summary.md")]
    [TestCase("s/tiny/result.json")]
    [TestCase("s/tiny/divergence.csv")]
    [TestCase("s/tiny/map.png")]
    public void A_users_file_in_the_way_is_refused_before_anything_is_simulated(string name)
    {
        using Tiny tiny = new();
        string path = Put(tiny.Results, name);
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Contain(Path.GetFileName(path) + ": FlowSim did not write").And.Contain("--out"));
        Assert.That(File.ReadAllText(path), Is.EqualTo(Mine));
        Assert.That(tiny.Records(), Is.Empty);
    }

    [TestCase("s.csv", "scenario,owner,file,program,notes\ntiny,me,a.yaml,flowsim,check\n")]
    [TestCase("s.csv", "scenario,owner,result\rtiny,me,fine\r")]
    [TestCase("s/tiny/grid.csv", "scenario,verdict,comment")]
    [TestCase("s/tiny/conditions.md", "halt: my notes\n\n3 nodes were down.\n")]
    public void A_users_file_that_resembles_a_report_is_kept(string name, string text)
    {
        using Tiny tiny = new();
        string path = Put(tiny.Results, name);
        File.WriteAllText(path, text);
        Assert.That((tiny.Run().Code, File.ReadAllText(path)), Is.EqualTo((ExitCode.BadInput, text)));
    }

    [Test]
    public void A_numbered_copy_of_the_reports_is_left_alone()
    {
        using Tiny tiny = new();
        tiny.Run();
        string copy = Path.Combine(tiny.Results, "s-1");
        Directory.Move(Path.Combine(tiny.Results, "s"), copy);
        string kept = File.ReadAllText(Path.Combine(copy, "tiny", "all-runs.csv"));
        Assert.That(tiny.Run("--seeds", "1").Code, Is.Zero);
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "all-runs.csv")), Is.Not.EqualTo(kept));
        Assert.That(File.ReadAllText(Path.Combine(copy, "tiny", "all-runs.csv")), Is.EqualTo(kept));
    }

    [Test]
    public void A_users_other_files_stay_in_place_also_when_a_namesake_takes_the_folder()
    {
        using Tiny tiny = new();
        using Tiny namesake = new();
        string[] names =
        [
            "backup.tmp.20270105", "records/ab/backup.tmp.20270105.1", "s/notes.md", "s/tiny/compare.md",
            "s/tiny/mine.csv", "s/program/src/main.c", "s/other/summary.md",
        ];
        string[] paths = [.. names.Select(name => Put(tiny.Results, name))];
        Assert.That(tiny.Run().Code, Is.Zero);
        foreach (string file in (string[])[namesake.Scenario, tiny.Scenario])
            Assert.That(Call("run", file, "--out", tiny.Results, "--workers", "1").Code, Is.Zero);
        Assert.That(paths.Select(File.ReadAllText), Is.All.EqualTo(Mine));
        Assert.That(Directory.GetFiles(tiny.Results, "notes.md", SearchOption.AllDirectories), Has.Length.EqualTo(1));
    }

    [TestCase("s.csv", "run @s.yaml --out @.")]
    [TestCase("s.csv", "replay @s.yaml --headers @results/../s.csv")]
    [TestCase("dictionary.csv", "export parquet @s.yaml --out @results --to @.")]
    public void No_node_list_is_replaced(string list, string command)
    {
        using Written files = new Written().With(list, Nodes).With("s.yaml", Reading(list));
        AssertKept(files, "s.yaml", list, command);
    }

    [TestCase("s.zip", "pack @s.zip --out @results --to @s.zip")]
    [TestCase("s.pftrace", "export perfetto @s.pftrace --to @s.pftrace")]
    [TestCase("s.baseline", "check @s.baseline --out @results --accept first")]
    public void No_scenario_file_is_replaced(string scenario, string command)
    {
        using Written files = new Written().With("n.csv", Nodes).With(scenario, Reading("n.csv"));
        AssertKept(files, scenario, scenario, command);
    }

    [Test, Platform(Exclude = "Win")]
    public void An_input_is_known_through_links()
    {
        using Written files = new Written().With("n.pftrace", Nodes).With("s.yaml", Reading("nodes.csv"));
        File.CreateSymbolicLink(files.PathOf("nodes.csv"), "n.pftrace");
        Directory.CreateSymbolicLink(files.PathOf("here"), ".");
        Assert.That(Call(files, "export perfetto @s.yaml --to @here/n.pftrace").Error, Does.Contain("reads this file"));
        Assert.That(File.ReadAllText(files.PathOf("n.pftrace")), Is.EqualTo(Nodes));
    }

    [Test]
    public void A_path_given_with_to_is_replaced_but_its_default_only_if_it_is_a_bundle()
    {
        using Written files = new Written().With("n.csv", Nodes).With("s.yaml", Reading("n.csv")).With("s.zip", Mine);
        Call(files, "run @s.yaml --out @results --workers 1");
        string zip = files.PathOf("s.zip");
        Assert.That(() => NewFile.ReserveDefault(zip), Throws.TypeOf<ScenarioException>().With.Message.Contain("--to"));
        using StringWriter output = new();
        CommandLine.Run(["pack", files.PathOf("s.yaml"), "--out", files.PathOf("results"), "--to", zip],
            output, output);
        Assert.That(output.ToString(), Does.Contain("\nInputs, as whole files: s.yaml, n.csv\n"));
        Assert.That(File.ReadAllText(files.PathOf("s.kept-1.zip")), Is.EqualTo(Mine));
        Assert.That(NewFile.ReserveDefault(zip), Is.EqualTo(zip));
        using (ZipArchive archive =
            ZipFile.Open(zip, ZipArchiveMode.Update)) archive.GetEntry(Bundle.ManifestName)!.Delete();
        Assert.That((OwnFiles.IsEdited(zip), Signatures.IsOwn(zip)), Is.EqualTo((true, false)));
    }

    [TestCase(0)]
    [TestCase(0.5)]
    public void Truncated_reports_are_written_again(double share)
    {
        using Tiny tiny = new();
        tiny.Run();
        SortedDictionary<string, string> whole = tiny.DerivedFiles();
        foreach (string path in Directory.GetFiles(tiny.Derived).Concat(Directory.GetFiles(tiny.Results)))
        {
            using FileStream file = File.OpenWrite(path);
            file.SetLength((long)(file.Length * share));
        }

        Assert.That(tiny.Run().Code, Is.Zero);
        Assert.That(tiny.DerivedFiles().Where(file => !KeptFiles.IsKept(file.Key)), Is.EqualTo(whole));
    }

    [Test, Long]
    public void What_any_release_wrote_is_recognized_and_what_its_users_wrote_is_not()
    {
        string archives = Path.GetDirectoryName(Released.Release.ArchiveOf("396851e"))!;
        List<string> wrong = [];
        foreach (string zip in Directory.GetFiles(archives, "*.zip"))
        {
            using Written folder = new();
            ZipFile.ExtractToDirectory(zip, folder.Root, overwriteFiles: true);
            wrong.AddRange(
                from path in Directory.GetFiles(folder.Root, "*", SearchOption.AllDirectories)
                let name = Path.GetRelativePath(folder.Root, path).Replace('\\', '/')
                // Records, baselines and the list of names are recognized by their readers.
                where !name.Contains("records/") && Path.GetExtension(name) is not ".baseline"
                    && Path.GetFileName(name) is not (RunNames.ArchiveName or FolderHashes.FileName)
                let isOutput = name.Contains("results/") || name.EndsWith(".zip", StringComparison.Ordinal)
                where (isOutput || !name.Contains('/')) && Signatures.IsOwn(path) != isOutput
                select $"{Path.GetFileName(zip)}: {name}");
        }

        Assert.That(string.Join('\n', wrong), Is.Empty);
    }

    private static void AssertKept(Written files, string scenario, string input, string command)
    {
        string before = File.ReadAllText(files.PathOf(input));
        Assert.That(Call(files, $"run @{scenario} --out @results --workers 1").Code, Is.Zero);
        (int code, string error) = Call(files, command);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Contain($"{input}: the command reads this file"));
        Assert.That(File.ReadAllText(files.PathOf(input)), Is.EqualTo(before));
    }

    private static string Reading(string list) => "format: 2\nscenarios: [ { name: s, question: Q, "
        + $"profile: mainnet-2026, nodes: {list}, seeds: [1], duration: 20s, warmup-views: 2 }} ]";

    private static string Put(string folder, string name)
    {
        string path = Path.GetFullPath(name, folder);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, Mine);
        return path;
    }

    /// <summary>Runs a command line, in which <c>@</c> marks a path in the folder.</summary>
    private static (int Code, string Error) Call(Written files, string command) =>
        Call([.. command.Split(' ').Select(word => word.StartsWith('@') ? files.PathOf(word[1..]) : word)]);

    private static (int Code, string Error) Call(params string[] args)
    {
        using StringWriter error = new();
        return (CommandLine.Run(args, TextWriter.Null, error), error.ToString());
    }
}
