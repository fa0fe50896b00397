namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>A height-coordinated upgrade (HCU) of mainnet.</summary>
/// <param name="HasService">Whether a ledger service held the execution state.</param>
/// <param name="PauseMinutes">The time without execution; null if it is not published.</param>
/// <param name="Mishap">What went wrong without an incident; empty for nothing.</param>
internal sealed record RecordedUpgrade(string Date, bool HasService, double? PauseMinutes, string Mishap);

/// <summary>A published incident of mainnet.</summary>
/// <param name="Date">Its day or month.</param>
/// <param name="Minutes">Its length; null if it is not published.</param>
/// <param name="Hcu">The date of the HCU that it belongs to; empty for none.</param>
/// <param name="Outcome">Its effect.</param>
internal sealed record RecordedIncident(string Date, string Cause, double? Minutes, string Hcu, string Outcome);

/// <summary>Mainnet's published upgrades and incidents (Scenarios/Data).</summary>
internal static class MainnetRecord
{
    /// <summary>The last day for which incidents were collected. The outcome of a later upgrade is unknown.</summary>
    private const string LastDay = "2026-07-31";

    public static IReadOnlyList<RecordedUpgrade> Upgrades { get; } =
    [
        .. EmbeddedFile.Rows("hcu-mainnet.csv").Select(row => new RecordedUpgrade(Date: row[0].Text,
            HasService: row[4].Text is "service", PauseMinutes: ParseOptional(row[5].Text), Mishap: row[6].Text)),
    ];

    public static IReadOnlyList<RecordedIncident> Incidents { get; } =
    [
        .. EmbeddedFile.Rows("incidents-mainnet.csv").Select(row => new RecordedIncident(Date: row[0].Text,
            Cause: row[1].Text, Minutes: ParseOptional(row[2].Text), Hcu: row[3].Text, Outcome: row[4].Text)),
    ];

    /// <summary>The upgrades of the period whose incidents were collected.</summary>
    public static IReadOnlyList<RecordedUpgrade> Surveyed { get; } =
        [.. Upgrades.Where(upgrade => string.CompareOrdinal(upgrade.Date, LastDay) <= 0)];

    /// <summary>The incidents of HCUs. Each was an execution fork after new software ran early.</summary>
    public static IReadOnlyList<RecordedIncident> Forks { get; } =
        [.. Incidents.Where(incident => incident.Hcu.Length > 0)];

    /// <summary>The forks that are known to have halted the network.</summary>
    public static IReadOnlyList<RecordedIncident> Halts { get; } =
        [.. Forks.Where(incident => incident.Outcome is "halt")];

    /// <summary>The number of surveyed upgrades without an incident, with or without a ledger service.</summary>
    public static int CountUneventful(bool hasService)
    {
        int upgrades = Surveyed.Count(upgrade => upgrade.HasService == hasService);
        int forks = Forks.Count(fork => Surveyed.First(upgrade => upgrade.Date == fork.Hcu).HasService == hasService);
        return upgrades - forks;
    }

    private static double? ParseOptional(string text) =>
        text.Length == 0 ? null : double.Parse(text, CultureInfo.InvariantCulture);
}
