using System.Text.Json.Nodes;
using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>The work of a session survives edits of the file, other commands and other sessions.</summary>
public sealed class SavedSessionTests
{
    private static readonly string Text = With("sets: [ { name: a }, { name: b, KP: 1 } ]");

    [TestCase("format: 2", "# a comment\nformat: 2", "")]
    [TestCase("name: b", "name: c", "base b is now called c")]
    [TestCase("name: tiny", "name: other", "tiny is now called other")]
    public void Pins_the_base_and_a_confirmation_survive_an_edit_of_other_things(string old, string now, string notice)
    {
        using LiveSession session = Open(Text);
        Work(session);
        string[] before = Runs(session);
        Reload(session, Text.Replace(old, now));
        Assert.That(Runs(session), Is.EqualTo(before));
        Assert.That(Notices(session), notice is "" ? Is.Empty : Does.Contain(notice));
    }

    [TestCase("x", "y", "2s", "y")]
    [TestCase("two", "one", "2s", "two")]
    [TestCase("x", "y", "1s", null)]
    public void Pins_follow_their_scenario_s_content_or_wait(string first, string second, string other, string? owner)
    {
        using LiveSession session = Open(Both(("one", "1s"), ("two", other)));
        session.Set("KI", "0.1");
        session.Pin();
        Reload(session, first is "two" ? Both((first, "1s"), (second, other)) : Both((first, other), (second, "1s")));
        Assert.That(Notices(session), Does.Contain(owner is null ? "has the scenario one" : $"called {owner}"));
        foreach (string name in (string[])[first, second])
        {
            session.Select(name);
            Assert.That(session.State.Edits.Pins, Has.Count.EqualTo(name == owner ? 1 : 0), name);
        }

        static string Both(params (string Name, string Timeout)[] all) => "format: 2\nscenarios:\n" + string.Concat(
            all.Select(scenario => $"- {{ name: {scenario.Name}, question: Why, profile: mainnet-2024, seeds: [1], "
                + $"duration: 9s, parameters: {{ hotstuff-min-timeout: {scenario.Timeout} }} }}\n"));
    }

    [Test]
    public void The_base_follows_its_keys_if_the_sets_swap_names()
    {
        using LiveSession session = Open(Text);
        Work(session);
        Reload(session, With("sets: [ { name: b }, { name: a, KP: 1 } ]"));
        Assert.That(session.State.Edits.BaseName, Is.EqualTo("a"));
    }

    [Test]
    public void A_damaged_session_is_named_and_not_offered()
    {
        using Tiny tiny = new(Text);
        using LiveSession first = Start(tiny);
        Work(first);
        (string path, string saved) = (first.State.SavedAs!, File.ReadAllText(first.State.SavedAs!));
        foreach ((string text, string damage) in ((string, string)[])
        [
            (saved.Replace("inputs:", "inpts:"), "no 'inputs'"), (saved.Replace("pins:", "pns:"), "checksum"),
            (saved[..saved.IndexOf("      confirmations:", StringComparison.Ordinal)], "cut short"), ("", "cut short"),
        ])
        {
            File.WriteAllText(path, text);
            using LiveSession damaged = Start(tiny);
            Assert.That(damaged.State.ResumableSessions, Is.Empty);
            Assert.That(damaged.State.Notices.Single(), Does.Contain(path).And.Contain(damage));
        }

        File.WriteAllText(path, '\uFEFF' + saved.ReplaceLineEndings("\r\n"));
        Assert.That(new SessionFiles(tiny.Results, tiny.Scenario).Find([]), Has.Length.EqualTo(1));
    }

    [Test]
    public void An_invalid_value_keeps_nothing_else_from_the_saved_scenario()
    {
        using Tiny tiny = new(Text);
        using LiveSession session = Start(tiny);
        Work(session);
        string[] before = Runs(session);
        session.Set("hotstuff-min-timeout", "abc");
        session.Load(() => ScenarioFile.Load(tiny.Scenario), new Selection(null, null, null));
        Assert.That(Plan.Of(ScenarioFile.Load(session.State.SavedAs!)).Select(run => run.Id), Is.EqualTo(before));
    }

    [Test]
    public void A_confirmation_of_other_inputs_is_named_and_returns_with_them()
    {
        using LiveSession session = Open(Text);
        Work(session);
        string[] before = Runs(session);
        Reload(session, Text + "    decides: [finality-p99]\n");
        Assert.That(Valid(session).Scenario.Seeds[0], Is.EqualTo(1));
        Assert.That(Notices(session), Does.Contain("1001..1003"));
        Reload(session, Text);
        Assert.That(Runs(session), Is.EqualTo(before));
    }

    [Test]
    public void A_candidate_without_its_base_becomes_a_pin()
    {
        using LiveSession session = Open(Text);
        Work(session);
        Reload(session, With("sets: [ { name: a } ]"));
        Assert.That(Valid(session).Scenario.Sets[^1].Parameters.CruiseControl, Has.Property("Kp").EqualTo(1)
            .And.Property("Kd").EqualTo(2));
        Assert.That(Notices(session), Does.Contain("base b is gone"));
    }

    [Test]
    public void An_invalid_pin_is_named_and_returns_when_the_file_is_mended()
    {
        using LiveSession session = Open(Text);
        session.Set("cruise-ctl-min-view-duration", "500ms");
        session.Pin();
        session.StartAt("a");
        Work(session);
        string[] before = Runs(session);
        Reload(session, Text + "    parameters: { cruise-ctl-max-view-duration: 400ms }\n");
        Assert.That(Valid(session).Scenario.Sets, Has.Count.EqualTo(4));
        Assert.That(Notices(session), Does.Contain($"The pin {session.State.Edits.Pins[0].Name} is left out"));
        Reload(session, Text);
        Assert.That(Runs(session), Is.EqualTo(before));
    }

    [Test]
    public void What_is_discarded_can_be_restored([Values("start", "unpin", "reset")] string action)
    {
        using LiveSession session = Open(Text);
        Work(session);
        string[] before = Runs(session);
        if (action is "start") session.StartAt("a");
        else if (action is "unpin") session.Unpin(session.State.Edits.Pins[0].Name);
        else session.Reset();
        Assert.That(Runs(session), Is.Not.EqualTo(before));
        session.Undo();
        Assert.That(Runs(session), Is.EqualTo(before));
        Assert.That(session.Undo, Throws.TypeOf<ScenarioException>());
    }

    [Test]
    public void Neither_run_nor_another_session_touches_a_saved_one()
    {
        using Tiny tiny = new(Text);
        using LiveSession first = Start(tiny), beside = Start(tiny);
        Assert.That(Directory.Exists(tiny.Results), Is.False, "there is nothing to save yet");
        Work(first);
        (string path, string saved) = (first.State.SavedAs!, File.ReadAllText(first.State.SavedAs!));
        beside.Set("KP", "3");
        using LiveSession unresumed = Start(tiny), resumed = Start(tiny);
        unresumed.Set("KP", "4");
        resumed.Resume(Path.GetFileName(path));
        Assert.That(Runs(resumed), Is.EqualTo(Runs(first)));
        resumed.Confirm();
        Assert.That(Valid(resumed).Scenario.Seeds[0], Is.EqualTo(2001), "the first session used 1001");

        // These remove the reports of a former scenario, and move those of a namesake.
        tiny.Run("--seeds", "1");
        File.WriteAllText(tiny.Scenario, Text.Replace("name: tiny", "name: other"));
        tiny.Run("--seeds", "1");
        using Tiny namesake = new(Text);
        CommandLine.Run(["run", namesake.Scenario, "--out", tiny.Results, "--workers", "1", "--seeds", "1"],
            TextWriter.Null, TextWriter.Null);
        Assert.That(File.ReadAllText(path), Is.EqualTo(saved));
        Assert.That(new SessionFiles(tiny.Results, namesake.Scenario).Find([]), Is.Empty);

        using LiveSession last = Start(tiny);
        Assert.That(last.State.ResumableSessions, Has.Count.EqualTo(4));
        last.Resume(Path.GetFileName(path));
        Assert.That(Runs(last), Is.EqualTo(Runs(first)));
    }

    [Test]
    public void A_file_that_was_edited_or_has_a_newer_format_is_neither_offered_nor_replaced()
    {
        using Tiny tiny = new(Text);
        using LiveSession session = Start(tiny);
        session.Set("KP", "3");
        string path = session.State.SavedAs!;
        string newer = File.ReadAllText(path).Replace(SessionFiles.Format, "flowsim-session/99");
        File.WriteAllText(path, newer);
        session.Set("KP", "4");
        Assert.That(File.ReadAllText(path), Is.EqualTo(newer));
        Assert.That(new SessionFiles(tiny.Results, tiny.Scenario).Find([]).Single().Path,
            Is.EqualTo(session.State.SavedAs));
    }

    [Test]
    public void The_saved_file_finds_the_tables_of_the_original()
    {
        using Tiny tiny = new(Text.Replace("*few", "nodes.csv"));
        File.WriteAllText(tiny.PathOf("nodes.csv"), "id,role,weight,region\n"
            + string.Concat("abcd".Select(name => $"{name},consensus,100,us-east-1\n")));
        using LiveSession session = Start(tiny);
        Work(session);
        Assert.That(Plan.Of(ScenarioFile.Load(session.State.SavedAs!)).Select(run => run.Id),
            Is.EqualTo(Runs(session)));
    }

    [Test]
    public void A_failed_save_is_told()
    {
        using Tiny tiny = new(Text);
        File.WriteAllText(tiny.Results, "a file in the folder's place");
        using LiveSession session = Start(tiny);
        session.Set("KP", "3");
        Assert.That((session.State.IsValid, Notices(session).Contains("not saved")), Is.EqualTo((true, true)));
    }

    [Test]
    public void A_session_of_format_1_is_resumed_whole()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Which is faster?
                profile: mainnet-2024
                nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 30, target-view-time: 800ms }
                faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
                seeds: 1..2
                duration: { epochs: 1 }
                warmup-views: 2
                sets: [ { name: a }, { name: b, KP: 1 } ]
            """);
        string path = Path.Combine(Directory.CreateDirectory(tiny.Results).FullName, "s-session-1.yaml");
        File.WriteAllText(path, LiveComparisonTests.Case("session-of-format-1"));
        using LiveSession session = Start(tiny);
        session.Resume(Path.GetFileName(path));
        Assert.That(Valid(session).Plan.Select(run => (run.Set.Name, run.Id)),
            Is.EqualTo(Plan.Of(ScenarioFile.Load(path)).Select(run => (run.Set.Name, run.Id))));
        Assert.That((Notices(session), session.State.Scenario!.UneditedSetName(Valid(session))), Is.EqualTo(("", "b")));
    }

    [TestCase("offline", "2"), TestCase("offline", "12%"), TestCase("delay", "0 ms")]
    public void A_value_of_format_1_that_equals_the_file_s_stays_without_effect(string control, string value)
    {
        using LiveSession session = Open(LiveComparisonTests.Case("environment"));
        LiveScenario scenario = session.State.Scenarios.Single(other => other.Name is "compare");
        LiveEdits edits = new LiveEdits().With(scenario.Controls.Single(other => other.Id == control), value);
        Assert.That(SessionMigration.Migrate(edits, "flowsim-session/1", scenario).Values, Is.Empty);
        Assert.That(SessionMigration.Migrate(edits, SessionFiles.Format, scenario).Values, Is.Not.Empty);
    }

    [TestCase("s.yaml", "format: 2", "# a comment\nformat: 2", "")]
    [TestCase("s.yaml", "KP: 1 }", "KP: 1 }, { name: c }", "tiny has changed since")]
    [TestCase("nodes.csv", "a,consensus,100", "a,consensus,90", "tiny has changed since")]
    [TestCase("results/s-session-1.yaml", "pins:", "pns:", "damaged or gone")]
    public void Resume_says_what_has_changed(string file, string old, string now, string notice)
    {
        using Tiny tiny = new(Text.Replace("*few", "nodes.csv"));
        File.WriteAllText(tiny.PathOf("nodes.csv"), "id,role,weight,region\n"
            + string.Concat("abcd".Select(name => $"{name},consensus,100,us-east-1\n")));
        using LiveSession first = Start(tiny);
        Work(first);
        using LiveSession second = Start(tiny);
        File.WriteAllText(tiny.PathOf(file), File.ReadAllText(tiny.PathOf(file)).Replace(old, now));
        second.Load(() => ScenarioFile.Load(tiny.Scenario), new Selection(null, null, null));
        second.Resume("s-session-1.yaml");
        Assert.That(Notices(second), notice is "" ? Is.Empty : Does.Contain(notice));
        Assert.That(second.State.Edits.Pins, Has.Count.EqualTo(1));
    }

    [Test]
    public void Resume_takes_the_latest_state_and_waits_for_a_valid_file()
    {
        using Tiny tiny = new(Text);
        using LiveSession first = Start(tiny);
        first.Set("KP", "3");
        using LiveSession second = Start(tiny);
        Work(first);
        Reload(second, "format: 2");
        Assert.That(() => second.Resume("s-session-1.yaml"),
            Throws.TypeOf<ScenarioException>().With.Message.Contain("has an error"));
        Reload(second, Text);
        second.Resume("s-session-1.yaml");
        Assert.That(Runs(second), Is.EqualTo(Runs(first)));
    }

    /// <summary>Leaves a pin, a candidate that is based on the second set, and a confirmation.</summary>
    private static void Work(LiveSession session)
    {
        session.Set("KI", "0.1");
        session.Pin();
        session.StartAt("b");
        session.Set("KD", "2");
        session.Set("delay", "10ms");
        session.Confirm();
    }

    internal static LiveSession Start(Tiny tiny)
    {
        LiveSession session = new(new SessionFiles(tiny.Results, tiny.Scenario));
        session.Load(() => ScenarioFile.Load(tiny.Scenario), new Selection(null, null, null));
        return session;
    }

    internal static string[] Runs(LiveSession session) => [.. Valid(session).Plan.Select(run => run.Id)];

    private static string Notices(LiveSession session) =>
        string.Join('\n', JsonNode.Parse(LiveJson.Serialize(session.State, 0))!["notices"]!.AsArray());
}
