using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a scenario that varies a node count: which sizes meet the limits.</summary>
internal sealed class CommitteeText(ScenarioResult result, IReadOnlyList<CommitteeResult> committees)
{
    /// <summary>Groups of sets that differ only in that count, each in ascending order.</summary>
    private readonly CommitteeResult[][] lines =
    [
        .. committees.GroupBy(one => one.Settings)
            .Select(line => line.OrderBy(one => one.Size).ToArray()),
    ];

    /// <summary>What the sizes count, such as <c>verification nodes</c>.</summary>
    private string Nodes => $"{Strings.NameOf(committees[0].Varied)} nodes";

    private bool HasLimits => committees[0].MeetsLimits is not null;

    private string ExampleLimit => committees[0].Varied is Role.Consensus
        ? "{ metric: epoch-end-error, within: 1s }"
        : "{ metric: tx-seal-p50, max: 15s }";

    /// <summary>The limits in prose: by name if there are one or two, otherwise <c>the limits</c>.</summary>
    private string Limits => committees[0].Limits is { Count: 1 or 2 } few ? Joined(few, "and") : "the limits";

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

    public Claims Of() => new(Topic.Study)
    {
        Conclusion = HasLimits ? Supported() : ExpectationText.Answer(result) ?? Trend(),
        Favoured = [.. committees.Where(one => one.Exclusion is null).Select(one => one.Set)],
        Explanations = HasLimits && lines.Length > 1 && Met(committees).Length < committees.Count
            ? lines.Select(line => Say($"With {NameOf(line)}, {Support(line)}."))
            : [],
        Provisos = [("limits", Advice())],
        Minor = LimitText.Exclusions(result, [.. committees.Select(one => one.Placed)]),
        Caveats = [ContrastText.Evidence(null, result.Seeds)],
        Tables = [Table()],
        Notes = ["Networks of different sizes have different leaders or assignments. Their runs are not paired, so no "
            + "size wins."],
    };

    private string? Advice()
    {
        if (!HasLimits) return $"To see which sizes these settings support, add 'limits', such as {ExampleLimit}.";
        return committees.Any(one => one.Exclusion is SetPlace.LimitUnconfirmed)
            ? $"Some limits are not confirmed: {LimitText.Advice(result)}."
            : null;
    }

    private static string NameOf(CommitteeResult[] line) =>
        line[0].Settings is "" ? "the scenario's settings" : line[0].Settings;

    private static string Sizes(IEnumerable<CommitteeResult> sets, string word) =>
        Joined(sets.Select(one => one.Size).Distinct().Select(size => Invariant($"{size}")), word);

    private static CommitteeResult[] Met(IEnumerable<CommitteeResult> sets) =>
        [.. sets.Where(one => one.MeetsLimits is true)];

    /// <summary>Which sizes meet the limits. For instance <c>the limit
    /// lost-views ≤ 9 per 1000 is met with 50 consensus nodes; broken with 94</c>.</summary>
    private string Support(CommitteeResult[] line)
    {
        CommitteeResult[] met = Met(line);
        int limits = committees[0].Limits.Count;
        string others = string.Join("; ", line.Where(one => one.Exclusion is not null).GroupBy(one => one.Exclusion)
            .OrderBy(same => same.Key).Select((same, i) => same.Key switch
            {
                SetPlace.BreaksLimit => limits == 1 ? "broken" : "one is broken",
                SetPlace.Halts => "the chain halts",
                SetPlace.MissingRuns => "runs are missing",
                _ => "not confirmed",
            } + $" with {Sizes(same, "and")}{(i == 0 && met.Length == 0 ? $" {Nodes}" : "")}{WhyUnconfirmed(same)}"));
        if (met.Length == 0) return $"no size is shown to meet {Limits}: {others}";

        string start = limits switch
        {
            1 => $"the limit {Limits} is met",
            2 => $"the limits {Limits} are met",
            _ => "the limits are met",
        };
        string some = $"{start} with {Sizes(met, "and")} {Nodes}";
        return others.Length == 0 ? $"{start} at every size: {Sizes(met, "and")} {Nodes}"
            : $"{some}; {others}";
    }

    /// <summary>Why a limit is unconfirmed, such as <c> (too few seeds)</c>; empty if none is.</summary>
    private string WhyUnconfirmed(IEnumerable<CommitteeResult> sets)
    {
        LimitResult[] open = [.. sets.Where(one => one.Exclusion is SetPlace.LimitUnconfirmed)
            .SelectMany(one => LimitText.Of(result, one.Set)).Where(limit => limit.State is LimitState.Unconfirmed)];
        return open.Length == 0 ? ""
            : !open.Any(limit => limit.Estimate?.Censoring is Bound.None) ? " (censored or unmeasured)"
            : result.Seeds < Median.Fewest ? " (too few seeds)"
            : " (CI too wide)";
    }

    private Prose Supported()
    {
        if (lines is [var only]) return $"{Digits.Capitalized(Support(only))}.";
        if (Met(committees) is [])
            return $"No size is shown to meet {Limits}, with any of the settings{WhyUnconfirmed(committees)}.";
        IEnumerable<string> each = lines
            .GroupBy(line => Met(line) is [_, ..] some ? $"{Sizes(some, "and")} {Nodes}" : "no size", NameOf)
            .Select(same => $"{same.Key} with {Joined(same, "or")}");
        return $"Sizes that meet {Limits}: {string.Join("; ", each)}."
            + (WhyUnconfirmed(committees) is [_, ..] why ? $" Some others are not confirmed{why}." : "");
    }

    /// <summary>
    /// The report's conclusion if the scenario has no limits: the first metric by size.
    /// </summary>
    private Prose Trend()
    {
        string metric = Metrics[0];
        string? condition = result.Conditions.FirstOrDefault(there =>
            committees.Any(one => result.Find(metric, one.Set, there)?.Estimate is not null));
        string end = condition is null || condition == result.Conditions[0] ? "."
            : $"{Digits.Under(condition, result)}.";
        CommitteeResult[]? line = Array.Find(lines, sets => sets[0].Size != sets[^1].Size);
        (CommitteeResult Of, IntervalEstimate Value)[] points =
        [
            .. from one in line ?? committees
               let estimate = result.Find(metric, one.Set, condition)?.Estimate
               where estimate is not null
               select (one, estimate),
        ];
        if (points.Length == 0) return $"No run measured {metric}; name another metric under 'decides'.";
        Digits amounts = new(metric, points.Select(one => (double?)one.Value.Value));
        if (line is null)
        {
            // No two sets differ only in the size, so it alone explains no value.
            return $"{Digits.Capitalized(amounts.Subject)} "
                + Joined(points.Select(one => Say($"{amounts.Text(one.Value)} with {one.Of.Set}")), "and") + end;
        }

        string start = lines.Length > 1 ? $"With {NameOf(line)}, {amounts.Subject}"
            : Digits.Capitalized(amounts.Subject);
        return $"{start} " + Joined(points.Select((one, i) =>
            Say($"{amounts.Text(one.Value)} at {one.Of.Size}{(i == 0 ? $" {Nodes}" : "")}")), "and") + end;
    }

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
