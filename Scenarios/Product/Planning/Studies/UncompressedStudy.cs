using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>One parameter set of an upgrade study in real (uncompressed) time, for describing it to the user.</summary>
/// <param name="Variant">The variant, in simulated time.</param>
/// <param name="SimulatedSchedule">The schedule of the study's runs.</param>
/// <param name="Clock">Converts between simulated and real time.</param>
/// <param name="Period">The divergence window and run duration.</param>
internal sealed record UncompressedStudy(StudyVariant Variant, StudySchedule SimulatedSchedule,
    StudyClock Clock, StudyPeriod Period)
{
    public WrittenStudy Study => Variant.Real.Study;

    public StudyNetwork Network => Variant.Real.Network;

    public StudyWaves Waves => Variant.Real.Waves;

    /// <summary>The study's settings in every set, including this one.</summary>
    public IEnumerable<WrittenStudy> StudiesOfAllSets =>
        SimulatedSchedule.Variants.Select(variant => variant.Real.Study);

    public SimDuration WavesFrom =>
        StudySchedule.RoundUpToSeconds(Clock.Real(SimulatedSchedule.TimesOf(Variant).WavesFrom));

    /// <summary>The real time that the simulated waves stand for. It is longer than written if compression left the
    /// rollout at its default length, or if nodes go one by one, as their restarts shrink less than other
    /// times.</summary>
    public SimDuration WavesLength =>
        Clock.KeepsRollout || Waves.OneByOne is not null ? Clock.Real(Variant.Waves.Length) : Waves.Length;

    public SimDuration ActivationTime => Clock.Real(SimulatedSchedule.ActivationTime);

    /// <summary>How long the window stays open after the rollouts' planned end; negative if it closes before.
    /// </summary>
    public SimDuration AfterRollout => Clock.Real(SimulatedWindowEnd - SimulatedSchedule.RolloutEnd);

    public SimDuration WindowUntil => StudySchedule.RoundUpToSeconds(Clock.Real(SimulatedWindowEnd));

    /// <summary>The window's end in simulated time, without a spork's pause.</summary>
    public SimDuration SimulatedWindowEnd => Period.Window.Until - SimTime.Zero - Period.Window.Pause;
}
