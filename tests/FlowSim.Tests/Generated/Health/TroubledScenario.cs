using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

internal enum StudyKind
{
    SingleSet,
    Comparison,
    Decision,
    Conditions,
    Sweep,
    ScriptedRollout,
    Upgrade,
    CompressedUpgrade,
    Drain,
    Rules,
    Map,
    Tune,
    Byzantine,
}

/// <summary>The operators' waits as a study's file has them, in real seconds.</summary>
internal sealed record OperatorWaits(int Downtime = 10, int SwapDelay = 20);

/// <summary>A small scenario whose network is usually broken. It depends only on its seed.</summary>
internal sealed class TroubledScenario
{
    /// <summary>Kinds take turns, and so do the variants of each, so that a few seeds have them all.</summary>
    private static readonly StudyKind[] Turns =
    [
        StudyKind.SingleSet, StudyKind.Comparison, StudyKind.Decision, StudyKind.Upgrade, StudyKind.Conditions,
        StudyKind.ScriptedRollout, StudyKind.SingleSet, StudyKind.CompressedUpgrade, StudyKind.Map, StudyKind.Sweep,
        StudyKind.Rules, StudyKind.Byzantine, StudyKind.Upgrade, StudyKind.Drain, StudyKind.Tune, StudyKind.SingleSet,
    ];

    private const string ByFinality = "decides: [wait-to-finality-p50]";

    /// <summary>Seeds that suffice for a verdict.</summary>
    private const int Decisive = 8;

    private readonly Choices draw;
    private readonly TinyNetwork network;

    /// <summary>How many lower seeds take their variant from the same list.</summary>
    private readonly int turn;

    public TroubledScenario(int seed)
    {
        draw = new Choices(seed);
        network = new TinyNetwork(draw);
        Kind = Turns[seed % Turns.Length];
        turn = Enumerable.Range(0, seed).Count(lower => ListOf(Turns[lower % Turns.Length]) == ListOf(Kind));
        Yaml = "format: 2\nscenarios:\n  - name: tiny\n    question: What happens?\n    profile: mainnet-2026\n"
            + string.Concat(Keys().OfType<string>().Select(key => $"    {key}\n"));
    }

    public StudyKind Kind { get; }

    public string Yaml { get; }

    public OperatorWaits Waits { get; private set; } = new();

    private static StudyKind ListOf(StudyKind kind) =>
        kind is StudyKind.Comparison or StudyKind.Conditions or StudyKind.Sweep ? StudyKind.SingleSet : kind;

    private static string Sets(string beta) => $"sets: [{{ name: alpha }}, {{ name: beta, {beta} }}]";

    private static string?[] ConsensusOnly(int nodes, int seconds) =>
    [
        $"nodes: {{ consensus: {Text(nodes)}, collection: 0, execution: 0, verification: 0, access: 0 }}",
        "epoch: { views: 5000, target-view-time: 800ms }", $"duration: {Text(seconds)}s",
    ];

    private T InTurn<T>(params T[] variants) => variants[turn % variants.Length];

    private string?[] Keys() => Kind switch
    {
        StudyKind.SingleSet => [.. network.Troubled(turn).Keys(), draw.Seeds(draw.Pick(1, 2))],
        StudyKind.Comparison =>
            [.. network.Troubled(turn).Keys(), draw.Seeds(1), Sets("epoch: { target-view-time: 700ms }")],
        StudyKind.Decision => [Sets(network.FasterSet(turn)), .. network.Keys(200), draw.Seeds(Decisive), ByFinality],
        StudyKind.Conditions => Conditions(),
        StudyKind.Sweep =>
        [
            .. network.Troubled(turn).Keys(), draw.Seeds(1), "sweep: { target-view-time: [650ms, 800ms] }",
            draw.Chance(50) ? ByFinality : null,
        ],
        StudyKind.ScriptedRollout => ScriptedRollout(),
        StudyKind.Upgrade => Upgrade(),
        StudyKind.CompressedUpgrade => CompressedUpgrade(),
        StudyKind.Drain => Drain(),
        StudyKind.Rules => Rules(),
        StudyKind.Map => FaultMap(),
        StudyKind.Tune => Tune(),
        StudyKind.Byzantine => Byzantine(),
        _ => throw new InvalidOperationException(),
    };

    /// <summary>A fault moves from the base case into a condition.</summary>
    private string?[] Conditions()
    {
        ILookup<bool, string?> isFault = network.Troubled(turn).Keys()
            .ToLookup(key => key?.StartsWith("faults:", StringComparison.Ordinal) is true);
        return
        [
            .. isFault[false], draw.Seeds(1), "warmup-views: 20",
            "conditions: " + List(Map("name: bad", isFault[true].FirstOrDefault($"faults: [{network.Harsh()}]"))),
            draw.Chance(30) ? Sets("epoch: { target-view-time: 700ms }") : null,
        ];
    }

    private string?[] ScriptedRollout()
    {
        string role = InTurn("verification", "consensus", "access", "execution", "collection");
        if (role is "consensus") network.ShortenEpochs();
        return
        [
            .. network.Keys(awaitsVerifiers: role is "verification"), draw.Seeds(draw.Pick(1, 2)), "upgrade:",
            "  images: [{ name: old, version: 0.41.0 }, { name: new, version: 0.41.1 }]",
            "  operators: " + Map(role is "consensus" ? "downtime: 3s" : draw.One("downtime", "110s", "150s")),
            "  rollouts: " + List(Map("image: new", $"of: {{ role: {role} }}", "from: 45s",
                role is "consensus" ? "window: 50s, max-offline: 25%" : "window: 10s, max-offline: 100%")),
        ];
    }

    private string?[] Study(string strategies, string change, string rollout, params string?[] more) =>
    [
        network.Nodes, draw.Seeds(strategies.Contains(',') ? 1 : draw.Pick(1, 2)),
        "pipeline: " + Map("workload: { rate: 0.5 }",
            string.Concat(more).Contains("drain") ? $"switches: {{ {Scenarios.Written.ApprovalRequired} }}" : null),
        "upgrade-study: " + Map([
            $"strategies: [{strategies}]", $"change: {{ {change} }}", $"rollout: {{ waves: 1, {rollout} }}",
            $"operators: {{ downtime: {Text(Waits.Downtime)}s, swap-delay: {Text(Waits.SwapDelay)}s }}", .. more]),
    ];

    private string?[] Upgrade()
    {
        const string Unchanged = "chunks-affected: 0%";
        const string Runbook = "recovery: { for: 30s, diagnosis: 10s, fix-after: 1m }";
        string strategies = draw.Pick("hcu", "protocol-version", "hcu, protocol-version");
        return InTurn<Func<string?[]>>(
            () => Study("rolling", "chunks-affected: 30%", "over: 3m, canary: { count: 1, soak: 90s }", Runbook),
            () => Study("rolling, protocol-version", "chunks-affected: 5%", "over: 1m"),
            () => Study(strategies, "chunks-affected: 1%", "over: 1m"),
            () =>
            {
                Waits = new OperatorWaits(SwapDelay: draw.Pick(120, 200));
                return Study(strategies, Unchanged, "over: 1m, never: 40%");
            },
            () => Study("hcu", "chunks-affected: 100%", "over: 1m", "early: { execution: 1, before: 30s }"),
            () => Study(strategies, $"{Unchanged}, bug: "
                + Map("chunks-affected: 1%", draw.One("effect", "wrong-result", "crash")), "over: 1m"),
            () =>
            {
                Waits = new OperatorWaits(Downtime: 100);
                return Study(strategies, Unchanged, "over: 2m, max-offline: 100%");
            },
            () => [.. Study(strategies, Unchanged, "over: 2m"), $"faults: [{network.Harsh()}]"])();
    }

    private string?[] CompressedUpgrade()
    {
        const string Unchanged = "chunks-affected: 0%", Factor = "time-compression: 60";
        string strategy = draw.Pick("hcu", "protocol-version");
        return InTurn<Func<string?[]>>(
            () =>
            {
                Waits = new OperatorWaits(SwapDelay: draw.Pick(1_800, 2_400));
                return Study("protocol-version", Unchanged, "over: 1h, never: 90%", Factor);
            },
            () => Study(strategy, Unchanged, "over: 1h", Factor),
            () =>
            {
                Waits = new OperatorWaits(Downtime: draw.Pick(1_800, 2_400));
                return Study(strategy, Unchanged, "over: 1h, max-offline: 100%", Factor);
            },
            () => Study("rolling", "chunks-affected: 0.1%", "over: 1h", Factor),
            () =>
            {
                Waits = new OperatorWaits(SwapDelay: 600);
                return Study(strategy, Unchanged, "over: 2h, never: 40%");
            })();
    }

    private string?[] Drain() => Study("hcu", "chunks-affected: 10%", "over: 1m", "drain: " + Map("grace: 10s", InTurn(
        "window: 20s, absent-verifiers: 3, absent-for: 3m", "window: 100s", "window: 10s, lost-stops: 1",
        "window: 20s, auto-upgrades: 2", "window: 20s, absent-verifiers: 1, absent-for: 3m")));

    private string?[] Rules()
    {
        string rule = draw.Pick("broadcast-qc: true, finalize-on-qc: true", "build-late: true", "leaders: reputation");
        return InTurn<Func<string?[]>>(
            () => [.. Compared(rule), $"faults: [{network.Outage("consensus", 3, network.Minutes())}]"],
            () => Study("rolling, protocol-version", "rules: { leaders: reputation }", "over: 1m"),
            () => [.. Compared($"{rule} }}, epoch: {{ target-view-time: 100ms")],
            () => [.. Compared(rule), "faults: [{ crash: { role: consensus, count: 2 }, during: 0s.. }]"])();

        string?[] Compared(string rules) =>
            [.. ConsensusOnly(7, 200), draw.Seeds(Decisive), Sets($"rules: {{ {rules} }}"), ByFinality];
    }

    private string?[] FaultMap()
    {
        string factor = InTurn(
            $"fault: {{ {draw.Pick("crash", "pause")}: {{ role: consensus }}, {network.Minutes()} }}",
            "liar: { vote-withholder: { role: consensus } }",
            "fault: { clock-skew: 10m, of: { role: consensus }, during: 10s.. }",
            "fault: { slow-node: { factor: 100 }, of: { role: consensus }, during: 0s.. }");
        return
        [
            .. ConsensusOnly(4, 240), draw.Seeds(2), Sets("hotstuff-min-timeout: 2s"), "map:",
            "  x: " + Map("name: affected", draw.One("share", "[0%, 75%]", "[0%, 25%, 75%]"), factor),
            "  y: { name: set, sets: [alpha, beta] }",
            "  " + draw.One("outcome", "{ metric: wait-to-finality-p50, max: 100 }", "{ metric: lost-views, max: 0 }"),
        ];
    }

    private string?[] Tune()
    {
        const string Timeout = "hotstuff-min-timeout: 900ms..3s";
        (string? fault, string metric, string range) = InTurn(
            ("{ pause: { role: consensus, count: 2 }, during: 10s..85s }", "local-timeouts", Timeout),
            (null, "wait-to-finality-p50", "cruise-ctl-enabled: [true, false]"),
            ("{ crash: { role: consensus, count: 1 }, during: 0s.. }", "local-timeouts", Timeout));
        return
        [
            .. ConsensusOnly(4, 120), draw.Seeds(Decisive), "sets: [{ name: alpha }]", $"decides: [{metric}]",
            fault is null ? null : $"faults: [{fault}]", $"tune: {{ runs: 700, ranges: {{ {range} }} }}",
        ];
    }

    private string?[] Byzantine()
    {
        const string Two = "{ nodes: [consensus-001, consensus-002] }";
        const string Three = "{ nodes: [consensus-001, consensus-002, consensus-003] }";
        string?[] liars = InTurn<string?[]>(
            [
                $"liars: [{{ twins: {Two} }}]",
                $"faults: [{{ partition: [{Three}, rest], during: 20s.. }}]",
            ],
            [$"liars: [{{ {draw.Pick("vote-withholder", "timeout-spammer")}: {Two} }}]"],
            ["liars: [{ late-leader: { role: consensus }, margin: 50ms }]"],
            [$"liars: [{{ selective-sender: {Two}, to: {{ except: [consensus-004] }} }}]"],
            ["liars: " + List(Map(draw.Pick("vote-withholder", "timeout-spammer", "late-leader", "twins")
                + ": { role: consensus, count: 1 }"))]);
        return [.. ConsensusOnly(4, 200), draw.Seeds(3), .. liars];
    }
}
