using System.Text.Json;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>One stall of a run. Times are in real seconds, also under time compression.</summary>
internal sealed record StallResult(ulong Seed, StalledStage Stage, double? StartSeconds, double Seconds,
    CensoringKind Bound, string? Cause, StallEnding Ending, bool IsHalt, bool IsSymptom)
{
    /// <summary>The cluster whose transactions waited; null for a stall of anything else.</summary>
    public int? Cluster { get; private init; }

    /// <summary>The part of it until the nodes that its stage needs were due back.</summary>
    public double PlannedSeconds { get; private init; }

    /// <summary>Whether it is a pause that kept to its plan.</summary>
    public bool IsPlanned { get; private init; }

    /// <inheritdoc cref="RunStall.RecurringSeconds"/>
    public double? RecurringSeconds { get; private init; }

    internal RunKey Run { get; private init; }

    internal Blocker? Blocker { get; private init; }

    /// <summary>How many clusters lacked their quorum during it.</summary>
    internal int ClustersWithoutQuorum { get; private init; }

    /// <summary>Whether it is neither a halt, nor the effect of another stall.</summary>
    internal bool IsIndependent { get; private init; }

    internal CensoredValue Length => new(Seconds, Bound);

    public static StallResult Of(RunStall stall) => new(stall.Run.Key.Seed, stall.Stage, stall.Start?.TotalSeconds,
        stall.Length.Seconds.Value, stall.Length.Seconds.Censoring, NameOf(stall.Cause?.Cause), stall.Ending,
        stall.IsHalt, stall.IsSymptom)
    {
        Cluster = stall.Simulated.Cluster,
        PlannedSeconds = stall.PlannedSeconds,
        IsPlanned = stall.IsPlanned,
        RecurringSeconds = stall.RecurringSeconds,
        Run = stall.Run.Key,
        Blocker = stall.Cause,
        ClustersWithoutQuorum = (stall.Run.Disruptions ?? [])
            .Where(other => other.Obstacle.Cause is StallCause.LostClusterQuorum
                && stall.Simulated.Overlaps(other.During))
            .DistinctBy(other => other.Cluster).Count(),
        IsIndependent = RunStalls.IsIndependent(stall),
    };

    /// <summary>An enum member's name in kebab case, as result.json writes it.</summary>
    public static string? NameOf(Enum? cause) =>
        cause is null ? null : JsonNamingPolicy.KebabCaseLower.ConvertName(cause.ToString());
}
