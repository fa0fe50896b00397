using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Handles parameter sets that override a node count. Networks of different sizes draw different leaders, clusters and
/// assignments of work, so their runs are not paired.
/// </summary>
internal static class CommitteeFormat
{
    private const string WhyUnpaired =
        "networks of different sizes have different leaders or assignments and are not paired";

    public static string DescribeConflictWithStudy(
        string key) => $"'{key}' cannot vary in an 'upgrade-study', whose arms share one "
        + $"rollout and are compared seed by seed: {WhyUnpaired}; write a scenario for each size";

    /// <summary>The scenario's nodes with the counts of a set.</summary>
    public static WrittenNodes Resize(WrittenNodes nodes, WrittenSet set) =>
        nodes with { Counts = [.. nodes.Counts.Select(count => (count.Role, CountOf(count.Role, set, nodes)))] };

    /// <summary>The node counts of each parameter set; empty if they are equal in all.</summary>
    public static CommitteeSize[] ListSizes(IReadOnlyList<WrittenSet> sets, WrittenNodes nodes)
    {
        NetworkSize[] sizes = [.. sets.Select(set => NetworkSize.From(role => CountOf(role, set, nodes)))];
        CountKey[] varied = [.. NetworkSize.RolesThatVaryIn(sizes).Select(CountKey.For)];
        if (varied is []) return [];

        // The plot's axis is the count that a sweep varies first, or else the first that varies. Sets that differ only
        // in that count form one line.
        CountKey? firstSwept =
            sets[^1].Levels is [var level, ..] ? InputList.FindByName(level.Key.Text)!.NodeCountKey : null;
        CountKey axis = varied.FirstOrDefault(key => key == firstSwept, varied[0]);
        ILookup<string, WrittenSet> setsByLine = sets.ToLookup(LineOf);
        return [.. sets.Zip(sizes, (set, size) =>
            new CommitteeSize(set.Name, size.Consensus, LabelOf(setsByLine[LineOf(set)].First(), axis))
            { Nodes = size, VariedRole = axis.Role })];

        string LineOf(WrittenSet set) => FlowText.Format(OtherOverrides(set, axis));
    }

    /// <summary>Rejects scenario keys that conflict with node counts per set.</summary>
    public static void Check(WrittenScenario scenario, IReadOnlyList<CommitteeSize> committees, WrittenNodes nodes)
    {
        foreach (CountKey count in CountKey.All) Check(scenario, nodes, count);
        if (committees.Count == 0) return;
        if (scenario.Challenge is [var challenge, ..])
            throw challenge.At.Error($"'challenge' needs a verdict to test, but {WhyUnpaired}; remove it");
        IEnumerable<WrittenBound> bounds = scenario.Expectations.Concat(scenario.Limits);
        if (bounds.FirstOrDefault(bound => bound.Than is not null) is { ThanAt: { } thanAt })
            throw thanAt.Error($"'than' limits a paired difference, but {WhyUnpaired}; limit the metric itself");
    }

    /// <summary>Refuses a command that needs paired runs if the node counts differ.</summary>
    public static void RequirePairedRuns(string command, Scenario scenario)
    {
        if (scenario.Criteria.Committees is not [var first, ..]) return;
        throw new ScenarioException(
            $"scenario {scenario.Name} varies '{CountKey.For(first.VariedRole).Key}'. {command} "
            + $"needs paired verdicts, but {WhyUnpaired}; use 'flowsim run', or write one size");
    }

    private static void Check(WrittenScenario scenario, WrittenNodes nodes, CountKey count)
    {
        string key = count.Key;
        YamlNode? firstOverride =
            scenario.Sets.Select(set => set.NodeCounts.Find(key)).OfType<YamlNode>().FirstOrDefault();
        if (firstOverride is null) return;
        SourcePosition at = firstOverride.At;
        if (nodes.List is not null)
            throw at.Error($"'{key}' cannot resize the node list {nodes.List.Text}; write counts under 'nodes'");
        if (scenario.Tune is not null)
            throw at.Error($"'tune' searches with one network; write its size under 'nodes', and remove '{key}'");
        foreach (YamlMapping keys in scenario.Conditions.Select(condition => condition.Model))
        {
            if ((keys.Find(ModelFormat.Nodes.Key) as YamlScalar ?? count.UnderNodes(keys)) is { } size)
                throw size.At.Error($"'{key}' sets this count under every condition; remove one of the two");
        }
    }

    private static int CountOf(Role role, WrittenSet set, WrittenNodes nodes) => (int)new SectionReader(set.NodeCounts)
        .GetOrDefault(CountKey.For(role).Field, nodes.Counts.FirstOrDefault(count => count.Role == role).Count);

    /// <summary>A set's overrides other than one count.</summary>
    private static YamlMapping OtherOverrides(WrittenSet set, CountKey axis) =>
        set.Parameters.With(set.Sections.With(axis.Key, null));

    /// <summary>
    /// A label for a parameter set that ignores one count: the set's other sweep values or, outside a sweep,
    /// its name. Empty if the set overrides nothing but the size.
    /// </summary>
    private static string LabelOf(WrittenSet set, CountKey axis)
    {
        if (OtherOverrides(set, axis).Entries.Count == 0) return "";
        if (set.Levels.Count == 0) return set.Name;
        IEnumerable<string> otherLevels = set.Levels
            .Where(level => InputList.FindByName(level.Key.Text)!.NodeCountKey != axis)
            .Select(level => $"{level.Key.Text}={FlowText.Format(level.Value)}");
        return string.Join('+', otherLevels.Prepend(set.Series).OfType<string>());
    }
}
