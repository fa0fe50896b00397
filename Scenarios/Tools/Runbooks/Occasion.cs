using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What the user says of the real upgrade. A member is null if its option is not given.</summary>
/// <param name="ProfileLengths">The epoch lengths of the network's profile.</param>
internal sealed record Occasion(EpochLengths ProfileLengths)
{
    /// <summary>The time of the upgrade height, the rollout's start or the spork, in UTC.</summary>
    public DateTime? At { get; init; }

    public EpochAhead? Epoch { get; init; }

    /// <summary>What the real chain requires of the software.</summary>
    public SnapshotVersions? Snapshot { get; init; }

    public long? Height { get; init; }

    public long? ProtocolVersion { get; init; }

    /// <summary>Where the upgrade is announced.</summary>
    public string? Announced { get; init; }

    /// <summary>Whom operators call.</summary>
    public string? Contact { get; init; }

    /// <summary>The real chain's epoch lengths: the snapshot's, or else the profile's.</summary>
    public EpochLengths ChainLengths => Epoch?.Lengths ?? ProfileLengths;

    /// <summary>How far ahead governance sets a view. Nodes ignore one within the safety threshold, so this stays 50%
    /// beyond it.</summary>
    public ulong LeadViews => ChainLengths.SafetyThreshold * 3 / 2;
}

/// <summary>Formats times for operators: as clock times if the date is known, otherwise relative to a reference time.
/// </summary>
/// <param name="Moment">The name of the reference time, such as <c>the height</c>.</param>
/// <param name="At">The expected reference time, UTC; null if not given.</param>
internal sealed record Clock(string Moment, DateTime? At)
{
    /// <summary>Parses a UTC time such as <c>2027-01-13 14:00</c>.</summary>
    /// <exception cref="ScenarioException">The text has another format.</exception>
    public static DateTime? Read(string option, string? text)
    {
        if (text is null) return null;
        if (DateTime.TryParseExact(
            text, "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTime at)) return at;
        throw new ScenarioException($"{option}: '{text}' is not a UTC date and time such as \"2027-01-13 14:00\"");
    }

    /// <summary>A duration to the minute, as in <c>2 days 3 h 5 min</c>.</summary>
    public static string FormatDuration(SimDuration time)
    {
        var span = TimeSpan.FromSeconds(time.TotalSeconds);
        if (span.Days < 2) return Words.Time(time);
        double restSeconds = (span - TimeSpan.FromDays(span.Days)).TotalSeconds;
        return Words.Count(span.Days, "day") + (restSeconds > 0 ? $" {Words.Time(restSeconds)}" : "");
    }

    /// <summary>Formats a time as a phrase: <c>at 14:00</c>, or <c>5 min after the height</c>.</summary>
    public string Phrase(SimDuration offset)
    {
        if (At is { } at)
        {
            DateTime time = at + TimeSpan.FromSeconds(offset.TotalSeconds);
            string format = time.Date == at.Date ? "HH:mm" : "yyyy-MM-dd HH:mm";
            return $"at {time.ToString(format, CultureInfo.InvariantCulture)}";
        }

        if (offset == SimDuration.Zero) return $"at {Moment}";
        return offset < SimDuration.Zero ? $"{FormatDuration(SimDuration.Zero - offset)} before {Moment}"
            : $"{FormatDuration(offset)} after {Moment}";
    }
}
