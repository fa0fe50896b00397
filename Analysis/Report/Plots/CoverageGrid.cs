namespace FlowSim.Analysis.Report.Plots;

/// <summary>Counts the points in any rectangle of a panel in constant time, with a summed-area table.</summary>
internal sealed class CoverageGrid(Scale x, Scale y)
{
    /// <summary>The side of a cell, and the room around the panel that the grid also covers, in pixels.</summary>
    private const double CellSize = 3, Margin = 18;

    private readonly int columns = 1 + (int)((Math.Abs(x.To - x.From) + 2 * Margin) / CellSize);
    private readonly int rows = 1 + (int)((Math.Abs(y.From - y.To) + 2 * Margin) / CellSize);
    private readonly List<(double X, double Y)> points = [];

    /// <summary>For each corner of a cell, the number of points above and to the left of it.</summary>
    private int[]? sums;

    /// <summary>How many points <see cref="sums"/> includes. If more were added, it is rebuilt.</summary>
    private int summedPoints = -1;

    public void Add(IEnumerable<(double X, double Y)> newPoints) => points.AddRange(newPoints);

    /// <summary>The number of points in a rectangle, after rounding its edges to the grid's cells.</summary>
    public int Count(double left, double top, double right, double bottom)
    {
        int[] table = summedPoints == points.Count ? sums! : BuildTable();
        (int leftColumn, int rightColumn, int topRow, int bottomRow) =
            (ColumnAt(left), ColumnAt(right), RowAt(top), RowAt(bottom));
        return table[bottomRow * columns + rightColumn] - table[bottomRow * columns + leftColumn]
            - table[topRow * columns + rightColumn] + table[topRow * columns + leftColumn];
    }

    private int ColumnAt(double pixelX) =>
        Math.Clamp((int)((pixelX - x.From + Margin) / CellSize + 0.5), 0, columns - 1);

    private int RowAt(double pixelY) => Math.Clamp((int)((pixelY - y.To + Margin) / CellSize + 0.5), 0, rows - 1);

    private int[] BuildTable()
    {
        int[] table = sums ??= new int[columns * rows];
        Array.Clear(table);
        foreach ((double pixelX, double pixelY) in points)
            table[RowAt(pixelY + CellSize / 2) * columns + ColumnAt(pixelX + CellSize / 2)]++;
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
