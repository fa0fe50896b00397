namespace FlowSim.Analysis.Timeline;

/// <summary>Describes live changes: settings that operators change on a running node, with flow-go's admin command
/// <c>set-config</c>.</summary>
internal static class LiveText
{
    private const string RateLimiterPrefix = "collection-builder-rate-limiter-";

    /// <summary>The name under which flow-go registers a setting.</summary>
    public static string NameOf(LiveSetting setting) => setting switch
    {
        LiveSetting.CruiseEnabled => "cruise-ctl-enabled",
        LiveSetting.FallbackProposalDuration => "cruise-ctl-fallback-proposal-duration",
        LiveSetting.MinViewDuration => "cruise-ctl-min-view-duration",
        LiveSetting.MaxViewDuration => "cruise-ctl-max-view-duration",
        LiveSetting.MinSealingLag => RateLimiterPrefix + "min-sealing-lag",
        LiveSetting.MaxSealingLag => RateLimiterPrefix + "max-sealing-lag",
        LiveSetting.HalvingInterval => RateLimiterPrefix + "halving-interval",
        LiveSetting.MinCollectionSize => RateLimiterPrefix + "min-collection-size",
        LiveSetting.RequiredApprovals => "consensus-required-approvals-for-sealing",
        _ => throw new ArgumentOutOfRangeException(nameof(setting)),
    };

    /// <summary>A setting and its value, as in <c>cruise-ctl-max-view-duration=700ms</c>.</summary>
    public static string Format(LiveValue value) => $"{NameOf(value.Setting)}={FormatValue(value)}";

    public static string Format(IEnumerable<LiveValue> values) => string.Join(" and ", values.Select(Format));

    /// <summary>Formats the notice as a sentence without its subject, the node.</summary>
    public static string Format(Notice.ConfigSet set) => set.Outcome switch
    {
        ConfigOutcome.Applied => $"gets {Format(set.Value)} by set-config",
        ConfigOutcome.Missed => $"is offline and misses the live change {Format(set.Value)}",
        ConfigOutcome.Refused => $"refuses {Format(set.Value)}: the minimum sealing lag would exceed the maximum",
        ConfigOutcome.Undone => $"returns to its flags and loses the live change {Format(set.Value)}",
        _ => throw new ArgumentOutOfRangeException(nameof(set)),
    };

    private static string FormatValue(LiveValue value) => value switch
    {
        { Setting: LiveSetting.CruiseEnabled } => value.Value == 0 ? "false" : "true",
        // Cruise control's other settings are durations in nanoseconds.
        { IsCruiseControl: true } => FormattableString.Invariant($"{value.Value / 1e6:0.######}ms"),
        _ => value.Value.ToString(CultureInfo.InvariantCulture),
    };
}
