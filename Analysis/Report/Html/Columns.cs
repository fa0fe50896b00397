using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The data of a chart of views over time: a set's views, binned by their start into columns of equal
/// duration. Each column has a band of values, and details of its longest view.</summary>
/// <param name="Bands">Per quantity, each column's 5th, 50th and 95th percentile in thousandths, flattened; null where
/// no view began. View times have their mean in the middle.</param>
/// <param name="Lost">Per column, the share of failed views in thousandths.</param>
/// <param name="Views">Per column, the longest view; null where none began.</param>
/// <param name="Seeds">The longest view's seed.</param>
/// <param name="Lasted">The longest view's duration in milliseconds.</param>
/// <param name="Stories">Per column, an index into <paramref name="Texts"/>; -1 if the longest view neither failed nor
/// was slow.</param>
/// <param name="Texts">Why views failed or were slow.</param>
internal sealed record Columns(IReadOnlyList<int?[]> Bands, IReadOnlyList<int> Lost, IReadOnlyList<ulong?> Views,
    IReadOnlyList<ulong> Seeds, IReadOnlyList<int> Lasted, IReadOnlyList<int> Stories, IReadOnlyList<string> Texts)
{
    private const double Thousand = 1000;

    private static readonly double[] Quantiles = [0.05, 0.5, 0.95];

    /// <summary>Bins views into columns.</summary>
    /// <param name="views">The views, sorted by start time.</param>
    /// <param name="quantities">The quantities to summarize.</param>
    /// <param name="seconds">The total time span.</param>
    /// <param name="count">The number of columns.</param>
    public static Columns Of(
        SeenView[] views, IReadOnlyList<Func<ViewRow, double>> quantities, double seconds, int count)
    {
        int?[][] bands = [.. quantities.Select(_ => new int?[count * Quantiles.Length])];
        ulong?[] longestViews = new ulong?[count];
        ulong[] seeds = new ulong[count];
        int[] longestMilliseconds = new int[count];
        int[] lostThousandths = new int[count];
        int[] storyIndexes = new int[count];
        List<string> texts = [];
        int from = 0;
        for (int column = 0; column < count; column++)
        {
            storyIndexes[column] = -1;
            int until = from;
            while (until < views.Length && views[until].Row.EnteredSeconds * count < seconds * (column + 1)) until++;
            if (until == from) continue;
            ReadOnlySpan<SeenView> inColumn = views.AsSpan(from..until);
            from = until;
            for (int i = 0; i < bands.Length; i++) FillQuantiles(bands[i], column, inColumn, quantities[i]);
            SeenView longest = inColumn[0];
            foreach (SeenView view in inColumn)
            {
                if (view.Length > longest.Length) longest = view;
                if (view.IsLost) lostThousandths[column]++;
            }

            lostThousandths[column] = (int)Math.Ceiling(Thousand * lostThousandths[column] / inColumn.Length);

            (longestViews[column], seeds[column]) = (longest.Row.View, longest.Seed);
            longestMilliseconds[column] = (int)Math.Round(longest.Length * Thousand);
            if (longest.Story.Length == 0) continue;
            storyIndexes[column] = texts.Count;
            texts.Add(longest.Story);
        }

        return new Columns(bands, lostThousandths, longestViews, seeds, longestMilliseconds, storyIndexes, texts);
    }

    /// <summary>The quantile of sorted values, without interpolation.</summary>
    public static double QuantileOf(ReadOnlySpan<double> ascending, double share) =>
        ascending[(int)Math.Round(share * (ascending.Length - 1))];

    private static void FillQuantiles(int?[] band, int column, ReadOnlySpan<SeenView> views,
        Func<ViewRow, double> quantity)
    {
        double[] values = new double[views.Length];
        int filled = 0;
        foreach (SeenView view in views)
        {
            double value = quantity(view.Row);
            // Skip values that would overflow an int (weeks off schedule).
            if (Math.Abs(value) * Thousand < int.MaxValue) values[filled++] = value;
        }

        if (filled == 0) return;
        Array.Sort(values, 0, filled);
        for (int i = 0; i < Quantiles.Length; i++)
        {
            bool showsMean = Quantiles[i] == 0.5 && quantity == TimeSeriesChart.ViewTime;
            double value =
                showsMean ? values.Take(filled).Average() : QuantileOf(values.AsSpan(0, filled), Quantiles[i]);
            band[column * Quantiles.Length + i] = (int)Math.Round(value * Thousand);
        }
    }
}
