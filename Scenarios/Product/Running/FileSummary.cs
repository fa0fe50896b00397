using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using static System.FormattableString;

namespace FlowSim.Scenarios.Running;

/// <summary>The end of a run of several scenarios: one line for each, failures first.</summary>
internal sealed class FileSummary
{
    private const int MostNamed = 3;

    private readonly List<(string Scenario, string Text)> lines = [];
    private readonly Dictionary<string, string> verdicts = new(StringComparer.Ordinal);

    /// <summary>Keeps what a scenario's first deciding metric says, for its line.</summary>
    public void Judge(JudgedStudy judged)
    {
        if (judged.Decisive > 0) verdicts[judged.Study.Scenario] = Decided(judged);
    }

    /// <summary>Adds the line of a scenario.</summary>
    /// <param name="on">Its runs.</param>
    /// <param name="failed">How many of its runs have no result because they failed.</param>
    public void Add(OnRecord on, int failed)
    {
        Measurement[] runs = on.Measured;
        DivergenceResult? divergence = on.Divergence;
        int halted = runs.Count(run => run.Halted is not null || run.UnsealedSince is not null);
        int forked = runs.Count(run => run.ForkedSince is not null);
        int missed = Expected.Missed(on.Scenario, on.OfAsked.Measured).Count;
        string?[] parts =
        [
            failed > 0 ? Invariant($"FAILED in {failed} of {failed + runs.Length} runs") : null,
            divergence is null && halted > 0 ? Invariant($"HALT in {halted} of {runs.Length} runs") : null,
            divergence is null && forked > 0 ? Invariant($"FORK in {forked} of {runs.Length} runs") : null,
            missed > 0 ? Invariant($"MISSED expectations: {missed}") : null,
            CutShort.Lines(on).Any() ? "ENDED EARLY" : null,
            divergence is null ? null : DivergenceText.Summary(divergence).TrimEnd('.'),
            verdicts.TryGetValue(on.Scenario.Name, out string? verdict) ? verdict
                : divergence is not null || runs.Length == 0 ? null
                : on.Scenario.Map is not null ? "a map; see map.md"
                : missed == 0 && on.Scenario.Expectations.Count > 0 ? "all expectations met"
                : "no metric under 'decides'; see summary.md",
        ];
        lines.Add((on.Scenario.Name, string.Join("; ", parts.OfType<string>())));
    }

    /// <summary>Writes the lines, unless there is only one.</summary>
    public void Write(TextWriter text)
    {
        if (lines.Count < 2) return;
        int width = lines.Max(line => line.Scenario.Length);
        text.Write("\nSummary\n");
        foreach ((string scenario, string line) in lines) text.Write($"{scenario.PadRight(width)}  {line}\n");
    }

    /// <summary>The first metric that decides: each set's value, and its verdict against the baseline.</summary>
    private static string Decided(JudgedStudy judged)
    {
        JudgedMetric metric = judged.Metrics[0];
        if (metric.Others.Count >= MostNamed)
        {
            return Invariant($"{metric.Metric.Name}: {metric.Others.Count} sets against {metric.Baseline.Set}: ")
                + string.Join(", ", metric.Others.CountBy(CompareTable.Name, StringComparer.Ordinal)
                    .Select(verdict => Invariant($"{verdict.Value} {verdict.Key}")));
        }

        return $"{metric.Metric.Name}: " + string.Join(", ", metric.Others
            .Select(other => $"{Value(other.Figure)} ({CompareTable.Name(other)})").Prepend(Value(metric.Baseline)));

        string Value(SetFigure figure) => (metric.Others.Count > 0 ? $"{figure.Set} " : "")
            + (figure.Estimate is { } estimate
                ? $"{estimate.ToValueText(metric.Metric.Decimals)} {metric.Metric.Unit}"
                : "not measured");
    }
}
