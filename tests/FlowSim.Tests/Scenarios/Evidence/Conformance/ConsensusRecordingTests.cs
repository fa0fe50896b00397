using FlowSim.Scenarios.Evidence.Conformance;

namespace FlowSim.Tests.Conformance;

/// <summary>Whole runs repeat what networks of flow-go's replicas did, and the replay notices when they do not.
/// </summary>
public sealed class ConsensusRecordingTests
{
    private const string Agreed = "consensus  1 cases, 0 mismatches\n1 cases, 0 mismatches\n";

    private static readonly string[] WithJitter = Sizes.Of<string[]>(["jitter-94-ki-default-1"],
        full: ["jitter-94-ki-default-1", "jitter-94-ki-default-2", "jitter-94-ki-low-1", "jitter-94-ki-low-2"]);

    [TestCase("calm-7")]
    [TestCase("calm-20")]
    [TestCase("epochs")]
    [TestCase("offline-1-of-7")]
    [TestCase("offline-2-of-7")]
    [TestCase("partition-20s")]
    [TestCase("partition-100s")]
    [TestCase("regions-20-ki-default")]
    [TestCase("regions-20-ki-low")]
    [TestCase("restart")]
    [TestCase("aws-94-ki-default")]
    [TestCase("aws-94-ki-low")]
    [TestCase("differs-unpublished-block")]
    [TestCase("differs-catch-up")]
    public void Every_view_agrees_within_a_microsecond(string name)
    {
        using RecordedFiles files = new RecordedFiles().With("consensus");
        Assert.That(Conform(CaseOf(files, name)), Is.EqualTo((0, Agreed)));
    }

    [Test]
    public void Writes_that_block_the_event_loop_are_the_known_difference()
    {
        using RecordedFiles files = new RecordedFiles().With("consensus");
        (int code, string output) = Conform(CaseOf(files, "differs-persist"));
        Assert.That(code, Is.Zero);
        Assert.That(output, Does.StartWith("known difference: consensus: case differs-persist: times differ in 8 of "
            + "196 views, by up to 1.2 ms.").And.EndWith("1 cases, 0 mismatches, 1 with a known difference\n"));
    }

    [Test]
    public void More_than_a_views_writes_is_a_mismatch()
    {
        using RecordedFiles files = new RecordedFiles().With("consensus")
            .Altered("consensus", Path.Combine("differs-persist", "flow-go.csv"), ",1.889308571,", ",1.899308571,");
        (int code, string output) = Conform(CaseOf(files, "differs-persist"));
        Assert.That(code, Is.EqualTo(1));
        Assert.That(output, Does.Contain("field finality"));
    }

    [TestCaseSource(nameof(WithJitter))]
    [Long]
    public void With_independent_draws_the_statistics_agree(string name)
    {
        using RecordedFiles files = new RecordedFiles().With("consensus");
        (int code, string output) = Conform(CaseOf(files, name));
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.EndWith(Agreed).And.Not.Contain("local_timeouts"));
    }

    [Test]
    public void Statistics_of_another_network_are_a_mismatch()
    {
        using RecordedFiles files = new RecordedFiles().With("consensus")
            .Altered("consensus", "jitter-94.csv", "jitter-94-ki-low-1,0.06,flow-go", "restart,0.06,flow-go");
        File.Delete(Path.Combine(CaseOf(files, "restart"), "flow-go.csv"));
        (int code, string output) = Conform(CaseOf(files, "restart"));
        Assert.That(code, Is.EqualTo(1));
        Assert.That(output, Does.Contain("case restart field local_timeouts_per_1000: expected 14.2, actual ")
            .And.Contain("field block_interval_sd: expected 0.091"));
    }

    [TestCase("flow-go.csv", "57,n00,56,45.581110842,", "57,n00,56,45.581112,", "view 57 field published")]
    [TestCase("flow-go.csv", "57,n00,56,", "57,n01,56,", "view 57 field leader")]
    [TestCase("flow-go.csv", "60,n04,57,", "60,n04,58,", "view 60 field parent")]
    [TestCase("flow-go.csv", "47.761314175,6,6,6,,0", "47.761316,6,6,6,,0", "view 59 field entered:")]
    [TestCase("flow-go.csv", "47.761314175,6,6,6,,0", "47.761314175,7,6,6,,0", "view 59 field entered_nodes")]
    [TestCase("flow-go.csv", "47.761314175,6,6,6,,0", "47.761314175,6,5,6,,0", "view 59 field by_tc")]
    [TestCase("flow-go.csv", "47.761314175,6,6,6,,0", "47.761314175,6,6,5,,0", "view 59 field timed_out")]
    [TestCase("flow-go.csv", "47.761314175,6,6,6,,0", "47.761314175,6,6,6,1,0", "view 59 field finality")]
    [TestCase("flow-go.csv", "47.761314175,6,6,6,,0", "47.761314175,6,6,6,,1", "view 59 field finalized_nodes")]
    [TestCase("scenario.yaml", "KI: 0.6", "KI: 0.601", "field published")]
    [TestCase("scenario.yaml", "1045ms", "1046ms", "field entered")]
    public void A_small_change_is_a_mismatch(string file, string from, string to, string expected)
    {
        using RecordedFiles files = new RecordedFiles().With("consensus").Altered("consensus/restart", file, from, to);
        (int code, string output) = Conform(CaseOf(files, "restart"));
        Assert.That(code, Is.EqualTo(1));
        Assert.That(output, Does.StartWith("mismatch: consensus: case restart view ").And.Contain(expected));
    }

    [TestCase("flow-go.csv", "57,n00,56,", "57,n00,x,", "flow-go.csv:58: parent is 'x', not a number")]
    [TestCase("flow-go.csv", "57,n00,56,", "57,", "flow-go.csv:58: 8 cells for 10 columns")]
    [TestCase("flow-go.csv", "by_tc", "tc", "column by_tc is missing")]
    [TestCase("scenario.yaml", "seeds: 1", "seeds: 1..2", "must describe one run")]
    [TestCase("scenario.yaml", "seeds: 1", "seedz: 1", "seedz")]
    public void A_damaged_case_is_refused(string file, string from, string to, string expected)
    {
        using RecordedFiles files = new RecordedFiles().With("consensus").Altered("consensus/restart", file, from, to);
        (int code, string output) = Conform(CaseOf(files, "restart"));
        Assert.That(code, Is.EqualTo(2));
        Assert.That(output, Does.Contain(expected));
    }

    [Test]
    public void The_folder_of_cases_its_parent_and_archives_of_it_are_replayed()
    {
        using RecordedFiles files = new RecordedFiles().With("consensus");
        using RecordedFiles packed = new();
        string cases = Path.Combine(files.Folder, "consensus");
        foreach (string other in Directory.GetDirectories(cases).Where(text => Path.GetFileName(text) is not "restart"))
            Directory.Delete(other, recursive: true);
        string archive = Path.Combine(packed.Folder, "one.zip");
        System.IO.Compression.ZipFile.CreateFromDirectory(files.Folder, archive);
        Assert.That(new[] { cases, files.Folder, archive, packed.Folder }.Select(Conform),
            Has.All.EqualTo((0, Agreed)));
    }

    private static string CaseOf(RecordedFiles files, string name) => Path.Combine(files.Folder, "consensus", name);

    private static (int Code, string Output) Conform(string path)
    {
        using var output = new StringWriter { NewLine = "\n" };
        return (ConformCommand.Run(path, output, output), output.ToString());
    }
}
