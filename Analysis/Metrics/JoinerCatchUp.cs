using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures how early joining nodes catch up, relative to the start of their first epoch.</summary>
internal sealed class JoinerCatchUp
{
    private readonly RunSpec spec;
    /// <summary>Per node, when it first caught up, in seconds; NaN until then.</summary>
    private readonly double[] caughtUpAtSeconds;

    /// <summary>
    /// Per node, when its first epoch as a committee member began, in seconds. An epoch recovery makes this later than
    /// planned.
    /// </summary>
    private readonly double[] membershipFromSeconds;
    private readonly List<int> joiners = [];
    private ulong highestHeight;
    private ulong? currentEpoch;

    public JoinerCatchUp(RunSpec spec)
    {
        this.spec = spec;
        caughtUpAtSeconds = new double[spec.Nodes.Count];
        Array.Fill(caughtUpAtSeconds, double.NaN);
        membershipFromSeconds = new double[spec.Nodes.Count];
        Array.Fill(membershipFromSeconds, double.NaN);
    }

    public void OnBootstrapped(int node, Block head)
    {
        if (spec.Nodes[node].FirstEpoch > 0) joiners.Add(node);
        highestHeight = ulong.Max(highestHeight, head.Height.Value);
    }

    public void OnFinalized(int node, Block block, SimTime at)
    {
        if (block.Height.Value > highestHeight)
        {
            highestHeight = block.Height.Value;
            if (block.State is KeyValueSnapshot state && state.EpochCounter != currentEpoch)
                OnEpochBegan(state.Epochs.Current, at);
        }

        bool isCaughtUp = block.Height.Value + StartRecorder.SyncTolerance >= highestHeight;
        if (isCaughtUp && double.IsNaN(caughtUpAtSeconds[node])) caughtUpAtSeconds[node] = at.TotalSeconds;
    }

    public void Report(MetricSheet sheet, SimTime end)
    {
        // A node that never got its snapshot is the latest of all.
        int[] behind = [.. Enumerable.Range(0, spec.Nodes.Count)
            .Where(node => spec.Nodes[node].FirstEpoch > 0 && !HasCaughtUp(node))];
        bool mayBeLate = behind.Any(node => double.IsNaN(membershipFromSeconds[node]));
        if (joiners.Count == 0 && behind.All(node => double.IsNaN(membershipFromSeconds[node]))) return;
        double minMargin = double.PositiveInfinity;
        int lateJoiners = 0;
        CensoringKind censoring = CensoringKind.None;
        foreach (int node in joiners.Union(behind))
        {
            if (double.IsNaN(membershipFromSeconds[node])) continue;
            bool hasCaughtUp = HasCaughtUp(node);
            if (!hasCaughtUp) censoring = CensoringKind.AtMost;
            double margin = membershipFromSeconds[node] - (hasCaughtUp ? caughtUpAtSeconds[node] : end.TotalSeconds);
            lateJoiners += margin < 0 || !hasCaughtUp ? 1 : 0;
            minMargin = Math.Min(minMargin, margin);
        }

        sheet.Put(EpochMetrics.LateJoiners,
            new CensoredValue(lateJoiners, mayBeLate ? CensoringKind.AtLeast : CensoringKind.None));
        if (double.IsFinite(minMargin)) sheet.Put(EpochMetrics.JoinerMargin, new CensoredValue(minMargin, censoring));
    }

    private bool HasCaughtUp(int node) => !double.IsNaN(caughtUpAtSeconds[node]);

    private void OnEpochBegan(EpochEntry begun, SimTime at)
    {
        currentEpoch = begun.Counter;
        foreach (Participant member in begun.Setup.Participants)
        {
            if (double.IsNaN(membershipFromSeconds[member.Id.Index]))
                membershipFromSeconds[member.Id.Index] = at.TotalSeconds;
        }
    }
}
