using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The key <c>halt-risk</c> of an upgrade or a study: how the risk of a sealing halt is estimated. It parses
/// to true for <c>by-critical-chunks</c>.</summary>
internal static class HaltRiskFormat
{
    public const string ByCriticalChunks = "by-critical-chunks";

    public static readonly Field<bool> Key = new("halt-risk", Applies.Always,
        Choices.Define("a way to find the halt risk", [("by-direct-runs", false), (ByCriticalChunks, true)]),
        "by-direct-runs: count the runs that halt. by-critical-chunks: under hcu, also count the chunks that would "
            + "halt sealing if they changed, and estimate the risk and the downtime at every share of changed chunks.",
        defaultText: "by-direct-runs")
    { SharedBecause = "it decides how all sets are compared" };

    public static bool UsesCriticalChunks(SectionReader study)
    {
        bool byCriticalChunks = study.GetOrDefault(Key, false);
        if (byCriticalChunks && study.GetOrDefault(RareCauseFormat.Key, null!) is not null)
            throw study.Error("'halt-risk' needs a random sample of seeds, and 'rare-cause' screens them; remove one "
                + "of the two", Key);
        return byCriticalChunks;
    }
}
