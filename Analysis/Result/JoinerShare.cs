namespace FlowSim.Analysis.Result;

/// <summary>The execution nodes that join in each run of a study. Rounding to whole nodes usually changes the requested
/// share.</summary>
/// <param name="Written">The requested share of joiners, from 0 to 1.</param>
/// <param name="Joining">The execution nodes that join.</param>
/// <param name="Nodes">All execution nodes.</param>
public sealed record JoinerShare(double Written, int Joining, int Nodes)
{
    public double Simulated => (double)Joining / Nodes;
}
