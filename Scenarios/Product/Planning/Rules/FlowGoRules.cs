using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Tells where real nodes would behave differently from a run.</summary>
internal static class FlowGoRules
{
    /// <summary>Names each mechanism of a run that flow-go lacks.</summary>
    public static IEnumerable<Note> WarnIfNotInFlowGo(PlannedRun run) =>
        FlowGoGaps.UsedBy(run.EffectiveScenario, run.Spec).Select(gap => new Note($"ahead {gap.Name}", gap.Text));

    /// <summary>The mechanisms of a set's runs that flow-go lacks.</summary>
    public static FlowGoGap[] FindGaps(Scenario scenario, ParameterSet set) =>
        FlowGoGaps.UsedBy(scenario.WithSet(set), Plan.CreateSpecForAnySeed(scenario, set));
}
