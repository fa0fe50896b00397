namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Logs, for each view of a run, the values that the consensus recordings contain.</summary>
internal sealed class ViewLog : IProbe
{
    private const decimal NanosecondsPerSecond = SimDuration.NanosecondsPerSecond;

    private readonly SortedDictionary<ulong, Entry> views = [];

    public void On(in TraceEvent entry)
    {
        decimal at = entry.At.Nanoseconds / NanosecondsPerSecond;
        switch (entry.Notice)
        {
            // Nodes that start with the run enter the first view without a notice.
            case Notice.Started when entry.At == SimTime.Zero:
                this[1].Entered.Add(at);
                break;
            case Notice.EnteredView entered:
                this[entered.View.Value].Entered.Add(at);
                if (entered.ByTc) this[entered.View.Value].ByTc++;
                break;
            case Notice.Published { Block: var block }:
                (this[block.View.Value].Block, this[block.View.Value].Published) = (block, at);
                break;
            case Notice.TimedOut timedOut:
                _ = this[timedOut.Timeout.View.Value].TimedOut.Add(entry.Node.Index);
                break;
            case Notice.Finalized { Block: var block }:
                this[block.View.Value].Finalized.Add(at);
                break;
        }
    }

    public Entry this[ulong view] => views.TryGetValue(view, out Entry? known) ? known : views[view] = new Entry();

    /// <summary>The seconds between the publications of consecutive finalized blocks, from a view on.</summary>
    public double[] BlockIntervals(ulong from)
    {
        decimal[] times = [.. views.Where(view => view.Key >= from && view.Value.Finalized.Count > 0)
            .Select(view => view.Value.Published).OfType<decimal>()];
        return [.. times.Zip(times.Skip(1), (first, next) => (double)(next - first))];
    }

    /// <summary>One view. Times are in seconds, and the lists have one for each node that entered the view or finalized
    /// its block.</summary>
    internal sealed class Entry
    {
        public Block? Block { get; set; }

        public decimal? Published { get; set; }

        public List<decimal> Entered { get; } = [];

        public int ByTc { get; set; }

        public HashSet<int> TimedOut { get; } = [];

        public List<decimal> Finalized { get; } = [];

        public decimal? MeanEntry => Entered.Count == 0 ? null : Entered.Average();

        public decimal? MeanFinality => Finalized.Count == 0 ? null : Finalized.Average() - Published;
    }
}
