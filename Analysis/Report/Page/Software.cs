using System.Text.Json.Serialization;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Who ran which software when, and what the network lost: the nodes of single runs over time.</summary>
/// <param name="Choices">By what runs are told apart, each with its values; the seed is the last.</param>
/// <param name="Runs">The runs.</param>
public sealed record Software(IReadOnlyList<Choice> Choices, IReadOnlyList<SoftwareOfRun> Runs) : Panel
{
    /// <summary>Of all runs together: who has many sets sees fewer seeds, and still has a small page.</summary>
    private const int MostProcesses = 60_000;

    /// <summary>The nodes in some runs; null if none of them has an upgrade.</summary>
    /// <param name="runs">The runs.</param>
    /// <param name="by">By what sets are told apart: a word, or several for a grid.</param>
    /// <param name="valuesOf">The values of a set, one for each word.</param>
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

/// <summary>Something by which runs are told apart.</summary>
public sealed record Choice(string Name, IReadOnlyList<string> Values);

/// <summary>The nodes of a run. Times are in seconds.</summary>
/// <param name="Place">By choice the place of the run's value.</param>
/// <param name="Set">What commands call its set.</param>
/// <param name="Seed">Its seed.</param>
/// <param name="Seconds">How long it was.</param>
/// <param name="Images">The images that ran, the first ones first.</param>
/// <param name="Changes">When which rules took effect.</param>
/// <param name="Layers">Finality, execution and sealing.</param>
/// <param name="All">The nodes.</param>
public sealed record SoftwareOfRun(IReadOnlyList<int> Place, string Set, ulong Seed, double Seconds,
    IReadOnlyList<string> Images, IReadOnlyList<DrawnChange> Changes, IReadOnlyList<DrawnLayer> Layers,
    IReadOnlyList<NodeHistory> All)
{
    /// <summary>Epoch phases, switchovers, waves and divergences.</summary>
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

    /// <summary>Seconds as exactly as a picture shows them; null for what is not a number.</summary>
    internal static double? Short(double seconds) => double.IsNaN(seconds) ? null : Math.Round(seconds, 1);

    internal static double? Short(SimTime? time) => time is { } known ? Short(known.TotalSeconds) : null;
}

/// <summary>A change of rules, with times as <see cref="RuleChange"/> has them.</summary>
public sealed record DrawnChange(string Image, ulong? Height, double? Announced, double? Sealed, double? Passed)
{
    public static DrawnChange Of(RuleChange change) => new(
        change.Image, change.Height, SoftwareOfRun.Short(change.AnnouncedAt), SoftwareOfRun.Short(change.SealedAt),
        SoftwareOfRun.Short(change.PassedAt));
}

/// <summary>Finality, execution or sealing: pairs of times, the second null for what was not over at the end.</summary>
/// <param name="Name">Which.</param>
/// <param name="Still">When nothing moved.</param>
/// <param name="Out">When it was out of normal.</param>
public sealed record DrawnLayer(string Name, IReadOnlyList<double?[]> Still, IReadOnlyList<double?[]> Out)
{
    /// <remarks>Stalls that touch are one, as in the tables of divergence.</remarks>
    public static DrawnLayer Of(LayerCourse layer) =>
        new(layer.Name, Times(Outage.Union(layer.Standstills)), Times(layer.Outages));

    private static double?[][] Times(IReadOnlyList<Outage> outages) =>
        [.. outages.Select(one => (double?[])[SoftwareOfRun.Short(one.From), SoftwareOfRun.Short(one.Until)])];
}

/// <summary>A node with its processes.</summary>
public sealed record NodeHistory(string Name, string Role, IReadOnlyList<DrawnProcess> Processes);

/// <summary>A process of a node.</summary>
/// <param name="Image">The place of its image.</param>
/// <param name="From">When it began.</param>
/// <param name="Until">When it ended; null if it was up at the end.</param>
/// <param name="Came">How the node came back; empty for its first process.</param>
/// <param name="Ended">Why it ended; empty if it did not.</param>
/// <param name="Works">When an execution node executed its first block; null if it did not, and for other roles.
/// </param>
/// <param name="Wrong">Wrong blocks: first and last height, first and last time.</param>
/// <param name="Found">Who found out.</param>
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

/// <summary>Somebody found out that a process was wrong.</summary>
public sealed record DrawnDetection(string By, string Node, double At);
