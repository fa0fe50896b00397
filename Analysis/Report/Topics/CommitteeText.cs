using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The table of a scenario that varies a node count, and the standing of each size.</summary>
internal sealed class CommitteeText(ScenarioResult result, IReadOnlyList<CommitteeResult> committees)
{
    /// <summary>Groups of sets that differ only in that count, each in ascending order.</summary>
    private readonly CommitteeResult[][] lines =
    [
        .. committees.GroupBy(one => one.Settings)
            .Select(line => line.OrderBy(one => one.Size).ToArray()),
    ];

    /// <summary>
    /// The metrics to show, at least two: the primary ones (default: finality latency), then those of broken or
    /// unconfirmed limits.
    /// </summary>
    private string[] Metrics
    {
        get
        {
            string[] named = [.. result.RankingMetrics.DefaultIfEmpty(ArrivalObserver.FinalP50.Name)
                .Union(result.Limits.Select(limit => limit.Metric))];
            return [.. named.Union(result.Estimates.Select(one => one.Metric)).Take(Math.Max(2, named.Length))];
        }
    }

    /// <summary>
    /// The cell or badge text: why the set is ineligible, or that it meets the limits; otherwise empty.
    /// </summary>
    public static string Standing(CommitteeResult set) =>
        set.Exclusion is { } place ? ResultTables.PlaceText(place) : set.MeetsLimits is true ? "meets limits" : "";

    public static Tone ToneOf(CommitteeResult set) => set.Exclusion is SetPlace.BreaksLimit or SetPlace.Halts ? Tone.Bad
        : set.MeetsLimits is true ? Tone.Good
        : Tone.Plain;

    public SummaryTable Table()
    {
        string[] metrics = Metrics;
        MetricEstimate[] shown = [.. result.Estimates.Where(one => metrics.Contains(one.Metric))];
        (string Condition, CommitteeResult Set)[] rows =
            [.. result.Conditions.SelectMany(condition => lines.SelectMany(line => line), (one, set) => (one, set))];
        bool hasStanding = committees.Any(one => Standing(one).Length > 0);
        return new SummaryTable($"Medians of {Count(result.Seeds, "run")}{ResultTables.Interval(result)}, not paired",
            ["", .. metrics.Select(metric => new Digits(metric, []).Label),
                .. hasStanding ? ["overall"] : (string[])[]],
            [
                .. rows.Select(row => (Prose[])
                [
                    (result.Conditions.Count > 1 ? Digits.Heading(row.Condition) + PlainTable.GroupMark : "")
                        + row.Set.Set,
                    .. metrics.Select(metric => Cell(result.Find(metric, row.Set.Set, row.Condition))),
                    .. hasStanding ? [Standing(row.Set)] : (string[])[],
                ]),
            ], [.. ResultTables.Notes(result, [.. shown.Select(one => one with { VersusBaseline = null })])])
        { Tones = [.. rows.Select(row => ToneOf(row.Set))] };

        Prose Cell(MetricEstimate? one) => one is null ? "-"
            : ResultTables.Cell(result, new Digits(one.Metric, [one.Estimate?.Value]), one, hasInterval: true);
    }
}
