using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>An upper limit on the factor by which an upgrade study compresses time. Most limits keep a compressed
/// interval, such as a wave, long compared with a time that does not shrink.</summary>
/// <param name="Factor">The largest factor allowed.</param>
/// <param name="Why">The reason, for messages, such as "a wave (6h) must stay 10 times as long as a restart".</param>
internal sealed record CompressionLimit(int Factor, string Why)
{
    /// <summary>The name of the input that sets the length of the rollout and its waves.</summary>
    public const string RolloutInput = "over";

    /// <summary>The reason as a fact that holds up to this factor: with "stays" for "must stay".</summary>
    public string SatisfiedCondition { get; private init; } = Why;

    /// <summary>The input that raises the limit when lengthened: a factor of k needs it to last k times
    /// <c>PerFactor</c> in real time. Null if no input does.</summary>
    public (string Input, SimDuration PerFactor)? RequiredLength { get; init; }

    /// <summary>An instruction that lifts the limit if no length does, such as "remove 'early'"; null for
    /// none.</summary>
    public string? Remedy { get; init; }

    public bool LimitsRollout => RequiredLength?.Input is RolloutInput;

    public static CompressionLimit Of(long factor, string interval, string length) =>
        new((int)long.Clamp(factor, 1, CompressionFormat.LargestFactor), $"{interval} must stay {length}")
        {
            SatisfiedCondition = $"{interval} stays {length}",
        };

    /// <summary>The limit at which an interval stays a multiple of a time that is not compressed.</summary>
    public static CompressionLimit Of(
        (string Name, SimDuration Length) interval, int multiple, (string Name, SimDuration Length) uncompressed)
    {
        long factor = interval.Length.Nanoseconds / long.Max(1, uncompressed.Length.Times(multiple).Nanoseconds);
        string otherText =
            $"{uncompressed.Name} ({StudyText.Span(StudyClock.TruncateToMilliseconds(uncompressed.Length))})";
        return Of(factor, $"{interval.Name} ({StudyText.Interval(interval.Length)})",
            Invariant($"{multiple} times as long as {otherText}"));
    }

    /// <summary>The edits after which all these limits allow a factor, as instructions.</summary>
    public static IEnumerable<string> Remedies(IReadOnlyList<CompressionLimit> limits, int factor)
    {
        IEnumerable<string> longerInputs = limits.Select(limit => limit.RequiredLength)
            .OfType<(string Input, SimDuration PerFactor)>()
            .GroupBy(need => need.Input, need => need.PerFactor)
            .Select(needsOfInput =>
                AdviseLonger(needsOfInput.Key, StudyText.Format(RoundUpToHours(needsOfInput.Max().Times(factor)))));
        IEnumerable<string> otherEdits = limits.Where(limit => limit.RequiredLength is null)
            .Select(limit => limit.Remedy ?? Invariant($"see that {limit.SatisfiedCondition} at a factor of {factor}"));
        return [.. longerInputs, .. otherEdits.Distinct()];
    }

    private static string AdviseLonger(string input, string length) => input switch
    {
        RolloutInput => $"write 'over: {length}' or more under 'rollout'",
        "soak" => $"write 'soak: {length}' or more under 'rollout'",
        "restarts-every" => $"write '{RestartFormat.Example}' for one outage that ends at the activation (or at least "
            + $"'every: {length}')",
        _ => $"remove '{input}' (or write at least {length})",
    };

    private static SimDuration RoundUpToHours(SimDuration time) =>
        SimDuration.FromSeconds(3_600 * (long)Math.Ceiling(time.TotalSeconds / 3_600));
}
