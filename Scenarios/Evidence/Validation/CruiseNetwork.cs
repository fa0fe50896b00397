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

/// <summary>Cruise control after two long views, without noise (figure 030) and with it (figure 028).</summary>
internal sealed class CruiseDisturbance : IPublishedFigures
{
    private const string Figure030 = "cruise-control figure 030";
    private const string Figure028 = "cruise-control figure 028";
    private const string WhyPeak = "the peak is the sum of the two stretches, which were read from the same plot";
    private const int Seeds = 20;

    /// <summary>The gain KI of the published plots, and flow-go's default.</summary>
    private const double PublishedKi = 0.06, DefaultKi = 0.6;

    private const ulong FirstResponseView = CruiseNetwork.FirstPlottedView + 27;
    private const ulong LastResponseView = CruiseNetwork.FirstPlottedView + 60;

    private static readonly (ulong View, long Milliseconds)[] Stretches =
        [(27, 1_510), (28, 2_480), (69, 1_330), (80, 1_365)];

    public string Id => "cruise-disturbance";

    public string Title => "Cruise controller response to two long views";

    public ReferenceKind ReferenceKind => ReferenceKind.Authors;

    public string Setup =>
        $"Seven replicas without network latency. {CruiseNetwork.SetupText} Leaders stretch view 27 to 1.51 s, 28 to "
        + "2.48 s, 69 to 1.33 s and 80 to 1.365 s. With noise: message delays are uniform from 0 to 200 ms; 20 seeds; "
        + "one node's error. Invariant checks are off, as the leaders deliberately ignore the controller.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        RunSpec[] specs = [.. Enumerable.Range(1, Seeds)
            .Select(seed => CruiseNetwork.Build(nodes: 7, (ulong)seed, views: 400, PublishedKi) with
            {
                Network = IdealNetwork.Latency(p => p * 200 * SimDuration.NanosecondsPerMillisecond),
            })];
        Func<Swing[]> noisy = queue.Schedule(specs, spec => Swing.Of(CruiseNetwork.Run(spec, Stretches, node: 0)));
        return () => new FamilyResult(
            [.. CompareWithoutNoise(PublishedKi), .. CompareWithNoise(noisy()), .. CompareWithoutNoise(DefaultKi)], []);
    }

    private static IEnumerable<ValidationResult> CompareWithoutNoise(double ki)
    {
        bool hasPublishedGain = ki == PublishedKi;
        string kiText = ki.ToString("0.##", CultureInfo.InvariantCulture);
        string explanation = hasPublishedGain
            ? ""
            : "the published plot used KI 0.06; flow-go's default of 0.6 overshoots more, so flow-go's plots do not "
                + "show its default controller";
        RunSpec spec = CruiseNetwork.Build(nodes: 7, seed: 1, views: 200, ki);
        ErrorCurve curve = CruiseNetwork.Run(spec, Stretches, node: 0);
        yield return ValidationResult.Exact(
            new Target($"030-peak-KI{kiText}", $"largest error, KI {kiText}, s", Figure030, Expected: 1.49,
                Margin: 0.05),
            curve.Max(FirstResponseView, LastResponseView))
            .NotIndependent(WhyPeak);
        yield return ValidationResult.Exact(
            new Target($"030-undershoot-KI{kiText}", $"smallest error, KI {kiText}, s", Figure030, Expected: -0.58,
                Margin: 0.06),
            curve.Min(FirstResponseView, LastResponseView), explanation);
    }

    private static IEnumerable<ValidationResult> CompareWithNoise(Swing[] responses)
    {
        yield return ValidationResult.Of(new Target("028-peak", "largest error, s", Figure028, Expected: 1.5,
            Margin: 0.2),
            [.. responses.Select(run => run.Peak)],
            "noise raises the peak, and the published plot does not state its noise level").NotIndependent(WhyPeak);
        yield return ValidationResult.Of(
            new Target("028-undershoot", "smallest error after it, s", Figure028, Expected: -0.6, Margin: 0.2),
            [.. responses.Select(run => run.Undershoot)]);
        yield return ValidationResult.Of(
            new Target("028-steady", "share of views 100 to 390 with an error beyond 0.2 s", Figure028, Expected: 0,
                Margin: 0.1),
            [.. responses.Select(run => run.Unsteady)]);
    }

    /// <summary>The largest and smallest error after the long views, in seconds, and the share of later views whose
    /// error exceeds 0.2 s.</summary>
    internal sealed record Swing(double Peak, double Undershoot, double Unsteady)
    {
        public static Swing Of(ErrorCurve curve) => new(curve.Max(FirstResponseView, LastResponseView),
            curve.Min(FirstResponseView, LastResponseView),
            curve.Share(CruiseNetwork.FirstPlottedView + 100, CruiseNetwork.FirstPlottedView
                + 390, error => error is > 0.2 or < -0.2));
    }
}
