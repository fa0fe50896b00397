using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Output;

/// <summary>Chooses the runs that the charts of a cruise-control comparison show.</summary>
internal sealed class CruiseCharts(ScenarioRuns on, IReadOnlyList<string> sets)
{
    /// <summary>Limits the runs per condition whose views are read again.</summary>
    private const int MaxRuns = 100;

    /// <summary>The base case and the conditions; first those with a fault to recover from.</summary>
    private IEnumerable<ScenarioRuns> Conditions => on.SelectVariants(on.Scenario.Conditions).Prepend(on)
        .OrderByDescending(variant => variant.Measured.Any(run => run[Recovery.Time.Name] is not null));

    /// <summary>The runs of the condition that shows a recovery; null for the base case.</summary>
    public (Measurement Run, RunSpec? Spec)[]? Recovering =>
        Conditions.First() is var first && !ReferenceEquals(first, on) ? WithViews(first) : null;

    public Overlay? Overlaid(string? subject) => Conditions
        .Select(
            variant => OverlaidCondition.Of(MetricFormatter.Heading(variant.Scenario.Condition), WithViews(variant)))
        .OfType<OverlaidCondition>().ToArray() is [_, ..] all ? new Overlay(all, subject) : null;

    private (Measurement Run, RunSpec? Spec)[] WithViews(ScenarioRuns variant)
    {
        HashSet<ulong> seeds = [.. variant.Measured.OrderByDescending(run => on.Requested?.Contains(run.Key))
            .Select(run => run.Key.Seed).Distinct().Take(Math.Max(1, MaxRuns / sets.Count))];
        return
        [
            .. from set in sets
               from completed in variant.Completed
               where completed.Run.Set.Name == set && seeds.Contains(completed.Run.Spec.Seed)
               let run = completed.Record.Measurement
               let whole = run.Views.Rows.Count > 0 ? null : variant.Find?.Invoke(completed.Run)
               select (run with { Views = whole?.Measurement.Views ?? run.Views }, (RunSpec?)completed.Run.Spec),
        ];
    }
}
