using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>An upper limit on the compression factor.</summary>
/// <param name="Factor">The largest factor that an interval allows.</param>
/// <param name="Why">The reason for the limit, for messages.</param>
internal sealed record CompressionLimit(int Factor, string Why)
{
    /// <summary>The name of the input that sets the length of the rollout and its waves.</summary>
    public const string Rollout = "over";

    /// <summary>The condition that holds up to this factor, for messages.</summary>
    public string Keeps { get; private init; } = Why;

    /// <summary>The name of the input whose length lifts the limit, and the real length that it needs per unit of the
    /// factor; null if no length does.</summary>
    public (string Input, SimDuration PerFactor)? Needs { get; init; }

    /// <summary>What else lifts the limit, as an instruction; null for nothing.</summary>
    public string? Remedy { get; init; }

    public bool LimitsRollout => Needs?.Input is Rollout;

    public static CompressionLimit Of(long factor, string interval, string length) =>
        new((int)long.Clamp(factor, 1, CompressionFormat.LargestFactor), $"{interval} must stay {length}")
        {
            Keeps = $"{interval} stays {length}",
        };

    /// <summary>The limit at which an interval stays a multiple of a time that is not compressed.</summary>
    public static CompressionLimit Of((string Name, SimDuration Length) interval, int multiple,
        (string Name, SimDuration Length) other) => Of(
        interval.Length.Nanoseconds / long.Max(1, other.Length.Times(multiple).Nanoseconds),
        $"{interval.Name} ({StudyText.Interval(interval.Length)})",
        Invariant($"{multiple} times as long as {other.Name} ")
            + $"({StudyText.Span(StudyClock.Milliseconds(other.Length))})");

    /// <summary>The edits after which all these limits allow a factor, as instructions.</summary>
    public static IEnumerable<string> Remedies(IReadOnlyList<CompressionLimit> limits, int factor) =>
    [
        .. limits.Select(limit => limit.Needs).OfType<(string Input, SimDuration PerFactor)>()
            .GroupBy(need => need.Input, need => need.PerFactor)
            .Select(same => Lengthen(same.Key, StudyText.Format(WholeHours(same.Max().Times(factor))))),
        .. limits.Where(limit => limit.Needs is null)
            .Select(limit => limit.Remedy ?? Invariant($"see that {limit.Keeps} at a factor of {factor}"))
            .Distinct(),
    ];

    private static string Lengthen(string input, string length) => input switch
    {
        Rollout => $"write 'over: {length}' or more under 'rollout'",
        "soak" => $"write 'soak: {length}' or more under 'rollout'",
        "restarts-every" => $"write '{RestartFormat.Example}' for one outage that ends at the activation (or at least "
            + $"'every: {length}')",
        _ => $"remove '{input}' (or write at least {length})",
    };

    private static SimDuration WholeHours(SimDuration time) =>
        SimDuration.FromSeconds(3_600 * (long)Math.Ceiling(time.TotalSeconds / 3_600));
}
