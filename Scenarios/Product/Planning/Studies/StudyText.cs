using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The values of an upgrade study as text, and what it assumes in a few lines.</summary>
internal static class StudyText
{
    /// <summary>A duration as users write it: <c>30m</c>, <c>5m24s</c>.</summary>
    public static string Of(SimDuration time) => Scalars.Short(GoDuration.Format(time));

    /// <summary>A YAML list of the nodes' names.</summary>
    public static string Names(IEnumerable<NodeSpec> nodes) =>
        $"[{string.Join(", ", nodes.Select(node => Quote.Yaml(node.Name)))}]";

    /// <summary>A time of the run as the answer writes it: <c>716 s</c>, <c>26.5 h</c>.</summary>
    public static string Span(SimDuration time) => time < CompressionText.HoursFrom
        ? FormattableString.Invariant($"{time.TotalSeconds:0.###} s")
        : CompressionText.Time(SimTime.Zero + time);

    /// <summary>In the largest unit that needs no fraction.</summary>
    public static string Interval(SimDuration time) => time.TotalSeconds switch
    {
        > 86_400 and var seconds when seconds % 86_400 == 0 => FormattableString.Invariant($"{seconds / 86_400} d"),
        > 0 and var seconds when seconds % 3_600 == 0 => FormattableString.Invariant($"{seconds / 3_600} h"),
        > 0 and var seconds when seconds % 60 == 0 => FormattableString.Invariant($"{seconds / 60} min"),
        _ => Span(time),
    };

    public static IReadOnlyList<string> Assumptions(RealStudy real) =>
        [string.Join(' ', Events(real)), string.Join(' ', Timing(real)), .. Clock(real)];

    private static IEnumerable<string> Events(RealStudy real)
    {
        (WrittenStudy study, StudyWorld world, _, _, _) = real;
        decimal rate = world.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000m;
        yield return FormattableString.Invariant(
            $"Assumes {rate:0.###} transaction{(rate == 1 ? "" : "s")} per second.");
        yield return $"The release changes {Share(study.Change.ChunksAffected)} of chunks"
            + DifferenceFormat.Text(study.Change.Difference) + (study.Change.Bug is { } bug
                ? $"; its bug ({bug.Effect}) affects {Share(bug.ChunksAffected)} of chunks"
                    + $"{DifferenceFormat.Text(bug.Difference)}."
                : " and has no bug.");
        foreach (string cost in study.Change.Costs.Assumptions) yield return cost;
        List<string> perNode = [];
        if (study.RestartsEvery is { } every) perNode.Add($"restarts every {Interval(every)}");
        RestoreRate? restores = real.Restores;
        if (restores is not null) perNode.Add($"is restored every {Interval(restores.MeanBetween)}");
        if (perNode.Count > 0) yield return $"On average a node {Words.List(perNode)}.";
        if (restores is not null) yield return Backups(restores, real);
        if (world.Joiners.Count > 0)
            yield return $"{Words.Count(world.Joiners.Count, "node joins", "nodes join")}, with a "
                + $"{Share(study.Joiners!.OnOldImage)} chance of the old image.";
    }

    private static IEnumerable<string> Timing(RealStudy real)
    {
        (WrittenStudy study, StudyWorld world, StudyWaves waves, StudySchedule schedule, StudyClock clock) = real;
        SimDuration end = real.WavesFrom + waves.Length;
        yield return $"Rollout: {Words.Count(study.Rollout.Due.Count, "wave")} from " + (end < CompressionText.HoursFrom
                ? $"{Span(real.WavesFrom)} to {Span(end)}"
                : CompressionText.Range(SimTime.Zero + real.WavesFrom, SimTime.Zero + end))
            + (study.Rollout.CrossesSwitchover ? ", across an epoch switchover" : "")
            + (study.Rollout.Never > 0 ? $"; {Share(study.Rollout.Never)} of nodes miss their wave." : ".");
        yield return $"Activation: {(clock.Factor > 1 ? "simulated " : "")}height or view "
            + FormattableString.Invariant($"{schedule.Activation}, planned for ")
            + $"{Span(StudySchedule.Seconds(real.ActivationTime))}.";
        if (study.Rollout.Staged is { } staged)
            yield return $"The new image is on all disks {Interval(staged)} before that.";
        string TimeOf(string key, SimDuration constant) =>
            study.Operators.Find(key) is YamlMapping distribution ? FlowText.Of(distribution)
            : Span(constant - world.StartUp);
        yield return $"Downtime {TimeOf("downtime", world.Downtime)}, "
            + $"swap delay {TimeOf("swap-delay", world.SwapDelay)}.";
        if (study.Strategies.Contains(StrategySetup.Hcu))
            yield return "Under hcu, verification nodes also stop at the height, unlike in flow-go.";
        if (study.Strategies.Contains(StrategySetup.ProtocolVersion))
            yield return "Under protocol-version, the old image stops before the first block of the new version; "
                + "flow-go stops one block later.";
    }

    private static IEnumerable<string> Clock(RealStudy real)
    {
        if (real.Clock.Sentence is not { } sentence) yield break;
        yield return real.Clock.Factor == 1 ? sentence
            : $"{sentence} A run covers {Span(real.WindowUntil)} in {Span(real.Simulated.WindowUntil)}. "
                + $"{real.Clock.Downtimes} Replays, timelines and runs.csv show simulated time.";
    }

    private static string Backups(RestoreRate rate, RealStudy real) => rate.YoungestBackup >= real.WindowUntil
        ? "Every backup is from the start of the run."
        : "Backups are " + (rate.YoungestBackup == rate.OldestBackup ? "" : $"{Interval(rate.YoungestBackup)} to ")
            + $"{Interval(rate.OldestBackup)} old" + (real.Clock.HasRealDurations && rate.OldestBackup <= real.WavesFrom
                ? "."
                : ", but no older than the run.");

    private static string Share(long millionths) => Scalars.Percent.TextOf(millionths);
}
