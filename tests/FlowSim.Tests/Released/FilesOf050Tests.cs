using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>The formats that 0.5.0 introduced open whole: stored plans and the counts of a replay log.</summary>
public sealed class FilesOf050Tests
{
    private const string Build050 = "82e6f5";

    [Test, Long]
    public void A_stored_plan_gives_every_table_and_result_without_its_files([Values] bool isBundle)
    {
        using Release then = new(Release.Seventh);
        string home = isBundle ? "un" : ".";
        if (isBundle) Unpack(then);
        File.Delete(then.PathOf($"{home}/measured.yaml"));
        File.Delete(then.PathOf($"{home}/replay.log"));
        AssertReleasedReports(then, "measured/measured", Opened(then, $"{home}/results", Build050));
    }

    [Test]
    public void Shards_have_their_plan()
    {
        using Release then = new(Release.Seventh);
        File.Delete(then.PathOf("parts/nightly.yaml"));
        string folder = Opened(then, "parts/results", Build050);
        Assert.That(GapsIn(folder, "patient"), Does.Not.Contain("scenario-file"));
        Assert.That(Column(Path.Combine(folder, "patient"), "runs.csv", "digest"), Is.EqualTo(
            CheckSnapshots.RunsOf(then.PathOf("nightly.baseline")).Where(run => run.Key.Scenario is "patient")
                .Select(run => run.Digest)).And.Length.EqualTo(2));
    }

    [Test]
    public void The_counts_in_a_bundle_stand_for_their_replay_log()
    {
        using Release then = new(Release.Seventh);
        Unpack(then);
        Assert.That(File.ReadAllText(then.PathOf("un/replay.log")), Does.StartWith("flowsim-replay/1 "));
        ReplayLog counts = Read("un/replay.log");
        Assert.That((counts.System.Changed, counts.System.Total, counts.User.Changed, counts.User.Total),
            Is.EqualTo((0, 10, 2, 12)));
        Assert.That(counts, Is.EqualTo(Read("replay.log")));

        ReplayLog Read(string name)
        {
            using FileStream log = File.OpenRead(then.PathOf(name));
            return ReplayLogReader.Read(log, name);
        }
    }

    private static void Unpack(Release then) =>
        Assert.That(then.Call("unpack", then.PathOf("measured.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
}
