using static System.FormattableString;

namespace FlowSim.Faults;

/// <summary>What a fault does to a node.</summary>
internal sealed record Impairment
{
    /// <summary>A healthy node's processing time multiplier, in millionths.</summary>
    public const long NormalCost = 1_000_000;

    /// <summary>The process is down.</summary>
    public bool IsDown { get; init; }

    /// <summary>What is missing from the disk of a process that was down.</summary>
    public DiskLoss Loses { get; init; }

    /// <summary>The process is suspended.</summary>
    public bool IsFrozen { get; init; }

    /// <summary>Whether the node is offline: down or suspended.</summary>
    public bool IsOffline => IsDown || IsFrozen;

    /// <summary>The time multiplier for validation, building and persisting, in millionths.</summary>
    public long CostPerMillion { get; init; } = NormalCost;

    /// <summary>The node's clock minus true time.</summary>
    public SimDuration ClockOffset { get; init; }

    /// <summary>Words for the most severe effect: a label for charts, and a phrase that follows "3 nodes", such as "are
    /// paused".</summary>
    internal (string Label, string Description) Wording => this switch
    {
        { IsDown: true, Loses: DiskLoss.BeaconKeys } => ("crash", "are offline, with beacon keys lost"),
        { IsDown: true, Loses: DiskLoss.Everything } => ("crash", "are offline, with all data lost"),
        { IsDown: true } => ("crash", "are offline"),
        { IsFrozen: true } => ("pause", "are paused"),
        { CostPerMillion: not NormalCost } =>
            ("slowdown", Invariant($"take {CostPerMillion / 1e6:0.##} times the processing time")),
        _ => ("clock skew", Invariant($"have a clock offset of {ClockOffset.TotalSeconds:0.###} s")),
    };
}
