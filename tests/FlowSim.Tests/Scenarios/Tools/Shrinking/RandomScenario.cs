namespace FlowSim.Tests.Shrinking;

/// <summary>A scenario in which many things go on at once, drawn by a number; many of them fail.</summary>
internal sealed class RandomScenario
{
    private readonly Random random;
    private readonly bool hasPipeline;
    private readonly int consensus;

    private RandomScenario(int number)
    {
        random = new Random(number);
        hasPipeline = random.Next(3) > 0;
        consensus = random.Next(7, 31);
    }

    /// <summary>The file of a number.</summary>
    public static string Text(int number) => new RandomScenario(number).Write(number);

    private string Write(int number)
    {
        string[] lines =
        [
            "format: 2",
            "scenarios:",
            $"  - name: world-{number}",
            "    question: What goes wrong here?",
            $"    profile: {(hasPipeline ? "mainnet-2025" : "mainnet-2024")}",
            $"    nodes: {{ consensus: {consensus}, {Others()} }}",
            "    epoch: { views: 600, target-view-time: 800ms }",
            .. hasPipeline ? Pipeline() : [],
            "    faults:",
            .. Some(2, 5, Fault).Select(fault => $"      - {{ {fault} }}"),
            .. Liars(),
            $"    seeds: {number}..{number + 2}",
            $"    duration: {{ time: {random.Next(120, 240)}s }}",
            "    decides: [finality-p50]",
            "    sets:",
            "      - name: shipped",
            $"      - {{ name: other, {Parameter()}, {OtherParameter()} }}",
            "    expect:",
            .. Some(1, 3, Expectation).Distinct(StringComparer.Ordinal).Select(one => $"      - {{ {one} }}"),
        ];
        return string.Join('\n', lines) + "\n";
    }

    private string Others() => hasPipeline
        ? $"collection: {random.Next(4, 12)}, execution: {random.Next(3, 7)}, verification: {random.Next(4, 12)}, "
            + $"access: {random.Next(1, 5)}"
        : $"collection: 0, execution: 0, verification: 0, access: {random.Next(0, 5)}";

    private IEnumerable<string> Pipeline()
    {
        yield return $"    pipeline: {{ clusters: {random.Next(1, 4)}, workload: {{ rate: {random.Next(1, 5)} }} }}";
        if (random.Next(2) > 0) yield break;
        int view = random.Next(80, 140);
        yield return "    protocol:";
        yield return "      staking-views: 400";
        yield return "      dkg-phase-views: 30";
        yield return "      safety-threshold: 20";
        yield return "      extension-views: 100";
        yield return $"      governance: [ {{ at: 10s, protocol-version: {{ version: 3, view: {view} }} }} ]";
        yield return "    upgrade:";
        yield return "      images:";
        yield return "        - { name: old, version: 0.41.0 }";
        yield return "        - name: new";
        yield return "          version: 0.42.0";
        yield return "          protocol-versions: [0, 3]";
        yield return "          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]";
        if (random.Next(2) > 0) yield return "          bugs: [ { name: slip, chance: 0.05, protocol-version: 2 } ]";
        yield return "      strategy: { name: protocol-version }";
        yield return "      rollouts:";
        foreach (string role in (string[])["consensus", "collection", "execution", "verification"])
        {
            if (random.Next(5) == 0) continue;
            yield return $"        - {{ image: new, of: {{ role: {role} }}, from: {random.Next(11, 30)}s, "
                + $"window: {random.Next(10, 60)}s, max-offline: 34% }}";
        }

        yield return "      operators: { downtime: 5s, swap-delay: 5s }";
    }

    private IEnumerable<string> Liars() => random.Next(2) > 0 ? []
        : ["    liars:", .. Some(1, 2, Liar).Select(liar => $"      - {{ {liar} }}")];

    private string Fault() => Pick(
        $"crash: {Nodes()}, during: {Period()}",
        $"crash: {Nodes()}, during: {Period()}",
        $"crash: {{ role: consensus, count: {random.Next(1, 1 + consensus / 2)} }}, during: {Period()}",
        $"pause: {Nodes()}, during: {Period()}",
        $"loss: {random.Next(1, 40)}%, during: {Period()}",
        $"loss: {random.Next(1, 90)}%, from: {{ region: us-east-1 }}, during: {Period()}",
        $"slow-link: {{ factor: {random.Next(2, 20)}, extra: {random.Next(10, 900)}ms }}, during: {Period()}",
        $"duplicate: {{ chance: {random.Next(1, 50)}%, after: 100ms }}, during: {Period()}",
        $"partition: [ {{ region: us-east-1 }}, rest ], during: {Period()}",
        $"slow-node: {{ factor: {random.Next(2, 100)} }}, of: {Nodes()}, during: {Period()}",
        $"clock-skew: {random.Next(1, 9)}s, of: {Nodes()}, during: {Period()}");

    private string Nodes() => Pick(
        $"{{ role: consensus, share: {random.Next(15, 50)}% }}",
        $"{{ role: consensus, count: {random.Next(1, 4)} }}",
        "{ nodes: [consensus-001, consensus-003] }",
        hasPipeline ? "{ role: execution, count: 2 }" : "{ region: us-east-1 }",
        hasPipeline ? "{ role: verification, share: 50% }" : "{ nodes: [consensus-005] }");

    private string Liar() => Pick(
        $"vote-withholder: {{ role: consensus, count: {random.Next(1, 1 + consensus / 2)} }}",
        "late-leader: { role: consensus, share: 20% }, margin: 50ms",
        $"twins: {{ role: consensus, count: {random.Next(1, 1 + consensus / 2)} }}",
        "timeout-spammer: { role: consensus, count: 1 }, every: 2s",
        "selective-sender: { role: consensus, share: 20% }, to: { region: us-east-1 }");

    private string Parameter() => Pick("hotstuff-min-timeout: 950ms", "hotstuff-min-timeout: 2500ms",
        "hotstuff-timeout-adjustment-factor: 1.5");

    private string OtherParameter() => Pick("hotstuff-happy-path-max-round-failures: 2", "constants: { KI: 0.06 }",
        "cruise-ctl-min-view-duration: 300ms");

    private string Expectation() => Pick("metric: lost-views, max: 100", "metric: finality-p99, max: 4",
        "metric: longest-finality-gap, max: 20", "metric: mean-view-time, max: 1",
        hasPipeline ? "metric: wait-to-seal-p50, max: 13" : "metric: finality-p50, max: 2",
        hasPipeline ? "metric: wait-to-seal-p99, max: 25" : "metric: epoch-end-error, max: 5");

    private string Period()
    {
        int from = random.Next(5, 60);
        return random.Next(3) == 0 ? $"{from}s.." : $"{from}s..{from + random.Next(5, 40)}s";
    }

    private string Pick(params string[] all) => all[random.Next(all.Length)];

    private string[] Some(int least, int most, Func<string> draw) =>
        [.. Enumerable.Range(0, random.Next(least, most + 1)).Select(_ => draw())];
}
