using System.Runtime.CompilerServices;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The estimates from the schedule of a scenario's arms, computed once.</summary>
internal sealed class StudyEstimates
{
    /// <summary>Keeps the plan of a large sweep quick.</summary>
    private const int MostArms = 24;

    private static readonly ConditionalWeakTable<Scenario, StudyEstimates> Known = [];

    private readonly Scenario scenario;

    private StudyEstimates(Scenario scenario)
    {
        this.scenario = scenario;
        All = [.. scenario.EstimatedArms.Take(MostArms).Select(arm => ScheduleEstimator.Of(scenario, arm))
            .OfType<ScheduleEstimate>()];
    }

    /// <summary>One for each arm to which the estimate applies.</summary>
    public IReadOnlyList<ScheduleEstimate> All { get; }

    public static StudyEstimates Of(Scenario scenario) => Known.GetValue(scenario, one => new StudyEstimates(one));

    /// <summary>A sentence for each of these sets in which a schedule can make a node diverge.</summary>
    public IEnumerable<string> Lines(IEnumerable<string> sets) => All
        .Where(one => one.Causes.Count > 0 && sets.Contains(one.Set, StringComparer.Ordinal))
        .Select(one => EstimateText.Line(one, scenario.Arms[ArmOf(one.Set)].Label));

    private int ArmOf(string set) =>
        scenario.Sets.Index().First(one => one.Item.Name.Equals(set, StringComparison.Ordinal)).Index;
}
