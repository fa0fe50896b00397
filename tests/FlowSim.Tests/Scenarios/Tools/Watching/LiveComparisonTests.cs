using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;
using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>What <c>watch</c> compares after an edit: its sets' environment, its baseline, and its cards.</summary>
public sealed class LiveComparisonTests
{
    private const string Ranked = "decides: [finality-p50]|";

    [TestCase("1", 1), TestCase("2", 2), TestCase("10%", 2), TestCase("3", 3), TestCase("0", 0)]
    public void Offline_nodes_hold_for_every_set_also_at_the_file_s_value(string value, int offline)
    {
        using LiveSession session = OpenEnvironment("compare");
        session.Set("offline", value);
        Assert.That(OfflineCounts(session), Is.EqualTo((int[])[offline, offline]));
        Assert.That((bool?)ControlOnPage(session, "offline")["isHeld"], Is.True);
        session.Set("offline", "");
        Assert.That(OfflineCounts(session), Is.EqualTo((int[])[2, 0]));
        Assert.That((string?)ControlOnPage(session, "offline")["hint"], Does.Contain("to longer only once"));
    }

    [Test]
    public void The_load_holds_for_every_set_at_the_file_s_value()
    {
        using LiveSession session = OpenEnvironment("load");
        InputPath load = InputList.FindByName("pipeline.workload.rate")!;
        session.Set(load.Names[0], "40");
        session.Set(load.Names[0], "80");
        Assert.That(Valid(session).Scenario.Sets.Select(load.TextIn), Is.EqualTo((string[])["80", "80"]));
        Assert.That(Valid(session).Scenario.Question, Does.EndWith("80 in all sets.)"));
    }

    [TestCase("2"), TestCase("20%")]
    public void A_share_of_offline_nodes_stays_a_share(string value)
    {
        using LiveSession session = OpenEnvironment("sizes");
        session.Set("offline", "0");
        session.Set("offline", value);
        Assert.That(OfflineCounts(session), Is.EqualTo((int[])[2, 6]));
        JsonNode control = ControlOnPage(session, "offline");
        Assert.That((string?)control["value"], Is.EqualTo("20%"));
        Assert.That(string.Join(' ', control["stops"]!.AsArray()), Is.EqualTo("0% 10% 20% 30% 40% 50%"));
        session.Set("offline", "2 nodes");
        Assert.That(OfflineCounts(session), Is.EqualTo((int[])[2, 2]));
    }

    [Test]
    public void Each_position_of_a_share_is_one_more_node([Values(7, 94, 130)] int nodes)
    {
        using LiveSession session = Open(With("faults: [ { crash: { role: consensus, share: 20% }, during: 0s.. } ]")
            .Replace("consensus: 7", $"consensus: {nodes}").Replace("1..3", "[1]"));
        Assert.That(ControlOnPage(session, "offline")["stops"]!.AsArray()
            .Select(stop => (int)(nodes * LiveControl.NumberOf((string)stop!)!.Value / 100)).Distinct(),
            Is.EqualTo(Enumerable.Range(0, nodes / 2 + 1)));
    }

    [Test, Long]
    public void A_candidate_in_a_sweep_is_compared_with_the_baseline_of_run()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(Case("sweep-baseline").Replace("consensus: 16", "consensus: 4"));
        session.Set("target-view-time", "650ms");
        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        Contrast change = screen.Result.Find("wait-to-finality-p50", "candidate")!.VersusBaseline!;
        Assert.That((change.Reference, change.Verdict), Is.EqualTo(("800ms", VerdictKind.Better)));
        Assert.That(change.SetValue / change.ReferenceValue, Is.EqualTo(0.8).Within(0.03));
    }

    [TestCase("sweep: { KP: [1, 2, 3] }", "KP=2", "candidate")]
    [TestCase("sweep: { KP: [1, 2], KD: [1, 3] }", "KP=2+KD=3", "candidate")]
    [TestCase("sweep: { KP: [1, 2] }", "KP=1", "candidate")]
    [TestCase("sweep: { KP: [1, 2, 3] }|sweep-each-set: true", "KP=2", "candidate+KP=2")]
    public void A_sweep_keeps_its_baseline_and_its_runs(string sweep, string baseline, string shown)
    {
        using LiveSession session = Open(With(Ranked + sweep));
        LiveDraft before = Valid(session);
        session.Set("KI", "0.2");
        LiveDraft after = Valid(session);
        Assert.That(((LiveDraft[])[before, after]).Select(draft => SweepRules.BaselineOf(draft.Scenario)),
            Is.All.EqualTo(baseline));
        Assert.That(before.Plan.Select(run => run.Id), Is.SubsetOf(after.Plan.Select(run => run.Id)));
        Assert.That((after.CurrentValues.Set.Name, session.State.Scenario!.UneditedSetName(after)),
            Is.EqualTo((shown, baseline)));
    }

    [Test, Long]
    public void A_study_s_edit_compares_each_strategy_with_itself()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(Case("study-card").Replace("1..6", "1..2"));
        session.Set("chunks-affected", "0.1%");
        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        foreach (string strategy in (string[])["hcu", "rolling"])
        {
            (string edited, string unedited) = ($"candidate+{strategy}", $"base+{strategy}");
            string line = EditLines(screen)
                .Single(text => text.StartsWith($"{edited} vs {unedited}: ", StringComparison.Ordinal));
            string values = Regex.Replace(line, @" over [\d.]+\smin", "");
            Assert.That(Regex.Matches(values, @"\d+(\.\d+)?").Select(number => LiveControl.NumberOf(number.Value)),
                Is.EqualTo([Diverged(edited), Diverged(unedited)]).Within(0.051), line);
        }

        // The network has four execution nodes.
        double Diverged(string set) =>
            4 * screen.Result.Find(WindowMetrics.DivergedExecutionShare.Name, set)!.Estimate!.Value;
    }

    [Test]
    public void An_edited_set_and_its_pins_are_compared_with_the_set_that_they_come_from()
    {
        using Tiny tiny = new();
        MemoryRuns records = RecordsOf(tiny);
        using LiveSession session = Open(With(Ranked + "sets: [ { name: a }, { name: b, KP: 1 } ]"));
        session.StartAt("b");
        foreach (string gain in (string[])["1.5", "1.2"])
        {
            session.Set("KP", gain);
            session.Pin();
            LiveScreen screen = Show(session, records, tiny)[^1];
            Assert.That(EditLines(screen), Has.One.Items.And.One.Contain(" vs b: "));
            Assert.That(screen.Result.Sets[0], Is.EqualTo("a"));
        }
    }

    [TestCase("a", "KI=0.2 KI=0.06 KI=0.06+KD=1 KD=1")]
    [TestCase("b", "b+KI=0.2 b+KI=0.06 b+KI=0.06+KD=1 b+KD=1")]
    public void A_pin_is_named_by_its_values(string start, string names)
    {
        using LiveSession session = Open(With("sets: [ { name: a }, { name: b, KP: 1 } ]"));
        session.StartAt(start);
        foreach ((string id, string value) in
            ((string, string)[])[("KI", "0.2"), ("KI", "0.06"), ("KD", "1"), ("KI", "0.6")])
        {
            session.Set(id, value);
            session.Pin();
        }

        Assert.That(string.Join(' ', session.State.Edits.Pins.Select(pin => pin.Name)), Is.EqualTo(names));
    }

    [Test]
    public void Every_control_is_explained_and_a_study_folds_what_its_file_lacks()
    {
        using LiveSession study = Open(Case("study-card")), load = OpenEnvironment("load");
        IReadOnlyList<LiveControl> controls = study.State.Scenario!.Controls;
        Assert.That(controls.Concat(load.State.Scenario!.Controls).Select(control => control.Meaning),
            Is.All.Not.Empty);
        Assert.That(controls.Where(control => control.IsFolded).Select(control => control.Id),
            Does.Contain("canary").And.Not.Contain("chunks-affected"));
    }

    internal static string Case(string name) => File.ReadAllText(Path.Combine(Repository.Root,
        "tests", "FlowSim.Tests", "Scenarios", "Tools", "Watching", "cases", $"{name}.yaml"));

    internal static JsonNode Panel(LiveSession session) =>
        JsonNode.Parse(LiveJson.Serialize(session.State, 0))!["panel"]!;

    internal static int CountOffline(PlannedRun run) => run.Spec.NodeFaults
        .Where(fault => fault.During.Until == SimTime.Never).Sum(fault => fault.Nodes.Members.Length);

    private static LiveSession OpenEnvironment(string scenario)
    {
        LiveSession session = Open(Case("environment").Replace("1..8", "[1]"));
        session.Select(scenario);
        return session;
    }

    private static IEnumerable<int> OfflineCounts(LiveSession session) => Valid(session).Plan.Select(CountOffline);

    private static JsonNode ControlOnPage(LiveSession session, string id) =>
        Panel(session)["controls"]!.AsArray().Single(control => (string?)control!["id"] == id)!;
}
