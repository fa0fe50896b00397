namespace FlowSim.Analysis.Result;

/// <summary>How many nodes a share such as <c>30%</c> selects after rounding, out of how many candidates.</summary>
internal sealed record NodeShare(int Count, int Total)
{
    /// <summary>The share from 0 to 1, rounded to 0.1%, or to 0.01% among more than 1000 nodes.</summary>
    public double Value => Math.Round((double)Count / Total, Total > 1000 ? 4 : 3);

    public string Percent => FormattableString.Invariant($"{100 * Value:0.##}%");

    /// <summary>For instance <c>6 of 20 nodes (30%)</c>.</summary>
    public string Text(string nodes = "nodes") =>
        FormattableString.Invariant($"{Count} of {Total} {nodes} ({Percent})");
}
