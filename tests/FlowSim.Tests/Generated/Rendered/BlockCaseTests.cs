using System.Text.Json;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Periods.Disturbed;

namespace FlowSim.Tests.Generated;

/// <summary>Small studies with many sets, periods or long names. Each keeps all layout rules.</summary>
[Long]
public sealed class BlockCaseTests
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string Idle = "pipeline: { workload: { rate: 0 } }", OneWave = "rollout: { waves: 1, over: 1m }";

    private const string Outage = "verifiers: like-execution, "
        + "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image }";

    private const string Fast = "{ name: fast, target-view-time: 600ms, cruise-ctl-max-view-duration: 710ms }";

    /// <summary>The changed chunks of each set, in percent. The mildest and the worst set that diverge come last.
    /// Only its calculated risk tells the worst from two others.</summary>
    private static readonly string[] Shares = ["0", "0.0001", "0.0002", "1.5", "1.51", "0.6", "5"];

    private static readonly Lazy<RenderedStudy> LazyTradeOff = new(() => Run(Nodes(4), Late, "seeds: 1..10",
        "duration: 5m", $"decides: [{P50}, {P99}, recovery-time]",
        $"sets: [{{ name: defaults }}, {{ name: low-gain, KI: 0.06 }}, {Fast}]"));

    private static readonly Lazy<RenderedStudy> LazyRejoins = new(() => Run(Network, Idle, "seeds: 1..3",
        "decides: [diverged-per-rejoin]", $"upgrade-study: {{ strategies: [hcu], {OneWave}, {Outage} }}",
        "sets: " + Choices.List([.. Shares.Zip("abcdefg", (share, name) =>
            $"{{ name: set-{name}, upgrade-study: {{ change: {{ chunks-affected: {share}% }} }} }}")])));

    internal static RenderedStudy TradeOff => LazyTradeOff.Value;

    internal static RenderedStudy Rejoins => LazyRejoins.Value;

    [Test]
    public void A_trade_off_comes_first_and_a_cost_has_its_block_in_the_details()
    {
        Assert.That(TradeOff.Parts.Answer[0], Is.EqualTo("It is a trade-off between fast and low-gain."));
        Assert.That(TradeOff.Items.Where(item => item.Heading.Says("^For")).Select(item => item.Heading),
            Is.EqualTo(["For fast", "For fast", "For low-gain"]));
        Assert.That(TradeOff.Parts.Answer, Has.One.EndsWith("more blocks to execute"));
        Assert.That(Titles(TradeOff.Blocks), Is.EqualTo(
            ["Median finality after the recovery", "p99 finality after the recovery", "Schedule recovery time"]));
        Assert.That(Titles(TradeOff.DetailBlocks), Has.Member("Block rate [1/s]"));
    }

    [Test]
    public void Long_names_keep_the_answer_short_and_wrap_no_cell()
    {
        RenderedStudy study = Run(Nodes(7), "seeds: 1..5", "duration: 4m", $"decides: [{P50}, {P99}]", "conditions:",
            $"  - {{ name: one-operator-offline-all-day, faults: [{Crash("0s..")}] }}",
            $"  - {{ name: cloud-region-outage, faults: [{Crash("20s..40s")}] }}", "sets:",
            "  - name: mainnet-settings-as-of-february-2026",
            "  - { name: proposal-a-lower-integral-gain-same-timeouts, KI: 0.06 }",
            "  - { name: proposal-b-longer-timeout-for-slow-operators, hotstuff-min-timeout: 2s }");
        using StringWriter output = new();
        new AnswerWriter(output, 80).Write(study.Parts);

        Assert.That(study.Sentences.Sum(line => line.Split(' ').Length), Is.AtMost(90));
        Assert.That(output.ToString(), Does.Match(@"\n    proposal-a-\S+\n +[\d.]+ s  "));
    }

    [Test]
    public void A_rollout_that_wins_comes_first_and_its_cost_follows()
    {
        RenderedStudy study = Run(Nodes(7), $"upgrade: {{ {Images(LowGains)} }}", "duration: 8m", "seeds: 1..10",
            $"decides: [{P99}]",
            $"sets: [{{ name: same }}, {{ name: new, upgrade: {{ {Rollout()} }} }}]");

        Assert.That(study.Parts.Answer[0], Does.StartWith("new is best"));
        Assert.That(study.Items.Take(2).Select(item => (item.Heading, item.Text.Split(':')[0])), Is.EqualTo(
            [("For new", "p99 finality after the recovery"), ("Against new", "p99 finality during the disturbance")]));
    }

    [Test]
    public void Many_ties_take_one_clause_and_only_the_details_have_every_set()
    {
        RenderedStudy study = Run(Nodes(4), "seeds: 1..12", "duration: 40s", "warmup-views: 5", $"decides: [{P50}]",
            "sweep: { target-view-time: [800ms, 600ms], KD: [3, 2.9, 2.8, 2.7, 2.6, 2.5] }");

        Assert.That(study.Parts.Answer[0], Does.Match("600 ?ms.* beats .*; it is not separated from 5 other sets"));
        Assert.That((study.Blocks[0].Rows.Count, study.DetailBlocks[0].Rows.Count), Is.EqualTo((10, 12)));
        Assert.That(study.Parts.Results!.Notes, Has.Member("The details have 2 more sets."));
    }

    [Test]
    public void A_change_does_not_depend_on_the_number_of_deciding_metrics()
    {
        (BlockRow alone, BlockRow beside) = (Changed(P99), Changed($"{P99}, {P50}"));

        Assert.That(beside.Cells, Is.EqualTo(alone.Cells));
        Assert.That(alone.Change, Does.EndWith("%"));
        Assert.That(alone.Verdict, Is.EqualTo("inconclusive"));

        static BlockRow Changed(string metrics) => Run(Nodes(7), $"faults: [{Crash("0s..")}]", "seeds: 1..5",
            "duration: 2m", $"decides: [{metrics}]", "sets: [{ name: defaults }, { name: low-kp, KP: 1 }]")
            .Blocks[0].Rows[1];
    }

    [Test]
    public void A_clear_change_in_too_few_seeds_is_likely_and_ranks_nothing()
    {
        RenderedStudy study = Run(Nodes(4), "seeds: 1..5", "duration: 1m", "warmup-views: 5", $"decides: [{P50}]",
            $"sets: [{{ name: defaults }}, {Fast}, {{ name: slow, target-view-time: 880ms }}]");

        Assert.That(study.Blocks[0].Rows.Select(row => row.Verdict), Is.EqualTo(["", "likely better", "likely worse"]));
        Assert.That(study.Parts.Answer[1], Does.StartWith("fast is likely better than defaults"));
        Assert.That(study.Data.Result.Word("decision.outcome"), Is.EqualTo("inconclusive"));
        Assert.That(study.Data.Contrasts.Select(contrast => contrast.Text("verdict")), Has.None.Match("better|worse"));
    }

    [TestCase("seeds: 1..40; sets: [{ name: same }, { name: longer, hotstuff-min-timeout: 1100ms }]",
        "same and longer are equivalent.")]
    [TestCase($"seeds: 1..10; limits: [{{ metric: {P99}, max: 2s }}]; sets: [{{ name: same }}, {Fast}]",
        "No set qualifies.")]
    public void A_decision_without_a_winner_comes_first(string keys, string decision) => Assert.That(
        Run([Nodes(4), "duration: 40s", "warmup-views: 5", $"decides: [{P50}]", .. keys.Split("; ")]).Parts.Answer[0],
        Is.EqualTo(decision));

    [Test]
    public void The_counts_of_divergence_name_five_sets_with_the_worst_and_the_best()
    {
        string[] lines = [.. Rejoins.Parts.Answer.Take(5).Select(line => line.Replace(" (not in flow-go)", ""))];

        Assert.That(lines[0], Does.StartWith("Nodes diverged with 4 sets"));
        Assert.That(lines[1..4].Select(line => line.Split(" (")[0]),
            Is.EqualTo(["  set-e: 3 of 3 rejoins", "  set-f: 2 of 3 rejoins", "  set-g: 3 of 3 rejoins"]));
        Assert.That(lines[4], Does.Match("^No node diverged with set-a, set-b.* or 1 more set, in 3 runs each"));
        Assert.That(Rejoins.Blocks[0].Rows, Has.Count.EqualTo(7));
    }

    [Test]
    public void One_strategy_has_its_divergence_by_kind_of_start() => Assert.That(
        Run(Network, Idle, "seeds: 1..2",
            $"upgrade-study: {{ strategies: [hcu], {OneWave}, {Outage}, change: {{ chunks-affected: 5% }} }}")
            .DetailBlocks.SelectMany(block => block.Notes), Has.Some.StartsWith("By kind of start"));

    [Test]
    public void No_grave_problem_hides_behind_a_graver_one_of_another_set()
    {
        RenderedStudy study = Run(Network, AnyStudy.Verified, "seeds: [1]", "decides: [operator-actions]",
            $"upgrade-study: {{ strategies: [protocol-version], {OneWave} }}",
            "expect: [{ metric: operator-actions, set: halts, max: 1 }]", "sets:", "  - name: sound",
            "  - { name: faulty, upgrade-study: { change: { bug: { chunks-affected: 10% } } } }",
            "  - { name: halts, upgrade-study: { strategies: [rolling], change: { chunks-affected: 100% } } }");

        Assert.That(GraveProblems.Violations(study.Data.Result, ["The chain halted in no run."]),
            Has.Exactly(3).Items);
    }

    [Test]
    public void Every_kind_of_json_has_the_story_of_one_run()
    {
        string yaml =
            AnyStudy.FileOf([Network, Idle, "seeds: [1]", $"upgrade-study: {{ strategies: [hcu], {OneWave} }}"]);
        using Tiny tiny = new(yaml);
        RenderedStudy study = Checked(tiny);
        string printed = string.Join('\n', study.Parts.Answer);
        using var json = JsonDocument.Parse(tiny.AsTyped("run", "--json").Output);

        Assert.That(printed, Does.Contain("Sealing paused"));
        Assert.That(json.RootElement.Items("scenarios")[0].Text("answer"), Is.EqualTo(printed));
        Assert.That(Simulate.Yaml(yaml).Scenarios[0].Answer, Is.EqualTo(printed));
    }

    private static IEnumerable<string> Titles(IEnumerable<ResultBlock> blocks) => blocks.Select(block => block.Title);

    private static RenderedStudy Run(params string[] keys)
    {
        using Tiny tiny = new(AnyStudy.FileOf(keys));
        return Checked(tiny);
    }

    private static RenderedStudy Checked(Tiny tiny)
    {
        string details = Answered.Of(tiny, "--details").Output, answer = details.Split("\nDetails\n")[0];
        RenderedStudy study =
            RenderedStudy.Read(tiny.Results, answer, details) with { Yaml = File.ReadAllText(tiny.Scenario) };
        if (LayoutRules.Violations(study) is [_, ..] broken) Assert.Fail(string.Join('\n', [.. broken, answer]));
        return study;
    }
}
