using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>An error of the schedule against true time that persists when a run ends; positive if late.</summary>
/// <param name="Share">As a share of the time in which it arose.</param>
internal readonly record struct ScheduleGap(double Seconds, double Share);

/// <summary>Finds the schedule errors that <see cref="ScheduleDrift"/> misses: in runs that are too short for it, and
/// from wrong clocks, which cruise control does not see.</summary>
/// <remarks>The error is the seconds by which the chain is behind schedule. Each finalized block gives a
/// <see cref="Reading"/> of it. The time between two readings is a <see cref="Step"/>, and the steps since a change of
/// parameters add up to a <see cref="Stretch"/>. At the end, a persistent error becomes the <see cref="Gap"/>, without
/// the time that was lost in temporary disturbances.</remarks>
internal sealed class ScheduleWatch
{
    /// <summary>Smaller errors come from the start of a run, or from a few timeouts.</summary>
    public const double MinErrorSeconds = 20;

    /// <summary>A gap whose <see cref="ScheduleGap.Share"/> exceeds this is a symptom.</summary>
    public const double MaxToleratedShare = 0.1;

    private readonly RunSpec spec;
    private readonly ConsensusObserver consensus;
    private readonly TemporaryDisturbances disturbances;

    /// <summary>The share of time that is always lost because the shortest allowed view exceeds the target.</summary>
    private readonly double forcedLossShare;

    /// <summary>The errors sampled during the last <see cref="LagWatch.TrendPeriod"/>, and one sample before
    /// it.</summary>
    private readonly Queue<(SimTime At, double Error)> errorSamples = new();

    /// <summary>The readings that wait until it is known whether their faults are temporary.</summary>
    private readonly Queue<Reading> pendingReadings = new();

    /// <summary>The stretch since the latest parameter change, and the stretch since the latest change that has had
    /// enough views to be judged. Without such a change, each is the whole run.</summary>
    private Stretch latestStretch, judgedStretch;

    private (SimTime At, double Error) lastProcessed;
    private int settlingBlocksLeft;
    private SimTime nextSampleAt, lastReadAt;

    public ScheduleWatch(RunSpec spec, ConsensusObserver consensus, TemporaryDisturbances disturbances)
    {
        (this.spec, this.consensus, this.disturbances) = (spec, consensus, disturbances);
        double shortest = ShortestView(spec).TotalSeconds, target = spec.Epochs[0].TargetViewTimeSeconds;
        forcedLossShare = shortest > target ? 1 - target / shortest : 0;
        lastProcessed = (SimTime.Zero, consensus.ScheduleError(SimTime.Zero));
        latestStretch = judgedStretch = new Stretch(SimTime.Zero, consensus.HighestView, lastProcessed.Error);
    }

    /// <summary>The error at the end of the run; null if it is small, or shrinks fast.</summary>
    public ScheduleGap? Gap { get; private set; }

    /// <summary>The view duration below which the parameters allow none; 0 if they change during the run.</summary>
    public static SimDuration ShortestView(RunSpec spec)
    {
        var cruiseControl = spec.Parameters.CruiseControl;
        if (!spec.HasOneSetting) return SimDuration.Zero;
        return cruiseControl.Enabled ? cruiseControl.MinViewDuration : cruiseControl.FallbackProposalDelay;
    }

    /// <summary>Whether the committee's clocks were skewed enough, in the right direction, to explain an error.
    /// </summary>
    public static bool IsCausedByClocks(RunSpec spec, double error, SimTime end)
    {
        NodeFault.Skew[] skews = [.. spec.NodeFaults.OfType<NodeFault.Skew>().Where(skew => skew.During.From < end)];
        // Clocks that are behind make the epoch late. Once they are right again, that was a temporary delay.
        if (error > 0)
            return -MeanOffsetSeconds(skews.Where(skew => skew.During.LastsUntil(end))) >= MinErrorSeconds / 2;

        // An early epoch needs clocks that were ahead at any time.
        return skews.Select(skew => skew.During.From)
            .Any(at => MeanOffsetSeconds(skews.Where(skew => skew.During.Contains(at))) >= MinErrorSeconds / 2);

        double MeanOffsetSeconds(IEnumerable<NodeFault.Skew> active) =>
            active.Sum(skew => skew.Offset.TotalSeconds * skew.Nodes.Members.ToArray().Count(IsParticipant))
            / spec.Nodes.Count(node => node.IsParticipant);

        bool IsParticipant(int node) => spec.Nodes[node].IsParticipant;
    }

    /// <summary>Handles a block that the first node has finalized.</summary>
    public void OnFinalized(SimTime at)
    {
        pendingReadings.Enqueue(Read(at));
        while (pendingReadings.TryPeek(out Reading next) && disturbances.AreFaultsKnownUntil(next.At, at))
            Process(pendingReadings.Dequeue());
    }

    public void End(SimTime at)
    {
        while (pendingReadings.TryDequeue(out Reading next)) Process(next);
        Accumulate(Read(at));
        bool isSpork = spec.Upgrade is { Strategy.Spork: not null };
        if (isSpork || !IsErrorPersistent(at)) return;
        Gap = GapOver(latestStretch, at) ?? GapOver(judgedStretch, at);
    }

    private Reading Read(SimTime at)
    {
        SimTime parametersChangedAt = consensus.ParameterChangeTimes is [.., var time] ? time : SimTime.Zero;
        bool hasRestart = disturbances.HasRestartIn(lastReadAt, at);
        lastReadAt = at;
        return new Reading(at, consensus.ScheduleError(at), consensus.HighestView, parametersChangedAt, hasRestart);
    }

    private void Process(Reading reading)
    {
        Accumulate(reading);
        if (reading.ChangedAt > latestStretch.From)
            latestStretch = new Stretch(reading.ChangedAt, reading.View, lastProcessed.Error);
        if (reading.View >= latestStretch.View + DriftPeriods.MinViewsToJudge) judgedStretch = latestStretch;
        if (reading.At < nextSampleAt) return;

        nextSampleAt = reading.At + LagWatch.SampleInterval;
        if (errorSamples.Count >= LagWatch.KeptSamples) errorSamples.Dequeue();
        errorSamples.Enqueue(lastProcessed);
    }

    private void Accumulate(Reading reading)
    {
        double seconds = (reading.At - lastProcessed.At).TotalSeconds;
        double loss = reading.Error - lastProcessed.Error - forcedLossShare * seconds;
        bool isTemporary = reading.HasRestart || disturbances.HasTemporaryFaultIn(lastProcessed.At, reading.At);
        settlingBlocksLeft = isTemporary ? TemporaryDisturbances.SettlingBlocks : Math.Max(0, settlingBlocksLeft - 1);
        bool isDisturbed = reading.HasRestart || disturbances.HasFaultSeriesIn(lastProcessed.At, reading.At);
        Step step = new(seconds, isDisturbed, IsExcused: settlingBlocksLeft > 0, loss);
        latestStretch.Add(step, reading.Error);
        if (judgedStretch != latestStretch) judgedStretch.Add(step, reading.Error);
        lastProcessed = (reading.At, reading.Error);
    }

    /// <summary>Whether the error shrank too slowly over the last period to be made up soon.</summary>
    private bool IsErrorPersistent(SimTime end) =>
        errorSamples.Where(sample => sample.At + LagWatch.TrendPeriod <= end).ToArray() is [.., var before]
        && LagWatch.Persists(Math.Abs(lastProcessed.Error), Math.Abs(before.Error), end - before.At);

    /// <summary>The error that arose in a stretch, less the delay from temporary disturbances; null if it is
    /// small.</summary>
    private ScheduleGap? GapOver(Stretch stretch, SimTime end)
    {
        double error = stretch.WithoutInherited(lastProcessed.Error), seconds = (end - stretch.From).TotalSeconds;
        bool areDisturbancesNormal =
            disturbances.AreNormalState(stretch.DisturbedSeconds, seconds) && !disturbances.HasSingleEndedDisturbance;
        bool excusesDisturbances =
            error > 0 && !areDisturbancesNormal && !stretch.LosesTimeAnyway && !IsCausedByClocks(spec, error, end);
        if (excusesDisturbances)
        {
            error -= stretch.Delay;
            // A loss that the parameters force arises during a disturbance too.
            if (forcedLossShare == 0) seconds -= stretch.ExcusedSeconds;
        }

        return Math.Abs(error) >= MinErrorSeconds && seconds > 0 ? new ScheduleGap(error, error / seconds) : null;
    }

    /// <summary>The state of the schedule when a block is finalized, or the run ends.</summary>
    /// <param name="ChangedAt">When the parameters last changed; zero if they have not.</param>
    /// <param name="HasRestart">Whether a node was restarting since the previous reading.</param>
    private readonly record struct Reading(SimTime At, double Error, ulong View, SimTime ChangedAt, bool HasRestart);

    /// <summary>The time between two finalized blocks.</summary>
    /// <param name="IsExcused">Whether it is disturbed, or follows a disturbance closely.</param>
    /// <param name="Loss">The growth of the error in seconds, beyond what the parameters force.</param>
    private readonly record struct Step(double Seconds, bool IsDisturbed, bool IsExcused, double Loss);

    /// <summary>The time since the run's start or a change of parameters, split into excused seconds (in or just after
    /// a disturbance) and quiet ones. <paramref name="inherited"/> is the error at its start, in seconds.</summary>
    private sealed class Stretch(SimTime from, ulong view, double inherited)
    {
        /// <summary>In less time, the error of one view would pass for a symptom's share.</summary>
        private const double MinQuietSeconds = 8;

        /// <summary>A disturbance explains a loss if it raises the rate of loss by more than this factor.</summary>
        private const double MaxHarmlessRiseFactor = 1.5;

        private double quietSeconds, quietLoss, excusedLoss;

        public SimTime From => from;

        /// <summary>The view in which it begins.</summary>
        public ulong View => view;

        public double DisturbedSeconds { get; private set; }

        public double ExcusedSeconds { get; private set; }

        /// <summary>The seconds that were lost in disturbances, and not made up since.</summary>
        public double Delay { get; private set; }

        /// <summary>Whether the network loses time about as fast without its disturbances as with them.</summary>
        public bool LosesTimeAnyway => quietSeconds >= MinQuietSeconds && quietLoss > MaxToleratedShare * quietSeconds
            && excusedLoss <= MaxHarmlessRiseFactor * quietLoss / quietSeconds * ExcusedSeconds;

        /// <summary>Removes the error inherited from the set-up or earlier parameters, which says nothing about the
        /// current ones.</summary>
        public double WithoutInherited(double error) =>
            error - Math.Clamp(inherited, Math.Min(0, error), Math.Max(0, error));

        public void Add(Step step, double error)
        {
            if (step.IsDisturbed) DisturbedSeconds += step.Seconds;
            if (step.IsExcused)
                (ExcusedSeconds, excusedLoss) = (ExcusedSeconds + step.Seconds, excusedLoss + step.Loss);
            else
                (quietSeconds, quietLoss) = (quietSeconds + step.Seconds, quietLoss + step.Loss);
            double maxDelay = Math.Max(0, WithoutInherited(error));
            Delay = Math.Clamp(Delay + (step.IsExcused ? step.Loss : 0), 0, maxDelay);
        }
    }
}
