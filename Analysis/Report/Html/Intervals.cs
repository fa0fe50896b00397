namespace FlowSim.Analysis.Report.Html;

/// <summary>A forest plot of estimates and confidence intervals. The script only draws; verdicts are precomputed.
/// </summary>
/// <param name="Name">The tab label.</param>
/// <param name="Series">The legend entries.</param>
/// <param name="Facets">The subplots, each with an axis.</param>
internal sealed record Intervals(string Name, string Title, IReadOnlyList<Series> Series, IReadOnlyList<Facet> Facets)
    : Chart
{
    /// <summary>The subplots. Only the first row of a set and condition keeps its problems.</summary>
    public IReadOnlyList<Facet> Facets { get; init; } = WithProblemsOnce(Facets);

    /// <summary>Whether to draw the marks as bars, with facets of the same rows side by side.</summary>
    public bool IsRates { get; init; }

    /// <summary>Explains the signs in the rows' values.</summary>
    public IReadOnlyList<string> Notes =>
        [.. KeyLegend.Describe(string.Join('\n', Facets.SelectMany(facet => facet.Rows).Select(row => row.Text)))];

    private static Facet[] WithProblemsOnce(IReadOnlyList<Facet> facets)
    {
        HashSet<(string Condition, string Set, RowProblem Problem)> shown = [];
        return [.. facets
            .Select(facet => facet with { Rows = [.. facet.Rows.Select(row => WithNewProblemsOnly(facet, row))] })];

        ChartRow WithNewProblemsOnly(Facet facet, ChartRow row) => row with
        {
            ProblemList = Array.FindAll(row.ProblemList, problem => shown.Add((facet.Title, row.Label, problem))),
        };
    }
}
