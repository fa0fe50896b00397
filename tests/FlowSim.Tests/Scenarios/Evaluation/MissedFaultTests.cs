namespace FlowSim.Tests.Scenarios;

/// <summary>A fault that begins when a run is over: otherwise the run's figures would be read as those of a world with
/// the fault.</summary>
public sealed class MissedFaultTests
{
    [TestCase("100h..101h", "the loss in line 7 begins at 100h0m0s, but the run is planned to end at 47.2s; write "
        + "'duration: { time: 101h1m0s }' or longer, or an earlier fault")]
    [TestCase("48s..", "the loss in line 7 begins at 48s, but the run is planned to end at 47.2s; write 'duration: { "
        + "time: 1m48s }' or longer, or an earlier fault")]
    [TestCase("30s..31s", null)]
    public void It_is_said_before_and_after(string during, string? note)
    {
        using Tiny tiny = new(Tiny.Text.Replace("    epoch:",
            $"    faults: [ {{ loss: 1%, during: {during} }} ]\n    epoch:", StringComparison.Ordinal));
        (int code, string output, string error) = tiny.Run("--seed", "1", "--set", "base");
        Assert.That(error, Is.EqualTo(note is null ? "" : $"tiny: note: {note}\n"));
        bool isLate = during.StartsWith("100h", StringComparison.Ordinal);
        Assert.That(tiny.Problems(), isLate ? Is.EqualTo(new[] { ("fault-not-reached", "base", 1, 1) }) : Is.Empty);
        foreach (string text in (string[])[output, File.ReadAllText(Path.Combine(tiny.Derived, "summary.md"))])
            Assert.That(text.Contains("ended too early", StringComparison.Ordinal), Is.EqualTo(isLate));
        Assert.That(code, Is.EqualTo(isLate ? ExitCode.ExpectationMissed : ExitCode.Ok));
    }

    /// <summary>Runs of so many views last differently long.</summary>
    [TestCase("run")]
    [TestCase("compare")]
    public void A_set_that_met_it_is_not_compared_with_one_that_did_not(string verb)
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Which is better when nodes fail?
                profile: mainnet-2024
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 100, target-view-time: 800ms }
                seeds: 1..5
                duration: { views: 50 }
                faults: [ { crash: { role: consensus, count: 1 }, during: 35s.. } ]
                sets:
                  - name: usual
                  - name: alike
                    hotstuff-min-timeout: 1050ms
                  - name: quick
                    epoch: { target-view-time: 500ms }
            """);
        Assert.That(tiny.Call(verb, "--workers", "1").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.Problems(), Is.EqualTo(new[] { ("fault-not-reached", "quick", 5, 5) }));
        var verdicts = tiny.Result().All("estimates").ToLookup(one => one.Text("set"),
            one => one.Part("versusBaseline")?.Text("verdict"), StringComparer.Ordinal);
        Assert.That(verdicts["quick"], Is.Not.Empty.And.All.AnyOf("incomplete", "not-measured"));
        Assert.That(verdicts["alike"], Has.Some.AnyOf("identical", "undecided"), "the others are compared");
    }
}
