using System.Runtime.Versioning;
using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>diff</c>, but for the older build, and how it says what changed.</summary>
public sealed class DiffTests
{
    private static readonly string Program = TestedProgram.ForShell(TestedProgram.Command);

    private static readonly ViewStory Before = new([new("a", "1 s  x starts"), new("b", "2 s  x votes")],
        ["It went well.", "x leads it.", "All vote."]);

    [Test]
    public void Two_texts_are_told_as_one() => Assert.That(
        LineDifference.Compare(["one", "two", "three", "five"], ["one", "2", "three", "four", "five"]),
        Is.EqualTo(["  one", "- two", "+ 2", "  three", "+ four", "  five"]));

    [Test]
    public void The_first_deed_after_the_last_equal_digest_is_named()
    {
        ViewStory after = Before with
        {
            DigestEntries = [Before.DigestEntries[0], new("b", "2 s  x waits")],
            Sentences = ["It went well.", "x leads it.", "Few vote."],
        };
        Assert.That(after.DescribeDifferencesFrom(Before), Is.EqualTo([
            "older build:  2 s  x votes", "this build:   2 s  x waits", "",
            "Explanation of the view (- older build only, + this build only):",
            "  It went well.", "  x leads it.", "- All vote.", "+ Few vote."]));
    }

    [Test]
    public void What_has_no_words_of_its_own_is_named_by_those_that_it_has()
    {
        ViewStory after = Before with { DigestEntries = [Before.DigestEntries[0], new("c", "2 s  x votes")] };
        Assert.That(after.DescribeDifferencesFrom(Before), Is.EqualTo([
            "same event, different content:  1 s  x starts", "",
            "Both builds explain the view the same way:", "  It went well.", "  x leads it.", "  All vote."]));
    }

    [Test]
    public void Builds_that_word_the_same_event_differently_are_pointed_out()
    {
        ViewStory older = new([new("a", "x begins"), new("b", "x votes"), new("c", "x waits")], []);
        ViewStory newer = new([new("a", "x starts"), new("b", "x times out"), new("d", "x waits")], []);
        Assert.That(newer.DescribeDifferencesFrom(older),
            Has.Some.EndsWith("x times out").And.Some.Contains("in wording only"));
    }

    [Test]
    public void Figures_that_differ_have_both_values() => Assert.That(ChangedRecordField.Between(
        """{"build":"a","metrics":{"same":1,"other":2,"gone":3},"finality":{"perMillisecond":[1,2,3]}}""",
        """{"build":"b","metrics":{"same":1,"other":4,"new":5},"finality":{"perMillisecond":[1,5,6]}}"""u8.ToArray(),
        _ => true).Select(figure => figure.ToString()), Is.EqualTo([
                "other: 2 in the older build, 4 in this one", "gone: 3 in the older build, none in this one",
                "new: none in the older build, 5 in this one",
                "finality.perMillisecond[1]: 2 in the older build, 5 in this one"]));

    [Test]
    public void A_field_that_the_older_build_lacks_is_no_difference_but_a_new_halt_is() => Assert.That(
        ChangedRecordField.CompareKnownFields("""{"metrics":{"same":1},"starts":[{"at":1},{"at":2}]}""",
            """
            {"metrics":{"same":1,"new":5},"starts":[{"at":1,"by":7},{"at":3}],"latency_ms":[1],"haltedSince_ns":9}
            """u8.ToArray()).Select(figure => figure.Name), Is.EqualTo(["starts[1].at", "haltedSince_ns"]));

    [Test]
    public void The_folder_of_a_native_program_is_that_program()
    {
        using Written files = new Written().With("flowsim", "");
        Assert.That(OlderBuild.Locate(Path.GetDirectoryName(files.PathOf("flowsim"))!).Path,
            Is.EqualTo(files.PathOf("flowsim")));
    }

    [Test]
    public void A_view_is_told_from_its_first_entry_to_the_next_ones()
    {
        using Tiny tiny = new();
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0];
        List<DigestCheckpoint> course = [];
        RunRecord? record = new CheckpointEmitter(run).SimulateByView(mark =>
        {
            course.Add(mark);
            return true;
        }, CancellationToken.None);
        ViewStory story = new CheckpointEmitter(run).TraceView(new View(9), CancellationToken.None);
        Assert.That(course.Select(mark => mark.Name), Is.EqualTo([
            .. Enumerable.Range(2, course.Count - 1).Select(view => $"{view}"), "end"]));
        Assert.That(record!.Digest, Is.EqualTo(course[^1].Digest));
        Assert.That(story.DigestEntries[0].Digest, Is.EqualTo(course.Single(mark => mark.Name is "9").Digest));
        Assert.That(story.DigestEntries[^1].Digest, Is.EqualTo(course.Single(mark => mark.Name is "10").Digest));
        Assert.That(story.DigestEntries[0].Name, Does.EndWith("enters the view by the QC of view 8"));
        Assert.That(story.DigestEntries[^1].Name, Does.EndWith("enters the view by the QC of view 9"));
        Assert.That(ViewStory.Of([.. story.Lines]).Lines, Is.EqualTo(story.Lines));
    }

    [Test, Long]
    public void A_program_does_not_differ_from_itself()
    {
        using Tiny tiny = new();
        Assert.That(Diff(tiny, TestedProgram.File), Is.EqualTo((ExitCode.Ok,
            "no difference in 4 runs: both builds give the same traces and metrics\n", "")));
    }

    [Test]
    public void A_folder_without_a_program_is_one_line()
    {
        using Tiny tiny = new();
        string folder = Path.GetDirectoryName(tiny.Scenario)!;
        Assert.That(Diff(tiny, "nowhere"), Is.EqualTo((ExitCode.BadInput, "",
            "--older: 'nowhere' not found\n")));
        Assert.That(Diff(tiny, folder), Is.EqualTo((ExitCode.BadInput, "",
            $"--older: {folder} has no flowsim.dll or native program; build it there with "
                + "'dotnet build -c Release Scenarios'\n")));
    }

    [TestCase("echo \"flowsim: unknown verb 'trail'; allowed: run\" >&2; exit 2", ExitCode.BadInput,
        "--older: OLDER is too old to be compared; use a build that has 'flowsim diff'")]
    [TestCase("echo 's.yaml:3:5: unknown key' >&2; exit 2", ExitCode.BadInput,
        "--older: OLDER failed: s.yaml:3:5: unknown key")]
    [TestCase("echo short of memory >&2; exit 137", ExitCode.InputOutputFailure,
        "the older build OLDER ended with exit code 137: short of memory")]
    [Platform("Linux,MacOsX")]
    [UnsupportedOSPlatform("windows")]
    public void An_older_program_that_does_not_answer_is_one_line(string script, int code, string line)
    {
        using Tiny tiny = new();
        string older = tiny.PathOf("older");
        File.WriteAllText(older, $"#!/bin/sh\n{script}\n");
        File.SetUnixFileMode(older, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Assert.That(Diff(tiny, older), Is.EqualTo((code, "", $"{line.Replace("OLDER", older,
            StringComparison.Ordinal)}\n")));
    }

    /// <summary>The older build is this one with other digests.</summary>
    [Test]
    [Platform("Linux,MacOsX")]
    [UnsupportedOSPlatform("windows")]
    [Long]
    public void Other_digests_are_a_difference_from_the_first_view()
    {
        using Tiny tiny = new();
        string older = tiny.PathOf("older");
        File.WriteAllText(older, $$"""
            #!/bin/sh
            {{Program}} "$@" | sed -E 's/^[0-9a-f]{8}/00000000/'
            """);
        File.SetUnixFileMode(older, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Assert.That(Diff(tiny, older, "--set", "base", "--seed", "1").Output,
            Does.Contain("the traces first differ in view 1"));
    }

    /// <summary>The older build is this one, without one value in its records.</summary>
    [Test]
    [Platform("Linux,MacOsX")]
    [UnsupportedOSPlatform("windows")]
    [Long]
    public void A_value_that_the_older_build_does_not_record_is_no_difference()
    {
        using Tiny tiny = new();
        (string older, string answer) = (tiny.PathOf("older"), tiny.PathOf("answer"));
        File.WriteAllText(older, $"""
            #!/bin/sh
            {Program} "$@" | tee -a '{answer}' | sed -E 's/"block-rate":[^,]*,//'
            """);
        File.SetUnixFileMode(older, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Assert.That(Diff(tiny, older, "--set", "base", "--seed", "1").Output, Does.Contain("no difference in 1 run"));
        Assert.That(File.ReadAllText(answer), Does.Contain("\"block-rate\":"));
    }

    private static (int Code, string Output, string Error) Diff(Tiny tiny, string older, params string[] more)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(["diff", tiny.Scenario, "--older", older, .. more], output, error);
        return (code, output.ToString(), error.ToString());
    }
}
