using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>The keys of a generated scenario with an <c>upgrade-study</c>.</summary>
/// <remarks>To be valid, the waves must fit into the rollout: at most 5 nodes of a role restart one after another, in
/// each of at most 3 waves. Faults and outages cannot be compressed. A rare cause must be neither certain nor
/// impossible, and its screened seeds allow no paired verdicts.</remarks>
internal sealed class GeneratedStudy(Choices draw, ScenarioShape shape)
{
    private static readonly string[] Strategies =
    [
        "hcu", "hcu", "protocol-version", "protocol-version", "rolling", "when-ready", "component-versions",
        "beacon-flag", "compiled-height", "compiled-time",
    ];

    private readonly bool isCompressed = shape is ScenarioShape.CompressedStudy;

    /// <summary>Real hours per simulated minute, if the study is compressed.</summary>
    private readonly int hours = draw.Pick(1, 6, 24);

    private readonly bool hasJoiners = draw.Chance(35);

    private readonly bool isCapped = draw.Chance(35);

    /// <summary>The event of a rare cause; null for unsafe orderings, or without a rare cause.</summary>
    private readonly string? rareEvent =
        shape is ScenarioShape.RareCause ? draw.Pick("restore", "restore", "restore", "restart", null) : null;

    public static string?[] Orderings(Choices draw)
    {
        string orderings = draw.Pick("all", "all", "{ knowledge: memory-only }", "{ verifiers: by-operator }");
        return
        [
            "profile: mainnet-2026", draw.Seeds(1),
            "upgrade-study: " + Map($"orderings: {orderings}",
                "strategies: " + List(orderings is "all" ? draw.Pick(Strategies) : "hcu"),
                orderings is "all" ? draw.Maybe(40, "max-version", "true") : null,
                draw.Maybe(30, "old-image-stops", "one-block-later"),
                draw.Maybe(30, "change", "{ difference: events }", "{ difference: register }")),
            draw.Maybe(50, "sets", "[{ name: today }]"),
        ];
    }

    public string?[] Keys()
    {
        bool isPaired = shape is not ScenarioShape.RareCause;
        string? sweep = isPaired ? draw.Maybe(25, "sweep", Map(Factor())) : null;
        string? sets = draw.Maybe(30, "sets", $"[{{ name: a }}, {{ name: b, {Variant(sweep)} }}]");
        bool hasCondition = isPaired && !isCompressed && draw.Chance(20);
        // Each of these doubles the runs, as do a second strategy and a second seed.
        bool isSingle = isPaired && !hasCondition && (sets ?? sweep) is null;
        string[] strategies = [.. Enumerable.Range(0, isSingle ? draw.Pick(1, 1, 2) : 1)
            .Select(_ => draw.Pick(Strategies)).Distinct()];
        return
        [
            draw.One("profile", "mainnet-2026", "mainnet-2026", "mainnet-2025", "testnet-2026"),
            "nodes: " + (hasJoiners
                ? Map("consensus: 5, collection: 2", draw.One("execution", "3", "4"), "verification: 4, access: 2")
                : Map(draw.One("consensus", "4", "4", "5"), draw.One("collection", "1", "1", "2"),
                    draw.One("execution", "2", "3", "4"), draw.One("verification", "3", "3", "4"),
                    draw.One("access", "1", "1", "2"))),
            draw.Seeds(isSingle && strategies.Length == 1 ? draw.Pick(1, 1, 2, 3) : 1),
            "pipeline: { workload: { rate: 0.5 } }", "processing: { load-state: 8s }",
            "upgrade-study:", .. Study(strategies).OfType<string>().Select(key => $"  {key}"),
            sets, sweep, .. draw.Faults(!isCompressed && draw.Chance(35), hasCondition, GeneratedScenario.Roles),
            draw.Maybe(isCompressed ? 0 : 10, "outages", "{ of: { role: consensus }, every: 3m, for: 12s }"),
            draw.Maybe(40, "network", "{ broadcast: direct }", "{ broadcast: gossip }"),
            draw.Maybe(isPaired ? 20 : 0, "limits", "[{ metric: halted, max: 0 }]",
                "[{ metric: diverged-execution-share, max: 0 }]", "[{ metric: execution-lost, max: 30 }]"),
            draw.Maybe(20, "expect", "[{ metric: diverged-nodes, max: 0 }]", "[{ metric: halted, max: 0 }]",
                "[{ metric: operator-interventions, max: 3 }]"),
            draw.Maybe(isPaired ? 25 : 0, "decides", "[execution-lost]", "[operator-interventions]",
                "[diverged-verification-share]", "[tx-seal-p50]", "[wait-to-seal-p99, halted]"),
        ];
    }

    /// <summary>The real duration that is simulated as so many seconds.</summary>
    private string Time(int seconds) => isCompressed ? $"{Text(seconds * hours)}m" : $"{Text(seconds)}s";

    private string?[] Study(string[] strategies)
    {
        bool isQuick = !isCompressed && draw.Chance(70);
        string backups = "backup-age: " + draw.Pick(Time(30), $"{Time(20)}..{Time(60)}");
        return
        [
            $"strategies: {List(strategies)}",
            "change: " + Map(
                isCompressed ? draw.One("chunks-affected", "0.01%", "1%")
                    : draw.One("chunks-affected", "0%", "1%", "10%", "100%"),
                draw.Maybe(25, "bug", Map(draw.One("chunks-affected", "0.3%", "5%"),
                    draw.One("effect", "wrong-result", "random-result", "crash"))),
                draw.Maybe(30, "difference", "state", "events", "register"),
                draw.Maybe(10, "processing", "{ validate: 1.5x }")),
            "rollout: " + Rollout(isQuick),
            isQuick ? "operators: { downtime: 4s, swap-delay: 10s }" : null,
            isCompressed ? $"time-compression: {Text(60 * hours)}" : null,
            rareEvent is "restart" ? "restarts: { every: 10h }"
                : draw.Maybe(40, "restarts", Map($"every: {Time(draw.Pick(300, 1_200))}")),
            rareEvent is "restore" ? "restores: " + Map("every: 10h", backups)
                : draw.Maybe(shape is ScenarioShape.RareCause ? 100 : 40, "restores",
                    Map($"every: {Time(draw.Pick(180, 600))}", backups)),
            hasJoiners ? "joiners: " + Map("share: 20%", draw.One("on-old-image", "0%", "50%", "100%")) : null,
            isCapped ? "max-version: true" : null,
            draw.Maybe(15, "old-image-stops", "one-block-later"),
            shape is not ScenarioShape.RareCause ? null : "rare-cause: " + (rareEvent is null ? "unsafe-orderings"
                : Map($"event: {rareEvent}", draw.One("role", "execution", "verification"))),
        ];
    }

    /// <param name="isQuick">Whether a restart takes 4 s instead of 10 s.</param>
    private string Rollout(bool isQuick)
    {
        bool isLong = draw.Chance(30);
        string[] waves = isQuick ? ["1", "2", "[50%, rest]", "[25%, 40%, rest]"] : isLong ? ["1", "2"] : ["1"];
        return Map(draw.One("waves", waves), $"over: {Time(isLong ? 120 : 60)}",
            draw.Maybe(50, "max-offline", "50%"),
            draw.Maybe(20, "across", "epoch-switchover"),
            draw.Maybe(25, "never", "30%"),
            draw.Maybe(25, "staged", Time(30), Time(120)),
            draw.Maybe(30, "canary", "1", "10%", $"{{ count: 1, soak: {Time(20)} }}"));
    }

    /// <summary>What the second parameter set changes. It must not fix what the sweep or the rare cause needs.
    /// </summary>
    private string Variant(string? sweep) => draw.Chance(20)
        ? "flags: --hotstuff-min-timeout=1500ms"
        : "upgrade-study: " + Map(draw.Pick(
            isCapped ? "max-version: false" : "max-version: true", "rollout: { canary: 1 }",
            (rareEvent ?? sweep) is null ? "restores: none" : "rollout: { never: 50% }",
            $"strategies: [{draw.Pick(Strategies)}]", "change: { difference: events }",
            "operators: { swap-delay: 40s }"));

    private string Factor() => draw.Pick(
        "chunks-affected: [1%, 50%]", "KI: [0.06, 0.6]", $"backup-age: [{Time(20)}, {Time(60)}]",
        $"staged: [0s, {Time(60)}]", $"over: [{Time(120)}, {Time(150)}]",
        $"restarts-every: [none, {Time(300)}]");
}
