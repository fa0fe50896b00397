using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>Pruning spares what was just read, and what this build cannot read.</summary>
public sealed class PruneTests
{
    [Test]
    public void Reading_counts_as_use(
        [Values("host/own.yaml", "parts/nightly.yaml")] string file, [Values] bool isExported)
    {
        using Release then = new(Release.Sixth);
        string results = then.PathOf($"{file.Split('/')[0]}/results");
        string[] read = isExported ? ["export", "parquet", then.PathOf(file), "--to", then.PathOf("t")] : ["records"];
        string[] stored = Aged(results);
        Assert.That(then.Call([.. read, "--out", results, "--program", Build040]).Code, Is.Zero);
        Assert.That(then.Call("records", "--out", results, "--prune").Output, Does.Contain("kept: used within a day"));
        Assert.That(Aged(results), Is.SupersetOf(stored));
        Assert.That(Directory.GetFiles(results, "*.plan", SearchOption.AllDirectories),
            Has.Length.EqualTo(isExported ? 0 : 1));

        then.Call("records", "--out", results, "--prune");
        Assert.That(RecordStore.In(results, Assert.Fail).Files(), Is.Empty);
        Assert.That(Directory.GetFiles(results, "*.plan", SearchOption.AllDirectories), Is.Empty);
    }

    [TestCase("records/1-of-1.shard", "flowsim-shard/5 ID another-checksum\n")]
    [TestCase("records/1-of-1.shard", "flowsim-shard/10\n")]
    [TestCase("records/aa/ID.json", """{"format":"flowsim-run/7","build":"ID"}""")]
    [TestCase("records/aa/ID.json", """{"format":"flowsim-run/7"}""")]
    [TestCase("records/aa/ID.json.other.1", """{"format":"flowsim-run/7"}""")]
    [TestCase("records/aa/ID.violation.json", """{ "format": "flowsim-violation/2", "build": "ID" }""")]
    [TestCase(".names/BUILD-0.names", "flowsim-names/2 own\n")]
    [TestCase(".plans/BUILD-0.plan", "flowsim-plan/3 {}\n")]
    public void A_newer_format_is_never_deleted(string name, string text)
    {
        using Release then = new(Release.Sixth);
        string results = then.PathOf("host/results"), id = new('a', 64);
        StoredFile old = RecordStore.In(results, Assert.Fail).Files().First();
        string path = Path.Combine(results, name.Replace("ID", id).Replace("BUILD", Build.ShortOf(old.Build)));
        string damaged = Path.Combine(results, "records", "2-of-2.shard");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text.Replace("ID", id));
        File.WriteAllText(damaged, "flowsim-shard/1 cut");
        Aged(results);
        then.Call("records", "--out", results, "--prune");
        Assert.That(((string[])[path, old.Path, damaged]).Where(File.Exists), Is.EqualTo([path]));
        if (text.Contains("ID"))
            Assert.That(then.Call("records", "--out", results, "--program", "aaaa").Error, Does.Contain("newer"));
    }

    /// <summary>Dates all files three days back.</summary>
    private static string[] Aged(string results)
    {
        string[] files = Directory.GetFiles(results, "*", SearchOption.AllDirectories);
        foreach (string file in files) File.SetLastWriteTimeUtc(file, DateTime.UtcNow.AddDays(-3));
        return files;
    }
}
