using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Handles parameter sets that override <c>consensus-nodes</c>. Committees of different sizes draw different leaders,
/// so their runs are not paired.
/// </summary>
internal static class CommitteeFormat
{
    private const string Unpaired = "committees of different sizes have different leaders and are not paired";

    private static string Key => SetFormat.ConsensusNodes.Key;

    public static string NotInStudy => $"'{Key}' cannot vary in an 'upgrade-study', whose arms share one rollout and "
        + $"are compared seed by seed: {Unpaired}; write a scenario for each size";

    /// <summary>The scenario's nodes with the committee size of a set.</summary>
    public static WrittenNodes Resized(WrittenNodes nodes, WrittenSet set) => nodes with
    {
        Counts = [.. nodes.Counts.Select(one => one.Role == Role.Consensus ? (one.Role, SizeOf(set, nodes)) : one)],
    };

    /// <summary>The committee size of each parameter set; empty if all sizes are equal.</summary>
    public static CommitteeSize[] Of(IReadOnlyList<WrittenSet> written, WrittenNodes nodes)
    {
        if (written.DistinctBy(set => SizeOf(set, nodes)).Count() <= 1) return [];
        ILookup<string, WrittenSet> alike = written.ToLookup(set => FlowText.Of(Others(set)), StringComparer.Ordinal);
        return [.. written.Select(set =>
            new CommitteeSize(set.Name, SizeOf(set, nodes), SettingsOf(alike[FlowText.Of(Others(set))].First())))];
    }

    /// <summary>Rejects scenario keys that conflict with a committee size per set.</summary>
    public static void Check(
        WrittenScenario scenario, FileFormat format, IReadOnlyList<CommitteeSize> committees, WrittenNodes nodes)
    {
        if (scenario.Sets.FirstOrDefault(set => set.ConsensusNodes is not null) is not { ConsensusNodes.At: var at })
            return;
        if (format.Number == 1)
            throw at.Error($"'{Key}' needs 'format: 2', as format 1 gives nodes the same numbers in all sets");
        if (nodes.List is not null)
            throw at.Error($"'{Key}' cannot resize the node list {nodes.List.Text}; write counts under 'nodes'");
        if (scenario.Tune is not null)
            throw at.Error($"'tune' searches with one committee; write its size under 'nodes', and remove '{Key}'");
        foreach (OtherWorld condition in scenario.Conditions)
        {
            YamlNode? own = condition.World.Find(WorldFormat.Nodes.Key);
            if ((own is YamlMapping counts ? counts.Find(NodesFormat.NameOf(Role.Consensus)) : own) is { } size)
                throw size.At.Error($"'{Key}' sets the committee size under every condition; remove one of the two");
        }

        if (committees.Count == 0) return;
        if (scenario.Challenge is [var challenge, ..])
            throw challenge.At.Error($"'challenge' needs a verdict to test, but {Unpaired}; remove it");
        if (scenario.Limits.Select(limit => limit.Than).OfType<YamlScalar>().FirstOrDefault() is { } than)
            throw than.At.Error($"'than' limits a paired difference, but {Unpaired}; limit the metric itself");
    }

    /// <summary>Refuses a command that needs paired runs if the committee sizes differ.</summary>
    public static void RefuseFor(string command, Scenario scenario)
    {
        if (scenario.Criteria.Committees.Count > 0)
            throw new ScenarioException($"scenario {scenario.Name} varies '{Key}'. {command} needs paired verdicts, "
                + $"but {Unpaired}; use 'flowsim run', or write one size");
    }

    private static int SizeOf(WrittenSet set, WrittenNodes nodes) => set.ConsensusNodes is { } own
        ? (int)SetFormat.Size.Read(own)
        : nodes.Counts.FirstOrDefault(one => one.Role == Role.Consensus).Count;

    /// <summary>A set's overrides other than the committee size.</summary>
    private static YamlMapping Others(WrittenSet set) => set.Parameters.With(set.Sections.With(Key, null));

    /// <summary>
    /// A label for a parameter set that ignores its committee size: the set's other sweep values or, outside a sweep,
    /// its name. Empty if the set overrides nothing but the size.
    /// </summary>
    private static string SettingsOf(WrittenSet first) => Others(first).Entries.Count == 0 ? ""
        : first.Levels.Count == 0 ? first.Name
        : string.Join('+', first.Levels.Where(level => !level.Key.Text.Equals(Key, StringComparison.Ordinal))
            .Select(level => $"{level.Key.Text}={FlowText.Of(level.Value)}"));
}
