using System.IO;

namespace FlowSim.Analysis.Measures;

/// <summary>The latencies whose quantiles are metrics. Those named <c>To…</c> are of arrivals at uniformly random
/// times, <c>Tx…</c> of the clients' transactions, and <c>Told…</c> of these as a polling client sees them. Records
/// store the numbers.</summary>
internal enum LatencyKind : byte
{
    ToFinality, ToExecution, ToSeal, BlockFinality, FirstFinality,
    TxSubmission, TxFinality, TxExecution, TxSoftFinality, TxSeal, ToldExecuted, ToldSealed, SealAfterExecution,
    PublicationDelay,
}

/// <summary>One kind of latency over a run. Each point has the mean and the longest of the finished waits that began in
/// its interval, in seconds, or NaN without any.</summary>
/// <param name="SecondsPerPoint">The time that each point covers: a power of two.</param>
internal sealed record WaitCurve(LatencyKind Kind, int SecondsPerPoint,
    IReadOnlyList<(double Mean, double Longest)> Points)
{
    /// <summary>Set in the kind of a packed curve that holds the shares of unfinished waits.</summary>
    private const LatencyKind UnfinishedSharesFlag = (LatencyKind)0x80;

    /// <summary>Each point's share of waits that did not finish; it may leave out zeros at the end. Null if that is
    /// not stored.</summary>
    public IReadOnlyList<double>? UnfinishedShares { get; init; }

    /// <summary>Packs curves into bytes, each followed by its unfinished shares as a curve of their own. It keeps three
    /// digits of each value, which suffice for a chart.</summary>
    public static byte[] Pack(IEnumerable<WaitCurve> curves)
    {
        using MemoryStream bytes = new();
        using BinaryWriter writer = new(bytes);
        foreach (WaitCurve curve in curves
            .SelectMany(waitCurve => (WaitCurve[])[waitCurve, waitCurve.UnfinishedSharesAsCurve()]))
        {
            writer.Write((byte)curve.Kind);
            writer.Write(curve.SecondsPerPoint);
            writer.Write((byte)curve.Points.Count);
            foreach ((double mean, double longest) in curve.Points)
            {
                writer.Write(ToHalf(mean));
                writer.Write(ToHalf(longest));
            }
        }

        return bytes.ToArray();
    }

    /// <summary>Reads one of the packed curves; null if there is none of that kind.</summary>
    public static WaitCurve? Of(byte[]? packed, LatencyKind kind)
    {
        if (Find(packed, kind) is not { } curve) return null;
        WaitCurve? shares = Find(packed, kind | UnfinishedSharesFlag);
        return curve with { UnfinishedShares = shares?.Points.Select(point => point.Mean).ToArray() };
    }

    private WaitCurve UnfinishedSharesAsCurve()
    {
        IEnumerable<double> withoutTrailingZeros = UnfinishedShares!.Reverse().SkipWhile(share => share == 0).Reverse();
        return new(Kind | UnfinishedSharesFlag, SecondsPerPoint,
            [.. withoutTrailingZeros.Select(share => (Mean: share, Longest: 0.0))]);
    }

    private static WaitCurve? Find(byte[]? packed, LatencyKind kind)
    {
        using BinaryReader reader = new(new MemoryStream(packed ?? []));
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            var storedKind = (LatencyKind)reader.ReadByte();
            int seconds = reader.ReadInt32();
            var points = new (double, double)[reader.ReadByte()];
            for (int i = 0; i < points.Length; i++) points[i] = ((double)reader.ReadHalf(), (double)reader.ReadHalf());
            if (storedKind == kind) return new WaitCurve(kind, seconds, points);
        }

        return null;
    }

    /// <summary>Converts to half precision. Every NaN gets the same bits, as processors differ in the sign of a
    /// computed one.</summary>
    private static Half ToHalf(double seconds) =>
        double.IsNaN(seconds) ? Half.NaN : (Half)Math.Min(seconds, (double)Half.MaxValue);
}
