using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>A generated scenario of any kind of study, and the command that answers it.</summary>
/// <param name="ComparesFormats">Whether <see cref="FormatAgreement"/> applies to it.</param>
internal sealed record AnyStudy(string Yaml, string Command = "run", bool ComparesFormats = false)
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Idle = "pipeline: { workload: { rate: 0 } }";

    /// <summary>An idle network whose verifiers can halt sealing.</summary>
    public const string Verified =
        $"pipeline: {{ workload: {{ rate: 0 }}, switches: {{ {Scenarios.Written.ApprovalRequired} }} }}";

    private const string Consensus = "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";

    private const string Mainnet = "mainnet-2026";
    private const string Epoch = "epoch: { views: 5000, target-view-time: 800ms }";
    private const string Rollout = "rollout: { waves: 1, over: 1m }";

    /// <summary>A profile without assumptions to vary, each of which would take its own runs.</summary>
    private const string Plain = "testnet-2024";

    /// <summary>The kinds take turns. Each makes a study from the number of its round.</summary>
    private static readonly Func<int, AnyStudy>[] Turns =
    [
        Drawn(HaltInRealTime), Drawn(StallAtTheClose), Drawn(CensoredStalls), Drawn(MeanStall), Drawn(Downtime),
        Drawn(Variants, "sensitivity", Plain), Drawn(Variants, "robustness", Plain), Drawn(Search, "run", Plain),
        .. Enum.GetValues<StudyKind>().Except([StudyKind.Tune]).Select(Troubled),
        .. new[] { ScenarioShape.Consensus, ScenarioShape.Study, ScenarioShape.RareCause, ScenarioShape.Orderings }
            .Select(Combined),
        Drawn(Grid), Drawn(Load), Drawn(HaltRisk), Drawn(SlowRelease), Drawn(NewRules),
        Drawn(ManyConditions), Drawn(ManySets), Drawn(Strategies), Drawn(LateOperators), Drawn(NoResult),
    ];

    /// <summary>This many consecutive seeds have every kind of study.</summary>
    public static int Kinds => Turns.Length;

    /// <summary>The first round, without the variants of stalls that only the full size has.</summary>
    public static IEnumerable<int> Usual => Enumerable.Range(0, Kinds).Except([1, 2, 3]);

    public static AnyStudy Of(int seed) => Turns[seed % Kinds](seed / Kinds);

    /// <summary>A scenario file with these keys.</summary>
    public static string FileOf(string[] keys, string profile = Mainnet) =>
        $"format: 2\nscenarios:\n  - name: tiny\n    question: What happens?\n    profile: {profile}\n"
        + string.Concat(keys.Select(key => $"    {key}\n"));

    private static Func<int, AnyStudy> Troubled(StudyKind kind) => round => new AnyStudy(
        Enumerable.Range(0, int.MaxValue).Select(seed => new TroubledScenario(seed))
            .Where(scenario => scenario.Kind == kind).ElementAt(round).Yaml);

    private static Func<int, AnyStudy> Combined(ScenarioShape shape) => round => new AnyStudy(
        Enumerable.Range(0, int.MaxValue).Select(seed => new GeneratedScenario(seed))
            .Where(scenario => scenario.Shape == shape).ElementAt(round).Yaml, ComparesFormats: true);

    private static Func<int, AnyStudy> Drawn(
        Func<Choices, string[]> keys, string command = "run", string profile = Mainnet) =>
        round => new(FileOf(keys(new Choices(round)), profile), command);

    /// <summary>Sealing halts where the clock of a compressed run is not its factor.</summary>
    private static string[] HaltInRealTime(Choices draw) =>
    [
        Network, Verified, draw.Seeds(1),
        "upgrade-study: " + Map("strategies: [hcu]", "change: { chunks-affected: 100% }",
            "rollout: " + Map("waves: 1", draw.One("over", "6h", "1d", "2d")), "verifiers: by-operator",
            "verifier-restarts: { before: 20s, after: 20s }", "real-time: around-height"),
    ];

    /// <summary>The window closes during a stall that is too short for a symptom.</summary>
    private static string[] StallAtTheClose(Choices draw)
    {
        int from = 50 + draw.Below(40);
        return
        [
            Network, Idle, draw.Seeds(3), "epoch: { views: 2000, target-view-time: 800ms }", "duration: 200s",
            "decides: [halted]", "may-halt: true", $"divergence-window: 0s..{Text(from + 38)}s", "upgrade:",
            "  images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.42.1 }]",
            "  operators: { downtime: 5s }",
            "  rollouts: [{ image: new, of: { role: access }, from: 20s, window: 9s }]",
            $"faults: [{{ crash: {{ role: consensus, count: 2 }}, during: {Text(from)}s..{Text(from + 42)}s }}]",
        ];
    }

    /// <summary>Compression leaves only lower bounds of stalls, whose lengths differ.</summary>
    private static string[] CensoredStalls(Choices draw) =>
    [
        Network, Idle, draw.Seeds(3), "upgrade-study: " + Map("strategies: [protocol-version]",
            "change: { chunks-affected: 0% }", "rollout: { waves: 1, over: 1h, max-offline: 100% }",
            "operators: " + Map(draw.One("downtime", "30m", "40m")), "time-compression: 60"),
    ];

    /// <summary>A mean stall of seconds, whose interval reaches minutes.</summary>
    private static string[] MeanStall(Choices draw) =>
    [
        Network, Idle, draw.Seeds(3), "decides: [finalization-stall]",
        "upgrade-study: " + Map("strategies: [protocol-version]", "change: { chunks-affected: 0% }",
            "rollout: " + Map("waves: 1, over: 1m", "late: " + Map("share: 50%", draw.One("by", "70s", "90s")))),
    ];

    private static string[] Downtime(Choices draw) =>
    [
        Network, Idle, draw.Seeds(3), "decides: [expected-downtime]",
        "upgrade-study: " + Map("strategies: [hcu, rolling]", Rollout,
            "change: " + Map(draw.One("chunks-affected", "5%", "30%")),
            "recovery: " + Map("for: 30s", draw.One("diagnosis", "10s", "1m"), "fix-after: 1m")),
    ];

    private static string[] Search(Choices draw) =>
    [
        Consensus, draw.Seeds(8), Epoch, "duration: 30s", "warmup-views: 5",
        "sets: [{ name: alpha }]", "decides: [wait-to-finality-p50]",
        "tune: { runs: 700, ranges: { cruise-ctl-enabled: [true, false] } }",
    ];

    private static string[] Variants(Choices draw) =>
    [
        Consensus, draw.Seeds(draw.Pick(5, 2, 2)),
        "assumed: [{ name: jitter, because: unknown, instead: [{ name: high, network: { jitter: 30% } }] }]",
        Epoch, "duration: 110s", "warmup-views: 5",
        "sets: [{ name: alpha }, { name: beta, epoch: { target-view-time: 600ms } }]",
        "decides: [wait-to-finality-p50]",
        $"faults: [{{ pause: {{ role: consensus, count: 2 }}, during: 15s..{Text(80 + draw.Below(15))}s }}]",
    ];

    private static string[] Grid(Choices draw) =>
    [
        Network, Idle, Epoch, draw.Seeds(2), "duration: 20s", "upgrade:",
        "  images: [{ name: old, version: 0.41.0 }, "
            + "{ name: new, version: 0.42.0, behaviours: [{ name: m, sensitivity: 1 }] }]",
        "  rollouts: [{ image: new, from: 2s, window: 5s }]", "  operators: { downtime: 2s }", "grid:",
        "  " + draw.One("sensitivities", "[1]", "[0.5]"), "  strategies: [{ name: rolling }]",
        "  cases: [{ name: calm }]",
        "  scoreboard: [{ name: safe, all: [{ case: calm, metric: exposed-restarts, max: 0 }] }]",
    ];

    /// <summary>The only run violates an invariant. Its subject is <see cref="AnswerSubject.Scores"/>, as it has
    /// neither rates nor estimates.</summary>
    private static string[] NoResult(Choices draw) =>
    [
        Consensus, Epoch, "seeds: [473]", draw.One("duration", "100s", "200s"),
        "liars: [{ twins: { nodes: [consensus-001, consensus-002] } }]",
        "faults: [{ partition: [{ nodes: [consensus-001, consensus-002, consensus-003] }, rest], during: 20s.. }]",
    ];

    private static string[] Load(Choices draw) =>
    [
        Network, Epoch, draw.Seeds(2), "duration: 90s", "processing: { execute-transaction: 500ms }",
        "decides: [load-recovery]",
        "pipeline: { workload: { rate: 1 } }", "sets: " + List("{ name: alpha }", Map("name: beta",
            $"pipeline: {{ workload: {{ steps: [{Map(draw.One("rate", "4", "6"), "during: 10s..80s")}] }} }}")),
    ];

    private static string[] HaltRisk(Choices draw) =>
    [
        Network, Verified, draw.Seeds(2),
        "upgrade-study: " + Map("strategies: [hcu]", Rollout, "verifiers: by-operator",
            "verifier-restarts: { before: 10s, after: 10s }", "halt-risk: by-critical-chunks",
            "change: " + Map(draw.One("chunks-affected", "1%", "10%"))),
    ];

    private static string[] SlowRelease(Choices draw) =>
    [
        Network, Idle, draw.Seeds(1), "upgrade-study: " + Map("strategies: [rolling]", Rollout,
            "change: " + Map("chunks-affected: 0%", "processing: " + Map(draw.One("validate", "400ms", "900ms")))),
    ];

    private static string[] NewRules(Choices draw) =>
    [
        Network, Idle, draw.Seeds(1), "upgrade-study: " + Map("strategies: [rolling]", Rollout,
            "change: " + Map(draw.One("rules", "{ leaders: reputation }", "{ build-late: true }"))),
    ];

    /// <summary>Problems has only the worst condition of each set.</summary>
    private static string[] ManyConditions(Choices draw) =>
    [
        Consensus, Epoch, draw.Seeds(2), "duration: 100s", "warmup-views: 5", "decides: [wait-to-finality-p50]",
        "sets: " + List("{ name: alpha }", "{ name: beta, constants: { KI: 0.3 } }",
            "{ name: gamma, rules: { broadcast-qc: true } }"),
        "conditions:",
        "  - { name: lost, faults: [{ crash: { role: consensus, count: 2 }, during: 15s.. }] }",
        $"  - {{ name: frozen, faults: [{Outage(draw)}] }}",
        "  - { name: split, faults: [{ partition: [{ role: consensus, count: 2 }, rest], during: 10s..80s }] }",
    ];

    /// <summary>The rows and columns of Problems swap.</summary>
    private static string[] ManySets(Choices draw) =>
    [
        Consensus, Epoch, draw.Seeds(1), "duration: 100s", "warmup-views: 5", $"faults: [{Outage(draw)}]",
        "sweep: { KI: [0.1, 0.3, 0.6], target-view-time: [600ms, 700ms, 800ms] }",
    ];

    /// <summary>Results has lower bounds, a period, a zero by construction and a strategy that flow-go lacks.</summary>
    private static string[] Strategies(Choices draw) =>
    [
        Network, Verified, draw.Seeds(2),
        "upgrade-study: " + Map("strategies: [protocol-version, rolling]", Rollout,
            "change: " + Map(draw.One("chunks-affected", "30%", "100%"))),
    ];

    private static string[] LateOperators(Choices draw) =>
    [
        Network, Idle, draw.Seeds(2),
        "upgrade-study: " + Map("strategies: [protocol-version]", "change: { chunks-affected: 0% }",
            "rollout: " + Map("waves: 1, over: 1m", "late: " + Map("share: 50%", draw.One("by", "70s", "90s")))),
    ];

    private static string Outage(Choices draw) =>
        $"{{ pause: {{ role: consensus, count: 2 }}, during: 10s..{Text(75 + draw.Below(10))}s }}";
}
