using System.Runtime.CompilerServices;

namespace FlowSim.Kernel;

/// <summary>An integer distribution, stored as a quantile table with linear interpolation in integers.</summary>
/// <remarks>
/// The table has <see cref="Bins"/> bins of equal probability. The last bin is split into the same number of finer
/// bins, so the top quantile reached is 1 − 1/<see cref="Bins"/>². Draws use no floating point.
/// </remarks>
internal sealed class Quantiles : IEquatable<Quantiles>
{
    /// <summary>The number of probability bins in the table's body, and also in its tail.</summary>
    public const int Bins = 1 << BinBits;

    private const int BinBits = 10;
    private const int FractionBits = 32;

    private readonly long[] body;
    private readonly long[] tail;

    private Quantiles(long[] body, long[] tail)
    {
        this.body = body;
        this.tail = tail;
        IsConstant = body[0] == tail[^1];
    }

    /// <summary>A constant distribution; zero makes the modelled step take no time.</summary>
    public static Quantiles Constant(long value) => Of(_ => value);

    /// <summary>Uniform over a closed range.</summary>
    public static Quantiles Uniform(long low, long high) => Of(p => low + p * (high - low));

    /// <summary>Exponential with the given mean, capped at the top quantile.</summary>
    public static Quantiles Exponential(long mean) => Of(p => -mean * DeterministicMath.Log(1 - p));

    /// <summary>Lognormal with the given median and the standard deviation of its logarithm.</summary>
    public static Quantiles Lognormal(long median, double sigma) => Of(p =>
        p <= 0 ? 0 : median * DeterministicMath.Exp(sigma * DeterministicMath.NormalQuantile(p)));

    /// <summary>The distribution scaled by a factor in millionths, capped at a maximum.</summary>
    public Quantiles Times(long perMillion, long max)
    {
        long Scaled(long value) => (long)Int128.Min((Int128)value * perMillion / 1_000_000, max);
        return new Quantiles(Array.ConvertAll(body, Scaled), Array.ConvertAll(tail, Scaled));
    }

    /// <summary>The distribution with every value divided by a whole number.</summary>
    public Quantiles DividedBy(long divisor) =>
        new(Array.ConvertAll(body, value => value / divisor), Array.ConvertAll(tail, value => value / divisor));

    /// <summary>Any distribution by its quantile function, which must not decrease.</summary>
    /// <param name="quantile">The value at a probability in [0, 1 − 1/Bins²].</param>
    /// <exception cref="ArgumentException">It decreases somewhere.</exception>
    public static Quantiles Of(Func<double, double> quantile)
    {
        double lastBinStart = 1 - 1.0 / Bins;
        long[] body = new long[Bins];
        long[] tail = new long[Bins];
        for (int i = 0; i < Bins; i++)
        {
            body[i] = Round(quantile((double)i / Bins));
            tail[i] = Round(quantile(lastBinStart + (double)i / (Bins * Bins)));
        }

        EnsureNeverFalls([.. body, .. tail]);
        return new Quantiles(body, tail);
    }

    /// <summary>True when every draw gives the same value, so that none need be made.</summary>
    public bool IsConstant { get; }

    /// <summary>The smallest value that can be drawn.</summary>
    public long Min => body[0];

    /// <summary>Maps a 64-bit draw from <see cref="KeyedRandom"/> to a sample.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Value(ulong draw)
    {
        int bin = (int)(draw >> (64 - BinBits));
        return bin < Bins - 1 ? Interpolate(body[bin], body[bin + 1], FractionOf(draw)) : TailValue(draw << BinBits);
    }

    /// <summary>The quantiles of the equal-probability bins, in order, for digests and equality.</summary>
    public ReadOnlySpan<long> Body => body;

    /// <summary>The finer quantiles within the last bin, in order.</summary>
    public ReadOnlySpan<long> Tail => tail;

    public bool Equals(Quantiles? other) =>
        other is not null && Body.SequenceEqual(other.Body) && Tail.SequenceEqual(other.Tail);

    public override bool Equals(object? obj) => Equals(obj as Quantiles);

    public override int GetHashCode() => unchecked((int)(body[Bins / 2] * 31 + tail[^1]));

    private static void EnsureNeverFalls(long[] values)
    {
        for (int i = 1; i < values.Length; i++)
            if (values[i] < values[i - 1])
                throw new ArgumentException("a quantile function never falls", nameof(values));
    }

    private long TailValue(ulong draw)
    {
        int bin = Math.Min((int)(draw >> (64 - BinBits)), Bins - 2);
        return Interpolate(tail[bin], tail[bin + 1], FractionOf(draw));
    }

    /// <summary>A draw's position within its bin, in units of 2^-32: the bits after those that select the
    /// bin.</summary>
    private static ulong FractionOf(ulong draw) => (draw >> (64 - BinBits - FractionBits)) & uint.MaxValue;

    /// <summary>low + (high - low) · fraction / 2^32, multiplied in two halves to avoid overflow.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static long Interpolate(long low, long high, ulong fraction) =>
        unchecked(low + (long)(((ulong)(high - low) >> FractionBits) * fraction
            + ((((ulong)(high - low) & uint.MaxValue) * fraction) >> FractionBits)));

    private static long Round(double value) => (long)Math.Floor(value + 0.5);
}
