using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts over time, of which a reader sees one at a time.</summary>
/// <param name="Name">Identifies the reader's selections in the address.</param>
/// <param name="Conditions">A chart for each condition. The first is shown initially.</param>
internal sealed record TimeCharts(string Name, string Title, IReadOnlyList<TimeChart> Conditions) : Chart
{
    /// <summary>More lines leave no room for their labels.</summary>
    private const int MaxSets = 8;

    /// <summary>Draws a table's columns by condition and level, in charts of at most <see cref="MaxSets"/> lines. The
    /// first chart of each has the baseline, the required sets and the best of the others.</summary>
    /// <param name="draw">Returns null if some columns have nothing to draw.</param>
    public static IEnumerable<TimeChart> DrawInGroups(ScenarioResult result, IEnumerable<Column> columns,
        Func<Column[], TimeChart?> draw, params string?[] requiredSets)
    {
        IEnumerable<string> ranked = result.Decision?.Ranking.Select(placedSet => placedSet.Set) ?? [];
        List<string?> byPriority = [.. result.Sets.Take(1).Union(requiredSets).Union(ranked).Union(result.Sets)];
        return from same in columns.GroupBy(NameGroup)
               let parts = same.OrderBy(column => byPriority.IndexOf(column.Set)).Chunk(MaxSets).ToArray()
               from part in parts.Index()
               let chart = draw([.. same.Intersect(part.Item)])
               where chart is not null
               let count = FormattableString.Invariant(
                   $"{part.Item.Length} of {same.Count()} sets (part {part.Index + 1})")
               select chart with { Name = parts.Length == 1 ? same.Key : $"{same.Key}, {count}".TrimStart(',', ' ') };

        string NameGroup(Column column) => column.Group is "" && result.Conditions.Count > 1
            ? MetricFormatter.Heading(column.Condition)
            : column.Group;
    }
}

/// <summary>Directly labelled lines over simulated time, as both the HTML report and the figures draw them.</summary>
/// <param name="Name">Its condition, or its title beside another chart; may be empty.</param>
/// <param name="Axis">The label of the vertical axis, with the unit.</param>
/// <param name="From">The start of the time axis, in seconds.</param>
internal sealed record TimeChart(string Name, string Axis, double From, double Until, IReadOnlyList<TimeLine> Lines)
{
    public string TimeAxis { get; init; } = TimeAxisFor(isCompressed: false);

    /// <summary>The unit of the values, after a space; empty for whole numbers, such as heights.</summary>
    public string Unit { get; init; } = "";

    /// <summary>Values that the vertical axis must include.</summary>
    public IReadOnlyList<double> Spans { get; init; } = [];

    /// <summary>The value at which lines are cut off; null for none.</summary>
    public double? Ceiling { get; init; }

    /// <summary>A shaded range of values; null for none.</summary>
    public ValueZone? Zone { get; init; }

    /// <summary>Shaded periods.</summary>
    public IReadOnlyList<TimeBand> Bands { get; init; } = [];

    /// <summary>Rows of periods below the lines.</summary>
    public IReadOnlyList<TimeStrip> Strips { get; init; } = [];

    /// <summary>The labelled points, most important first.</summary>
    public IReadOnlyList<Callout> Callouts { get; init; } = [];

    /// <summary>Further panes, which share its time axis.</summary>
    public IReadOnlyList<TimeChart> Below { get; init; } = [];

    /// <summary>The caption's sentences.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    public static string TimeAxisFor(bool isCompressed) =>
        isCompressed ? "simulated time (s), compressed" : "simulated time (s)";
}

/// <summary>The style of a line, and of the labels that belong to it.</summary>
/// <param name="Look">Names a class of the report's style sheet.</param>
/// <param name="Colour">A set's <see cref="Series.Colour"/>; null for other lines.</param>
internal sealed record Pen(string Look, int? Colour = null)
{
    public static readonly Pen Chain = new("chain"), Sealed = new("sealed"), OldImage = new("old-image"),
        NewImage = new("new-image"), Diverged = new("diverged"), Idle = new("idle");

    /// <summary>Tells apart the pens of sets that have the same colour.</summary>
    internal string SetName { get; private init; } = "";

    public static Pen OfSet(Series series) => new("set", series.Colour) { SetName = series.Name };
}

/// <summary>One line of a <see cref="TimeChart"/>.</summary>
/// <param name="Name">The name shown beside a value that is read off the line; empty for none.</param>
/// <param name="Points">Pairs of <c>[seconds, value]</c>, in order of time.</param>
internal sealed record TimeLine(string Name, Pen Pen, IReadOnlyList<double[]> Points)
{
    /// <summary>The name that the line was created with. A copy keeps it, even if it gets another name.</summary>
    internal string OriginalName { get; } = Name;

    /// <summary>The rows of text in the line's label, which is placed where there is most room. Empty if a callout
    /// names the line.</summary>
    public IReadOnlyList<string> Label { get; init; } = [];

    /// <summary>The value at a time, interpolated; beyond the line, that of its nearest end.</summary>
    public double ValueAt(double seconds)
    {
        int next = Points.TakeWhile(point => point[0] < seconds).Count();
        if (next == 0 || next == Points.Count) return Points[Math.Min(next, Points.Count - 1)][1];
        (double[] before, double[] after) = (Points[next - 1], Points[next]);
        return double.Lerp(before[1], after[1], (seconds - before[0]) / (after[0] - before[0]));
    }

    /// <summary>Returns copies of this line through a time series with one value per interval. A null leaves a gap
    /// between two copies. Only the longest copy keeps the label.</summary>
    public IEnumerable<TimeLine> PlotSeries(IEnumerable<double?> values, int intervalSeconds)
    {
        List<List<double[]>> parts = [[]];
        foreach ((int i, double? value) in values.Index())
        {
            if (value is { } known) parts[^1].Add([(i + 0.5) * intervalSeconds, Math.Round(known, 3)]);
            else parts.Add([]);
        }

        return parts.Where(part => part is not []).OrderByDescending(part => part.Count)
            .Select((part, i) => this with { Points = Widen(part), Label = i == 0 ? Label : [] });

        // A lone point would be invisible, so it becomes a line across its interval.
        List<double[]> Widen(List<double[]> part) =>
            part is [[var time, var value]]
                ? [[time - intervalSeconds / 2.0, value], [time + intervalSeconds / 2.0, value]] : part;
    }

    /// <summary>The part between two times; null if the line does not reach into them.</summary>
    public TimeLine? ClipTo(double from, double until)
    {
        if (Points is []) return null;
        (from, until) = (Math.Max(from, Points[0][0]), Math.Min(until, Points[^1][0]));
        if (from > until) return null;
        IEnumerable<double[]> inner = Points.Where(point => point[0] > from && point[0] < until);
        return this with { Points = [PointAt(from), .. inner, PointAt(until)] };
    }

    private double[] PointAt(double seconds) => [Math.Round(seconds, 3), Math.Round(ValueAt(seconds), 3)];
}

/// <summary>A label with a leader line to a point.</summary>
/// <param name="Rows">The first is set in bold. Empty for a mere marker.</param>
/// <param name="IsMarked">Whether the point gets a marker.</param>
internal sealed record Callout(double At, double Value, IReadOnlyList<string> Rows, Pen Pen, bool IsMarked = false);

/// <summary>A range of values with a meaning. A null end is open.</summary>
internal sealed record ValueZone(double? Low, double? High)
{
    /// <summary>The label inside the range, at its top; empty for none.</summary>
    public string Inside { get; init; } = "";

    /// <summary>The label above the range; empty for none.</summary>
    public string Above { get; init; } = "";
}

/// <summary>A period in seconds, or an instant.</summary>
/// <param name="Label">May be empty.</param>
internal sealed record TimeBand(double From, double Until, string Label);

/// <summary>A named row of periods.</summary>
internal sealed record TimeStrip(string Label, IReadOnlyList<TimeBand> Bands)
{
    public bool IsOfStalls { get; init; }
}
