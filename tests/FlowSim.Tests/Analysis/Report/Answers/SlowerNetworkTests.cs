using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Answers.DecisionTests;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>Nothing wins by being slower.</summary>
public sealed class SlowerNetworkTests
{
    private const string P50 = "wait-to-finality-p50", Runtime = "protocol-runtime";

    private const string Asked = $"seeds: 1..8, decides: [{P50}]";

    private const string Disks = "{ name: fast, persist: 2ms }, { name: slow, persist: 80ms }";

    /// <summary>Each input's mild value, the range of its worse ones, and the keys that it needs.</summary>
    private static readonly (string Path, string Unit, int Mild, int Least, int Most, string Keys)[] Inputs =
    [
        ("processing.persist", "ms", 2, 40, 120, ""),
        ("slow-link.extra", "ms", 1, 50, 200, $"faults: [{SlowLink}]"),
        ("network.uplink", "Mbps", 1000, 2, 8, ""),
        ("processing.validate", "ms", 5, 100, 300, ""),
        ("slow-node.factor", "", 1, 3, 8,
            "faults: [{ slow-node: { factor: 2 }, of: { role: consensus }, during: 0s.. }]"),
        ("faults.loss", "%", 0, 10, 40, "faults: [{ loss: 1%, during: 0s.. }]"),
        ("crash.share", "%", 0, 20, 30, $"faults: [{Crash}]"),
        ("processing.build", "ms", 5, 100, 400, ""),
        ("network.extra-rtt.eu-central-1", "ms", 0, 100, 400, ""),
        ("slow-link.extra", "ms", 1, 80, 200,
            "duration: 3m, faults: [{ slow-link: { extra: 1ms }, during: 30s..1m }]"),
    ];

    private static IEnumerable<int> Seeds =>
        GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(Inputs.Length, full: 3 * Inputs.Length));

    [TestCaseSource(nameof(Seeds)), Long]
    public void A_worse_network_never_wins(int seed)
    {
        Random draw = new(seed);
        (string path, string unit, int mild, int least, int most, string keys) = Inputs[seed % Inputs.Length];
        string worse = $"{draw.Next(least, most)}{unit}";
        string[] levels = [$"{mild}{unit}", worse];
        draw.Shuffle(levels);
        using Written files = new();
        files.With("sets.csv", $"name,{path}\n" + string.Concat(levels.Select(level => $"at-{level},{level}\n")));
        string[] forms =
        [
            $"sets: [{string.Join(", ", levels.Select(level => $"{{ name: at-{level}, {path}: {level} }}"))}]",
            $"sets: '{files.PathOf("sets.csv")}'",
            $"sweep: {{ {path}: [{string.Join(", ", levels)}] }}",
        ];
        string seeds = $"seeds: {100 * seed + 1}..{100 * seed + draw.Next(5, 11)}";
        string yaml = Text(Asked, seeds, keys, forms[seed % forms.Length]);
        ScenarioResult result = Simulate.Yaml(yaml).Scenarios[0];

        string slow = result.Sets.Single(set =>
            set.Split('=', '-')[^1].Equals(worse, StringComparison.OrdinalIgnoreCase));
        IEnumerable<Contrast> changes = result.Estimates.Select(estimate => estimate.VersusBaseline).OfType<Contrast>()
            .Where(contrast => PeriodMetrics.WithoutPeriod(contrast.Metric) is P50 or "finality-p50"
                or "wait-to-finality-p99")
            .Select(contrast => contrast.Set == slow ? contrast : contrast.Reversed);
        Assert.That(changes.Select(ContrastText.Word), Is.Not.Empty.And.None.Match("better$|ahead"), yaml);
        Assert.That(result.Decision?.Winners ?? [], Does.Not.Contain(slow), yaml);
        Assert.That(result.Answer,
            Does.Not.Match($"{slow} (is best|is likely better|leads|beats|is ahead)|For {slow}"), yaml);
    }

    [TestCase($"sets: [{Disks}]")]
    [TestCase("sets: [{ name: slow, persist: 80ms, KI: 0.6, target-view-time: 0.8s }, { name: fast }]")]
    [TestCase($"sets: [{Disks}, {{ name: late, persist: 300ms }}]")]
    [TestCase($"faults: [{SlowLink}], sets: [{{ name: slow, slow-link.extra: 100ms, uplink: 25Mbps }}, "
        + "{ name: fast, slow-link.extra: 5ms, uplink: 1Gbps }]")]
    public void A_lower_latency_on_a_slower_network_ranks_neither(string sets)
    {
        ScenarioResult result = Run(Asked, sets);
        Decision decision = result.Decision!;
        Assert.That((decision.Outcome, decision.Leader, decision.Ranking[0].Set),
            Is.EqualTo((DecisionOutcome.Unranked, "fast", "fast")));
        Assert.That(result.Answer, Does.Contain("slow has a lower latency than fast").And.Contain("is no gain"));
        Assert.That(Shown(result), Is.EqualTo([P50, Runtime]));
    }

    [TestCase($"sets: [{Disks}]", "verdict", "fast is best")]
    [TestCase("sweep: { processing.persist: [2ms, 80ms] }", "intervals", "delay, by processing persist")]
    public void The_suggested_metric_gives_what_its_label_promises(string sets, string label, string answer)
    {
        using Tiny tiny = new(Text("seeds: 1..8", sets));

        Assert.That(tiny.Run().Output, Does.Contain($"{label}, write 'decides: [{Runtime}]'"));
        Assert.That(Run($"seeds: 1..8, decides: [{Runtime}]", sets).Answer, Does.Contain(answer));
    }

    [Test, Long]
    public void Clients_wait_longer_on_four_continents()
    {
        ScenarioResult result = Run(Asked, AllRoles, "pipeline: { workload: { rate: 2 } }",
            "sets: [{ name: near, network: { placement: { us-east-1: 1 } } }, { name: far, network: { placement: "
            + "{ us-west-2: 1, eu-central-1: 1, ap-southeast-1: 1, sa-east-1: 1 } } }]");
        Assert.That(result.Decision!.Ranking[0].Set, Is.EqualTo("near"));
        Assert.That(Shown(result), Is.EqualTo([P50, Runtime, "tx-finality-p50"]));
    }

    [Test, Long]
    public void A_larger_committee_shows_its_runtime()
    {
        ScenarioResult result = Run($"decides: [{P50}]", "sweep: { consensus-nodes: [5, 150] }");
        Assert.That(Shown(result), Is.EqualTo([P50, Runtime]));
        Assert.That(result.Answer, Does.Contain(NetworkText.SlowerIsNoGain));
    }

    [TestCase("persist: 80ms, target-view-time: 700ms", "other")]
    [TestCase("persist: 300ms", "today")]
    public void Another_parameter_or_a_higher_latency_keeps_its_verdict(string keys, string winner) => Assert.That(
        Run(Asked, $"sets: [{{ name: today }}, {{ name: other, {keys} }}]").Decision!.Winners, Is.EqualTo([winner]));

    [Test]
    public void A_slower_network_does_not_win_through_a_third_set()
    {
        Criteria criteria = Criteria.Default with
        {
            Decides = [P50],
            ChoicesBySet = new Dictionary<string, string>() { ["today"] = "", ["slow"] = "", ["tuned"] = "750ms" },
        };
        Measurement[] runs =
        [
            .. Set("today", (P50, 3), (Runtime, 0.1)), .. Set("tuned", (P50, 2.6), (Runtime, 0.1)),
            .. Set("slow", (P50, 2.2), (Runtime, 0.7)),
        ];
        Assert.That(Decision.Of(StudyComparison.Of(runs, criteria)).Outcome, Is.EqualTo(DecisionOutcome.Unranked));
    }

    [TestCase(0.0001, "right")]
    [TestCase(0.011, null)]
    public void A_network_is_slower_only_by_a_difference_that_matters(double longer, string? winner)
    {
        Criteria criteria = Criteria.Default with
        {
            Decides = [P50],
            ChoicesBySet = new Dictionary<string, string>() { ["right"] = "", ["wrong"] = "" },
        };
        Measurement[] runs =
            [.. Set("right", (P50, 2.6), (Runtime, 0.156 + longer)), .. Set("wrong", (P50, 3), (Runtime, 0.156))];
        Assert.That(Decision.Of(StudyComparison.Of(runs, criteria)).Winners.SingleOrDefault(), Is.EqualTo(winner));
    }

    [TestCase(0, "likely better")]
    [TestCase(200, "likely lower")]
    public void A_set_that_stalls_longer_is_not_likely_better(double longWaits, string verdict)
    {
        const string PerBlock = "finality-p50";
        Measurement[] today = Set("today", (PerBlock, 3), (StallGuard.Metric.Name, 0))[..5];
        Measurement[] other = Set("other", (PerBlock, 2), (StallGuard.Metric.Name, longWaits))[..5];
        Contrast change = SetEvaluation.Evaluate(Judged([PerBlock], today, other))
            .Find(PerBlock, "other")!.VersusBaseline!;
        Assert.That(ContrastText.Word(change), Is.EqualTo(verdict));
    }

    private static IEnumerable<string> Shown(ScenarioResult result) =>
        new MetricChoice(result).ListRelated();

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
