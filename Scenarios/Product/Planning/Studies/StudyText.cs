using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The values of an upgrade study as text, and what it assumes in two lines.</summary>
internal static class StudyText
{
    /// <summary>A duration as users write it: <c>30m</c>, <c>5m24s</c>.</summary>
    public static string Of(SimDuration time) => Scalars.Short(GoDuration.Format(time));

    /// <summary>A YAML list of the nodes' names.</summary>
    public static string Names(IEnumerable<NodeSpec> nodes) =>
        $"[{string.Join(", ", nodes.Select(node => Quote.Yaml(node.Name)))}]";

    /// <summary>A time of the run as the answer writes it: <c>716 s</c>.</summary>
    public static string Seconds(SimDuration time) => FormattableString.Invariant($"{time.TotalSeconds:0.###} s");

    public static IReadOnlyList<string> Assumptions(
        WrittenStudy study, StudyWorld world, StudyWaves waves, StudySchedule schedule) =>
        [string.Join(' ', Events(study, world, schedule)), string.Join(' ', Timing(study, world, waves, schedule))];

    private static IEnumerable<string> Events(WrittenStudy study, StudyWorld world, StudySchedule schedule)
    {
        decimal rate = world.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000m;
        yield return FormattableString.Invariant(
            $"Assumes {rate:0.###} transaction{(rate == 1 ? "" : "s")} per second.");
        yield return $"The release changes {Share(study.Change.ChunksAffected)} of chunks"
            + (study.Change.Bug is { } bug
                ? $"; its bug ({bug.Effect}) affects {Share(bug.ChunksAffected)} of chunks."
                : " and has no bug.");
        foreach (string cost in study.Change.Costs.Assumptions) yield return cost;
        List<string> perNode = [];
        if (study.RestartsEvery is { } every) perNode.Add($"restarts every {Interval(every)}");
        RestoreRate? restores = study.Restores is { } written ? RestoreFormat.Section.Read(written).Rate : null;
        if (restores is not null) perNode.Add($"is restored every {Interval(restores.MeanBetween)}");
        if (perNode.Count > 0) yield return $"On average a node {Words.List(perNode)}.";
        if (restores is not null) yield return Backups(restores, schedule);
        if (world.Joiners.Count > 0)
            yield return $"{Words.Count(world.Joiners.Count, "node joins", "nodes join")}, with a "
                + $"{Share(study.Joiners!.OnOldImage)} chance of the old image.";
    }

    private static IEnumerable<string> Timing(
        WrittenStudy study, StudyWorld world, StudyWaves waves, StudySchedule schedule)
    {
        yield return $"Rollout: {Words.Count(study.Rollout.Due.Count, "wave")} from {Seconds(schedule.WavesFrom)} to "
            + Seconds(schedule.WavesFrom + waves.Length)
            + (study.Rollout.CrossesSwitchover ? ", across an epoch switchover" : "")
            + (study.Rollout.Never > 0 ? $"; {Share(study.Rollout.Never)} of nodes miss their wave." : ".");
        yield return FormattableString.Invariant($"Activation: height or view {schedule.Activation}, planned for ")
            + $"{Seconds(StudySchedule.Seconds(schedule.ActivationTime))}.";
        string TimeOf(string key, SimDuration constant) =>
            study.Operators.Find(key) is YamlMapping distribution ? FlowText.Of(distribution)
            : Seconds(constant - world.StartUp);
        yield return $"Downtime {TimeOf("downtime", world.Downtime)}, "
            + $"swap delay {TimeOf("swap-delay", world.SwapDelay)}.";
        if (study.Strategies.Contains(StrategySetup.Hcu))
            yield return "Under hcu, verification nodes also stop at the height, unlike in flow-go.";
    }

    private static string Backups(RestoreRate rate, StudySchedule schedule) =>
        rate.YoungestBackup >= schedule.WindowUntil
            ? "Every backup is from the start of the run."
            : "Backups are " + (rate.YoungestBackup == rate.OldestBackup ? "" : $"{Interval(rate.YoungestBackup)} to ")
                + $"{Interval(rate.OldestBackup)} old, but no older than the run.";

    /// <summary>In the largest unit that needs no fraction.</summary>
    private static string Interval(SimDuration time) => time.TotalSeconds switch
    {
        > 0 and var seconds when seconds % 3_600 == 0 => FormattableString.Invariant($"{seconds / 3_600} h"),
        > 0 and var seconds when seconds % 60 == 0 => FormattableString.Invariant($"{seconds / 60} min"),
        _ => Seconds(time),
    };

    private static string Share(long millionths) => Scalars.Percent.TextOf(millionths);
}
