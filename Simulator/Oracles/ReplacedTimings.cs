using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Oracles;

/// <summary>Records the cruise control settings that operators replaced on running nodes, each with the network's
/// highest view at the time. <see cref="PublicationTimes"/> still accepts them for blocks from before the
/// change.</summary>
internal sealed class ReplacedTimings(CheckedNodes checkedNodes)
{
    public static readonly Type[] ObservedNotices =
        [typeof(Notice.ConfigSet), typeof(Notice.Runs), typeof(Notice.Stopped), typeof(Notice.EnteredView)];

    private readonly NodeSettings settings = new(checkedNodes.Spec);
    private readonly List<(View At, CruiseControlConfig Config)>?[] replaced =
        new List<(View, CruiseControlConfig)>?[checkedNodes.NodeCount];

    private View highestView = checkedNodes.FirstView;

    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        if (entry.Notice is Notice.EnteredView entered) highestView = View.Max(highestView, entered.View);
        if (entry.Notice is Notice.ConfigSet { Outcome: ConfigOutcome.Applied } && entry.At > SimTime.Zero)
            (replaced[node] ??= []).Add((highestView, settings.CruiseControlOf(node)));
        settings.On(node, entry.Notice, entry.At);
    }

    /// <summary>A node's settings that were replaced in a view or later.</summary>
    public CruiseControlConfig[] Since(NodeId node, View view) => replaced[node.Index] is { } entries
        ? [.. entries.Where(entry => entry.At >= view).Select(entry => entry.Config)]
        : [];
}
