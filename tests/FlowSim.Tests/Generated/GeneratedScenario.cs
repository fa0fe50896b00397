using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

internal enum ScenarioShape
{
    Consensus,
    ScriptedUpgrade,
    Study,
    CompressedStudy,
    Map,
    RareCause,
    Orderings,
}

/// <summary>A valid scenario file that combines features. It depends only on its number.</summary>
internal sealed class GeneratedScenario
{
    /// <summary>Orderings take about 50 runs, so only one in this many scenarios has them.</summary>
    private const int OrderingsEvery = 100, FirstOrderings = 19;

    public static readonly string[] Roles = ["consensus", "collection", "execution", "verification", "access"];

    /// <summary>Shapes take turns, so that a short range of numbers has all of these.</summary>
    private static readonly ScenarioShape[] Turns =
    [
        ScenarioShape.Consensus, ScenarioShape.ScriptedUpgrade, ScenarioShape.Study, ScenarioShape.Map,
        ScenarioShape.Study, ScenarioShape.CompressedStudy, ScenarioShape.Study, ScenarioShape.RareCause,
        ScenarioShape.Consensus, ScenarioShape.ScriptedUpgrade, ScenarioShape.Study, ScenarioShape.Study,
        ScenarioShape.CompressedStudy, ScenarioShape.Study, ScenarioShape.ScriptedUpgrade, ScenarioShape.Study,
    ];

    private readonly Choices draw;

    /// <summary>The choices of switches, which leave the other choices as they are.</summary>
    private readonly Choices switches;

    public GeneratedScenario(int number)
    {
        (draw, switches) = (new Choices(number), new Choices(int.MaxValue - number));
        Shape = number % OrderingsEvery == FirstOrderings ? ScenarioShape.Orderings : Turns[number % Turns.Length];
        IEnumerable<string?> keys = Shape switch
        {
            ScenarioShape.Consensus => Consensus(),
            ScenarioShape.ScriptedUpgrade => ScriptedUpgrade(),
            ScenarioShape.Map => FaultMap(),
            ScenarioShape.Orderings => GeneratedStudy.Orderings(draw),
            _ => new GeneratedStudy(draw, Shape).Keys(),
        };
        Yaml = "format: 2\nscenarios:\n  - name: tiny\n    question: What happens?\n"
            + string.Concat(keys.Append(LiveChanges()).OfType<string>().Select(key => $"    {key}\n"));
    }

    public ScenarioShape Shape { get; }

    public string Yaml { get; }

    private string?[] ConsensusNetwork() =>
    [
        draw.One("profile", "mainnet-2026", "mainnet-2024"),
        "nodes: " + Map(draw.One("consensus", "4", "7"), "collection: 0, execution: 0, verification: 0, access: 0"),
        "epoch: " + Map(draw.One("views", "50", "100"), "target-view-time: 800ms"), "warmup-views: 5",
        draw.One("duration", "{ epochs: 2 }", "{ time: 100s }", "{ views: 120 }"),
        draw.Maybe(30, "network", "{ broadcast: direct }", "{ broadcast: gossip }"),
    ];

    private string?[] Consensus()
    {
        string? sizes = draw.Maybe(60, "consensus-nodes", "[1, 2, 3]", "[4, 7]", "[10, 4, 5]");
        string parameter = draw.Pick(
            "KI: [0.06, 0.6]", "hotstuff-min-timeout: [1s, 2s]", "cruise-ctl-enabled: [true, false]");
        // A committee of one node has no partition, and no share of it is a node.
        string offline = sizes?.Contains("[1,") == true
            ? "count: 1"
            : draw.One("share", "25%", "50%");
        string?[] faults = sizes is null ? draw.Faults(draw.Chance(50), draw.Chance(50), "consensus") :
        [
            draw.Maybe(50, "faults", $"[{{ crash: {{ role: consensus, {offline} }}, during: 30s.. }}]",
                "[{ loss: 5%, during: 0s.. }]"),
            draw.Chance(50) ? Condition($"{{ crash: {{ role: consensus, {offline} }}, during: 5s..25s }}") : null,
        ];
        return
        [
            .. ConsensusNetwork(), draw.Seeds(draw.Pick(1, 2, 6)),
            "sweep: " + Map(sizes, sizes is null || draw.Chance(40) ? parameter : null),
            draw.Maybe(30, "sets", "[{ name: today }]"), .. faults,
            draw.Maybe(sizes is null ? 30 : 0, "liars", List(Map(draw.Pick(
                "vote-withholder", "late-leader", "timeout-spammer") + ": { role: consensus, count: 1 }"))),
            draw.Maybe(60, "limits", "[{ metric: epoch-end-error, within: 2s }]", "[{ metric: lost-views, max: 0 }]",
                "[{ metric: wait-to-finality-p50, max: 3 }]"),
            draw.Maybe(30, "expect", "[{ metric: lost-views, max: 0 }]", "[{ metric: block-rate, min: 1 }]"),
            draw.Maybe(50, "decides", "[wait-to-finality-p50]", "[block-rate, local-timeouts]"),
            draw.Maybe(30, "may-halt", "true"),
        ];
    }

    private string?[] FaultMap()
    {
        string factor = draw.Pick(
            "fault: { crash: { role: consensus }, during: 10s.. }",
            "fault: { pause: { role: consensus }, during: 10s..25s }",
            "fault: { slow-node: { factor: 50 }, of: { role: consensus }, during: 0s.. }",
            "liar: { vote-withholder: { role: consensus } }");
        return
        [
            .. ConsensusNetwork(), draw.Seeds(draw.Pick(1, 3)),
            "sets: [{ name: today }, { name: patient, hotstuff-min-timeout: 2s }]",
            draw.Maybe(40, "faults", "[{ loss: 5%, during: 0s.. }]"),
            "map:",
            "  x: " + Map("name: affected", draw.One("share", "[0%, 25%]", "[0%, 25%, 50%]"), factor),
            "  y: { name: set, sets: [today, patient] }",
            "  " + draw.One("outcome", "{ metric: wait-to-finality-p99, max: 4 }", "{ metric: lost-views, max: 0 }",
                "{ metric: epoch-end-error, within: 2s }"),
        ];
    }

    private string? LiveChanges()
    {
        if (Shape is not (ScenarioShape.Consensus or ScenarioShape.Map or ScenarioShape.ScriptedUpgrade)) return null;
        string[] values =
        [
            "cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 600ms", "cruise-ctl-enabled: true",
            "cruise-ctl-max-view-duration: 700ms", "cruise-ctl-min-view-duration: 850ms",
            "consensus-required-approvals-for-sealing: 0", "consensus-required-approvals-for-sealing: 2",
            "collection-builder-rate-limiter-min-sealing-lag: 2, collection-builder-rate-limiter-halving-interval: 1",
        ];
        string Change() => Map(switches.One("at", "0s", "12s", "30s", "65s"), switches.Maybe(40, "over", "10s", "1m"),
            switches.Maybe(30, "of", "{ count: 1 }"), $"values: {Map(switches.Pick(values))}");
        return switches.Maybe(50, "set-config", List(Change()), List(Change(), Change(), Change()));
    }

    private string OwnSwitches() => switches.One("switches", "{ verify-when-certified: true }",
        "{ required-construction-seal-approvals: 0 }", "{ chunk-request-interval: 100ms, chunk-workers: 2 }");

    private string?[] ScriptedUpgrade()
    {
        const string Second = "{ height: 150, version: 0.43.0, max-version: true }";
        bool hasShortEpochs = draw.Chance(50), hasSecond = draw.Chance(40);
        // Frequent outages make the DKG fail, and nodes miss the short extensions that follow.
        bool hasOutages = hasShortEpochs && draw.Chance(60);
        string boundary = Map("height: 80, version: 0.42.0", draw.Maybe(80, "max-version", "true", "'0.42'", "'0.43'"));
        string change = Map("name: m", draw.One("sensitivity", "1", "0.2"),
            draw.One("difference", "state", "events", "register"));
        string restore = Map("act: restore-backup",
            "of: " + Map(draw.One("role", "execution", "verification"), "count: 1"),
            draw.One("at", "90s", "110s", "140s"), draw.One("backup", "20s", "40s", "80s"),
            draw.One("image", "old", "new", hasSecond ? "newer" : "new"));
        string rollout = Map("image: new", "of: " + Map(draw.One("role", "execution", "verification", "consensus")),
            "from: 20s, window: 1m, waves: [{ canaries: 1, soak: 10s }, { rest: true }]",
            draw.One("gate", "true", "false"));
        return
        [
            "profile: mainnet-2026",
            "nodes: " + Map(draw.One("consensus", "4", "5"), draw.One("collection", "1", "2"),
                draw.One("execution", "2", "3"), "verification: 3, access: 1"),
            "pipeline: " + Map("clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service }",
                switches.Maybe(50, "node-switches", List(Map("of: { share: 50% }", OwnSwitches())))),
            // A restored node must get back within the run.
            "processing: { load-state: 8s }",
            $"epoch: {{ views: {(hasShortEpochs ? "150" : "600")}, target-view-time: 800ms }}",
            "protocol:",
            $"  staking-views: {(hasShortEpochs ? "30" : "500")}",
            "  dkg-phase-views: 20", hasOutages ? "  safety-threshold: 10" : "  safety-threshold: 20",
            hasOutages ? "  extension-views: 20" : "  extension-views: 100",
            "  governance: " + List("{ at: 1s, freeze-period: 10 }", $"{{ at: 20s, version-boundary: {boundary} }}",
                draw.Chance(15) ? "{ at: 35s, delete-boundary: 80 }" : null,
                hasSecond ? $"{{ at: 70s, version-boundary: {Second} }}" : null),
            "upgrade:",
            "  images: " + List("{ name: old, version: 0.41.0 }",
                Map($"name: new, version: 0.42.0, behaviours: [{change}]", switches.Chance(40) ? OwnSwitches() : null),
                hasSecond ? "{ name: newer, version: 0.43.0, behaviours: [{ name: k, sensitivity: 1 }] }" : null),
            "  strategy: { name: hcu, verifiers: like-execution }",
            "  releases: " + List("{ image: new, at: 0s }", hasSecond ? "{ image: newer, at: 100s }" : null),
            "  operators: " + Map("downtime: 10s", draw.One("swap-delay", "5s", "20s"),
                draw.Maybe(30, "restores", "{ every: 3m, backup-age: 20s..1m }")),
            draw.Maybe(70, "  mistakes", List(restore)),
            draw.Maybe(40, "  rollouts", List(rollout)),
            hasOutages ? "outages: { of: { role: consensus }, every: 1m, for: 12s }" : null,
            draw.Seeds(draw.Pick(1, 2)), draw.One("duration", "{ time: 160s }", "{ time: 240s }"),
            draw.Maybe(50, "may-halt", "true"),
            .. draw.Faults(draw.Chance(40), draw.Chance(30), Roles),
            draw.Maybe(30, "sweep", "{ consensus-nodes: [4, 6] }", "{ KI: [0.06, 0.6] }"),
            draw.Maybe(30, "network", "{ broadcast: direct }"),
        ];
    }
}
