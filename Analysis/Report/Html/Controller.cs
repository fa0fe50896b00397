using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The chart data of cruise control in single runs, view by view.</summary>
internal sealed record Controller : Chart
{
    /// <summary>Further seeds are added to the chart while all seeds together have at most this many views.</summary>
    private const int MaxViewsOfAllSeeds = 48_000;

    /// <summary>
    /// The maximum number of views per seed, over all sets (2 to 4 MB of data). Longer series are truncated, not
    /// downsampled further.
    /// </summary>
    private const int MaxViewsOfOneSeed = 150_000;

    public Controller(ControllerRuns runs)
    {
        TextTable leaders = new(), stories = new();
        List<ControllerSeed> seeds = [];
        int views = 0;
        foreach (ulong seed in runs.Seeds)
        {
            ControllerRun[] sets = runs.RunsWithSeed(seed);
            views += sets.Sum(controllerRun => controllerRun.Run.Views.Rows.Count);
            if (seeds.Count > 0 && views > MaxViewsOfAllSeeds) break;
            (ulong from, ulong until) = runs.WindowOf(seed);
            int maxViews = Math.Max(ControllerRuns.InitialViewCount, MaxViewsOfOneSeed / sets.Length);
            seeds.Add(new ControllerSeed(seed, from, until,
                [.. sets.Select(run => ControllerLane.Of(run, from, maxViews, leaders, stories))]));
        }

        (Seeds, AllSeeds, Leaders, Stories) = (seeds, runs.Seeds.Count, leaders.All, stories.All);
        ScenarioName origin = runs.RunsWithSeed(runs.Seeds[0])[0].Run.Key.Origin;
        (Scenario, Condition) = (origin.Text, origin.Variant);
    }

    /// <summary>The runs' scenario, with the condition after an <c>@</c>.</summary>
    public string Scenario { get; }

    /// <summary>Null for the base case.</summary>
    public string? Condition { get; }

    /// <summary>The seeds that fit in the report; the first is shown initially.</summary>
    public IReadOnlyList<ControllerSeed> Seeds { get; }

    /// <summary>How many seeds were simulated.</summary>
    public int AllSeeds { get; }

    public IReadOnlyList<string> Leaders { get; }

    /// <summary>The distinct reasons why views failed; the empty string stands for success.</summary>
    public IReadOnlyList<string> Stories { get; }
}

/// <summary>The runs of one seed, and the chart's initial view range.</summary>
internal sealed record ControllerSeed(ulong Seed, ulong From, ulong Until, IReadOnlyList<ControllerLane> Sets);

/// <summary>One run's chart data. The lists have one entry per sampled view.</summary>
/// <param name="First">The view of the first entry.</param>
/// <param name="Stride">Views from one entry to the next.</param>
/// <param name="Values">By <see cref="ControllerRuns.Quantities"/>, in milliseconds; null where not observed.</param>
/// <param name="Timeouts">How many nodes timed out in each view.</param>
/// <param name="Leaders">Indices into <see cref="Controller.Leaders"/>.</param>
/// <param name="Stories">Indices into <see cref="Controller.Stories"/>.</param>
internal sealed record ControllerLane(string Set, ulong First, int Stride, IReadOnlyList<long?[]> Values,
    IReadOnlyList<int> Timeouts, IReadOnlyList<int> Leaders, IReadOnlyList<int> Stories)
{
    /// <summary>Whether the run's views were truncated to limit the report's size.</summary>
    public bool IsCut { get; init; }

    /// <summary>The views that ended with a timeout certificate.</summary>
    public IReadOnlyList<ulong> Tcs { get; init; } = [];

    /// <summary>The controller's gains, as text.</summary>
    public string Gains { get; init; } = "";

    public IReadOnlyList<ControllerSetting> Settings { get; init; } = [];

    public IReadOnlyList<FaultSpan> Faults { get; init; } = [];

    public HaltMark? Halt { get; init; }

    /// <summary>Builds a run's chart data.</summary>
    /// <param name="from">The first view that must be kept.</param>
    /// <param name="maxViews">How many views may be kept.</param>
    /// <param name="leaders">Receives the leaders' names.</param>
    /// <param name="stories">Receives the causes of failed views.</param>
    public static ControllerLane Of(ControllerRun run, ulong from, int maxViews, TextTable leaders, TextTable stories)
    {
        ViewSeries views = run.Run.Views;
        int viewsBefore = views.Rows.Count(row => row.View < from);
        // Keep a range of views that is centred on those shown at first.
        int skipped = Math.Clamp(viewsBefore - (maxViews - ControllerRuns.InitialViewCount) / 2, 0,
            Math.Max(0, views.Rows.Count - maxViews));
        ViewRow[] rows = [.. views.Rows.Skip(skipped).Take(maxViews)];
        var storyByFailedView = SeenView.List(run.Run).Where(view => view.IsLost).ToDictionary(view => view.Row.View,
            view => view.Story);
        return new ControllerLane(run.Run.Key.Set, rows[0].View, views.Stride,
            [.. ControllerRuns.Quantities.Select(
                quantity => Array.ConvertAll(rows, row => Milliseconds(quantity(row))))],
            Array.ConvertAll(rows, row => row.Timeouts ?? 0),
            Array.ConvertAll(rows, row => leaders.IndexOf(row.Leader)),
            Array.ConvertAll(rows, row => stories.IndexOf(storyByFailedView.GetValueOrDefault(row.View, ""))))
        {
            IsCut = rows.Length < views.Rows.Count,
            Tcs = [.. rows.Where(row => row.EndedByTc is true).Select(row => row.View)],
            Gains = run.Gains,
            Settings = views.Settings,
            Faults = run.Faults,
            Halt = run.Halt,
        };

        static long? Milliseconds(double seconds) => double.IsFinite(seconds) ? (long)Math.Round(seconds * 1e3) : null;
    }
}

/// <summary>A string table that stores each distinct text once.</summary>
internal sealed class TextTable
{
    private readonly OrderedDictionary<string, int> indexes = new();

    public IReadOnlyList<string> All => [.. indexes.Keys];

    /// <summary>A text's index, after adding it if it is new.</summary>
    public int IndexOf(string text) => indexes.TryAdd(text, indexes.Count) ? indexes.Count - 1 : indexes[text];
}
