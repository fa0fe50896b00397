namespace FlowSim.Scenarios.Fitting;

/// <summary>Who took part in a network and when, as its block headers tell it.</summary>
/// <remarks>
/// Each view has a leader, drawn anew. While a node is away its turns are missed, and it makes no block. So the one
/// that was away is silent all the while. For some minutes others are, too, and nobody can tell which of them it was.
/// </remarks>
internal sealed class Attendance
{
    /// <summary>A chain stands still if a view takes so many times as long as a block usually does.</summary>
    private const double StoodStill = 10;

    /// <summary>How many others are silent by chance as long as the one that was away.</summary>
    private const double Mistaken = 0.05;

    /// <summary>How much likelier the missed turns must be with a node away than without. A week has a million times
    /// at which one could begin to be.</summary>
    private static readonly double Clear = Math.Log(2e7);

    private readonly IReadOnlyList<Header> blocks;
    private readonly List<Absence> absences = [];
    private readonly List<MissedTurn> missed = [];
    private readonly Silence[] silences;

    /// <summary>By missed turn, the nodes that the known absences have offline then.</summary>
    private readonly int[] away;

    /// <param name="blocks">Blocks with views and leaders, by height. Some may be missing.</param>
    public Attendance(IReadOnlyList<Header> blocks)
    {
        this.blocks = blocks;
        Leaders = [.. blocks.Select(block => block.Proposer!).Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)];
        (Header From, Header To)[] steps = [.. blocks.Zip(blocks.Skip(1))
            .Where(step => step.Second.Height == step.First.Height + 1)];
        Views = steps.Aggregate(0UL, (sum, step) => sum + step.To.View!.Value - step.From.View!.Value);
        double usual = Middle(steps.Select(step => step.To.Seconds - step.From.Seconds));
        foreach ((Header from, Header to) in steps)
        {
            ulong lost = to.View!.Value - from.View!.Value - 1;
            if (to.Seconds - from.Seconds > StoodStill * usual * (lost + 1))
                absences.Add(new Absence(null, Leaders.Count / 3 + 1, from.Seconds, to.Seconds) { IsHalt = true });
            // A leader that is away also loses the block before, as the votes for it went there.
            else for (ulong turn = 1; turn < Math.Max(2, lost) && lost > 0; turn++)
                missed.Add(new MissedTurn(from.View.Value + turn, from.Seconds));
        }

        away = new int[missed.Count];
        Unexplained = missed.Count;
        silences = [.. Silences().Select(one => new Silence(one.Leader, one.From, one.Until,
                TurnsBefore(turn => turn.View <= one.From.View), TurnsBefore(turn => turn.View < one.Until.View)))
            .Where(one => one.End > one.First && missed[one.End - 1].View - missed[one.First].View >= LeastBetween)];
        absences.ForEach(Explain);
        while (Clearest() is { } found) Add(found);
        Several().ForEach(Add);
        absences.Sort((one, other) => (one.From, one.Node).CompareTo((other.From, other.Node)));
        Late = [.. LateLeaders()];
    }

    /// <summary>All who made a block.</summary>
    public IReadOnlyList<string> Leaders { get; }

    /// <summary>Views that the blocks tell of.</summary>
    public ulong Views { get; }

    /// <summary>When nodes were away, by when it began.</summary>
    public IReadOnlyList<Absence> Absences => absences;

    /// <summary>Leaders whose blocks always came late, and by how many seconds.</summary>
    public IReadOnlyList<(string Leader, double Seconds)> Late { get; }

    /// <summary>Turns that were missed.</summary>
    public int Missed => missed.Count;

    /// <summary>Those that no absence explains.</summary>
    public int Unexplained { get; private set; }

    private double PerView => 1.0 / Leaders.Count;

    /// <summary>Views for which a node must be away to be known by it: its first and last missed turn are as far from
    /// the ends as a node waits for a turn.</summary>
    public double ShortestNamed => LeastBetween + 2 * Leaders.Count;

    /// <summary>Views between the first missed turn and the last one, so that hardly anybody else is silent meanwhile.
    /// </summary>
    private double LeastBetween => Leaders.Count * Math.Log(Leaders.Count / Mistaken);

    /// <summary>How many missed turns come before the first that fails a test.</summary>
    private int TurnsBefore(Predicate<MissedTurn> isBefore)
    {
        (int low, int high) = (0, missed.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = isBefore(missed[middle]) ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private void Add(Absence absence)
    {
        absences.Add(absence);
        Explain(absence);
    }

    private void Explain(Absence absence)
    {
        int end = TurnsBefore(turn => turn.Seconds <= absence.Until);
        for (int i = TurnsBefore(turn => turn.Seconds < absence.From); i < end; i++)
        {
            if (away[i] == 0) Unexplained--;
            away[i] += absence.Nodes;
        }

        foreach (Silence silence in silences)
        {
            double share = absence.ShareOf(silence.From.Seconds, silence.Until.Seconds);
            if (!(share > 0)) continue;
            silence.Explained += absence.Nodes * share;
            silence.IsTaken |= absence.IsOf(silence.Leader);
        }
    }

    /// <summary>The silence that explains missed turns best, beside the absences that are known; null if none clearly
    /// does.</summary>
    private Absence? Clearest()
    {
        double others = Math.Max(1, Unexplained) / (double)Math.Max(1, Views);
        double[] weights = [.. Enumerable.Range(0, away.DefaultIfEmpty().Max() + 1)
            .Select(nodes => Math.Log(1 + PerView / (others + nodes * PerView)))];
        (double Evidence, Silence? Found) best = (Clear, null);
        foreach (Silence silence in silences.Where(silence => !silence.IsTaken))
        {
            double own = (silence.Until.View!.Value - silence.From.View!.Value) * PerView;
            // Who is in no committee is silent, too, but has no turns to miss.
            if (silence.End - silence.First - silence.Explained * own < own / 2) continue;
            double evidence = 0;
            for (int i = silence.First; i < silence.End; i++) evidence += weights[away[i]];
            if (evidence > best.Evidence) best = (evidence, silence);
        }

        if (best.Found is not { } found) return null;
        found.IsTaken = true;
        return new Absence(found.Leader, 1, (found.From.Seconds + missed[found.First].Seconds) / 2,
            (missed[found.End - 1].Seconds + found.Until.Seconds) / 2);
    }

    /// <summary>Stretches in which a leader made no block.</summary>
    private IEnumerable<(string Leader, Header From, Header Until)> Silences()
    {
        var last = Leaders.ToDictionary(leader => leader, _ => blocks[0], StringComparer.Ordinal);
        foreach (Header block in blocks)
        {
            if (block.View - last[block.Proposer!].View >= LeastBetween)
                yield return (block.Proposer!, last[block.Proposer!], block);
            last[block.Proposer!] = block;
        }

        foreach ((string leader, Header from) in last)
        {
            if (blocks[^1].View - from.View >= LeastBetween) yield return (leader, from, blocks[^1]);
        }
    }

    /// <summary>Turns that follow each other so closely that several nodes must have been away, whoever they were.
    /// </summary>
    private List<Absence> Several()
    {
        const int Fewest = 8;
        ulong near = (ulong)Math.Max(2, Leaders.Count / 3);
        List<Absence> found = [];
        List<MissedTurn> group = [];
        foreach (MissedTurn turn in missed.Where((_, i) => away[i] == 0))
        {
            if (group.Count > 0 && turn.View - group[^1].View > near) Close();
            group.Add(turn);
        }

        Close();
        return found;

        void Close()
        {
            if (group.Count >= Fewest)
            {
                double nodes = Leaders.Count * (group.Count - 1.0) / (group[^1].View - group[0].View);
                found.Add(new Absence(null, Math.Max(1, (int)Math.Round(nodes)), group[0].Seconds, group[^1].Seconds));
            }

            group.Clear();
        }
    }

    /// <summary>Leaders with whom it clearly takes longer from the block before to the block after. A wrong clock
    /// changes nothing about that, and the shorter half of the times is up to the controllers.</summary>
    private IEnumerable<(string, double)> LateLeaders()
    {
        const int Fewest = 20;
        const double Least = 0.05;
        const double Apart = 5;
        const double Upper = 0.75;
        (string Leader, double Seconds)[] leaders = [.. blocks.Zip(blocks.Skip(1), blocks.Skip(2))
            .Where(three => three.Third.View == three.First.View + 2)
            .GroupBy(three => three.Second.Proposer!, three => three.Third.Seconds - three.First.Seconds,
                StringComparer.Ordinal)
            .Where(own => own.Count() >= Fewest).Select(own => (own.Key, At(Upper, own)))];
        if (leaders.Length < 3) yield break;
        double usual = Middle(leaders.Select(leader => leader.Seconds));
        double scatter = Middle(leaders.Select(leader => Math.Abs(leader.Seconds - usual)));
        foreach ((string leader, double seconds) in leaders.OrderByDescending(leader => leader.Seconds))
        {
            if (seconds - usual > Math.Max(Least, Apart * scatter)) yield return (leader, seconds - usual);
        }
    }

    private static double Middle(IEnumerable<double> values) => At(0.5, values);

    private static double At(double share, IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted.Length == 0 ? 0 : sorted[(int)(share * (sorted.Length - 1))];
    }

    /// <summary>A stretch in which a leader made no block, with the indexes of the turns missed meanwhile.</summary>
    private sealed record Silence(string Leader, Header From, Header Until, int First, int End)
    {
        /// <summary>How many of one node's turns in it the known absences account for, as a multiple.</summary>
        public double Explained { get; set; }

        /// <summary>Whether its leader is known to have been offline in it.</summary>
        public bool IsTaken { get; set; }
    }

    /// <summary>A view whose leader was not there.</summary>
    private readonly record struct MissedTurn(ulong View, double Seconds);
}

/// <summary>Nodes that were away at the same time.</summary>
/// <param name="Node">Which node; null if nobody can tell.</param>
/// <param name="Nodes">How many.</param>
/// <param name="From">When it began, on the clock of the headers.</param>
/// <param name="Until">When it was over.</param>
internal sealed record Absence(string? Node, int Nodes, double From, double Until)
{
    /// <summary>Whether no blocks came at all, so that a third or more must have been away.</summary>
    public bool IsHalt { get; init; }

    public double Seconds => Until - From;

    /// <summary>Whether it is this node's.</summary>
    public bool IsOf(string node) => string.Equals(Node, node, StringComparison.Ordinal);

    /// <summary>The share of a stretch that it takes.</summary>
    public double ShareOf(double from, double until) =>
        Math.Max(0, Math.Min(until, Until) - Math.Max(from, From)) / (until - from);
}
