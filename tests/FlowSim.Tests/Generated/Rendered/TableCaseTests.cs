using System.Text.Json;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Periods.Disturbed;

namespace FlowSim.Tests.Generated;

/// <summary>Small studies with many sets, periods or long names. Each keeps the rules of tables.</summary>
[Long]
public sealed class TableCaseTests
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string Idle = "pipeline: { workload: { rate: 0 } }", OneWave = "rollout: { waves: 1, over: 1m }";

    private const string Outage = "verifiers: like-execution, "
        + "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image }";

    private const string Fast = "{ name: fast, target-view-time: 600ms, cruise-ctl-max-view-duration: 710ms }";

    /// <summary>The changed chunks of each set, in percent. The mildest and the worst set that diverge come last.
    /// Only its calculated risk tells the worst from two others.</summary>
    private static readonly string[] Shares = ["0", "0.0001", "0.0002", "1.5", "1.51", "0.6", "5"];

    private static readonly Lazy<Answered> LazyTradeOff = new(() => Run(Nodes(4), Late, "seeds: 1..10",
        "duration: 5m", $"decides: [{P50}, {P99}, recovery-time]",
        $"sets: [{{ name: defaults }}, {{ name: low-gain, KI: 0.06 }}, {Fast}]"));

    private static readonly Lazy<Answered> LazyRejoins = new(() => Run(Network, Idle, "seeds: 1..3",
        "decides: [diverged-per-rejoin]", $"upgrade-study: {{ strategies: [hcu], {OneWave}, {Outage} }}",
        "sets: " + Choices.List([.. Shares.Zip("abcdefg", (share, name) =>
            $"{{ name: set-{name}, upgrade-study: {{ change: {{ chunks-affected: {share}% }} }} }}")])));

    private static Answered TradeOff => LazyTradeOff.Value;

    private static Answered Rejoins => LazyRejoins.Value;

    [Test]
    public void A_trade_off_has_its_metrics_first_and_its_cost_in_the_table()
    {
        Assert.That(TradeOff.Result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.TradeOff));
        Assert.That(TradeOff.Parts.Table!.Rows.Take(3).Select(row => row.Code),
            Is.EqualTo([$"{P50}:after", $"{P99}:after", "recovery-time"]));
        Assert.That(TradeOff.Metrics, Has.Member("block-rate"));
    }

    [Test]
    public void Long_names_cost_no_column_and_stay_whole_in_the_details()
    {
        Answered study = Run(Nodes(7), "seeds: 1..5", "duration: 4m", $"decides: [{P50}, {P99}]", "conditions:",
            $"  - {{ name: one-operator-offline-all-day, faults: [{Crash("0s..")}] }}",
            $"  - {{ name: cloud-region-outage, faults: [{Crash("20s..40s")}] }}", "sets:",
            "  - name: mainnet-settings-as-of-february-2026",
            "  - { name: proposal-a-lower-integral-gain-same-timeouts, KI: 0.06 }",
            "  - { name: proposal-b-longer-timeout-for-slow-operators, hotstuff-min-timeout: 2s }");

        Assert.That(study.Parts.Table!.CutColumns, Is.Zero);
        Assert.That(study.Table.Places(), Has.Some.StartWith("proposal-a-lower-integral-gain-same-timeouts"));
    }

    [Test]
    public void A_rollout_that_wins_comes_first_and_its_cost_follows()
    {
        Answered study = Run(Nodes(7), $"upgrade: {{ {Images(LowGains)} }}", "duration: 8m", "seeds: 1..10",
            $"decides: [{P99}]",
            $"sets: [{{ name: same }}, {{ name: new, upgrade: {{ {Rollout()} }} }}]");

        Assert.That(study.Parts.Answer[0], Does.StartWith("new is best"));
        Assert.That(study.Parts.Table!.RowOf($"{P99}:after").Verdicts()[1], Is.EqualTo("better"));
        Assert.That(study.Parts.Table!.RowOf($"{P99}:during").Verdicts()[1], Is.EqualTo("worse"));
    }

    [Test]
    public void Many_ties_take_one_clause_and_the_table_has_every_set()
    {
        Answered study = Run(Nodes(4), "seeds: 1..12", "duration: 40s", "warmup-views: 5", $"decides: [{P50}]",
            "sweep: { target-view-time: [800ms, 600ms], KD: [3, 2.9, 2.8, 2.7, 2.6, 2.5] }");

        Assert.That(study.Parts.Answer[0], Does.Match("600 ?ms.* beats .* not shown to be better than 5 other sets"));
        Assert.That(study.Parts.Table!.Columns, Has.Count.EqualTo(12));
    }

    [Test]
    public void A_change_does_not_depend_on_the_number_of_deciding_metrics()
    {
        (Cell alone, Cell beside) = (Changed(P99), Changed($"{P99}, {P50}"));

        Assert.That(beside.RelativeChange!.Wide, Is.EqualTo(alone.RelativeChange!.Wide));
        Assert.That(((Cell[])[alone, beside]).Select(cell => cell.Verdict), Is.All.EqualTo(CellVerdict.Inconclusive));

        static Cell Changed(string metrics) => Run(Nodes(7), $"faults: [{Crash("0s..")}]", "seeds: 1..5",
            "duration: 2m", $"decides: [{metrics}]", "sets: [{ name: defaults }, { name: low-kp, KP: 1 }]")
            .Table.Rows[0].Cells[1];
    }

    [Test]
    public void A_clear_change_in_too_few_seeds_is_likely_and_ranks_nothing()
    {
        Answered study = Run(Nodes(4), "seeds: 1..5", "duration: 1m", "warmup-views: 5", $"decides: [{P50}]",
            $"sets: [{{ name: defaults }}, {Fast}, {{ name: slow, target-view-time: 880ms }}]");

        Assert.That(study.Table.Rows[0].Verdicts(), Is.EqualTo(["", "likely better", "likely worse"]));
        Assert.That(study.Parts.Answer, Has.Some.Contain("fast is likely better than defaults"));
        Assert.That(study.Result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(study.Result.Contrasts.Select(contrast => contrast.IsSignificant), Is.All.False);
    }

    [TestCase("seeds: 1..40; sets: [{ name: same }, { name: longer, hotstuff-min-timeout: 1100ms }]",
        "same and longer are equivalent.")]
    [TestCase($"seeds: 1..10; limits: [{{ metric: {P99}, max: 2s }}]; sets: [{{ name: same }}, {Fast}]",
        "No set qualifies.")]
    public void A_decision_without_a_winner_comes_first(string keys, string decision) => Assert.That(
        Run([Nodes(4), "duration: 40s", "warmup-views: 5", $"decides: [{P50}]", .. keys.Split("; ")]).Parts.Answer[0],
        Is.EqualTo(decision));

    [Test]
    public void Every_set_has_its_count_of_rejoins_and_equal_counts_have_no_verdict()
    {
        Row rejoins = Rejoins.Table.RowOf("diverged-per-rejoin");

        Assert.That(rejoins.Texts()[..3], Is.All.EqualTo("0 of 3"));
        Assert.That(rejoins.Texts()[4..], Is.EqualTo(["3 of 3", "2 of 3", "3 of 3"]));
        Assert.That(rejoins.Cells.Select(cell => cell.IsByDesign).Take(2), Is.EqualTo([true, false]));
        Assert.That(rejoins.Verdicts()[..3], Is.All.Empty);
    }

    [Test]
    public void One_strategy_has_its_divergence_by_kind_of_start() => Assert.That(
        Run(Network, Idle, "seeds: 1..2",
            $"upgrade-study: {{ strategies: [hcu], {OneWave}, {Outage}, change: {{ chunks-affected: 5% }} }}")
            .Details.Tables.SelectMany(table => table.Rows, (_, row) => row[0]), Has.Some.EndsWith("other starts"));

    [Test]
    public void No_grave_problem_hides_behind_a_graver_one_of_another_set()
    {
        Answered study = Run(Network, AnyStudy.Verified, "seeds: [1]", "decides: [operator-actions]",
            $"upgrade-study: {{ strategies: [protocol-version], {OneWave} }}",
            "expect: [{ metric: operator-actions, set: halts, max: 1 }]", "sets:", "  - name: sound",
            "  - { name: faulty, upgrade-study: { change: { bug: { chunks-affected: 10% } } } }",
            "  - { name: halts, upgrade-study: { strategies: [rolling], change: { chunks-affected: 100% } } }");

        Assert.That(study.Parts.Table!.Rows.Select(row => row.Code), Is.SupersetOf(["expect:0", "incorrect-seal"]));
        Assert.That(GraveProblems.Violations(study.Result.Findings.Select(finding => finding.Code),
            ["The chain halted in no run."]), Has.Exactly(3).Items);
    }

    [Test]
    public void Every_kind_of_json_has_the_story_of_one_run()
    {
        string yaml =
            AnyStudy.FileOf([Network, Idle, "seeds: [1]", $"upgrade-study: {{ strategies: [hcu], {OneWave} }}"]);
        using Tiny tiny = new(yaml);
        Answered study = Checked(tiny);
        string printed = string.Join('\n', study.Parts.Answer);
        using var json = JsonDocument.Parse(tiny.AsTyped("run", "--json").Output);

        Assert.That(printed, Does.Contain("Sealing paused"));
        Assert.That(json.RootElement.Items("scenarios")[0].Text("answer"), Is.EqualTo(printed));
        Assert.That(Simulate.Yaml(yaml).Scenarios[0].Answer, Is.EqualTo(printed));
    }

    private static Answered Run(params string[] keys)
    {
        using Tiny tiny = new(AnyStudy.FileOf(keys));
        return Checked(tiny);
    }

    private static Answered Checked(Tiny tiny)
    {
        var study = Answered.Of(tiny);
        Assert.That(TableRules.Violations(study.Result), Is.Empty, study.Output);
        return study;
    }
}
