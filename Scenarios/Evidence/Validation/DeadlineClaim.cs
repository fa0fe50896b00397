namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Tests the working group's claim that an epoch still ends on time with 10 to 15 % faulty nodes, and finds
/// the largest share at which it does.</summary>
internal sealed class DeadlineClaim : IPublishedFigures
{
    private const string Source = "working group, 2024-04-25";

    private static readonly int[] FaultyPercents = [0, 5, 10, 15, 20, 25, 33];

    private static readonly int[] ClaimedPercents = [10, 15];

    private static readonly string[] FaultKinds = ["off", "late", "half and half"];

    private static readonly string[] Header =
    [
        "| faulty nodes | fault | on time | epoch-end error, median, s | never ended | mean view time, s "
        + "| views left by TC, per 1000 |",
        "|---|---|---|---|---|---|---|",
    ];

    public string Id => "deadline";

    public string Title => "Epoch deadline with offline or late leaders";

    public ReferenceKind ReferenceKind => ReferenceKind.Authors;

    public string Setup =>
        "Profile mainnet-2024, 94 consensus nodes, τ0 800 ms; 20 seeds of a 1,000-view epoch. Faulty nodes are drawn "
        + "per seed and are offline (`off`), publish 100 ms before the timeout (`late`), or `half and half`. The "
        + "claim is that the deadline holds with 10 % (conservative) to 15 % faulty nodes; it is tested with gossip. "
        + "On time means within 2.5 s, because a faulty leader at the very end costs two timeouts (2.09 s) that "
        + "cannot be recovered. Over mainnet's 756,000 views random variation averages out, so what matters is the "
        + "mean view time: if its CI lies above 800 ms, a weekly epoch misses its deadline by hours.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<DeadlineRow> healthy = DeadlineRow.Schedule(queue, percent: 0, "off");
        Dictionary<string, Func<DeadlineRow>[]> faultyRows = [];
        foreach (string fault in FaultKinds)
            faultyRows[fault] =
                [.. FaultyPercents.Skip(1).Select(percent => DeadlineRow.Schedule(queue, percent, fault))];
        Func<DeadlineRow>[] claimed =
        [
            .. from fault in FaultKinds
               from percent in ClaimedPercents
               select DeadlineRow.Schedule(queue, percent, fault, hasGossip: true),
        ];
        return () =>
            Compare([.. claimed.Select(row => row())], healthy(), fault => faultyRows[fault].Select(row => row()));
    }

    private static FamilyResult Compare(
        DeadlineRow[] claimed, DeadlineRow healthy, Func<string, IEnumerable<DeadlineRow>> faultyRows)
    {
        List<string> lines =
        [
            "With gossip:", "", .. Header, .. claimed.Select(row => row.ToText()),
            "", "A wider range, with direct delivery:", "", .. Header,
        ];
        List<string> answers = [];
        foreach (string fault in FaultKinds)
        {
            List<DeadlineRow> series = [healthy, .. faultyRows(fault)];
            // All series share the healthy row, so only the first prints it.
            lines.AddRange(series.Skip(answers.Count == 0 ? 0 : 1).Select(row => row.ToText()));
            answers.Add(DeadlineRow.DescribeTolerance(fault, series));
        }

        return new FamilyResult([.. claimed.Select(CompareWithClaim)], [.. lines, "", Conclusion(answers)]);
    }

    private static ValidationResult CompareWithClaim(DeadlineRow row)
    {
        string percent = row.Percent.ToString(CultureInfo.InvariantCulture);
        return ValidationResult.OfShare(
            new Target($"deadline-{row.Fault.Replace(' ', '-')}-{percent}",
                $"share of epochs on time with {percent} % {row.Fault}", Source, Expected: 1, Margin: 0.2, Decimals: 2),
                row.OnTime, row.Runs);
    }

    private static string Conclusion(List<string> answers) =>
        $"Tolerated share by fault: {string.Join("; ", answers)}. The working group claims 10 % (conservative) to 15 "
        + "%. The table holds for this model: node placement and processing times are assumptions, faulty nodes are "
        + "spread over the committee, and there are no other faults. With offline nodes the deadline is missed because "
        + "of timeout backoff, not single timeouts: a view fails with probability L = 1 - (1 - p)², a TC adds a failed "
        + "round and a QC removes one, and each round beyond six multiplies the timeout by 1.2. Failed rounds "
        + "therefore accumulate from L = 1/2 (p = 29 %), and the uncapped mean timeout diverges from 1.2 L / (1 - L) = "
        + "1 (p = 26 %).";
}
