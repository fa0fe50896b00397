using System.IO;

namespace FlowSim.Analysis.Measures;

/// <summary>The waits whose quantiles are metrics. Records store the numbers.</summary>
internal enum LatencyKind : byte
{
    ToFinality, ToExecution, ToSeal, BlockFinality, FirstFinality,
    TxSubmission, TxFinality, TxExecution, TxSoftFinality, TxSeal, ToldExecuted, ToldSealed, SealAfterExecution,
    PublicationDelay,
}

/// <summary>One kind of wait over a run, in seconds, by when the waits began. A point without any is NaN.</summary>
/// <param name="Seconds">The time that each point covers: a power of two.</param>
internal sealed record WaitCurve(LatencyKind Kind, int Seconds, IReadOnlyList<(double Mean, double Longest)> Points)
{
    /// <summary>Keeps three digits of each value, which suffice for a chart.</summary>
    public static byte[] Pack(IEnumerable<WaitCurve> curves)
    {
        using MemoryStream bytes = new();
        using BinaryWriter writer = new(bytes);
        foreach (WaitCurve curve in curves)
        {
            writer.Write((byte)curve.Kind);
            writer.Write(curve.Seconds);
            writer.Write((byte)curve.Points.Count);
            foreach ((double mean, double longest) in curve.Points)
            {
                writer.Write(Shortened(mean));
                writer.Write(Shortened(longest));
            }
        }

        return bytes.ToArray();
    }

    /// <summary>Reads one of the packed curves; null if there is none of that kind.</summary>
    public static WaitCurve? Of(byte[]? packed, LatencyKind kind)
    {
        using BinaryReader reader = new(new MemoryStream(packed ?? []));
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            var stored = (LatencyKind)reader.ReadByte();
            int seconds = reader.ReadInt32();
            var points = new (double, double)[reader.ReadByte()];
            for (int i = 0; i < points.Length; i++) points[i] = ((double)reader.ReadHalf(), (double)reader.ReadHalf());
            if (stored == kind) return new WaitCurve(kind, seconds, points);
        }

        return null;
    }

    /// <remarks>Processors differ in the sign of a computed NaN.</remarks>
    private static Half Shortened(double seconds) =>
        double.IsNaN(seconds) ? Half.NaN : (Half)Math.Min(seconds, (double)Half.MaxValue);
}
