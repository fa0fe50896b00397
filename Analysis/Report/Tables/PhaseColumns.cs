using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Adds one latency before, during and after a change to Results, if latency is their subject.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class PhaseColumns(ScenarioResult result)
{
    private readonly ChangeLatency[] samples = IsSubject(result) ? ChangeLatency.All(result) : [];

    public IEnumerable<string> Notes => ChangeLatencyText.Notes(samples, one => one.Measure == Measure)
        .Concat(samples is not [] && Measure is ChangeMeasure.BlockFinality
            ? ["Block finalization time starts at a block's publication, so it lacks the wait for a block."]
            : []);

    /// <summary>The values of a single run; null if Results have none.</summary>
    public string? Sentence => samples is not [var only] ? null
        : $"{Digits.Capitalized(Label)}: {Cell(only, one => one.Medians.Before).Text} before the change, "
            + $"{Cell(only, one => one.Medians.During).Text} during it, "
            + $"and {Cell(only, one => one.Medians.After).Text} after it.";

    /// <summary>The measure that is closest to the scenario's metrics, or else the one that clients notice.</summary>
    private ChangeMeasure Measure => result.KeyMetrics.Select(MeasureOf).Append(ChangeMeasure.TransactionSeal)
        .OfType<ChangeMeasure>()
        .FirstOrDefault(measure => samples.Any(one => one.Of(measure) is not null), ChangeMeasure.BlockFinality);

    private string Label => ImpactText.Label(RolloutImpact.NameOf(Measure));

    /// <summary>Whether the answer is about latency. Time compression distorts that, unless it was asked for.</summary>
    public static bool IsSubject(ScenarioResult result)
    {
        if (!ChangeLatencyText.IsTold(result)) return false;
        if (result.KeyMetrics.Any(metric => MeasureOf(metric) is not null)) return true;
        return result is { Subject: AnswerSubject.Rollout or AnswerSubject.Price, TimeCompression: null }
            or { Subject: AnswerSubject.Impact } or { Subject: AnswerSubject.Metrics, KeyMetrics.Count: 0 };
    }

    public KeyColumn[] Of(KeyRows rows)
    {
        return samples is [] ? [] :
        [
            Column("before", one => one.Medians.Before), Column("during", one => one.Medians.During),
            Column("after", one => one.Medians.After),
        ];

        KeyColumn Column(string heading, Func<PhaseEstimates, Estimate?> phase) =>
            rows.Column(heading, (set, condition) => Cell(Find(set, condition), phase)) with
            {
                Group = Label + (result is { Seeds: > 1, Arms.Count: > 0 } ? ", median run" : "")
                    + (result.TimeCompression is null ? "" : CompressionText.Mark),
            };
    }

    /// <summary>The measure that shows a metric over time; null if the metric is no latency.</summary>
    private static ChangeMeasure? MeasureOf(string metric) => metric.Split('-') switch
    {
        ["tx" or "client", "finality", ..] => ChangeMeasure.TransactionFinality,
        ["wait", "to", "finality", ..] or ["first", "finality", ..] or ["finality", "p50" or "p99"] =>
            ChangeMeasure.BlockFinality,
        ["wait", "to", ..] => ChangeMeasure.TransactionSeal,
        ["sealing", "lag", ..] => ChangeMeasure.SealingLag,
        ["view", "time", ..] => ChangeMeasure.BlockInterval,
        _ => ClientLatencies.Has(metric) ? ChangeMeasure.TransactionSeal : null,
    };

    private ChangeLatency? Find(string set, string condition) =>
        Array.Find(samples, one => (one.Set, one.Condition ?? result.Conditions[0]) == (set, condition));

    private KeyCell Cell(ChangeLatency? sample, Func<PhaseEstimates, Estimate?> phase)
    {
        if (sample is null) return new KeyCell("");
        if (sample.Of(Measure) is not { } one || phase(one) is not { } median)
            return new KeyCell(ChangeLatencyText.Unmeasured);
        int decimals = median.Value < 1 ? 3 : median.Value < 10 ? 2 : 1;
        var figure = Figure.Of(median, Notation.WithDecimals(decimals, ""));
        return new KeyCell(figure.Cell + $" {one.Unit}" + ChangeLatencyText.Counted(median, sample));
    }
}
