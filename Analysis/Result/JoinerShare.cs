namespace FlowSim.Analysis.Result;

/// <summary>The execution nodes that join in each run of a study. Whole nodes seldom make up the written share.
/// </summary>
/// <param name="Written">The study's share of joiners, from 0 to 1.</param>
/// <param name="Joining">The execution nodes that join.</param>
/// <param name="Nodes">All execution nodes.</param>
public sealed record JoinerShare(double Written, int Joining, int Nodes)
{
    /// <summary>Their share in the runs.</summary>
    public double Simulated => (double)Joining / Nodes;
}
