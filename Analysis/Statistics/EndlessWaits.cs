namespace FlowSim.Analysis.Statistics;

/// <summary>Counts the waits that never end, because their transactions were refused or lost.</summary>
/// <param name="Total">All waits, including those that ended.</param>
internal readonly record struct EndlessWaits(long Total, long Refused, long Lost)
{
    public double Share => (Refused + Lost) / (double)Total;

    public EndlessWaits Plus(EndlessWaits more) => new(Total + more.Total, Refused + more.Refused, Lost + more.Lost);

    /// <summary>Whether the quantile at a level, such as 0.99, falls on an endless wait. Those rank after all
    /// others.</summary>
    public bool ContainQuantile(double level) => Total - Refused - Lost < level * Total;
}
