using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>A real network's block headers, merged and sorted by height.</summary>
/// <remarks>The constructor aligns the files' clocks, corrects the timestamps after long halts, leaves out the
/// timestamps from skewed clocks (misdated blocks), and derives the block intervals and the view rate from the
/// remaining headers.</remarks>
internal sealed class ObservedChain
{
    /// <summary>Two files are from the same chain if their timestamps for equal heights have a constant offset, within
    /// this many seconds.</summary>
    private const double OffsetToleranceSeconds = 0.2;

    /// <summary>The headers with usable timestamps, each with the index of its file.</summary>
    private readonly List<(Header Header, int File)> usableHeaders = [];
    private readonly List<string> notes = [];
    private readonly List<(IgnoredAs, string)> ignored = [];

    /// <summary>Sorts the headers. Intervals never span files, whose clocks may differ.</summary>
    /// <param name="files">Each file's headers, in any order and possibly with duplicates.</param>
    /// <exception cref="ScenarioException">They are from several chains.</exception>
    public ObservedChain(IReadOnlyList<IReadOnlyList<Header>> files)
    {
        Dictionary<ulong, Header> merged = new(files.Sum(file => file.Count));
        usableHeaders.Capacity = files.Sum(file => file.Count);
        for (int file = 0; file < files.Count; file++)
        {
            Dictionary<ulong, Header> ofFile = new(files[file].Count);
            foreach (Header header in files[file])
            {
                // A file may repeat a header, but only with the same time.
                if (ofFile.TryAdd(header.Height, header) || ofFile[header.Height].Seconds == header.Seconds) continue;
                throw header.At.Error(FormattableString.Invariant($"height {header.Height} has another time in line ")
                    + FormattableString.Invariant($"{ofFile[header.Height].At.Line}; keep one chain per file"));
            }

            double offset = EstimateClockOffset(ofFile, merged);
            foreach (Header header in ofFile.Values)
            {
                Header aligned = offset == 0 ? header : header with { Seconds = header.Seconds - offset };
                if (merged.TryAdd(header.Height, aligned)) usableHeaders.Add((aligned, file));
            }
        }

        usableHeaders.Sort((entry, other) => entry.Header.Height.CompareTo(other.Header.Height));
        NotesOfFiles = [.. notes];
        Header[] allHeaders = [.. usableHeaders.Select(entry => entry.Header)];
        RejectViewJumps(allHeaders);
        bool AreAllMultiplesOf(double step) => Array.TrueForAll(allHeaders, header =>
            Math.Abs(header.Seconds / step - Math.Round(header.Seconds / step)) < 1e-4);
        // Few headers could be multiples of a tenth by chance, so they are tested for whole seconds.
        IsCoarse = allHeaders.Length > 2
            && AreAllMultiplesOf(allHeaders.Length > BlockIntervalStatistics.MinIntervals ? 0.1 : 1);
        allHeaders = LimitedTimestamps.Restore(allHeaders);
        for (int i = 0; i < allHeaders.Length; i++) usableHeaders[i] = (allHeaders[i], usableHeaders[i].File);
        if (IsCoarse)
            ignored.Add((IgnoredAs.TooCoarse, "all block intervals: the times are rounded to seconds or tenths, which "
                + "gives only the view time; export them with milliseconds"));
        else LeaveOutMisdated();
        Blocks = InterpolateMisdated(allHeaders);
        Intervals = IsCoarse ? []
            : [.. ConsecutivePairs.Select(pair => new BlockInterval(pair.Seconds, pair.To.View - pair.From.View))];
        Speed = EstimateSpeed();
    }

    /// <summary>Caveats about the data.</summary>
    public IReadOnlyList<string> Notes => notes;

    /// <summary>Blocks whose times cannot be used, and why.</summary>
    public IReadOnlyList<(IgnoredAs Reason, string Text)> Ignored => ignored;

    /// <summary>The caveats about the input files, without those about the chain's behaviour.</summary>
    public IReadOnlyList<string> NotesOfFiles { get; }

    /// <summary>All blocks by height. Timestamps affected by clock skew are interpolated from their
    /// neighbours, and those that lag after a long halt are restored.</summary>
    public IReadOnlyList<Header> Blocks { get; }

    /// <summary>The number of blocks with usable timestamps.</summary>
    public int UsableCount => usableHeaders.Count;

    /// <summary>Whether times are rounded to seconds or tenths, as spreadsheets do.</summary>
    public bool IsCoarse { get; }

    /// <summary>The intervals between consecutive blocks with accurate timestamps.</summary>
    public IReadOnlyList<BlockInterval> Intervals { get; }

    /// <summary>The distinct proposers; empty if the headers name none.</summary>
    public IReadOnlyList<string> Proposers => [.. Blocks.Select(header => header.Proposer).OfType<string>().Distinct()];

    /// <summary>Failed views (without a block) per 1,000; null if views are unknown.</summary>
    public double? LostViewsPerThousand
    {
        get
        {
            (Header From, Header To)[] steps = [.. Blocks.Zip(Blocks.Skip(1)).Where(step =>
                step is { First.View: not null, Second.View: not null }
                && step.Second.Height == step.First.Height + 1)];
            double views = steps.Sum(step => (double)(step.To.View!.Value - step.From.View!.Value));
            return steps.Length == 0 ? null : 1000 * (views - steps.Length) / views;
        }
    }

    /// <summary>
    /// The chain's view rate, excluding stalls. Gaps in the data count, as the heights give their size.
    /// </summary>
    public ChainSpeed? Speed { get; }

    /// <summary>Consecutive blocks within a file.</summary>
    private IEnumerable<(Header From, Header To, double Seconds)> ConsecutivePairs => usableHeaders
        .Zip(usableHeaders.Skip(1))
        .Where(pair => pair.First.File == pair.Second.File
            && pair.Second.Header.Height == pair.First.Header.Height + 1)
        .Select(pair => (pair.First.Header, pair.Second.Header,
            pair.Second.Header.Seconds - pair.First.Header.Seconds));

    private static void RejectViewJumps(Header[] allHeaders)
    {
        // The most views between consecutive blocks: a day of timeouts.
        const ulong MaxViewGap = 100_000;
        Header? last = null;
        foreach (Header header in allHeaders.Where(header => header.View is not null))
        {
            if (last is not null && (header.View <= last.View
                || (header.Height == last.Height + 1 && header.View - last.View > MaxViewGap)))
                throw header.At.Error(FormattableString.Invariant(
                    $"view {header.View} cannot follow view {last.View} of height {last.Height}; keep the headers of ")
                    + "one network and one spork");
            last = header;
        }
    }

    private ChainSpeed? EstimateSpeed()
    {
        const double StallFactor = 10;
        (Header From, Header To)[] steps = [.. usableHeaders.Zip(usableHeaders.Skip(1))
            .Where(pair => pair.First.File == pair.Second.File)
            .Select(pair => (From: pair.First.Header, To: pair.Second.Header))
            .Where(step => step.To.Seconds >= step.From.Seconds)];
        if (steps.Length == 0) return null;
        steps = KeepLatestRate(steps);
        double medianPerBlock =
            Math.Max(steps.Select(SecondsPerBlock).Order().ElementAt(steps.Length / 2), IsCoarse ? 1 : 0);
        (Header From, Header To)[] moving =
            [.. steps.Where(step => SecondsPerBlock(step) < StallFactor * medianPerBlock)];
        double stalledSeconds = steps.Where(step => SecondsPerBlock(step) >= StallFactor * medianPerBlock)
            .Sum(step => step.To.Seconds - step.From.Seconds);
        if (moving.Length == 0) return null;
        if (stalledSeconds > 0)
            notes.Add(FormattableString.Invariant(
                $"the chain stalled for {stalledSeconds:N0} s, which the view time excludes"));
        bool knowsViews = usableHeaders.TrueForAll(entry => entry.Header.View is not null);
        double views = moving.Sum(step =>
            knowsViews ? (double)(step.To.View!.Value - step.From.View!.Value) : step.To.Height - step.From.Height);
        return new ChainSpeed(views, knowsViews, moving.Sum(step => step.To.Seconds - step.From.Seconds));
    }

    /// <summary>
    /// Drops each long gap between headers whose block rate differs from that of the latest long gap. This keeps
    /// years-old data out of the rate.
    /// </summary>
    private (Header From, Header To)[] KeepLatestRate((Header From, Header To)[] steps)
    {
        const ulong LongGapBlocks = 1_000;
        const double RateTolerance = 0.1;
        if (Array.FindLast(steps, IsLong) is not { From: not null } last) return steps;
        double latestPerBlock = SecondsPerBlock(last);
        (Header From, Header To)[] atLatestRate = [.. steps.Where(step =>
            !IsLong(step) || Math.Abs(SecondsPerBlock(step) / latestPerBlock - 1) < RateTolerance)];
        if (atLatestRate.Length < steps.Length)
            notes.Add("the block rate changed; only periods count in which a block takes "
                + FormattableString.Invariant($"about {latestPerBlock:0.000} s, as in the latest"));
        return atLatestRate;

        static bool IsLong((Header From, Header To) step) => step.To.Height - step.From.Height >= LongGapBlocks;
    }

    private static double SecondsPerBlock((Header From, Header To) step) =>
        (step.To.Seconds - step.From.Seconds) / (step.To.Height - step.From.Height);

    /// <summary>The offset of a file's clock from that of the earlier files.</summary>
    private double EstimateClockOffset(Dictionary<ulong, Header> ofFile, Dictionary<ulong, Header> merged)
    {
        double[] offsets = [.. ofFile.Values.Where(header => merged.ContainsKey(header.Height))
            .Select(header => header.Seconds - merged[header.Height].Seconds).Order()];
        if (offsets.Length == 0) return 0;
        double median = offsets[offsets.Length / 2];
        if (offsets[^1] - offsets[0] > OffsetToleranceSeconds)
            throw ofFile.Values.First().At.Error(
                "this file and an earlier one have different times for the same heights, "
                + "and no clock offset explains it; they are from two chains");
        if (median != 0)
            notes.Add(ofFile.Values.First().At.File
                + FormattableString.Invariant($": its clock is {Math.Abs(median):F3} s ")
                + $"{(median > 0 ? "ahead of" : "behind")} that of the earlier files; the offset was removed");
        return median;
    }

    /// <summary>The blocks, with unusable timestamps interpolated.</summary>
    private Header[] InterpolateMisdated(Header[] allHeaders)
    {
        if (usableHeaders.Count is 0 || usableHeaders.Count == allHeaders.Length) return allHeaders;
        // The index of the next usable header. Both lists are in height order.
        int next = 0;
        return [.. allHeaders.Select(header =>
        {
            if (next < usableHeaders.Count && ReferenceEquals(usableHeaders[next].Header, header))
                return usableHeaders[next++].Header;
            Header before = usableHeaders[Math.Max(0, next - 1)].Header;
            Header after = usableHeaders[Math.Min(next, usableHeaders.Count - 1)].Header;
            double blocks = Math.Max(1, after.Height - before.Height);
            double fraction = next == 0 ? 0 : (header.Height - before.Height) / blocks;
            return header with { Seconds = before.Seconds + Math.Min(1, fraction) * (after.Seconds - before.Seconds) };
        })];
    }

    /// <summary>Excludes blocks with inaccurate timestamps.</summary>
    private void LeaveOutMisdated()
    {
        LeaderClocks clocks = new([.. ConsecutivePairs]);
        notes.AddRange(clocks.SkewedClocks.Select(wrong => wrong.ToString()));
        HashSet<string?> skewed = new(clocks.SkewedClocks.Select(wrong => wrong.Leader));
        int bySkewed = usableHeaders.RemoveAll(entry => skewed.Contains(entry.Header.Proposer));
        if (bySkewed > 0)
            ignored.Add((IgnoredAs.Misdated,
                $"the times of {Words.Count(bySkewed, "block")}: proposer with clock skew"));
        int implausiblyClose = usableHeaders.RemoveAll(entry => clocks.Misdated.Contains(entry.Header));
        if (implausiblyClose > 0)
            ignored.Add((IgnoredAs.Misdated,
                $"the times of {Words.Count(implausiblyClose, "block")}: far closer to a neighbour "
                + "than the other blocks are"));
    }
}

/// <summary>The time from a block to its child.</summary>
/// <param name="Views">The difference of their views; null if views are unknown.</param>
internal readonly record struct BlockInterval(double Seconds, ulong? Views);

/// <summary>A chain's view rate.</summary>
/// <param name="Views">The number of views; if unknown, of blocks, as nearly every view has one.</param>
/// <param name="KnowsViews">False if blocks were counted.</param>
/// <param name="Seconds">The elapsed time.</param>
internal sealed record ChainSpeed(double Views, bool KnowsViews, double Seconds)
{
    /// <summary>Seconds per view.</summary>
    public double SecondsPerView => Seconds / Views;
}
