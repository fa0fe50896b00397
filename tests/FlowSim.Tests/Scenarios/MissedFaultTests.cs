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
        const string Told = "tiny: the loss in line 7 never came, in 1 of 1 runs with set base: they were over before "
            + "100h0m0s; write 'duration: { time: 101h1m0s }' or longer\n";
        Assert.That($"\n{output}".Contains($"\n\n{Told}tiny: Does it run?\n", StringComparison.Ordinal),
            Is.EqualTo(isLate));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")).StartsWith(Told,
            StringComparison.Ordinal), Is.EqualTo(isLate));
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
        (int code, string output, _) = tiny.Call(verb, "--workers", "1");
        string[] verdicts = [.. output.Split('\n')
            .Where(line => line.StartsWith("| quick ", StringComparison.Ordinal))
            .Select(line => line.Split('|')[^2].Trim())];
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That($"\n{output}",
            Does.Contain("\n\ntiny: the crash in line 10 never came, in 5 of 5 runs with set quick: "
            + "they were over before 35s; write 'duration: { time: 1m35s }' or longer\ntiny: Which"));
        Assert.That(verdicts, Is.Not.Empty.And.All.AnyOf("incomplete", "not measured"));
        Assert.That(output, Does.Match("identical|equivalent|undecided"), "the others are compared");
    }
}
