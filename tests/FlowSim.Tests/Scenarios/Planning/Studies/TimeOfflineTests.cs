using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>How a study plans the time offline of its <c>restarts</c>.</summary>
public sealed class TimeOfflineTests
{
    private const string One = "of: { role: execution, count: 1 }";
    private const string Once = $"restarts: {{ every: upgrade, for: 1h, {One} }}";
    private const string Upgraded = $"restarts: {{ every: upgrade, for: 1h, {One}, returns-with: new-image }}";
    private const string Daily = $"restarts: {{ every: 1d, for: 1h, {One} }}";
    private const string DailyUpgraded = $"restarts: {{ every: 1d, for: 1h, {One}, returns-with: new-image }}";
    private const string MinuteToDay = "sweep: { offline-for: [1m, 10m, 1h, 6h, 1d] }";

    /// <summary>A minute is 75 blocks, a day is 144 times ten minutes, and a wave of 16 h is 96 times that.</summary>
    [TestCase(Once, 75)]
    [TestCase($"{Once}, rollout: {{ over: 3m }}", 75)]
    [TestCase($"{Once}, rollout: {{ over: 2h }}", 75)]
    [TestCase($"{Once}, rollout: {{ over: 2d }}", 75)]
    [TestCase($"{Once}, verifiers: by-operator, drain: {{ window: 10s }}, real-time: around-height", 75)]
    [TestCase(Daily, 144)]
    [TestCase($"{Daily}, rollout: {{ over: 2d }}, joiners: {{}}", 96)]
    public void A_short_time_leaves_the_long_ones_compressed_and_each_keeps_its_scale(string study, int factor)
    {
        IReadOnlyList<PlannedRun> runs = Runs($"strategies: hcu, {study}", MinuteToDay);
        Assert.That(runs[0].Scenario.Compression!.Factor, Is.EqualTo(factor));
        Assert.That(runs.Select(run => RestartsOf(run).Lasting!.Value.TotalSeconds * factor),
            Is.EqualTo((double[])[60, 600, 3_600, 21_600, 86_400]).Within(1e-6));
        Assert.That(runs[0].End.TotalSeconds, Is.LessThan(2 * 3_600), "a day is not simulated as a day");
    }

    [TestCase(Upgraded, MinuteToDay, "diverged-per-exposed-start")]
    [TestCase(Once, MinuteToDay, "diverged-execution-share")]
    [TestCase($"{Upgraded}, max-version: true", MinuteToDay, "diverged-execution-share")]
    [TestCase(DailyUpgraded, MinuteToDay, "diverged-execution-share")]
    [TestCase(Upgraded, "sweep: { upgrade-study.restarts.of.count: [1, 2] }", "diverged-execution-share")]
    public void The_risk_decides_only_if_all_sets_have_the_same_exposed_starts(string study, string sweep, string main)
    {
        Assert.That(Runs($"strategies: hcu, {study}", sweep)[0].Scenario.Criteria.Decides,
            Is.EqualTo((string[])[main, "halted"]));
    }

    [Test]
    public void A_time_under_a_minute_lowers_the_factor_no_further_and_is_named()
    {
        IReadOnlyList<PlannedRun> runs = Runs($"strategies: hcu, {Once}", "sweep: { offline-for: [5s, 1d] }");
        Assert.That(runs[0].Scenario.Compression!.Factor, Is.EqualTo(75));
        Assert.That(Warnings(runs), Has.One.Contains("offline for 5 s misses one block or none"));
    }

    [TestCase("strategies: [hcu, rolling]", "write 'over: 38h' or more", "rollout: { over: 38h }")]
    [TestCase("strategies: hcu, joiners: {}", "write 'over: 38h' or more", "rollout: { over: 38h }")]
    [TestCase("strategies: hcu, early: { execution: 1 }", "write 'time-compression: 1'", "time-compression: 1")]
    public void A_day_that_cannot_be_compressed_is_refused_with_an_edit_that_works(
        string study, string advice, string edit)
    {
        Assert.That(Mistake($"{study}, {Once}", MinuteToDay), Does.Contain(advice));
        Assert.That(Runs($"{study}, {Once}, {edit}", MinuteToDay), Is.Not.Empty);
    }

    [Test]
    public void One_message_names_every_edit()
    {
        Assert.That(
            Mistake($"strategies: hcu, restarts: {{ for: 1d, {One} }}, rollout: {{ staged: 1m }}, "
                + "real-time: throughout"),
            Does.Contain("remove 'staged'").And.Contain("every: upgrade").And.Contain("remove 'real-time'"));
        Assert.That(Runs($"strategies: hcu, restarts: {{ every: upgrade, for: 1d, {One} }}"), Is.Not.Empty);
    }

    [TestCase("restarts: { every: upgrade, for: 1m }", "needs 'for' and 'of'")]
    [TestCase($"restarts: {{ every: upgrade, {One} }}", "needs 'for' and 'of'")]
    [TestCase("restarts: { every: once }", "write a duration such as 30m, or 'upgrade'")]
    [TestCase("restarts: { for: [1m, 1h] }", "write 'sweep: { offline-for: [1m, 1h] }'")]
    [TestCase("restarts: { returns-with: old-image }", "'image-on-disk' for the old one")]
    [TestCase("restarts: { of: { role: execution, count: 9 } }", "only 4 nodes match")]
    [TestCase($"{Daily}, rare-cause: unsafe-orderings", "cannot with 'for' or 'of'")]
    [TestCase($"restarts: {{ every: 90d, {One} }}, rare-cause: {{ event: restart }}", "cannot with 'for' or 'of'")]
    [TestCase($"{Once}, recovery: runbook", "time compression shortens the time offline")]
    public void What_cannot_be_simulated_is_refused(string study, string words) =>
        Assert.That(Mistake($"strategies: hcu, {study}"), Does.Contain(words));

    [TestCase(DailyUpgraded, "offline at the activation in only 1 of 25 runs")]
    [TestCase("restarts: { every: 10m, for: 10m }", "50% of the consensus nodes are offline")]
    [TestCase("restarts: { every: upgrade, for: 1m, of: { role: consensus, count: 2 } }", "40% of the consensus nodes")]
    [TestCase("restarts: { every: 1h, returns-with: new-image }", ".returns-with' (new-image) has no effect")]
    public void A_study_that_would_miss_the_question_gets_a_note(string study, string words) =>
        Assert.That(Warnings(Runs($"strategies: hcu, {study}")), Has.One.Contains(words));

    [Test]
    public void Restarts_without_a_rate_keep_the_usual_one_and_say_so([Values("hcu", "rolling")] string strategy)
    {
        IReadOnlyList<PlannedRun> With(string restarts) => Runs($"strategies: {strategy}",
            $"sets: [ {{ name: plain }}, {{ name: careful, upgrade-study: {{ restarts: {{ {restarts} }} }} }} ]");
        IReadOnlyList<PlannedRun> runs = With("returns-with: image-on-disk");

        Assert.That(runs[1].InputHash, Is.EqualTo(With("every: 30m")[1].InputHash).And.Not.EqualTo(runs[0].InputHash));
        Assert.That(Warnings(runs), Has.One.Contains("every node every 30 min").And.None.Contains("no effect"));
    }

    [TestCase(Once, "old")]
    [TestCase(Upgraded, "new")]
    public void The_usual_study_has_no_note_and_states_what_it_assumes(string outage, string image)
    {
        IReadOnlyList<PlannedRun> runs =
            Runs($"strategies: hcu, change: {{ chunks-affected: 0.001% }}, {outage}", MinuteToDay, "seeds: 1..8");
        Assert.That(Warnings(runs), Is.Empty);
        Assert.That(runs[0].Scenario.Study!.Assumptions,
            Has.One.Match("1 min .* 24 h takes 1 execution node offline once"));
        Assert.That(AssumedValues.In(runs).Select(value => value.Clause),
            Has.One.EndsWith($"returns with the {image} image"));
    }

    [Test]
    public void A_short_backup_age_that_slows_a_sweep_is_named_and_changes_no_run()
    {
        const string Study = "strategies: hcu, rollout: { over: 2d }, restores: { every: 30d }";
        IReadOnlyList<PlannedRun> runs = Runs(Study, "sweep: { backup-age: [1m, 1h, 1d] }");
        Assert.That(runs[0].Scenario.Compression, Is.Null);
        Assert.That(Warnings(runs), Has.One.Contains("'1m' allows 1 where '1d' allows 96").And.Contains("offline-for"));
        Assert.That(Warnings(Runs(Study, "sweep: { backup-age: [6h, 1d] }", "seeds: 1..8")), Is.Empty);
    }

    /// <summary>Both sweeps have the factor 96, which the waves set.</summary>
    [Test]
    public void Events_and_bugs_cover_the_same_period_whatever_the_longest_time()
    {
        const string Study = $"strategies: hcu, {Daily}, rollout: {{ over: 2d }}, "
            + "restores: { every: 9d, backup-age: 1d }, change: { bug: { chunks-affected: 0.001% } }";
        double[] Periods(string sweep)
        {
            PlannedRun run = Runs(Study, $"sweep: {{ offline-for: {sweep} }}")[0];
            UpgradeSpec upgrade = run.Spec.Upgrade!;
            SimTime from = run.Scenario.DivergenceWindow!.From;
            return
            [
                (run.Scenario.Study!.Activation - from).TotalSeconds,
                (RestartsOf(run).During.Until - from).TotalSeconds,
                (upgrade.Operators.Restores!.During.Until - from).TotalSeconds,
                upgrade.Images[1].Bugs[0].Below!.Value.Value - ActivationOf(run),
            ];
        }

        Assert.That(Periods("[1m, 1d]"), Is.EqualTo(Periods("[1m, 2m]")).Within(1));
    }

    [TestCase("")]
    [TestCase("divergence-window: 0s..5d")]
    public void The_window_holds_the_return_of_the_last_node_to_go_offline(string window)
    {
        PlannedRun run = Runs($"strategies: hcu, {Daily}", MinuteToDay, window)[^1];
        SimTime back = RestartsOf(run).During.Until + RestartsOf(run).Lasting!.Value;
        DivergenceWindow followed = run.Scenario.DivergenceWindow!.Overtime ?? run.Scenario.DivergenceWindow;
        Assert.That(followed.Until, Is.GreaterThan(back + DivergenceWindow.FollowUp));
        Assert.That(run.End, Is.GreaterThan(followed.Until));
    }

    [TestCase($"strategies: [hcu, rolling, protocol-version], {Once}, rollout: {{ over: 4h }}", "")]
    [TestCase($"strategies: hcu, {Daily}", MinuteToDay)]
    [TestCase($"strategies: hcu, restarts: {{ {One} }}", "sets: [ { name: a }, { name: b, upgrade-study: "
        + "{ restarts: { for: 2m, of: { count: 2 } } } } ]")]
    public void The_expanded_file_has_the_same_runs(string study, string key)
    {
        var file = ScenarioFile.Of("s.yaml", Text(study, key));
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios)))
            .Select(run => run.InputHash), Is.EqualTo(Plan.Of(file).Select(run => run.InputHash)));
    }

    [Test]
    public void A_condition_has_its_own_time_within_the_common_schedule()
    {
        IReadOnlyList<PlannedRun> runs = Runs($"strategies: hcu, {Once}",
            "conditions: [ { name: day, upgrade-study: { restarts: { for: 1d } } } ]");
        Assert.That(runs.Select(run => RestartsOf(run).Lasting!.Value.TotalSeconds), Is.EqualTo([25, 600]));
        Assert.That(runs.Select(run => run.Scenario.DivergenceWindow).Distinct().Count(), Is.EqualTo(1));
    }

    [TestCase("restarts: { every: 1d }", "", 1)]
    [TestCase($"restarts: {{ every: 1d, {One} }}", "", 0)]
    [TestCase("restarts: { every: 1d }", "sweep: { offline-for: [none, 1m] }", 0)]
    public void The_estimate_from_the_schedule_leaves_them_out(string restarts, string key, int arms) => Assert.That(
        Runs($"strategies: hcu, rollout: {{ staged: 1m }}, {restarts}", key)[0].Scenario.Study!.EstimatedArms,
        Has.Count.EqualTo(arms));

    [TestCase("", "offline-for=6m", "offline-for=10h")]
    [TestCase("sweep: { offline-for: [1m, 1h] }", "offline-for=x0.1", "offline-for=x10")]
    public void Sensitivity_varies_the_time_but_no_rate_of_a_single_outage(string key, params string[] variants)
    {
        var file = ScenarioFile.Of("s.yaml", Text($"strategies: hcu, {Once}", key));
        Assert.That(InputSensitivity.Of(file, file.Scenarios[0])!.Result.Simulated.Where(name =>
            name.StartsWith("offline-for", StringComparison.Ordinal)
            || name.StartsWith("restart-rate", StringComparison.Ordinal)), Is.EqualTo(variants));
    }

    [TestCase("outages.for")]
    public void A_sweep_of_outages_points_to_the_time_offline(string key) => Assert.That(
        Mistake("", $"sweep: {{ {key}: [1m, 1h] }}"), Does.Contain("sweep 'offline-for'").And.Not.Contain("recovery"));

    private static RestartPlan RestartsOf(PlannedRun run) => run.Spec.Upgrade!.Operators.Restarts!;

    private static string Mistake(string study, params string[] keys) =>
        Assert.Throws<ScenarioException>(() => Runs(study, keys))!.Message;
}
