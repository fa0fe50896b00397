using FlowSim.Analysis.Comparison;

namespace FlowSim.Scenarios.Planning;

/// <summary>The part of an upgrade study's timeline after the observation window: how long runs continue so that
/// offline nodes return and load their state. StudySchedule.cs has the main timeline, and each of its <c>variants</c>
/// is the study in one parameter set.</summary>
internal sealed partial class StudySchedule
{
    /// <summary>The longest time that nodes need to return from their time offline; zero without one.</summary>
    public SimDuration Overtime => variants.Max(StudyOutages.Overtime);

    /// <summary>How long a run may have to wait for the last restarted or restored node to load its state, plus 25 %
    /// to catch up.</summary>
    public SimDuration ReloadWait => RoundUpToSeconds(variants.Max(ExtraLoadTime).Times(5, 4));

    /// <summary>Whether a random restart makes a node load its state for longer than runs follow a window.</summary>
    public bool HasLongRestarts =>
        variants.Any(variant => HasSlowRandomLoads(variant) && variant.Study.RestartsEvery is not null);

    /// <summary>The time by which all nodes that went offline before the window's end are back.</summary>
    public SimDuration WithOvertime(SimDuration windowEnd) => variants.Max(variant =>
    {
        // A single outage ends at the activation, so its overtime counts from then, except in runs of old releases.
        bool hasSingleOutage = variant.Study.Restarts is { Every: null };
        return hasSingleOutage && !OldPlanning.AddsOvertimeAlways
            ? SimDuration.Max(windowEnd, ActivatedAt(variant) + StudyOutages.Overtime(variant))
            : windowEnd + StudyOutages.Overtime(variant);
    });

    /// <summary>The estimated end of a run whose window closes at a time, and that has to wait for a load.</summary>
    public SimDuration EndAfter(SimDuration windowEnd) =>
        RoundUpToSeconds(WithOvertime(windowEnd) + ReloadWait + SporkPause + TimeOf(LongestBugMemory)
            + DivergenceWindow.FollowUp);

    /// <summary>The time to load a restored state. An ordinary load is subtracted, unless random events make one that
    /// outlasts the follow-up.</summary>
    private static SimDuration ExtraLoadTime(StudyVariant variant) =>
        variant.Network.LoadRestoredTime - (HasSlowRandomLoads(variant) ? SimDuration.Zero
            : variant.Network.LoadStateTime);

    /// <summary>Whether random restarts or restores make a node load its state for longer than the follow-up, the fixed
    /// time for which runs continue after the window. Old releases did not wait for that.</summary>
    private static bool HasSlowRandomLoads(StudyVariant variant) => !OldPlanning.EndsWhileLoading
        && variant.Network.LoadStateTime > DivergenceWindow.FollowUp
        && (variant.Study.RestartsEvery is not null || variant.Study.Restores is not null);
}
