using ScottPlot.Plottables;

namespace FlowSim.Tests.Analysis;

public sealed class PointLabelsTests
{
    private static readonly Scale X = new([0, 1], 100, 1500), Y = new([0, 1], 640, 40);

    [Test]
    public void The_grid_counts_the_points_in_a_rectangle()
    {
        Random random = new(1);
        CoverageGrid grid = new(X, Y);
        List<(double X, double Y)> points = [];
        for (int i = 0; i < 200; i++)
        {
            points.Add((100 + 1400 * random.NextDouble(), 40 + 600 * random.NextDouble()));
            grid.Add([points[^1]]);
            // These edges are those of cells, and some lie outside the panel.
            (int left, int top) = (1 + 3 * random.Next(500), 1 + 3 * random.Next(200));
            (int right, int bottom) = (left + 3 * random.Next(300), top + 3 * random.Next(150));
            Assert.That(grid.Count(left, top, right, bottom),
                Is.EqualTo(points.Count(at => at.X >= left && at.X < right && at.Y >= top && at.Y < bottom)));
        }
    }

    [TestCase(3, 120), TestCase(8, 4), TestCase(16, 12)]
    public void Labels_keep_the_order_of_their_lines_and_do_not_overlap(int count, int apart)
    {
        using ScottPlot.Plot plot = PlotFrame.Empty();
        PointLabels labels = new(new PlotCanvas(plot), X, Y, []);
        int[] ranks = [.. Enumerable.Range(0, count).Select(line => (5 * line + 1) % count)];
        foreach (int rank in ranks) labels.Avoid([(X.From, 200 + apart * rank), (X.To, 260 + apart * rank)]);
        labels.WriteOnLines([.. ranks.Select(rank => ((string[])[NameOf(rank)], ScottPlot.Colors.Black))]);

        Text[] texts = [.. plot.GetPlottables<Text>().OrderByDescending(text => text.Location.Y)];
        Assert.That(texts.Select(text => text.LabelText), Is.EqualTo(ranks.Order().Select(NameOf)));
        Assert.That(texts.SelectMany((text, i) => texts[..i].Where(other =>
            other.Location.Y - text.Location.Y < PlotCanvas.LineHeight
            && Math.Abs(other.Location.X - text.Location.X) < PlotCanvas.WidthOf(text.LabelText))), Is.Empty);

        static string NameOf(int rank) => $"set-{(char)('a' + rank)}";
    }
}
