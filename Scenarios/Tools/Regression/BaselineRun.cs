using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Regression;

/// <summary>A run as stored in a baseline.</summary>
/// <remarks>Values are rounded to the file's precision, so that they round-trip exactly.</remarks>
/// <param name="Key">Scenario, set and seed.</param>
/// <param name="InputHash">A hash of the run's inputs, independent of the build.</param>
/// <param name="Digest">The digest of the whole trace.</param>
/// <param name="Checkpoints">The first digits of the digest at every thousandth view.</param>
/// <param name="FailureCodes">Codes from <see cref="RunFailureCode"/>; usually none.</param>
/// <param name="MetricValues">The measured values, by metric.</param>
/// <param name="PlanLines">The parameters and scenario as text, used to describe edits.</param>
internal sealed record BaselineRun(RunKey Key, string InputHash, string Digest, IReadOnlyList<Checkpoint> Checkpoints,
    IReadOnlyList<string> FailureCodes, IReadOnlyDictionary<string, CensoredValue> MetricValues,
    IReadOnlyList<string> PlanLines)
{
    /// <summary>Whether the digest is in an earlier format and cannot be compared.</summary>
    public bool IsDigestOld { get; init; }

    /// <summary>The release that measured the run.</summary>
    internal Version Release { get; init; } = StoredReading.Current;

    /// <summary>The counts behind the rates that the scenario names.</summary>
    internal IReadOnlyDictionary<string, RateCount>? Counts { get; init; }

    /// <summary>Whether a halt lasted to the end of the run; null if that is not stored.</summary>
    internal bool? EndsHalted { get; init; }

    /// <summary>The numerator and denominator of a rate; null if the run has no value or no counts for it.</summary>
    internal RateCount? CountOf(string rate) =>
        MetricValues.ContainsKey(rate) && Counts is not null && Counts.TryGetValue(rate, out RateCount count) ? count
            : null;

    /// <summary>The prefix of the <see cref="PlanLines"/> line that holds a hash of the scenario's YAML.</summary>
    internal const string YamlHashPrefix = "as written: ";

    /// <summary>The plan line with the hash of the scenario's YAML; null if it is not stored.</summary>
    internal string? YamlHashLine =>
        PlanLines.FirstOrDefault(line => line.StartsWith(YamlHashPrefix, StringComparison.Ordinal));

    /// <summary>
    /// Whether the run was generated from an <c>upgrade-study</c>; always false for a run read from a baseline file.
    /// </summary>
    internal bool BelongsToStudy => Planned?.Scenario.IsStudy is true;

    /// <summary>The run as it is planned now; null for a line that was read from a file.</summary>
    internal PlannedRun? Planned { get; private init; }

    /// <summary>The symptoms for which a current run misses an expectation.</summary>
    internal IReadOnlyList<RunSymptom> UnexpectedSymptoms { get; private init; } = [];

    /// <summary>The metrics that some runs may have, in the order of reports.</summary>
    internal static IEnumerable<MetricDefinition> ListMetrics(IEnumerable<BaselineRun> runs) =>
        MetricCatalogue.WithPeriods.Concat(runs.SelectMany(run => run.MetricValues.Keys)
            .Where(RequestedPeriods.Contains).Distinct().Order(StringComparer.Ordinal).Select(MetricCatalogue.Named));

    /// <summary>The whole-run values, the length of any recovery, and the periods that the scenario names.</summary>
    private static IEnumerable<MetricValue> ValuesOf(PlannedRun planned, Measurement run) => run.Values.Concat(
        from metric in planned.Scenario.NamedMetrics
            .Where(namedMetric => PeriodMetrics.Find(namedMetric.Name) is not null)
            .Union(planned.Spec.RequestedPeriods.Select(MetricCatalogue.Named))
            .Union(run.IsDisturbed ? [PeriodMetrics.RecoveryLength] : [])
        let value = run.Find(metric.Name)
        where value is not null
        select new MetricValue(metric.Name, value.Value.Value, value.Value.Censoring));

    /// <summary>Creates the baseline entry of a completed run.</summary>
    /// <param name="unmet">The expectations of the run's set that this run fails.</param>
    internal static BaselineRun Of(PlannedRun run, RunRecord record, IReadOnlyList<string> planLines,
        WrittenBound[] unmet)
    {
        Measurement measured = record.Measurement;
        string inputHash = Build.ShortOf(run.InputHash);
        Checkpoint[] checkpoints = [.. record.Checkpoints.Select(at => at with { Digest = Build.ShortOf(at.Digest) })];
        string[] failureCodes = [.. RunFailureCode.FindAll(run, record, unmet)];
        Dictionary<string, CensoredValue> values = ValuesOf(run, measured).Where(value => double.IsFinite(value.Value))
            .ToDictionary(value => value.Name, value => value.Number with { Value = MetricToken.Rounded(value.Value) });
        IEnumerable<RunSymptom> unexpected = unmet.Select(expectation => expectation.Limit)
            .Where(limit => limit.IsFailedBySymptom(measured)).SelectMany(limit => limit.SymptomsOf(measured));
        return new BaselineRun(run.Key, inputHash, record.Digest, checkpoints, failureCodes, values, planLines)
        {
            Planned = run,
            Counts = measured.Counts,
            EndsHalted = RunStalls.FindAll(measured).Any(stall => stall.EndsRun),
            UnexpectedSymptoms = [.. unexpected.DistinctBy(symptom => symptom.Kind).OrderBy(symptom => symptom.Kind)],
        };
    }

    /// <summary>
    /// Creates the baseline entry of a run that violated an invariant because more nodes were faulty than the protocol
    /// tolerates.
    /// </summary>
    public static BaselineRun OfViolation(PlannedRun run, Failure failure, IReadOnlyList<string> planLines) => new(
        run.Key, Build.ShortOf(run.InputHash),
        failure.Digest!, Checkpoints: [], [RunFailureCode.InvariantViolated], new Dictionary<string, CensoredValue>(),
        planLines)
    {
        Planned = run,
    };

    /// <summary>Whether a planned run has this run's key or inputs.</summary>
    public bool Matches(PlannedRun run) => run.Key == Key || HasInputsOf(run);

    /// <summary>
    /// Whether a current run has the same inputs as this run, even if another FlowSim release hashed them.
    /// </summary>
    internal bool HasInputsOf(BaselineRun current) =>
        current.Planned is { } run ? HasInputsOf(run) : InputHash == current.InputHash;

    public bool HasFailure(string code) => FailureCodes.Contains(code);

    /// <summary>Converts the run to a measurement of the named set, without time series, for paired tests.</summary>
    public Measurement ToMeasurement(string set) => new(Key with { Set = set },
        [.. MetricValues.Select(figure => new MetricValue(figure.Key, figure.Value.Value, figure.Value.Censoring))],
        new DurationHistogram(), new ViewSeries(1, []))
    {
        Digest = Digest,
        Counts = Counts,
    };

    private bool HasInputsOf(PlannedRun run) =>
        run.InputHashesOfAllReleases.Any(hash => Build.ShortOf(hash) == InputHash);
}
