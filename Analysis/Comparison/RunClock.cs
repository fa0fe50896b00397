using System.Runtime.CompilerServices;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>Converts the times of one compressed run to real ones. No other type converts a timestamp.</summary>
/// <remarks>
/// Operators' schedules are compressed evenly, so most times are multiplied by the factor. The protocol is not: a stall
/// takes its real length, and the blocks around an upgrade height may run in real time. After such a period the clock
/// jumps to the operators' schedule again, so that it shifts no later event. The result is a piecewise linear map from
/// simulated to real time, through points called knots.
/// </remarks>
internal sealed class RunClock
{
    /// <summary>A time within this many seconds of the schedule is on it, apart from rounding.</summary>
    private const double RoundingSeconds = 1e-4;

    private static readonly ConditionalWeakTable<Measurement, RunClock> Clocks = [];

    private readonly List<Knot> knots = [default];

    /// <param name="periods">The periods that do not scale with the factor, each with its real seconds.</param>
    /// <param name="activation">A time that stays on the operators' schedule, even within a period.</param>
    public RunClock(int factor, IReadOnlyList<(Outage During, double Real)> periods, SimTime? activation = null)
    {
        Factor = factor;
        foreach (Outage merged in Outage.Union(periods.Select(period => period.During)))
        {
            (double from, double until) = (merged.From.TotalSeconds, merged.Until!.Value.TotalSeconds);
            Knot[] periodKnots = StretchedKnots([.. periods.Where(period => period.During.From >= merged.From
                && period.During.Until <= merged.Until)]);
            double anchor = activation?.TotalSeconds is { } at && from <= at && at <= until ? at : from;
            ReturnToSchedule(from);
            // Put the anchor on the schedule, unless the clock would then run backwards.
            double shift =
                Math.Max(anchor * factor - Interpolate(periodKnots, anchor), knots[^1].Real - periodKnots[0].Real);
            knots.AddRange(periodKnots.Select(knot => knot with { Real = knot.Real + shift }));
            ReturnToSchedule(until);
        }

        // A last knot on the schedule gives the slope for all later times.
        ReturnToSchedule(knots[^1].Real / factor + 1);

        // Adds a knot on the schedule at a simulated time. A clock that is ahead of the schedule waits for it.
        void ReturnToSchedule(double at)
        {
            (double lastSimulated, double real) = knots[^1];
            if (lastSimulated < real / factor && real / factor < at) knots.Add(new Knot(real / factor, real));
            knots.Add(new Knot(at, Math.Max(at * factor, real)));
        }
    }

    public int Factor { get; }

    /// <summary>The clock is linear between these points, and beyond the last two. Two at one time are a jump.
    /// </summary>
    public IReadOnlyList<Knot> Knots => knots;

    /// <summary>A run's clock; null without time compression.</summary>
    public static RunClock? Of(Measurement run) => run.Clock is null ? null : Clocks.GetValue(run, Build);

    /// <summary>The real time of an event in a run.</summary>
    public static SimTime RealTime(Measurement run, SimTime simulated) => Of(run)?.Real(simulated) ?? simulated;

    /// <summary>The real time of something that is planned for all runs, such as the divergence window.</summary>
    public static SimTime OnSchedule(SimTime simulated, int factor) =>
        SimTime.Zero + (simulated - SimTime.Zero).Times(factor);

    /// <summary>The real seconds since the start of the run.</summary>
    public double Real(double simulated) => Interpolate(knots, simulated);

    public SimTime Real(SimTime simulated)
    {
        SimTime scheduled = OnSchedule(simulated, Factor);
        double seconds = Real(simulated.TotalSeconds);
        if (Math.Abs(seconds - scheduled.TotalSeconds) < RoundingSeconds) return scheduled;
        return new SimTime((long)Math.Round(seconds * SimDuration.NanosecondsPerSecond));
    }

    private static RunClock Build(Measurement run)
    {
        List<(Outage, double)> periods = [];
        foreach (Disruption disruption in run.Disruptions ?? [])
        {
            if (!disruption.HasLength || disruption.During.Until is not { } until) continue;
            periods.Add((disruption.During, RealLengths.Compute(run, disruption).Seconds.Value));
            // The time that compression took out of the stall belongs to the operators' waits.
            periods.AddRange(from wait in run.Health?.OperatorWaits ?? []
                             where wait.Effect is not WaitEffect.BacksOff
                                 && wait.Affects(disruption.Stage, disruption.During)
                             let stall = new Stall(disruption.Stage, wait.From, wait.Until - wait.From, IsOpen: false)
                             select (wait.During, RealLengths.Compute(run, stall).Seconds.Value));
            // What the end of a stall sets off follows at once, so the next seconds are not stretched.
            periods.Add(InRealTime(until, until + StageGaps.Tolerance));
        }

        RealTimeBlocks? blocks = run.Health?.RealTimeBlocks;
        if (blocks is not null) periods.Add(InRealTime(blocks.From, blocks.Until));
        return new RunClock(run.Clock!.Factor, periods, blocks?.Activation);

        static (Outage, double) InRealTime(SimTime from, SimTime until) =>
            (new Outage(from, until), (until - from).TotalSeconds);
    }

    private static double Interpolate(IReadOnlyList<Knot> points, double at)
    {
        int next = Math.Clamp(points.Count(knot => knot.Simulated <= at), 1, Math.Max(1, points.Count - 1));
        (Knot from, Knot to) = (points[next - 1], points[Math.Min(next, points.Count - 1)]);
        return to.Simulated == from.Simulated ? to.Real
            : from.Real + (to.Real - from.Real) * (at - from.Simulated) / (to.Simulated - from.Simulated);
    }

    /// <summary>Knots that give overlapping periods their real lengths. The shortest are stretched first, as one wait
    /// may lie within several stalls.</summary>
    private static Knot[] StretchedKnots((Outage During, double Real)[] periods)
    {
        (double From, double Until, double Real)[] spans =
            [.. periods.Select(
                period => (period.During.From.TotalSeconds, period.During.Until!.Value.TotalSeconds, period.Real))];
        Knot[] points = [.. spans.SelectMany(span => (double[])[span.From, span.Until]).Distinct().Order()
            .Select(at => new Knot(at, at))];
        foreach ((double from, double until, double real) in spans.OrderBy(span => span.Until - span.From))
        {
            (double start, double end) = (Interpolate(points, from), Interpolate(points, until));
            // Skip a period that is empty, or that shorter periods have already stretched to its real length.
            if (end == start || real <= end - start) continue;
            // Knots within the period move in proportion, and later ones by the whole extra time.
            double extra = real - (end - start);
            points = [.. points.Select(knot =>
                knot with { Real = knot.Real + extra * Math.Clamp((knot.Real - start) / (end - start), 0, 1) })];
        }

        return points;
    }

    /// <summary>A simulated time and the real one, in seconds.</summary>
    internal readonly record struct Knot(double Simulated, double Real);
}
