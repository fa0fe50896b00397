using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>The impact of offline nodes, compared with closed forms for independently offline leaders.</summary>
internal sealed class OfflineLeaders : IPublishedFigures
{
    private const int Nodes = 20;
    private const ulong Views = 3_000;
    private const int Seeds = 20;

    /// <summary>The equivalence margin where the expected value is zero.</summary>
    private const double MinMargin = 0.001;

    private static readonly int[] OfflineCounts = [0, 1, 2, 3, 4];

    public string Id => "offline-leaders";

    public string Title => "View time, block rate, finality and timeouts with offline nodes";

    public ReferenceKind ReferenceKind => ReferenceKind.Mathematics;

    public string Setup =>
        "20 nodes of equal weight without latency or processing time, a fixed 800 ms per view (both controller limits) "
        + "and a constant timeout of 1,045 ms; 20 seeds of 3,000 views. A view fails if its leader or the next leader "
        + "is offline. Reference values are the rows LDR, flow-cc of `Scenarios/Data/closed-forms.csv` in FlowSim's "
        + "source code.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        (int Offline, Func<Observed[]> Runs)[] cases =
            [.. OfflineCounts.Select(offline => (offline, ScheduleRuns(queue, offline)))];
        return () => new FamilyResult([.. cases.SelectMany(entry => Compare(entry.Offline, entry.Runs()))], []);
    }

    private static Func<Observed[]> ScheduleRuns(ValidationQueue queue, int offline)
    {
        RunSpec[] specs = [.. Enumerable.Range(1, Seeds).Select(seed => Spec((ulong)seed, offline))];
        return queue.Schedule(specs, spec =>
        {
            var observer = new RunObserver(new RunKey("", "", spec.Seed), spec, ValidationQueue.WarmupViews);
            var finality = new FirstFinality();
            queue.Run(spec, new BothProbes(observer, finality));
            Measurement measured = observer.Measure();
            return new Observed(
                Value(measured, ViewTimes.Mean), Value(measured, BlockRate.Rate),
                finality.Mean, Value(measured, ViewTimes.LeftByTc));
        });
    }

    private static IEnumerable<ValidationResult> Compare(int offline, Observed[] results)
    {
        string offlineShare = ((double)offline / Nodes).ToString("0.##", CultureInfo.InvariantCulture);
        yield return CreateResult("VIEW", "mean view time, s", offlineShare, 0.005,
            results.Select(run => run.ViewTime));
        yield return CreateResult("RATE", "finalized blocks per second", offlineShare, 0.01,
            results.Select(run => run.BlockRate));
        yield return CreateResult("FIN", "publication to finality, s", offlineShare, 0.02,
            results.Select(run => run.Finality));
        yield return CreateResult("TO1000", "views left by TC, per 1000", offlineShare, 0.05,
            results.Select(run => run.Timeouts));
    }

    private static ValidationResult CreateResult(string kind, string description, string offlineShare,
        double relativeMargin, IEnumerable<double> runs)
    {
        string id = $"LDR-{kind}-flow-cc-{offlineShare}";
        double expected = ClosedForms.Value(id);
        var target = new Target(id, $"{description}, {offlineShare} offline", "closed form", expected,
            Math.Max(MinMargin, relativeMargin * expected), Decimals: 4);
        return ValidationResult.Of(target, [.. runs]);
    }

    private static double Value(Measurement measured, MetricDefinition metric) =>
        measured[metric.Name] ?? throw new InvalidOperationException($"{metric.Name} was not measured");

    private static RunSpec Spec(ulong seed, int offline)
    {
        // The epoch outlasts the run, so that its end has no effect.
        const ulong EpochViews = 10 * Views;
        const ulong EpochSeconds = EpochViews * 4 / 5;
        RunSpec spec = IdealNetwork.Build(Nodes, seed, Views,
            new EpochTiming(FirstView: default, new View(EpochViews - 1), EpochSeconds, EpochSeconds));
        SimDuration viewTime = SimDuration.FromMilliseconds(800);
        return spec with
        {
            Parameters = new Parameters(
                // The timeout never backs off.
                spec.Parameters.Pacemaker with { HappyPathMaxRoundFailures = 1_000_000 },
                spec.Parameters.CruiseControl with { MinViewDuration = viewTime, MaxViewDuration = viewTime }),
            NodeFaults = offline == 0 ? [] : [IdealNetwork.KeepOffline(Nodes, offline)],
        };
    }

    internal sealed record Observed(double ViewTime, double BlockRate, double Finality, double Timeouts);

    private sealed class BothProbes(IProbe first, IProbe second) : IProbe
    {
        public void On(in TraceEvent entry)
        {
            first.On(entry);
            second.On(entry);
        }

        public void End(SimTime at)
        {
            first.End(at);
            second.End(at);
        }
    }
}
