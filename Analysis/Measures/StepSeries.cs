using System.IO;

namespace FlowSim.Analysis.Measures;

/// <summary>An integer over time, such as the finalized height. It starts at 0, and each change is a step. A series
/// that outgrows its capacity is downsampled, but keeps its stalls exact.</summary>
internal sealed class StepSeries(int capacity = ViewSeriesBuilder.DefaultCapacity)
{
    /// <summary>A longer gap between two steps is a stall.</summary>
    public const long StallMilliseconds = StallLimits.ToleranceMilliseconds;

    /// <summary>Finds no two steps equal, so that a search ends after the last step of a millisecond.</summary>
    private static readonly Comparer<Step> UpToOrAfter =
        Comparer<Step>.Create((step, sought) => step.At <= sought.At ? -1 : 1);

    private readonly List<Step> steps = [];

    public IReadOnlyList<Step> Steps => steps;

    /// <summary>The series is exact at multiples of this many milliseconds.</summary>
    public long Resolution { get; private set; } = 1;

    public long LastValue => steps.Count == 0 ? 0 : steps[^1].Value;

    /// <summary>Rounds up, so that at a whole millisecond exactly the events up to then have happened.</summary>
    public static long ToMilliseconds(SimTime at) => at.Nanoseconds / 1_000_000 + Math.Sign(at.Nanoseconds % 1_000_000);

    public static SimTime FromMilliseconds(long milliseconds) => new(milliseconds * 1_000_000);

    public void Add(SimTime at, long value)
    {
        long now = ToMilliseconds(at);
        long previousAt = steps.Count == 0 ? 0 : steps[^1].At;
        Append(new Step(now, value, EndsStall: now - previousAt > StallMilliseconds));
        if (steps.Count <= capacity) return;
        Step[] previousSteps = [.. steps];
        // Both ends of a stall are kept, and may fill at most a quarter of the capacity. The new resolution lets the
        // other steps fill at most half.
        capacity = Math.Max(capacity, 8 * previousSteps.Count(step => step.EndsStall));
        while (Resolution * capacity < 2 * now) Resolution *= 2;
        steps.Clear();
        foreach (Step step in previousSteps) Append(step);
    }

    public long At(SimTime at) => CountUpTo(at) is > 0 and var count ? steps[count - 1].Value : 0;

    /// <summary>For a series that counts up, the first value that it reaches after a time. It is interpolated if the
    /// series is downsampled.</summary>
    public long NextValueAfter(SimTime at)
    {
        int next = CountUpTo(at);
        if (next == 0 || next == steps.Count) return At(at) + 1;
        (Step from, Step to) = (steps[next - 1], steps[next]);
        return from.Value + 1 + (to.Value - from.Value) * (ToMilliseconds(at) - from.At) / (to.At - from.At);
    }

    public IEnumerable<Outage> Stalls(SimTime end)
    {
        long last = 0;
        foreach (Step step in steps)
        {
            if (step.EndsStall) yield return new Outage(FromMilliseconds(last), FromMilliseconds(step.At));
            last = step.At;
        }

        if (ToMilliseconds(end) - last > StallMilliseconds) yield return new Outage(FromMilliseconds(last), null);
    }

    /// <summary>Writes the differences between steps. A time's lowest bit says whether it ends a stall, and values are
    /// in zigzag encoding.</summary>
    public void Write(BinaryWriter bytes)
    {
        bytes.Write7BitEncodedInt64(Resolution);
        bytes.Write7BitEncodedInt(steps.Count);
        Step last = default;
        foreach (Step step in steps)
        {
            long change = step.Value - last.Value;
            bytes.Write7BitEncodedInt64(2 * (step.At - last.At) + (step.EndsStall ? 1 : 0));
            bytes.Write7BitEncodedInt64((change << 1) ^ (change >> 63));
            last = step;
        }
    }

    public void Read(BinaryReader bytes)
    {
        Resolution = bytes.Read7BitEncodedInt64();
        Step last = default;
        for (int remaining = bytes.Read7BitEncodedInt(); remaining > 0; remaining--)
        {
            (long packedTime, long change) = (bytes.Read7BitEncodedInt64(), bytes.Read7BitEncodedInt64());
            long signedChange = (change >> 1) ^ -(change & 1);
            last = new Step(last.At + packedTime / 2, last.Value + signedChange, EndsStall: packedTime % 2 == 1);
            steps.Add(last);
        }
    }

    private int CountUpTo(SimTime at) => ~steps.BinarySearch(new Step(ToMilliseconds(at), 0, false), UpToOrAfter);

    private void Append(Step step)
    {
        // Steps in one interval of the resolution are merged, unless one of them ends a stall.
        bool replacesLast = steps is [.., { EndsStall: false } last] && !step.EndsStall
            && (last.At + Resolution - 1) / Resolution == (step.At + Resolution - 1) / Resolution;
        if (replacesLast) steps[^1] = step;
        else steps.Add(step);
    }

    /// <summary>A value, from a time in milliseconds on.</summary>
    internal readonly record struct Step(long At, long Value, bool EndsStall);
}
