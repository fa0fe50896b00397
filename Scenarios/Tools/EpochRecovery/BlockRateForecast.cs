using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Runbooks;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>Predicts whether the block rate surges after a recovery from epoch fallback mode, and which minimum view
/// duration limits it.</summary>
/// <remarks>After a recovery, the network may be behind the epoch contract's schedule, so cruise control shortens views
/// to its minimum. Governance can move the schedule, and operators can raise the minimum for a while. Simulations
/// supply the view time that each minimum yields.</remarks>
internal sealed class BlockRateForecast
{
    private readonly IReadOnlyDictionary<(string Set, bool IsOneOffline), double> viewSeconds;
    private readonly double targetViewSeconds;

    /// <summary>Computes the forecasts and deadlines.</summary>
    /// <param name="config">The controllers' settings.</param>
    /// <param name="viewSeconds">The mean view time while behind schedule, by set and by whether one consensus node is
    /// offline.</param>
    public BlockRateForecast(RecoveryRequest request, CruiseControlConfig config,
        IReadOnlyDictionary<(string Set, bool IsOneOffline), double> viewSeconds)
    {
        this.viewSeconds = viewSeconds;
        targetViewSeconds = request.At.Lengths.ViewTime.TotalSeconds;
        ConfiguredMinimum = config.MinViewDuration;
        SimDuration[] tried = [.. MinViewScenario.ListMinimums(request.At.Lengths.ViewTime, config)];
        Tried = [.. tried.Append(ConfiguredMinimum).Select(
            duration => new TriedView(duration, ViewSecondsWith(duration),
                request.CanLoseANode ? ViewSecondsWith(duration, isOneOffline: true) : null))];
        // The first step is the shortest minimum that prevents a surge, among those that keep the schedule.
        SimDuration[] firstStep = [.. tried.Where(KeepsUp).Reverse().SkipWhile(IsTooFast).Take(1)];
        Steps = firstStep is [var first] ? [.. tried.SkipWhile(duration => duration > first), ConfiguredMinimum] : [];
        // What a view takes beyond the minimum duration.
        var propagationDelay = new SimDuration(long
            .Max(0, (long)(ViewSecondsWith(ConfiguredMinimum) * 1e9) - ConfiguredMinimum.Nanoseconds));
        Deadlines = new Deadlines(request, config, ViewSecondsWith(ConfiguredMinimum));
        // If the recovery must wait for the next extension, the forecast begins at its earliest time.
        FallbackState state = request.IsTooLate
            ? request.At with { Now = Deadlines.Earliest(request.At.View) } : request.At;
        WithCurrentSchedule = Predict([ConfiguredMinimum], isScheduleMoved: false);
        WithMovedSchedule = Predict([ConfiguredMinimum], isScheduleMoved: true);
        WithRateLimit =
            WithMovedSchedule.Surge is null || Steps.Count == 0 ? null : Predict(Steps, isScheduleMoved: true);

        Forecast Predict(IReadOnlyList<SimDuration> minViewDuration, bool isScheduleMoved) =>
            Forecast.Of(state, request.Recovery, config, propagationDelay, minViewDuration, isScheduleMoved);
    }

    /// <summary>The earliest start times of views.</summary>
    public Deadlines Deadlines { get; }

    /// <summary>The nodes' configured minimum view duration.</summary>
    public SimDuration ConfiguredMinimum { get; }

    /// <summary>Each simulated minimum view duration, longest first, with the mean view time that it yields.</summary>
    public IReadOnlyList<TriedView> Tried { get; }

    /// <summary>
    /// The longest minimum view duration that keeps the schedule with one consensus node offline; null if none does.
    /// </summary>
    public TriedView? WithOneOffline => Tried.FirstOrDefault(view => view.SecondsWithOneOffline < targetViewSeconds);

    /// <summary>
    /// The minimum view durations to apply in turn: one that prevents a block-rate surge, then shorter ones down to the
    /// configured one. Empty if none both prevents a surge and keeps the schedule.
    /// </summary>
    public IReadOnlyList<SimDuration> Steps { get; }

    /// <summary>The view-rate forecast with the configured flags and the epoch contract's current schedule.</summary>
    public Forecast WithCurrentSchedule { get; }

    /// <summary>
    /// The view-rate forecast if the nodes keep their flags, and the epoch contract's schedule is moved to the recovery
    /// epoch's end.
    /// </summary>
    public Forecast WithMovedSchedule { get; }

    /// <summary>
    /// The view-rate forecast with the epoch schedule moved, and the minimum view duration lowered stepwise. Null if
    /// moving the schedule prevents the surge, or if no limit can.
    /// </summary>
    public Forecast? WithRateLimit { get; }

    /// <summary>
    /// The peak views per second if the nodes use the minimum view duration <c>Steps[0]</c>; null without
    /// <see cref="WithRateLimit"/>.
    /// </summary>
    public double? RateLimit =>
        WithRateLimit is null ? null : Math.Max(WithRateLimit.PeakRate, 1 / ViewSecondsWith(Steps[0]));

    /// <summary>
    /// Seconds needed to recover a one-hour lag behind the epoch schedule; null if views are too slow.
    /// </summary>
    public double? SecondsPerHourLate(double viewSeconds) =>
        viewSeconds < targetViewSeconds ? 3600 * viewSeconds / (targetViewSeconds - viewSeconds) : null;

    private bool KeepsUp(SimDuration minViewDuration) => ViewSecondsWith(minViewDuration) < targetViewSeconds;

    private bool IsTooFast(SimDuration minViewDuration) =>
        targetViewSeconds / ViewSecondsWith(minViewDuration) > BlockRateSurge.Factor;

    private double ViewSecondsWith(SimDuration minViewDuration, bool isOneOffline = false) =>
        viewSeconds[(minViewDuration == ConfiguredMinimum ? MinViewScenario.ConfiguredSet
            : MinViewScenario.SetNameOf(minViewDuration),
            isOneOffline)];
}

/// <summary>A minimum view duration, and the resulting view time while behind schedule.</summary>
/// <param name="Seconds">With all nodes online.</param>
/// <param name="SecondsWithOneOffline">With a consensus node offline; null if the committee needs them all.</param>
internal sealed record TriedView(SimDuration MinViewDuration, double Seconds, double? SecondsWithOneOffline);

/// <summary>Generates the scenario that tests several minimum view durations on a network behind schedule.</summary>
internal static class MinViewScenario
{
    /// <summary>The name of the parameter set with the profile's minimum view duration.</summary>
    public const string ConfiguredSet = "usual";

    /// <summary>The name of the condition with one consensus node offline.</summary>
    public const string OneOfflineCondition = "one-away";

    private const long StepMilliseconds = 100;

    /// <summary>Multiples of 100 ms between the nodes' minimum view duration and the target view time, the longest
    /// first.</summary>
    public static IReadOnlyList<SimDuration> ListMinimums(SimDuration viewTime, CruiseControlConfig config)
    {
        List<SimDuration> steps = [];
        long max = long.Min(viewTime.Nanoseconds - 1, config.MaxViewDuration.Nanoseconds)
            / SimDuration.NanosecondsPerMillisecond / StepMilliseconds * StepMilliseconds;
        for (var step = SimDuration.FromMilliseconds(max); step > config.MinViewDuration;
            step -= SimDuration.FromMilliseconds(StepMilliseconds))
            steps.Add(step);
        return steps;
    }

    public static string SetNameOf(SimDuration minViewDuration) => $"shortest-{GoDuration.FormatFlag(minViewDuration)}";

    /// <summary>The scenario file.</summary>
    /// <remarks>A network that is an hour behind schedule runs at its minimum view duration for the whole run.
    /// </remarks>
    /// <param name="command">The command line, for the file's header.</param>
    /// <param name="folder">The folder of the file.</param>
    /// <param name="steps">The minimum view durations to simulate besides the profile's.</param>
    public static string ToYamlText(RecoveryRequest request, string command,
        string folder, IReadOnlyList<SimDuration> steps)
    {
        EpochLengths lengths = request.At.Lengths;
        // Join short epochs into one, so that the run stays within it and can start an hour behind schedule.
        ulong epochsJoined = ulong.Min(7200 / lengths.Seconds + 1, 100_000_000 / lengths.Views);
        ulong secondsBehind = ulong.Min(3600, epochsJoined * lengths.Seconds / 2);
        object profile = ProfileName.IsPath(request.Profile)
            ? Quoted(Path.GetRelativePath(folder, request.Profile).Replace('\\', '/'))
            : request.Profile;
        YamlMapping crash = Mapping(("crash", Mapping(("role", "consensus"), ("count", 1))), ("during", "0s.."));
        IEnumerable<YamlMapping> sets = steps.Select(step =>
            Mapping(("name", SetNameOf(step)), ("cruise-ctl-min-view-duration", GoDuration.FormatFlag(step))));
        YamlMapping scenario = Mapping(("name", "late"),
            ("question", "What is the block rate while the network is behind schedule?"),
            ("profile", profile),
            ("nodes", request.Nodes),
            ("pipeline", request.SimulatedClusters is { } clusters ? Mapping(("clusters", clusters)) : null),
            ("epoch", Mapping(("views", epochsJoined * lengths.Views),
                ("target-duration", $"{epochsJoined * lengths.Seconds}s"),
                ("behind-schedule", $"{secondsBehind}s"))),
            ("seeds", FormattableString.Invariant($"1..{request.Seeds}")),
            ("duration", Mapping(("time", "2m"))), ("decides", List("block-rate")),
            ("conditions", request.CanLoseANode ? List(Mapping(("name", OneOfflineCondition), ("faults", List(crash))))
                : null),
            ("sets", sets.Prepend(Mapping(("name", ConfiguredSet)))));
        return BlockText.FormatGeneratedFile(command, "Copy it before you edit it; 'flowsim run' runs it.", [scenario],
            "epoch", "conditions", "conditions[]", "sets");
    }
}
