using System.IO.Compression;
using System.Text;
using FlowSim.Tests.Documentation;

namespace FlowSim.Tests.Scenarios;

/// <summary>Records are listed, pruned, packed for a colleague and opened there.</summary>
public sealed class UpkeepTests
{
    private static readonly string Other = new('a', 64);

    private readonly Tiny tiny = new();

    [OneTimeSetUp]
    public void Run() => Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));

    [OneTimeTearDown]
    public void Clean() => tiny.Dispose();

    [Test]
    public void Records_are_listed_by_the_program_that_made_them()
    {
        using Written folder = new();
        Store(folder, Other, "run 1", daysAgo: 3);
        Store(folder, Other, "run 2", daysAgo: 2);
        Store(folder, new string('b', 64), "run 3", daysAgo: 0);
        Store(folder, Build.Hash, "run 4", daysAgo: 9);
        (int code, string output, string error) = Call(folder, "records");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        string[] rows = [.. output.Split('\n').Where(line => line.StartsWith('|')).Skip(2)];
        Assert.That(rows.Select(row => row.Split('|', StringSplitOptions.TrimEntries)).Select(row => (row[1], row[2],
            row[6])), Is.EqualTo(new[]
            {
                ("bbbbbbbbbbbb", "1", "kept: used within a day"), ("aaaaaaaaaaaa", "2", "deleted"),
                (Build.Hash[..12], "1", "kept: this build"),
            }));
        Assert.That(output, Does.StartWith($"{folder.PathOf("results")}: 4 runs, 0.0 MB\n")
            .And.EndWith("\n--prune would delete: 2 runs, 0.0 MB\n"));
        Assert.That(Files(folder), Has.Length.EqualTo(4));
    }

    [Test]
    public void Only_records_of_programs_that_nobody_needs_are_pruned()
    {
        using Written folder = new();
        string old = Store(folder, Other, "old", daysAgo: 2);
        string broken = Store(folder, Other, "broken", daysAgo: 2, ".violation.json");
        string damaged = Store(folder, Other, "damaged", daysAgo: 2, ".json.corrupt.1");
        string[] stay =
        [
            Store(folder, new string('c', 64), "named", daysAgo: 2), Store(folder, Build.Hash, "own", daysAgo: 2),
            Store(folder, Other, "notes", daysAgo: 2, ".txt"),
        ];
        (int code, string output, _) = Call(folder, "records", "--prune", "--keep", "cccc");
        Assert.That((code, output.Split('\n')[^2]),
            Is.EqualTo((ExitCode.Ok, "deleted: 1 run, 1 violation, 1 damaged record, 0.0 MB")));
        Assert.That(Files(folder), Is.EquivalentTo(stay));
        Assert.That(Call(folder, "records", "--prune").Output, Does.EndWith("deleted: 1 run, 0.0 MB\n"));
        Assert.That(new[] { old, broken, damaged }.Where(File.Exists), Is.Empty);
    }

    [Test]
    public void A_record_that_is_read_is_not_pruned()
    {
        using Written folder = new();
        string path = Store(folder, Other, "old", daysAgo: 2);
        StoredFile seen = StoredFile.Of(path)!;
        RecordStore.In(folder.PathOf("results"), _ => { }).Find(Path.GetFileNameWithoutExtension(path), default);
        string aside = Files(folder).Single();
        Assert.That(StoredFile.Of(aside)!.UsedAt, Is.GreaterThan(seen.UsedAt.AddDays(1)));
        File.Move(aside, path);
        Assert.That(seen.Delete(), Is.False);
        Assert.That(Files(folder), Is.EqualTo([path]));
    }

    [Test]
    public void A_program_that_is_to_be_kept_must_be_there()
    {
        using Written folder = new();
        Store(folder, Other, "old", daysAgo: 2);
        (int code, _, string error) = Call(folder, "records", "--prune", "--keep", "aaab");
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput,
            "--keep: no cached runs of build 'aaab'; allowed: aaaaaaaaaaaa\n")));
        Assert.That(Files(folder), Has.Length.EqualTo(1));
    }

    [Test]
    public void A_bundle_opens_with_the_same_runs_on_record()
    {
        string zip = Packed("a.zip");
        string folder = tiny.PathOf("opened");
        (int code, string output, string error) = Call(["unpack", zip, "--to", folder]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        string words = $"{Quote.Argument(Path.Combine(folder, "s.yaml"))} "
            + $"--out {Quote.Argument(Path.Combine(folder, "results"))}";
        Assert.That(output, Is.EqualTo($"""
            {folder}: s.yaml with 4 of 4 runs; all checksums match
            simulated by this build, {Build.Name}
              show the results:            flowsim run {words}
              simulate again and compare:  flowsim run {words} --fresh

            """).NoClip);
        Assert.That(Call(["run", .. Example.Words(words), "--workers", "1"]).Output,
            Does.Contain("0 runs simulated, 4 cached"));
    }

    [Test]
    public void The_same_content_gives_the_same_zip() =>
        Assert.That(File.ReadAllBytes(Packed("b.zip")), Is.EqualTo(File.ReadAllBytes(Packed("c.zip"))));

    [Test]
    public void Files_that_a_scenario_mentions_find_each_other_again()
    {
        using Written folder = new();
        Directory.CreateDirectory(folder.PathOf("night"));
        folder.With("rtt.csv", InputFile.BuiltIn("Data", "aws.csv").Text).With("night/s.yaml", Tiny.Text
            .Replace("    epoch:", "    network: { rtt: ../rtt.csv }\n    epoch:", StringComparison.Ordinal))
            .With("night/s.baseline", "as it was");
        string results = folder.PathOf("results");
        string[] file = [folder.PathOf("night/s.yaml"), "--out", results];
        Assert.That(Call(["run", .. file, "--seed", "1", "--workers", "1"]).Error, Is.Empty);
        Assert.That(Call(["pack", .. file, "--to", folder.PathOf("n.zip")]).Code, Is.EqualTo(ExitCode.Ok));
        string output = Call(["unpack", folder.PathOf("n.zip"), "--to", folder.PathOf("opened")]).Output;
        Assert.That(output, Does.Contain("opened: night/s.yaml with 2 of 4 runs;"));
        Assert.That(File.ReadAllText(folder.PathOf("opened/night/s.baseline")), Is.EqualTo("as it was"));
        Edit(folder.PathOf("n.zip"), Bundle.ManifestName,
            text => text.Replace(Build.Hash, Other, StringComparison.Ordinal));
        Assert.That(Call(["unpack", folder.PathOf("n.zip"), "--to", folder.PathOf("older")]).Output,
            Does.Contain($"flowsim check {Quote.Argument(folder.PathOf("older/night/s.yaml"))} --out "));
        Assert.That(Call(["plan", folder.PathOf("opened/night/s.yaml")]).Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void An_absolute_path_cannot_be_packed()
    {
        using Written folder = new();
        string rtt = folder.PathOf("rtt.csv");
        folder.With("rtt.csv", InputFile.BuiltIn("Data", "aws.csv").Text).With("s.yaml", Tiny.Text
            .Replace("    epoch:", $"    network: {{ rtt: {rtt} }}\n    epoch:", StringComparison.Ordinal));
        string[] file = [folder.PathOf("s.yaml"), "--out", folder.PathOf("results")];
        Assert.That(Call(["run", .. file, "--seed", "1", "--workers", "1"]).Error, Is.Empty);
        Assert.That(Call(["pack", .. file, "--to", folder.PathOf("n.zip")]).Error, Is.EqualTo(
            $"{file[0]}: '{rtt}' is an absolute path, which will not exist on another machine; write it "
            + "relative to this file\n"));
    }

    [Test]
    public void A_run_that_broke_an_invariant_is_packed_too()
    {
        using Tiny other = new();
        PlannedRun run = Plan.Of(ScenarioFile.Load(other.Scenario))[0];
        RecordStore.In(other.Results, _ => { }).Publish(new Violation(run.Id, run.Key, "agreement", "0123", "again"));
        string zip = other.PathOf("v.zip");
        Assert.That(other.Call("pack", "--to", zip).Output, Does.Contain("with 0 of 4 runs"));
        using ZipArchive packed = ZipFile.OpenRead(zip);
        Assert.That(packed.Entries.Select(entry => entry.Name), Has.Member($"{run.Id}.violation.json"));
    }

    [Test]
    public void Another_programs_bundle_says_so()
    {
        string zip = Packed("o.zip");
        Edit(zip, Bundle.ManifestName, text => text.Replace(Build.Hash, Other, StringComparison.Ordinal));
        Assert.That(Call(["unpack", zip, "--to", tiny.PathOf("o")]).Output,
            Does.Contain($"simulated by another build, {Build.Name}; this is {Build.Name}"));
    }

    [TestCase("s.yaml", "as it was", "no longer", "'s.yaml' is damaged; get a new copy")]
    [TestCase("bundle.txt", "flowsim-bundle/1", "flowsim-bundel/1",
        "not a FlowSim bundle: it has no valid bundle.txt; create one with 'flowsim pack'")]
    [TestCase("../out.txt", "", "x", "'../out.txt' points outside the bundle's folder; do not trust this file")]
    [TestCase("more.txt", "", "x", "'more.txt' is missing, or not listed in bundle.txt; get a new copy")]
    public void A_wrong_bundle_costs_one_line(string entry, string old, string now, string message)
    {
        string zip = Packed("wrong.zip");
        Edit(zip, entry, text => old.Length > 0 && text.Contains(old, StringComparison.Ordinal)
            ? text.Replace(old, now, StringComparison.Ordinal)
            : text + now);
        Refused(zip, $"{zip}: {message}\n");
    }

    [Test]
    public void What_is_no_zip_costs_one_line() => Refused(tiny.Scenario, $"{tiny.Scenario}: not a zip file, or "
        + "damaged (End of Central Directory record could not be found); get a new copy\n");

    [Test]
    public void A_folder_that_is_there_stays_as_it_is()
    {
        (int code, _, string error) = Call(["unpack", Packed("d.zip"), "--to", tiny.Results]);
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput,
            $"'{tiny.Results}' already exists; name a new folder with --to\n")));
    }

    [Test]
    public void Without_runs_there_is_nothing_to_pack()
    {
        using Written folder = new();
        (int code, _, string error) = Call(["pack", tiny.Scenario, "--out", folder.PathOf("no"), "--to",
            folder.PathOf("no.zip")]);
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput, $"{folder.PathOf("no")} has no runs of "
            + $"{tiny.Scenario} by this build. Simulate them first: flowsim run {tiny.ScenarioWord} "
            + $"--out {Quote.Argument(folder.PathOf("no"))}\n")));
        Assert.That(File.Exists(folder.PathOf("no.zip")), Is.False);
    }

    private void Refused(string zip, string message)
    {
        string folder = tiny.PathOf("refused");
        (int code, string output, string error) = Call(["unpack", zip, "--to", folder]);
        Assert.That(error, Is.EqualTo(message).NoClip);
        Assert.That((code, output), Is.EqualTo((ExitCode.BadInput, "")));
        Assert.That(Directory.GetFileSystemEntries(Path.GetDirectoryName(folder)!, "refused*"), Is.Empty);
    }

    private string Packed(string name)
    {
        File.Delete(tiny.PathOf(name));
        string zip = tiny.PathOf(name);
        (int code, _, string error) = Call(["pack", tiny.Scenario, "--out", tiny.Results, "--to", zip]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        return zip;
    }

    private static void Edit(string path, string name, Func<string, string> edit)
    {
        using ZipArchive zip = ZipFile.Open(path, ZipArchiveMode.Update);
        string text = "";
        if (zip.GetEntry(name) is { } old)
        {
            using (StreamReader reader = new(old.Open())) text = reader.ReadToEnd();
            old.Delete();
        }

        using StreamWriter writer = new(zip.CreateEntry(name).Open());
        writer.Write(edit(text));
    }

    /// <summary>Writes what begins as a program's record does.</summary>
    private static string Store(Written folder, string build, string run, int daysAgo, string ending = ".json")
    {
        string id = Convert.ToHexStringLower(
            System.Security.Cryptography.SHA256.HashData(Encoding.UTF8.GetBytes(run)));
        string path = folder.PathOf($"results/records/{id[..2]}/{id}{ending}");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, $$"""{"format":"flowsim-run/3","id":"{{id}}","build":"{{build}}","digest":""");
        File.SetLastWriteTimeUtc(path, DateTime.UtcNow.AddDays(-daysAgo));
        return path;
    }

    private static string[] Files(Written folder) =>
        Directory.GetFiles(folder.PathOf("results"), "*", SearchOption.AllDirectories);

    private static (int Code, string Output, string Error) Call(Written folder, string verb, params string[] more) =>
        Call([verb, "--out", folder.PathOf("results"), .. more]);

    private static (int Code, string Output, string Error) Call(string[] args)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(args, output, error);
        return (code, output.ToString(), error.ToString());
    }
}
