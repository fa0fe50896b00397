using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>Finds what a run has that flow-go lacks, by the declarations of the scenario's keys.</summary>
internal static class FlowGoGaps
{
    /// <summary>Each gap once, in the order of the keys.</summary>
    public static IReadOnlyList<FlowGoGap> All => field ??= [.. DeclaredIn(ScenarioFormat.Section, []).Distinct()];

    /// <param name="scenario">The scenario with the overrides of the run's set.</param>
    public static FlowGoGap[] UsedBy(Scenario scenario, RunSpec run)
    {
        // For the sake of its ID, a run in which no call can fail over has 'in-order', whatever was written.
        if (run.Protocol is { } protocol && scenario.Protocol is { Spec.Dkg.Posting.Alternates: true })
            run = run with { Protocol = ProtocolFormat.WithFailover(protocol, alternates: true) };
        return [.. All.Where(gap => gap.IsUsedBy(run))];
    }

    /// <param name="visited">Sets, variants and grids repeat the scenario's sections, which are searched once.</param>
    private static IEnumerable<FlowGoGap> DeclaredIn(YamlShape shape, HashSet<YamlShape> visited) => visited.Add(shape)
        ? shape.Fields.SelectMany(key => key.Gaps).Concat(shape.Inner.SelectMany(inner => DeclaredIn(inner, visited)))
        : [];
}
