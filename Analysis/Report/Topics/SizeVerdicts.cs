using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Tells which node counts meet the limits. Sizes and lines with one verdict share a sentence.</summary>
internal sealed class SizeVerdicts(ScenarioResult result, IReadOnlyList<CommitteeResult> committees)
{
    private bool HasLimits => committees[0].MeetsLimits is not null;

    /// <summary>Null without limits.</summary>
    public string? Of(CurveLine[] lines)
    {
        if (!HasLimits) return null;
        var verdicts = from line in lines
                       from same in line.Points.GroupBy(point => Verdict(point.Set), point => point.Level)
                       orderby same.Key.Place
                       group line.Name by (Sizes: SweepLabels.Listed([.. same]), same.Key.Text);
        return string.Join('\n', verdicts.Select(same => $"At {same.Key.Sizes}{With(same)}, {same.Key.Text}."));

        string With(IEnumerable<string> names) => lines.Length == 1 ? "" : $" with {Capped(names, "or")}";
    }

    public string? Advice()
    {
        if (committees.Any(one => one.Exclusion is SetPlace.LimitUnconfirmed))
            return $"Some limits are not confirmed: {LimitText.Advice(result)}.";
        if (HasLimits) return null;
        string example = committees[0].Varied is Role.Consensus
            ? "{ metric: epoch-end-error, within: 1s }"
            : "{ metric: tx-seal-p50, max: 15s }";
        return $"To see which sizes these settings support, add 'limits', such as {example}.";
    }

    private (SetPlace? Place, string Text) Verdict(string set)
    {
        SetPlace? place = committees.First(one => one.Set == set).Exclusion;
        return (place, place switch
        {
            null when committees[0].Limits is [var only] => $"the limit {only} is met",
            null => "all limits are met",
            SetPlace.BreaksLimit => $"{Gravest(set)} is broken",
            SetPlace.Halts => "the chain halts",
            SetPlace.SealsIncorrectly => "incorrect results are sealed",
            SetPlace.MissingRuns => "runs are missing",
            _ => $"{Gravest(set)} is not confirmed ({WhyUnconfirmed(set)})",
        });
    }

    private string Gravest(string set) =>
        LimitText.Of(result, set).FirstOrDefault() is { } limit ? $"the limit {limit.Limit}" : "a limit";

    private string WhyUnconfirmed(string set)
    {
        if (result.Bounds.Any(one => one.Set == set && one.Cause is UnknownCause.ShortTail)) return "runs too short";
        bool isMeasured = LimitText.Of(result, set)
            .Any(limit => limit is { State: LimitState.Unconfirmed, Estimate.Censoring: Bound.None });
        if (!isMeasured) return "censored or unmeasured";
        return result.Seeds < Median.Fewest ? "too few seeds" : "CI too wide";
    }
}
