namespace FlowSim.Tests.Generated;

/// <summary>Finds the metric that begins a block's title, or an item of the Answer.</summary>
internal static class BlockMetrics
{
    /// <summary>The titles that name a metric in other words than its catalogue does.</summary>
    private static readonly (string Words, string Metric)[] Aliases =
    [
        ("median finality", "wait-to-finality-p50"), ("p99 finality", "wait-to-finality-p99"),
        ("epoch schedule", "schedule-drift"), ("rejoins that diverged", "diverged-per-rejoin"),
        ("node upgrades that diverged", "diverged-per-node-upgrade"),
        ("restarts that diverged", "diverged-per-restart"), ("length of the recovery", "recovery-length"),
        ("exposed starts that diverged", "diverged-per-exposed-start"),
        ("verification nodes that diverged", "diverged-verification-share"),
        ("consensus nodes that diverged", "diverged-consensus-share"),
    ];

    /// <summary>Without its period; null for none.</summary>
    public static string? Of(string title, StudyData data)
    {
        string words = TextSearch.Pattern("^absolute ").Replace(title, "");
        HashSet<string> exported = [.. data.Estimates.Select(rows => rows.Key.Split(':')[0])];
        return MetricCatalogue.Nameable.Where(metric => exported.Contains(metric.Name))
            .Select(metric => (Words: metric.DisplayName, Metric: metric.Name)).Concat(Aliases)
            .Where(entry => words.StartsWith(entry.Words, StringComparison.OrdinalIgnoreCase))
            .OrderByDescending(entry => entry.Words.Length).FirstOrDefault().Metric;
    }
}
