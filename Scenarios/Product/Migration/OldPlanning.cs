using static FlowSim.Scenarios.StoredReading;

namespace FlowSim.Scenarios;

/// <summary>How the release whose runs are being read planned a file differently from this one.</summary>
/// <remarks>A stored plan has the scenario file, which passes through today's planner again. So a change to what an
/// existing file plans, such as a new default, needs an entry here. Each is true while the runs of a release with the
/// old behaviour are read (see <see cref="StoredReading"/>), and never when runs are simulated.</remarks>
internal static class OldPlanning
{
    /// <summary>No hash of today's inputs gives the run ids of the first two releases.</summary>
    public static bool HasUnknownRunIds => Release < new Version(0, 1, 0, 3);

    /// <summary>Release 0.2.0 used the schedule for short rollouts at every rollout length. It also ended the
    /// observation window at a time instead of a height, drew affected chunks by block id, and under <c>rolling</c>
    /// fixed a height from which the new rules were correct.</summary>
    public static bool PlansStudiesAs020 => Release == new Version(0, 2, 0);

    /// <summary>The times at which nodes join ignored that the first epoch may have its own length.</summary>
    public static bool IgnoresFirstEpochLength => Release < new Version(0, 4, 0);

    /// <summary>Pasted flags that are no timing parameters had no effect.</summary>
    public static bool IgnoresRoleFlags => Release < new Version(0, 5, 0);

    /// <summary>In a scenario with <c>compressed</c>, a spork's preparation stood for its simulated length.</summary>
    public static bool PreparesSporksInRealTime => IsBefore0_13;

    /// <summary>An expectation without <c>in</c> covered no condition.</summary>
    public static bool ExpectsOnlyInBaseCase => IsBefore0_13;

    /// <summary>Studies must be planned again from their files.</summary>
    public static bool StoredNoPlans => Release < new Version(0, 5, 0);

    /// <summary>A script's default length left no time to judge the schedule.</summary>
    public static bool EndsScriptsEarly => Release == new Version(0, 10, 0);

    /// <summary><c>access-failover</c> was <c>in-order</c>, and a written value entered every run's ID.</summary>
    public static bool FailsOverInOrder => IsBefore0_13;

    /// <summary>Compressed runs reported their latencies and their refused and lost transactions.</summary>
    public static bool MeasuresUnderCompression => Release < new Version(0, 13, 0);

    /// <summary>The <c>reference</c> of a scripted rolling upgrade was <c>specified</c>.</summary>
    public static bool SpecifiesRollingRules => IsBefore0_13;

    /// <summary><c>broadcast</c> was <c>direct</c>, except in upgrade studies and in <c>mainnet-2026</c>.</summary>
    public static bool BroadcastsDirectly => IsBefore0_13;

    /// <summary>A study's <c>beacon-flag</c> switched the rules at the height.</summary>
    public static bool FlipsAtHeight => Release < new Version(0, 14, 0);

    /// <summary>A study's verification nodes stopped at the height.</summary>
    public static bool StopsVerifiers => IsBefore0_13;

    /// <summary>The default period before and after the height in which operators restarted verification nodes; null
    /// for today's default.</summary>
    public static SimDuration? VerifierRestarts => IsBefore0_13 ? SimDuration.FromSeconds(300) : null;

    /// <summary>Time was not compressed if operators restarted the verification nodes.</summary>
    public static bool HasRealTimeThroughout => IsBefore0_13;

    /// <summary>Operators upgraded a node before it returned from its time offline.</summary>
    public static bool ReturnsWithNewImage => IsBefore0_13;

    /// <summary>A rollout waited for nodes to catch up only if that was written, and no window allowed for it.
    /// </summary>
    public static bool WaitsOnlyForStarts => IsBefore0_13;

    /// <summary>A ledger service kept its state when a disk was restored, copied or lost.</summary>
    public static bool RestoresWithoutLoading => IsBefore0_13;

    /// <summary>A study's run could end while a randomly restarted node was loading its state.</summary>
    public static bool EndsWhileLoading => IsBefore0_13;

    /// <summary>The rollout's length alone decided how old a study's backups could get.</summary>
    public static bool LimitsBackupAgeByRollout => IsBefore0_13;

    /// <summary>Every outage lengthened a run after its window had closed.</summary>
    public static bool AddsOvertimeAlways => IsBefore0_13;

    /// <summary>A study had its own load and ledger, which only a user's profile overrode.</summary>
    public static bool OverridesPipeline => IsBefore0_13;

    /// <summary>All consensus nodes of the built-in profiles required approvals, but 30% of them none in a variant.
    /// </summary>
    public static bool RequiresApprovalsEverywhere => IsBefore0_14;

    /// <summary>Every set's random restarts and restores began with the run.</summary>
    public static bool SharesRandomEventsStart => IsBefore0_14;

    /// <summary>A run without a <c>duration</c> lasted for the planner's estimate.</summary>
    public static bool EndsAtEstimate => IsBefore0_14;

    /// <summary>Whether a release had defaults that this one has changed.</summary>
    public static bool HadOtherDefaults(Version release) => release < new Version(0, 14, 0);

    private static bool IsBefore0_13 => Release < new Version(0, 13, 0);

    private static bool IsBefore0_14 => HadOtherDefaults(Release);
}
