using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page of metrics and their comparison criteria.</summary>
internal static class MetricsPage
{
    public static string Text()
    {
        Page page = new("Metrics", """
            The metrics of a run. Use these names in `expect`, `margins` and `compare --metrics`; they are also the
            columns of `all-runs.csv`. The headline metrics are in **bold**; the files have all metrics.
            Capitals in a name are a placeholder: `CLASS-exposed` stands for names such as `restored-backup-exposed`.
            "In flow-go" names the corresponding Prometheus metric.

            Two sets are equivalent in a metric if they differ by less than its *equivalence margin*, which `margins`
            overrides. Unless the last column says otherwise, lower is better, and the margin is 0.01 in the metric's
            unit: one case in 100 runs, or one percentage point. A margin in percent is relative to the baseline set's
            median (for a count of failures, its mean). If neither direction is better, reports say `higher` or `lower`.
            """);
        page.Paragraph("That column also says how a metric treats work that is still under way when the run ends:");
        page.Table(["word", "such work is"], MetricFamilies.UnfinishedRows);
        List<MetricDefinition> ungrouped = [.. MetricCatalogue.Nameable.Except(RateMetrics.All)];
        foreach ((string heading, IReadOnlyList<MetricDefinition> metrics) in Groups)
        {
            AddTable(page, heading, metrics);
            ungrouped.RemoveAll(metrics.Contains);
        }

        // This paragraph belongs to the last group, the divergence rates.
        page.Paragraph("For the rate per case of another role, put the role first, as in "
            + "`verification-diverged-per-rejoin`. For restarts, restores, copies and joins by "
            + "[image and state](../divergence.md#image-and-state), append these, as in "
            + "`diverged-per-restore-new-image-old-state`. Without an activation, append only the image.");
        if (ungrouped.Count > 0) AddTable(page, "Others", ungrouped);
        AddTable(page, "Periods", [PeriodMetrics.RecoveryLength]);
        page.Paragraph(
            "A metric over time also has a value in each [period](../statistics.md#periods). Append `:before`, "
            + "`:during`, `:recovery`, `:after`, `:worst` or times to its name, as in `wait-to-finality-p99:worst` or "
            + "`block-rate:5m..`. Those metrics are the quantiles of a latency, and "
            + string.Join(", ", RequestedPeriods.Metrics.Except(PeriodMetrics.Latencies)
                .Select(metric => $"`{metric.Name}`").Order(StringComparer.Ordinal)) + ".");
        page.Heading("Classes of starts");
        page.Table(["`CLASS` in a metric's name", "meaning"], MetricFamilies.ClassRows);
        return page.ToString();
    }

    private static readonly (string Heading, IReadOnlyList<MetricDefinition> Metrics)[] Groups =
    [
        ("Health", MetricsAbout(MetricTopic.Health)),
        ("Transaction latency", MetricsAbout(MetricTopic.Latency)),
        ("Consensus", MetricsAbout(MetricTopic.Consensus)),
        ("Transactions, execution and seals", MetricsAbout(MetricTopic.Pipeline)),
        ("Load and lost transactions", MetricsAbout(MetricTopic.Load)),
        ("Epochs and membership", MetricsAbout(MetricTopic.Epochs)),
        ("Upgrades", MetricsAbout(MetricTopic.Upgrades)),
        ("Recovery", MetricsAbout(MetricTopic.Recovery)),
        ("Halt risk", MetricsAbout(MetricTopic.HaltRisk)),
        ("Upgrade studies: means within the divergence window, in arms.csv", WindowMetrics.All),
        ("Exposure and risk: compared if the scenario names them", ExposureMetrics.All),
        ("Divergence rates: pooled over runs, and compared if the scenario names them", RateMetrics.InReference),
    ];

    private static MetricDefinition[] MetricsAbout(MetricTopic topic) =>
        [.. MetricTable.Entries.Where(entry => entry.Topic == topic).SelectMany(entry => entry.Meter.Metrics)];

    private static void AddTable(Page page, string heading, IEnumerable<MetricDefinition> metrics)
    {
        page.Heading(heading);
        page.Table(["metric", "unit", "meaning", "comparison"], MetricFamilies.Rows(metrics));
    }
}
