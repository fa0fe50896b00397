using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>A control of the environment changes every set, or names the set that prevents it.</summary>
public sealed class LiveEnvironmentTests
{
    private const string Lasting = "{ crash: { role: consensus, count: 1 }, during: 0s.. }";
    private const string Early = "{ crash: { role: consensus, share: 20% }, during: 5s..9s }";
    private const string Late = "{ crash: { role: consensus, share: 30% }, during: 20s..25s }";
    private const string Second = "faults.crash.2.share";

    /// <summary>KD tells from which of the file's sets a pin or candidate descends.</summary>
    private const string Loaded = $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Which is faster?
            profile: mainnet-2026
            nodes: { consensus: 10, collection: 1, execution: 2, verification: 3, access: 1 }
            epoch: { views: 30, target-view-time: 800ms }
            faults: [ {{Early}} ]
            seeds: 1..2
            duration: { epochs: 1 }
            warmup-views: 2
            decides: [finality-p50]
            sets:
              - { name: plain }
              - { name: slow, KD: 2, faults: [ { slow-link: { extra: 20ms }, during: 0s.. } ] }
              - { name: busy, KD: 1, pipeline: { workload: { rate: 4 } }, faults.crash.share: 10% }
        """;

    private static readonly InputPath Load = InputList.FindByName("pipeline.workload.rate")!;

    [Test]
    public void Every_template_has_the_usual_controls([Values("compare", "cruise", "divergence")] string template)
    {
        using LiveSession session = Open(InputFile.BuiltIn("Templates", $"{template}.yaml").Text);
        string[] more = template switch
        {
            "cruise" => ["tenth-offline@faults.crash.share", "outage@faults.crash.share"],
            "divergence" => [Load.Names[0]],
            _ => [],
        };
        Assert.That(session.State.Scenario!.Controls.Select(control => control.Id),
            Is.SupersetOf(more.Concat(["offline", "delay", "seeds"])));
    }

    [TestCase("offline", "1", $"faults: [{Early}, {Late}, {Lasting}]")]
    [TestCase("seeds", "5", $"faults: [{Early}, {Late}]")]
    public void A_usual_control_writes_what_a_user_would(string id, string value, string keys)
    {
        using LiveSession session = Open(With($"faults: [{Early}, {Late}]"));
        session.Set(id, value);
        string expected = With(keys).Replace("1..3", id is "seeds" ? "1..5" : "1..3");
        Assert.That(Ids(Valid(session).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml", expected))));
    }

    [Test]
    public void A_condition_has_a_control_for_its_own_fault()
    {
        static string Text(string share) =>
            With($"faults: [{Late}]|conditions: [ {{ name: c, faults: [{Early.Replace("20%", share)}] }} ]");
        using LiveSession session = Open(Text("20%"));
        session.Set("c@faults.crash.share", "50%");
        Assert.That(Ids(Valid(session).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml", Text("50%")))));
    }

    [Test]
    public void Controls_and_paths_stay_with_their_faults_when_one_is_added_or_removed()
    {
        const string Paths = "|conditions: [ { name: c, PATH: 45% } ]|sets: [ { name: a } ]";
        using LiveSession added = Open(With($"faults: [{Early}]" + Paths.Replace("PATH", "faults.crash.share")));
        added.Set("offline", "1");
        added.Set("faults.crash.share", "30%");
        Assert.That(Ids(Valid(added).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml", With(
            $"faults: [{Early.Replace("20%", "30%")}, {Lasting}]" + Paths.Replace("PATH", "faults.crash.1.share"))))));

        using LiveSession removed =
            Open(With($"faults: [{Lasting}, {Early}, {Late}]" + Paths.Replace("PATH", "faults.crash.3.share")));
        removed.Set("offline", "0");
        removed.Set(Second, "45%");
        Assert.That(Ids(Valid(removed).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml",
            With($"faults: [{Early.Replace("20%", "45%")}, {Late}]" + Paths.Replace("PATH", Second))))));
    }

    [Test]
    public void A_value_follows_its_fault_through_the_file()
    {
        using LiveSession session = Open(With($"faults: [{Early}, {Late}]"));
        session.Set(Second, "45%");
        Reload(session, With($"faults: [{Late}, {Early}]"));
        Assert.That(Valid(session).Scenario.Faults.Select(fault => fault.Written),
            Has.One.Match("45%.*20s").And.One.Match("20%.*5s"));
        Reload(session, With($"faults: [{Lasting}, {Early}]"));
        Assert.That((Valid(session).IsOriginal, session.State.Notices.Single().Contains("45%")),
            Is.EqualTo((true, true)));
    }

    [TestCase($"faults: [{Early}]", "faults: []", "faults.crash.share", "30%")]
    [TestCase($"faults: [{Lasting}]", "faults.crash.during: 5s..9s", "offline", "2")]
    [TestCase("processing: { build: { lognormal: { median: 9ms, sigma: 0.5 } } }", "processing: { build: 5ms }",
        "processing.build.lognormal.median", "18ms")]
    [TestCase("", "outages: { of: { role: consensus }, every: 9m, for: 1s }", "outages.every", "18m")]
    public void A_set_that_cannot_follow_is_named(string keys, string own, string id, string value)
    {
        using LiveSession session = Open(With($"{keys}|sets: [ {{ name: a }}, {{ name: odd, {own} }} ]"));
        session.Set(id, value);
        Assert.That(session.State.ControlError?.Control?.Id, Is.EqualTo(id));
        Assert.That(session.State.ControlError!.Message, Does.Contain("'odd'"));
    }

    [Test]
    public void A_swept_load_is_refused()
    {
        using LiveSession session = Open(Loaded[..Loaded.IndexOf("sets:", StringComparison.Ordinal)]
            + "sweep: { pipeline.workload.rate: [1, 2] }");
        session.Set(Load.Names[0], "3");
        Assert.That(session.State.ControlError?.Message, Does.Contain("sweep"));
    }

    private static IEnumerable<int> Seeds => Enumerable.Range(1, Sizes.Of(4, full: 40));

    [TestCaseSource(nameof(Seeds)), Long]
    public void After_any_steps_the_saved_file_gives_the_screen_and_the_sets_share_their_environment(int seed)
    {
        using Tiny tiny = new(Loaded);
        using LiveSession session = new(new SessionFiles(tiny.Results, tiny.Scenario));
        Random random = new(seed);
        string text = Loaded;
        Reload(session, text);
        session.Set("KI", "0.3");
        (string Id, string[] Values)[] moves =
        [
            ("KI", ["0.1", "0.6"]), ("KP", ["1", "x"]), ("offline", ["0", "1", "2"]), ("delay", ["0ms", "30ms"]),
            (Load.Names[0], ["1", "3"]), ("seeds", ["1", "2"]), ("faults.crash.share", ["10%"]),
        ];
        (string Old, string New)[] edits =
        [
            ("format: 2", "# saved\nformat: 2"), ("name: slow", "name: slower"), ("name: tiny", "name: tinier"),
            ("5s..9s", "6s..9s"), ("busy, KD: 1", "busy, KP: 1.5, KD: 1"),
        ];
        for (int step = 0; step < 16; step++)
        {
            LiveState now = session.State;
            (string id, string[] values) = Any(moves);
            switch (random.Next(12))
            {
                case 0 or 1 when now.Draft!.Candidate is not null: session.Pin(); break;
                case 2 when now.Edits.Pins is [_, ..] pins: session.Unpin(Any([.. pins]).Name); break;
                case 3: session.StartAt(Any([.. now.Scenario!.SetsOf(now.Edits)]).Name); break;
                case 4 when now.Edits.UndoStack is not []: session.Undo(); break;
                case 5: session.Confirm(); break;
                case 6 when Any(edits) is var edit: Reload(session, text = text.Replace(edit.Old, edit.New)); break;
                default: session.Set(id, Any(values)); break;
            }

            while (session.State.ControlError is { } error) session.Set(error.Control!.Id, "");
            AssertOneEnvironment(session);
        }

        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        List<ScenarioResult> results = [];
        CommandLine.Run(["run", session.State.SavedAs!, "--out", tiny.Results, "--workers", "1"], TextWriter.Null,
            TextWriter.Null, null, null, results.Add);
        Assert.That(Figures(results.Single()), Is.Not.Empty.And.EqualTo(Figures(screen.Result)));

        T Any<T>(T[] items) => items[random.Next(items.Length)];

        static IEnumerable<string> Figures(ScenarioResult result) => result.Estimates.Select(estimate =>
            $"{estimate.Set} {estimate.Metric} {estimate.Estimate} {estimate.VersusBaseline?.Difference}");
    }

    private static void AssertOneEnvironment(LiveSession session)
    {
        LiveDraft draft = Valid(session);
        PlannedRun[] runs = [.. draft.Plan.Where(run => run.Spec.Seed == draft.Scenario.Seeds[0])];
        AssertShared("offline", [], run => string.Join(' ', run.Spec.NodeFaults
            .Where(fault => fault.During.Until == SimTime.Never).SelectMany(fault => fault.Nodes.Members.ToArray())));
        AssertShared("delay", [2], run => string.Join(' ', run.EffectiveScenario.Faults
            .OfType<WrittenFault.Link>().Select(fault => fault.Written)));
        AssertShared(Load.Names[0], [1], run => Load.TextIn(run.Set));
        AssertShared("faults.crash.share", [1, 2], run => string.Join(' ', run.Spec.NodeFaults.OfType<NodeFault.Crash>()
            .Where(fault => fault.During.Until != SimTime.Never).Select(fault => fault.Nodes.Members.Length)));

        void AssertShared(string id, double[] overriding, Func<PlannedRun, string?> valueOf)
        {
            bool isMoved = draft.IsChanged(session.State.Scenario!.Controls.Single(control => control.Id == id));
            Assert.That(runs.Where(run => isMoved || !overriding.Contains(run.Set.Parameters.CruiseControl.Kd))
                .Select(valueOf).Distinct(), Has.Exactly(1).Items, $"{id} in\n{draft.Text}");
        }
    }

    private static IEnumerable<string> Ids(ScenarioFile file) => Plan.Of(file).Select(run => run.Id);
}
