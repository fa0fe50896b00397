using System.IO.Compression;
using System.Text.Json.Nodes;
using System.Threading;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>From the controls of <c>watch</c> to scenario text and results, without a server.</summary>
public sealed class LiveSessionTests
{
    private const string Head = """
        format: 2
        x-few: &few { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
        x-slow: &slow { flags: --hotstuff-min-timeout=3s, constants: { KP: 1.5 } }
        scenarios:
          - name: tiny
            question: "Does it run: yes # or no?"
            profile: mainnet-2024
            nodes: *few
            epoch: { views: 60, target-duration: 48s }
            seeds: 1..3
            duration: { epochs: 1 }

        """;

    private const string Study = """
        format: 2
        scenarios:
          - name: study
            question: How often do nodes diverge?
            profile: mainnet-2025
            nodes: { consensus: 8, collection: 2, execution: 6, verification: 5, access: 2 }
            seeds: 1..2
            upgrade-study: { restores: { every: 15m, backup-age: 1m..4m } }
        """;

    private const string Map = "map: { x: { name: off, share: [0%, 20%], fault: { crash: { role: consensus }, "
        + "during: 0s.. } }, outcome: { metric: epoch-end-error, within: 1s }, y: ";

    private static readonly Selection All = new(null, null, null);

    [TestCase("", "base candidate")]
    [TestCase("sets: []", "base candidate")]
    [TestCase("sets: { name: only }", "only candidate")]
    [TestCase("sets: [ { <<: *slow, name: slow }, { name: candidate } ]", "slow candidate candidate-2")]
    [TestCase("sweep: { target-view-time: [700ms, 800ms] }", "700ms 800ms candidate")]
    [TestCase("sets: [ { name: a } ]|sweep: { hotstuff-min-timeout: [2s] }", "a candidate 2s")]
    [TestCase("conditions: [ { name: late, epoch: { behind-schedule: 5s } } ]", "base candidate")]
    [TestCase("sets: [ { name: a } ]|decides: [finality-p50]|tune: { runs: 3000, ranges: { KI: 0.01..1 } }",
        "a candidate")]
    public void A_candidate_is_the_first_set_with_one_change_and_the_other_runs_stay(string keys, string sets)
    {
        using LiveSession session = Open(With(keys));
        LiveDraft before = session.State.Draft!;
        session.Set("KI", "0.06");

        LiveDraft draft = Valid(session);
        var read = ScenarioFile.Of("download.yaml", draft.Text);
        Assert.That(string.Join(' ', read.Scenarios[0].Sets.Select(set => set.Name)), Is.EqualTo(sets));
        Assert.That(read.Scenarios[0].Question, Is.EqualTo("Does it run: yes # or no?"));
        Assert.That(read.Scenarios[0].Tune, Is.Null, "'run' would search instead");
        Assert.That(Plan.Of(read).Select(run => run.Id), Is.EqualTo(draft.Plan.Select(run => run.Id)));
        Assert.That(draft.Plan.Where(run => !draft.Candidate!.HasName(run.Set.Name)).Select(run => run.Id),
            Is.EqualTo(before.Plan.Select(run => run.Id)));
        var first = before.Scenario.Sets[0].Parameters;
        Assert.That(draft.CurrentValues.Set.Parameters,
            Is.EqualTo(first with { CruiseControl = first.CruiseControl with { Ki = 0.06 } }));
    }

    private static IEnumerable<string> Examples => Directory
        .EnumerateFiles(Path.Combine(Repository.Root, "Scenarios", "Templates"), "*.yaml")
        .Select(path => Path.GetRelativePath(Repository.Root, path)).Order(StringComparer.Ordinal);

    [TestCaseSource(nameof(Examples))]
    public void Writing_an_example_again_keeps_its_runs(string path)
    {
        using LiveSession session = new();
        session.Load(() => ScenarioFile.Load(Path.Combine(Repository.Root, path)), All);
        Valid(session);
        foreach (LiveScenario scenario in session.State.Scenarios)
        {
            LiveDraft original = scenario.Draft(new LiveEdits());
            (string id, string value) = original.Scenario.HasOrderings
                ? ("upgrade-study.change.release", "patch")
                : scenario.IsStudy ? ("never", "7%") : ("hotstuff-min-timeout", "2345ms");
            LiveControl control = scenario.Controls.First(liveControl => liveControl.Id == id);
            LiveDraft edited = scenario.Draft(new LiveEdits().With(control, value));
            Assert.That(edited.IsChanged(control), scenario.Name);
            Assert.That(() => LiveJson.Serialize(session.State with { Scenario = scenario, Draft = edited }, 0),
                Throws.Nothing);
            if (scenario.AddsSets) Assert.That(FirstSeed(original), Is.SubsetOf(FirstSeed(edited)), scenario.Name);
        }

        static IEnumerable<string> FirstSeed(LiveDraft draft) =>
            draft.Plan.Where(run => run.Spec.Seed == draft.Scenario.Seeds[0]).Select(run => run.Id);
    }

    [Test]
    public void Controls_show_effective_values_and_relative_durations_follow()
    {
        using LiveSession session = Open(With("parameters: { cruise-ctl-max-view-duration: target-view-time + 110ms }"
            + "|faults: [ { crash: { role: consensus, share: 30% }, during: 0s.. } ]"
            + "|sets: [ { name: a }, { <<: *slow, name: slow } ]"));
        session.StartAt("slow");
        Assert.That(Values(session), Does.StartWith("1.5|0.6|3|800ms|125ms|910ms|3000ms|30%|"));
        session.Set("target-view-time", "0.6 s");
        session.Set("offline", "1");
        Assert.That(Values(session), Does.StartWith("1.5|0.6|3|600ms|125ms|710ms|3000ms|15%|"));
        Assert.That(Valid(session).Scenario.Faults, Has.Count.EqualTo(1));
        Assert.That(Valid(session).Scenario.Question,
            Is.EqualTo("Does it run: yes # or no? (Changed: Nodes always offline 15% instead of 30%.)"));
        session.Set("offline", "30%");
        Assert.That(Valid(session).Scenario.Question, Is.EqualTo("Does it run: yes # or no?"));
        session.Set("offline", "0");
        Assert.That(Valid(session).Scenario.Faults, Is.Empty);
    }

    [Test]
    public void A_candidate_back_at_its_start_is_none()
    {
        using LiveSession session = Open(With(""));
        session.Set("KI", "0.06");
        session.Set("KI", "0,6");
        Assert.That(Valid(session), Has.Property(nameof(LiveDraft.Text)).EqualTo(With("")));
    }

    [TestCase("KI", "fast", "'fast'")]
    [TestCase("KI", "1001", "-1000 to 1000")]
    [TestCase("KI", "1 }, profile: other.yaml, x: {", "other.yaml")]
    [TestCase("offline", "8", "only 7 nodes match")]
    [TestCase("target-view-time", "810ms", "whole seconds")]
    [TestCase("cruise-ctl-min-view-duration", "2s", "cruise-ctl-max-view-duration is 910ms")]
    [TestCase("cruise-ctl-max-view-duration", "2h", "at most 1m")]
    public void An_invalid_value_is_blamed_even_after_other_changes(string control, string value, string message)
    {
        using LiveSession session = Open(With(""));
        session.Set(control, value);
        session.Set("KD", "2");
        Assert.That(session.State.IsValid, Is.False);
        Assert.That(session.State.ControlError!.Control!.Id, Is.EqualTo(control));
        Assert.That(session.State.ControlError.Message, Does.Contain(message));
        Assert.That(session.State.ControlError.Message.Contains(session.State.Scenario!.FileName),
            Is.False, "a place in the generated text means nothing to the user");
        session.Set(control, "");
        Assert.That(Valid(session).CurrentValues.Set.Parameters.CruiseControl.Kd, Is.EqualTo(2));
    }

    [TestCase("parameters: { cruise-ctl-enabled: false }", "KI")]
    [TestCase("sets: [ { name: a } ]|" + Map + "{ name: set, sets: [a] } }", "offline")]
    public void A_control_that_cannot_apply_says_why(string keys, string control)
    {
        using LiveSession session = Open(With(keys));
        session.Set(control, "1");
        Assert.That(session.State.ControlError!.Message,
            Is.EqualTo(session.State.ControlError.Control!.WhyDisabled(session.State.Draft!.InitialValues)));
    }

    [Test]
    public void A_map_gets_a_row_for_the_candidate_or_has_its_only_set_changed()
    {
        using LiveSession rows = Open(With("sets: [ { name: a } ]|" + Map + "{ name: set, sets: [a] } }"));
        rows.Set("KI", "0.06");
        Assert.That(Gains(rows), Is.EqualTo((double[])[0.6, 0.6, 0.06, 0.06]));
        using LiveSession liveSession = Open(With(
            Map + "{ name: paused, share: [0%], fault: { pause: { role: consensus }, during: 5s..6s } } }"));
        liveSession.Set("KI", "0.06");
        Assert.That(Gains(liveSession), Is.EqualTo((double[])[0.06, 0.06]));
        Assert.That(liveSession.Pin, Throws.TypeOf<ScenarioException>());

        static IEnumerable<double> Gains(LiveSession session) =>
            Valid(session).Scenario.Sets.Select(set => set.Parameters.CruiseControl.Ki);
    }

    [Test]
    public void Edits_stay_with_their_scenario_through_saves_and_errors()
    {
        string two = With("") + Study[Study.IndexOf("  - name", StringComparison.Ordinal)..];
        using LiveSession session = Open(two);
        session.Set("KI", "0.06");
        session.Pin();
        session.Set("KD", "1");
        session.Select("study");
        Assert.That(Valid(session).IsOriginal);
        session.Load(() => ScenarioFile.Of("s.yaml", "format: 2"), All);
        Assert.That(session.State.IsValid, Is.False);
        session.Load(() => ScenarioFile.Of("s.yaml", two.Replace("1..3", "1..4")), All);
        session.Select("tiny");
        Scenario scenario = Valid(session).File.Scenarios.Single();
        Assert.That(scenario.Seeds, Has.Count.EqualTo(4));
        Assert.That(scenario.Sets.Select(set => (set.Parameters.CruiseControl.Ki, set.Parameters.CruiseControl.Kd)),
            Is.EqualTo(((double, double)[])[(0.6, 3), (0.06, 3), (0.06, 1)]));
    }

    [Test]
    public void The_download_names_the_files_that_it_needs()
    {
        using Tiny tiny = new(With("").Replace("*few", "nodes.csv"));
        File.WriteAllText(tiny.PathOf("nodes.csv"), "id,role,weight,region\n"
            + string.Concat("abcd".Select(name => $"{name},consensus,100,us-east-1\n")));
        using LiveSession session = new();
        session.Load(() => ScenarioFile.Load(tiny.Scenario), All);
        session.Set("KI", "0.06");
        Assert.That(Valid(session).ReferencedFiles, Is.EqualTo((string[])["nodes.csv"]));
        Assert.That(Valid(session).Text.TrimEnd().Split('\n')[^1], Does.StartWith("#").And.EndWith("nodes.csv"));
    }

    [Test]
    public void Copied_flags_give_the_same_parameters_and_name_the_gains_apart()
    {
        using LiveSession session = Open(With(""));
        session.Set("hotstuff-min-timeout", "1500ms");
        var parameters = Valid(session).CurrentValues.Set.Parameters;
        session.Set("KI", "0.06");
        string flags = CopiedFlags.Format(Valid(session).Scenario, Valid(session).CurrentValues.Set);
        Assert.That(ScenarioFile.Of("s.yaml", With($"parameters: {{ flags: {Quote.Yaml(flags)} }}"))
            .Scenarios[0].Sets[0].Parameters, Is.EqualTo(parameters));
        Assert.That(flags.Split('\n')[^2], Does.StartWith("#").And.Contain("KI=0.06 (default 0.6)"));
    }

    [Test]
    public void The_screen_is_the_result_of_the_download_and_no_run_is_repeated()
    {
        using Tiny tiny = new(With("conditions: [ { name: late, epoch: { behind-schedule: 5s } } ]"));
        using LiveSession session = Open(File.ReadAllText(tiny.Scenario));
        MemoryRuns records = RecordsOf(tiny);
        session.Set("KI", "0.2");
        LiveScreen last = Show(session, records, tiny)[^1];
        Assert.That(last.Seeds, Is.EqualTo(last.TotalSeeds));
        Assert.That((records.SimulatedCount, tiny.Records().Count), Is.EqualTo((12, 6)),
            "only the file's runs are stored");
        session.Set("KI", "0.06");
        List<LiveScreen> screens = Show(session, records, tiny);
        Assert.That(screens.Select(screen => (screen.Result.Seeds, screen.Result.Runs)),
            Is.EqualTo(screens.Select(screen => (screen.Seeds, 4 * screen.Seeds))), "seeds are whole");
        session.Pin();
        LiveScreen pinned = Show(session, records, tiny).Single();
        Assert.That((records.SimulatedCount, session.State.TriedHashes.Count), Is.EqualTo((18, 2)));
        FileResult expected = Simulate.Yaml(Valid(session).Text);
        Assert.That(ResultJson.Of(expected with { Scenarios = [pinned.Result] }), Is.EqualTo(ResultJson.Of(expected)));
    }

    [Test]
    public void A_halt_is_in_the_first_result()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(With(""));
        session.Set("offline", "3");
        Assert.That(Show(session, RecordsOf(tiny), tiny)[0].Result.Problems.Select(problem => problem.Kind),
            Has.Some.AnyOf(ProblemKind.Halt, ProblemKind.Stall));
    }

    [Test]
    public void A_change_cancels_the_work_before_it_whose_results_never_become_current()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(With(""));
        MemoryRuns records = RecordsOf(tiny);
        LiveScreen screen = Show(session, records, tiny)[^1];
        Assert.That(session.State.HasCurrentResult);
        session.Set("KI", "0.2");
        LiveState stale = session.State;
        session.Set("KI", "0.1");
        session.ShowProgress(stale.Generation, new LiveProgress(1, 0), screen);
        Assert.That((session.State.HasCurrentResult, session.State.TriedHashes.Count), Is.EqualTo((false, 0)));

        session.Load(() => ScenarioFile.Of("s.yaml", With("").Replace("60, target-duration: 48s",
            "1000000, target-view-time: 800ms")), All);
        stale = session.State;
        Assert.That(() => new LiveStudy(stale.Scenario!, stale.Draft!, records, OptionsOf(tiny))
            .Run((_, _) => session.Reset(), stale.OutdatedToken), Throws.InstanceOf<OperationCanceledException>());
        Assert.That(records.SimulatedCount, Is.Zero, "the run of a million views did not finish");
    }

    [Test]
    public void Each_confirmation_has_seeds_of_its_own_and_a_change_returns_to_those_of_the_file()
    {
        using LiveSession session = Open(With("").Replace("1..3", "[5, 1001, 2003]"));
        List<ulong> used = [.. Valid(session).Scenario.Seeds];
        foreach (string gain in (string[])["0.1", "0.2", "0.3"])
        {
            session.Set("KI", gain);
            Assert.That(Valid(session).Scenario.Seeds, Is.EqualTo(used[..3]));
            session.Confirm();
            used.AddRange(ScenarioFile.Of("download.yaml", Valid(session).Text).Scenarios[0].Seeds);
        }

        Assert.That(used, Is.Unique.And.Count.EqualTo(12));
    }

    [Test]
    public void A_confirmation_of_screened_seeds_keeps_the_size_of_the_study()
    {
        using LiveSession session = Open(Study.Replace("every: 15m, backup-age: 1m..4m }",
            "every: 20h }, rare-cause: { event: restore }"));
        IReadOnlyList<ulong> before = Valid(session).Scenario.Seeds;
        session.Confirm();
        Assert.That(Valid(session).Scenario.Seeds.Except(before).Count(), Is.EqualTo(before.Count));
    }

    [Test]
    public void Only_an_edited_set_gets_a_line_above_the_answer()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(With("sets: [ { name: a }, { name: b } ]|decides: [finality-p50]"));
        session.Set("target-view-time", "900ms");
        session.Pin();
        string pin = session.State.Edits.Pins[0].Name;
        Assert.That(EditLines(Show(session, RecordsOf(tiny), tiny)[^1]), Has.One.StartsWith($"{pin} vs a: "));
        session.StartAt("b");
        Assert.That(EditLines(Show(session, RecordsOf(tiny), tiny)[^1]), Is.Empty);
    }

    [Test, Long]
    public void Any_typed_text_gives_a_draft_or_a_message_beside_its_control()
    {
        string[] parts = ["0", "1", "9", ".", ",", " ", "%", "ms", "s", "h", "e99", "-", "[", "]", "{", ": ", "#", "'",
            "\"", "*few", "null", "~", "none", "rest", "hcu", "../a.csv", "\\", "target-view-time + ", "٣", "NaN"];
        Random random = new(44);
        foreach (string text in (string[])[With(""), Study])
        {
            using LiveSession session = Open(text);
            IReadOnlyList<LiveControl> controls = session.State.Scenario!.Controls;
            for (int i = 0; i < Sizes.Of(2 * controls.Count, full: 150); i++)
            {
                LiveControl control = controls[i % controls.Count];
                string value = string.Concat(random.GetItems(parts, random.Next(1, 4)));
                session.Set(control.Id, value);
                Assert.That(session.State.IsValid || session.State.ControlError!.Control == control, value);
                Assert.That(() => LiveJson.Serialize(session.State, 0), Throws.Nothing, value);
                session.Reset();
            }
        }
    }

    internal static string[] EditLines(LiveScreen screen) =>
        [.. Unpack(screen)["parts"]!["edit"]!.AsArray().Select(line => (string)line!)];

    internal static JsonNode Unpack(LiveScreen screen)
    {
        var block = (string)JsonNode.Parse(screen.Data)![0]!["data"]!;
        using ZLibStream json = new(new MemoryStream(Convert.FromBase64String(block)), CompressionMode.Decompress);
        return JsonNode.Parse(json)!;
    }

    internal static string With(string keys) =>
        Head + string.Concat(keys.Split('|').Where(key => key.Length > 0).Select(key => $"    {key}\n"));

    internal static LiveSession Open(string text)
    {
        LiveSession session = new();
        Reload(session, text);
        Valid(session);
        return session;
    }

    internal static void Reload(LiveSession session, string text) =>
        session.Load(() => ScenarioFile.Of("s.yaml", text), All);

    internal static LiveDraft Valid(LiveSession session)
    {
        Assert.That(session.State.FileError ?? session.State.ControlError?.Message, Is.Null);
        return session.State.Draft!;
    }

    internal static string Values(LiveSession session) =>
        string
            .Join('|', session.State.Scenario!.Controls.Select(control => control.Read(Valid(session).CurrentValues)));

    internal static MemoryRuns RecordsOf(Tiny tiny) =>
        new(OptionsOf(tiny).Workers, RecordStore.In(tiny.Results, Assert.Fail));

    private static RunOptions OptionsOf(Tiny tiny) =>
        new(tiny.Scenario, All, tiny.Results, 1, IsFresh: false, ChecksInvariants: true);

    internal static List<LiveScreen> Show(LiveSession session, MemoryRuns records, Tiny tiny)
    {
        LiveState state = session.State;
        List<LiveScreen> screens = [];
        new LiveStudy(state.Scenario!, Valid(session), records, OptionsOf(tiny)).Run((progress, screen) =>
        {
            session.ShowProgress(state.Generation, progress, screen);
            if (screen is not null) screens.Add(screen);
        }, CancellationToken.None);
        return screens;
    }
}
