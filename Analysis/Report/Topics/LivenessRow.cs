using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Comparison.LivenessValues;

namespace FlowSim.Analysis.Report;

/// <summary>What happened to finalization in a run, from best to worst.</summary>
internal enum Finalization : byte
{
    Live,

    /// <summary>No stall occurred, but compression may hide one.</summary>
    NoStallSeen,

    Stalls,

    /// <summary>It waited for late operators.</summary>
    LosesQuorum,
}

/// <summary>The runs of one set under one condition, in a study with late operators or a phase.</summary>
/// <param name="Labels">What tells it from other rows: its series, its sweep levels and its condition.</param>
internal sealed record LivenessRow(string Set, Measurement[] Runs, (string Name, string Text)[] Labels)
{
    /// <summary>The sweep factor of the epoch's phase.</summary>
    public const string Phase = "phase";

    /// <summary>That of its worst run.</summary>
    public Finalization Finalization => Runs.Max(FinalizationOf);

    public Bounded[] Stalls => [.. Runs.Select(StallOf).Where(one => one.Value > 0)];

    public int Troubled => Runs.Count(run => Symptoms.InSet(run).Count > 0);

    public bool HasSwitchover => Runs.Any(run => run[WindowMetrics.MissedEpoch.Name] is not null);

    public int Missed => Runs.Count(run => run[WindowMetrics.MissedEpoch.Name] > 0);

    public int Fallbacks => Runs.Count(run => run.Health?.Fallback is not null);

    /// <summary>Whether some run stalled, missed the next epoch or entered epoch fallback mode.</summary>
    public bool Fails => Finalization >= Finalization.Stalls || Missed + Fallbacks > 0;

    /// <summary>A key that rows share if they differ only in their phase.</summary>
    public string Case => string.Join('\n', Labels.Where(label => label.Name != Phase));

    /// <summary>The rows of a result; none unless its runs have the metrics of liveness.</summary>
    public static LivenessRow[] Of(ScenarioResult result) =>
    [
        .. from sample in result.Samples
           let runs = sample.Runs.Where(run => run[WindowMetrics.FinalizationStall.Name] is not null).ToArray()
           where runs.Length > 0
           let set = sample.Scope.Set!
           let arm = result.Arms.FirstOrDefault(one => one.Set == set)
           select new LivenessRow(set, runs,
           [
               ("", arm?.Series ?? set), .. arm?.Factors.Select(level => (level.Factor, level.Text)) ?? [],
               .. result.Conditions.Count == 1 ? ((string, string)[])[]
                   : [("condition", MetricFormatter.Heading(sample.Scope.Condition ?? result.Conditions[0]))],
           ]),
    ];

    public static Bounded StallOf(Measurement run) => RunStalls.Of(run)
        .Where(stall => stall is { Stage: StalledStage.Finalization, IsPermanent: true, IsOutage: true })
        .Select(stall => stall.Length.Seconds).Prepend(run.Find(WindowMetrics.FinalizationStall.Name)!.Value)
        .MaxBy(length => length.Value);

    public static Finalization FinalizationOf(Measurement run)
    {
        if (StallOf(run).Value > 0) return AwaitsLateQuorum(run) ? Finalization.LosesQuorum : Finalization.Stalls;
        return MayHideStalls(run) ? Finalization.NoStallSeen : Finalization.Live;
    }

    /// <summary>Its level of a factor; null if it has none.</summary>
    public string? Level(string name) => Labels.FirstOrDefault(label => label.Name == name).Text;

    public bool Matches(LivenessRow other, int[] columns) =>
        columns.All(column => Labels[column] == other.Labels[column]);
}
