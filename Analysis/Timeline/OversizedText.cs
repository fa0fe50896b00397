using FlowSim.Network;

namespace FlowSim.Analysis.Timeline;

/// <summary>Describes messages that are too large for flow-go's network.</summary>
internal static class OversizedText
{
    private const double BytesPerMebibyte = 1 << 20;

    /// <summary>Names such a message and its limit, after a subject: <c>cannot publish the proposal (5.73 MiB), as
    /// flow-go's gossip carries at most 5 MiB</c>.</summary>
    public static string Describe(MessageKind kind, long bytes)
    {
        (string verb, string transport, long limit) = Unicast.IsLimited(kind)
            ? ("send", "unicast", Unicast.MaxMessageBytes)
            : ("publish", "gossip", GossipSpec.MaxMessageBytes);
        double mebibytesRoundedUp = Math.Ceiling(100 * bytes / BytesPerMebibyte) / 100;
        return $"cannot {verb} {MessageText.Describe(kind)} " + FormattableString.Invariant(
            $"({mebibytesRoundedUp:0.##} MiB), as flow-go's {transport} carries at most {limit >> 20} MiB");
    }
}
