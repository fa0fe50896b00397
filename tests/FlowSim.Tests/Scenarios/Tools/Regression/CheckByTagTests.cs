using System.Text.Json;
using FlowSim.Tests.Released;

namespace FlowSim.Tests.Scenarios;

/// <summary>A check by tag answers for the scenarios that were accepted with the tag.</summary>
[Long]
public sealed class CheckByTagTests
{
    private const string B = "  - { <<: *base, name: b, tags: [nightly, weekly], warmup-views: 3 }\n";

    private const string Text = """
        format: 2
        x-base: &base
          question: Is finality as before?
          profile: mainnet-2026
          nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
          seeds: 1..2
          duration: { views: 20 }
          conditions: [ { name: slow, faults: [ { loss: 1%, during: 0s.. } ] } ]
        scenarios:
          - { <<: *base, name: a, tags: [nightly], warmup-views: 2 }
          - { <<: *base, name: c, tags: [weekly], warmup-views: 4 }

        """ + B;

    [TestCase(B, "", "b is no longer in the file")]
    [TestCase("[nightly, weekly]", "[nighly, weekly]", "b lost the tag 'nightly'")]
    [TestCase("name: b, tags: [nightly, weekly]", "name: d", "b lost the tag 'nightly'")]
    public void A_scenario_that_leaves_the_check_fails_it_until_that_is_accepted(string old, string now, string why)
    {
        using Tiny tiny = Accepted(old, now);
        (int code, _, string error) = Check(tiny, "--tag", "nightly");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Contain($"4 of 8 runs differ from s.baseline; {why}"));
        JsonElement json = JsonDocument.Parse(Report(tiny, "json")).RootElement;
        Assert.That(json.All("runs").Where(run => run.Text("state") is "gone").Select(run => run.Text("scenario")),
            Is.EqualTo(["b", "b", "b@slow", "b@slow"]));
        Assert.That(Report(tiny, "xml"), Does.Contain("tests=\"4\" failures=\"2\""));
        Assert.That(Report(tiny, "md"), Does.Contain(why));

        Assert.That(Check(tiny, "--tag", "nightly", "--scenario", "a").Code, Is.Zero);
        Assert.That(Check(tiny, "--tag", "nightly", "--accept", "dropped").Code, Is.Zero);
        Assert.That(Check(tiny, "--tag", "nightly").Output, Does.Contain("unchanged: 4 runs"));
        Assert.That(Check(tiny).Code, Is.Zero, "a scenario that only lost its tag keeps its accepted runs");
    }

    [TestCase("name: b", "name: d")]
    [TestCase("  - { <<: *base, name: c, tags: [weekly], warmup-views: 4 }\n", "")]
    public void Renaming_a_scenario_or_deleting_one_without_the_tag_passes(string old, string now)
    {
        using Tiny tiny = Accepted(old, now);
        Assert.That(Check(tiny, "--tag", "nightly").Output, Does.Contain("unchanged: 8 runs"));
    }

    [Test]
    public void Other_checks_pass_with_a_note_on_changed_tags()
    {
        using Tiny tiny = Accepted("[nightly, weekly]", "[weekly, new]");
        (int code, string output, _) = Check(tiny);
        Assert.That(code, Is.Zero);
        Assert.That(output, Does.Contain("b: note: it lost the tag 'nightly'"));
        (code, output, _) = Check(tiny, "--tag", "new");
        Assert.That(code, Is.Zero);
        Assert.That(output, Does.Contain("b: note: the baseline lacks its tag 'new'"));
    }

    [Test]
    public void Accepting_another_scenario_does_not_accept_the_loss()
    {
        using Tiny tiny = Accepted("[nightly, weekly]", "[weekly]");
        Check(tiny, "--scenario", "a", "--accept", "only a");
        Assert.That(Check(tiny, "--tag", "nightly").Code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    [TestCase("tags: [nightly, faults]", "tags: [faults]", ExitCode.Ok)]
    [TestCase("name: patient", "name: renamed", ExitCode.Ok)]
    [TestCase("  - { <<: *base, name: offline", "  # ", ExitCode.ExpectationMissed)]
    [TestCase("  - { <<: *base, name: patient", "  # ", ExitCode.ExpectationMissed)]
    public void With_a_baseline_of_050_only_a_deleted_scenario_fails(string old, string now, int code)
    {
        using Released.Release then = new(Released.Release.Seventh);
        StoredStudyTests.Edit(then.PathOf("nightly.yaml"), old, now);
        (int actual, _, string error) = then.Call(
            "check", then.PathOf("nightly.yaml"), "--tag", "nightly", "--workers", "1", "--out", then.PathOf("now"));
        Assert.That(actual, Is.EqualTo(code), error);
    }

    [TestCase(true, ExitCode.Ok)]
    [TestCase(false, ExitCode.ExpectationMissed)]
    public void A_corrected_metric_is_no_change_from_a_baseline_of_an_earlier_release(bool isOlder, int code)
    {
        using Tiny tiny = new(Text.Replace("1%, during: 0s..", "1%, during: 2s..4s"));
        Check(tiny, "--accept", "first");
        string path = Baseline.PathOf(tiny.Scenario);
        File.WriteAllLines(path, File.ReadAllLines(path)
            .Select(line => isOlder && line.StartsWith("release: ", StringComparison.Ordinal)
                ? "release: 0.5.0" : line)
            .Select(line => line.StartsWith("overshoot ", StringComparison.Ordinal) ? "overshoot 77 77" : line));
        Assert.That(Check(tiny).Code, Is.EqualTo(code));
    }

    private static Tiny Accepted(string old, string now)
    {
        Tiny tiny = new(Text);
        Assert.That(Check(tiny, "--accept", "first").Code, Is.Zero);
        StoredStudyTests.Edit(tiny.Scenario, old, now);
        return tiny;
    }

    private static (int Code, string Output, string Error) Check(Tiny tiny, params string[] more) =>
        tiny.Call("check", ["--workers", "1", .. more]);

    private static string Report(Tiny tiny, string ending) =>
        File.ReadAllText(Path.Combine(tiny.Results, "s", $"check.{ending}"));
}
