namespace FlowSim.Analysis.Report;

/// <summary>A word in the cells of Results that the legend explains.</summary>
internal sealed record BlockTerm(string Word, string Meaning)
{
    public static readonly BlockTerm
        Ahead = new("ahead", "a significant gain in most runs, which may be smaller than the margin."),
        Behind = new("behind", "a significant loss in most runs, which may be smaller than the margin."),
        Likely = new("likely", "the CI is beyond the margin; a verdict needs more seeds."),
        Small = new("small", "the CI is within the margin; a verdict needs more seeds."),
        Censored = new("censored", "halts, losses or the end of the runs hid the difference."),
        Mixed = new("mixed", "typical runs differ one way, and the mean the other."),
        Unsettled = new("unsettled", "at least half of the runs never settle.");

    /// <summary>In the legend's order.</summary>
    public static readonly IReadOnlyList<BlockTerm> All = [Ahead, Behind, Likely, Small, Censored, Mixed, Unsettled];
}
