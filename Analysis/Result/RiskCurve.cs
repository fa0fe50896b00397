using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;

namespace FlowSim.Analysis.Result;

/// <summary>One simulated point of a <see cref="RiskCurve"/>: the exposed starts with the same swept value or time
/// offline, or else those about equally far behind the activation.</summary>
/// <param name="SecondsBehind">The median over those starts.</param>
/// <param name="Censored">Starts that might still have diverged.</param>
internal sealed record RiskBin(double SecondsBehind, Frequency Diverged, int Censored);

/// <summary>The risk that a node diverges after an exposed start (one that makes it apply the wrong rules), against how
/// far it is behind the activation: by the formula 1 − (1 − p)^chunks, and as simulated. It pools the arms that have
/// the same release, load and view time.</summary>
/// <param name="ChunksPerBlock">The mean over the blocks that exposed processes executed.</param>
internal sealed record RiskCurve(RealChange Change, double ChunksPerBlock, IReadOnlyList<ExposedStart> Starts)
{
    public const double Minute = 60, Hour = 3_600, Day = 86_400;

    /// <summary>The times that bound bins and axes, each about three times the one before.</summary>
    public static readonly IReadOnlyList<double> StepSeconds =
    [
        1, 3, 10, 30, Minute, 3 * Minute, 10 * Minute, 30 * Minute, Hour, 3 * Hour, 8 * Hour, Day, 3 * Day, 10 * Day,
        30 * Day, 100 * Day, 365 * Day,
    ];

    public double ChunksPerSecond => ChunksPerBlock / Change.BlockSeconds;

    /// <summary>How far behind the activation each start was.</summary>
    public IEnumerable<double> SecondsBehind => Starts.Select(start => start.SecondsBehind);

    /// <summary>The simulated risks. Arms share their seeds, so the intervals treat a seed as one observation.
    /// </summary>
    public IReadOnlyList<RiskBin> Bins { get; private init; } = [];

    /// <summary>The curves of a result, the smallest share of changed chunks first; none without an exposed start.
    /// </summary>
    public static RiskCurve[] Compute(DivergenceResult result) =>
    [
        .. result.Arms.Select(arm => arm.Exposure?.Sample).OfType<RiskSample>()
            .GroupBy(sample => sample.Change).OrderBy(samples => samples.Key.Share)
            .Select(samples => Pool([.. samples])),
    ];

    /// <summary>The range of a time axis: from a minute to a day, and wider if a start lies outside that.</summary>
    public static (double From, double Until) AxisRange(IEnumerable<RiskCurve> curves)
    {
        double[] times = [Minute, Day, .. curves.SelectMany(curve => curve.SecondsBehind)];
        (double min, double max) = (times.Min(), times.Max());
        return (StepSeconds.LastOrDefault(step => step <= min, min),
            StepSeconds.FirstOrDefault(step => step >= max, max));
    }

    /// <summary>The formula's risk.</summary>
    public double RiskAt(double secondsBehind)
    {
        // A block has one system chunk, with its own chance of being changed, and the chunks of its collections.
        double logNoChangePerBlock = Sensitivity.LogOfNone(Change.SystemShare);
        if (ChunksPerBlock > 1) logNoChangePerBlock += (ChunksPerBlock - 1) * Sensitivity.LogOfNone(Change.Share);
        return Sensitivity.ChanceOfAny(logNoChangePerBlock * secondsBehind / Change.BlockSeconds);
    }

    /// <summary>Points of the formula's curve, close enough for straight lines on a logarithmic axis.</summary>
    public IEnumerable<(double SecondsBehind, double Risk)> Points(double from, double until)
    {
        for (double secondsBehind = from; secondsBehind < until; secondsBehind *= 1.2)
            yield return (secondsBehind, RiskAt(secondsBehind));
        yield return (until, RiskAt(until));
    }

    private static RiskCurve Pool(RiskSample[] samples)
    {
        ExposedStart[] all = [.. samples.SelectMany(sample => sample.Starts)];
        double chunksPerBlock = (double)samples.Sum(sample => sample.Chunks) / samples.Sum(sample => sample.Blocks);
        return new RiskCurve(samples[0].Change, chunksPerBlock, WithoutRepeats(all))
        {
            Bins = [.. BinsOf(all).OrderBy(bin => bin.SecondsBehind)],
        };
    }

    /// <summary>Counts each start once. Arms that differ only in what follows a start all contain it.</summary>
    private static ExposedStart[] WithoutRepeats(
        IEnumerable<ExposedStart> starts) => [.. starts.DistinctBy(exposedStart =>
        (exposedStart.Start.Run.Seed, exposedStart.Start.Case.Node, exposedStart.Start.Case.BeganAt,
            exposedStart.SecondsBehind, exposedStart.Start.Outcome))];

    private static IEnumerable<RiskBin> BinsOf(ExposedStart[] starts)
    {
        bool isSwept = starts.DistinctBy(start => start.SweepCell).Skip(1).Any();
        bool hasOnlyOutages = starts.All(start => start.Offline is not null);
        return starts.OrderBy(start => start.SecondsBehind).GroupBy(BinKeyOf).Select(bin => BinOf(WithoutRepeats(bin)));

        (string? Cell, SimDuration? Offline, int? Step) BinKeyOf(ExposedStart start)
        {
            if (isSwept) return (start.SweepCell, Offline: hasOnlyOutages ? start.Offline : null, Step: null);
            if (start.Offline is not null) return (Cell: null, start.Offline, Step: null);
            return (Cell: null, Offline: null, Step: StepSeconds.Count(step => step <= start.SecondsBehind));
        }
    }

    private static RiskBin BinOf(ExposedStart[] ordered)
    {
        IGrouping<ulong, ExposedStart>[] seeds = [.. ordered.GroupBy(exposedStart => exposedStart.Start.Run.Seed)];
        Frequency diverged = Frequency.Of(Counts(start => start.HasDiverged))
            .WithWorstCase(Counts(exposedStart => exposedStart.Start.Outcome is not CaseOutcome.NotDiverged));
        return new RiskBin(ordered[ordered.Length / 2].SecondsBehind, diverged,
            ordered.Count(exposedStart => exposedStart.Start.Outcome is CaseOutcome.Censored));

        (int, int)[] Counts(Func<ExposedStart, bool> isEvent) =>
            [.. seeds.Select(seed => (seed.Count(isEvent), seed.Count()))];
    }
}
