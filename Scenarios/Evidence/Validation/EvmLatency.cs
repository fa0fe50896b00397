using FlowSim.Analysis.Metrics;
using static System.FormattableString;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares soft finality with mainnet's EVM probes, which do not wait for a collection fetch.</summary>
internal sealed class EvmLatency : IPublishedFigures
{
    private const string GatewayCaveat =
        "the simulated time leaves out the gateway's own delay, which is unknown and would make it later still";

    private static readonly MeasuredQuantity Receipt = new("mainnet", "time to an EVM receipt");

    /// <summary>The client's retries, in the order of the columns of Data/probe-evm.csv.</summary>
    private static readonly Retry[] Retries = [new("fourth", 3.3), new("fifth", 6.35)];

    public string Id => "evm";

    public string Title => "Time to an EVM receipt on mainnet";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "The runs of `transactions` at its fitted load, except that access nodes fetch collections at once: 6 seeds of "
        + "240 s, 24 s of them warm-up. An EVM gateway follows finalized blocks and asks for their events "
        + "(flow-evm-gateway issue 727), so it does not wait for collections. The simulated time runs from a "
        + "transaction's acceptance until it is finalized and executed. Nothing is fitted on the EVM probes. Their "
        + "client doubles its pause after each request, so they show only which share of the receipts had arrived by "
        + "its fourth and fifth retry, an estimated 3.3 and 6.35 s after acceptance. Those times are compared with the "
        + "simulated quantiles at the same shares. The probes are those of two providers from 17 April to 9 August "
        + "2025. **These filters were chosen after seeing the data:** receipts took twice as long before that date, "
        + "and a third provider's slower round trips blur the retries. The margin is that of `transactions`, and "
        + "**comparing quantiles instead of shares was chosen after seeing the results**, so the shares are given too.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<double[][]> runs = queue.Schedule(WrittenRuns.Build($$"""
            profile: mainnet-2025
            pipeline: { workload: { rate: {{TransactionLatency.FittedLoad}} }, switches: { access-fetch-interval: 0s } }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: 1..6
            duration: { time: 240s }
            """), spec =>
        {
            ReceiptTimes times = new(SimTime.FromSeconds(24));
            queue.Run(spec, times);
            return times.Seconds;
        });
        return () => Compare(runs());
    }

    private static FamilyResult Compare(double[][] runs)
    {
        Month[] months =
            [.. EmbeddedFile.Rows("probe-evm.csv").Select(row => Month.Of([.. row.Select(cell => cell.Text)]))];
        Month allMonths = months.Single(month => month.Name is ProbeSample.AllMonths);
        ValidationResult[] findings = [.. Retries.Zip(allMonths.Shares, CompareQuantile)];
        IEnumerable<string> caveats = findings
            .Select((finding, i) => (finding, retry: Retries[i], share: allMonths.Shares[i]))
            .Where(entry => entry.finding.Verdict == FigureVerdict.Agrees)
            .Select(entry =>
                $"**The switch to quantiles yields the `agrees` of {entry.finding.Target.Id}.** As a share, the model "
                + $"gives {SimulatedShare(entry.retry)} against the measured {Percent(entry.share)}.\n");
        return new FamilyResult(findings,
        [
            .. caveats,
            "Share of receipts by each retry. In brackets is the error of the simulated quantile at that share.", "",
            $"| month | n | {string.Join(" | ", Retries.Select(retry => Invariant($"by {retry.Seconds} s")))} |",
            "|---|---|---|---|",
            .. months.Select(month => Row(month.Name, month.Probes, Retries.Zip(month.Shares, MeasuredCell))),
            Row("simulated", runs.Sum(run => run.Length), Retries.Select(SimulatedShare)),
        ]);

        string SimulatedShare(Retry retry) =>
            Percent(runs.Average(run => run.Count(seconds => seconds <= retry.Seconds) / (double)run.Length));

        double[] QuantilesAt(double share) => [.. runs.Select(run => run[(int)(share * (run.Length - 1))])];

        string MeasuredCell(Retry retry, double share) =>
            $"{Percent(share)} ({QuantityVerdict.FormatError(QuantilesAt(share).Average(), retry.Seconds)})";

        ValidationResult CompareQuantile(Retry retry, double share)
        {
            string quantile = Invariant($"p{100 * share:0.0}");
            Target target = new($"evm-{retry.Name}-retry", $"{Receipt.Name}, {quantile}, s",
                Invariant($"mainnet's EVM probes, n={allMonths.Probes}"), retry.Seconds, ProbedLatency.DefaultMargin,
                Decimals: 2);
            return ValidationResult.Of(target, QuantilesAt(share), GatewayCaveat).AsValueOf(Receipt, quantile);
        }
    }

    private static string Percent(double share) => Invariant($"{100 * share:F1} %");

    private static string Row(string month, int count, IEnumerable<string> cells) =>
        Invariant($"| {month} | {count} | {string.Join(" | ", cells)} |");

    /// <summary>A request for the receipt, and its time since the transaction's acceptance.</summary>
    private sealed record Retry(string Name, double Seconds);

    /// <summary>A month's probes, and the share of them that each retry had answered.</summary>
    private sealed record Month(string Name, int Probes, double[] Shares)
    {
        public static Month Of(string[] cells)
        {
            int[] counts = [.. cells.Skip(1).Select(cell => int.Parse(cell, CultureInfo.InvariantCulture))];
            int probes = counts[0];
            return new Month(Name: cells[0], probes, [.. counts.Skip(1).Select(answered => answered / (double)probes)]);
        }
    }

    /// <summary>Measures the time from each transaction's acceptance until it is finalized and executed.</summary>
    /// <param name="warmupEnd">The end of the warm-up.</param>
    private sealed class ReceiptTimes(SimTime warmupEnd) : IProbe
    {
        private readonly List<(TransactionId Id, SimTime At)> accepted = [];
        private readonly Dictionary<TransactionId, SimTime> executed = [];

        /// <summary>The times in ascending order, without the transactions accepted shortly before the run's end. One
        /// that was never executed counts with its age.</summary>
        public double[] Seconds { get; private set; } = [];

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is not Notice.StatusChanged changed || entry.At < warmupEnd) return;
            if (changed.Status is TransactionStatus.Pending) accepted.Add((changed.TransactionId, entry.At));
            if (changed.Status is TransactionStatus.Executed) executed.TryAdd(changed.TransactionId, entry.At);
        }

        public void End(SimTime at) => Seconds =
        [
            .. accepted.Where(entry => entry.At + TransactionTimes.Horizon <= at)
                .Select(entry => (executed.GetValueOrDefault(entry.Id, at) - entry.At).TotalSeconds).Order(),
        ];
    }
}
