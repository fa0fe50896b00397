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

    [TestCase(3, 120, true), TestCase(2, 12, true), TestCase(3, 12, false), TestCase(2, 2, false)]
    public void Lines_get_labels_only_if_each_is_nearest_to_its_own(int count, int apart, bool areLabelled)
    {
        using ScottPlot.Plot plot = PlotFrame.Empty();
        PointLabels labels = new(new PlotCanvas(plot), X, Y, []);
        int[] lines = [.. Enumerable.Range(0, count)];
        foreach (int line in lines) labels.Avoid([(X.From, 200 + apart * line), (X.To, 200 + apart * line)]);

        Assert.That(labels.TryWrite(lines.Select(line => new LineLabel(line, ["set"], ScottPlot.Colors.Black))),
            Is.EqualTo(areLabelled));
        double[] middles = [.. plot.GetPlottables<Text>().Select(text => PlotCanvas.LineHeight / 2 - text.Location.Y)];
        Assert.That(middles.Select(middle => lines.MinBy(line => Math.Abs(200 + apart * line - middle))),
            Is.EqualTo(areLabelled ? lines : []));
    }

    [TestCase(300, true), TestCase(5, false)]
    public void Points_get_labels_only_if_they_are_apart(int apart, bool areLabelled)
    {
        using ScottPlot.Plot plot = PlotFrame.Empty();
        (double X, double Y)[] points = [(500, 300), (500 + apart, 300)];
        PointLabels labels = new(new PlotCanvas(plot), X, Y, points);
        Assert.That(labels.TryWrite(points.Select(point => new LineLabel(0, ["set"], ScottPlot.Colors.Black, point))),
            Is.EqualTo(areLabelled));
    }
}
