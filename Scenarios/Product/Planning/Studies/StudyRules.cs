using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates the scenario parameters that an upgrade study depends on.</summary>
internal static class StudyRules
{
    /// <summary>The minimum target view time, about twice what a mainnet-size, multi-region network needs.</summary>
    private static readonly SimDuration ShortestView = SimDuration.FromMilliseconds(500);

    public static bool CanMaintain(CruiseControlConfig cruise, SimDuration target) =>
        target >= SimDuration.Max(ShortestView, cruise.MinViewDuration) && target <= cruise.MaxViewDuration;

    /// <summary>Requires an achievable target view time, because waves are planned in seconds but epochs and activation
    /// in views.</summary>
    public static void ValidateViewTime((WrittenScenario Text, ParameterSet Set) read)
    {
        if (read.Text.Expanded is not { Expansion: var expandedKeys }) return;
        const string Why = "'upgrade-study' places epochs and activation by the target view time";
        CruiseControlConfig cruise = read.Set.Parameters.CruiseControl;
        SourcePosition epochPosition = expandedKeys.Find(ModelFormat.Epoch.Key)!.At;
        // Errors point to the set if the sets have their own parameters, and otherwise to the scenario's.
        bool setsHaveParameters =
            read.Text.Sets.Count > 1 && read.Text.Sets.Any(set => set.Parameters.Entries.Count > 0);
        SourcePosition parametersPosition = setsHaveParameters
            ? read.Set.At
            : (expandedKeys.Find(ModelFormat.Parameters.Key) ?? expandedKeys.Find("sets"))?.At ?? epochPosition;
        if (!cruise.Enabled)
            throw parametersPosition
                .Error($"{Why}, which only cruise control maintains; write 'cruise-ctl-enabled: true'");
        SimDuration target = read.Set.Epoch.TargetView;
        SimDuration shortestTarget = SimDuration.Max(ShortestView, cruise.MinViewDuration);
        if (cruise.MaxViewDuration < shortestTarget)
            throw parametersPosition
                .Error($"{Why}, which views cannot meet here; write a 'cruise-ctl-max-view-duration' "
                + (target < shortestTarget ? "and a 'target-view-time' of " : "of at least ")
                + StudyText.Format(SimDuration.Max(target, shortestTarget)));
        if (!CanMaintain(cruise, target))
            throw (target < ShortestView ? epochPosition : parametersPosition)
                .Error($"{Why}, and views cannot meet a target of "
                + $"{StudyText.Format(target)} here; write a 'target-view-time' of at least "
                + $"{StudyText.Format(shortestTarget)} "
                + $"and at most 'cruise-ctl-max-view-duration', which is {StudyText.Format(cruise.MaxViewDuration)}");
    }
}
