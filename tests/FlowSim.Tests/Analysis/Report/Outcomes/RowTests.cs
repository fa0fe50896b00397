using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>The rows that a table has without asking.</summary>
public sealed class RowTests
{
    private const string Roles = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";

    [Test]
    public void Seals_without_approvals_are_shown_if_they_are_the_majority()
    {
        ScenarioResult result = Run(Roles, "duration: 100s",
            "faults: [{ partition: [{ role: execution }, { role: verification }], during: 10s..80s }]");
        Assert.That(result.Outcomes[0].SealsMostlyUnverified, Is.True);
        Assert.That(result.Screen().RowOf("seals-without-approvals").Cells[0].Value!.Value, Is.InRange(90, 120));
    }

    [Test]
    public void The_usual_seals_without_approvals_are_a_detail()
    {
        Row row = Run("nodes: { consensus: 7, collection: 1, execution: 3, verification: 3, access: 1 }",
            "duration: 60s").Whole().RowOf("seals-without-approvals");
        Assert.That(row.Kind, Is.EqualTo(RowKind.Detail));
        Assert.That(row.Cells[0].Value!.Value, Is.InRange(15, 35));
    }

    [Test]
    public void A_gap_in_execution_does_not_say_that_every_node_stopped() => Assert.That(
        Run(Roles, "duration: 70s", "faults: [{ crash: { role: execution, count: 2 }, during: 10s..40s }]")
            .Screen().RowOf("gap:execution").Label,
        Is.EqualTo("Longest gap in sealable execution"));

    [Test]
    public void A_disturbed_schedule_has_the_size_of_its_error() => Assert.That(
        Run("nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }", "duration: 3m",
            "set-config: [{ at: 20s, values: { cruise-ctl-enabled: false } }, "
            + "{ at: 50s, values: { cruise-ctl-enabled: true } }]")
            .Screen().RowOf("schedule-error").Cells[0].Value!.Value,
        Is.InRange(35, 40));

    [Test]
    public void Compared_sets_have_their_latency_and_lost_views_even_if_these_are_equal() => Assert.That(
        Run("sets: [{ name: a }, { name: b, hotstuff-min-timeout: 2s }]").Screen().Rows.Select(row => row.Code),
        Is.SupersetOf(["median-latency", "lost-views:outcome"]));

    [Test]
    public void The_count_of_halts_denies_no_other_stall_until_the_end()
    {
        Row row = Run("nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }",
            "seeds: 1..3, duration: 150s, epoch: { views: 200, target-view-time: 800ms }",
            "sets: [{ name: c, hotstuff-min-timeout: 60s }]",
            "faults: [{ crash: { role: consensus, count: 3 }, during: 10s..90s }]").Screen().RowOf("halt");
        Assert.That((row.Label, row.Cells[0].Text), Is.EqualTo(("Finalization halted, but may resume", "1 of 3")));
    }

    [Test, Long]
    public void A_median_recovery_counts_the_runs_that_had_not_recovered()
    {
        string[] roles = ["consensus", "collection", "execution", "verification", "access"];
        IEnumerable<string> crashes =
            roles.Select(role => $"{{ crash: {{ role: {role}, count: 1 }}, during: 50s..70s }}");
        ScenarioResult result = Run("nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }",
            "pipeline: { clusters: 1, workload: { rate: 3 }, switches: { ledger: service } }",
            "seeds: 1..5, duration: 3m", $"faults: [{string.Join(", ", crashes)}]");
        Assert.That(result.Whole().RowOf("schedule-recovery").Cells[0].Text, Is.EqualTo("17 s, 2 of 5 unrecovered"));
    }

    [Test, Long]
    public void A_drift_that_other_runs_make_up_is_still_counted() => Assert.That(
        OnMainnet("nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }",
            "seeds: 17..22, duration: 5m", "faults: [{ crash: { role: consensus, count: 2 }, during: 0s.. }]",
            "sets: [{ name: shipped }, { name: fast, epoch: { target-view-time: 300ms } }]")
            .Screen().RowOf("off-schedule").Texts(),
        Is.EqualTo(["not on average (1 of 6)", "6 of 6"]));

    [Test, Long]
    public void A_limit_that_is_met_by_design_has_no_interval()
    {
        Table table = OnMainnet(Roles, "seeds: 1..2, pipeline: { workload: { rate: 0.5 } }",
            "limits: [{ metric: diverged-execution-share, max: 5% }]",
            "upgrade-study: { strategies: [protocol-version], rollout: { waves: 1, over: 60s } }").Whole();
        Assert.That(RowLines.Of(table.RowOf("limits:0"), table).Last().Cells[0].Text, Does.EndWith("by design"));
    }

    private static ScenarioResult OnMainnet(params string[] keys) => Simulate.Yaml(
        $"{{ format: 2, scenarios: [{{ name: s, question: Why, profile: mainnet-2026, {string.Join(", ", keys)} }}] }}")
        .Scenarios[0];

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
