using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>Compares an exported figure with the charts of the result's table.</summary>
internal sealed record ChartAgreement(string Name, ExportedFigure Figure, ScenarioResult Result)
{
    public static readonly string[] Names = ["decides", "divergence", "sweep", "halt-risk", "trade-off", "map"];

    private Chart[] Charts => field ??= [.. ListCharts().OfType<Chart>()];

    /// <summary>Has the next command draw only these figures, as it redraws those that exist.</summary>
    public static void Request(Tiny tiny)
    {
        Directory.CreateDirectory(tiny.Derived);
        foreach (string name in Names) File.WriteAllText(Path.Combine(tiny.Derived, $"{name}.svg"), "");
    }

    public static ChartAgreement[] Of(Tiny tiny, ScenarioResult result) =>
    [
        .. from name in Names.Append("compare")
           let file = new FileInfo(Path.Combine(tiny.Derived, $"{name}.svg"))
           where file is { Exists: true, Length: > 0 }
           select new ChartAgreement(name, new ExportedFigure(File.ReadAllText(file.FullName)), result),
    ];

    public IEnumerable<string> Faults()
    {
        // The figure of a grid or map is of another result, which has the rates of its cells.
        if (Name is "divergence" && (Result.Divergence is null || Result.IsMapOrGrid)) return [];
        if (Charts is []) return ["the table has no such chart"];
        IEnumerable<string> texts = [Result.Question, "nodes", "run", .. Charts.SelectMany(TextsOf)];
        return texts.Where(text => !Figure.Has(text)).Select(text => $"lacks '{text}'").Concat(MisplacedMarks());
    }

    private IEnumerable<Chart?> ListCharts()
    {
        StudyCharts charts = Result.Charts();
        return Name switch
        {
            "decides" or "compare" => [charts.Drawing.DrawIntervals(charts.AskedRows, isOfChanges: Name is "compare")],
            "divergence" => [(new FigureFiles(new ScenarioOutcome(Result, [])).Divergence() as IntervalsPlot)?.Chart],
            "sweep" => Result.SweepCharts(),
            "halt-risk" => charts.HaltRisk,
            "map" => [charts.Heatmap],
            _ => charts.TradeOffs,
        };
    }

    private static IEnumerable<string> TextsOf(Chart chart) => chart switch
    {
        Intervals rows => [rows.Title, .. rows.Facets.SelectMany(TextsOf), .. rows.Facets
            .SelectMany(facet => facet.Rows).SelectMany(row => (string[])[row.Label, row.Text, row.Badge])],
        Curves curves => [curves.Title, .. curves.Series.Select(line => line.Name),
            .. curves.Facets.SelectMany(TextsOf),
            .. curves.Facets.SelectMany(facet => facet.Marks).Select(mark => mark.Harm)],
        TradeOff trade => trade.Views.SelectMany(view => TextsOf(view.Across).Concat(TextsOf(view.Up))
            .Concat(view.Points.SelectMany(point => (string[])[point.Label, point.Text, point.Problem]))),
        Heatmap map => [map.Title, .. map.Xs, .. map.Ys, .. map.Cells.Select(cell => cell.Text),
            .. map.Cells.Select(cell => cell.Problem)],
        _ => throw new ArgumentOutOfRangeException(nameof(chart)),
    };

    private static IEnumerable<string> TextsOf(Facet facet) => [facet.Title, facet.Axis, facet.Band?.Label ?? ""];

    /// <summary>The marks of each panel in the order of drawing, with the axis along which they lie.</summary>
    private IEnumerable<(Mark[] Across, Mark[] Up, Facet? X, Facet? Y)> Panels()
    {
        foreach (TradeView view in Charts.OfType<TradeOff>().SelectMany(chart => chart.Views)
            .GroupBy(view => view.Title).SelectMany(views => views))
        {
            var both = view.Across.Rows.Zip(view.Up.Rows, (x, y) => x.Marks.Zip(y.Marks))
                .SelectMany(entries => entries).ToArray();
            yield return ([.. both.Select(entry => entry.First)], [.. both.Select(entry => entry.Second)], view.Across,
                view.Up);
        }

        Facet[] facets =
            [.. Charts.SelectMany(chart => (chart as Intervals)?.Facets ?? (chart as Curves)?.Facets ?? [])];
        if (Name is "sweep" or "halt-risk")
        {
            foreach (Facet facet in facets) yield return ([], [.. facet.Marks], null, facet);
            yield break;
        }

        foreach (var axis in facets.GroupBy(facet => facet.Axis))
            yield return ([.. axis.SelectMany(facet => facet.Marks)], [], axis.First(), null);
    }

    private IEnumerable<string> MisplacedMarks()
    {
        int legend = Name is not ("sweep" or "halt-risk") ? 0
            : ((Curves)Charts[0]).Series.Count(series => series.Name.Length > 0);
        int count = Panels().Sum(panel => Math.Max(panel.Across.Length, panel.Up.Length));
        // A single panel of curves has its labels on its lines, or else its legend below it.
        var drawn = Panels().Count() > 1 ? Figure.Marks[legend..]
            : Figure.Marks.Length == count + legend ? Figure.Marks[..count] : Figure.Marks;
        if (drawn.Length != count) return [$"has {drawn.Length} marks, not {count}"];

        List<string> faults = [];
        Queue<(double X, double Y)[]> whiskers = new(Figure.Whiskers);
        foreach ((Mark[] across, Mark[] up, Facet? xAxis, Facet? yAxis) in Panels())
        {
            List<(double Value, double Pixel)> xs = [], ys = [];
            for (int i = 0; i < Math.Max(across.Length, up.Length); i++, drawn = drawn[1..])
            {
                (Mark? x, Mark? y) = (across.ElementAtOrDefault(i), up.ElementAtOrDefault(i));
                if (drawn[0].IsHollow != (x?.IsCensored is true || y?.IsCensored is true)) faults.Add("hides a bound");
                Place(x, xs, at => at.X);
                Place(y, ys, at => -at.Y);
            }

            if (!IsToScale(xs, xAxis) || !IsToScale(ys, yAxis)) faults.Add("misplaces a mark");
        }

        return faults;

        void Place(Mark? mark, List<(double, double)> axis, Func<(double X, double Y), double> pixel)
        {
            if (mark is null or { IsOffAxis: true }) return;
            axis.Add((mark.Value, pixel((drawn[0].X, drawn[0].Y))));
            if (mark.Low == mark.High) return;
            if (!whiskers.TryDequeue(out var ends)) faults.Add("lacks an interval");
            else if (mark is { Low: { } low, High: { } high, IsCutOff: false })
                axis.AddRange((low, pixel(ends[0])), (high, pixel(ends[^1])));
        }
    }

    private static bool IsToScale(List<(double Value, double Pixel)> points, Facet? axis)
    {
        if (axis is { IsLog: true }) points = points.ConvertAll(at => (Math.Log10(at.Value), at.Pixel));
        if (points is []) return true;
        var (first, last) = (points.Min(), points.Max());
        double slope = first.Value == last.Value ? 0 : (last.Pixel - first.Pixel) / (last.Value - first.Value);
        return last.Pixel > first.Pixel - 1
            && points.TrueForAll(at => Math.Abs(first.Pixel + slope * (at.Value - first.Value) - at.Pixel) < 1);
    }
}
