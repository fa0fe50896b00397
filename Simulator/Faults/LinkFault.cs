using static System.FormattableString;

namespace FlowSim.Faults;

/// <summary>A network fault between nodes during a period.</summary>
/// <param name="During">The fault affects messages sent in this period.</param>
internal abstract record LinkFault(Window During, NodeSet Senders, NodeSet Receivers)
{
    /// <summary>Whether a message may never arrive, so that its receiver may lack blocks afterwards.</summary>
    public abstract bool MayLose { get; }

    /// <summary>Whether the fault drops every affected message.</summary>
    public virtual bool LosesAll => false;

    /// <summary>The name of the random stream for this kind of fault.</summary>
    public virtual string Draws => GetType().Name;

    /// <summary>Whether the fault delays the original message, as opposed to a duplicate, by a random amount.</summary>
    internal bool DelaysAtRandom => !LosesAll && this is not (Slow or Duplicate);

    /// <summary>The fault's name in charts. The default is for subclasses outside this file.</summary>
    internal virtual string Label => "link fault";

    /// <summary>A phrase that follows "messages", such as "are lost" or "take 0.2 s longer".</summary>
    /// <param name="percent">Formats a share.</param>
    internal string Describe(Func<double, string> percent) => LosesAll ? "are lost" : DescribeDelivery(percent);

    /// <summary>The phrase of <see cref="Describe"/> for a fault that lets messages arrive.</summary>
    private protected virtual string DescribeDelivery(Func<double, string> percent) => "are delayed";

    public bool Affects(SimTime departure, int from, int to) =>
        During.Contains(departure) && Senders.Contains(from) && Receivers.Contains(to);

    /// <summary>Applies the fault to a message that it affects, and returns the new arrival times.</summary>
    /// <param name="copies">Its arrival times after the preceding faults.</param>
    public abstract Copies Strike(in LinkFaultInput message, Copies copies);

    /// <summary>Message loss: a whole message of any size is sent again after the retransmission timeout.</summary>
    /// <remarks>Flow runs over TCP, so loss appears as delay. Each attempt has the same loss probability.</remarks>
    /// <param name="ChancePerMillion">Chance that one attempt is lost.</param>
    public sealed record Loss(Window During, NodeSet Senders, NodeSet Receivers, long ChancePerMillion)
        : LinkFault(During, Senders, Receivers)
    {
        internal const string Name = "message loss";

        public override bool MayLose => true;

        public override bool LosesAll => ChancePerMillion >= 1_000_000;

        public override string Draws => "loss of a packet";

        internal override string Label => Name;

        private protected override string DescribeDelivery(Func<double, string> percent) =>
            $"are lost and sent again with a chance of {percent(ChancePerMillion / 1e6)}";

        /// <summary>
        /// Delays a message by one timeout per lost attempt: first 1.5 round trips (at least 200 ms), then doubling.
        /// </summary>
        public override Copies Strike(in LinkFaultInput message, Copies copies)
        {
            SimTime arrival = copies.First;
            SimDuration wait = SimDuration.Max(TcpTransfer.MinTimeout, message.RoundTrip.Times(3, 2));
            for (ulong attempt = 0; message.Happens(attempt, ChancePerMillion); attempt++)
            {
                if (attempt == TcpTransfer.MaxRetransmissions) return copies with { First = SimTime.Never };
                arrival += wait;
                wait += wait;
            }

            return copies with { First = arrival };
        }
    }

    /// <summary>Packets are lost, which delays a message by its size and the round trip, as TCP does.</summary>
    /// <param name="ChancePerMillion">Chance that one packet is lost.</param>
    internal sealed record PacketLoss(Window During, NodeSet Senders, NodeSet Receivers, long ChancePerMillion)
        : LinkFault(During, Senders, Receivers)
    {
        internal const string Name = "packet loss";

        private const long Certain = 1_000_000;

        public override bool MayLose => true;

        public override bool LosesAll => ChancePerMillion >= Certain;

        public override string Draws => "losses of a TCP transfer";

        internal override string Label => Name;

        private protected override string DescribeDelivery(Func<double, string> percent) =>
            $"lose {percent(ChancePerMillion / 1e6)} of their packets";

        /// <summary>The combined loss of this fault and another on one link: a packet must survive both.</summary>
        public PacketLoss CombinedWith(PacketLoss other) => this with
        {
            ChancePerMillion = Certain - ((Certain - ChancePerMillion) * (Certain - other.ChancePerMillion) / Certain),
        };

        public override Copies Strike(in LinkFaultInput message, Copies copies) => copies with
        {
            First = TcpTransfer.DelayOf(message, ChancePerMillion) is { } delay ? copies.First + delay : SimTime.Never,
        };
    }

    /// <summary>A one-way partition: messages sent during it are lost permanently. A full partition is two cuts.
    /// </summary>
    /// <remarks>flow-go's network layer does not resend votes, proposals or timeout objects; only the protocol
    /// rebroadcasts timeouts.</remarks>
    public sealed record Cut(Window During, NodeSet Senders, NodeSet Receivers)
        : LinkFault(During, Senders, Receivers)
    {
        internal const string Name = "partition";

        public override bool MayLose => true;

        public override bool LosesAll => true;

        internal override string Label => Name;

        public override Copies Strike(in LinkFaultInput message, Copies copies) =>
            copies with { First = SimTime.Never };
    }

    /// <summary>Messages take longer.</summary>
    /// <param name="FactorPerMillion">The latency multiplier, in millionths; 1,000,000 leaves it unchanged.</param>
    /// <param name="Extra">The added delay.</param>
    public sealed record Slow(
        Window During, NodeSet Senders, NodeSet Receivers, long FactorPerMillion, SimDuration Extra)
        : LinkFault(During, Senders, Receivers)
    {
        internal const string Name = "slow links";

        private const long Unchanged = 1_000_000;

        public override bool MayLose => false;

        internal override string Label => Name;

        /// <summary>Whether it adds a fixed delay, and does not scale the latency.</summary>
        internal bool OnlyAdds => FactorPerMillion == Unchanged;

        private protected override string DescribeDelivery(Func<double, string> percent)
        {
            if (OnlyAdds) return Invariant($"take {Extra.TotalSeconds:0.###} s longer");
            string scaled = Invariant($"take {FactorPerMillion / 1e6:0.##} times as long");
            return Extra == SimDuration.Zero ? scaled : Invariant($"{scaled} plus {Extra.TotalSeconds:0.###} s");
        }

        public override Copies Strike(in LinkFaultInput message, Copies copies) =>
            copies with { First = message.Departure + Slowed(copies.First - message.Departure) };

        internal SimDuration Slowed(SimDuration latency) => latency.Times(FactorPerMillion, Unchanged) + Extra;
    }

    /// <summary>A message may arrive twice, the second copy some time after the first.</summary>
    /// <param name="ChancePerMillion">Chance that it does.</param>
    /// <param name="After">How long after the first copy.</param>
    public sealed record Duplicate(
        Window During, NodeSet Senders, NodeSet Receivers, long ChancePerMillion, SimDuration After)
        : LinkFault(During, Senders, Receivers)
    {
        public override bool MayLose => false;

        public override string Draws => "duplication of a message";

        internal override string Label => "duplicate messages";

        private protected override string DescribeDelivery(Func<double, string> percent) => "may arrive twice";

        public override Copies Strike(in LinkFaultInput message, Copies copies) =>
            message.Happens(0, ChancePerMillion) ? copies with { Second = copies.First + After } : copies;
    }
}

/// <summary>The arrival times of a message's copies.</summary>
/// <param name="First">When the first copy arrives; <see cref="SimTime.Never"/> if it is lost.</param>
/// <param name="Second">When a duplicate arrives; never if there is none.</param>
internal readonly record struct Copies(SimTime First, SimTime Second);

/// <summary>The inputs of a link fault for one message.</summary>
/// <param name="Departure">When it leaves its sender.</param>
/// <param name="Latency">How long it takes without any fault.</param>
/// <param name="Chance">The random draws for this message and kind of fault.</param>
internal readonly record struct LinkFaultInput(SimTime Departure, SimDuration Latency, KeyedRandom.Purpose Chance)
{
    /// <summary>The message's size.</summary>
    internal long Bytes { get; init; }

    /// <summary>The delay that slow-link faults add to a round trip.</summary>
    internal SimDuration Slowdown { get; init; }

    internal SimDuration RoundTrip => Latency + Latency + Slowdown;

    /// <summary>Draws whether an event with the given probability happens to this message.</summary>
    /// <param name="attempt">The trial's index for this message.</param>
    /// <param name="chancePerMillion">Its probability, in millionths.</param>
    public bool Happens(ulong attempt, long chancePerMillion) =>
        KeyedRandom.Below(Chance.Draw(attempt), 1_000_000) < chancePerMillion;
}
