using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares the execution pause of a height-coordinated upgrade with mainnet's recorded pauses. It simulates
/// four procedures: a node either loads its state in process or connects to a ledger service, and restarts either at
/// once or by hand. The <c>Why</c> constants say why each comparison is no independent evidence.</summary>
internal sealed class CoordinatedPause : IPublishedFigures
{
    private const string SourcePrefix = "agendas of onflow/flow, mean of ";
    public const double SecondsPerMinute = 60;

    /// <summary>
    /// The equivalence margin for upgrades with a ledger service, in minutes. It is half of mainnet's recorded pause,
    /// which is rounded to seconds and always the same.
    /// </summary>
    private const double ServiceMarginMinutes = 0.065;

    /// <summary>The closed form's equivalence margin, in minutes: 10 % of the median operator delay.</summary>
    private const double ClosedFormMarginMinutes = 0.5;

    public string Id => "hcu-pause";

    public string Title => "Execution pause during a height-coordinated upgrade";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profile mainnet-2025 with gossip, its 7 execution nodes and just enough other nodes to produce a block "
        + "every 0.8 s; 20 seeds, or 60 with the ledger service (`Validation/hcu-pause.yaml` in FlowSim's source "
        + "code). Every execution node stops at the height on the old image and restarts on the new one, either *at "
        + "once* or *by hand*, after FlowSim's default operator delay (an assumption: lognormal, median 5 min, sigma "
        + "0.6). Loading the state takes 10 min, connecting to a ledger service 8 s. The margins are the standard "
        + "deviation of the recorded pauses, half of the recorded 0.13 min, and 10 % of the median operator delay "
        + "for the closed form; they were fixed after one seed of three variants had been seen.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<double[]> loadByHand = Minutes(queue, "in-process-by-hand");
        Func<double[]> loadAtOnce = Minutes(queue, "in-process-at-once");
        Func<double[]> serviceByHand = Minutes(queue, "service-by-hand");
        Func<double[]> serviceAtOnce = Minutes(queue, "service-at-once");
        return () => Compare(
            new Swap("in-process-by-hand", RecordedPauses.InProcess, loadByHand(), LoadMinutes, IsByHand: true),
            new Swap("in-process-at-once", RecordedPauses.InProcess, loadAtOnce(), LoadMinutes, IsByHand: false),
            new Swap("service-by-hand", RecordedPauses.Service, serviceByHand(), ConnectMinutes, IsByHand: true),
            new Swap("service-at-once", RecordedPauses.Service, serviceAtOnce(), ConnectMinutes, IsByHand: false));
    }

    /// <summary>Schedules a scenario of hcu-pause.yaml; the result gives its pauses by seed, in minutes.</summary>
    public static Func<double[]> Minutes(ValidationQueue queue, string scenario)
    {
        IEnumerable<PlannedRun> planned = Plan
            .Of(ScenarioFile.Of("hcu-pause", EmbeddedFile.Read("hcu-pause.yaml").Text))
            .Where(run => run.Scenario.Name == scenario);
        Func<double[]> seconds = queue.Schedule([.. planned.Select(run => run.Spec)],
            measured => RunFigures.Of(measured)[ExecutionPauses.Pause]);
        return () => [.. seconds().Select(pause => pause / SecondsPerMinute)];
    }

    private static FamilyResult Compare(Swap loadByHand, Swap loadAtOnce, Swap serviceByHand, Swap serviceAtOnce)
    {
        ValidationResult[] findings =
        [
            CreateResult(loadByHand).AsUnlike(WhyLoadByHand),
            CreateResult(loadAtOnce).NotIndependent(WhyLoadAtOnce),
            CreateResult(serviceByHand).AsUnlike(WhyServiceByHand),
            CreateResult(serviceAtOnce).AsFit(WhyServiceAtOnce),
            ValidationResult.Of(
                new Target("pause-by-hand-more", "manual minus automatic restart, with the service, paired, min",
                    "closed form HCU-RETURN-7", SecondShortestDelay(nodes: 7), ClosedFormMarginMinutes),
                PairedDifferences(serviceByHand, serviceAtOnce)) with
            {
                ReferenceOverride = ReferenceKind.Mathematics,
            },
        ];
        return new FamilyResult(findings, Notes([loadByHand, loadAtOnce, serviceByHand, serviceAtOnce]));
    }

    /// <summary>Minutes that a restarted node takes to load its state.</summary>
    private const double LoadMinutes = 10;

    /// <summary>Minutes that a restarted node takes to connect to its ledger service.</summary>
    private const double ConnectMinutes = 8 / SecondsPerMinute;

    private const string WhyLoadByHand =
        "the default operator delay does not describe these upgrades: mainnet's execution node operators join a call "
        + "for them (working group, 2025-02-27). The 10 min of loading date from 2026, and 19 of the 22 recorded "
        + "pauses are shorter than that";

    private const string WhyLoadAtOnce =
        "the 10 min of loading are the maintainers' own summary of these pauses (flow-go issue 8308)";

    private const string WhyServiceByHand =
        "a pause of 8 s rules out the default operator delay: the swap was automatic, or the new process was on "
        + "standby";

    private const string WhyServiceAtOnce =
        "the 8 s to connect are the recorded pause itself. The model adds 2 s, because a node exits only once the "
        + "boundary is finalized";

    private static ValidationResult CreateResult(Swap procedure) =>
        CreateResult(procedure.Name, procedure.Booked, procedure.Minutes);

    /// <summary>Compares simulated pauses, in minutes, with the recorded ones of one period.</summary>
    public static ValidationResult CreateResult(string name, RecordedPauses recorded, double[] minutes)
    {
        string label = name.Replace('-', ' ');
        string source = string.Create(CultureInfo.InvariantCulture, $"{SourcePrefix}{recorded.Minutes.Count}");
        double margin =
            ReferenceEquals(recorded, RecordedPauses.Service) ? ServiceMarginMinutes : recorded.StandardDeviation;
        Target target = new($"pause-{name}", $"execution pause, {label}, min", source, recorded.Mean, margin);
        return ValidationResult.Of(target, minutes)
            .AsValueOf(new MeasuredQuantity("mainnet", "execution pause of an HCU"), label);
    }

    private static double[] PairedDifferences(Swap slower, Swap faster) =>
        [.. slower.Minutes.Zip(faster.Minutes, (more, less) => more - less)];

    /// <summary>The expected second-shortest reaction time of the execution nodes' operators, in minutes. A seal needs
    /// the results of two nodes.</summary>
    private static double SecondShortestDelay(int nodes) =>
        ClosedForms.Value(string.Create(CultureInfo.InvariantCulture, $"HCU-RETURN-{nodes}")) / SecondsPerMinute;

    private static List<string> Notes(Swap[] procedures)
    {
        List<string> notes =
        [
            "All values are in minutes. Recorded pauses are given as mean; median (range, n). The closed form is the "
            + "mean of the second smallest operator delay (by hand) plus the restart itself. The model adds the wait "
            + "for the boundary to be finalized and the execution of the first block.", "",
            "| variant | recorded | simulated mean | median (range) | residual | closed form, 7 nodes | 5 nodes |",
            "|---|---|---|---|---|---|---|",
        ];
        foreach (Swap procedure in procedures) notes.Add(procedure.ToText());
        return notes;
    }

    /// <summary>An upgrade procedure.</summary>
    /// <param name="Name">The scenario.</param>
    /// <param name="Booked">The recorded pauses.</param>
    /// <param name="Minutes">The simulated pauses, by seed.</param>
    /// <param name="Restart">What the restart itself takes, minutes.</param>
    /// <param name="IsByHand">Whether an operator delay precedes the restart.</param>
    private sealed record Swap(string Name, RecordedPauses Booked, double[] Minutes, double Restart, bool IsByHand)
    {
        public string ToText()
        {
            double[] ascending = [.. Minutes.Order()];
            Estimate mean = Estimate.OfMean(Minutes, "")!;
            Estimate residual = Estimate.OfMean([.. Minutes.Select(minutes => minutes - Booked.Mean)], "")!;
            return string.Create(CultureInfo.InvariantCulture,
                $"| {Name} | {Booked.ToText()} | {mean.ToText(2)} | {RecordedPauses.Median(ascending):F2} "
                + $"({ascending[0]:F2} to {ascending[^1]:F2}) | {residual.ToSignedText(2)} | {ClosedFormMinutes(7):F2} "
                + $"| {ClosedFormMinutes(5):F2} |");
        }

        private double ClosedFormMinutes(int nodes) => Restart + (IsByHand ? SecondShortestDelay(nodes) : 0);
    }
}
