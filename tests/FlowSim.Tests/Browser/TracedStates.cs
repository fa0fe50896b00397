using static System.FormattableString;

namespace FlowSim.Tests.Browser;

/// <summary>Derives what the Replay tab must show from a whole trace, without the product's observers.</summary>
/// <remarks>The first execution node must stay correct, and no diverged node may be repaired.</remarks>
internal sealed class TracedStates : IProbe
{
    private readonly RunSpec spec;
    private readonly List<TraceEvent> trace = [];
    private readonly Dictionary<BlockId, Commitment> correct = [];
    private readonly NodeDirectory directory;

    public TracedStates(RunSpec spec)
    {
        (this.spec, directory) = (spec, new NodeDirectory(spec));
        Simulation.Run(spec, [this]);
    }

    public void On(in TraceEvent entry)
    {
        trace.Add(entry);
        directory.On(entry);
        if (entry.Notice is Notice.Executed { Result: var result } && directory.NameOf(entry.Node) is "execution-001")
            correct[result.BlockId] = result.End;
    }

    /// <summary>A line for each node, and then for each stage of the chain.</summary>
    public string[] At(SimTime at)
    {
        Node[] nodes = [.. spec.Nodes.Select(node => new Node(node))];
        (Block final, View view, ulong proposed) = (directory.Root, directory.FirstView, 0);
        foreach (TraceEvent entry in trace.TakeWhile(candidate => candidate.At <= at))
        {
            nodes[entry.Node.Index].On(entry.Notice, correct);
            if (entry.Notice is Notice.Finalized { Block: var block } && block.Height > final.Height) final = block;
            if (entry.Notice is Notice.EnteredView entered && entered.View > view) view = entered.View;
            if (entry.Notice is Notice.Published sent) proposed = Math.Max(proposed, sent.Block.Height.Value);
            foreach (Node node in nodes) node.IsBehind = node.Height + (node.IsBehind ? 6u : 10u) <= final.Height.Value;
        }

        int epoch = (int)((final.State as KeyValueSnapshot)?.EpochCounter ?? 0);
        return
        [
            .. nodes.Select((node, i) => Line(node, i, epoch, at)
                + (directory.LeaderOf(view)?.Index == i ? ", leader" : "")),
            Invariant($"proposed {proposed}"), Invariant($"finalized {final.Height.Value}"),
            Invariant($"executed {nodes.Select(node => node.MostExecuted).OrderDescending().ElementAt(1)}"),
            Invariant($"sealed {(final.Payload as Payload.Main)?.LastSeal.Height.Value ?? 0}"),
        ];
    }

    private string Line(Node node, int index, int epoch, SimTime at)
    {
        NodeSpec ownNode = spec.Nodes[index];
        bool isPaused = spec.NodeFaults.Any(fault =>
            fault.Effect.IsFrozen && fault.Nodes.Contains(index) && fault.During.Contains(at));
        (bool isEarly, bool isLate) = (epoch < ownNode.FirstEpoch, epoch > ownNode.LastEpoch);
        (bool Holds, string Text)[] parts =
        [
            (true, node.IsUp ? $"image {spec.Upgrade!.Images[node.Image].Name}" : "offline"),
            (node is { IsUp: true, IsBehind: true } && !isPaused && !isEarly && !isLate, "catching up"),
            (node.IsDiverged, "diverged"), (isEarly, "not yet a member"), (isLate, "no longer a member"),
            (node.IsUp && isPaused, "paused"),
        ];
        return $"{ownNode.Name}: {string.Join(", ", parts.Where(part => part.Holds).Select(part => part.Text))}";
    }

    private sealed class Node(NodeSpec spec)
    {
        private ulong finalized, executed;

        public bool IsUp { get; private set; }

        public bool IsDiverged { get; private set; }

        public bool IsBehind { get; set; }

        public int Image { get; private set; }

        public ulong MostExecuted { get; private set; }

        public ulong Height => spec.Role is Role.Execution ? Math.Min(finalized, executed) : finalized;

        public void On(Notice notice, Dictionary<BlockId, Commitment> correct)
        {
            if (notice is Notice.Started or Notice.Stopped) IsUp = notice is Notice.Started;
            if (notice is Notice.Runs runs) (Image, finalized) = (runs.Image, runs.Head.Value);
            if (notice is Notice.Bootstrapped joined) finalized = executed = joined.Head.Height.Value;
            if (notice is Notice.Finalized final) finalized = final.Block.Height.Value;
            if (notice is not Notice.Executed { Result: var result }) return;
            (executed, MostExecuted) = (result.Height.Value, Math.Max(MostExecuted, result.Height.Value));
            IsDiverged |= correct.GetValueOrDefault(result.BlockId, result.End) != result.End;
        }
    }
}
