using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>What a real network must change to run a set that an Answer recommends.</summary>
/// <param name="Lines">The flow-go flags by role, and comments on the changes that have no flag.</param>
internal sealed record WinnerFlags(string Set, string Lines, bool NeedsRelease)
{
    public string Release => NeedsRelease
        ? "This set needs a flow-go release. Its results may not hold for its flags alone."
        : "These changes need no flow-go release.";

    /// <summary>The flags of the first few winners; none if the Answer recommends no set, or has an error.</summary>
    public static IEnumerable<WinnerFlags> List(ComposedAnswer answer)
    {
        if (answer.Source is not { } source) return [];
        if (answer.Findings.Any(finding => finding.Severity is FindingSeverity.Error)) return [];
        ArmLabels labels = new(source);
        return ListWinners(labels.Labelled(), answer.Recommended).Take(Strings.MaxNamedSets)
            .Select(label => answer.Context.FindFlags(labels.SetOf(label)!)).OfType<WinnerFlags>();
    }

    /// <summary>The favoured sets that have won, and are not merely ahead. Both sides of a trade-off count as winners,
    /// and so do the flags that a search advises until a release.</summary>
    private static IEnumerable<string> ListWinners(ScenarioResult result, IReadOnlyList<string> favoured) =>
        result switch
        {
            { Tune: not null } => RankingLeaders.RecommendedByTune(result) is null ? [] : favoured,
            { Decision.Outcome: DecisionOutcome.TradeOff, HasDefaultMetric: false } => favoured,
            { Decision: { } decision, HasDefaultMetric: false } =>
                RankingLeaders.Recommended(result, decision).Intersect(favoured),
            _ => [],
        };
}
