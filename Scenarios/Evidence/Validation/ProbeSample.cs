using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using static System.FormattableString;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>A latency that the hourly probe measures, and the metrics that correspond to it. The probe is a real client
/// that sent a transaction to mainnet and testnet every hour, and timed it.</summary>
/// <param name="Id">Its name in Data/probe-quantiles.csv and in the ids of its values.</param>
/// <param name="Metrics">The metrics of its p10, p50, p90 and p99.</param>
/// <param name="Margin">The equivalence margin from p10 to p90, s.</param>
internal sealed record ProbedLatency(string Id, string Name, IReadOnlyList<MetricDefinition> Metrics, double Margin)
{
    /// <summary>The equivalence margin, s: roughly the spread of the mainnet probe's monthly medians.</summary>
    public const double DefaultMargin = 0.3;

    public static readonly ProbedLatency Submission =
        new("submission", "time to submission", PipelineMetrics.TimeToSubmission, Margin: 0.06);

    public static readonly ProbedLatency Executed =
        new("told-executed", "time to execution", PipelineMetrics.NotifiedExecuted, DefaultMargin);

    public static readonly ProbedLatency Sealed =
        new("told-sealed", "time to seal", PipelineMetrics.NotifiedSealed, DefaultMargin);

    public static readonly ProbedLatency Balance =
        new("sealed-balance", "time to a sealed balance", PipelineMetrics.TimeToSeal, DefaultMargin);
}

/// <summary>A selection of one network's probes, whose quantiles are in Data/probe-quantiles.csv.</summary>
/// <param name="Sample">Its name in that file.</param>
/// <param name="Name">Its name in the report.</param>
/// <param name="IdPrefix">Starts the ids of its values.</param>
internal sealed record ProbeSample(string Network, string Sample, string Name, string IdPrefix)
{
    /// <summary>The month of the rows that pool all months.</summary>
    public const string AllMonths = "all";

    /// <summary>The equivalence margin of a 99th percentile, as a share of it.</summary>
    private const double TailMargin = 0.15;

    /// <summary>The measured quantiles of all months together.</summary>
    public ProbedMonth Measured(ProbedLatency latency) => Months(latency).Single(month => month.Name is AllMonths);

    /// <summary>One finding per quantile, against all months together.</summary>
    public IEnumerable<ValidationResult> Compare(ProbedLatency latency, RunFigures[] runs, string explanation = "")
    {
        ProbedMonth measured = Measured(latency);
        foreach ((int i, double seconds) in measured.Quantiles.Index())
        {
            string quantile = Invariant($"p{PipelineMetrics.QuantileLevels[i] * 100:0}");
            Target target = new($"{IdPrefix}{latency.Id}-{quantile}", $"{latency.Name}, {quantile}, s",
                Invariant($"{Name}, n={measured.Probes}"), seconds,
                quantile is "p99" ? Math.Round(TailMargin * seconds, 2) : latency.Margin);
            yield return ValidationResult.Of(target, [.. runs.Select(run => run[latency.Metrics[i]])], explanation)
                .AsValueOf(new MeasuredQuantity(Name, latency.Name), quantile);
        }
    }

    /// <summary>A Markdown table of each month's quantiles, and the error of the simulated ones.</summary>
    public IEnumerable<string> MonthlyTable(RunFigures[] runs, params ProbedLatency[] latencies) =>
    [
        $"By month, {Name}: measured seconds, and the error of the simulated value.", "",
        "| quantity | month | n | p10 | p50 | p90 | p99 |", "|---|---|---|---|---|---|---|",
        .. from latency in latencies
           from month in Months(latency)
           let cells = month.Quantiles.Zip(latency.Metrics, (seconds, metric) =>
               Invariant($"{seconds:F2} ({QuantityVerdict.FormatError(runs.Average(run => run[metric]), seconds)})"))
           select Invariant($"| {latency.Name} | {month.Name} | {month.Probes} | {string.Join(" | ", cells)} |"),
    ];

    /// <summary>Reads a latency's rows. The columns are network, sample, quantity, month, n and the
    /// quantiles.</summary>
    private IEnumerable<ProbedMonth> Months(ProbedLatency latency) => EmbeddedFile.Rows("probe-quantiles.csv")
        .Where(row => (row[0].Text, row[1].Text, row[2].Text).Equals((Network, Sample, latency.Id)))
        .Select(row => new ProbedMonth(row[3].Text, int.Parse(row[4].Text, CultureInfo.InvariantCulture),
            [.. row.Skip(5).Select(cell => double.Parse(cell.Text, CultureInfo.InvariantCulture))]));
}

/// <summary>The probes of one month.</summary>
/// <param name="Quantiles">Seconds, at <see cref="PipelineMetrics.QuantileLevels"/>.</param>
internal sealed record ProbedMonth(string Name, int Probes, IReadOnlyList<double> Quantiles);
