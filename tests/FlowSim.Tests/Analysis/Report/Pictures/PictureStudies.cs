using System.Collections.Concurrent;
using CsvHelper;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Pictures;

/// <summary>Small studies with a main picture, simulated once for all fixtures of this namespace.</summary>
[SetUpFixture, Parallelizable(ParallelScope.Self | ParallelScope.Fixtures)]
public sealed class PictureStudies
{
    public const string Gains = "gains", EightSets = "eight sets", Rejoining = "rejoins", OneUpgrade = "one upgrade";

    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: mainnet-2026

        """;

    private static readonly ConcurrentDictionary<string, Lazy<Tiny>> Made = new();

    /// <summary>The study with its reports and figures, which no test may rewrite.</summary>
    public static Tiny Named(string name) => Made.GetOrAdd(name, key => new(() => Run(TextOf(key), "--figures"))).Value;

    /// <summary>A network that starts 20 s behind schedule.</summary>
    public static string Delayed(string sets, string seeds = "1..3", string decides = "recovery-time") => Head + $$"""
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { behind-schedule: 20s }
            duration: 5m
            seeds: {{seeds}}
            decides: [{{decides}}]
            sets: [ {{sets}} ]

        """;

    /// <summary>An upgrade of a small network.</summary>
    public static string Upgrade(string seeds, string change, string more) => Head + $$"""
            nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: {{seeds}}
            upgrade-study:
              strategies: [hcu]
              verifiers: like-execution
              change: { {{change}} }
              rollout: { over: 1m }
              observe: 60s
            {{more.ReplaceLineEndings("\n    ")}}

        """;

    public static Tiny Run(string text, params string[] options)
    {
        Tiny tiny = new(text);
        (int code, _, string error) = tiny.Run(["--workers", "1", .. options]);
        Assert.That(code, Is.Zero, error);
        return tiny;
    }

    public static Dictionary<string, string>[] Rows(Tiny tiny, string file)
    {
        using CsvReader csv = new(File.OpenText(Path.Combine(tiny.Derived, file)), CultureInfo.InvariantCulture);
        csv.Read();
        csv.ReadHeader();
        List<Dictionary<string, string>> rows = [];
        while (csv.Read()) rows.Add(csv.HeaderRecord!.Distinct().ToDictionary(name => name, name => csv[name]!));
        return [.. rows];
    }

    public static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Simulates a run of a study again, and returns its whole trace.</summary>
    public static (RunSpec Spec, List<TraceEvent> Events) Trace(Tiny tiny, string set, ulong seed)
    {
        RunSpec spec = Plan.Of(ScenarioFile.Load(tiny.Scenario))
            .Single(run => (run.Set.Name, run.Spec.Seed) == (set, seed)).Spec;
        Recorder recorder = new();
        Simulation.Run(spec, [recorder]);
        return (spec, recorder.Events);
    }

    [OneTimeTearDown]
    public static void Delete()
    {
        foreach (Lazy<Tiny> study in Made.Values.Where(study => study.IsValueCreated)) study.Value.Dispose();
        Made.Clear();
    }

    private static string TextOf(string name) => name switch
    {
        Gains => Delayed("{ name: defaults }, { name: low-gain, constants: { KI: 0.06 } }", "1..8",
            "wait-to-finality-p99, recovery-time"),
        EightSets => Delayed(string.Join(", ", Enumerable.Range(1, 8).Select(i =>
            FormattableString.Invariant($"{{ name: integral-gain-{i}, constants: {{ KI: 0.{69 - i} }} }}"))), "[1]"),
        Rejoining => Upgrade("1..4", "chunks-affected: 0.7%", """
            decides: [diverged-per-rejoin]
            sets:
              - name: careful
                upgrade-study:
                  restarts: { every: upgrade, for: 90s, of: { role: execution, count: 1 }, returns-with: image-on-disk }
              - name: mistake
                upgrade-study:
                  restarts: { every: upgrade, for: 90s, of: { role: execution, count: 1 }, returns-with: new-image }
            """),
        _ => Upgrade("[1]", "chunks-affected: 5%", "")
            .Replace("rate: 0.5 }", $"rate: 0.5 }}, switches: {{ {Scenarios.Written.ApprovalRequired} }}"),
    };

    private sealed class Recorder : IProbe
    {
        public List<TraceEvent> Events { get; } = [];

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Executed or Notice.Runs or Notice.ControllerUpdated) Events.Add(entry);
        }
    }
}
