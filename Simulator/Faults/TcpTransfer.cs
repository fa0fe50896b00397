using System.Numerics;

namespace FlowSim.Faults;

/// <summary>One message's transfer over a lossy connection of Linux's TCP, with CUBIC.</summary>
/// <remarks>The sender transmits one congestion window per round trip. The connection has no state: each message begins
/// with a window that is typical of the loss rate, and waits for no earlier message.</remarks>
internal struct TcpTransfer
{
    /// <summary>Linux aborts a connection after about this many retransmissions (tcp_retries2).</summary>
    public const int MaxRetransmissions = 15;

    /// <summary>The smallest retransmission timeout of Linux (TCP_RTO_MIN).</summary>
    public static readonly SimDuration MinTimeout = SimDuration.FromMilliseconds(200);

    /// <summary>The largest one (TCP_RTO_MAX).</summary>
    private static readonly SimDuration LongestTimeout = SimDuration.FromSeconds(120);

    private const long Million = 1_000_000;

    /// <summary>The payload of a 1,500-byte packet with TCP timestamps.</summary>
    private const long PacketBytes = 1_448;

    private const long PacketsPerAcknowledgement = 2;

    /// <summary>Windows are in thousandths of a packet.</summary>
    private const long OnePacket = 1_000;

    /// <summary>The percentage of its window that CUBIC keeps after a loss.</summary>
    private const long KeptPercent = 70;

    // A message's first window is 0.77 to 1.43 packets over the square root of the loss rate, and a round without loss
    // adds 0.6 packets. These three were fitted to the open-window rows of Scenarios/Data/tcp-delivery.csv.
    private const long MinWindowScale = 770, MaxWindowScale = 1_430, WindowGrowth = 600;

    private readonly KeyedRandom.Purpose random;
    private readonly long chancePerMillion;

    /// <summary>A packet is lost if its random draw is below this.</summary>
    private readonly ulong lossThreshold;
    private readonly SimDuration roundTrip;
    private ulong drawsMade;
    private long packetsLeft;
    private long windowMillipackets;
    private int timeoutsInARow;
    private SimDuration delay;

    private TcpTransfer(in LinkFaultInput message, long chancePerMillion)
    {
        (random, roundTrip, this.chancePerMillion) = (message.Chance, message.RoundTrip, chancePerMillion);
        lossThreshold = ulong.MaxValue / Million * (ulong)chancePerMillion;
        packetsLeft = Math.Max(1, (message.Bytes + PacketBytes - 1) / PacketBytes);
        windowMillipackets = packetsLeft == 1 ? OnePacket : FirstWindow();
    }

    /// <summary>How much later a message arrives than without loss; null if the connection is aborted.</summary>
    /// <param name="chancePerMillion">The chance that a packet is lost, and also that an acknowledgement is.</param>
    public static SimDuration? DelayOf(in LinkFaultInput message, long chancePerMillion)
    {
        if (chancePerMillion == 0) return SimDuration.Zero;
        if (chancePerMillion >= Million) return null;
        TcpTransfer transfer = new(message, chancePerMillion);
        while (transfer.packetsLeft > 0)
        {
            if (transfer.timeoutsInARow > MaxRetransmissions) return null;
            transfer.SendRound();
        }

        return transfer.delay;
    }

    private void SendRound()
    {
        long sent = Math.Min(packetsLeft, (windowMillipackets + (OnePacket / 2)) / OnePacket);
        long lost = DrawLosses(sent - 1);
        bool isLastLost = DrawLosses(1) == 1;
        if (isLastLost) lost++;
        packetsLeft -= sent - lost;
        if (packetsLeft == 0) return;
        if (!IsAcknowledged(sent - lost))
        {
            TimeOut();
            return;
        }

        delay += roundTrip;
        timeoutsInARow = 0;
        windowMillipackets = lost == 0 ? windowMillipackets + WindowGrowth
            : Math.Max(2 * OnePacket, windowMillipackets * KeptPercent / 100);

        // No later packet reveals the loss of a message's last one.
        if (isLastLost && packetsLeft == 1) TimeOut();
    }

    /// <summary>Whether the sender hears of a round. Of several acknowledgements, one is assumed to arrive.</summary>
    private bool IsAcknowledged(long received) =>
        received > PacketsPerAcknowledgement || (received > 0 && DrawLosses(1) == 0);

    private void TimeOut()
    {
        delay += SimDuration.Min(LongestTimeout, (MinTimeout + roundTrip).Times(1L << timeoutsInARow));
        timeoutsInARow++;
        windowMillipackets = OnePacket;
    }

    private long DrawLosses(long packets)
    {
        (ulong first, long lost) = (drawsMade, 0);
        drawsMade += (ulong)packets;
        for (ulong draw = first; draw < drawsMade; draw++) lost += random.DrawPrepared(draw) < lossThreshold ? 1 : 0;
        return lost;
    }

    private long FirstWindow()
    {
        long scale =
            MinWindowScale + KeyedRandom.Below(random.DrawPrepared(drawsMade++), MaxWindowScale - MinWindowScale);
        return SquareRoot(scale * scale * Million / chancePerMillion);
    }

    /// <summary>The square root of a positive number, rounded down, by Newton's method.</summary>
    private static long SquareRoot(long number)
    {
        long root = 2L << (BitOperations.Log2((ulong)number) / 2);
        while (root * root > number) root = (root + (number / root)) / 2;
        return root;
    }
}
