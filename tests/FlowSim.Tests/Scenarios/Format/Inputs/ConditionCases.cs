using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>For each condition of a key, a scenario that misses it and one that meets it.</summary>
/// <remarks>A case lists a scenario's keys, separated by semicolons; the first of each name counts. The key under test
/// is in angle brackets. <c>(a|b)</c> is <c>a</c> where it has no effect, and <c>b</c> where it has one.</remarks>
internal static class ConditionCases
{
    public const string NodeList = "id,role,weight,region\na,consensus,1,us-east-1\nb,consensus,1,us-east-1\n"
        + "c,consensus,1,us-west-2\nd,consensus,1,eu-west-1\n";

    private const string Four = "{ consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Small = "{ consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Consensus = $"nodes: {Four}; duration: 15s";
    private const string Pipeline = $"nodes: {Small}; duration: 20s";
    private const string Crash = "faults: [ { crash: { nodes: [execution-002] }, during: 5s..8s } ]";
    private const string Absent = "faults: [ { crash: { nodes: [consensus-002] }, during: 3s..12s } ]";
    private const string Phases = "dkg-phase-views: 25, safety-threshold: 10, extension-views: 50";
    private const string Light = $"pipeline: {{ workload: {{ rate: 0 }} }}; nodes: {Small}";
    private const string Epoch = $"epoch: {{ views: 140, target-view-time: 800ms }}; duration: 110s; {Light}";
    private const string Long = $"epoch: {{ views: 20000, target-view-time: 800ms }}; duration: 60s; {Light}";
    private const string Staking = $"staking-views: 15000, {Phases}";
    private const string Announce = "{ at: 1s, freeze-period: 5 }, { at: 8s, version-boundary: { height: 35, "
        + "version: 0.42.0 } }";

    private const string Boundary = $"protocol: {{ {Staking}, governance: [ {Announce} ] }}";
    private const string Hcu =
        "strategy: { name: hcu, verifiers: like-execution }, releases: [ { image: new, at: 0s } ]";
    private const string Images = "images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, ";
    private const string Operators = "operators: { downtime: 2s }";
    private const string To = $"{Operators}, rollouts: [ {{ image: new, from: 3s, window: 5s, of: {{ role: ";
    private const string Quick = "operators: { downtime: 2s, swap-delay: 2s }";
    private const string Study = $"{Light}; upgrade-study: {{ {Quick}, ";
    private const string Short = "rollout: { waves: 1, over: 20s }";
    private const string OnlyHcu = $"{Study}strategies: hcu, {Short}, ";
    private const string HcuOrNot = $"{Study}strategies: (rolling|hcu), {Short}, ";
    private const string Rolling = $"{Study}strategies: rolling, ";
    private const string Guide = "roles: (execution-and-verification|all)";

    public static readonly string[] All =
    [
        $"parameters: {{ cruise-ctl-enabled: (false|true), <cruise-ctl-max-view-duration: 500ms> }}; {Consensus}",
        $"parameters: {{ cruise-ctl-enabled: (true|false), <cruise-ctl-fallback-proposal-duration: 1s> }}; {Consensus}",
        $"parameters: {{ <hotstuff-min-timeout: 4s> }}; {Absent}; {Consensus}; upgrade: {{ images: [ {{ name: a, "
            + "version: 0.41.0, parameters: { (hotstuff-min-timeout: 2s|) } } ] }",
        $"upgrade: {{ {Images}parameters: {{ rules: {{ <broadcast-qc: true> }} }} }} ], "
            + $"{To}(execution|consensus) }} }} ] }}; {Pipeline}",
        "set-config: [ { at: 5s, values: { cruise-ctl-enabled: false, <cruise-ctl-fallback-proposal-duration: "
            + $"(250ms|1s)> }} }} ]; {Consensus}",
        $"epoch: {{ <behind-schedule: 1h> }}; parameters: {{ cruise-ctl-enabled: (false|true) }}; {Consensus}",
        $"network: {{ broadcast: (direct|gossip), <gossip-hop: 100ms> }}; {Consensus}",
        $"network: {{ uplink: (unlimited|100Mbps), sizes: {{ <proposal: 150kB> }} }}; {Consensus}",
        $"network: {{ <placement: {{ sa-east-1: 1 }}> }}; nodes: (nodes.csv|{Four}); {Consensus}",
        $"network: {{ <extra-rtt: {{ (ap-south-1|eu-west-1): 300ms }}> }}; nodes: nodes.csv; {Consensus}",
        "faults: [ { crash: { nodes: [consensus-002] }, during: 5s..8s, <loses: keys> } ]; "
            + $"(|protocol: {{ {Staking} }}); duration: 20s; {Long}",
        $"protocol: {{ staking-views: (15000|15), {Phases}, <dkg-retries: 0> }}; "
            + $"epoch: {{ views: (20000|140), target-view-time: 800ms }}; duration: (20s|110s); {Epoch}",
        $"protocol: {{ staking-views: 15, {Phases}, <join-poll-interval: 2s>, "
            + $"members: [ (|{{ of: {{ nodes: [execution-003] }}, joins: 1 }}) ] }}; {Epoch}",
        $"protocol: {{ {Staking}, <ejection: at-seal>, "
            + $"governance: [ (|{{ at: 3s, eject: {{ nodes: [execution-003] }} }}) ] }}; duration: 30s; {Long}",

        $"processing: {{ <execute-block: 2s> }}; nodes: ({Four}|{Small}); {Pipeline}",
        OfImage("build-collection", "access", "collection"),
        OfImage("execute-block", "access", "execution"),
        OfImage("verify-chunk", "access", "verification"),
        OfImage("serve-call", "verification", "access"),
        $"processing: {{ serve-call: (0s|5ms) }}; upgrade: {{ {Images}processing: {{ <serve-call: 100x> }} }} ], "
            + $"{To}access }} }} ] }}; {Pipeline}",
        $"processing: {{ <execute-transaction: 1s> }}; pipeline: {{ workload: {{ rate: (0|2) }} }}; {Pipeline}",
        $"processing: {{ <reach-ledger: 3m> }}; (|{Crash}); {Pipeline}",
        $"processing: {{ <load-state: 2s> }}; {Switches("ledger: (service|in-process)")}; {Crash}",
        $"processing: {{ <load-state: 2s> }}; {Switches("ledger: service")}; "
            + "faults: [ { crash: { nodes: [execution-002] }, during: 5s..8s(|, loses: everything) } ]",
        $"processing: {{ <reach-ledger: 3m> }}; {Switches("ledger: (in-process|service)")}; {Crash}",
        Workload("rate: (0|2), <scripts: 0.5>"),
        Workload("rate: 2, scripts: (1|0), <size: 1MB>"),
        Workload("rate: 2, <arrivals: bursts(|, burst: 5)>"),
        Workload("rate: 2, scripts: (0|0.5)", "<script-execution: local-only>"),
        Workload("rate: 2, scripts: (0|0.5)", "<execution-client-timeout: 1ms>"),
        Workload("rate: 2, scripts: 0.5", "script-execution: (local-only|execution-nodes-only), "
            + "<execution-client-timeout: 1ms>"),
        Switches("<collection-client-timeout: (1h|1ms)>"),
        "nodes: { consensus: 4, collection: (1|3), execution: 3, verification: 3, access: 1 }; "
            + Switches("<ingest-tx-propagation-redundancy: 0>"),
        Switches("descendant-approval: (true|false), <own-approval-suffices: false>"),
        $"pipeline: {{ <without-approvals: 50%>, switches: {{ ({Written.ApprovalRequired}|) }} }}; {Pipeline}",
        "faults: [ { crash: { role: verification }, during: 2s.. } ]; duration: 130s; may-halt: true; "
            + Workload("rate: 0", "required-construction-seal-approvals: (0|1), <emergency-sealing: true>"),
        $"protocol: {{ {Staking}, governance: [ (|{Announce}) ] }}; upgrade: {{ {Images}}} ], "
            + $"(|{Hcu}, operators: {{ swap-delay: 2s }}) }}; "
            + $"pipeline: {{ workload: {{ rate: 0 }}, switches: {{ <stop-control-enabled: true> }} }}; {Long}",

        $"upgrade: {{ {Images}}} ], (|{Hcu}, )operators: {{ <swap-delay: 3s> }} }}; (|{Boundary}); {Long}",
        $"upgrade: {{ {Images}}} ], operators: {{ downtime: 2s, <swap-delay: 3s> }}, rollouts: [ {{ image: new, "
            + $"from: 3s, window: 5s, of: {{ role: access }}, add-swap-delay: (false|true) }} ] }}; {Pipeline}",
        Restarted("downtime"),
        Restarted("execution-downtime"),
        $"upgrade: {{ {Images}behaviours: [ {{ name: b, sensitivity: 1 }} ] }} ], strategy: {{ name: hcu, verifiers: "
            + "like-execution, <knowledge: (memory-only|protocol-state)> }, releases: [ { image: new, at: 0s } ], "
            + $"operators: {{ swap-delay: 2s }} }}; {Boundary}; {Long}",
        $"upgrade: {{ {Images}<fails-to-start: {{ role: execution }}> }} ], {To}(consensus|execution) }} }} ] }}; "
            + Pipeline,
        $"upgrade: {{ {Images}<bugs: [ {{ name: b, chance: 0.5 }} ]> }} ], {To}(consensus|execution) }} }} ] }}; "
            + Pipeline,
        "upgrade: { images: [ { name: old, version: 0.41.0, <passes-over: [0.42.0]> }, { name: new, version: 0.42.0 } "
            + $"], {Hcu}, operators: {{ swap-delay: 2s }} }}; {Boundary}; "
            + $"pipeline: {{ workload: {{ rate: 0 }}, switches: {{ stop-control-enabled: (false|true) }} }}; {Long}",
        "upgrade: { images: [ { name: old, version: 0.41.0, <execution-versions: [0, 1]> }, { name: new, version: "
            + "0.42.0, execution-versions: [0, (0|1)] } ], (|strategy: { name: component-versions }, releases: "
            + $"[ {{ image: new, at: 0s }} ]) }}; protocol: {{ {Staking}, governance: "
            + $"[ (|{{ at: 3s, execution-version: {{ version: 1, view: 45 }} }}) ] }}; {Long}",
        "upgrade: { images: [ { name: old, version: 0.41.0, protocol-versions: [0, 3] }, { name: new, version: 0.42.0, "
            + $"protocol-versions: [0, 3] }} ], (|{To}access }} }} ]) }}; protocol: {{ {Staking}, governance: "
            + $"[ {{ at: 3s, <after-rollouts: true>, protocol-version: {{ version: 3, view: 60 }} }} ] }}; {Long}",
        $"upgrade: {{ {Images}<messages: [ {{ kind: vote, sends: 2 }} ]> }} ], "
            + $"{To}(execution|consensus), count: 2 }} }} ] }}; {Pipeline}",
        $"upgrade: {{ {Images}(|behaviours: [ {{ name: b, sensitivity: 0 }} ]) }} ], {To}execution }} }} ] }}; "
            + $"grid: {{ strategies: [ {{ name: only }} ], <sensitivities: [1]> }}; {Pipeline}",
        $"{Rolling}rollout: {{ roles: [execution], waves: 1, over: 1m }}, procedure: one-at-a-time, "
            + "<procedure-settings: { (window: 5s|soak-blocks: 3) }> }",

        $"{HcuOrNot}<max-version: true> }}",
        $"{Study}strategies: (hcu|spork), rollout: {{ over: 20s }}, <spork-preparation: 10s> }}",
        $"{Study}strategies: (hcu|protocol-version), {Short}, <old-image-stops: one-block-later>, "
            + "change: { chunks-affected: 100% }, outdated: { execution: 1 } }",
        $"{HcuOrNot}change: {{ <release: patch> }} }}",
        $"{OnlyHcu}verifiers: (like-execution|by-operator), <verifier-restarts: {{ before: 0s, after: 5s }}> }}",
        $"{Light}; upgrade-study: {{ strategies: hcu, verifiers: (like-execution|by-operator), "
            + "operators: { swap-delay: 40s }, rollout: { roles: execution-and-verification, over: 20m }, "
            + "time-compression: 4, <real-time: throughout> }",
        $"{OnlyHcu}early: {{ (|execution: 1, )<before: 10s> }} }}",
        $"{OnlyHcu}drain: {{ window: 5s, absent-verifiers: (0|1), <absent-for: 20s> }} }}",
        $"{OnlyHcu}change: {{ chunks-affected: 100% }}, restarts: {{ every: upgrade, for: 20s, "
            + "of: { role: (consensus|execution), count: 1 }, <returns-with: new-image> } }",
        $"{Rolling}rollout: {{ waves: 1, over: 20s, roles: [(consensus|execution)] }}, "
            + "change: { <chunks-affected: 100%> } }",
        $"{Rolling}{Short}, change: {{ chunks-affected: (0%|100%), <difference: events> }} }}",
        $"{Study}strategies: (rolling|hcu), rollout: {{ over: 30s, <roles: execution-and-verification> }} }}",
        $"{Study}strategies: hcu, rollout: {{ {Guide}, over: 30s, <never: 90%> }} }}",
        $"{Rolling}rollout: {{ roles: [(consensus|execution)], <waves: one-by-one> }} }}",
        $"{Rolling}rollout: {{ roles: [execution], waves: (one-by-one|1), <over: 20s> }} }}",
        $"{Study}strategies: hcu, rollout: {{ {Guide}, waves: 1, over: 30s }} }}; "
            + "sets: [ { name: a }, { name: b, upgrade-study: { rollout: { <over: 20s> } } } ]",
        $"{Rolling}rollout: {{ roles: [execution], (waves: 1, over: 20s|waves: one-by-one), <together: 2> }} }}",
        $"{Rolling}rollout: {{ roles: [execution(|, verification)], waves: one-by-one, <order: verifiers-last> }} }}",
    ];

    /// <summary>The file of a case.</summary>
    public static string Text(string keys, bool isMet, bool hasKey)
    {
        keys = Regex.Replace(keys, @"\((?<missed>[^()|]*)\|(?<met>[^()|]*)\)", isMet ? "${met}" : "${missed}");
        return File(Regex.Replace(keys, "<(?<key>.*)>(?<comma>,?)", hasKey ? "${key}${comma}" : ""));
    }

    /// <summary>A file with one scenario for each list of keys.</summary>
    public static string File(params string[] scenarios) => "format: 2\nscenarios:\n" + string.Concat(
        scenarios.Select((keys, index) => "  - " + string.Join("\n    ",
            $"{keys}; name: s{index}; question: Why?; profile: mainnet-2026; seeds: [1]"
                .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .DistinctBy(key => key.Split(':')[0])) + "\n"));

    private static string Switches(string keys) => Workload("rate: 2", keys);

    private static string Workload(string keys, string switches = "") =>
        $"pipeline: {{ clusters: 1, workload: {{ {keys} }}, switches: {{ {switches} }} }}; {Pipeline}";

    private static string OfImage(string cost, string other, string role) =>
        $"upgrade: {{ {Images}processing: {{ <{cost}: 900ms> }} }} ], {To}({other}|{role}) }} }} ] }}; {Pipeline}";

    /// <summary>Execution nodes stop as outdated, or a rollout restarts them.</summary>
    private static string Restarted(string key) =>
        $"upgrade: {{ {Images}behaviours: [ {{ name: b, sensitivity: 1 }} ] }} ], {Hcu}, (|rollouts: [ {{ image: new, "
        + $"from: 3s, window: 5s }} ], )operators: {{ swap-delay: 2s, <{key}: 7s> }} }}; {Boundary}; {Long}";
}
