using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>A small plan in a folder of its own, for <c>brief</c> or a part of its catalogue.</summary>
internal sealed class TriedPlan(string keys, int executors = 3, int seed = 1) : IDisposable
{
    /// <summary>The height is reached after 160 s, and can be cancelled until 80 s.</summary>
    public const string Hcu = """
        protocol:
          governance: [ { at: 1s, freeze-period: 100 }, { at: 15s, version-boundary: { height: 200, version: 0.2.0 } } ]
        upgrade:
          strategy: { name: hcu }
          images:
            - { name: old, version: 0.1.0 }
            - { name: new, version: 0.2.0, behaviours: [ { name: fix, sensitivity: 0.01% } ] }
          operators: { downtime: 5s, swap-delay: 0s }
          releases: [ { image: new, at: 0s } ]
          rollouts: [ { image: new, of: { role: verification }, from: 160s } ]
        """;

    public static readonly string StagedHcu =
        Hcu.Replace("rollouts: [ ", "rollouts: [ { image: new, of: { role: execution }, from: 20s, restart: false }, ");

    public Written Files { get; } = new Written().With("s.yaml", $$"""
        format: 2
        scenarios:
          - name: plan
            question: Does it work?
            profile: mainnet-2026
            nodes: { consensus: 1, collection: 1, execution: {{executors}}, verification: 3, access: 1 }
            seeds: [{{seed}}]
            {{keys.Replace("\n", "\n    ")}}
        """);

    public (int Code, string Output) Call(string verb, string file, params string[] options)
    {
        using StringWriter output = new();
        int code = CommandLine.Run([verb, Files.PathOf(file), "--out", Files.PathOf("results"), .. options],
            output, output);
        return (code, output.ToString());
    }

    public (int Code, string Output) Brief(params string[] options) =>
        Call("brief", "s.yaml", ["--seeds", "1", "--workers", "1", .. options]);

    public TestedPlan Extract(string? set = null)
    {
        ScenarioFile file = Files.Load();
        return PlanChoice.Extract(file, PlanChoice.SelectRuns(file, new Selection(null, set, null))[0], MishapFile);
    }

    /// <summary>Searches one mishap, after any change to it.</summary>
    public MishapTrials Try(string name, Func<PlanMishap, PlanMishap>? change = null)
    {
        TestedPlan plan = Extract();
        RunOptions options = new(Files.PathOf("s.yaml"), new Selection(null, null, null), Files.PathOf("results"),
            Workers: 1, IsFresh: false, ChecksInvariants: true);
        BriefRuns runs = new(options, TextWriter.Null, TextWriter.Null, columns: null, CancellationToken.None);
        IEnumerable<PlanMishap> mishaps = CatalogueOf(plan)
            .Where(mishap => mishap.Name == name).Select(mishap => mishap with { Milder = null })
            .Select(change ?? (mishap => mishap));
        MishapTrials trials = new MishapSearch(plan, MishapFile, runs, seeds: 1).Run(mishaps)!.Single();
        Assert.That(trials.Obstacle, Is.Null);
        return trials;
    }

    public IEnumerable<PlanMishap> CatalogueOf(TestedPlan plan) =>
        new MishapCatalogue(plan, new MishapEdits(plan, MishapFile, ownRuns: [])).All;

    public void Dispose() => Files.Dispose();

    private MishapFile MishapFile => new(Files.PathOf("mishaps.yaml"), "flowsim brief");
}
