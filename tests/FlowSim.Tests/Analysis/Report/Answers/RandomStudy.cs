using static System.FormattableString;

namespace FlowSim.Tests.Answers;

/// <summary>A small scenario file that a number selects. Kinds, formats and troubles take turns, so that every pair of
/// kind and trouble occurs; the rest is drawn.</summary>
internal sealed class RandomStudy
{
    public static readonly string[] Kinds =
        ["sets", "conditions", "sweep", "map", "divergence", "tune", "sensitivity", "robustness"];

    /// <summary>None; a halt; a run that ends in a stall; a missed expectation or an unreached fault.</summary>
    public const int Troubles = 4;

    private readonly KeyedRandom.Purpose luck;
    private ulong draws;

    public RandomStudy(int number)
    {
        luck = new KeyedRandom((ulong)number).For("study");
        Kind = Kinds[number % Kinds.Length];
        int trouble = number / Kinds.Length % Troubles;
        int sets = 1 + (number + number / Kinds.Length) % 5;
        Format = Kind is "divergence" ? 2 : 1 + (number + number / Kinds.Length) % 2;
        Seeds = Kind is "divergence" ? Pick(1, 2, 3) : IsVaried ? Pick(1, 5, 10) : Pick(1, 2, 4, 5, 8, 12, 39, 45);
        Text = Invariant($"format: {Format}\nscenarios:\n  - name: tiny\n    question: What about <this> & *that*?\n")
            + Invariant($"    seeds: 1..{Seeds}\n")
            + string.Concat((Kind is "divergence" ? Upgrade(trouble) : Consensus(sets, trouble))
                .Select(line => $"    {line}\n"));
    }

    public string Kind { get; }

    public int Format { get; }

    public int Seeds { get; }

    public string Text { get; }

    /// <summary>The command that answers it.</summary>
    public string Verb { get; private set; } = "run";

    private bool IsVaried => Kind is "tune" or "sensitivity" or "robustness";

    private T Pick<T>(params T[] all) => all[(int)(luck.Draw(draws++) % (ulong)all.Length)];

    private static string[] Upgrade(int trouble) =>
    [
        "profile: mainnet-2025", "nodes: { consensus: 4, collection: 2, execution: 4, verification: 3, access: 1 }",
        "pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }",
        "upgrade-study:", $"  strategies: [{(trouble % 2 == 0 ? "hcu" : "protocol-version, rolling")}]",
        $"  change: {{ chunks-affected: {(trouble < 2 ? "100%" : "1%")} }}",
            "  rollout: { waves: [50%, rest], over: 1m }",
    ];

    private IEnumerable<string> Consensus(int sets, int trouble)
    {
        yield return IsVaried ? "profile: testnet-2024" : "profile: mainnet-2024";
        yield return "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
        yield return "epoch: { views: 40, target-view-time: 800ms }";
        yield return "warmup-views: 3";
        yield return trouble == 2 ? "duration: { time: 20s }" : "duration: { epochs: 1 }";
        string fault = trouble switch
        {
            0 => "{ crash: { role: consensus, count: 1 }, during: 5s..9s }",
            1 => "{ crash: { role: consensus, count: 2 }, during: 12s.. }",
            2 => "{ crash: { role: consensus, count: 2 }, during: 8s..60s }",
            _ => "{ crash: { role: consensus, count: 1 }, during: 27s.. }",
        };
        yield return Kind is "conditions" or "robustness"
            ? $"conditions: [ {{ name: trouble, faults: [ {fault} ] }} ]"
            : $"faults: [ {fault} ]";
        if (trouble == 3) yield return "expect: [ { metric: block-rate, min: 1.3 } ]";
        int[] times = [.. ((int[])[800, 500, 650, 825, 350]).Take(sets)];
        yield return Kind is "sweep" && sets > 1
            ? $"sweep: {{ target-view-time: [{string.Join(", ", times.Select(time => Invariant($"{time}ms")))}] }}"
            : "sets: [ " + string.Join(", ", times.Select(time =>
                Invariant($"{{ name: t{time}, epoch: {{ target-view-time: {time}ms }} }}"))) + " ]";
        if (Kind is "map")
        {
            yield return "map:";
            yield return "  x: { name: slow, share: [0%, 50%], fault: { slow-node: { factor: 50 }, "
                + "of: { role: consensus }, during: 0s.. } }";
            yield return $"  y: {{ name: set, sets: [{string.Join(", ", times.Select(time =>
                Invariant($"t{time}")))}] }}";
            yield return "  outcome: { metric: wait-to-finality-p99, max: 4 }";
            yield break;
        }

        if (Kind is "sweep") yield return "limits: [ { metric: local-timeouts, max: 150 } ]";
        if (Pick("wait-to-finality-p50", "wait-to-finality-p99, local-timeouts",
            Kind is "tune" ? "block-rate" : "block-rate, mean-view-time", "") is { Length: > 0 } decides)
            yield return $"decides: [{decides}]";
        if (IsVaried)
        {
            yield return "assumed: [ { name: disk, because: unknown, instead: [ { name: slow, processing: "
                + "{ persist: 150ms } } ] } ]";
        }

        if (Kind is "tune")
            yield return "tune: { runs: 400, ranges: { hotstuff-min-timeout: [1s, 2s], KI: [0.1, 1] } }";
        else if (IsVaried) Verb = Kind;
        else if (sets > 1) Verb = Pick("run", "run", "compare");
    }
}
