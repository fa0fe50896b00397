using FlowSim.Analysis.Comparison;

namespace FlowSim.Scenarios.Planning;

/// <summary>The part of the timeline after the observation window.</summary>
internal sealed partial class StudySchedule
{
    /// <summary>The longest time that nodes need to return from their time offline; zero without one.</summary>
    public SimDuration Overtime => variants.Max(StudyOutages.Overtime);

    /// <summary>How long runs wait for the last restarted or restored node to load its state and catch up.</summary>
    public SimDuration Reloading => Seconds(variants.Max(variant =>
        variant.Network.LoadRestored - (LoadsAtRandom(variant) ? SimDuration.Zero : variant.Network.LoadState))
            .Times(5, 4));

    /// <summary>Whether a random restart makes a node load its state for longer than runs follow a window.</summary>
    public bool HasLongRestarts =>
        variants.Any(variant => LoadsAtRandom(variant) && variant.Study.RestartsEvery is not null);

    /// <summary>Until when runs wait for nodes that went offline before a time.</summary>
    /// <remarks>A single outage ends at the activation, so its node mostly returns while the window is open.</remarks>
    public SimDuration WithOvertime(SimDuration until) => variants.Max(variant =>
        variant.Study.Restarts is { Every: null } && !OldPlanning.AddsOvertimeAlways
            ? SimDuration.Max(until, ActivatedAt(variant) + StudyOutages.Overtime(variant))
            : until + StudyOutages.Overtime(variant));

    /// <summary>The earliest end of a run whose window closes at a time.</summary>
    public SimDuration EndAfter(SimDuration until) =>
        Seconds(WithOvertime(until) + Reloading + Pause + TimeOf(LongestMemory) + DivergenceWindow.FollowUp);

    private static bool LoadsAtRandom(StudyVariant variant) => !OldPlanning.EndsWhileLoading
        && variant.Network.LoadState > DivergenceWindow.FollowUp
        && variant.Study is not { RestartsEvery: null, Restores: null };
}
