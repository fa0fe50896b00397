using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>An upgrade study in real time, as its assumptions and notes describe it.</summary>
/// <param name="Study">The study as it is written.</param>
/// <param name="World">Its network.</param>
/// <param name="Waves">Its waves.</param>
/// <param name="Simulated">The schedule of its runs.</param>
/// <param name="Clock">Converts between the two.</param>
/// <param name="Period">What its runs observe.</param>
internal sealed record RealStudy(WrittenStudy Study, StudyWorld World, StudyWaves Waves, StudySchedule Simulated,
    StudyClock Clock, StudyPeriod Period)
{
    public SimDuration WavesFrom => StudySchedule.Seconds(Clock.Real(Simulated.WavesFrom));

    public SimDuration ActivationTime => Clock.Real(Simulated.ActivationTime);

    public SimDuration WindowUntil => StudySchedule.Seconds(Clock.Real(Period.Window.Until - SimTime.Zero));
}
