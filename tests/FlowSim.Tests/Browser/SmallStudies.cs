using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Browser;

/// <summary>A small study of each kind, simulated once for all fixtures of this namespace.</summary>
[SetUpFixture, Parallelizable(ParallelScope.Self | ParallelScope.Fixtures)]
public sealed class SmallStudies
{
    /// <summary>The <c>upgrade-study</c> of the kind <c>orderings</c>: an HCU that flow-go does not have.</summary>
    public const string Orderings = "strategies: [hcu], orderings: { verifiers: by-operator, knowledge: memory-only }";

    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: What happens?

        """;

    private const string Consensus = Head + """
            profile: testnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: 1..10
            duration: { epochs: 1 }
            warmup-views: 2

        """;

    private const string Compared = Consensus + """
            faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
            assumed: [ { name: jitter, because: unknown, instead: [ { name: none, network: { jitter: 0% } } ] } ]
            decides: [wait-to-finality-p50]
            sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 2s } ]

        """;

    private const string Pipeline = Head + """
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
            seeds: 1..3

        """;

    private static readonly ConcurrentDictionary<string, Lazy<Tiny>> Made = new();

    public static IReadOnlyList<string> Kinds { get; } =
    [
        "single", "halt", "comparison", "sweep", "map", "grid", "divergence", "rare", "tune", "sensitivity",
        "robustness", "check",
    ];

    /// <summary>The study with its reports, which no test may rewrite.</summary>
    public static Tiny Of(string kind) => Made.GetOrAdd(kind, key => new(() => Make(key))).Value;

    /// <summary>A folder for one test, in which the study's runs are cached.</summary>
    /// <param name="text">Its scenario file; by default the study's.</param>
    public static Tiny WithRunsOf(string kind, string? text = null)
    {
        SortedDictionary<string, string> records = Of(kind).Records();
        Tiny tiny = new(text ?? TextOf(kind));
        foreach ((string name, string bytes) in records)
        {
            string path = Path.Combine(tiny.Results, "records", name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllBytes(path, Convert.FromHexString(bytes));
        }

        return tiny;
    }

    [OneTimeTearDown]
    public static void Delete()
    {
        foreach (Lazy<Tiny> study in Made.Values.Where(study => study.IsValueCreated)) study.Value.Dispose();
        Made.Clear();
    }

    private static Tiny Make(string kind)
    {
        Tiny tiny = new(TextOf(kind));
        if (kind is "check")
        {
            tiny.Call("check", "--workers", "1", "--accept", "first");
            File.WriteAllText(tiny.Scenario, Compared.Replace("timeout: 2s", "timeout: 3s"));
        }

        (int code, _, string error) =
            tiny.Call(kind is "sensitivity" or "robustness" or "check" ? kind : "run", "--workers", "1");
        Assert.That(code, Is.InRange(0, kind is "orderings" ? 0 : 1), error);
        return tiny;
    }

    private static string TextOf(string kind) => kind switch
    {
        "single" => Consensus + "    sets: [ { name: base } ]\n",
        "halt" => Consensus + """
                faults: [ { crash: { role: consensus, count: 2 }, during: 20s.. } ]
                sets: [ { name: base } ]
            """,
        "sweep" => Consensus + """
                sweep: { hotstuff-min-timeout: [1s, 2s, 3s] }
                conditions: [ { name: offline, faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ] } ]
                limits: [ { metric: epoch-end-error, within: 3s } ]
                decides: [wait-to-finality-p50]
            """,
        "map" => Consensus + """
                sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 2s } ]
                map:
                  x: { name: offline, share: [0%, 20%], fault: { crash: { role: consensus }, during: 0s.. } }
                  y: { name: timeout, sets: [base, slow] }
                  outcome: { metric: epoch-end-error, within: 1s }
            """,
        "orderings" => OrderingTests.Text(Orderings),
        "grid" => UpgradeTexts.Staged.Replace("seeds: 1..3", "seeds: 1..1"),
        "divergence" => Pipeline + """
                upgrade-study:
                  strategies: [hcu, rolling]
                  drain: { window: 10s }
                  change: { chunks-affected: 100% }
                  rollout: { waves: [50%, rest], over: 1m, across: epoch-switchover }
            """,
        "rare" => Pipeline + """
                processing: { load-state: 8s }
                upgrade-study:
                  strategies: hcu
                  drain: { window: 10s }
                  change: { chunks-affected: 100% }
                  rollout: { waves: 1, over: 1m }
                  restores: { every: 1800h, backup-age: 3m }
                  rare-cause: { event: restore }
            """,
        "cruise" => Regex.Replace(InputFile.BuiltIn("Templates", "cruise.yaml").Text, @"seeds: 1\.\.\d+", "seeds: 1..2")
            .Replace("consensus: 94", "consensus: 10")
            .Replace("name: cruise", "name: tiny"),
        "fork" => Head + """
                profile: mainnet-2026
                nodes: { consensus: 30, collection: 1, execution: 7, verification: 12, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                seeds: [4]
                upgrade-study:
                  strategies: [rolling]
                  change: { chunks-affected: 2% }
                  rollout: { waves: [40%, rest], over: 2m }
            """,
        "tune" => Consensus + """
                faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
                decides: [wait-to-finality-p50, wait-to-finality-p99]
                sets: [ { name: base, hotstuff-min-timeout: 3s } ]
                tune: { runs: 400, ranges: { hotstuff-min-timeout: 1s..3s } }
            """,
        _ => Compared,
    };
}
