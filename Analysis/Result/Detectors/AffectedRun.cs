using System.Runtime.CompilerServices;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>A run that has a finding, as plain data. The detector sets the members up to <see cref="Schedule"/>, which
/// are about its finding. The others describe the run, whatever the finding.</summary>
internal sealed record AffectedRun(RunKey Key)
{
    /// <summary>A run has many findings, and each report detects them again.</summary>
    private static readonly ConditionalWeakTable<Measurement, AffectedRun> ByRun = [];

    /// <summary>How large the finding is in this run; a symptom's is its <see cref="RunSymptom.Size"/>.</summary>
    public CensoredValue? Size { get; init; }

    /// <summary>The nodes that crash, or are stuck or behind.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>What held the run up; null if the finding has no such cause, or the record has no causes.</summary>
    public Blocker? Blocker { get; private init; }

    /// <summary>The causes of a finding whose causes are not blockers.</summary>
    public IReadOnlyList<FindingCause> OwnCauses { get; init; } = [];

    public StalledStage? HaltedStage { get; init; }

    public ScheduleMiss? Schedule { get; init; }

    public bool IsHalted { get; private init; }

    public bool HasStoredCauses { get; private init; }

    /// <summary>A sort key, greatest for the worst run.</summary>
    public IComparable Severity { get; private init; } = 0;

    /// <summary>The shares of runs, such as <c>halted</c>, that do not count this run, as it had nothing of the kind
    /// within the observation window.</summary>
    public IReadOnlyList<string> UncountedBy { get; private init; } = [];

    /// <summary>What became of its transactions; null unless some were refused or lost.</summary>
    public TransactionFates? Losses { get; private init; }

    public UnsealedShares Unsealed { get; private init; }

    /// <summary>The errors on which nodes exited again after a restart.</summary>
    public IReadOnlyList<CrashCause> CrashCauses { get; private init; } = [];

    public IReadOnlyList<StuckNode> StuckNodes { get; private init; } = [];

    public IReadOnlyList<Overload> Overloads { get; private init; } = [];

    public KeylessNodes? Keyless { get; private init; }

    public IReadOnlyList<HeldRollout> HeldRollouts { get; private init; } = [];

    /// <summary>The time in epoch fallback mode; null unless the run entered it, and stored that.</summary>
    public CensoredValue? FallbackSeconds { get; private init; }

    public static AffectedRun Of(Measurement run) => ByRun.GetValue(run, Describe);

    /// <summary>The runs that have a symptom, each with its size and nodes.</summary>
    public static AffectedRun[] ListWith(SharedSymptom symptom) => [.. symptom.ByRun.Select(Of)];

    public static AffectedRun Of(RunSymptom symptom) =>
        Of(symptom.Run) with { Size = symptom.Size, Nodes = symptom.Nodes, HaltedStage = symptom.HaltedStage };

    /// <param name="blocker">Null if none was identified.</param>
    public AffectedRun BlockedBy(Blocker? blocker) => !HasStoredCauses ? this
        : this with { Blocker = blocker ?? new Blocker(StallCause.NotIdentified, Height: 0, Nodes: []) };

    /// <summary>The run, with why its nodes are stuck. A node's state is the start after which it got stuck.</summary>
    public AffectedRun WithStuckCauses() => WithCauses(StuckNodes.Select(node => (JsonName.Of(node.Cause),
        new CauseNode(node.Node, node.After is { } start ? JsonName.Of(start) : "offline", node.Image))));

    /// <summary>The run, with why its nodes lack a beacon key.</summary>
    public AffectedRun WithKeylessCauses() => WithCauses((Keyless?.Members ?? []).Select(node =>
        (JsonName.Of(node.Why), new CauseNode(node.Name, JsonName.Of(NodeStallState.NoBeaconKey), Image: null))));

    /// <summary>Its causes as result.json lists them.</summary>
    public IEnumerable<FindingCause> ListCauses() => Blocker is not { } blocker ? OwnCauses :
    [
        new(JsonName.Of(blocker.Cause), Runs: 1, Key, Block: blocker.Height > 0 ? blocker.Height : null,
            [.. blocker.Nodes.Select(node => new CauseNode(node.Name, JsonName.Of(node.How), node.Image))]),
    ];

    private AffectedRun WithCauses(IEnumerable<(string Cause, CauseNode Node)> nodes) => this with
    {
        OwnCauses = [.. nodes.GroupBy(entry => entry.Cause, entry => entry.Node,
            (cause, same) => new FindingCause(cause, Runs: 1, Key, Block: null, [.. same]))],
    };

    private static AffectedRun Describe(Measurement run)
    {
        MetricDefinition[] shares = [WindowMetrics.Halted, WindowMetrics.IncorrectSeal, RateMetrics.FallbackRun];
        return new(run.Key)
        {
            IsHalted = RunStalls.HasHalt(run),
            HasStoredCauses = !run.Lacks(NotStored.Causes),
            Severity = Symptoms.Severity(run),
            UncountedBy = [.. shares.Select(metric => metric.Name).Where(metric => run[metric] == 0)],
            Losses = LossDetector.HasLoss(run) ? run.Health!.Fates : null,
            Unsealed = UnsealedShares.Of(run),
            CrashCauses = [.. CrashLoops.FindAll(run).Select(crashes => crashes.Cause)],
            StuckNodes = run.Health?.StuckCauses ?? [],
            Overloads = run.Health?.Overloads ?? [],
            Keyless = run.Health?.Keyless,
            HeldRollouts = run.HeldRollouts,
            FallbackSeconds = run.Health?.FallbackSeconds,
        };
    }
}
