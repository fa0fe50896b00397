using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>Random steps in <c>watch</c>, on random scenarios.</summary>
public sealed class LivePropertyTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: Which is faster?
            profile: mainnet-2026
            nodes: { consensus: 10, collection: 1, execution: 2, verification: 3, access: 1 }
            epoch: { views: 30, target-view-time: 800ms }
            pipeline: { workload: { rate: 2 } }
            seeds: 1..2
            duration: { epochs: 1 }
            warmup-views: 2
            decides: [finality-p50]

        """;

    private const string Early = "{ crash: { role: consensus, share: 20% }, during: 5s..9s }";
    private const string Lasting = "{ crash: { role: consensus, share: 10% }, during: 0s.. }";
    private const string Slow = "{ slow-link: { extra: 20ms }, during: 0s.. }";

    private static readonly InputPath Load = InputList.FindByName("pipeline.workload.rate")!;

    private static readonly string[] OwnFaults =
    [
        "", $"faults: [ {Early}, {Slow} ], ", $"faults: [ {Early}, {Lasting.Replace("10%", "20%")} ], ",
        "faults.crash.1.share: 10%, ",
    ];

    private static readonly string[] Sweeps =
    [
        "sweep: { target-view-time: [600ms, 700ms, 800ms] }", "sweep: { KD: [1, 3], hotstuff-min-timeout: [2s, 3s] }",
        "sweep: { KD: [1, 2, 3] }\n    sweep-each-set: true", "sweep: { consensus-nodes: [10, 20] }",
    ];

    /// <summary>Each control of the environment has the file's value among its moves.</summary>
    private static readonly (string Id, string[] Values)[] Moves =
    [
        ("KI", ["0.1", "0.6"]), ("KP", ["1", "x"]), ("seeds", ["1", "2"]), ("offline", ["0%", "10%", "20%"]),
        ("delay", ["0ms", "30ms"]), (Load.Names[0], ["1", "2"]), ("faults.crash.1.share", ["10%", "20%"]),
    ];

    private static readonly (string Old, string New)[] FileEdits =
    [
        ("format: 2", "# saved\nformat: 2"), ("name: s1", "name: t1"), ("name: tiny", "name: tinier"),
        ("5s..9s", "6s..9s"), ("name: s2", "KP: 1.5, name: t2"),
    ];

    private static IEnumerable<int> Seeds => Enumerable.Range(1, Sizes.Of(8, full: 60));

    [TestCaseSource(nameof(Seeds)), Long]
    public void After_any_steps_moves_hold_in_all_sets_the_baseline_stays_and_the_saved_file_gives_the_screen(int seed)
    {
        Random random = new(seed);
        string text = Head + $"    faults: [ {Early}{Any(["", $", {Lasting}"])} ]\n    "
            + (seed % 2 == 0 ? Sweeps[seed / 2 % Sweeps.Length]
                : $"sets: [ {string.Join(", ", Enumerable.Range(0, 3).Select(DrawSet))} ]");
        using Tiny tiny = new(text);
        using LiveSession session = SavedSessionTests.Start(tiny);
        session.Set("KI", "0.3");
        for (int step = 0; step < 16; step++)
        {
            LiveState now = session.State;
            (string id, string[] values) = Any(Moves);
            switch (random.Next(15))
            {
                case 0 or 1 when now.Draft!.Candidate is not null: session.Pin(); break;
                case 2 when now.Edits.Pins is [_, ..] pins: session.Unpin(Any([.. pins]).Name); break;
                case 3: session.StartAt(Any([.. now.Scenario!.SetsOf(now.Edits)]).Name); break;
                case 4 or 5 when now.Edits.UndoStack is not []: session.Undo(); break;
                case 6: session.Confirm(); break;
                case 7 when Any(FileEdits) is var edit: Reload(session, text = text.Replace(edit.Old, edit.New)); break;
                case 8 or 9 when now.Edits.Values is [.., var last]:
                    session.Set(last.Control.Id, last.Control.Read(now.Draft!.InitialValues));
                    break;
                default: session.Set(IdOf(session, id), Any(values)); break;
            }

            if (session.State.ControlError is { Control.Id: "KP" }) session.Set("KP", "");
            AssertEnvironmentAndBaseline(session, ScenarioFile.Of("s.yaml", text));
        }

        File.WriteAllText(tiny.Scenario, text);
        using LiveSession resumed = SavedSessionTests.Start(tiny);
        resumed.Resume(resumed.State.ResumableSessions.Single().Name);
        Assert.That(SavedSessionTests.Runs(resumed), Is.EqualTo(SavedSessionTests.Runs(session)));
        Assert.That(Undos(resumed), Is.EqualTo(Undos(session)));

        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        List<ScenarioResult> results = [];
        CommandLine.Run(["run", session.State.SavedAs!, "--out", tiny.Results, "--workers", "1"], TextWriter.Null,
            TextWriter.Null, null, null, results.Add);
        Assert.That(Figures(results.Single()), Is.Not.Empty.And.EqualTo(Figures(screen.Result)));

        T Any<T>(T[] items) => items[random.Next(items.Length)];

        string DrawSet(int number) => $"{{ {Any(OwnFaults)}{Any(["", "pipeline.workload.rate: 4, "])}"
            + $"{Any(["", "", "consensus-nodes: 20, "])}KD: {3 - number}, name: s{number} }}";

        static IEnumerable<string> Undos(LiveSession of) => of.State.Edits.UndoStack.Select(point => point.Description);

        static IEnumerable<string> Figures(ScenarioResult result) => result.Estimates.Select(estimate =>
            $"{estimate.Set} {estimate.Metric} {estimate.Estimate} {estimate.VersusBaseline?.Difference}");
    }

    /// <summary>The path of a fault has no number if it is the only one of its kind.</summary>
    private static string IdOf(LiveSession session, string id) =>
        session.State.Scenario!.Controls.Any(control => control.Id == id) ? id : id.Replace(".1.", ".");

    private static void AssertEnvironmentAndBaseline(LiveSession session, ScenarioFile file)
    {
        LiveDraft draft = Valid(session);
        PlannedRun[] runs = [.. draft.Plan.DistinctBy(run => run.Set.Name)];
        PlannedRun[] unedited = [.. Plan.Of(file).DistinctBy(run => run.Set.Name)];
        Assert.That(IdentityOf(BaselineIn(runs)), Is.EqualTo(IdentityOf(BaselineIn(unedited))), draft.Text);
        AssertHolds("offline", run => $"{100 * LiveComparisonTests.CountOffline(run) / SizeOf(run)}%");
        AssertHolds("delay", run => run.EffectiveScenario.Faults.OfType<WrittenFault.Link>()
            .Select(fault => Regex.Match($"{fault.Written}", @"\d+ms").Value).SingleOrDefault("0ms"));
        AssertHolds(Load.Names[0], run => Load.TextIn(run.Set));
        AssertHolds("faults.crash.1.share", run => 100 * run.Spec.NodeFaults.Where(fault => fault.During.Until
            != SimTime.Never).Sum(fault => fault.Nodes.Members.Length) / SizeOf(run) + "%");

        // A moved control gives every set its value. Otherwise the file's sets keep their own.
        void AssertHolds(string id, Func<PlannedRun, string?> valueOf)
        {
            if (session.State.Edits.Values.FirstOrDefault(value => value.Control.Id == IdOf(session, id)) is { } moved)
                Assert.That(runs.Select(valueOf), Is.All.EqualTo(moved.Text), $"{id} in\n{draft.Text}");
            else Assert.That(unedited.Select(Describe), Is.SubsetOf(runs.Select(Describe)), $"{id} in\n{draft.Text}");

            string Describe(PlannedRun run) => $"{IdentityOf(run)} {valueOf(run)}";
        }

        static PlannedRun BaselineIn(PlannedRun[] all) =>
            all.Single(run => run.Set.Name == SweepRules.BaselineOf(run.Scenario));

        static object IdentityOf(PlannedRun run) => (run.Set.Parameters, run.Set.Epoch.TargetView, SizeOf(run));

        static int SizeOf(PlannedRun run) => run.Spec.Nodes.Count(node => node.Role == Role.Consensus);
    }
}
