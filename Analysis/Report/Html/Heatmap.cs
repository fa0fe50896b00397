namespace FlowSim.Analysis.Report.Html;

/// <summary>A heat map of shares of runs.</summary>
/// <param name="Name">The tab label.</param>
/// <param name="Xs">The column labels.</param>
/// <param name="Ys">The row labels.</param>
/// <param name="Cells">In row-major order.</param>
internal sealed record Heatmap(string Name, string Title, string XName, string YName, IReadOnlyList<string> Xs,
    IReadOnlyList<string> Ys, IReadOnlyList<HeatCell> Cells) : Chart;
