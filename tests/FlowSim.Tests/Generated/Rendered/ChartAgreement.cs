using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>Compares an exported figure with the chart data in the HTML report.</summary>
/// <param name="Page">The scenario in the report.</param>
internal sealed record ChartAgreement(string Name, ExportedFigure Figure, JsonElement Page)
{
    public static readonly string[] Names = ["decides", "divergence", "sweep", "halt-risk", "trade-off", "map"];

    /// <summary>The trade-offs of the result, which the report has only if the decision is one.</summary>
    private JsonElement[] TradeOffs { get; init; } = [];

    private JsonElement[] Charts
    {
        get
        {
            JsonElement[] all = [.. Page.Items("overview.charts"), .. Page.Items("pictures")];
            return Name switch
            {
                "decides" => Named("Values"),
                "compare" => Named("Differences"),
                "divergence" => [.. Named("By set").Concat(Named("By condition")).Concat(Named("Divergence")).Take(1)],
                "sweep" or "halt-risk" => [.. OfKind("curves")
                    .Where(json => json.Text("factor") is HaltRiskSweep.Factor == (Name is "halt-risk"))],
                "map" => [.. OfKind("map")],
                _ => OfKind("tradeoff").Any() ? [.. OfKind("tradeoff")] : TradeOffs,
            };

            IEnumerable<JsonElement> OfKind(string kind) => all.Where(json => json.Text("kind") == kind);

            JsonElement[] Named(string name) => [.. OfKind("intervals").Where(json => json.Text("name") == name)];
        }
    }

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
           select new ChartAgreement(name, new ExportedFigure(File.ReadAllText(file.FullName)), tiny.Html())
           { TradeOffs = name is "trade-off" ? TradeOffsOf(result) : [] },
    ];

    public IEnumerable<string> Faults()
    {
        bool isBySet = Name is "divergence" && Figure.Has("Divergence by set");
        if (isBySet && Charts.All(chart => chart.Text("name") is "Divergence"))
            return IsAmongValues() ? [] : ["the report's values lack its rows"];
        if (Charts is []) return ["the report has no such chart"];
        IEnumerable<string> texts = [Page.Text("question")!, "nodes", "seed", .. Charts.SelectMany(TextsOf)];
        return texts.Where(text => !Figure.Has(text)).Select(text => $"lacks '{text}'").Concat(MisplacedMarks());
    }

    /// <summary>The report has no chart of divergence by set if its chart of values has the same rows.</summary>
    private bool IsAmongValues() => (this with { Name = "decides" }).Charts
        .SelectMany(chart => Read<Facet>(chart, "facets"))
        .Where(facet => facet.Axis.Contains("diverge"))
        .Any(facet => facet.Rows.All(row => row.Marks is [] || Figure.Has(row.Text)));

    private static JsonElement[] TradeOffsOf(ScenarioResult result) =>
        [.. new FigureCharts(result, null).TradeOffs
            .Select(chart => JsonSerializer.SerializeToElement(chart, JsonSerializerOptions.Web))];

    private static T[] Read<T>(JsonElement chart, string name) =>
        [.. chart.Items(name).Select(json => json.Deserialize<T>(JsonSerializerOptions.Web)!)];

    private IEnumerable<string> TextsOf(JsonElement chart)
    {
        (Facet[] facets, TradeView[] views) = (Read<Facet>(chart, "facets"), Read<TradeView>(chart, "views"));
        ChartRow[] rows = [.. facets.SelectMany(facet => facet.Rows), .. views.SelectMany(view => view.Points)];
        bool isCurve = chart.Text("kind") is "curves";
        // A sweep's axis has the unit of its levels in its label.
        IEnumerable<string> labels = !isCurve ? rows.SelectMany(row => PartsOf(row.Label))
            : Read<Series>(chart, "series").SelectMany(series => PartsOf(series.Name));
        return
        [
            chart.Text("title")!, .. labels, .. rows.SelectMany(row => (string[])[row.Text, row.Badge]),
            .. chart.Items("facets").SelectMany(facet => facet.Items("rows"))
                .Concat(chart.Items("views").SelectMany(view => view.Items("points")))
                .Select(row => row.Text("problems") ?? ""),
            .. rows.SelectMany(row => row.Marks).SelectMany(mark => (string[])[mark.Symptoms, mark.Sign]),
            .. facets.Concat(views.SelectMany(view => (Facet[])[view.Across, view.Up]))
                .SelectMany(facet => (string[])[facet.Title, facet.Axis, facet.Band?.Label ?? "", .. facet.Notes]),
            .. Read<string>(chart, "xs"), .. Read<string>(chart, "ys"),
            .. chart.Items("cells")
                .SelectMany(_ => (string[])["met", "median", "symptoms"], (cell, key) => cell.Text(key)!),
        ];
    }

    /// <summary>Both formats name a swept set by its factors, and may put a description after a name.</summary>
    private IEnumerable<string> PartsOf(string label) => label.Split([" (", ", "], StringSplitOptions.None)
        .Select(part => Page.At("labels") is { } all && all.TryGetProperty(part, out JsonElement json)
            ? json.Text("whole")! : part);

    /// <summary>The marks of each panel in the order of drawing, with the axis along which they lie.</summary>
    private IEnumerable<(Mark[] Across, Mark[] Up, TradeView? View)> Panels()
    {
        foreach (TradeView view in Charts.SelectMany(chart => Read<TradeView>(chart, "views"))
            .GroupBy(view => view.Title).SelectMany(views => views))
        {
            var both = view.Across.Rows.Zip(view.Up.Rows, (x, y) => x.Marks.Zip(y.Marks))
                .SelectMany(entries => entries).ToArray();
            yield return ([.. both.Select(entry => entry.First)], [.. both.Select(entry => entry.Second)], view);
        }

        Facet[] facets = [.. Charts.SelectMany(chart => Read<Facet>(chart, "facets"))];
        if (Name is "sweep" or "halt-risk")
        {
            foreach (Facet facet in facets) yield return ([], [.. facet.Marks], null);
            yield break;
        }

        foreach (var axis in facets.GroupBy(facet => facet.Axis))
            yield return ([.. axis.SelectMany(facet => facet.Marks)], [], null);
    }

    private IEnumerable<string> MisplacedMarks()
    {
        int legend = Name is not ("sweep" or "halt-risk") ? 0
            : Read<Series>(Charts[0], "series").Count(series => series.Name.Length > 0);
        int count = Panels().Sum(panel => Math.Max(panel.Across.Length, panel.Up.Length));
        // A single panel of curves has its labels on its lines, or else its legend below it.
        var drawn = Panels().Count() > 1 ? Figure.Marks[legend..]
            : Figure.Marks.Length == count + legend ? Figure.Marks[..count] : Figure.Marks;
        if (drawn.Length != count) return [$"has {drawn.Length} marks, not {count}"];

        List<string> faults = [];
        Queue<(double X, double Y)[]> whiskers = new(Figure.Whiskers);
        foreach ((Mark[] across, Mark[] up, TradeView? view) in Panels())
        {
            List<(double Value, double Pixel)> xs = [], ys = [];
            for (int i = 0; i < Math.Max(across.Length, up.Length); i++, drawn = drawn[1..])
            {
                (Mark? x, Mark? y) = (across.ElementAtOrDefault(i), up.ElementAtOrDefault(i));
                if (drawn[0].IsHollow != (x?.IsCensored is true || y?.IsCensored is true)) faults.Add("hides a bound");
                Place(x, xs, at => at.X);
                Place(y, ys, at => -at.Y);
            }

            if (!IsToScale(xs, view?.Across) || !IsToScale(ys, view?.Up)) faults.Add("misplaces a mark");
        }

        return faults;

        void Place(Mark? mark, List<(double, double)> axis, Func<(double X, double Y), double> pixel)
        {
            if (mark is null) return;
            axis.Add((mark.Value, pixel((drawn[0].X, drawn[0].Y))));
            if (mark.Low == mark.High) return;
            if (!whiskers.TryDequeue(out var ends)) faults.Add("lacks an interval");
            else if (mark is { Low: { } low, High: { } high })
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
