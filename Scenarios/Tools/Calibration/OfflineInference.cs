namespace FlowSim.Scenarios.Calibration;

/// <summary>Infers from block headers which consensus nodes were offline, and when.</summary>
/// <remarks>Each view's leader is drawn independently. An offline node misses its turns as leader and proposes no
/// block. The inference finds the stalls and the missed turns, and each leader's long silences. It then greedily takes
/// the silence that best explains the missed turns as an outage, until none is significant. Over a few minutes other
/// nodes also propose no block by chance, so the remaining bursts of missed turns become outages of unidentified
/// nodes.</remarks>
internal sealed class OfflineInference
{
    /// <summary>A view that takes this many median block intervals counts as a stall.</summary>
    private const double StallFactor = 10;

    /// <summary>
    /// The tolerated false attributions per outage: the expected number of online nodes that, by chance, propose no
    /// block during the outage.
    /// </summary>
    private const double MaxFalseAttributions = 0.05;

    /// <summary>The log likelihood ratio needed to infer an outage from missed turns. It is high because a week has a
    /// million possible start times.</summary>
    private static readonly double MinEvidence = Math.Log(2e7);

    private readonly IReadOnlyList<Header> blocks;
    private readonly List<Absence> absences = [];
    private readonly List<MissedTurn> missedTurns = [];
    private readonly Silence[] silences;

    /// <summary>
    /// For each missed leader turn, the number of nodes that were offline then, according to the outages found so far.
    /// </summary>
    private readonly int[] offlineAtTurn;

    /// <summary>Infers the outages.</summary>
    /// <param name="blocks">Blocks with views and leaders, by height. Some may be missing.</param>
    public OfflineInference(IReadOnlyList<Header> blocks)
    {
        this.blocks = blocks;
        Leaders = [.. blocks.Select(block => block.Proposer!).Distinct().Order(StringComparer.Ordinal)];
        (Header From, Header To)[] steps = [.. blocks.Zip(blocks.Skip(1))
            .Where(step => step.Second.Height == step.First.Height + 1)];
        Views = steps.Aggregate(0UL, (sum, step) => sum + step.To.View!.Value - step.From.View!.Value);
        double median = MedianOf(steps.Select(step => step.To.Seconds - step.From.Seconds));
        foreach ((Header from, Header to) in steps)
        {
            ulong lostViews = to.View!.Value - from.View!.Value - 1;
            if (to.Seconds - from.Seconds > StallFactor * median * (lostViews + 1))
            {
                int thirdOfNodes = Leaders.Count / 3 + 1;
                absences.Add(new Absence(Node: null, thirdOfNodes, from.Seconds, to.Seconds) { IsHalt = true });
            }
            else if (lostViews > 0)
            {
                // An offline leader also orphans the previous block, whose votes were sent to it. So one of several
                // lost views is no missed turn.
                for (ulong turn = 1; turn < Math.Max(2, lostViews); turn++)
                    missedTurns.Add(new MissedTurn(from.View.Value + turn, from.Seconds));
            }
        }

        offlineAtTurn = new int[missedTurns.Count];
        UnexplainedTurnCount = missedTurns.Count;
        silences = [.. FindSilences().Select(entry => new Silence(entry.Leader, entry.From, entry.Until,
                CountTurnsBefore(turn => turn.View <= entry.From.View),
                CountTurnsBefore(turn => turn.View < entry.Until.View)))
            .Where(silence => silence.EndTurn > silence.FirstTurn && missedTurns[silence.EndTurn - 1].View
                - missedTurns[silence.FirstTurn].View >= MinSilentViews)];
        absences.ForEach(AttributeTurnsTo);
        while (FindLikeliestOutage() is { } found) Add(found);
        FindBursts().ForEach(Add);
        absences.Sort((absence, other) => (absence.From, absence.Node).CompareTo((other.From, other.Node)));
        LateLeaders = [.. FindLateLeaders()];
    }

    /// <summary>The distinct proposers.</summary>
    public IReadOnlyList<string> Leaders { get; }

    /// <summary>The number of views that the blocks cover.</summary>
    public ulong Views { get; }

    /// <summary>The outages, ordered by start.</summary>
    public IReadOnlyList<Absence> Absences => absences;

    /// <summary>Leaders whose blocks always came late, and by how many seconds.</summary>
    public IReadOnlyList<(string Leader, double Seconds)> LateLeaders { get; }

    public int MissedTurnCount => missedTurns.Count;

    /// <summary>The number of missed leader turns that no outage explains.</summary>
    public int UnexplainedTurnCount { get; private set; }

    private double LeaderChance => 1.0 / Leaders.Count;

    /// <summary>
    /// The shortest outage, in views, that can be attributed to a node. An outage extends beyond its first and last
    /// missed turn, so this adds the mean gap between a node's turns at each end.
    /// </summary>
    public double ShortestAttributableViews => MinSilentViews + 2 * Leaders.Count;

    /// <summary>
    /// The fewest views that an outage's missed turns must span to identify the offline node. An online node is
    /// unlikely to propose nothing for so long.
    /// </summary>
    private double MinSilentViews => Leaders.Count * Math.Log(Leaders.Count / MaxFalseAttributions);

    /// <summary>Binary search: the index of the first missed turn that fails the predicate.</summary>
    private int CountTurnsBefore(Predicate<MissedTurn> isBefore)
    {
        (int low, int high) = (0, missedTurns.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = isBefore(missedTurns[middle]) ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private void Add(Absence absence)
    {
        absences.Add(absence);
        AttributeTurnsTo(absence);
    }

    /// <summary>Counts an outage's nodes as offline at the missed turns, and in the silences, that it
    /// overlaps.</summary>
    private void AttributeTurnsTo(Absence absence)
    {
        int end = CountTurnsBefore(turn => turn.Seconds <= absence.Until);
        for (int i = CountTurnsBefore(turn => turn.Seconds < absence.From); i < end; i++)
        {
            if (offlineAtTurn[i] == 0) UnexplainedTurnCount--;
            offlineAtTurn[i] += absence.NodeCount;
        }

        foreach (Silence silence in silences)
        {
            double share = absence.ShareOf(silence.From.Seconds, silence.Until.Seconds);
            if (!(share > 0)) continue;
            silence.MeanOffline += absence.NodeCount * share;
            silence.HasOutage |= absence.Matches(silence.Leader);
        }
    }

    /// <summary>The outage that best explains the missed turns, given the known outages; null if none is
    /// significant.</summary>
    private Absence? FindLikeliestOutage()
    {
        double backgroundRate = Math.Max(1, UnexplainedTurnCount) / (double)Math.Max(1, Views);
        // The log likelihood ratio of one missed turn, with one more node offline against as many as are known.
        double[] evidenceByOfflineCount = [.. Enumerable.Range(0, offlineAtTurn.DefaultIfEmpty().Max() + 1)
            .Select(nodes => Math.Log(1 + LeaderChance / (backgroundRate + nodes * LeaderChance)))];
        (double Evidence, Silence? Found) best = (MinEvidence, null);
        foreach (Silence silence in silences.Where(silence => !silence.HasOutage))
        {
            double expectedTurns = (silence.Until.View!.Value - silence.From.View!.Value) * LeaderChance;
            // Skip this period without proposals if too few leader turns were missed: a node outside the committee
            // proposes nothing either, but misses no turns.
            double unexplainedTurns = silence.EndTurn - silence.FirstTurn - silence.MeanOffline * expectedTurns;
            if (unexplainedTurns < expectedTurns / 2) continue;
            double evidence = 0;
            for (int i = silence.FirstTurn; i < silence.EndTurn; i++)
                evidence += evidenceByOfflineCount[offlineAtTurn[i]];
            if (evidence > best.Evidence) best = (evidence, silence);
        }

        if (best.Found is not { } found) return null;
        found.HasOutage = true;
        // The outage begins and ends halfway between the leader's blocks and the outermost missed turns.
        return new Absence(found.Leader, 1, (found.From.Seconds + missedTurns[found.FirstTurn].Seconds) / 2,
            (missedTurns[found.EndTurn - 1].Seconds + found.Until.Seconds) / 2);
    }

    /// <summary>Periods in which a leader proposed no block.</summary>
    private IEnumerable<(string Leader, Header From, Header Until)> FindSilences()
    {
        var lastBlockByLeader = Leaders.ToDictionary(leader => leader, _ => blocks[0]);
        foreach (Header block in blocks)
        {
            if (block.View - lastBlockByLeader[block.Proposer!].View >= MinSilentViews)
                yield return (block.Proposer!, lastBlockByLeader[block.Proposer!], block);
            lastBlockByLeader[block.Proposer!] = block;
        }

        foreach ((string leader, Header from) in lastBlockByLeader)
        {
            if (blocks[^1].View - from.View >= MinSilentViews) yield return (leader, from, blocks[^1]);
        }
    }

    /// <summary>Bursts of missed turns so dense that several unidentified nodes must have been offline.</summary>
    private List<Absence> FindBursts()
    {
        const int MinCount = 8;
        ulong maxGap = (ulong)Math.Max(2, Leaders.Count / 3);
        List<Absence> found = [];
        List<MissedTurn> group = [];
        foreach (MissedTurn turn in missedTurns.Where((_, i) => offlineAtTurn[i] == 0))
        {
            if (group.Count > 0 && turn.View - group[^1].View > maxGap) CloseBurst();
            group.Add(turn);
        }

        CloseBurst();
        return found;

        void CloseBurst()
        {
            if (group.Count >= MinCount)
            {
                double nodes = Leaders.Count * (group.Count - 1.0) / (group[^1].View - group[0].View);
                found.Add(new Absence(null, Math.Max(1, (int)Math.Round(nodes)), group[0].Seconds, group[^1].Seconds));
            }

            group.Clear();
        }
    }

    /// <summary>
    /// Finds slow leaders: those with a significantly longer time from their block's parent to its child. The leader's
    /// own clock skew does not affect that time. Leaders are compared by the upper quartile of these times, as the
    /// block-time controllers determine the lower half.
    /// </summary>
    private IEnumerable<(string, double)> FindLateLeaders()
    {
        const int MinCount = 20;
        const double MinDelaySeconds = 0.05;
        const double MinDeviations = 5;
        const double UpperQuartile = 0.75;
        (string Leader, double Seconds)[] leaders = [.. blocks.Zip(blocks.Skip(1), blocks.Skip(2))
            .Where(triple => triple.Third.View == triple.First.View + 2)
            .GroupBy(triple => triple.Second.Proposer!, triple => triple.Third.Seconds - triple.First.Seconds)
            .Where(group => group.Count() >= MinCount).Select(group => (group.Key, Quantile(UpperQuartile, group)))];
        if (leaders.Length < 3) yield break;
        double median = MedianOf(leaders.Select(leader => leader.Seconds));
        double medianDeviation = MedianOf(leaders.Select(leader => Math.Abs(leader.Seconds - median)));
        foreach ((string leader, double seconds) in leaders.OrderByDescending(leader => leader.Seconds))
        {
            if (seconds - median > Math.Max(MinDelaySeconds, MinDeviations * medianDeviation))
                yield return (leader, seconds - median);
        }
    }

    private static double MedianOf(IEnumerable<double> values) => Quantile(0.5, values);

    private static double Quantile(double share, IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted.Length == 0 ? 0 : sorted[(int)(share * (sorted.Length - 1))];
    }

    /// <summary>A period in which a leader proposed no block, with the index range of its missed turns.</summary>
    private sealed record Silence(string Leader, Header From, Header Until, int FirstTurn, int EndTurn)
    {
        /// <summary>The mean number of nodes offline during this period, in the outages found so far.</summary>
        public double MeanOffline { get; set; }

        /// <summary>Whether an outage of this leader has already been found in this period.</summary>
        public bool HasOutage { get; set; }
    }

    /// <summary>A view whose leader was offline.</summary>
    private readonly record struct MissedTurn(ulong View, double Seconds);
}

/// <summary>An outage of one or more nodes.</summary>
/// <param name="Node">The node; null if unidentified.</param>
/// <param name="NodeCount">The number of offline nodes.</param>
/// <param name="From">The start, on the headers' clock.</param>
/// <param name="Until">The end.</param>
internal sealed record Absence(string? Node, int NodeCount, double From, double Until)
{
    /// <summary>Whether the chain stalled, which implies that at least a third of the nodes were offline.</summary>
    public bool IsHalt { get; init; }

    public double Seconds => Until - From;

    public bool Matches(string node) => Node == node;

    /// <summary>The fraction of a period that the outage covers.</summary>
    public double ShareOf(double from, double until) =>
        Math.Max(0, Math.Min(until, Until) - Math.Max(from, From)) / (until - from);
}
