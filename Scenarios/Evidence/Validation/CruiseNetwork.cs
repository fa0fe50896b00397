using FlowSim.Byzantine;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>The setup of the plots that flow-go's authors published for the block-time controller (cruise control):
/// 483,000 views a week, views of 0.47 to 2.01 s. The plots show the controller's error, the seconds by which the epoch
/// is projected to end late.</summary>
/// <remarks>
/// The view duration limits come from flow-go's regression test (block_time_controller_test.go); the plots state none.
/// The plots start in steady state, while a run publishes its first blocks immediately, so 500 views are skipped.
/// </remarks>
internal static class CruiseNetwork
{
    /// <summary>The simulated view that corresponds to view 0 of the plots.</summary>
    public const ulong FirstPlottedView = 500;

    /// <summary>The target view time τ0, in seconds.</summary>
    public const double TargetViewSeconds = 604_800.0 / 483_000;

    public const double MinViewSeconds = 0.47;

    public const double TimeoutSeconds = 2.5;

    public const string SetupText =
        "τ0 = 1.252 s, KP 2, KD 3, N_ewma 5, N_itg 50, view duration limits 0.47 to 2.01 s, timeout 2.5 s. The "
        + "published plots do not state the limits; these are from flow-go's regression test. Views are numbered after "
        + "a warm-up of 500.";

    /// <summary>The fault-free run; the caller adds disturbances.</summary>
    public static RunSpec Build(int nodes, ulong seed, ulong views, double ki)
    {
        EpochTiming week = new(FirstView: default, FinalView: new View(482_999), TargetDurationSeconds: 604_800,
            TargetEndTimeSeconds: 604_800);
        RunSpec spec = IdealNetwork.Build(nodes, seed, FirstPlottedView + views, week);
        return spec with
        {
            Parameters = new Parameters(
                spec.Parameters.Pacemaker with { MinTimeout = SimDuration.FromMilliseconds(2_500) },
                spec.Parameters.CruiseControl with
                {
                    Ki = ki,
                    MinViewDuration = SimDuration.FromMilliseconds(470),
                    MaxViewDuration = SimDuration.FromMilliseconds(2_010),
                }),
        };
    }

    /// <summary>Simulates a run in which some views are stretched.</summary>
    /// <param name="stretches">Views, numbered as in the plot, and their durations.</param>
    /// <param name="node">The node whose controller is observed.</param>
    public static ErrorCurve Run(RunSpec spec, IReadOnlyList<(ulong View, long Milliseconds)> stretches, int node)
    {
        var minDurationByView = stretches.ToDictionary(
            stretch => FirstPlottedView + stretch.View,
            stretch => SimDuration.FromMilliseconds(stretch.Milliseconds));
        var curve = new ErrorCurve(node);
        TestHooks stretched = TestHooks.Default with
        {
            MakeCore = start => new StretchedViews(new Replica(start), minDurationByView),
        };
        Simulation.Run(spec, [curve], stretched);
        return curve;
    }
}

/// <summary>Wraps an honest replica, and delays its proposals so that given views last a scripted time.</summary>
/// <remarks>
/// A view lasts from one block's publication to the next, so the next view's leader applies the delay.
/// </remarks>
/// <param name="minDurationByView">Views and their minimum durations.</param>
internal sealed class StretchedViews(ICore honest, IReadOnlyDictionary<ulong, SimDuration> minDurationByView)
    : ByzantineCore(honest)
{
    private View newestView;
    private SimTime newestViewAt;

    protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into)
    {
        if (effect.Payload is Notice.Incorporated(var block) && block.View > newestView)
            (newestView, newestViewAt) = (block.View, now);
        if (effect.Kind == EffectKind.Publish
            && minDurationByView.TryGetValue(newestView.Value, out SimDuration length))
            into.Add(effect with { At = SimTime.Max(effect.At, newestViewAt + length) });
        else
            into.Add(effect);
    }
}

/// <summary>The controller's error at one node, view by view.</summary>
internal sealed class ErrorCurve(int node) : IProbe
{
    private readonly List<(ulong View, double Error)> points = [];

    public void On(in TraceEvent entry)
    {
        if (entry.Node.Index == node && entry.Notice is Notice.ControllerUpdated { Observation: var observed })
            points.Add((observed.View.Value, observed.ErrorSeconds));
    }

    public double Max(ulong from, ulong to) => Extreme(from, to, Math.Max);

    public double Min(ulong from, ulong to) => Extreme(from, to, Math.Min);

    /// <summary>
    /// The first view, starting at <c>from</c>, whose error satisfies the predicate; the last view if none does.
    /// </summary>
    public ulong First(ulong from, Predicate<double> matches) =>
        points.FirstOrDefault(point => point.View >= from && matches(point.Error), points[^1]).View;

    /// <summary>Share of views in a range whose error satisfies the predicate.</summary>
    public double Share(ulong from, ulong to, Predicate<double> matches)
    {
        List<(ulong View, double Error)> inside = points.FindAll(point => point.View >= from && point.View <= to);
        return (double)inside.FindAll(point => matches(point.Error)).Count / inside.Count;
    }

    private double Extreme(ulong from, ulong to, Func<double, double, double> pick)
    {
        double extreme = double.NaN;
        foreach ((ulong view, double error) in points)
        {
            if (view < from || view > to) continue;
            extreme = double.IsNaN(extreme) ? error : pick(extreme, error);
        }

        return extreme;
    }
}
