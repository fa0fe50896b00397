namespace FlowSim.Analysis.Report.Plots;

/// <summary>Counts the points in any rectangle of a panel in constant time, with a summed-area table.</summary>
internal sealed class CoverageGrid(Scale x, Scale y)
{
    /// <summary>The side of a cell, and the room around the panel that the grid also covers, in pixels.</summary>
    private const double Cell = 3, Margin = 18;

    private readonly int columns = 1 + (int)((Math.Abs(x.To - x.From) + 2 * Margin) / Cell);
    private readonly int rows = 1 + (int)((Math.Abs(y.From - y.To) + 2 * Margin) / Cell);
    private readonly List<(double X, double Y)> points = [];

    /// <summary>For each corner of a cell, the number of points above and to the left of it.</summary>
    private int[]? sums;

    /// <summary>How many points <see cref="sums"/> includes. If more were added, it is rebuilt.</summary>
    private int summedPoints = -1;

    public void Add(IEnumerable<(double X, double Y)> more) => points.AddRange(more);

    /// <summary>The number of points in a rectangle, whose edges are rounded to those of cells.</summary>
    public int Count(double left, double top, double right, double bottom)
    {
        int[] table = summedPoints == points.Count ? sums! : Sum();
        (int first, int last, int upper, int lower) = (ColumnAt(left), ColumnAt(right), RowAt(top), RowAt(bottom));
        return table[lower * columns + last] - table[lower * columns + first]
            - table[upper * columns + last] + table[upper * columns + first];
    }

    private int ColumnAt(double across) => Math.Clamp((int)((across - x.From + Margin) / Cell + 0.5), 0, columns - 1);

    private int RowAt(double up) => Math.Clamp((int)((up - y.To + Margin) / Cell + 0.5), 0, rows - 1);

    private int[] Sum()
    {
        int[] table = sums ??= new int[columns * rows];
        Array.Clear(table);
        foreach ((double across, double up) in points)
            table[RowAt(up + Cell / 2) * columns + ColumnAt(across + Cell / 2)]++;
        for (int start = columns; start < table.Length; start += columns)
        {
            for (int i = start, inRow = 0; i < start + columns; i++)
            {
                inRow += table[i];
                table[i] = table[i - columns] + inRow;
            }
        }

        summedPoints = points.Count;
        return table;
    }
}
