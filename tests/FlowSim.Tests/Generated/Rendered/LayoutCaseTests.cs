using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Generated;

/// <summary>Small studies whose answers could easily hide or miscount a problem.</summary>
[Long]
public sealed class LayoutCaseTests
{
    private const string Consensus = "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string Pipeline = "nodes: { consensus: 4, collection: 2, execution: 3, verification: 6, access: 1 }";
    private const string Epoch = "epoch: { views: 10000, target-view-time: 800ms }";
    private const string Idle = "pipeline: { workload: { rate: 0 } }";

    private const string Rejoin = "rollout: { waves: 1, over: 1m }, drain: { window: 10s }, "
        + "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image }";

    /// <summary>Every set stalls. Only rolling halts, and only under hcu does the rejoining node diverge.</summary>
    private static readonly Lazy<Answered> Rejoins = new(() => Run(Network, AnyStudy.Verified, "seeds: 1..3",
        "decides: [diverged-per-rejoin, diverged-per-node-upgrade]", "divergence-window: 46s..370s",
        "upgrade-study: { strategies: [hcu, protocol-version, rolling], "
            + $"change: {{ chunks-affected: 5% }}, {Rejoin} }}",
        "faults: [{ pause: { role: consensus, count: 2 }, during: 280s..345s }]"));

    [Test]
    public void A_halt_hides_no_other_problem_and_its_lower_bound_is_explained()
    {
        Answered answer = Run(Network, "seeds: 1..2", "upgrade-study: { strategies: [protocol-version, rolling], "
            + "change: { chunks-affected: 100% }, rollout: { waves: [50%, rest], over: 1m } }");
        AnswerParts parts = answer.Parts;

        Assert.That(answer.Table.Rows.Select(row => row.Code),
            Is.SupersetOf(["halt", "unsealed-transactions", "divergence"]));
        Assert.That(answer.Table.RowOf("diverged-execution-share").Cells[1].Text, Does.StartWith("≥"));
        Assert.That(parts.Assumptions.Single().Text, Does.Contain("no bug"));
    }

    [Test]
    public void Runs_are_counted_for_each_set_and_never_summed()
    {
        Answered answer = Run(Consensus, Epoch, "seeds: 1..2", "duration: { views: 300 }",
            "decides: [wait-to-finality-p50]",
            "sweep: { cruise-ctl-max-view-duration: [400ms, 450ms, 500ms, 550ms, 600ms, 620ms, 910ms] }");

        Assert.That(Cells(answer, "off-schedule"), Is.EqualTo(Enumerable.Repeat("2", 6).Append("0")));
        Assert.That(TextSearch.Pattern(@"of (?<m>\d+) runs").Matches(answer.Text).Select(count => count.Whole("m")),
            Is.Not.Empty.And.All.EqualTo(2));
    }

    [Test]
    public void Both_sets_list_their_crash_loops_beside_another_symptom()
    {
        Assert.That(Details(Rejoins.Value).Findings, Has.Some.EndWith("[outage]"));
        Assert.That(Cells(Rejoins.Value, "crash-loop"), Is.EqualTo((string[])["3", "0", "2"]));
    }

    [Test]
    public void The_answer_of_one_run_has_the_pause_of_its_story() => Assert.That(
        InDetail(Network, Idle, "seeds: [1]", "upgrade-study: { strategies: [hcu], rollout: { waves: 1, over: 1m } }"),
        Does.Match(@"Sealing paused for (\d+) s, as planned\..* activated.* after \1 s"));

    [Test]
    public void A_planned_pause_does_not_hide_a_shorter_stall() => Assert.That(
        InDetail(Network, Idle, "seeds: [9]", "upgrade-study: { strategies: [hcu], rollout: { waves: 1, over: 1m }, "
            + "verifiers: by-operator, drain: { window: 40s }, operators: { downtime: 15s } }"),
        Does.Match(@"paused for \d+ s, as planned[^.]*\. Sealing stalled for (\d+) s.* stops for \1 s"));

    [Test]
    public void A_halting_set_does_not_lead_on_a_tie_break()
    {
        Answered answer = Rejoins.Value;

        Assert.That(Cells(answer, "halt"), Is.EqualTo((string[])["0", "0", "1"]));
        Assert.That(answer.Result.BestInFlowGo!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(answer.Parts.Answer, Has.None.Match(@"rolling( \(.*?\))? (leads|is best|diverges)|For rolling"));
        Assert.That(answer.Parts.Answer,
            Has.One.StartsWith("No verdict").And.One.Contains("rolling: sealing halted in 1 of 3 runs"));
    }

    [Test]
    public void Rolling_has_a_rate_per_rejoin_with_its_missed_blocks_but_no_verdict_in_it()
    {
        Answered answer = Rejoins.Value;
        string rolling = answer.Result.Sets[^1];

        Assert.That(
            answer.Result.Contrasts.Where(contrast => contrast.Set.Names(rolling) || contrast.Reference.Names(rolling))
            .Select(contrast => contrast.Metric), Is.Not.Empty.And.All.EqualTo("diverged-per-node-upgrade"));
        Assert.That(answer.Result.Contrasts.Select(contrast => contrast.Metric), Has.Member("diverged-per-rejoin"));
        Assert.That(answer.Result.InDetails(),
            Has.One.Match(@"not ranked.*a median of \d+ old blocks?, vs .*7\d old blocks"));
        Assert.That(answer.Table.RowOf("diverged-per-rejoin").Cells[^1].Text, Does.Match(@"\d of \d"));
    }

    [Test]
    public void A_trade_off_is_told_once()
    {
        Answered answer = Run(Consensus, "epoch: { views: 60, target-view-time: 800ms }", "duration: { epochs: 1 }",
            "warmup-views: 5", "seeds: 1..10", "decides: [wait-to-finality-p50, epoch-end-error]",
            "sets: [{ name: steady }, { name: fast, cruise-ctl-enabled: false }]");

        Assert.That(answer.Result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.TradeOff));
        foreach (string metric in (string[])["median finality", "epoch end error|epochs end"])
            Assert.That(answer.Parts.Answer, Has.One.Match(metric));
    }

    [Test]
    public void A_rare_bug_does_not_dilute_the_risk_of_a_rejoin()
    {
        Answered answer = Run(Network, Idle, "seeds: 1..2", $"upgrade-study: {{ strategies: [hcu], {Rejoin}, "
            + "change: { chunks-affected: 5%, bug: { when: cold, memory: 1, chunks-affected: 100%, share: 2%, "
            + "effect: random-result, of: { role: execution } } } }");

        Assert.That(answer.Table.RowOf("diverged-run").Texts()[0], Is.EqualTo("2 of 2"));
        Assert.That(answer.Metrics, Is.Not.Empty.And.No.Member("diverged-per-exposed-start"));
    }

    [Test]
    public void Beside_the_time_to_seal_finality_is_the_clients_median()
    {
        Answered answer = Run(Pipeline, Epoch, "seeds: [1]", "duration: 90s", "decides: [tx-seal-p50]",
            "sets: [{ name: shipped }, { name: quick, flags: --hotstuff-proposal-duration=100ms }]");
        Row finality = answer.Table.Rows.First(row => row.Label.Names("finality"));
        double?[] measured = [.. answer.Result.Samples.Select(sample => sample.Runs.Single()["tx-finality-p50"])];

        Assert.That(finality.Cells.Select(cell => cell.Value!.Value), Is.EqualTo(measured));
        Assert.That(measured[1], Is.LessThan(measured[0]!.Value));
    }

    [Test]
    public void One_run_tells_a_loss_of_under_20_percent_of_its_transactions()
    {
        Answered answer = Run(Pipeline, "seeds: [1]", "pipeline: { workload: { rate: 2 } }", "faults:",
            "  - { crash: { role: collection, count: 2 }, during: 60s..90s }",
            "  - { crash: { role: collection, count: 2 }, during: 250s..280s }",
            "upgrade-study: { strategies: [rolling], change: { chunks-affected: 0% }, "
            + "rollout: { roles: [verification] } }");
        double? lost = answer.Result.Findings.Single(finding => finding.Code is "unsealed-transactions").Evidence.Value;

        Assert.That(lost, Is.InRange(0.1, 0.2));
        Assert.That(Label(answer, "unsealed-transactions"), Does.StartWith("Transactions were not sealed"));
        Assert.That(answer.Parts.Answer, Has.One.Match(@"^\d+ of [\d,]+ transactions were refused"));
    }

    [Test]
    public void Twelve_sets_turn_the_table()
    {
        Answered answer = Run(Consensus, Epoch, "seeds: [1]", "duration: 30s", "warmup-views: 5",
            "decides: [wait-to-finality-p50]", "sweep: { target-view-time: "
            + Choices.List([.. Enumerable.Range(70, 12).Select(tens => $"{Choices.Text(tens)}0ms")]) + " }");

        Assert.That(answer.Parts.Table!.Arrangement, Is.EqualTo(Arrangement.RowsAcross));
        Assert.That(answer.Table.Columns.Select(column => column.Set), Is.EquivalentTo(answer.Result.Sets));
    }

    [Test]
    public void A_cause_is_not_extended_to_a_set_that_lacks_it()
    {
        const string Cause = "builder-max-collection-size";
        Answered answer = Run(Pipeline, Epoch, "seeds: [1]", "duration: 200s",
            "pipeline: { workload: { rate: 2, steps: [{ rate: 60, during: 20s..80s }] } }", "sets:",
            "  - { name: small-pool, pipeline: { switches: { tx-limit: 10 } } }",
            $"  - {{ name: small-collections, pipeline: {{ switches: {{ tx-limit: 50, {Cause}: 10 }} }} }}");

        Assert.That(Cells(answer, "unsealed-transactions"), Is.All.EqualTo("yes"));
        Assert.That(Details(answer).Findings.Where(line => line.Names("small-collections")), Has.Some.Contains(Cause));
        Assert.That(Details(answer).Findings.Where(line => line.Names("small-pool")),
            Is.Not.Empty.And.None.Contains(Cause));
    }

    [Test]
    public void Nodes_are_not_summed_over_seeds_and_a_stages_load_is_not_the_clients()
    {
        Answered answer = Run(Pipeline, Epoch, "seeds: 1..2", "duration: 300s", "decides: [sealing-lag-max]",
            "processing: { execute-transaction: 870ms }", "pipeline: { workload: { rate: 3 } }");

        Assert.That(Details(answer).Findings.Single(line => line.Names("[nodes-behind]")), Does.Contain("3 nodes"));
        Assert.That(Details(answer).Findings, Has.One.Contains("per second reached it"));
        Assert.That(answer.Result.AssumedValues.Single(value => value.Key is "pipeline.workload.rate").Clause,
            Does.Contain(" 3 "));
    }

    [Test]
    public void Diverged_nodes_are_those_of_one_run() => Assert.That(
        Details(Rejoins.Value).Findings.Single(line => line.Names("[divergence]") && line.Names("hcu")),
        Does.Contain("3 of 3 runs").And.Contain("(1 execution node"));

    [Test]
    public void Each_condition_has_the_length_of_its_stall()
    {
        Answered answer = Run(Consensus, Epoch, "seeds: 1..2", "duration: 150s", "conditions: ["
            + "{ name: mild, faults: [{ crash: { role: consensus, count: 2 }, during: 10s..75s }] }, "
            + "{ name: severe, faults: [{ crash: { role: consensus, count: 2 }, during: 10s..125s }] }]");

        Assert.That(answer.Parts.Answer, Has.One.Match(@"'mild': .* 6\d s").And.One.Match(@"'severe': .* 11\d s"));
    }

    [Test]
    public void A_winner_keeps_its_missed_expectation()
    {
        Answered answer = Run(Consensus, Epoch, "seeds: 1..10", "duration: 100s", "decides: [wait-to-finality-p50]",
            "sets: [{ name: base }, { name: fast, epoch: { target-view-time: 600ms } }]",
            "expect: [{ metric: wait-to-finality-p50, min: 2.4 }]");

        Assert.That(answer.Result.Decision!.Winners, Is.EqualTo((string[])["fast"]));
        Assert.That(answer.Parts.Answer, Has.One.Match("^The scenario fails, as .* with fast"));
    }

    [Test]
    public void A_set_whose_runs_violate_an_invariant_is_not_called_free_of_problems()
    {
        Answered answer = Run(Consensus, Epoch, "seeds: 1..2", "duration: 100s",
            "sets: [{ name: slow }, { name: fast, epoch: { target-view-time: 600ms } }]",
            "conditions: [{ name: split, liars: [{ twins: { role: consensus, count: 3 }, twin-region: eu-west-1 }], "
                + "faults: [{ partition: [{ region: eu-west-1 }, rest], during: 20s..80s }] }]");

        Assert.That(Cells(answer, "violation"), Is.EqualTo((string[])["0", "0", "2", "2"]));
        Assert.That(answer.Parts.Absent, Is.Empty);
        Assert.That(answer.Parts.Answer, Has.One.Match("nodes were faulty").IgnoreCase);
    }

    private static Answered Run(params string[] keys)
    {
        var answer = Answered.Of(AnyStudy.FileOf(keys));
        Assert.That(TableRules.Violations(answer.Result), Is.Empty, answer.Output);
        return answer;
    }

    /// <summary>The screen and the details, which have the whole story of a single run.</summary>
    private static string InDetail(params string[] keys) => Answered.Of(AnyStudy.FileOf(keys), "--details").Text;

    private static AnswerDetails Details(Answered answer) =>
        ResultText.Of(answer.Result, new AnswerContext()).DetailParts;

    private static string Label(Answered answer, string code) => answer.Table.RowOf(code).Label;

    /// <summary>The counts in a finding's row.</summary>
    private static string[] Cells(Answered answer, string code) =>
        [.. answer.Table.RowOf(code).Texts().Select(text => text.Split(" of ")[0])];
}
