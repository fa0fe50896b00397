namespace FlowSim.Analysis.Measures;

/// <summary>A duration of which a run has many samples. Its metrics are their percentiles.</summary>
/// <param name="Name">The start of the metrics' names, such as <c>tx-seal</c>.</param>
/// <param name="Label">Its name in prose, such as "time to seal".</param>
/// <param name="Definition">What is measured. It completes "Median …", and ends with a full stop.</param>
/// <param name="Decimals">Decimal places in tables.</param>
internal sealed record SampledQuantity(
    string Name, string Label, string Definition, CensoringPolicy CensoringPolicy, int Decimals)
{
    /// <param name="isHeadline">Whether result summaries use the metric.</param>
    /// <param name="remark">A sentence of the definition that holds only for this percentile.</param>
    public MetricDefinition DefinePercentile(
        int percent, Criterion criterion, bool isHeadline = false, string? remark = null)
    {
        Percentile percentile = new(this, percent, remark);
        string words = percent switch
        {
            50 => "Median",
            1 => "1st percentile of the",
            _ => FormattableString.Invariant($"{percent}th percentile of the"),
        };
        string label = $"{(percent is 50 ? "median" : percentile.Name)} {Label}";
        return new($"{Name}-{percentile.Name}", "s", $"{words} {Definition} {remark}".TrimEnd(), criterion,
            CensoringPolicy, Decimals)
        { Percentile = percentile, Label = label, Headline = isHeadline ? label : null };
    }
}

/// <summary>Which percentile of which quantity a metric is.</summary>
/// <param name="Remark">A sentence of the metric's definition that the quantity's other percentiles lack.</param>
internal sealed record Percentile(SampledQuantity Quantity, int Percent, string? Remark)
{
    /// <summary>For instance <c>p99</c>.</summary>
    public string Name => FormattableString.Invariant($"p{Percent}");
}
