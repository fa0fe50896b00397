using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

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
