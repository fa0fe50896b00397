namespace FlowSim.Scenarios.Planning;

/// <summary>How much of its backups' age a study's runs hold.</summary>
/// <remarks>A run must begin that long before a node gets the new image, and observe for as long after the
/// activation. Older backups make the simulated rates lower bounds.</remarks>
internal static class BackupAges
{
    /// <summary>The oldest backups that runs hold without time compression.</summary>
    /// <param name="rollout">The real length of the longest rollout.</param>
    public static SimDuration HeldUncompressed(SimDuration rollout) => Held(rollout, factor: 1);

    /// <summary>Whether runs at a factor hold backups that they do not at a smaller one.</summary>
    public static bool AreHeldOnlyAt(
        int factor, int smaller, IEnumerable<StudyVariant> variants, SimDuration rollout) =>
        OldestOf(variants).Any(age => age > Held(rollout, smaller) && age <= Held(rollout, factor));

    /// <summary>The real time that runs allow for the backups of all sets.</summary>
    public static SimDuration Followed(IEnumerable<StudyVariant> variants, SimDuration rollout, int factor) =>
        OldestOf(variants).Select(age => age <= Held(rollout, factor) ? age : Min(rollout)).DefaultIfEmpty().Max();

    private static IEnumerable<SimDuration> OldestOf(IEnumerable<StudyVariant> variants) =>
        variants.Select(variant => variant.Study.RestoreRate?.OldestBackup).OfType<SimDuration>();

    /// <summary>An hour of simulated time is affordable, as it is for a node's time offline.</summary>
    private static SimDuration Held(SimDuration rollout, int factor) => OldPlanning.CutsBackups ? Min(rollout)
        : SimDuration.Max(Min(rollout), StudyClock.ShortestReal.Times(factor));

    /// <summary>What runs hold of any backup. More would only raise a lower bound.</summary>
    private static SimDuration Min(SimDuration rollout) =>
        rollout >= StudyClock.ShortestReal ? rollout.Times(10) : PlannedWindow.LongestRestoreTail;
}
