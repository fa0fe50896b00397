using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>A network of a dozen nodes with a transaction pipeline, and the ways to break it.</summary>
internal sealed class TinyNetwork(Choices draw)
{
    private readonly Dictionary<string, int> nodes = new()
    {
        ["consensus"] = 4,
        ["collection"] = 1,
        ["execution"] = 3,
        ["verification"] = 3,
        ["access"] = draw.Pick(1, 1, 2),
    };

    private string? fault, processing, behaviour, switches, protocol;
    private string rate = "0.5";
    private int epochViews = 5_000;

    public string Nodes => "nodes: " + Map([.. GeneratedScenario.Roles.Select(role => $"{role}: {Text(nodes[role])}")]);

    public string?[] Keys(int seconds = 300, bool awaitsVerifiers = false) =>
    [
        Nodes, $"epoch: {{ views: {Text(epochViews)}, target-view-time: 800ms }}", $"duration: {Text(seconds)}s",
        "pipeline: " + Map("clusters: 1",
            "workload: " + Map($"rate: {rate}", draw.One("arrivals", "constant", "poisson")),
            "switches: " + Map("ledger: service", switches, Approvals(awaitsVerifiers)),
            behaviour is null ? null : $"behaviours: [{behaviour}]"),
        protocol, processing is null ? null : $"processing: {Map(processing)}",
        fault is null ? null : $"faults: [{fault}]",
    ];

    /// <summary>Trouble with verifiers reaches the seals only if all consensus nodes wait for them.</summary>
    private string? Approvals(bool awaitsVerifiers) =>
        (awaitsVerifiers || $"{fault}{behaviour}{processing}".Contains("verif"))
        && !$"{switches}".Contains("approvals")
            ? Scenarios.Written.ApprovalRequired
            : null;

    /// <summary>Adds one cause of trouble, or none. Causes take turns, so that a few scenarios have them all.</summary>
    public TinyNetwork Troubled(int turn)
    {
        Action[] troubles =
        [
            () => fault = Outage("consensus", 2, Minutes()),
            () => fault = Outage("execution", 3, Minutes()),
            () => fault = Mild(),
            () => fault = Outage("verification", 3, Minutes()),
            () => fault = Outage("collection", 1, Minutes()),
            () => fault = Offline("access", nodes["access"], ToTheEnd()),
            FailDkg,
            () => behaviour = $"{Deviant("{ role: execution }")}, {Deviant("{ role: verification }")}",
            () => fault = Slow("execution", 1),
            () => fault = Outage(draw.Pick("consensus", "execution", "verification"), 3, ToTheEnd()),
            () => (switches, processing) = ("required-construction-seal-approvals: 0", "verify-chunk: 2s"),
            Overload,
            () => fault = Map(draw.One("clock-skew", "10m", "-10m"), "of: { role: consensus }", "during: 20s.."),
            () => behaviour = Deviant(First("execution", 1)),
            () => (behaviour, switches) =
                (Deviant("{ role: verification }"), draw.Maybe(70, "emergency-sealing", "true")),
            ShortenEpochs,
            () => fault = Harsh(),
        ];
        troubles[turn % troubles.Length]();
        return this;
    }

    /// <summary>The keys of a set with lower latency, which may break what the other set keeps.</summary>
    public string FasterSet(int turn)
    {
        const string Fast = "epoch: { target-view-time: 400ms }";
        Func<string>[] rivals =
        [
            () =>
            {
                (processing, fault) = ("execute-block: 250ms", Slow("execution", 1, factor: 3, "during: 0s.."));
                return Fast;
            },
            () => "epoch: { target-view-time: 600ms }",
            () => "cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 500ms",
            () =>
            {
                processing = "execute-block: 700ms";
                return Fast;
            },
            () =>
            {
                processing = "verify-chunk: 2s";
                return "epoch: { target-view-time: 600ms }, "
                    + "pipeline: { switches: { required-construction-seal-approvals: 0 } }";
            },
            () =>
            {
                fault = Offline("consensus", 1, "during: 0s..");
                return Fast;
            },
            () =>
            {
                Troubled(draw.Below(1_000));
                return "epoch: { target-view-time: 600ms }";
            },
        ];
        return rivals[turn % rivals.Length]();
    }

    /// <summary>A fault that the network tolerates.</summary>
    public string Mild()
    {
        string during = $"during: {Text(40 + draw.Below(40))}s..{Text(100 + draw.Below(30))}s";
        return draw.Pick(
            Offline(draw.Pick("consensus", "execution", "verification"), 1, during), Map("loss: 1%", during),
            Map("slow-link: { factor: 1.5 }", during), Map("duplicate: { chance: 5%, after: 1s }", during),
            Map("clock-skew: 200ms", $"of: {First("consensus", 1)}", during),
            Slow(draw.Pick(GeneratedScenario.Roles), 1, factor: 2));
    }

    /// <summary>A severe fault of any role.</summary>
    public string Harsh()
    {
        string role = draw.Pick(GeneratedScenario.Roles), during = draw.Pick(Minutes(), Minutes(), ToTheEnd());
        int count = draw.Pick((nodes[role] + 1) / 2, nodes[role]);
        return draw.Pick(
            Outage(role, count, during), Outage(role, count, during), Slow(role, count),
            Map(draw.Pick("loss: 40%", "slow-link: { extra: 1500ms }"), $"to: {{ role: {role} }}", during));
    }

    /// <summary>Takes nodes offline, or cuts them off from the others.</summary>
    public string Outage(string role, int count, string during) =>
        draw.Chance(30) ? Map($"partition: [{First(role, count)}, rest]", during) : Offline(role, count, during);

    /// <summary>A period that is clearly over a minute long.</summary>
    public string Minutes()
    {
        int from = 30 + draw.Below(30);
        return $"during: {Text(from)}s..{Text(from + 85 + draw.Below(30))}s";
    }

    /// <summary>Makes an epoch end within the run.</summary>
    public void ShortenEpochs()
    {
        epochViews = 260;
        protocol = "protocol: { staking-views: 40, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }";
    }

    private static string First(string role, int count) =>
        Map("nodes: " + List([.. Enumerable.Range(1, count).Select(number => $"{role}-00{Text(number)}")]));

    private string ToTheEnd() => $"during: {Text(40 + draw.Below(40))}s..";

    private string Offline(string role, int count, string during) =>
        Map($"{draw.Pick("crash", "pause")}: {First(role, count)}", during);

    private string Slow(string role, int count, int factor = 100, string? during = null) =>
        Map($"slow-node: {{ factor: {Text(factor)} }}", $"of: {First(role, count)}", during ?? ToTheEnd());

    private static string Deviant(string who) => Map("name: other", $"of: {who}", "sensitivity: 0.03");

    /// <summary>The DKG's broadcasts are transactions, so it fails while no access node takes them.</summary>
    private void FailDkg()
    {
        ShortenEpochs();
        fault = Offline("access", nodes["access"], $"during: 30s..{Text(130 + draw.Below(10))}s");
    }

    private void Overload()
    {
        if (draw.Chance(70)) processing = draw.Pick("execute-transaction: 6s", "verify-chunk: 20s");
        else (rate, switches) = ("4", "builder-max-collection-size: 1, max-guarantee-per-block: 1");
    }
}
