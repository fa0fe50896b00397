using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The Replay tab: each node's state and software over time in some runs, and the network's outages.</summary>
/// <param name="Choices">The selectors that identify a run; the seed is last.</param>
internal sealed record ReplayChart(IReadOnlyList<Choice> Choices, IReadOnlyList<RunReplay> Runs)
{
    /// <summary>
    /// The most node processes drawn over all runs, which bounds the report's size. More sets get fewer seeds.
    /// </summary>
    private const int MaxProcesses = 60_000;

    /// <summary>Whether the run records include their timelines.</summary>
    public bool IsStored { get; init; }

    /// <summary>For each set, the baseline that it is compared with, and beside which it opens.</summary>
    public IReadOnlyDictionary<string, string> Baselines { get; init; } = new Dictionary<string, string>();

    /// <summary>The upgrade runs of the first seeds that fit the report. They can be drawn without a recorded
    /// timeline.</summary>
    internal static List<Measurement> SelectUpgradeRuns(IReadOnlyList<Measurement> runs)
    {
        List<Measurement> shown = [];
        int processes = 0;
        foreach (IGrouping<ulong, Measurement> seed in
            runs.Where(run => run.Upgrade is not null).GroupBy(run => run.Key.Seed).OrderBy(seed => seed.Key))
        {
            processes += seed.Sum(run => run.Starts.Count);
            if (shown.Count > 0 && processes > MaxProcesses) break;
            shown.AddRange(seed);
        }

        return shown;
    }

    /// <summary>Builds the tab, which opens on the first run. Runs under a condition add a selector.</summary>
    /// <param name="factorNames">The names of the selectors that identify a set, such as a sweep's factors.</param>
    /// <param name="factorValuesOf">Gives a set's value in each of those selectors.</param>
    /// <param name="baseCase">The name of the scenario without a condition; null for the first run's scenario.</param>
    internal static ReplayChart Of(IReadOnlyList<PlayedRun> shown, IReadOnlyList<string> sets,
        IReadOnlyList<string> factorNames,
        Func<string, IReadOnlyList<string>> factorValuesOf, string? baseCase = null)
    {
        RunKey[] keys = [.. shown.Select(playedRun => playedRun.Run.Key)];
        string baseScenario = baseCase ?? keys[0].Scenario;
        bool hasConditions = !keys.All(IsBaseCase);
        string[] present = [.. sets.Intersect(keys.Select(key => key.Set))];
        Choice[] choices =
        [
            .. factorNames.Select((name, i) => ChoiceOf(name, present.Select(set => factorValuesOf(set)[i]))),
            .. hasConditions ? [ChoiceOf("condition", keys.Select(ConditionOf))] : (Choice[])[],
            ChoiceOf("seed", keys.OrderBy(key => key.Seed).Select(SeedOf)),
        ];
        return new ReplayChart(choices, [.. shown.Select(ReplayOf)]);

        RunReplay ReplayOf(PlayedRun played) => RunReplay.Of(played, ChoiceIndexesOf(played.Run.Key)) with
        { Scenario = IsBaseCase(played.Run.Key) ? null : played.Run.Key.Scenario };

        bool IsBaseCase(RunKey key) => key.Scenario == baseScenario;

        string ConditionOf(RunKey key) => IsBaseCase(key) ? "base case" : key.Origin.Variant ?? key.Scenario;

        int[] ChoiceIndexesOf(RunKey key) =>
        [
            .. factorValuesOf(key.Set).Concat(hasConditions ? [ConditionOf(key)] : []).Append(SeedOf(key))
                .Select((value, i) =>
                    choices[i].Values.TakeWhile(text => text != value).Count()),
        ];
    }

    private static Choice ChoiceOf(string name, IEnumerable<string> values) => new(name, [.. values.Distinct()]);

    private static string SeedOf(RunKey key) => key.Seed.ToString(CultureInfo.InvariantCulture);
}

/// <summary>A selector of runs, such as by set or seed, and its values.</summary>
internal sealed record Choice(string Name, IReadOnlyList<string> Values);

/// <summary>One run's node timeline. Times are in seconds.</summary>
/// <param name="Place">The index of the run's value in each selector.</param>
/// <param name="Set">The set name, for commands.</param>
/// <param name="Seconds">The run's duration.</param>
/// <param name="Images">The images that ran, in order of appearance.</param>
/// <param name="Changes">The rule changes.</param>
/// <param name="Layers">Finality, execution and sealing.</param>
/// <param name="All">The nodes.</param>
internal sealed record RunReplay(IReadOnlyList<int> Place, string Set, ulong Seed, double Seconds,
    IReadOnlyList<string> Images, IReadOnlyList<DrawnChange> Changes, IReadOnlyList<DrawnLayer> Layers,
    IReadOnlyList<NodeHistory> All)
{
    /// <summary>The run's epoch phases, switchovers, rollout waves and divergences.</summary>
    public RunEvents? Events { get; init; }

    /// <summary>Null for a run without a recorded timeline.</summary>
    public Playback? Played { get; init; }

    /// <summary>The scenario's name with the run's condition; null in the base case.</summary>
    public string? Scenario { get; init; }

    /// <summary>The most severe thing that the run does, such as "halts"; null without symptoms and diverged
    /// nodes.</summary>
    public string? Harm { get; init; }

    /// <summary>A caveat to the run's headline, such as that its set is not in flow-go; usually empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>The points that map simulated to real time; null without time compression.</summary>
    public IReadOnlyList<RunClock.Knot>? Clock { get; init; }

    internal static RunReplay Of(PlayedRun played, IReadOnlyList<int> place)
    {
        Measurement run = played.Run;
        ILookup<string, DrawnProcess> processes = run.Starts.ToLookup(start => start.Node,
            start => DrawnProcess.Of(start, Array.IndexOf(played.Images, start.Image)));
        return new RunReplay(place, run.Key.Set, run.Key.Seed, ToSeconds(played.End)!.Value, played.Images,
            [.. (run.Upgrade?.Changes ?? []).Select(DrawnChange.Of)],
            [.. played.Layers.Select(layer => DrawnLayer.Of(layer, played))],
            [
                .. played.Nodes.Select(node => new NodeHistory(node.Name, node.Role.ToString().ToLowerInvariant(),
                    [.. run.Upgrade is null ? DrawnProcess.ListOnlinePeriods(node) : processes[node.Name]])
                {
                    States = [.. node.States.Select(moment => (long[])[moment.At, (long)moment.Flags, moment.Image])],
                }),
            ])
        {
            Events = RunEvents.Of(played),
            Played = Playback.Of(played),
            Harm = Symptoms.Label(run),
            Note = $"{(played.IsInFlowGo ? "" : "This set is not in flow-go.")} {played.Story?.TimeNote}".Trim(),
            Clock = played.Clock?.Knots,
        };
    }

    /// <summary>Seconds rounded up to milliseconds, as in a <see cref="StepSeries"/>; null for NaN.</summary>
    internal static double? ToSeconds(double seconds) =>
        double.IsNaN(seconds) ? null : ToSeconds(new SimTime((long)Math.Round(seconds * 1e9)));

    internal static double? ToSeconds(SimTime? time) =>
        time is { } known ? StepSeries.ToMilliseconds(known) / 1e3 : null;
}

/// <summary>A <see cref="RuleChange"/> on the node timeline, with times in seconds.</summary>
internal sealed record DrawnChange(string Image, ulong? Height, double? Announced, double? Sealed, double? Passed)
{
    public static DrawnChange Of(RuleChange change) => new(
        change.Image, change.Height, RunReplay.ToSeconds(change.AnnouncedAt), RunReplay.ToSeconds(change.SealedAt),
        RunReplay.ToSeconds(change.ActivatedAt));
}

/// <summary>
/// The stalls of finality, execution or sealing, as start and end times. A null end means that the stall outlasted the
/// run.
/// </summary>
/// <param name="Still">Unplanned periods without progress.</param>
/// <param name="Paused">Planned pauses.</param>
/// <param name="Out">Periods outside normal operation.</param>
internal sealed record DrawnLayer(
    string Name, IReadOnlyList<double?[]> Still, IReadOnlyList<double?[]> Paused, IReadOnlyList<double?[]> Out)
{
    public static DrawnLayer Of(StageTimeline layer, PlayedRun played)
    {
        StalledStage stage = StageTimeline.StageNamed(layer.Name);
        return new(layer.Name, ToSecondRanges(played.StallsOf(stage, isPlanned: false)),
            ToSecondRanges(played.StallsOf(stage, isPlanned: true)), ToSecondRanges(layer.DegradedPeriods));
    }

    private static double?[][] ToSecondRanges(IReadOnlyList<Outage> outages) =>
        [.. outages.Select(outage => (double?[])[RunReplay.ToSeconds(outage.From), RunReplay.ToSeconds(outage.Until)])];
}

/// <summary>A node with its processes.</summary>
internal sealed record NodeHistory(string Name, string Role, IReadOnlyList<DrawnProcess> Processes)
{
    /// <summary>Each <see cref="NodeMoment"/>: its time, flags and image.</summary>
    public long[][] States { get; init; } = [];
}

/// <summary>A process of a node.</summary>
/// <param name="Image">The index of the process's image.</param>
/// <param name="Until">Null if the process was still running at the end.</param>
/// <param name="Came">How the node rejoined; empty for its first process.</param>
/// <param name="Ended">Why the process ended; empty if it did not.</param>
/// <param name="Works">When an execution node executed its first block; null if it did not, and for other roles.
/// </param>
/// <param name="Wrong">Ranges of incorrect blocks: first and last height, first and last time.</param>
/// <param name="Found">The detections of its divergence.</param>
internal sealed record DrawnProcess(int Image, double From, double? Until, string Came, string Ended, double? Works,
    IReadOnlyList<double[]> Wrong, IReadOnlyList<DrawnDetection> Found)
{
    public static DrawnProcess Of(ProcessStart start, int image) => new(image,
        RunReplay.ToSeconds(start.StartedAtSeconds)!.Value, RunReplay.ToSeconds(start.EndedAtSeconds),
        start.Class == RejoinClass.First ? "" : ClassMetrics.NameOf(start.Class).Replace('-', ' '),
        start.EndedBy?.ToString().ToLowerInvariant() ?? "",
        start.Role == Role.Execution ? RunReplay.ToSeconds(start.WorksSinceSeconds) : null,
        [
            .. start.IncorrectBlocks.Select(wrong => (double[])
                [wrong.First, wrong.Last, Math.Round(wrong.FromSeconds, 1), Math.Round(wrong.UntilSeconds, 1)]),
        ],
        [
            .. start.Detections.Select(found =>
                new DrawnDetection(DivergenceCsv.NameOf(found.By), found.Node, Math.Round(found.AtSeconds, 1))),
        ]);

    /// <summary>The periods in which a node was online, in a run without an upgrade.</summary>
    internal static List<DrawnProcess> ListOnlinePeriods(NodeTrack node)
    {
        List<DrawnProcess> periods = [];
        foreach (NodeMoment state in node.States)
        {
            (double at, bool isUp) = (state.At / 1e3, !state.Flags.HasFlag(NodeFlags.Offline));
            bool wasUp = periods is [.., { Until: null }];
            if (isUp == wasUp) continue;
            if (!isUp) periods[^1] = periods[^1] with { Until = at };
            else periods
                .Add(new(Image: 0, From: at, Until: null, Came: "", Ended: "", Works: at, Wrong: [], Found: []));
        }

        return periods;
    }
}

/// <summary>One detection of a diverged process.</summary>
internal sealed record DrawnDetection(string By, string Node, double At);
