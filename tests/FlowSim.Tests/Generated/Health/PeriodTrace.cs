namespace FlowSim.Tests.Generated;

/// <summary>Calculates metrics in a period from a run's raw trace. It shares no code with the product's observers.
/// </summary>
internal sealed class PeriodTrace(RunSpec spec) : IProbe
{
    private readonly List<(int Node, double At, Block Block)> finalized = [];
    private readonly List<(double At, Block Block)> chain = [];
    private readonly List<(int Node, double At, Notice.EnteredView Entry)> entries = [];
    private readonly Dictionary<BlockId, double> published = [];
    private readonly Dictionary<TransactionId, double> submitted = [], sealedAt = [];

    public void On(in TraceEvent entry)
    {
        double at = entry.At.TotalSeconds;
        bool isConsensus = spec.Nodes[entry.Node.Index].Role is Role.Consensus;
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block } when isConsensus:
                finalized.Add((entry.Node.Index, at, block));
                if (chain is [] || block.View > chain[^1].Block.View) chain.Add((at, block));
                break;
            case Notice.EnteredView entered when isConsensus:
                entries.Add((entry.Node.Index, at, entered));
                break;
            case Notice.Published proposal when isConsensus:
                published.TryAdd(proposal.Block.Id, at);
                break;
            case Notice.Submitted call:
                submitted.TryAdd(call.Transaction.Id, at);
                break;
            case Notice.Unanswered { Call: { IsScript: false } call }:
                submitted.TryAdd(new TransactionId(call.Id), at);
                break;
            case Notice.StatusChanged { Status: TransactionStatus.Sealed } changed:
                sealedAt[changed.TransactionId] = at;
                break;
        }
    }

    /// <summary>The metrics that the trace settles for a period that begins after the first view.</summary>
    public IEnumerable<(string Metric, double Value, double Tolerance)> Calculate(Period period)
    {
        const double Exact = 1e-6, Bin = 0.002;
        bool IsIn(double at) => period.From <= at && at < period.Until;
        var blocks = chain.Where(block => IsIn(block.At)).ToArray();
        double[] times = [period.From, .. blocks.Select(block => block.At), period.Until];
        yield return ("longest-finality-gap", times.Zip(times.Skip(1), (at, next) => next - at).Max(), Exact);

        double[] rates = [.. finalized.GroupBy(block => block.Node).Select(ofNode => RateOf(
            [.. ofNode.DistinctBy(block => block.Block.View).Select(block => block.At).Where(IsIn)], period)).Order()];
        yield return ("block-rate", (rates[(rates.Length - 1) / 2] + rates[rates.Length / 2]) / 2, Exact);

        var stays = entries.GroupBy(entry => entry.Node).SelectMany(ofNode => ofNode.Zip(ofNode.Skip(1)))
            .Where(stay => IsIn(stay.First.At)).ToArray();
        bool haveAllLeft = entries.GroupBy(entry => entry.Node).All(ofNode => !IsIn(ofNode.Last().At));
        if (stays is not [] && haveAllLeft)
        {
            yield return ("views-left-by-tc", stays.Average(stay => stay.Second.Entry.ByTc ? 1000 : 0), Exact);
            yield return ("view-time-p50", Quantile(stays.Select(stay => stay.Second.At - stay.First.At), 0.5), Bin);
        }

        if (blocks is []) yield break;
        double[] lags = [.. blocks.Select(block =>
            (double)(block.Block.Height.Value - ((Payload.Main)block.Block.Payload!).LastSeal.Height.Value))];
        yield return ("sealing-lag", lags.Average(), Exact);
        yield return ("sealing-lag-max", lags.Max(), Exact);
        if (chain[^1].At < period.Until + 20) yield break;
        yield return ("first-finality", chain.Where(block => IsIn(published[block.Block.Id]))
            .Average(block => block.At - published[block.Block.Id]), Exact);

        var calls = submitted.Where(call => IsIn(call.Value)).ToArray();
        if (calls is [] || !calls.All(call => sealedAt.ContainsKey(call.Key))) yield break;
        double[] waits = [.. calls.Select(call => sealedAt[call.Key] - call.Value)];
        yield return ("tx-slow", waits.Count(wait => wait > 30), Exact);
        yield return ("tx-lost", 0, Exact);
        if (waits.Max() < 120) yield return ("tx-seal-p90", Quantile(waits, 0.9), Bin);
    }

    private static double Quantile(IEnumerable<double> values, double level)
    {
        double[] sorted = [.. values.Order()];
        return sorted[(int)Math.Ceiling(level * sorted.Length) - 1];
    }

    /// <summary>A rate runs from block to block, unless the first takes over ten views, or the next is overdue.
    /// </summary>
    private static double RateOf(double[] blocks, Period period)
    {
        if (blocks is [] || blocks[0] >= period.From + 8) return blocks.Length / period.Length;
        double untilEnd = blocks.Length / (period.Until - blocks[0]);
        return blocks.Length == 1 ? untilEnd : Math.Min(untilEnd, (blocks.Length - 1) / (blocks[^1] - blocks[0]));
    }
}
