using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Labels a sweep's levels by what was simulated, where that differs from what was written: a share becomes
/// the whole nodes that it selects, and a period becomes its length.</summary>
internal static class SimulatedLevels
{
    /// <summary>Each set's level of each swept factor.</summary>
    /// <param name="conditions">The scenario under each of its conditions.</param>
    public static (string Set, FactorLevel Level)[] List(Scenario scenario, params IReadOnlyList<Scenario> conditions)
    {
        (string Set, FactorLevel Level)[] levels = [.. WrittenLevels(scenario)];
        ILookup<string, ParameterSet> sets = scenario.Sets.ToLookup(set => set.Name);
        HashSet<string> periodFactors = [.. levels.Select(entry => entry.Level).Distinct()
            .GroupBy(level => level.Factor)
            .Where(HasDistinctLengths).Select(factor => factor.Key)];
        Dictionary<string, string[]?> reached = levels.Select(entry => entry.Level.Factor).Distinct()
            .ToDictionary(factor => factor, factor => ConditionsReachedBy(factor, scenario));
        return [.. levels.Select(entry => (entry.Set, entry.Level with
        {
            Simulated = AsSimulated(entry.Set, entry.Level),
            OnlyIn = reached[entry.Level.Factor],
        }))];

        FactorLevel? AsSimulated(string set, FactorLevel level)
        {
            if (periodFactors.Contains(level.Factor)) return AsLength(level);
            return ConditionValues.IsPath(level.Factor) ? AsNodesInConditions([scenario, .. conditions], set, level)
                : AsNodes(scenario, sets[set].FirstOrDefault(), level);
        }
    }

    /// <summary>Whether a set is a level of an axis that varies inside the scenario's present condition.</summary>
    public static bool IsSweptInCondition(Scenario scenario, string set)
    {
        (string Set, FactorLevel Level)[] levels =
            [.. WrittenLevels(scenario).Where(entry => ConditionValues.IsPath(entry.Level.Factor))];
        return SweepCurve.AxisOf(levels.Select(entry => entry.Level)) is { } axis
            && levels.Any(entry => entry.Set == set)
            && ConditionsReachedBy(axis, scenario)?.Contains(scenario.Condition) is true;
    }

    /// <summary>The names of the conditions inside which a factor varies; null for any other factor.</summary>
    private static string[]? ConditionsReachedBy(string factor, Scenario scenario)
    {
        string[] names = [.. (scenario.Inputs?.Text.Conditions ?? [])
            .Where(condition => ConditionValues.Reaches(factor, condition)).Select(condition => condition.Name.Text)];
        return names is [] ? null : names;
    }

    /// <summary>A share as whole nodes, if these are as many in every condition; otherwise null.</summary>
    private static FactorLevel? AsNodesInConditions(Scenario[] conditions, string set, FactorLevel level)
    {
        if (!IsLevelOfKey(level, "share")) return null;
        NodeShare?[] shares =
        [
            .. from condition in conditions
               from planned in condition.Sets.Where(candidate => candidate.Name == set)
               let effective = condition.WithSet(planned)
               from selector in Selectors.AllIn(effective)
               where selector.At == planned.Written?.Environment.Find(level.Factor)?.At
               let isByzantine = effective.Liars.Any(liar => liar.Selector == selector)
               select NodeSelection.ShareOf(selector, effective, isByzantine),
        ];
        return shares.Distinct().ToArray() is [{ } nodes] ? WithNodes(level, nodes) : null;
    }

    private static FactorLevel WithNodes(FactorLevel level, NodeShare nodes) =>
        level with { Text = nodes.Percent, Value = nodes.Value, IsPercent = true, Nodes = nodes };

    /// <summary>The labels of a map's shares that whole nodes cannot give.</summary>
    public static MapLabels List(Scenario scenario, WrittenMap map) => new(
        Labels(scenario, map.X, x => map.Y.Levels.Select(y => ScenarioMap.CellName(x, y))),
        Labels(scenario, map.Y, y => map.X.Levels.Select(x => ScenarioMap.CellName(x, y))));

    private static Dictionary<string, string> Labels(
        Scenario scenario, WrittenAxis axis, Func<WrittenLevel, IEnumerable<string>> cellsOf)
    {
        Dictionary<string, string> labels = [];
        foreach (WrittenLevel level in axis.Levels)
        {
            string written = level.Percent ?? level.Label;
            NodeShare[] shares = [.. scenario.Sets.IntersectBy(cellsOf(level), set => set.Name)
                .Select(cell => ShareIn(scenario, cell, axis, level)).OfType<NodeShare>().Distinct()];
            if (shares.All(share => share.Percent == written)) continue;
            string label = shares is [var only] ? only.Text() : $"up to {written}";
            labels[level.Label] = labels.ContainsValue(label) ? $"{label} for {written}" : label;
        }

        return labels;
    }

    private static NodeShare? ShareIn(Scenario scenario, ParameterSet cell, WrittenAxis axis, WrittenLevel level)
    {
        if (axis.InputAssignmentAt(level) is [var (key, value)])
            return AsNodes(scenario, cell, SweepFactors.LevelOf(new YamlEntry(key, value)))?.Nodes;
        if (level.Liar is { } byzantine)
            return NodeSelection.ShareOf(byzantine.Selector, scenario.WithSet(cell), isByzantine: true);
        return level.Fault is WrittenFault.AtNodes fault ? NodeSelection.ShareOf(fault.Selector, scenario.WithSet(cell))
            : null;
    }

    private static IEnumerable<(string Set, FactorLevel Level)> WrittenLevels(Scenario scenario) =>
        scenario.ReportedArms is []
        ? scenario.Sets.SelectMany(SweepFactors.LevelsOf, (set, level) => (set.Name, level))
        : scenario.ReportedArms.SelectMany(arm => arm.Factors, (arm, level) => (arm.Set, level));

    /// <summary>Whether all levels of a factor are periods, and their lengths alone tell them apart.</summary>
    private static bool HasDistinctLengths(IEnumerable<FactorLevel> levels)
    {
        SimDuration?[] lengths = [.. levels.Select(LengthOf)];
        return lengths.Length > 1 && lengths.OfType<SimDuration>().Distinct().Count() == lengths.Length;
    }

    /// <summary>The length of a level such as <c>60s..90s</c>; null unless it is a period that ends.</summary>
    private static SimDuration? LengthOf(FactorLevel level)
    {
        if (!IsLevelOfKey(level, FaultFormat.During.Key)) return null;
        YamlScalar text = Yaml.Word(level.Text.Trim('"', '\''));
        if (!WindowFormat.Shape.Accepts(text)) return null;
        Window period = WindowFormat.Shape.Read(text);
        return period.Until == SimTime.Never ? null : period.Until - period.From;
    }

    private static bool IsLevelOfKey(FactorLevel level, string key) =>
        level.IsExternal && InputList.FindByName(level.Factor)!.LastKey == key;

    private static FactorLevel AsLength(FactorLevel level)
    {
        double seconds = LengthOf(level)!.Value.TotalSeconds;
        return level with
        {
            Text = FormattableString.Invariant($"{seconds:0.#########}s"),
            Value = seconds,
            IsDuration = true,
            Label = InputList.FindByName(level.Factor)!.Entry?.LengthLabel ?? "Length",
        };
    }

    /// <summary>A share as the whole nodes that it selects; null unless the level is a share of nodes.</summary>
    private static FactorLevel? AsNodes(Scenario scenario, ParameterSet? set, FactorLevel level)
    {
        if (!IsLevelOfKey(level, "share") || set is null) return null;
        EntryKey? key = InputList.FindByName(level.Factor)!.Entry;
        WrittenSelector? selector =
            key is null ? set.InjectedFaults?.Outages?.Nodes : FindSweptSelector(key, scenario, set);
        if (selector is null) return null;
        // The selector of the Byzantine nodes themselves draws only among the consensus committee.
        bool isByzantine = key?.Root == OverrideLayer.Liars && key.Steps[1].Field == key.Kind;
        if (NodeSelection.ShareOf(selector, scenario.WithSet(set), isByzantine) is not { } nodes) return null;
        return WithNodes(level, nodes);
    }

    /// <summary>The swept selector, which has the position of its level; null if its candidates are unknown.</summary>
    private static WrittenSelector? FindSweptSelector(EntryKey key, Scenario scenario, ParameterSet set)
    {
        SourcePosition? levelPosition = set.Written?.Environment.Find(key.Path)?.At;
        WrittenSelector[] swept =
            [.. Selectors.AllIn(scenario.WithSet(set)).Where(candidate => candidate.At == levelPosition)
                .DistinctBy(candidate => candidate.Content)];
        if (!key.IsSelectorSize || swept is not [var selector]) return null;
        // Other lists may draw only among some roles, or among the nodes that earlier entries have left.
        return key.IsFault || (selector.Role is not null && key.Root != ModelFormat.Protocol) ? selector : null;
    }
}
