namespace FlowSim.Scenarios.Fitting;

/// <summary>Leaders whose clocks are clearly wrong, and blocks that bear a time at which they were not made.</summary>
/// <remarks>
/// Each leader stamps its blocks by its own clock. That alone does not show in how early or late its blocks seem: the
/// block-rate controller of a leader that hears of views late takes the network to be late, and publishes at once. Two
/// things only a clock can do:
/// <list type="bullet">
/// <item>A clock that is ahead: the next block follows sooner than votes can be collected.</item>
/// <item>A clock that is behind: never does the block come as late after the one before as others do, and yet the next
/// one comes later than after others.</item>
/// </list>
/// </remarks>
internal sealed class LeaderClocks
{
    /// <summary>A block that follows within this share of the usual time, and within <see cref="Soonest"/>, does not
    /// bear the time at which it was made, unless the network is that fast: see <see cref="Fastest"/>.</summary>
    private const double ShareOfUsual = 0.1;

    private const double Soonest = 0.1;

    /// <summary>A leader whose clock is behind the parent's timestamp writes one millisecond more than that.</summary>
    private const double Clamped = 0.0025;

    /// <summary>Seconds by which a clock must be behind to be told.</summary>
    private const double Least = 0.08;

    private readonly HashSet<Header> misdated = new(ReferenceEqualityComparer.Instance);
    private readonly List<WrongClock> wrong = [];

    /// <param name="steps">Blocks with the next one each, by height.</param>
    public LeaderClocks(IReadOnlyList<(Header From, Header To, double Seconds)> steps)
    {
        if (steps.Count == 0) return;
        double[] times = [.. steps.Select(step => step.Seconds).Order()];
        double late = At(0.75, times);
        double soonest = Math.Min(Math.Min(Soonest, ShareOfUsual * At(0.5, times)),
            Math.Max(Clamped, Fastest(steps) / 2));
        foreach ((Header from, Header to, double seconds) in steps.Where(step => step.Seconds < soonest))
        {
            // Consecutive blocks of one leader have one clock, and no network delay between them.
            if (seconds > Clamped && from.Proposer is { } own && own.Equals(to.Proposer, StringComparison.Ordinal))
                continue;
            misdated.Add(from);
            misdated.Add(to);
        }

        ILookup<string, double> before = steps.Where(IsBetweenTwo)
            .ToLookup(step => step.To.Proposer!, step => step.Seconds, StringComparer.Ordinal);
        ILookup<string, (double Seconds, bool IsPushed)> after = steps
            .Select((step, i) => (Step: step, IsPushed: i > 0 && steps[i - 1].Seconds < soonest
                && ReferenceEquals(steps[i - 1].To, step.From)))
            .Where(one => IsBetweenTwo(one.Step))
            .ToLookup(one => one.Step.From.Proposer!, one => (one.Step.Seconds, one.IsPushed), StringComparer.Ordinal);
        foreach (IGrouping<string, (double Seconds, bool IsPushed)> leader in after.OrderBy(
            leader => leader.Key, StringComparer.Ordinal))
        {
            double[] first = [.. before[leader.Key].Order()], then = [.. leader.Select(one => one.Seconds).Order()];
            // After a clock that is far ahead, all leaders write a millisecond more than the block before has.
            if (IsAhead([.. leader.Where(one => !one.IsPushed).Select(one => one.Seconds)], soonest))
                wrong.Add(new WrongClock(leader.Key, At(0.75, first) - late, IsMore: false));
            else if (Behind(first, then, late) is > Least and var behind)
                wrong.Add(new WrongClock(leader.Key, -behind, IsMore: At(0.5, first) < soonest));
        }
    }

    /// <summary>Leaders with a wrong clock.</summary>
    public IReadOnlyList<WrongClock> Wrong => wrong;

    /// <summary>Blocks that follow each other sooner than blocks can, whosever clock it is.</summary>
    public IReadOnlySet<Header> Misdated => misdated;

    /// <summary>How soon blocks can follow each other in this network: the shortest intervals after the median leader,
    /// which a few wrong clocks do not change.</summary>
    private static double Fastest(IReadOnlyList<(Header From, Header To, double Seconds)> steps) => At(0.5,
    [
        .. steps.Where(step => step.Seconds > Clamped)
            .GroupBy(step => step.From.Proposer ?? "", step => step.Seconds, StringComparer.Ordinal)
            .Select(own => At(0.02, [.. own.Order()])).Order(),
    ]);

    private static bool IsAhead(double[] after, double soonest)
    {
        const int Fewest = 4;
        const double Most = 0.75;
        int tooSoon = after.Count(time => time < soonest);
        return tooSoon >= Fewest && tooSoon >= Most * after.Length;
    }

    private static double Behind(double[] before, double[] after, double late)
    {
        const int Fewest = 8;
        return before.Length < Fewest ? 0 : Math.Min(late - At(0.9, before), At(0.5, after) - late);
    }

    /// <summary>Whether two leaders made these blocks, and no view was lost between them.</summary>
    private static bool IsBetweenTwo((Header From, Header To, double Seconds) step) =>
        step is { From.Proposer: { } one, To.Proposer: { } other } && !one.Equals(other, StringComparison.Ordinal)
        && (step.From.View is not { } view || step.To.View == view + 1);

    private static double At(double share, double[] sorted) =>
        sorted.Length == 0 ? 0 : sorted[(int)(share * (sorted.Length - 1))];
}

/// <summary>A leader with a wrong clock.</summary>
/// <param name="Leader">Who it is.</param>
/// <param name="Ahead">By how many seconds it is ahead of the others; negative if it is behind.</param>
/// <param name="IsMore">Whether it may be off by more: no block may be older than the one before.</param>
internal sealed record WrongClock(string Leader, double Ahead, bool IsMore)
{
    public override string ToString() => FormattableString.Invariant($"the clock of {Leader} is ")
        + FormattableString.Invariant($"{(IsMore ? "" : "about ")}{Math.Abs(Ahead):0.0} s {(IsMore ? "or more " : "")}")
        + (Ahead > 0 ? "ahead of the others" : "behind the others");
}
