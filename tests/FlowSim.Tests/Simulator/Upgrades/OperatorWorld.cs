using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>A run of a small network whose upgrade is written as users write it; all oracles watch.</summary>
internal sealed class OperatorWorld
{
    /// <summary>An upgrade by height: the boundary is reached after some 100 s.</summary>
    public const string Boundary = "protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, "
        + "extension-views: 100, governance: [ { at: 1s, freeze-period: 10 }, "
        + "{ at: 20s, version-boundary: { height: 120, version: 0.42.0 } } ] }";

    /// <param name="upgrade">The keys of the upgrade, on one line.</param>
    /// <param name="seconds">The run's duration.</param>
    /// <param name="more">Another key of the scenario.</param>
    /// <param name="edit">Changes what no key can.</param>
    public OperatorWorld(string upgrade, int seconds, string more = "", Func<RunSpec, RunSpec>? edit = null)
    {
        PlannedRun run = Plan.Of(Written.Load(Text(upgrade, seconds, more))).Single();
        Spec = edit?.Invoke(run.Spec) ?? run.Spec;
        var observer = new RunObserver(run.Key, Spec, run.Scenario.WarmupViews);
        Trace = StrategyWorld.Run(Spec, observer);
        Measured = observer.Measure();
    }

    /// <summary>The scenario file of such a run.</summary>
    public static string Text(string upgrade, int seconds, string more) => FormattableString.Invariant($$"""
        format: 2
        scenarios:
          - name: operators
            question: What comes of it?
            profile: mainnet-2025
            nodes: { consensus: 7, collection: 4, execution: 4, verification: 5, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            upgrade: { {{upgrade}} }
            {{more}}
            seeds: [1]
            duration: { time: {{seconds}}s }
            {{(LoadsState(upgrade) ? RunbookWorld.QuickLoad : "")}}
            sets: [ { name: base } ]
        """);

    private static bool LoadsState(string upgrade) =>
        upgrade.Contains("roll-back") || upgrade.Contains("restore") || upgrade.Contains("clone-database");

    public RunSpec Spec { get; }

    public List<TraceEvent> Trace { get; }

    public Measurement Measured { get; }

    /// <summary>The reasons of all skipped actions.</summary>
    public SkipReason[] Skipped => [.. All<Notice.Skipped>().Select(skipped => skipped.Reason)];

    /// <summary>The highest height whose seal is final.</summary>
    public ulong Sealed => ((Payload.Main)Final.Payload!).LastSeal.Height.Value;

    /// <summary>Whether results are sealed at the end of the run, no more than 40 blocks behind finality.</summary>
    public bool IsSealing => Sealed + 40 > Final.Height.Value;

    private Block Final => All<Notice.Finalized>().Select(final => final.Block).MaxBy(block => block.Height.Value)!;

    public IEnumerable<T> All<T>() => Trace.Select(e => e.Notice).OfType<T>();

    /// <summary>When something was stated, in seconds.</summary>
    public double[] Times(Predicate<Notice> what) =>
        [.. Trace.Where(e => what(e.Notice)).Select(e => e.At.TotalSeconds)];
}
