using System.Text.Json.Serialization;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The node timeline of individual runs: each node's software over time, and the network's outages.</summary>
/// <param name="Choices">The selectors that identify a run; the seed is last.</param>
public sealed record Software(IReadOnlyList<Choice> Choices, IReadOnlyList<SoftwareOfRun> Runs) : Panel
{
    /// <summary>
    /// The most node processes drawn over all runs, which bounds the report's size. More sets get fewer seeds.
    /// </summary>
    private const int MostProcesses = 60_000;

    /// <summary>Builds the timeline; null if no run has an upgrade.</summary>
    /// <param name="by">The set selectors' names: one, or several for a grid.</param>
    /// <param name="valuesOf">A set's value for each selector.</param>
    public static Software? Of(
        IReadOnlyList<Measurement> runs, IReadOnlyList<string> by, Func<string, IReadOnlyList<string>> valuesOf)
    {
        List<Measurement> shown = [];
        int processes = 0;
        foreach (IGrouping<ulong, Measurement> seed in
            runs.Where(run => run.Upgrade is not null).GroupBy(run => run.Key.Seed).OrderBy(seed => seed.Key))
        {
            processes += seed.Sum(run => run.Starts.Count);
            if (shown.Count > 0 && processes > MostProcesses) break;
            shown.AddRange(seed);
        }

        if (shown.Count == 0) return null;
        Choice[] choices =
        [
            .. by.Select((name, i) => new Choice(name, ValuesAt(i))),
            new Choice("seed", [.. shown.Select(SeedOf).Distinct(StringComparer.Ordinal)]),
        ];
        return new Software(choices, [.. shown.Select(run => SoftwareOfRun.Of(run, PlaceOf(run)))]);

        string[] ValuesAt(int i) =>
            [.. runs.Select(run => valuesOf(run.Key.Set)[i]).Distinct(StringComparer.Ordinal)];

        int[] PlaceOf(Measurement run) =>
        [
            .. ((string[])[.. valuesOf(run.Key.Set), SeedOf(run)]).Select((value, i) =>
                choices[i].Values.TakeWhile(one => !string.Equals(one, value, StringComparison.Ordinal)).Count()),
        ];
    }

    private static string SeedOf(Measurement run) => run.Key.Seed.ToString(CultureInfo.InvariantCulture);
}

/// <summary>A selector of runs, such as by set or seed, and its values.</summary>
public sealed record Choice(string Name, IReadOnlyList<string> Values);

/// <summary>One run's node timeline. Times are in seconds.</summary>
/// <param name="Place">The index of the run's value in each selector.</param>
/// <param name="Set">The set name, for commands.</param>
/// <param name="Seconds">The run's duration.</param>
/// <param name="Images">The images that ran, in order of appearance.</param>
/// <param name="Changes">The rule changes.</param>
/// <param name="Layers">Finality, execution and sealing.</param>
/// <param name="All">The nodes.</param>
public sealed record SoftwareOfRun(IReadOnlyList<int> Place, string Set, ulong Seed, double Seconds,
    IReadOnlyList<string> Images, IReadOnlyList<DrawnChange> Changes, IReadOnlyList<DrawnLayer> Layers,
    IReadOnlyList<NodeHistory> All)
{
    /// <summary>The run's epoch phases, switchovers, rollout waves and divergences.</summary>
    [JsonInclude]
    internal RunEvents? Events { get; init; }

    public static SoftwareOfRun Of(Measurement run, IReadOnlyList<int> place)
    {
        UpgradeCourse course = run.Upgrade!;
        string[] images = [.. run.Starts.Select(start => start.Image).Distinct(StringComparer.Ordinal)];
        return new SoftwareOfRun(place, run.Key.Set, run.Key.Seed, Short(course.End)!.Value, images,
            [.. course.Changes.Select(DrawnChange.Of)], [.. course.Layers.Select(DrawnLayer.Of)],
            [
                .. run.Starts.GroupBy(start => start.Node, StringComparer.Ordinal).Select(node => new NodeHistory(
                    node.Key, node.First().Role.ToString().ToLowerInvariant(),
                    [.. node.Select(start => DrawnProcess.Of(start, Array.IndexOf(images, start.Image)))])),
            ])
        { Events = run.Divergence is { } log ? RunEvents.Of(log, course.End) : null };
    }

    /// <summary>Seconds rounded to one decimal; null for NaN.</summary>
    internal static double? Short(double seconds) => double.IsNaN(seconds) ? null : Math.Round(seconds, 1);

    internal static double? Short(SimTime? time) => time is { } known ? Short(known.TotalSeconds) : null;
}

/// <summary>A <see cref="RuleChange"/> on the node timeline, with times in seconds.</summary>
public sealed record DrawnChange(string Image, ulong? Height, double? Announced, double? Sealed, double? Passed)
{
    public static DrawnChange Of(RuleChange change) => new(
        change.Image, change.Height, SoftwareOfRun.Short(change.AnnouncedAt), SoftwareOfRun.Short(change.SealedAt),
        SoftwareOfRun.Short(change.PassedAt));
}

/// <summary>
/// The stalls of finality, execution or sealing, as start and end times. A null end means that the stall outlasted the
/// run.
/// </summary>
/// <param name="Still">Periods without progress.</param>
/// <param name="Out">Periods outside normal operation.</param>
public sealed record DrawnLayer(string Name, IReadOnlyList<double?[]> Still, IReadOnlyList<double?[]> Out)
{
    /// <remarks>Adjacent stalls are merged, as in the divergence tables.</remarks>
    public static DrawnLayer Of(LayerCourse layer) =>
        new(layer.Name, Times(Outage.Union(layer.Standstills)), Times(layer.Outages));

    private static double?[][] Times(IReadOnlyList<Outage> outages) =>
        [.. outages.Select(one => (double?[])[SoftwareOfRun.Short(one.From), SoftwareOfRun.Short(one.Until)])];
}

/// <summary>A node with its processes.</summary>
public sealed record NodeHistory(string Name, string Role, IReadOnlyList<DrawnProcess> Processes);

/// <summary>A process of a node.</summary>
/// <param name="Image">The index of the process's image.</param>
/// <param name="Until">Null if the process was still running at the end.</param>
/// <param name="Came">How the node rejoined; empty for its first process.</param>
/// <param name="Ended">Why the process ended; empty if it did not.</param>
/// <param name="Works">When an execution node executed its first block; null if it did not, and for other roles.
/// </param>
/// <param name="Wrong">Ranges of incorrect blocks: first and last height, first and last time.</param>
/// <param name="Found">The detections of its divergence.</param>
public sealed record DrawnProcess(int Image, double From, double? Until, string Came, string Ended, double? Works,
    IReadOnlyList<double[]> Wrong, IReadOnlyList<DrawnDetection> Found)
{
    public static DrawnProcess Of(ProcessStart start, int image) => new(image,
        Math.Round(start.StartedAtSeconds, 1), SoftwareOfRun.Short(start.EndedAtSeconds),
        start.Class == RejoinClass.First ? "" : ClassMetrics.NameOf(start.Class).Replace('-', ' '),
        start.EndedBy?.ToString().ToLowerInvariant() ?? "",
        start.Role == Role.Execution ? SoftwareOfRun.Short(start.WorksSinceSeconds) : null,
        [
            .. start.Wrong.Select(wrong => (double[])
                [wrong.First, wrong.Last, Math.Round(wrong.FromSeconds, 1), Math.Round(wrong.UntilSeconds, 1)]),
        ],
        [
            .. start.Detections.Select(found =>
                new DrawnDetection(DivergenceCsv.NameOf(found.By), found.Node, Math.Round(found.AtSeconds, 1))),
        ]);
}

/// <summary>One detection of a diverged process.</summary>
public sealed record DrawnDetection(string By, string Node, double At);
