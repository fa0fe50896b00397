using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The time compression of a runbook's scenarios: a schedule of days is simulated in less time, as in an
/// upgrade study (<see cref="StudyClock"/>). The scenarios declare it, so their results come back in real
/// time.</summary>
/// <param name="Factor">Real seconds of the schedule per simulated second.</param>
internal sealed record BriefClock(int Factor)
{
    public static readonly BriefClock RealTime = new(1);

    /// <summary>The longest schedule that is always simulated in real time.</summary>
    public static readonly SimDuration LongestUncompressed = SimDuration.FromSeconds(4 * 3_600);

    /// <summary>The shortest time to which a study compresses the default downtime of a restart.</summary>
    private static readonly SimDuration MinDowntime = InputPath.FindByName("downtime")!.Field.CompressionFloor!.Value;

    /// <summary>The largest compression at which a wave still takes much longer than a restart, or than detecting a
    /// divergence.</summary>
    /// <param name="length">The length of the whole schedule.</param>
    /// <param name="interval">Its shortest wave, or soak (the wait after an execution node's upgrade).</param>
    public static BriefClock Of(SimDuration length, SimDuration interval, RestartTimes restarts)
    {
        if (length <= LongestUncompressed) return RealTime;
        SimDuration slowestRestart = SimDuration.Max(DivergenceWindow.FollowUp, restarts.TimeOffline(MinDowntime));
        return new(CompressionLimit
            .Of(("a wave", interval), StudyClock.Separation, ("a restart", slowestRestart)).Factor);
    }

    public SimDuration ToSimulated(SimDuration real) => real.Times(1, Factor);

    /// <summary>A median downtime in simulated time. The default downtime does not shrink below
    /// <see cref="MinDowntime"/>, and others have a minimum in proportion.</summary>
    public SimDuration SimulatedDowntime(SimDuration real)
    {
        SimDuration minimum = real.Times(MinDowntime.Nanoseconds, RestartTimes.DefaultDowntime.Nanoseconds);
        return StudySchedule.RoundUpToSeconds(SimDuration.Max(ToSimulated(real), minimum));
    }

    /// <summary>Gives a scenario its median downtime, and declares the compression.</summary>
    public RunbookScenario WithDowntime(RunbookScenario scenario, SimDuration real)
    {
        if (Factor == 1 && real == RestartTimes.DefaultDowntime) return scenario;
        YamlMapping operators = Yaml.Mapping(("downtime", RestartTimes.Distribution(SimulatedDowntime(real))));
        return scenario with
        {
            Upgrade = scenario.Upgrade.With("operators", operators),
            Compression = Factor == 1 ? null : new(Factor) { ShortensDowntimes = true, RealDowntime = real },
        };
    }
}
