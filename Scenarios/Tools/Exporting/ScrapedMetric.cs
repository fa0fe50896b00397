namespace FlowSim.Scenarios.Exporting;

/// <summary>A simulated flow-go metric; for a histogram or summary, one of its series.</summary>
/// <param name="Name">Its name in flow-go; a counter's name ends with <c>_total</c>.</param>
/// <param name="Meaning">Its help text.</param>
internal sealed record ScrapedMetric(string Name, string Meaning)
{
    private const string CounterSuffix = "_total";

    /// <summary>Whether the metric only grows while its node is up.</summary>
    public bool IsCounter => Name.EndsWith(CounterSuffix, StringComparison.Ordinal);

    /// <summary>The name without the suffix of a counter, histogram or summary.</summary>
    public string Family => ExplicitFamily?.Family ?? (IsCounter ? Name[..^CounterSuffix.Length] : Name);

    /// <summary>
    /// The label that distinguishes this series within its metric, such as <c>le="5"</c>; empty for none.
    /// </summary>
    public string Label { get; init; } = "";

    /// <summary>The metric family's type in OpenMetrics.</summary>
    internal string Type => ExplicitFamily?.Type ?? (IsCounter ? "counter" : "gauge");

    /// <summary>The metric family and its type, if the name does not imply them.</summary>
    internal (string Family, string Type)? ExplicitFamily { get; init; }

    /// <summary>Whether flow-go gives this metric a <c>chain</c> label.</summary>
    internal bool HasChain { get; init; }

    /// <summary>Whether a node restores this metric from its database at startup.</summary>
    internal bool SurvivesRestart { get; init; }
}
