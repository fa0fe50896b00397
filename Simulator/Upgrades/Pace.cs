namespace FlowSim.Upgrades;

/// <summary>The distribution of upgrade times within a wave: a pure function of random draws.</summary>
/// <remarks>A new kind needs its own record and a line in the scenario format.</remarks>
internal abstract record Pace
{
    public static readonly Pace AtOnce = new Window(SimDuration.Zero);

    /// <summary>The time from a wave's start by which all its nodes have upgraded; null if some may never
    /// upgrade.</summary>
    public abstract SimDuration? Everybody { get; }

    /// <summary>The time from a wave's start until a node or operator upgrades; null for never.</summary>
    /// <param name="deciderKey">The random key of a node, or of an operator who decides for several.</param>
    /// <param name="lots">The random stream that selects the adoption class.</param>
    /// <param name="delays">The random stream that selects the delay.</param>
    public abstract SimDuration? After(ulong deciderKey, KeyedRandom.Purpose lots, KeyedRandom.Purpose delays);

    /// <summary>Upgrade times that are uniformly distributed over a period.</summary>
    /// <param name="Length">Zero means all at once.</param>
    public sealed record Window(SimDuration Length) : Pace
    {
        public override SimDuration? Everybody => Length;

        public override SimDuration? After(ulong deciderKey, KeyedRandom.Purpose lots, KeyedRandom.Purpose delays) =>
            new SimDuration(KeyedRandom.Below(delays.Draw(deciderKey), Length.Nanoseconds + 1));
    }

    /// <summary>A mixture of adoption classes, such as prompt and slow operators. If the shares add up to less than 100
    /// %, the rest never upgrade.</summary>
    public sealed record Habits(IReadOnlyList<AdoptionClass> Shares) : Pace
    {
        private const long Million = 1_000_000;

        /// <summary>Who would upgrade later than this never does; null for no deadline.</summary>
        internal SimDuration? Deadline { get; init; }

        public override SimDuration? Everybody => null;

        public override SimDuration? After(ulong deciderKey, KeyedRandom.Purpose lots, KeyedRandom.Purpose delays)
        {
            long lot = KeyedRandom.Below(lots.Draw(deciderKey), Million);
            foreach (AdoptionClass adoption in Shares)
            {
                if (lot < adoption.SharePerMillion)
                {
                    SimDuration delay = new(adoption.Delay.Value(delays.Draw(deciderKey)));
                    return delay > Deadline ? null : delay;
                }

                lot -= adoption.SharePerMillion;
            }

            return null;
        }
    }
}
