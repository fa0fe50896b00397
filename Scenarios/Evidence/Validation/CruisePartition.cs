using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares the block-time controller's response to a 100 s stall, with some leaders offline, with figure 000
/// of flow-go's authors. The controller's error is the seconds by which the epoch is projected to end late. It peaks
/// after the stall, crosses zero, and undershoots.</summary>
internal sealed class CruisePartition : IPublishedFigures
{
    private const string Source = "cruise-control figure 000";
    private const int Nodes = 94;
    private const int Seeds = 10;
    private const ulong PublishedStallView = 38;
    private const double PublishedCrossingView = 535;

    /// <summary>
    /// The mean view time during recovery in the published plot, where the network makes up a 100 s delay by the time
    /// that the controller's error crosses zero.
    /// </summary>
    private const double RecoveryViewTime =
        CruiseNetwork.TargetViewSeconds - 100 / (PublishedCrossingView - PublishedStallView);

    /// <summary>The share of views that must time out to give that mean, if all others are as short as
    /// possible.</summary>
    private static readonly double FailedViewShare =
        (RecoveryViewTime - CruiseNetwork.MinViewSeconds)
            / (CruiseNetwork.TimeoutSeconds - CruiseNetwork.MinViewSeconds);

    /// <summary>
    /// The number of offline nodes that this share implies, as a view fails if its leader or the next one is offline.
    /// It is rounded down, as backoff makes failed views longer than the formula assumes.
    /// </summary>
    private static readonly int OfflineNodes = (int)(Nodes * (1 - Math.Sqrt(1 - FailedViewShare)));

    public string Id => "cruise-partition";

    public string Title => "Cruise controller response to a 100 s stall";

    public ReferenceKind ReferenceKind => ReferenceKind.Authors;

    public string Setup => string.Create(CultureInfo.InvariantCulture,
        $"94 replicas without latency. {CruiseNetwork.SetupText} All pause for 100 s. "
        + $"The share of offline nodes is not ")
        + string.Create(CultureInfo.InvariantCulture,
            $"stated; the published recovery rate "
            + $"({100 / (PublishedCrossingView - PublishedStallView):F3} s per view) ")
        + string.Create(CultureInfo.InvariantCulture,
            $"implies {100 * FailedViewShare:F1} % failed views, or {OfflineNodes} of 94 nodes. 10 seeds.");

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<Rebound[]> publishedGainRuns = ScheduleRuns(queue, ki: 0.06);
        Func<Rebound[]> defaultGainRuns = ScheduleRuns(queue, ki: 0.6);
        return () =>
            new FamilyResult([.. Compare(publishedGainRuns(), ki: 0.06), .. Compare(defaultGainRuns(), ki: 0.6)], []);
    }

    private static Func<Rebound[]> ScheduleRuns(ValidationQueue queue, double ki)
    {
        RunSpec[] specs = [.. Enumerable.Range(1, Seeds).Select(seed => Spec((ulong)seed, ki))];
        return queue.Schedule(specs, spec =>
        {
            var curve = new ErrorCurve(Nodes - 1);
            queue.Run(spec, curve);
            return Rebound.Of(curve);
        });
    }

    private static IEnumerable<ValidationResult> Compare(Rebound[] responses, double ki)
    {
        string kiText = ki.ToString("0.##", CultureInfo.InvariantCulture);
        bool hasPublishedGain = ki < 0.1;
        string explanation = (hasPublishedGain ? "" : "the plot used KI 0.06, while flow-go's default is 0.6; ")
            + "the published plot shows one run, and failed views make runs differ by many seconds";
        yield return ValidationResult.Of(
            new Target($"000-peak-KI{kiText}", $"largest error, KI {kiText}, s", Source, Expected: 100, Margin: 5,
                Decimals: 1),
            [.. responses.Select(run => run.Peak)],
            "the published plot starts with zero error; here nodes are offline from the start, so there is an error "
            + "before the stall, and both the stalled view and the next one fail");
        ValidationResult crossing = ValidationResult.Of(
            new Target($"000-crossing-KI{kiText}", $"view in which the error crosses zero, KI {kiText}", Source,
                PublishedCrossingView, Margin: 50, Decimals: 0), [.. responses.Select(run => run.Crossing)]);
        yield return crossing.AsFit("the number of offline nodes is fitted on the published crossing");
        yield return ValidationResult.Of(
            new Target($"000-undershoot-KI{kiText}", $"smallest error after it, KI {kiText}, s", Source, Expected: -9,
                Margin: 3, Decimals: 1),
            [.. responses.Select(run => run.Undershoot)], explanation);
    }

    private static RunSpec Spec(ulong seed, double ki)
    {
        RunSpec spec = CruiseNetwork.Build(Nodes, seed, views: 900, ki);
        SimTime start = SimTime.FromSeconds(
            (long)(CruiseNetwork.TargetViewSeconds * (CruiseNetwork.FirstPlottedView + PublishedStallView)));
        return spec with
        {
            NodeFaults =
            [
                IdealNetwork.KeepOffline(Nodes, OfflineNodes),
                new NodeFault.Pause(new Window(start, start + SimDuration.FromSeconds(100)),
                    new NodeSet(Nodes, Enumerable.Range(0, Nodes))),
            ],
        };
    }

    /// <summary>The largest error, the view (numbered as in the plot) in which it crosses zero, and the smallest error
    /// in the next 100 views.</summary>
    internal sealed record Rebound(double Peak, double Crossing, double Undershoot)
    {
        public static Rebound Of(ErrorCurve curve)
        {
            // An error of half the stall's length marks the stall.
            ulong start = curve.First(CruiseNetwork.FirstPlottedView, error => error > 50);
            ulong crossing = curve.First(start, error => error < 0);
            return new Rebound(curve.Max(start, crossing), crossing - start + PublishedStallView,
                curve.Min(crossing, crossing + 100));
        }
    }
}
