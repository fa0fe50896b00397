using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Faults;
using FlowSim.Liars;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Finds the largest share of faulty nodes at which an epoch still ends on time.</summary>
internal sealed class DeadlineClaim : IPublishedFigures
{
    private const string Source = "working group, 2024-04-25";

    private static readonly int[] Percents = [0, 5, 10, 15, 20, 25, 33];

    private static readonly int[] Claimed = [10, 15];

    private static readonly string[] Kinds = ["off", "late", "half and half"];

    private static readonly string[] Header =
    [
        "| faulty nodes | fault | on time | epoch-end error, median, s | never ended | mean view time, s "
        + "| views left by TC, per 1000 |",
        "|---|---|---|---|---|---|---|",
    ];

    public string Id => "deadline";

    public string Title => "Epoch deadline with offline or late leaders";

    public HeldAgainst HeldAgainst => HeldAgainst.Authors;

    public string Setup =>
        "Profile mainnet-2024, 94 consensus nodes, τ0 800 ms; 20 seeds of a 1,000-view epoch. Faulty nodes are drawn "
        + "per seed and are offline (`off`), publish 100 ms before the timeout (`late`), or `half and half`. The "
        + "claim is that the deadline holds with 10 % (conservative) to 15 % faulty nodes; it is tested with gossip. "
        + "On time means within 2.5 s, because a faulty leader at the very end costs two timeouts (2.09 s) that "
        + "cannot be recovered. Over mainnet's 756,000 views random variation averages out, so what matters is the "
        + "mean view time: if its CI lies above 800 ms, a weekly epoch misses its deadline by hours.";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        Func<DeadlineRow> healthy = DeadlineRow.Of(bench, 0, "off");
        ILookup<string, Func<DeadlineRow>> bad =
            (from how in Kinds from percent in Percents.Skip(1) select (how, Row: DeadlineRow.Of(bench, percent, how)))
            .ToLookup(each => each.how, each => each.Row);
        Func<DeadlineRow>[] claimed =
            [.. from how in Kinds from percent in Claimed select DeadlineRow.Of(bench, percent, how, hasGossip: true)];
        return () => Compare([.. claimed.Select(row => row())], healthy(), how => bad[how].Select(row => row()));
    }

    private static FamilyResult Compare(
        DeadlineRow[] claimed, DeadlineRow healthy, Func<string, IEnumerable<DeadlineRow>> bad)
    {
        List<string> rows =
        [
            "With gossip:", "", .. Header, .. claimed.Select(row => row.ToText()),
            "", "A wider range, with direct delivery:", "", .. Header,
        ];
        List<string> answers = [];
        foreach (string how in Kinds)
        {
            List<DeadlineRow> series = [healthy, .. bad(how)];
            rows.AddRange(series.Skip(answers.Count == 0 ? 0 : 1).Select(row => row.ToText()));
            answers.Add(DeadlineRow.Answer(how, series));
        }

        return new FamilyResult([.. claimed.Select(Judged)], [.. rows, "", Answer(answers)]);
    }

    private static Finding Judged(DeadlineRow row)
    {
        string percent = row.Percent.ToString(CultureInfo.InvariantCulture);
        return Finding.OfShare(
            new Target($"deadline-{row.How.Replace(' ', '-')}-{percent}",
                $"share of epochs on time with {percent} % {row.How}", Source, 1, 0.2, 2), row.OnTime, row.Runs);
    }

    private static string Answer(List<string> answers) =>
        $"Tolerated share by fault: {string.Join("; ", answers)}. The working group claims 10 % (conservative) to 15 "
        + "%. The table holds for this model: node placement and processing times are assumptions, faulty nodes are "
        + "spread over the committee, and there are no other faults. With offline nodes the deadline is missed because "
        + "of timeout backoff, not single timeouts: a view fails with probability L = 1 - (1 - p)², a TC adds a failed "
        + "round and a QC removes one, and each round beyond six multiplies the timeout by 1.2. Failed rounds "
        + "therefore accumulate from L = 1/2 (p = 29 %), and the uncapped mean timeout diverges from 1.2 L / (1 - L) = "
        + "1 (p = 26 %).";
}

/// <summary>The runs for one share of faulty nodes and one fault type.</summary>
/// <param name="Percent">The share, rounded to whole nodes.</param>
/// <param name="How">The fault: <c>off</c>, <c>late</c>, or <c>half and half</c>.</param>
/// <param name="Cells">One per run.</param>
public sealed record DeadlineRow(int Percent, string How, IReadOnlyList<DeadlineRow.Cell> Cells)
{
    private const int Nodes = 94;

    /// <summary>
    /// Allowed epoch-end error, s. A faulty leader near the end costs two timeouts (2.09 s) that cannot be made up.
    /// </summary>
    private const double Tolerance = 2.5;

    /// <summary>The number of runs whose epoch ended on time. An epoch that never ended counts as late.</summary>
    public int OnTime => Cells.Count(cell => Math.Abs(cell.Error) <= Tolerance);

    public int Runs => Cells.Count;

    /// <summary>The number of faulty nodes, rounded to the nearest.</summary>
    private static int Bad(int percent) => (Nodes * percent + 50) / 100;

    /// <summary>Schedules the runs.</summary>
    public static Func<DeadlineRow> Of(Workbench bench, int percent, string how) => Of(bench, percent, how, false);

    internal static Func<DeadlineRow> Of(Workbench bench, int percent, string how, bool hasGossip)
    {
        int bad = Bad(percent);
        int late = how switch { "off" => 0, "late" => bad, _ => bad / 2 };
        Func<Cell[]> cells = bench.Each(Specs(bad, late, hasGossip), Cell.Of);
        return () => new DeadlineRow(percent, how, cells());
    }

    public string ToText()
    {
        Estimate share = Proportion.Of(OnTime, Runs);
        int endless = Cells.Count(cell => !double.IsFinite(cell.Error));
        return string.Create(CultureInfo.InvariantCulture,
            $"| {Percent} % ({Bad(Percent)}) | {How} | {OnTime} of {Runs} ({share.Low:P0} to {share.High:P0}) ")
            + string.Create(CultureInfo.InvariantCulture, $"| {MedianError()} | {endless} ")
            + $"| {Mean(cell => cell.ViewTime, 4)} | {Mean(cell => cell.Timeouts, 0)} |";
    }

    /// <summary>
    /// Describes from which share of faulty nodes the epoch's deadline is missed. The rows must be in ascending order.
    /// </summary>
    public static string Answer(string how, IReadOnlyList<DeadlineRow> series)
    {
        DeadlineRow holds = series.TakeWhile(row => row.OnTime == row.Runs).LastOrDefault(series[0]);
        string all = holds.OnTime == holds.Runs
            ? $"{how}, every epoch is on time up to {Text(holds)}"
            : $"{how}, no share has every epoch on time";
        if (holds == series[^1] && holds.OnTime == holds.Runs) return $"{all}, the largest share tried";
        return series.FirstOrDefault(row => 2 * row.OnTime < row.Runs) is { } broken
            ? $"{all} and most are late at {Text(broken)}"
            : $"{all} and most still are at {Text(series[^1])}";
    }

    private static string Text(DeadlineRow row) => string.Create(CultureInfo.InvariantCulture, $"{row.Percent} %");

    /// <summary>The median epoch-end error with its CI. Epochs that never ended rank last.</summary>
    private string MedianError()
    {
        Estimate median = Median.Of([.. Cells.Select(cell => cell.Error)], "s")!;
        return $"{Seconds(median.Value)} ({Seconds(median.Low)} to {Seconds(median.High)})";
    }

    private static string Seconds(double value) =>
        double.IsFinite(value) ? value.ToString("F2", CultureInfo.InvariantCulture) : "never";

    private string Mean(Func<Cell, double> figure, int decimals) =>
        Estimate.OfMean([.. Cells.Select(figure)], "")!.ToText(decimals);

    private static RunSpec[] Specs(int bad, int late, bool hasGossip) => [.. WrittenRuns.Of($$"""
        profile: mainnet-2024
        nodes: { consensus: {{Count(Nodes)}}, collection: 0, execution: 0, verification: 0, access: 0 }
        {{(hasGossip ? WrittenRuns.Gossip : "")}}
        epoch: { views: 1000, target-view-time: 800ms }
        seeds: 1..20
        duration: { epochs: 1 }
        {{(bad > 0 ? $"faults: [ {{ crash: {{ role: consensus, count: {Count(bad)} }}, during: 0s.. }} ]" : "")}}
        """).Select(spec => late > 0 ? Parted(spec, late) : spec)];

    /// <summary>
    /// Turns some of the offline nodes into late leaders. They are picked at even intervals, because adjacent nodes in
    /// the list share a region.
    /// </summary>
    private static RunSpec Parted(RunSpec spec, int late)
    {
        var crash = (NodeFault.Crash)spec.NodeFaults[0];
        int[] drawn = crash.Nodes.Members.ToArray();
        bool IsLate(int i) => (i + 1) * late / drawn.Length > i * late / drawn.Length;
        NodeSet Those(bool isLate) => new(spec.Nodes.Count, drawn.Where((_, i) => IsLate(i) == isLate));
        return spec with
        {
            NodeFaults = late == drawn.Length ? [] : [crash with { Nodes = Those(false) }],
            Liars = [new Liar.LateLeader(Those(true), SimDuration.FromMilliseconds(100))],
        };
    }

    private static string Count(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>One run.</summary>
    /// <param name="Error">Seconds late, censored if the epoch is overdue; infinite if not measured.</param>
    /// <param name="ViewTime">Mean view time, seconds.</param>
    /// <param name="Timeouts">Views left by TC, per 1000.</param>
    public sealed record Cell(double Error, double ViewTime, double Timeouts)
    {
        public static Cell Of(Measurement measured) => new(
            measured[EpochEnds.Error.Name] ?? double.PositiveInfinity,
            measured[ViewTimes.Mean.Name]!.Value,
            measured[ViewTimes.LeftByTc.Name]!.Value);
    }
}
