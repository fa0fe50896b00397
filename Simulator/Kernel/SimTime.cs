using System.Runtime.CompilerServices;

namespace FlowSim.Kernel;

/// <summary>An instant of simulated time: whole nanoseconds since the start of the run.</summary>
/// <remarks>
/// Epoch target times are whole UNIX seconds in flow-go; a run counts them from its own start, so zero is the
/// start. The default value is that start.
/// </remarks>
public readonly record struct SimTime(long Nanoseconds) : IComparable<SimTime>
{
    /// <summary>The start of every run.</summary>
    public static readonly SimTime Zero;

    /// <summary>The largest instant, later than every event.</summary>
    public static readonly SimTime Never = new(long.MaxValue);

    public static SimTime FromSeconds(long seconds) => new(checked(seconds * SimDuration.NanosecondsPerSecond));

    /// <summary>Seconds since the start of the run, for reports only.</summary>
    public double TotalSeconds => Nanoseconds / 1e9;

    public int CompareTo(SimTime other) => Nanoseconds.CompareTo(other.Nanoseconds);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static SimTime operator +(SimTime at, SimDuration by) =>
        new(SimDuration.Sum(at.Nanoseconds, by.Nanoseconds));

    public static SimTime operator -(SimTime at, SimDuration by) => new(checked(at.Nanoseconds - by.Nanoseconds));
    public static SimDuration operator -(SimTime a, SimTime b) => new(checked(a.Nanoseconds - b.Nanoseconds));
    public static bool operator <(SimTime a, SimTime b) => a.Nanoseconds < b.Nanoseconds;
    public static bool operator >(SimTime a, SimTime b) => a.Nanoseconds > b.Nanoseconds;
    public static bool operator <=(SimTime a, SimTime b) => a.Nanoseconds <= b.Nanoseconds;
    public static bool operator >=(SimTime a, SimTime b) => a.Nanoseconds >= b.Nanoseconds;

    public static SimTime Max(SimTime a, SimTime b) => a > b ? a : b;
    public static SimTime Min(SimTime a, SimTime b) => a < b ? a : b;
}

/// <summary>A length of simulated time: whole nanoseconds, as Go's <c>time.Duration</c>.</summary>
/// <remarks>Durations saturate at the maximum of 292 years: scenarios may draw times from heavy-tailed distributions
/// and multiply them, and no run lasts long enough to tell the difference.</remarks>
public readonly record struct SimDuration(long Nanoseconds) : IComparable<SimDuration>
{
    public const long NanosecondsPerSecond = 1_000_000_000;
    public const long NanosecondsPerMillisecond = 1_000_000;

    public static readonly SimDuration Zero;

    public static SimDuration FromMilliseconds(long ms) => new(checked(ms * NanosecondsPerMillisecond));
    public static SimDuration FromSeconds(long s) => new(checked(s * NanosecondsPerSecond));

    /// <summary>Length in seconds, for reports only.</summary>
    public double TotalSeconds => Nanoseconds / 1e9;

    /// <summary>This duration times a fraction, truncated. Operands below 2^31 cannot overflow, and take a fast
    /// path.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public SimDuration Times(long factor, long divisor = 1) =>
        (Nanoseconds | factor) >> 31 == 0 ? new(unchecked(Nanoseconds * factor) / divisor) : WideTimes(factor, divisor);

    public int CompareTo(SimDuration other) => Nanoseconds.CompareTo(other.Nanoseconds);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static SimDuration operator +(SimDuration a, SimDuration b) => new(Sum(a.Nanoseconds, b.Nanoseconds));
    public static SimDuration operator -(SimDuration a, SimDuration b) => new(checked(a.Nanoseconds - b.Nanoseconds));
    public static bool operator <(SimDuration a, SimDuration b) => a.Nanoseconds < b.Nanoseconds;
    public static bool operator >(SimDuration a, SimDuration b) => a.Nanoseconds > b.Nanoseconds;
    public static bool operator <=(SimDuration a, SimDuration b) => a.Nanoseconds <= b.Nanoseconds;
    public static bool operator >=(SimDuration a, SimDuration b) => a.Nanoseconds >= b.Nanoseconds;

    public static SimDuration Min(SimDuration a, SimDuration b) => a < b ? a : b;
    public static SimDuration Max(SimDuration a, SimDuration b) => a > b ? a : b;

    /// <summary>Saturating addition.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static long Sum(long a, long b) => a > 0 && b > long.MaxValue - a ? long.MaxValue : checked(a + b);

    private SimDuration WideTimes(long factor, long divisor)
    {
        bool isSmall = Math.BigMul(Nanoseconds, factor, out long product) == 0 && product >= 0;
        return new(isSmall
            ? product / divisor
            : (long)Int128.Min(long.MaxValue, (Int128)Nanoseconds * factor / divisor));
    }
}
