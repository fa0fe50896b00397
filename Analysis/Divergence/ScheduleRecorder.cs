using FlowSim.Analysis.Measures;
using FlowSim.ProtocolState;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>Records when epoch phases and the waves of rollouts began, for the node timeline.</summary>
internal sealed class ScheduleRecorder(IReadOnlyList<Rollout> rollouts)
{
    private readonly List<PhaseStart> phases = [];
    private readonly HashSet<(ulong Epoch, EpochPhase Before, EpochPhase After)> seenTransitions = [];

    /// <summary>Begins with the first wave of each rollout, at the rollout's index. Later waves are appended.</summary>
    private readonly List<WavePeriod> waves =
        [.. rollouts.Select((rollout, i) => new WavePeriod(Rollout: i, Wave: 0, rollout.From, Until: null))];

    public IReadOnlyList<PhaseStart> Phases => [.. phases];

    /// <summary>The waves so far. The first wave of each rollout is listed even if it has not begun.</summary>
    public IReadOnlyList<WavePeriod> Waves => [.. waves];

    public void On(Notice notice, SimTime at)
    {
        if (notice is Notice.WaveReviewed review) EndWave(review, at);
        else if (notice is Notice.ProcedureReached { Stage: ProcedureStage.Ended, Rollout: var endedRollout })
            waves[endedRollout] = waves[endedRollout] with { Until = at };
        else if (notice is Notice.StateChanged { Before: KeyValueSnapshot before, After: KeyValueSnapshot after })
            RecordPhaseChange(before.Epochs, after.Epochs, at);
    }

    private void EndWave(Notice.WaveReviewed review, SimTime at)
    {
        int currentWave = waves.FindLastIndex(wave => wave.Rollout == review.Rollout);
        waves[currentWave] = waves[currentWave] with { Until = at };
        bool startsNextWave = review.GoesOn && review.Wave + 1 < rollouts[review.Rollout].Waves.Count;
        if (startsNextWave) waves.Add(new WavePeriod(review.Rollout, review.Wave + 1, From: at, Until: null));
        else if (review.GoesOn) BeginFollowers(review.Rollout, at);
    }

    private void BeginFollowers(int ended, SimTime at)
    {
        for (int index = ended + 1; index < rollouts.Count; index++)
        {
            if (rollouts[index].After == ended && waves[index].From < at)
                waves[index] = waves[index] with { From = at };
        }
    }

    /// <summary>
    /// Records each epoch phase change once, although every node reports it, and a restored node reports old ones
    /// again.
    /// </summary>
    private void RecordPhaseChange(EpochState before, EpochState after, SimTime at)
    {
        ulong epoch = after.Current.Counter;
        if ((before.Current.Counter, before.Phase) == (epoch, after.Phase)) return;
        if (!seenTransitions.Add((epoch, before.Phase, after.Phase))) return;
        if (phases.Count == 0) phases.Add(new PhaseStart(before.Current.Counter, before.Phase, SimTime.Zero));
        phases.Add(new PhaseStart(epoch, after.Phase, at));
    }
}
