namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Logs, for each view of a run, the values that the consensus recordings contain.</summary>
internal sealed class ViewLog : IProbe
{
    private const decimal NanosecondsPerSecond = SimDuration.NanosecondsPerSecond;

    private readonly SortedDictionary<ulong, Entry> views = [];

    public void On(in TraceEvent entry)
    {
        decimal seconds = entry.At.Nanoseconds / NanosecondsPerSecond;
        switch (entry.Notice)
        {
            // Nodes that start with the run enter the first view without a notice.
            case Notice.Started when entry.At == SimTime.Zero:
                this[1].EntryTimes.Add(seconds);
                break;
            case Notice.EnteredView entered:
                this[entered.View.Value].EntryTimes.Add(seconds);
                if (entered.ByTc) this[entered.View.Value].EntriesByTc++;
                break;
            case Notice.Published { Block: var block }:
                (this[block.View.Value].Block, this[block.View.Value].PublishedAt) = (block, seconds);
                break;
            case Notice.TimedOut timedOut:
                _ = this[timedOut.Timeout.View.Value].TimedOutNodes.Add(entry.Node.Index);
                break;
            case Notice.Finalized { Block: var block }:
                this[block.View.Value].FinalizationTimes.Add(seconds);
                break;
        }
    }

    public Entry this[ulong view] => views.TryGetValue(view, out Entry? known) ? known : views[view] = new Entry();

    /// <summary>The seconds between the publications of consecutive finalized blocks, from a view on.</summary>
    public double[] BlockIntervals(ulong firstView)
    {
        decimal[] times = [.. views.Where(view => view.Key >= firstView && view.Value.FinalizationTimes.Count > 0)
            .Select(view => view.Value.PublishedAt).OfType<decimal>()];
        return [.. times.Zip(times.Skip(1), (first, next) => (double)(next - first))];
    }

    /// <summary>One view. Times are in seconds, and the lists have one for each node that entered the view or finalized
    /// its block.</summary>
    internal sealed class Entry
    {
        public Block? Block { get; set; }

        public decimal? PublishedAt { get; set; }

        public List<decimal> EntryTimes { get; } = [];

        public int EntriesByTc { get; set; }

        public HashSet<int> TimedOutNodes { get; } = [];

        public List<decimal> FinalizationTimes { get; } = [];

        public decimal? MeanEntry => EntryTimes.Count == 0 ? null : EntryTimes.Average();

        public decimal? MeanFinality => FinalizationTimes.Count == 0 ? null : FinalizationTimes.Average() - PublishedAt;
    }
}
