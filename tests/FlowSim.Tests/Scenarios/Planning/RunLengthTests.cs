namespace FlowSim.Tests.Scenarios;

/// <summary>A run that is given as views passes them all, however long they take, unless its chain stands still for
/// good.</summary>
public sealed class RunLengthTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it get there?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 100, target-view-time: 800ms }
            faults: [ { FAULT } ]
            seeds: 1..2
            duration: { views: 30 }
            sets: [ { name: one, SET } ]
        """;

    private const string Away = "crash: { role: consensus, count: 2 }, during: 0s..";
    private const string Harmless = "loss: 0.1%, during: 0s..";
    private const string Cut =
        "partition: [ { nodes: [ consensus-001, consensus-002, consensus-003 ] }, rest ], during: 10s..";

    [TestCase(Away, "hotstuff-min-timeout: 100s, constants: { max-timeout: 1h }", TestName = "Huge timeouts")]
    [TestCase(Away, "hotstuff-happy-path-max-round-failures: 0, hotstuff-timeout-adjustment-factor: 8",
        TestName = "Steep timeouts")]
    [TestCase(Harmless, "epoch: { target-view-time: 20s }, cruise-ctl-max-view-duration: 21s, "
        + "hotstuff-min-timeout: 22s", TestName = "A target of 20 s")]
    [TestCase(Cut + "5h", "hotstuff-min-timeout: 1045ms", TestName = "Cut in two for hours")]
    [TestCase("slow-link: { extra: 30s }, during: 0s..", "hotstuff-min-timeout: 100s, constants: { max-timeout: "
        + "1h }", TestName = "Half a minute to everybody")]
    public void A_chain_that_is_slow_gets_there(string fault, string set)
    {
        using Tiny tiny = new(With(fault, set));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Problems(), Is.Empty);
        Assert.That(HighestViews(tiny), Is.EqualTo(new[] { 31, 31 }));
    }

    /// <remarks>Before, a run was green if its expectations held of the time until then.</remarks>
    [TestCase(Cut, 1000)]
    [TestCase(Cut + "100000h", 90_000)]
    [Long]
    public void A_chain_that_stands_still_for_good_does_not(string fault, double atMostSeconds)
    {
        int seeds = Sizes.Of(1, full: 2);
        using Tiny tiny = new(With(fault, "hotstuff-min-timeout: 1045ms").Replace("1..2", $"1..{seeds}"));
        int code = tiny.Run().Code;
        Assert.That(tiny.Problems(), Is.EqualTo(new[] { ("halt", "one", seeds, seeds) }));
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(HighestViews(tiny), Is.All.LessThan(31));
        Assert.That(Records(tiny).Select(run => run.EndedAtNanoseconds / 1e9), Is.All.LessThan(atMostSeconds));
    }

    /// <summary>Views come much sooner than planned, as the controller's limits keep them short.</summary>
    [Test]
    public void A_run_of_a_time_has_epochs_enough()
    {
        using Tiny tiny = new(With(Harmless, "cruise-ctl-enabled: false")
            .Replace("target-view-time: 800ms", "target-view-time: 10s", StringComparison.Ordinal)
            .Replace("views: 100", "views: 20", StringComparison.Ordinal)
            .Replace("views: 30", "time: 250s", StringComparison.Ordinal));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(Records(tiny).Select(run => run.EndedAtNanoseconds / 1e9), Is.All.EqualTo(250));
    }

    private static IEnumerable<int> HighestViews(Tiny tiny) => Records(tiny).Select(run => (int)run.HighestView);

    private static IEnumerable<RunRecord> Records(Tiny tiny)
    {
        var store = new RecordStore(Path.Combine(tiny.Results, "records"), _ => { });
        return Plan.Of(ScenarioFile.Load(tiny.Scenario)).Select(run => store.Find(run)!);
    }

    private static string With(string fault, string set) => Text
        .Replace("FAULT", fault, StringComparison.Ordinal).Replace("SET", set, StringComparison.Ordinal);
}
