namespace FlowSim.Analysis.Result;

/// <summary>The whole nodes that a share selects, and the number of its candidates.</summary>
internal sealed record NodeShare(int Count, int Total)
{
    /// <summary>From 0 to 1, with the digits of <see cref="Percent"/>.</summary>
    public double Value => Math.Round((double)Count / Total, Total > 1000 ? 4 : 3);

    public string Percent => FormattableString.Invariant($"{100 * Value:0.##}%");

    /// <summary>For instance <c>6 of 20 nodes (30%)</c>.</summary>
    public string Text(string nodes = "nodes") =>
        FormattableString.Invariant($"{Count} of {Total} {nodes} ({Percent})");
}
