namespace FlowSim.Scenarios.Planning;

/// <summary>Decides up to which age an upgrade study's runs cover the backups that nodes restore. All times are real,
/// not compressed.</summary>
/// <remarks>To cover a backup of some age, a run must begin that long before a node gets the new image, and continue
/// that long after the activation. If backups are older than what the runs cover, the simulated divergence rates are
/// lower bounds.</remarks>
internal static class BackupAges
{
    /// <summary>The greatest backup age that runs cover without time compression.</summary>
    /// <param name="rolloutLength">The length of the study's longest rollout.</param>
    public static SimDuration MaxCoveredUncompressed(SimDuration rolloutLength) =>
        MaxCoveredAge(rolloutLength, factor: 1);

    /// <summary>Whether some set's oldest backup is covered at a compression factor, but not at a smaller
    /// one.</summary>
    public static bool NeedFactor(
        int factor, int smallerFactor, IEnumerable<StudyVariant> variants, SimDuration rolloutLength) =>
        OldestBackupPerSet(variants).Any(age => age > MaxCoveredAge(rolloutLength, smallerFactor)
            && age <= MaxCoveredAge(rolloutLength, factor));

    /// <summary>The backup age for which all runs are planned: the greatest of any set. A set whose backups are too old
    /// to cover gets only the minimum, as more would merely raise a lower bound.</summary>
    public static SimDuration LongestSimulatedAge(IEnumerable<StudyVariant> variants, SimDuration rolloutLength,
        int factor) =>
        OldestBackupPerSet(variants).Select(age => age <= MaxCoveredAge(rolloutLength, factor) ? age
            : AlwaysCoveredAge(rolloutLength)).DefaultIfEmpty().Max();

    private static IEnumerable<SimDuration> OldestBackupPerSet(IEnumerable<StudyVariant> variants) =>
        variants.Select(variant => variant.Study.RestoreRate?.OldestBackup).OfType<SimDuration>();

    /// <summary>The greatest backup age that runs cover at a factor: an hour of simulated time, or the minimum if that
    /// is more. Runs stored by old releases covered only the minimum.</summary>
    private static SimDuration MaxCoveredAge(SimDuration rolloutLength,
        int factor) => OldPlanning.LimitsBackupAgeByRollout
        ? AlwaysCoveredAge(rolloutLength)
        : SimDuration.Max(AlwaysCoveredAge(rolloutLength), StudyClock.ShortestCompressedTime.Times(factor));

    /// <summary>The minimum age that runs cover: ten times a rollout of an hour or more, and otherwise a fixed
    /// time.</summary>
    private static SimDuration AlwaysCoveredAge(SimDuration rolloutLength) =>
        rolloutLength >= StudyClock.ShortestCompressedTime ? rolloutLength.Times(10) : PlannedWindow.LongestRestoreTail;
}
