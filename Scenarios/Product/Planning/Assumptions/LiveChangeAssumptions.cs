using FlowSim.Analysis.Timeline;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Words a scenario's live changes (<c>set-config</c>) for a report's assumptions.</summary>
internal static class LiveChangeAssumptions
{
    /// <summary>A sentence for each change, which names its sets unless all have it.</summary>
    public static IEnumerable<string> Describe(Scenario scenario, PerSet<ParameterSet> sets)
    {
        ILookup<string, string> setsByClause = (
            from set in scenario.Sets
            from change in set.LiveChanges
            orderby change.At
            from values in change.Values.GroupBy(value => value.Role)
            select (Clause: Clause(change, values) + FaultAssumptions.SimulatedTimeRemark(scenario), set.Name))
            .ToLookup(entry => entry.Clause, entry => entry.Name);
        return setsByClause.Select(setsWithClause =>
            $"{sets.Text(set => setsWithClause.Contains(set.Name) ? setsWithClause.Key : null)}.");
    }

    private static string Clause(WrittenLiveChange change, IGrouping<Role, LiveValue> values)
    {
        string when = change.Over == SimDuration.Zero ? $"at {StudyText.Span(change.At - SimTime.Zero)}"
            : $"one by one, {FaultAssumptions.DescribePeriod(new Window(change.At, change.At + change.Over))}";
        string nodes =
            SelectorPhrase.Describe(change.Nodes is { Names: not null } named ? named : change.NodesOf(values.Key));
        return $"Operators set {LiveText.Format(values)} on {nodes} {when}";
    }
}
